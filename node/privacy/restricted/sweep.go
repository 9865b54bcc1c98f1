package restricted

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// sweepReason is the reason of the orders that erase the old values. It also tells them from people's orders.
const sweepReason = "Đã chép sang dạng mã hóa"

// targetsPerOrder is few enough for one order, which is then either saved or not.
const targetsPerOrder = 20

// How often the loops look for what no record announces: certificates, revocations and attachments.
const (
	lookEvery        = 5 * time.Second
	serverLooksEvery = time.Minute
)

// sweep remembers how far the search for readable values has got.
type sweep struct {
	mu      sync.Mutex
	ordered map[string]bool // what was ordered erased since the start, so that a failing erasure isn't ordered again
}

// Part returns the routes, and the loops that follow the lists, share the keys and encrypt what is still readable.
func (v *Vault) Part() part.Part {
	access := []string{officeCollection, provinceCollection}
	watched := []string{officeCollection, provinceCollection, closedbooks.Collection, naturalkey.Decisions}
	for _, c := range v.registers() {
		watched = append(watched, c.ID)
	}
	loops := []loop.Loop{
		{Name: "restricted.share", Watch: access, Every: lookEvery, InStep: true, Run: v.Share},
		{Name: "restricted.sweep", Watch: watched, Every: lookEvery, InStep: true, Run: v.Sweep},
	}
	rules := []findings.Rule{v.Findings}
	if v.isServer() { // Every server reads, and only their leader writes.
		rules = nil
		loops = []loop.Loop{
			{Name: "restricted.follow", Watch: access, Every: serverLooksEvery, Run: v.Follow},
			{Name: "restricted.share", Watch: access, Every: serverLooksEvery, LeaderOnly: true, Run: v.Share},
		}
	}
	jobs := []part.Job{part.NewJob(ChoiceJob, v.serveChoice)}
	return part.Part{Name: "restricted", Loops: loops, Findings: rules, Jobs: jobs}
}

// registers returns the collections that can have restricted records.
func (v *Vault) registers() (all []*schema.Collection) {
	for _, c := range v.cfg.LoadedPack.Collections {
		if c.Secret != nil {
			all = append(all, c)
		}
	}
	return all
}

// Sweep makes encrypted copies of all that restricted records hold readable, and then orders the readable values
// erased everywhere. Only a marked machine does so, since it can read the copies back. The order follows the copies in
// this machine's log, so no machine obeys it without having them.
func (v *Vault) Sweep(ctx context.Context) (err error) {
	v.mu.Lock()
	err = v.refresh()
	marked := v.own().Marks.has(v.self()) && !v.isLost(v.cfg.Self.Claims.Device) // A lost one's copies don't count.
	v.mu.Unlock()
	if err != nil || !marked {
		return err
	}
	v.sweep.mu.Lock()
	defer v.sweep.mu.Unlock()
	if v.sweep.ordered == nil {
		v.sweep.ordered = map[string]bool{}
	}
	err = v.restrictLinked(ctx)
	for _, c := range v.registers() {
		err = errors.Join(err, v.sweepRegister(ctx, c))
	}
	return err
}

// restrictLinked stores the restrictions that records have only by the safe reading, so that they are encrypted next.
// Those are the relatives of restricted records, including the deleted ones.
func (v *Vault) restrictLinked(ctx context.Context) error {
	gaps, err := v.cfg.Unfiltered.RestrictionGaps()
	if node.CodeOf(err) == node.Unavailable {
		return nil // A later pass finds them, when the index is built.
	}
	for _, gap := range gaps {
		if gap.Unstored {
			err = errors.Join(err, v.cfg.Unfiltered.StoreRestriction(ctx, engine.CopyAuthor, gap.Collection, gap.ID))
		}
	}
	return err
}

func (v *Vault) sweepRegister(ctx context.Context, c *schema.Collection) error {
	exposed, failed := v.cfg.Unfiltered.ExposedIn(c)
	var targets []erasures.Target
	for _, record := range exposed {
		target, err := v.copyRecord(ctx, c, record)
		failed = errors.Join(failed, err)
		targets = append(targets, target)
	}
	reasons, err := v.copyReasons(ctx, c)
	return errors.Join(failed, err, v.order(ctx, targets), v.order(ctx, reasons))
}

// order orders those of some targets erased that name a field, and weren't ordered before.
func (v *Vault) order(ctx context.Context, targets []erasures.Target) (failed error) {
	targets = slices.DeleteFunc(targets, func(t erasures.Target) bool {
		return len(t.Fields) == 0 || v.sweep.ordered[nameOf(t)]
	})
	for some := range slices.Chunk(targets, targetsPerOrder) {
		request := erasures.Request{Officer: engine.CopyAuthor, Reason: sweepReason, Targets: some}
		saved, err := v.cfg.Erasures().Order(ctx, request)
		for _, target := range some {
			v.sweep.ordered[nameOf(target)] = len(saved) > 0
		}
		failed = errors.Join(failed, err)
	}
	return failed
}

func nameOf(t erasures.Target) string { return fmt.Sprint(t.Record, t.Fields, t.Through) }

// copyRecord makes the copies of one record, and returns what can be erased of it.
func (v *Vault) copyRecord(
	ctx context.Context, c *schema.Collection, record engine.Exposed,
) (target erasures.Target, err error) {
	target = erasures.Target{Collection: c.ID, Record: record.ID}
	if record.Locked {
		return target, nil // Its key is still on the way.
	}
	files, uncopied := v.copyFiles(ctx, record.Files)
	target.Fields, target.Through, err = v.cfg.Unfiltered.EncryptExposed(ctx, c, record.ID, files)
	return target, errors.Join(err, uncopied)
}

// copyReasons copies the leaders' reasons for unlocking encrypted records into those, and returns what can be erased.
func (v *Vault) copyReasons(ctx context.Context, c *schema.Collection) (targets []erasures.Target, failed error) {
	books, failed := v.cfg.Unfiltered.Books()
	for key, book := range books {
		for _, event := range book.Events {
			if key.Register != c.ID || event.Action != closedbooks.Unlock || event.Reason == "" {
				continue
			}
			entry, err := v.cfg.Unfiltered.GetHeld(c, event.Entry)
			copied := false
			if err == nil && len(entry.Encrypted) > 0 {
				copied, err = v.cfg.Unfiltered.EncryptReason(ctx, c, event)
			}
			if err == nil && copied {
				reason := []string{erasures.BookReason}
				targets = append(targets, erasures.Target{Collection: closedbooks.Collection, Record: event.ID, Fields: reason})
			} else if node.CodeOf(err) != node.NotFound { // The entry may still be on its way.
				failed = errors.Join(failed, err)
			}
		}
	}
	return targets, failed
}
