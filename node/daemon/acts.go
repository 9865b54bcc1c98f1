package daemon

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/acts"
	"github.com/vungxa/vungxa/node/api"
	"github.com/vungxa/vungxa/node/store"
	"github.com/vungxa/vungxa/node/store/keyring"
)

// acts is where this machine notes what administrators do.
func (d *Daemon) acts() *acts.Log {
	return &acts.Log{Engine: d.engine, Where: d.self.Claims.Name + ", " + d.self.Claims.Issuer}
}

// jobActs are the jobs of the command line that go into the log of administration.
var jobActs = map[string]string{
	"backup": acts.Backup, "dump": acts.Export, "export": acts.Export, "join": acts.Join, "province-certify": acts.Certify,
	"province-invite": acts.Invite, "signin": acts.OfficerCode,
	"province-member-add": acts.InviteMachine, "province-member-remove": acts.Certify, "province-member-recover": acts.Restore,
}

// atConsole is who works with the command line.
func (d *Daemon) atConsole() string {
	return "console:" + strings.TrimPrefix(d.opts.Importer, "import:")
}

// NoteJob writes down that the command line has this node do a job, before it does. At rest
// the node keeps that for its next start. Where nothing can be written, a rescue goes on without.
func (d *Daemon) NoteJob(ctx context.Context, job string) error {
	kind, noted := jobActs[job]
	if !noted {
		return nil
	}
	return d.noteCommand(ctx, kind, job)
}

// RunJob runs a job of the command line and records it in the audit log. The job is recorded before it begins, so
// that nothing is done unrecorded. If it fails, a second entry says so.
func (d *Daemon) RunJob(ctx context.Context, job string, order any, run func() error) error {
	if _, logged := jobActs[job]; !logged || onlyAsks(job, order) {
		return run()
	}
	if err := d.NoteJob(ctx, job); err != nil {
		return err
	}
	err := run()
	if err != nil {
		if unlogged := d.noteCommand(context.WithoutCancel(ctx), acts.Failed, job); unlogged != nil {
			d.opts.Log.Warn("the audit log lacks a command's failure", "job", job, "error", unlogged)
		}
	}
	return err
}

// onlyAsks reports whether a job is a `vungxa join` that only asks for the state. The order is a JoinOrder or its JSON.
func onlyAsks(job string, order any) bool {
	if job != "join" {
		return false
	}
	var o JoinOrder
	b, err := json.Marshal(order)
	return err == nil && json.Unmarshal(b, &o) == nil && o.Code == "" && o.Stick == "" && o.Into == ""
}

func (d *Daemon) noteCommand(ctx context.Context, kind, job string) error {
	a := acts.Act{Kind: kind, By: d.atConsole(), About: "vungxa " + strings.ReplaceAll(job, "-", " ")}
	err := error(nil)
	if d.engine != nil {
		err = d.acts().Note(ctx, a)
	} else {
		now := d.opts.Now()
		a.Why = "vungxa run: off, " + now.Format(time.RFC3339)
		err = d.keepAct(now, a)
	}
	if readOnly(err) {
		d.opts.Log.Warn("the store takes nothing now, so the log of administration lacks an act", "act", kind)
		return nil
	}
	return err
}

// atRest are the local items of acts that are still to be noted.
const atRest = "act"

func (d *Daemon) keepAct(now time.Time, a acts.Act) error {
	b, err := json.Marshal(a)
	if err != nil {
		return err
	}
	name := fmt.Sprintf("%020d", now.UnixNano())
	if a.Kind == acts.Failed {
		name += " failed" // a coarse clock may not have moved since the command was recorded
	}
	return d.store.Update(func(tx *store.Tx) error { return tx.PutLocal(atRest, name, b) })
}

// noteKept writes down what was done while the node was at rest.
func (d *Daemon) noteKept() error {
	kept := map[string]acts.Act{}
	err := d.store.View(func(tx *store.Tx) error {
		return tx.Locals(atRest, func(name string, b []byte) error {
			a := acts.Act{}
			err := json.Unmarshal(b, &a)
			kept[name] = a
			return err
		})
	})
	for _, name := range slices.Sorted(maps.Keys(kept)) {
		if err == nil {
			err = d.acts().Note(context.Background(), kept[name])
		}
		if err == nil {
			err = d.store.Update(func(tx *store.Tx) error { return tx.DeleteLocal(atRest, name) })
		}
	}
	return err
}

// noted are jobs that write down what they do.
func (d *Daemon) noted(jobs map[string]api.Job) map[string]api.Job {
	for name := range jobActs {
		do, known := jobs[name]
		if !known {
			continue
		}
		jobs[name] = func(ctx context.Context, order json.RawMessage, tell func(any) error) (any, error) {
			var result any
			err := d.RunJob(ctx, name, order, func() (err error) {
				result, err = do(ctx, order, tell)
				return err
			})
			return result, err
		}
	}
	return jobs
}

// seen are the local items that say how something was when it was last noted.
const seen = "noted"

// noteChanges writes down what was done while the node didn't run: by commands, to what opens
// its store, or by restoring or copying that, which begins another incarnation.
func (d *Daemon) noteChanges() error {
	var slots []string
	if p, err := keyring.Read(d.dir); err == nil && !p.Damaged { // else the settings tell of it
		for _, s := range p.Slots {
			slots = append(slots, strings.TrimSpace(s.Kind+" "+s.Label))
		}
	}
	opens, incarnation := strings.Join(slots, ", "), d.engine.Incarnation()
	return errors.Join(d.noteKept(), d.noteIfNew(acts.Keys, opens, opens), d.noteIfNew(acts.Restore, incarnation.String(), ""))
}

// noteIfNew writes an act down where something isn't as it was; the first time it only remembers
// that.
func (d *Daemon) noteIfNew(kind, is, about string) error {
	hash := sha256.Sum256([]byte(is))
	before, err := d.engine.Local(seen, kind)
	if err != nil || is == "" || string(before) == string(hash[:]) {
		return err
	}
	if len(before) > 0 {
		if err := d.acts().Note(context.Background(), acts.Act{Kind: kind, About: about}); err != nil {
			return err
		}
	}
	return d.engine.StoreLocal(seen, kind, hash[:])
}
