// Package closedbooks has the rules of closed books. A book is one year of a numbered register.
//
// The engine applies them to every local write, and package books to what has arrived by sync. They use no clock and no
// storage. The design is in node/office/registers/books/DESIGN.md.
package closedbooks

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
)

// The collection of events, and its keeper in the pack.
const (
	Collection = "book_events"
	Keeper     = "books"
)

// Action is what a leader does to a book or to one of its entries.
type Action string

// The actions.
const (
	Close  Action = "close"
	Reopen Action = "reopen"
	Unlock Action = "unlock" // one entry may be changed
	Accept Action = "accept" // one entry is locked as it now stands
)

// Key names a book.
type Key struct {
	Register string
	Year     int
}

// Event is one decision of a leader.
type Event struct {
	Key
	ID     crdt.RecordID
	Action Action
	Seq    int64         // above that of all the book's events that its machine had
	Entry  crdt.RecordID // of Unlock and Accept
	Seen   []crdt.Pos    // the saves that Close or Accept covers
	Leader string
	AtMS   int64 // only shown
	Reason string

	Total, Unfinished int      // of Close
	Unheard           []string // of Close: names of machines
}

// positionsPerItem keeps an item of the stored list within the length of a text.
const positionsPerItem = 50

// Values returns the values of the event's record.
func (e Event) Values() (map[string]any, error) {
	values := map[string]any{
		"So": e.Register, "Nam": int64(e.Year), FieldAction: string(e.Action), "ThuTu": e.Seq, "Muc": e.Entry.String(),
		"LanhDao": e.Leader, "Luc": e.AtMS, "TongSo": int64(e.Total), "ChuaXong": int64(e.Unfinished),
	}
	if e.Reason != "" {
		values["LyDo"] = e.Reason
	}
	if len(e.Unheard) > 0 {
		values["MayVang"] = e.Unheard
	}
	for some := range slices.Chunk(e.Seen, positionsPerItem) {
		b, err := wire.EncodePositions(some)
		if err != nil {
			return nil, err
		}
		values["DaThay"] = append(get[[]string](values, "DaThay"), base64.RawURLEncoding.EncodeToString(b))
	}
	return values, nil
}

// Parse reads an event from its record, and reports whether it is well formed.
func Parse(id crdt.RecordID, values map[string]any) (Event, bool) {
	entry, err := crdt.ParseRecordID(get[string](values, "Muc"))
	e := Event{
		Key: Key{get[string](values, "So"), int(get[int64](values, "Nam"))}, ID: id, Entry: entry,
		Action: Action(get[string](values, FieldAction)), Seq: get[int64](values, "ThuTu"),
		Leader: get[string](values, "LanhDao"), AtMS: get[int64](values, "Luc"), Reason: get[string](values, "LyDo"),
		Total: int(get[int64](values, "TongSo")), Unfinished: int(get[int64](values, "ChuaXong")),
		Unheard: get[[]string](values, "MayVang"),
	}
	for _, item := range get[[]string](values, "DaThay") {
		b, badText := base64.RawURLEncoding.DecodeString(item)
		some, badPositions := wire.DecodePositions(b)
		e.Seen, err = Union(e.Seen, some), cmp.Or(err, badText, badPositions)
	}
	return e, err == nil && e.Year > 0 && slices.Contains([]Action{Close, Reopen, Unlock, Accept}, e.Action)
}

func get[T any](values map[string]any, field string) T {
	value, _ := values[field].(T)
	return value
}

// Union returns the higher position of each log. a must be sorted by log, and so is the result.
func Union(a, b []crdt.Pos) []crdt.Pos {
	all := slices.Clone(a)
	for _, p := range b {
		i, found := slices.BinarySearchFunc(all, p, func(x, y crdt.Pos) int { return x.Log.Compare(y.Log) })
		if found {
			all[i].Seq = max(all[i].Seq, p.Seq)
		} else {
			all = slices.Insert(all, i, p)
		}
	}
	return all
}

// Book is the state that a book's events lead to. The zero value is a book that was never closed.
type Book struct {
	Key
	Events []Event // the oldest first
	// Closings are those in force. There are several if leaders closed the book without knowing of each other.
	Closings []Event
	Unlocked map[crdt.RecordID]Event

	accepted map[crdt.RecordID][]crdt.Pos
}

// Closed reports whether the book is closed.
func (b Book) Closed() bool { return len(b.Closings) > 0 }

// NextSeq returns the Seq of a new event.
func (b Book) NextSeq() int64 {
	if len(b.Events) == 0 {
		return 1
	}
	return b.Events[len(b.Events)-1].Seq + 1
}

// Books has every book with an event. It must not be modified.
type Books map[Key]Book

// Replay returns the state after some events, in whatever order they are given. Of concurrent events with one Seq, the
// one that locks wins.
func Replay(events []Event) Books {
	rank := map[Action]int{Reopen: 0, Close: 1, Unlock: 2, Accept: 3}
	books := Books{}
	for _, e := range slices.SortedFunc(slices.Values(events), func(a, b Event) int {
		return cmp.Or(cmp.Compare(a.Seq, b.Seq), rank[a.Action]-rank[b.Action], bytes.Compare(a.ID[:], b.ID[:]))
	}) {
		b := books[e.Key]
		b.Key, b.Events = e.Key, append(b.Events, e)
		switch {
		case e.Action == Close && !b.Closed():
			b.Closings, b.Unlocked, b.accepted = []Event{e}, map[crdt.RecordID]Event{}, map[crdt.RecordID][]crdt.Pos{}
		case e.Action == Close:
			b.Closings = append(b.Closings, e)
		case e.Action == Reopen || !b.Closed():
			b.Closings, b.Unlocked = nil, nil
		case e.Action == Unlock:
			b.Unlocked[e.Entry] = e
		case e.Action == Accept:
			delete(b.Unlocked, e.Entry)
			b.accepted[e.Entry] = Union(b.accepted[e.Entry], e.Seen)
		}
		books[e.Key] = b
	}
	return books
}

// FieldAction is the field that has an event's [Action], by which the index lists it.
const FieldAction = "Viec"
