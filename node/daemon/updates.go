package daemon

import (
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/node/home"
	"github.com/vungxa/vungxa/node/reception"
	"github.com/vungxa/vungxa/node/store"
	"github.com/vungxa/vungxa/node/store/keyring"
	"github.com/vungxa/vungxa/node/updates"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/replica"
)

// updating is what a node has of new programs.
type updating struct {
	carrier  *updates.Carrier
	machine  *updates.Machine // nil on a hub, and where no province can send programs
	wake     chan struct{}
	openedMS int64
}

// ShelfOf is where the node in a directory keeps programs.
func ShelfOf(dir string, opts Options) *update.Shelf {
	return update.OpenShelf(filepath.Join(dir, updates.Dir), opts.Now)
}

// StoreFormat is that of the store in a node's directory, also one that this program doesn't read.
func StoreFormat(dir string) uint32 {
	c, _ := store.ReadCurrent(filepath.Join(dir, home.DirStore)) // 0 is one that no program reads
	return uint32(c.Format)
}

func (d *Daemon) onTrial() bool {
	state, _ := ShelfOf(d.dir, d.opts).State()
	return state.Trial
}

// FailTrial takes why a node doesn't open. If this program is on trial, that is the end of the
// trial, and the error is update.ErrAgain.
func FailTrial(dir string, opts Options, why error) error {
	shelf := ShelfOf(dir, opts)
	state, _ := shelf.State()
	if why == nil || !state.Trial || update.Compare(state.Next.Version, opts.Program) != 0 {
		return why
	}
	return errors.Join(update.ErrAgain, updates.GiveUp(shelf, opts.Slots, *state.Next, update.Store, updates.Detail(why, dir)))
}

func (d *Daemon) openUpdates() {
	u := &d.updating
	u.wake, u.openedMS = make(chan struct{}, 1), d.opts.Now().UnixMilli()
	wake := func() {
		select {
		case u.wake <- struct{}{}:
		default: // it is about to
		}
	}
	metered := slices.ContainsFunc(d.self.Config.Peers, func(p Peer) bool { return p.Terms != nil && p.Terms.KiB > 0 })
	u.carrier = &updates.Carrier{Records: d.engine, Shelf: ShelfOf(d.dir, d.opts), Relays: d.self.Claims.Role == identity.RoleBox, Metered: metered, Arrived: wake}
	if _, offered := d.pack.Collection(updates.Offers); !offered || d.self.Claims.Role == identity.RoleHub {
		return
	}
	u.carrier.Device = d.self.Claims.Device.String()
	file, _ := os.Executable() // else the machine says so when it needs the file
	system := runtime.GOOS
	if d.opts.Slots != nil {
		file, system = d.opts.Slots.Image(), "image"
	}
	u.machine = &updates.Machine{
		Records: d.engine, Save: d.engine.Save, Carrier: u.carrier, Node: updated{d}, Now: d.opts.Now, Wake: wake,
		Self: updates.Report{Device: u.carrier.Device, Name: d.self.Claims.Name, System: system + "/" + runtime.GOARCH, MemoryMiB: machineMiB()},
		Dir:  d.dir, Version: d.opts.Program, File: file, Format: StoreFormat(d.dir), Slots: d.opts.Slots, Fixed: d.opts.Again == nil,
	}
}

// machineMiB is the machine's memory, where the system says it.
func machineMiB() int64 {
	b, _ := os.ReadFile("/proc/meminfo") // only Linux has it
	var kib int64
	_, _ = fmt.Sscanf(string(b), "MemTotal: %d", &kib)
	return kib >> 10
}

// releases is nil except at a province.
func (d *Daemon) releases() *updates.Province {
	if d.desk == nil {
		return nil
	}
	p := &updates.Province{Records: d.engine, SaveIn: d.SaveIn, Shelf: d.updating.carrier.Shelf, Keys: updated{d}.ProvinceKeys(), Now: d.opts.Now}
	if d.together() {
		p.Share = d.shareRelease
	}
	return p
}

// updatesEvery is how often a machine that waits looks at the clock.
const updatesEvery = 5 * time.Minute

// followUpdates lets this program prove itself, and then follows the province's offers until ctx ends.
func (d *Daemon) followUpdates(ctx context.Context) error {
	m := d.updating.machine
	if m == nil || m.Fixed {
		return nil
	}
	goesOn, err := m.Prove(ctx, d.showsPage)
	if err != nil {
		d.opts.Log.Error("how the trial of a program has ended can't be noted", "error", err)
	}
	for goesOn && ctx.Err() == nil {
		seen := d.updatesRevision()
		waits, err := m.Step(ctx)
		if err != nil && ctx.Err() == nil {
			d.opts.Log.Warn("an update is tried again later", "error", err)
		}
		d.replica.Speak() // other parts may be needed now
		d.awaitUpdates(ctx, seen, waits || err != nil)
	}
	return nil
}

func (d *Daemon) updatesRevision() uint64 {
	return d.engine.Revision(updates.Offers) + d.engine.Revision(updates.Reports)
}

func (d *Daemon) awaitUpdates(ctx context.Context, seen uint64, timed bool) {
	var later <-chan time.Time
	if timed {
		later = time.After(updatesEvery)
	}
	for changed := d.engine.Changed(); d.updatesRevision() == seen; changed = d.engine.Changed() {
		select {
		case <-changed:
			continue
		case <-d.updating.wake:
		case <-later:
		case <-ctx.Done():
		}
		return
	}
}

// showsPage asks for the page as a browser does.
func (d *Daemon) showsPage(ctx context.Context) error {
	ctx, stop := context.WithTimeout(ctx, time.Minute)
	defer stop()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, d.URL(), nil)
	if err != nil {
		return err
	}
	answer, err := (&http.Transport{DisableKeepAlives: true}).RoundTrip(req)
	if err != nil {
		return err
	}
	b, err := io.ReadAll(io.LimitReader(answer.Body, 1<<20))
	if err = errors.Join(err, answer.Body.Close()); err == nil && (answer.StatusCode != http.StatusOK || !strings.Contains(string(b), "<script")) {
		err = fmt.Errorf("the page answers %s, with %d bytes", answer.Status, len(b))
	}
	return err
}

// updated implements updates.Node.
type updated struct{ d *Daemon }

func (u updated) ProvinceKeys() []ed25519.PublicKey {
	if u.d.self.Claims.Role == identity.RoleHub {
		return []ed25519.PublicKey{u.d.self.Authority}
	}
	if u.alone() {
		return []ed25519.PublicKey{identity.Public(u.d.self.Keys.Seal)}
	}
	var keys []ed25519.PublicKey
	for _, above := range u.d.self.Directory.Above(identity.AuthorityProvince) {
		keys = append(keys, above.Key)
	}
	return keys
}

// alone says that the office has no province, so that whoever has the console decides.
func (u updated) alone() bool { return len(u.d.self.Directory.Above(identity.AuthorityProvince)) == 0 }

func (u updated) Working() (bool, error) {
	calendar, err := (&reception.Desk{Engine: u.d.engine, Pack: u.d.Pack, Now: u.d.opts.Now}).Calendar()
	return err != nil || calendar.Works(u.d.opts.Now(), updates.Peace), err
}

func (u updated) Reopens() bool {
	_, err := keyring.Open(u.d.dir, u.d.opts.Rand, u.d.opts.Secrets...)
	return err == nil
}

func (u updated) Connected() bool {
	return slices.ContainsFunc(u.d.replica.Peers(), func(p replica.State) bool {
		return p.Connected && p.LastContactMS != nil && *p.LastContactMS >= u.d.updating.openedMS
	})
}

func (u updated) Greet(ctx context.Context, p *update.Program) error {
	return u.d.updating.carrier.Shelf.Greet(ctx, p)
}

func (u updated) Again() { u.d.opts.Again() }
