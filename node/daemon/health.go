package daemon

import (
	"context"
	"encoding/json"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/api"
	"github.com/vungxa/vungxa/node/health"
	"github.com/vungxa/vungxa/node/store"
	"github.com/vungxa/vungxa/node/store/keyring"
	"github.com/vungxa/vungxa/sync/fleet"
)

// openHealth reads how this machine and others were.
func (d *Daemon) openHealth() (err error) {
	d.watch = d.newWatch()
	d.health, err = health.Open(health.Config{
		Own: d.self.Claims.Device, Store: d.store, Sign: d.sign, Claims: d.self.Directory.ByDevice, Now: d.opts.Now, Boot: bootID(), Log: d.opts.Log,
	})
	return err
}

// bootID tells one start of the machine from another, where the system says it.
func bootID() string {
	b, _ := os.ReadFile("/proc/sys/kernel/random/boot_id") // only Linux has it
	return strings.TrimSpace(string(b))
}

// hearing notes who is in touch, for the engine and for the province's list of machines.
type hearing struct{ d *Daemon }

// Heard implements replica.Hear.
func (h hearing) Heard(device crdt.Device, atMS int64) {
	h.d.engine.Heard(device, atMS)
	h.d.health.Touch(device)
}

// touchEvery is how often a hub notes whose line holds: it counts by hours.
const touchEvery = 20 * time.Minute

// tendHealth is how often what is old is forgotten.
const tendHealth = 24 * time.Hour

// sayHow measures how this machine is and tells the others, until ctx ends. Trouble with that
// ends nothing else.
func (d *Daemon) sayHow(ctx context.Context) error {
	look := time.NewTimer(d.health.Due())
	defer look.Stop()
	tend := time.NewTicker(tendHealth)
	defer tend.Stop()
	var touch <-chan time.Time
	if d.hub != nil {
		t := time.NewTicker(touchEvery)
		defer t.Stop()
		touch = t.C
		d.touch()
	}
	for {
		var err error
		select {
		case <-ctx.Done():
			return nil
		case <-look.C:
			if err = d.beat(0); err == nil && d.hub == nil {
				err = d.health.Tend() // it may be switched off every evening
			}
			look.Reset(health.Every)
		case <-touch:
			d.touch()
			err = d.health.Flush()
		case <-tend.C:
			err = d.health.Tend()
		}
		if err != nil {
			d.opts.Log.Error("how this machine is can't be told", "error", err)
		}
	}
}

func (d *Daemon) touch() {
	there := append(d.linesElsewhere(), d.self.Claims.Device)
	for _, p := range d.replica.Peers() {
		if p.Connected {
			there = append(there, p.Device)
		}
	}
	d.health.Touch(there...)
}

// beat measures and tells. bye is 1 where it is the last word before the machine stops.
func (d *Daemon) beat(bye uint64) error {
	b, err := d.measure()
	if err != nil {
		return err
	}
	b.Bye = bye
	news, err := d.health.Beat(b)
	if news {
		d.replica.Speak()
	}
	return err
}

// protections are the classes of package keyring in those of a beat.
var protections = map[keyring.Class]fleet.Keys{
	keyring.ClassNone: fleet.KeysNone, keyring.ClassEnvironment: fleet.KeysEnvironment, keyring.ClassKeyFile: fleet.KeysFile, keyring.ClassPassword: fleet.KeysPassword,
}

func (d *Daemon) measure() (b fleet.Beat, err error) {
	unsent, oldest, err := d.engine.Unsent()
	if err != nil {
		return b, err
	}
	now := d.opts.Now()
	b.Unsent = uint64(unsent)
	if oldest != nil {
		b.OldestMin = uint64(max(0, now.Sub(time.UnixMilli(*oldest)).Minutes()))
	}
	room, err := d.store.Room()
	if err != nil {
		return b, err
	}
	b.FreeMiB, b.Full = room.Free>>20, percentFull(room)
	if note, err := d.engine.Local(localBackup, "last"); err == nil && note != nil {
		var last api.BackupNote
		if json.Unmarshal(note, &last) == nil {
			b.BackupDay = uint64(max(0, now.Sub(time.UnixMilli(last.MadeMS)).Hours()/24)) + 1
		}
	}
	if p, err := keyring.Read(d.dir); err == nil {
		b.Keys = protections[p.Class]
	}
	waiting, err := d.engine.Waiting(mostWaiting)
	if err != nil {
		return b, err
	}
	b.Conflicts = uint64(waiting.Conflicts)
	for _, p := range d.replica.Peers() {
		b.Refused += uint64(len(p.Held))
	}
	devices, err := d.engine.Devices()
	for _, of := range devices {
		if of.Device == d.self.Claims.Device {
			b.Saves = of.Entries
		}
	}
	b.Version, b.Single = d.opts.Program, d.single(b)
	return b, err
}

// single lets the province bound its figures. Where logs are refused, the two sides may not
// count the same saves, so nothing is promised.
func (d *Daemon) single(b fleet.Beat) uint64 {
	if b.Unsent > 0 && b.Refused == 0 {
		if single, err := d.engine.UnsentAreSingle(); err == nil && single {
			return 1
		}
	}
	return 0
}

// mostWaiting is how many conflicts are counted.
const mostWaiting = 1000

func percentFull(r store.Room) uint64 {
	if r.Total == 0 {
		return 0
	}
	return 100 - min(100, r.Free*100/r.Total)
}

// untilSaidBye is ctx for what runs on until this machine has said that it stops, if the
// province can hear it at once.
func (d *Daemon) untilSaidBye(ctx context.Context) (context.Context, context.CancelFunc) {
	running, stop := context.WithCancel(context.WithoutCancel(ctx))
	done := make(chan struct{})
	unhook := context.AfterFunc(ctx, func() {
		defer close(done)
		defer stop()
		said := d.health.Said()
		if err := d.beat(1); err != nil {
			d.opts.Log.Warn("this machine stops without a last word", "error", err)
			return
		}
		if said == nil {
			return
		}
		wait := time.NewTimer(health.Farewell)
		defer wait.Stop()
		select {
		case <-said:
		case <-wait.C:
		case <-running.Done():
		}
	})
	return running, sync.OnceFunc(func() {
		stop()
		if !unhook() {
			<-done // the store is closed next
		}
	})
}
