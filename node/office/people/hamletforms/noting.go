package hamletforms

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/office/people/damages"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/records/engine"
)

// This file tells the province, which can't read the register of households, what that says of each form's casualties.

// followedFor is how long after its receipt a form that needs no report still follows its household.
const followedFor = 90 * 24 * time.Hour

var notedFrom = append(reports.Collections(), damages.Collection)

// NoteReported writes into the entered forms their households' casualties, and whether a report covers them.
func (d *Dangers) NoteReported(ctx context.Context) error {
	stored, err := d.urgentForms()
	if err != nil {
		return err
	}
	x, err := d.withHouseholds(ctx, stored)
	if err != nil {
		return err
	}
	var changes []engine.Change
	for _, r := range x.where(func(r row) bool { return !r.isNotedAs(stored.rows[r.ID]) }) {
		changes = append(changes, forms.Update(r.ID, forms.Reported.Set(r.Reported), forms.Unharmed.Set(r.Unharmed),
			forms.Notes.Set(r.Items), forms.Compared.Set(r.Compared)))
	}
	return forms.Save(ctx, d.Unfiltered, program, changes...)
}

func (r row) isNotedAs(other row) bool {
	return r.Reported == other.Reported && r.Unharmed == other.Unharmed && r.Compared == other.Compared &&
		slices.Equal(r.Items, other.Items)
}

// withHouseholds returns the forms as they will be once all is noted in them.
func (d *Dangers) withHouseholds(ctx context.Context, stored index) (index, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if !reflect.DeepEqual(d.stored, stored.rows) {
		d.noted.Reset()
	}
	d.stored = stored.rows
	key := fmt.Sprintf("%d %p", memo.Revision(d.Unfiltered, notedFrom...), stored.pack)
	return d.noted.Get(key, func() (index, error) {
		c, isRead := stored.pack.Collection(damages.Collection)
		if !isRead { // A hub holds the households only as a safe copy.
			return stored, nil
		}
		register, err := damages.Open(ctx, d.Unfiltered, c, d.Scope)
		if err != nil {
			return stored, err
		}
		n := noting{register, newLists(ctx, d.Env, d.Reports), map[string]bool{}}
		rows := maps.Clone(stored.rows)
		for _, hamlet := range stored.byHamlet() {
			counted := stored.counted(hamlet)
			for i := range counted {
				if counted[i], err = n.follow(counted[i]); err != nil {
					return stored, err
				}
			}
			all := digest(counted)
			first := slices.IndexFunc(counted, func(r row) bool { return r.State == stateEntered })
			lacksNote := func(r row) bool { return r.State == stateEntered && len(r.Notes) == 0 }
			isCompared := func(r row) bool { return r.Compared == all }
			if first >= 0 && !slices.ContainsFunc(counted, lacksNote) && !slices.ContainsFunc(counted, isCompared) {
				counted[first].Compared = all
			}
			for _, r := range counted {
				rows[r.ID] = r
			}
		}
		return newIndex(stored.pack, rows), nil
	})
}

// noting is one pass over the forms.
type noting struct {
	register damages.Register
	lists    *lists
	covered  map[string]bool // by the day and the disaster that an entry names
}

// follow returns what a form should say. Release 1.3.0 writes Reported and Unharmed too, and must find them right.
func (n noting) follow(r row) (_ row, err error) {
	if r.State != stateEntered {
		r.Reported, r.Unharmed, r.Items = false, false, nil
		return r, nil
	}
	earlier := r.Notes
	isOld := n.lists.Now().Sub(time.UnixMilli(r.ReceivedMS)) > followedFor
	entry, arrived := n.register.Get(r.Record) // Another machine of the office may have written it.
	if !arrived || isOld && len(earlier) == 1 && !r.isUnreported() {
		return r, nil
	}
	now, err := n.noteOn(entry, earlier)
	if err != nil {
		return r, err
	}
	if now.Covered = r.covers(now.Toll); !now.Covered && now.Toll.hasAnybody() {
		if now.Covered, err = n.isCovered(now.Household); err != nil {
			return r, err
		}
	}
	if len(r.Items) != 1 || !slices.Equal(earlier, []note{now}) {
		r.Items, r.Notes, r.Reported = []string{now.item()}, []note{now}, false
	}
	// A flag that 1.3.0 has set beside the same note stays, so that the two releases don't keep undoing each other.
	r.Reported = r.Reported || now.Covered
	r.Unharmed = !r.Reported && (entry.Deleted || casualties(entry.Values) == 0)
	return r, nil
}

// noteOn follows a deleted entry to the household of which it was a duplicate, if there is one.
func (n noting) noteOn(entry engine.Held, earlier []note) (note, error) {
	out, ids := note{Record: entry.ID, Household: entry.ID}, []crdt.RecordID{entry.ID}
	for _, old := range earlier {
		ids = append(ids, old.Household)
	}
	home, err := n.lists.householdOf(entry, ids)
	if home != nil {
		byID := func(a, b damages.Entry) int { return bytes.Compare(a.ID[:], b.ID[:]) }
		out.Household = slices.MinFunc(home.Entries, byID).ID
		for i, field := range casualtyFields { // The register has these fields under the same names.
			out.Toll[i] = home.Count(field.Name())
		}
		out.Toll = out.Toll.or(out.Toll) // Only the ends of a range are noted.
	}
	return out, err
}

func (n noting) isCovered(id crdt.RecordID) (covered bool, err error) {
	entry, _ := n.register.Get(id)
	key := damageDay.Get(entry.Values) + damageDisaster.Get(entry.Values)
	covered, known := n.covered[key]
	if !known {
		covered, err = n.lists.desk.CoversCasualties(n.lists.ctx, id)
		n.covered[key] = covered
	}
	return covered, err
}
