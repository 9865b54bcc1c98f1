// Package queues finds what has waited too long at an office, whatever it is.
//
// A part declares a [Source], which lists what waits. A province's parts list that from the records which it holds. An
// office's parts list what only the office knows, and a [Reporter] sends the outcome. Both ends judge with [Old], and
// the province's list of what needs attention names each [Backlog] without knowing its queue.
package queues

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Queue is one kind of thing that waits.
type Queue struct {
	ID string `json:"id"`
	// Name says what waits, in the plural, such as "Forms from hamlets that nobody has settled". It names nobody.
	Name node.Text `json:"name"`
	// Days is how many working days an item may wait.
	Days int `json:"days"`
}

// Item is one thing that waits.
type Item struct {
	Queue   Queue
	Scope   crdt.Scope
	SinceMS int64 // An item without one is never old.
	// UntilMS is when it was last known to wait, if that may be before the office's last sync. Otherwise it is 0.
	UntilMS int64
	// DueMS is a deadline after which it has a line of another kind, or 0.
	DueMS int64

	// Collection and Record name the record that waits, if there is one. It is left out if that is restricted.
	Collection string
	Record     crdt.RecordID
}

// Source calls add with each item of some queues. A province calls its sources for each look at its list of communes,
// so they must cost little while nothing has changed. An office calls them at most hourly.
type Source func(ctx context.Context, add func(Item)) error

// Backlog counts the items of a queue that have waited too long in one office.
type Backlog struct {
	Queue
	Count   int   `json:"count"`
	SinceMS int64 `json:"since_ms"` // of the oldest
	UntilMS int64 `json:"-"`        // when that one was last known to wait
	// Items are the counted ones, the oldest first. An office doesn't report them.
	Items []Item `json:"-"`
}

// Office is what [Old] needs to know of an office.
type Office struct {
	AsOf  time.Time // when its records were last known, in its zone
	Works func(day time.Time) bool
}

// maxDays bounds the walk through a calendar, whose days off an office can enter itself.
const maxDays = 400

// Cutoff returns the moment before which an item must have begun to wait to be too old at another.
func (o Office) Cutoff(q Queue, atMS int64) int64 {
	day := time.UnixMilli(atMS).In(o.AsOf.Location())
	for worked, n := 0, 0; worked < q.Days && n < maxDays; n++ {
		if day = day.AddDate(0, 0, -1); o.Works(day) {
			worked++
		}
	}
	return day.UnixMilli()
}

// Old returns the backlogs of some offices, in the order of their IDs. If a source fails, it returns those of the
// others with the error. One whose index is being built is passed over.
func Old(
	ctx context.Context, e *engine.Engine, pack *schema.Pack, sources []Source, offices map[crdt.Scope]Office,
) (map[crdt.Scope][]Backlog, error) {
	type place struct {
		scope crdt.Scope
		queue string
	}
	type moment struct {
		scope crdt.Scope
		days  int
		atMS  int64
	}
	cutoffs, old := map[moment]int64{}, map[string][]Item{} // The items are by collection.
	add := func(item Item) {
		if code, isCommune := strings.CutPrefix(string(item.Scope), "c/"); isCommune {
			if _, works := offices[item.Scope]; !works { // What a merged commune has left is its successor's.
				item.Scope = crdt.Scope("c/" + pack.Successors.Communes.Successor(code))
			}
		}
		office, known := offices[item.Scope]
		if !known || item.SinceMS <= 0 || item.DueMS != 0 && item.DueMS < office.AsOf.UnixMilli() {
			return
		}
		item.UntilMS = min(office.AsOf.UnixMilli(), cmp.Or(item.UntilMS, office.AsOf.UnixMilli()))
		at := moment{item.Scope, item.Queue.Days, item.UntilMS}
		if _, known := cutoffs[at]; !known {
			cutoffs[at] = office.Cutoff(item.Queue, item.UntilMS)
		}
		if item.SinceMS < cutoffs[at] {
			old[item.Collection] = append(old[item.Collection], item)
		}
	}
	var errs []error
	for _, source := range sources {
		errs = append(errs, unlessIndexing(source(ctx, add)))
	}
	backlogs := map[place][]Item{}
	for collection, items := range old {
		items, err := unrestricted(e, pack, collection, items)
		errs = append(errs, unlessIndexing(err))
		for _, item := range items {
			at := place{item.Scope, item.Queue.ID}
			backlogs[at] = append(backlogs[at], item)
		}
	}
	all := map[crdt.Scope][]Backlog{}
	byQueue := func(a, b place) int { return cmp.Compare(a.queue, b.queue) }
	for _, at := range slices.SortedFunc(maps.Keys(backlogs), byQueue) {
		items := backlogs[at]
		slices.SortFunc(items, func(a, b Item) int {
			return cmp.Or(cmp.Compare(a.SinceMS, b.SinceMS), bytes.Compare(a.Record[:], b.Record[:]))
		})
		oldest := items[0]
		all[at.scope] = append(all[at.scope], Backlog{oldest.Queue, len(items), oldest.SinceMS, oldest.UntilMS, items})
	}
	return all, errors.Join(errs...)
}

func unlessIndexing(err error) error {
	if err != nil && node.CodeOf(err) == node.Unavailable {
		return nil
	}
	return err
}

// unrestricted asks the index, because a record is also restricted by the one that it came from. A deleted record of a
// register that has restricted ones is left out too.
func unrestricted(e *engine.Engine, pack *schema.Pack, collection string, items []Item) ([]Item, error) {
	if c, known := pack.Collection(collection); !known || c.Secret == nil {
		return items, nil
	}
	q := engine.Query{Collection: collection, Viewer: &schema.Viewer{NoSecrets: true}, Limit: engine.MaxPage}
	for _, item := range items {
		q.IDs = append(q.IDs, item.Record)
	}
	ids, err := e.Matches(q)
	isPublic := map[crdt.RecordID]bool{}
	for _, id := range ids {
		isPublic[id] = true
	}
	return slices.DeleteFunc(items, func(item Item) bool { return !isPublic[item.Record] }), err
}
