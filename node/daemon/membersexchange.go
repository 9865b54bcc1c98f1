package daemon

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/vungxa/vungxa/node/internal/monitoring"
	"github.com/vungxa/vungxa/node/roadmap"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/replica"
)

// Raft gives all members the same records. What one of them learns outside raft, they exchange here, so that
// their pages agree: contacts with offices, heartbeats, who knows of a revocation, and roadmap.yaml.

// nameRoadmap is the shared copy of roadmap.yaml. It is an item of monitoring.KindWatch, since a member that runs an
// earlier program would stop at a new kind.
const nameRoadmap = "roadmap"

// keepExchanging makes rounds until ctx ends.
func (d *Daemon) keepExchanging(ctx context.Context) error {
	logged := ""
	for wait, loaded := time.Duration(0), false; pauseFor(ctx, wait, d.members.answered.rings()); wait = surveyed {
		var err error
		if !loaded {
			err = d.loadLastContacts()
			loaded = err == nil
		}
		err = errors.Join(err, d.noteRevocationsHeard(), d.shareRoadmap(ctx))
		if err != nil && ctx.Err() == nil && err.Error() != logged {
			logged = err.Error()
			d.opts.Log.Warn("this member can't share all that it knows with the others; it tries again", "error", err)
		}
		d.pullMachines(ctx)
	}
	return nil
}

// loadLastContacts gives package health the engine's times of contact, which are stored more often than its own.
func (d *Daemon) loadLastContacts() error {
	devices, err := d.engine.Devices()
	for _, of := range devices {
		if of.LastHeardMS != nil {
			d.health.TouchedAt(of.Device, time.UnixMilli(*of.LastHeardMS))
		}
	}
	return err
}

// pullMachines takes in what the other members know of the offices' machines. One that runs an earlier program
// answers that it doesn't know the question.
func (d *Daemon) pullMachines(ctx context.Context) {
	reports := d.reported()
	for _, m := range d.otherMembers() {
		if reports[m.Device.String()] == nil {
			continue
		}
		err := d.health.Pull(func(request []byte) ([]byte, error) {
			return d.hub.Call(ctx, m.raft, aboutMachines, request)
		})
		if err != nil {
			d.opts.Log.Debug("a member doesn't say what it knows of machines", "member", m.Name, "error", err)
		}
	}
	for device, atMS := range d.health.LastContacts() {
		if device != d.self.Claims.Device {
			d.engine.Heard(device, atMS)
		}
	}
}

// noteRevocationsHeard notes which machines have learnt from this member that a colleague was revoked.
func (d *Daemon) noteRevocationsHeard() error {
	all := d.self.Directory.All()
	for _, lost := range all {
		if lost.Role == identity.RoleHub || d.cutAtMS(lost) == 0 {
			continue
		}
		scope := lost.Scopes[0]
		since := d.engine.Authority(scope).CutSince(lost.Device)
		for _, c := range all {
			if c.Role == identity.RoleHub || !c.Covers(scope) || d.cutAtMS(c) != 0 ||
				d.health.Checkpoint(c.Device, scope).Compare(since) >= 0 {
				continue
			}
			held, err := d.replica.HasHeard(c.Device, scope)
			if err == nil {
				err = d.health.NoteCheckpoint(c.Device, scope, held)
			}
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// addContactsElsewhere keeps an office that has moved to another member from being shown as silent here.
func (d *Daemon) addContactsElsewhere(lines []replica.State) {
	connected, last := d.inTouch(), d.health.LastContacts()
	for i := range lines {
		s := &lines[i]
		s.Connected = connected[s.Device]
		if ms, known := last[s.Device]; known {
			s.LastContactMS = &ms
		}
	}
}

func (d *Daemon) roadmapOverride() (o roadmap.Override, changed bool, err error) {
	shared, err := d.engine.Local(monitoring.KindWatch, nameRoadmap)
	if err != nil {
		return o, false, err
	}
	return roadmap.ReadOverride(shared, d.dir, d.device())
}

// shareRoadmap waits until this member has caught up, so that it doesn't replace a newer copy.
func (d *Daemon) shareRoadmap(ctx context.Context) error {
	o, changed, err := d.roadmapOverride()
	if err != nil || !changed || !d.members.door.Open() {
		return err
	}
	b, err := json.Marshal(o)
	if err == nil {
		err = d.Share(ctx, monitoring.KindWatch, nameRoadmap, b)
	}
	if err != nil {
		return fmt.Errorf("share %s: %w", roadmap.FileName, err)
	}
	return nil
}
