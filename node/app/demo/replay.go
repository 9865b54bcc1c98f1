package demo

import (
	"context"
	"errors"
	"path/filepath"
	"slices"
	"sync/atomic"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/office/directives"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

// replay saves each record when it arrived, and again when it was last changed, so that its history agrees with its
// dates. An engine never dates a save before an earlier one, so all saves are made in the order of their times.
type replay struct {
	save     func(context.Context, engine.Save) ([]crdt.RecordID, error)
	setClock func(time.Time)
	keeper   string
	pending  []replayedSave
}

type replayedSave struct {
	sample.Record
	id *crdt.RecordID // shared by the saves of one record, and zero until the first
}

func (r *replay) add(records ...sample.Record) {
	for _, record := range records {
		id := new(crdt.RecordID)
		if opening, differs := record.Opening(); differs {
			r.pending = append(r.pending, replayedSave{opening, id})
		}
		r.pending = append(r.pending, replayedSave{record, id})
	}
	slices.SortStableFunc(r.pending, func(a, b replayedSave) int { return a.At.Compare(b.At) })
}

// until makes the saves that are due by the time end, and leaves the clock there.
func (r *replay) until(ctx context.Context, end time.Time) error {
	for ; len(r.pending) > 0 && !r.pending[0].At.After(end); r.pending = r.pending[1:] {
		next := r.pending[0]
		change := engine.Change{Collection: next.Collection, Key: next.Key, Values: next.Values}
		if *next.id != (crdt.RecordID{}) {
			change.Key, change.Record = "", next.id
		}
		r.setClock(next.At)
		ids, err := r.save(ctx, engine.Save{
			Officer: next.Officer, Class: crdt.ClassRecords, Keeper: r.keeper, Changes: []engine.Change{change},
		})
		if err != nil {
			return err
		}
		*next.id = ids[0]
	}
	r.setClock(end)
	return nil
}

const (
	foundedDaysAgo  = 190 // before the sample's first record
	directedDaysAgo = 30  // just long enough for a directive's effect to be measured
)

// replayOffice gives the tour's office half a year of work, with one directive that worked and one that didn't.
func replayOffice(ctx context.Context, dir string, scope crdt.Scope, o Order, opts daemon.Options) (err error) {
	var clock atomic.Pointer[time.Time]
	clock.Store(new(o.Now.AddDate(0, 0, -foundedDaysAgo)))
	opts.Now = func() time.Time { return *clock.Load() }
	box := filepath.Join(dir, Nodes[founder].Name)
	office, err := daemon.OpenOffice(box, opts)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, office.Close()) }()
	if err := numberLaptop(ctx, office, dir); err != nil {
		return err
	}
	directed := midnight(o.Now.In(office.Pack().Zone())).AddDate(0, 0, -directedDaysAgo).Add(8 * time.Hour)
	past := &replay{
		save: office.Engine().Save, setClock: func(t time.Time) { clock.Store(&t) }, keeper: officers.Collection,
	}
	records := sample.DirectedOffice(o.Seed, o.Now, directed, office.Pack(), scope)
	past.add(records...)
	if err := past.until(ctx, directed); err != nil {
		return err
	}
	if err := direct(ctx, office, sample.NameOf(sample.Chairman, records), directed, past.pending); err != nil {
		return err
	}
	if err := past.until(ctx, o.Now); err != nil {
		return err
	}
	if err := addHouseholds(ctx, office, scope, o.Seed, o.Now); err != nil {
		return err
	}
	return holdSeries(ctx, office, box, scope, o.Now, opts.Rand)
}

// direct issues the chairman's directives, and links their tasks to them. Those are yet to be saved.
func direct(ctx context.Context, office *daemon.Daemon, chairman string, now time.Time, pending []replayedSave) error {
	book, err := openDirectives(office.Engine(), office.Pack(), chairman)
	if err != nil {
		return err
	}
	for _, d := range sample.Directives {
		id, err := book.Issue(ctx, directives.Draft{
			Text: d.Text, Owner: "Chánh Văn phòng", Deadline: dayAfter(now, 45),
			Aims: []directives.Aim{{Figure: d.Figure, Target: 95}},
		})
		if err != nil {
			return err
		}
		for _, save := range pending {
			if slices.Contains(d.Tasks, fields.Text("NoiDung").Get(save.Values)) {
				save.Values["TuChiDao"] = id
			}
		}
	}
	return nil
}
