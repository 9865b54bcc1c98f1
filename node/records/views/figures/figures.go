// Package figures is the view that counts records. One [tally.Table] holds the sums behind the figures that a pack
// defines (values.go) and behind the fixed monthly figures of the route /kpis (monthly.go). The file rows.go finds the
// records behind a figure.
//
// The table is filled from the records in the background, and from then on follows each change. Changes add up in any
// order, so those that arrive during the reading are applied at once. At a clean shutdown the table is stored with the
// store's position, and the next start resumes it if the store still stands there (kept.go). A province also
// logs its changes, so that it needn't count again after a crash (log.go).
package figures

import (
	"errors"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/records/views/derived"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Figures is the [views.View] that computes a pack's figures (KPIs) and keeps them up to date.
type Figures struct {
	of       views.Source
	index    Index
	cache    *derived.Cache
	monthly  map[string]*tally.Register // by collection
	digested []byte                     // what of the pack the figures are made of
	layout   map[string]registerLayout  // the same for each register
	logging  bool
	keeper   sync.WaitGroup // stores the table in the background
	keepMu   sync.Mutex     // held while the stored table changes

	mu        sync.Mutex // guards what follows
	table     *tally.Table
	measures  map[string]*tally.Measure // by their figures' ids; only for sums
	ready     bool
	position  uint64 // of the store, up to which the changes are in
	read      uint64 // records, while they are being read
	unread    uint64 // records that are damaged, and in no figure
	err       error
	logBytes  int    // since the table was last stored
	keptBytes int    // its size then
	keptIn    string // the name of its pieces
	keeping   bool

	done chan struct{} // of the last start
	quit chan struct{}
}

// leap is how far the clock must be set back for the figures to be recomputed, since their own clock never goes back.
const leap = 60_000 // ms

// lag is how far the table's clock may fall behind while nobody queries it. Events since then are queued, and take more
// memory than a sum.
const lag = 3_600_000 // ms

var errStopped = errors.New("the figures are closing")

// Open resumes the stored figures, or starts computing them in the background.
func Open(of views.Source) (*Figures, error) {
	f := &Figures{of: of, monthly: monthlyRegisters(of.Pack), quit: make(chan struct{})}
	var err error
	if f.layout, err = f.layouts(); err != nil {
		return nil, err
	}
	if f.digested, err = f.digest(); err != nil {
		return nil, err
	}
	f.logging = f.logs()
	missing, err := f.resume()
	if err != nil {
		return nil, err
	}
	if f.table == nil {
		f.Renew()
		return f, nil
	}
	if missing != nil {
		f.countInto(f.table, missing)
		return f, nil
	}
	f.ready, f.done = true, make(chan struct{})
	close(f.done)
	return f, nil
}

// Renew starts recounting the records in the background. The caller blocks writers, so no transaction falls between the
// state that is read and the changes that follow.
func (f *Figures) Renew() { f.countInto(f.newTable(), nil) }

// countInto starts counting the records of some collections into a table in the background, or all if only is nil.
func (f *Figures) countInto(fresh *tally.Table, only map[string]bool) {
	done := make(chan struct{})
	f.mu.Lock()
	before := f.done
	f.table, f.ready, f.done, f.read, f.unread, f.err = fresh, false, done, 0, 0, nil
	f.mu.Unlock()
	if f.logging && before != nil {
		f.dropKept()
	}
	began := make(chan struct{})
	go func() {
		defer close(done)
		err := f.of.Store.View(func(tx *store.Tx) error {
			err := f.notePosition(tx)
			close(began)
			if err != nil {
				return err
			}
			return f.eachCounted(tx, only, func(r *views.Record) error { return f.take(fresh, r) }, f.skip)
		})
		f.finish(fresh, only != nil, err)
		f.of.Tell()
		if before != nil {
			<-before // whoever waits for this start waits for all
		}
	}()
	<-began
}

// notePosition rereads the store's change counter, which installing a snapshot advances without publishing changes.
func (f *Figures) notePosition(tx *store.Tx) error {
	position, err := views.Position(tx)
	f.mu.Lock()
	defer f.mu.Unlock()
	f.position = max(f.position, position)
	return err
}

// Wait blocks until the current count of the records has finished.
func (f *Figures) Wait() {
	f.mu.Lock()
	done := f.done
	f.mu.Unlock()
	<-done
}

// Close stops any counting, and stores the figures for the next start.
func (f *Figures) Close() error {
	close(f.quit)
	f.Wait()
	f.keeper.Wait()
	if f.of.Store.ReadOnly() {
		return nil
	}
	return f.keep()
}

// eachCounted calls take for each record that a figure may count, and damaged for each one that can't be read.
// It reads only some collections, unless only is nil.
func (f *Figures) eachCounted(
	tx *store.Tx, only map[string]bool, take func(*views.Record) error, damaged func([]byte, error),
) error {
	for _, c := range f.of.Pack.Collections {
		if c.KPI == nil && f.of.Pack.Counted[c.ID] == nil && c.ID != Sums || only != nil && !only[c.ID] {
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
			return take(&read)
		}, damaged)
		if err != nil {
			return err
		}
	}
	return nil
}

func (f *Figures) take(into *tally.Table, r *views.Record) error {
	row, monthlyRow := f.rowOf(r, into.Splits()), f.monthlyRowOf(r)
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.table != into {
		return errStopped // another start has begun since
	}
	f.read++
	f.table.Apply(nil, row)
	f.table.Apply(nil, monthlyRow)
	f.addSums(r, +1)
	return nil
}

func (f *Figures) skip([]byte, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.unread++
}

func (f *Figures) finish(of *tally.Table, partly bool, err error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.table != of {
		return
	}
	f.ready, f.err = err == nil, err
	if f.logging && (f.read >= minCounted || partly) {
		f.keepSoon()
	}
}

// Publish applies committed changes to the figures.
func (f *Figures) Publish(changes []views.Change, position uint64) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if now := f.of.NowMS(); now > f.table.Clock().NowMS+lag {
		f.table.Advance(now)
	}
	for _, c := range changes {
		f.table.Apply(f.rowOf(c.Before, f.table.Splits()), f.rowOf(c.After, f.table.Splits()))
		f.table.Apply(f.monthlyRowOf(c.Before), f.monthlyRowOf(c.After))
		f.addSums(c.Before, -1)
		f.addSums(c.After, +1)
	}
	f.position = position
	if f.logBytes > max(minLogBytes, f.keptBytes) {
		f.keepSoon()
	}
}

// State returns the view's progress, which may be ahead of what the transaction sees.
func (f *Figures) State(*store.Tx) (views.State, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	return views.State{Name: "kpi", Ready: f.ready, Done: f.read, Unread: f.unread, Position: f.position, Err: f.err}, nil
}

// Ahead reports whether the clock was set back, so that the figures must be computed again.
func (f *Figures) Ahead() bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.ready && f.table.Clock().NowMS > f.of.NowMS()+leap
}
