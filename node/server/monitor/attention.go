package monitor

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/queues"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/audit/accesslog"
	"github.com/vungxa/vungxa/node/office/people/hamletforms"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Attention completes each commune's list of what needs attention. A [Watch] begins it with what the
// machines say, and Attention adds what follows from the records. It changes nothing else of an office's status, so it
// can't reach a metric, the coverage of figures or a wave. It leaves restricted records out for everybody.
type Attention struct {
	part.Env
	Level level.Level
	// Practice is set at a practice province, whose offices need no backup.
	Practice bool
	// Store keeps the marks of what has been seen alike on all members.
	Store Store
	// ExpectingEntries is the method of roadmap.Province. It may be nil.
	ExpectingEntries func() (map[string]string, error)
	// Dangers lists what hamlets have sent. It is nil on a server that takes no forms from them.
	Dangers func() ([]hamletforms.HamletDanger, error)
	// Queues returns the sources of the queues that this server counts itself. It may be nil.
	Queues func() []queues.Source

	usual usual

	mu        sync.Mutex // guards the rest, and is held while the sources are read
	reports   *reports.Desk
	owed      memo.Cache[minutely, []reports.Owed]
	urgent    memo.Cache[uint64, []reports.Emergency]
	backlogs  memo.Cache[uint64, map[crdt.Scope]queues.Report]
	reached   map[crdt.RecordID]bool // the copies of reports and directives that their offices have signed for
	ownDays   memo.Cache[uint64, []unusual]
	staff     memo.Cache[uint64, map[crdt.Scope][]engine.Placed]
	inUse     map[string]string // the first day of the period in which a commune was last seen to enter work
	toConfirm memo.Cache[memo.Daily, int]
}

// minutely is the key of work that depends on the clock too.
type minutely struct {
	revision uint64
	minute   int64
}

// lists is what the sources work on: the offices that are in service, by their codes.
type lists struct {
	Facts
	offices   map[string]*officestatus.Office
	inOffices map[crdt.Device]bool // the machines that aren't servers of this level
}

// Add adds to the offices' lists. If a source fails, the others still add theirs, and the lists are marked incomplete.
func (a *Attention) Add(ctx context.Context, facts Facts, offices []officestatus.Office) (err error) {
	l := lists{facts, map[string]*officestatus.Office{}, map[crdt.Device]bool{}}
	for _, c := range facts.Communes {
		for _, m := range c.Machines {
			l.inOffices[m.Device] = true
		}
	}
	for i, o := range offices {
		if !a.Pack().Successors.Communes.IsMerged(o.Code) {
			l.offices[o.Code] = &offices[i]
		}
	}
	sources := []func(context.Context, lists) error{a.addReports}
	// The centre has no records of the communes, and provinces pass its directives on without acknowledging them.
	if a.Level == level.Province {
		sources = append(sources, a.addDirectives, a.addEmergencies, a.addDangers, a.addUrgent, a.addUnusual, a.addAdvice)
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.reached == nil {
		a.reached = map[crdt.RecordID]bool{}
	}
	for _, add := range sources {
		err = errors.Join(err, add(ctx, l))
	}
	if a.Level == level.Province {
		if failed := errors.Join(a.addBacklogs(ctx, l), a.addDepartures(ctx, l)); err != nil {
			err = errors.Join(err, failed)
		} else if failed != nil {
			err = fmt.Errorf("%w: %w", errOnlyAdvice, failed)
		}
	}
	for _, o := range l.offices {
		o.AttentionIncomplete = err != nil || a.usual.behind
		officestatus.SortAttention(o.Attention)
		for i := 0; len(offices) > 1 && i < len(o.Attention); i++ {
			o.Attention[i].Records = "" // They are long, and only a commune's own page shows them.
		}
	}
	return err
}

// errOnlyAdvice says that all that can raise an alarm has been read.
var errOnlyAdvice = errors.New("count the queues and the weeks")

// addEmergencies lists the communes whose disaster reports have urgent news that nobody has acknowledged.
func (a *Attention) addEmergencies(ctx context.Context, l lists) error {
	all, err := a.urgent.Get(memo.Revision(a.Unfiltered, reports.Collections()...), func() ([]reports.Emergency, error) {
		return a.reports.Emergencies(ctx)
	})
	for _, e := range all {
		if o := l.offices[a.Pack().Successors.Communes.Successor(e.Commune)]; o != nil {
			item := officestatus.NewItem(trouble.Emergency, a.Level, e.Commune+"/"+e.Report, "", 0)
			item.SinceMS = e.SentMS
			o.Attention = append(o.Attention, item)
		}
	}
	return err
}

// addDangers counts the hamlets that have a red line on the province's pages.
func (a *Attention) addDangers(_ context.Context, l lists) error {
	if a.Dangers == nil {
		return nil
	}
	all, err := a.Dangers()
	received := map[*officestatus.Office][]int64{}
	for _, danger := range all {
		if o := l.offices[a.Pack().Successors.Communes.Successor(danger.Commune)]; o != nil {
			received[o] = append(received[o], danger.ReceivedMS)
		}
	}
	for o, times := range received {
		item := officestatus.NewItem(trouble.HamletDanger, a.Level, "", "", len(times))
		item.SinceMS = slices.Max(times)
		o.Attention = append(o.Attention, item)
	}
	return err
}

// reader is what an officer may see of the communes' records. Her right to manage shows her only their machines.
type reader struct{ records, deleted, access bool }

func (a *Attention) readerOf(ctx context.Context, caller route.Caller) reader {
	reads := slices.Contains(a.Pack().Rights(caller.Officer.Roles), schema.Read)
	return reader{
		records: reads, deleted: reads && caller.Need(ctx, schema.SeeDeleted) == nil,
		access: accesslog.MayRead(a.Pack(), caller.Officer.Roles),
	}
}

func (r reader) sees(item officestatus.AttentionItem) bool {
	switch trouble.Of(trouble.Code(item.Kind)).Topic {
	case "", trouble.OfProgram:
		return true
	case trouble.OfDeletions:
		return r.deleted
	case trouble.OfAccess:
		return r.access
	}
	return r.records
}

// filter removes from the offices' lists what the reader may not see.
func (r reader) filter(offices []officestatus.Office) {
	for i := range offices {
		offices[i].Attention = slices.DeleteFunc(offices[i].Attention, func(item officestatus.AttentionItem) bool {
			return !r.sees(item)
		})
	}
}
