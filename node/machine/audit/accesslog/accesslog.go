// Package accesslog is the part that keeps the access log: who signed in, who read or exported what, and who was
// refused. Package api notices the events, and package access defines them.
//
// Each machine keeps its own log in its store, outside the synced logs. [Log.Note] only adds an event to memory, so a
// request never waits for the disk and never fails because of it. A loop writes what has gathered: ordinary reads every
// half minute, and everything else at once. A page reads again whenever records change, so a read that repeats within
// ten minutes is logged once.
//
// The lines form a hash chain, and the machine signs its two ends (chain.go). A line that was changed, removed or added
// therefore fails [Log.Check]. Old lines expire by moving the signed start forward.
//
// Once or twice a day, sign-ins, refusals, exports and views of restricted records go into a digest (digest.go).
// It is an ordinary record in the bulk class, so it reaches the office's other machines and the province after all
// other records. A digest also quotes the chain's end. Whoever holds the machine's key can sign another chain, but that
// chain won't match the digests, which are in the sealed logs.
package accesslog

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/store"
)

const (
	flushEvery   = 30 * time.Second
	flushPause   = 2 * time.Second // between two writes, so that a flood of refusals can't keep the disk busy
	repeatWindow = 10 * time.Minute
	listedWindow = 4 * time.Hour // for a restricted record in a list, which is on a leader's screen all day
	maxPending   = 20_000        // events in memory while the store takes no writes
)

// Config is what the access log needs. A command that only adds events may leave out Engine and Pack.
type Config struct {
	part.Env
	Store *store.Store
	Self  *datadir.Self
}

// Log is one machine's access log. Its methods may be called from several goroutines.
type Log struct {
	cfg  Config
	wake loop.Signal

	writing sync.Mutex // held while the stored chain is changed, and while events move there from memory

	mu      sync.Mutex // guards what follows
	pending []access.Event
	index   map[access.Event]int       // where an event that isn't a read stands in pending
	recent  map[access.Event]time.Time // when a read was last logged
}

// New returns a Log that writes nothing until its loops run or it is flushed.
func New(cfg Config) *Log {
	return &Log{cfg: cfg, wake: loop.NewSignal(), index: map[access.Event]int{}, recent: map[access.Event]time.Time{}}
}

// Part returns what the access log adds to a node.
func (l *Log) Part() part.Part {
	flush := func(ctx context.Context) error {
		defer loop.Sleep(ctx, flushPause)
		return l.Flush()
	}
	tend := func(ctx context.Context) error {
		return store.IgnoreReadOnly(errors.Join(l.SendDigest(ctx), l.Expire()))
	}
	return part.Part{
		Name: "access log",
		Jobs: []part.Job{part.NewStreamingJob("audit-access", l.Print)},
		Loops: []loop.Loop{
			{Name: "access.flush", Delay: flushEvery, Every: flushEvery, InStep: true, Wake: l.wake, Run: flush},
			{Name: "access.tend", Delay: time.Minute, Every: 15 * time.Minute, Run: tend},
		},
		Close: l.Flush,
	}
}

// Note adds an event, and gives it the current time. It doesn't touch the disk.
func (l *Log) Note(event access.Event) {
	now := l.cfg.Now()
	l.mu.Lock()
	defer l.mu.Unlock()
	if (event.IsRead() || event.OnScreen) && l.isRepeatedRead(event, now) {
		return
	}
	if len(l.pending) >= maxPending {
		event = access.Event{Kind: access.Lost}
	}
	if i, waiting := l.index[event]; waiting && (event.Kind == access.Lost || l.isFresh(i, now)) {
		l.pending[i].Repeats++
		return
	}
	if !event.IsRead() {
		l.index[event] = len(l.pending)
	}
	event.AtMS = now.UnixMilli()
	l.pending = append(l.pending, event)
	if event.ForProvince() {
		l.wake.Notify()
	}
}

// TakePending takes over the events that previous couldn't write before the node reopened. Call it before l is used.
func (l *Log) TakePending(previous *Log) {
	previous.mu.Lock()
	defer previous.mu.Unlock()
	l.pending = slices.Concat(previous.pending, l.pending)
	clear(l.index)
	if len(l.pending) > 0 {
		l.wake.Notify()
	}
}

// isFresh reports whether a pending event is recent enough to stand for a repetition. l.mu is held.
func (l *Log) isFresh(i int, now time.Time) bool {
	return now.Sub(time.UnixMilli(l.pending[i].AtMS)).Abs() < time.Minute
}

// isRepeatedRead reports whether the same read was logged a short while ago, and otherwise remembers it. l.mu is held.
func (l *Log) isRepeatedRead(event access.Event, now time.Time) bool {
	window := repeatWindow
	if event.Kind == access.Listed {
		window = listedWindow
	}
	if event.Record != "" && event.Kind != access.Download {
		event.Operation = "" // A record's page is made of several operations.
	}
	if last, ok := l.recent[event]; ok && now.Sub(last).Abs() < window {
		return true
	}
	l.recent[event] = now
	return false
}

// Flush writes the events that are in memory. While the store takes no writes, they stay there, and that is no error.
func (l *Log) Flush() error {
	l.writing.Lock()
	defer l.writing.Unlock()
	now := l.cfg.Now()
	l.mu.Lock()
	events := l.pending[:len(l.pending):len(l.pending)]
	index := l.index
	l.index = map[access.Event]int{} // Nothing may count repetitions into the events that are being written.
	maps.DeleteFunc(l.recent, func(_ access.Event, at time.Time) bool { return now.Sub(at).Abs() > listedWindow })
	l.mu.Unlock()

	written, err := l.appendAll(events)

	l.mu.Lock()
	defer l.mu.Unlock()
	l.pending = l.pending[written:]
	maps.Copy(index, l.index)
	clear(l.index)
	for event, i := range index {
		if i >= written {
			l.index[event] = i - written
		}
	}
	return store.IgnoreReadOnly(err)
}

// each calls visit with the events, the newest first, until it returns false. Unless contains is empty, it may skip the
// lines in which no field has that value.
func (l *Log) each(contains string, visit func(access.Event) bool) error {
	if contains != "" {
		stored, _ := json.Marshal(contains) // A text always encodes. Stored lines escape characters such as \ and &.
		contains = string(stored)
	}
	l.writing.Lock()
	defer l.writing.Unlock()
	l.mu.Lock()
	pending := append([]access.Event(nil), l.pending...)
	l.mu.Unlock()
	for i := len(pending) - 1; i >= 0; i-- {
		if !visit(pending[i]) {
			return nil
		}
	}
	return l.cfg.Store.View(func(tx *store.Tx) error {
		return eachLineBackward(tx, contains, func(ln line) bool { return visit(ln.event) })
	})
}
