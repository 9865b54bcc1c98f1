// Package figures is the view that counts: the figures that the pack defines (values.go), the
// records behind them (rows.go), and the fixed monthly KPIs of the route /kpis.
//
// They are computed from the records behind the first answers, and from then on by what
// changes: changes add up (package kpi), so those that come while the records are read are
// taken in at once. At a clean end they are kept, with the position of the store that they
// were computed at, and taken up again if the store still stands there (kept.go).
package figures

import (
	"errors"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/kpi"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/store"
	"github.com/vungxa/vungxa/node/views"
)

// Figures is a views.View.
type Figures struct {
	of    views.Source
	index Index

	mu       sync.Mutex // guards what follows
	kpi      *kpi.Engine
	table    *tally.Table
	measures map[string]*tally.Measure // by their figures' ids; only for sums
	ready    bool
	position uint64 // of the store, up to which the changes are in
	read     uint64 // records, while they are being read
	unread   uint64 // records that are damaged, and in no figure
	err      error

	done chan struct{} // of the last start
	quit chan struct{}
}

// leap is how far the clock must have been set back for the figures, whose own
// clock never goes back, to be computed anew.
const leap = 60_000 // ms

// lag is how far the table's clock may fall behind while nobody asks it: what happened since
// waits in it, and takes more memory than a sum.
const lag = 3_600_000 // ms

var errStopped = errors.New("the figures are closing")

// Open takes up the figures that were kept, or begins to compute them.
func Open(of views.Source) (*Figures, error) {
	f := &Figures{of: of, quit: make(chan struct{})}
	err := f.resume()
	if err != nil {
		return nil, err
	}
	if f.kpi == nil {
		f.Renew()
		return f, nil
	}
	f.ready, f.done = true, make(chan struct{})
	close(f.done)
	return f, nil
}

// Renew begins to read the records. No transaction comes between the state that is read and
// the changes that follow, as the caller lets nobody write.
func (f *Figures) Renew() {
	fresh := kpi.New(f.calendar())
	fresh.Advance(kpi.At(f.of.NowMS()))
	done := make(chan struct{})
	f.mu.Lock()
	before := f.done
	f.table = f.newTable()
	f.kpi, f.ready, f.done, f.read, f.unread, f.err = fresh, false, done, 0, 0, nil
	f.mu.Unlock()
	began := make(chan struct{})
	go func() {
		defer close(done)
		err := f.of.Store.View(func(tx *store.Tx) error {
			close(began)
			return f.load(tx, fresh)
		})
		f.finish(fresh, err)
		f.of.Tell()
		if before != nil {
			<-before // whoever waits for this start waits for all
		}
	}()
	<-began
}

// Wait waits until the records have been read.
func (f *Figures) Wait() {
	f.mu.Lock()
	done := f.done
	f.mu.Unlock()
	<-done
}

// Close ends the reading, and keeps the figures.
func (f *Figures) Close() error {
	close(f.quit)
	f.Wait()
	if f.of.Store.ReadOnly() {
		return nil
	}
	return f.keep()
}

func (f *Figures) calendar() kpi.Calendar {
	return kpi.Calendar{OffsetMinutes: f.of.Pack.OffsetMinutes}
}

func (f *Figures) load(tx *store.Tx, into *kpi.Engine) error {
	for _, c := range f.of.Pack.Collections {
		if c.KPI == nil && f.of.Pack.Counted[c.ID] == nil && c.ID != Sums {
			continue
		}
		err := tx.Sound(c.ID, func(r *crdt.Record) error {
			select {
			case <-f.quit:
				return errStopped
			default:
			}
			read, err := f.of.Read(tx, r)
			if err != nil {
				return err
			}
			return f.take(into, &read)
		}, f.skip)
		if err != nil {
			return err
		}
	}
	return nil
}

func (f *Figures) take(into *kpi.Engine, r *views.Record) error {
	fact, row := factOf(r), f.rowOf(r)
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.kpi != into {
		return errStopped // another start has begun since
	}
	f.read++
	f.table.Apply(nil, row)
	f.addSums(r, +1)
	if fact != nil {
		into.Apply(nil, fact)
	}
	return nil
}

func (f *Figures) skip([]byte, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.unread++
}

func (f *Figures) finish(of *kpi.Engine, err error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.kpi == of {
		f.ready, f.err = err == nil, err
	}
}

// Write writes nothing: the figures are in memory until the end.
func (f *Figures) Write(*store.Tx, []views.Change) error { return nil }

// Publish adds the changes up.
func (f *Figures) Publish(changes []views.Change, position uint64) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if now := f.of.NowMS(); now > f.table.Clock().NowMS+lag {
		f.table.Advance(now)
	}
	for _, c := range changes {
		f.table.Apply(f.rowOf(c.Before), f.rowOf(c.After))
		f.addSums(c.Before, -1)
		f.addSums(c.After, +1)
		if before, after := factOf(c.Before), factOf(c.After); before != nil || after != nil {
			f.kpi.Apply(before, after)
		}
	}
	f.position = position
}

// State is how far the figures are: they may be ahead of what the transaction sees.
func (f *Figures) State(*store.Tx) (views.State, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	return views.State{Name: "kpi", Ready: f.ready, Done: f.read, Unread: f.unread, Position: f.position, Err: f.err}, nil
}

// Answer is the figures of one month.
type Answer struct {
	Ready  bool   // false: the records are still being read, and nothing is known yet
	Read   uint64 // how many have been, then
	Unread uint64 // records that are damaged, and in none of the figures
	// Position is that of the store up to which changes are in the figures.
	Position uint64
	Month    kpi.Month
	AsOfMS   int64
	Sets     []Set
}

// Set is the figures of one collection.
type Set struct {
	Collection string
	Figures    kpi.Figures
}

// Ahead says whether the clock was set back, so that the figures must be computed anew.
func (f *Figures) Ahead() bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	at, known := f.kpi.Now().MS()
	return f.ready && known && max(at, f.table.Clock().NowMS) > f.of.NowMS()+leap
}

// Answer answers for a month; the zero month is the current one.
func (f *Figures) Answer(month kpi.Month) (Answer, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	now := kpi.At(f.of.NowMS())
	if month == 0 {
		month, _ = f.calendar().Month(now)
	}
	answer := Answer{Ready: f.ready, Read: f.read, Unread: f.unread, Position: f.position, Month: month}
	if !f.ready {
		answer.AsOfMS, _ = now.MS()
		return answer, f.err
	}
	f.kpi.Advance(now)
	answer.AsOfMS, _ = f.kpi.Now().MS()
	for _, c := range f.of.Pack.Collections {
		if c.KPI == nil {
			continue
		}
		var parts []kpi.Figures
		for _, scope := range f.of.Scopes {
			parts = append(parts, f.kpi.Answer(group(scope, c.ID), month))
		}
		sum, err := kpi.Merge(month, parts...)
		if err != nil {
			return answer, err
		}
		answer.Sets = append(answer.Sets, Set{c.ID, sum})
	}
	return answer, nil
}

// group is the KPI group of a collection: what the province adds up by commune.
func group(scope crdt.Scope, collection string) string {
	return string(scope) + " " + collection
}

// factOf is what a record says to the KPIs; nil where it isn't shown.
func factOf(r *views.Record) *kpi.Fact {
	if !r.Shown() || r.Collection.KPI == nil {
		return nil
	}
	c := r.Collection
	received, resolved, _ := c.Fact(r.Values)
	return &kpi.Fact{
		Group: group(r.Scope, c.ID), Received: instant(received), Resolved: instant(resolved),
		Due: instant(c.FirstDeadline(r.Values)), Closed: c.Closed(r.Values),
	}
}

func instant(ms *int64) kpi.Instant {
	if ms == nil {
		return kpi.Instant{}
	}
	return kpi.At(*ms)
}
