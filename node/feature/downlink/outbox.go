package downlink

import (
	"context"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

const communePrefix = "c/"

// ScopeOf returns the scope of the commune with a code.
func ScopeOf(commune string) crdt.Scope { return crdt.Scope(communePrefix + commune) }

// CommuneOf returns the code of the commune that a scope belongs to.
func CommuneOf(scope crdt.Scope) string { return strings.TrimPrefix(string(scope), communePrefix) }

// SaveIn commits a province's saves, each in its own scope. After an error, any of them may have been committed.
type SaveIn = func(context.Context, []engine.Save) ([][]crdt.RecordID, error)

// Collection is what sending needs of a declared collection.
type Collection interface {
	NewSave(officer string, changes ...engine.Change) engine.Save
	Update(id crdt.RecordID, values ...fields.Value) engine.Change
}

// Outbox collects what an officer of the province writes for several communes.
type Outbox struct {
	// Class is the priority with which the saves that are added next travel.
	Class crdt.Class

	collection Collection
	officer    string
	saves      []engine.Save
}

// NewOutbox returns an empty outbox. It also takes changes to other collections that have the same keeper.
func NewOutbox(c Collection, officer string) *Outbox {
	return &Outbox{Class: crdt.ClassRecords, collection: c, officer: officer}
}

// Add adds one save, whose changes a commune gets together or not at all. A commune's saves keep their order.
func (o *Outbox) Add(scope crdt.Scope, changes ...engine.Change) {
	save := o.collection.NewSave(o.officer, changes...)
	save.Scope, save.Class = scope, o.Class
	o.saves = append(o.saves, save)
}

// Empty reports whether nothing has been added.
func (o *Outbox) Empty() bool { return len(o.saves) == 0 }

// Send commits the saves. The offices get them at their next contact.
func (o *Outbox) Send(ctx context.Context, saveIn SaveIn) error {
	_, err := saveIn(ctx, o.saves)
	return err
}

// Amend writes the same values in existing copies of a message.
func Amend(
	ctx context.Context, c Collection, saveIn SaveIn, officer string, copies []engine.Placed, values ...fields.Value,
) error {
	out := NewOutbox(c, officer)
	for _, record := range copies {
		out.Add(record.Scope, c.Update(record.ID, values...))
	}
	return out.Send(ctx, saveIn)
}

// Withdraw writes the marks of a withdrawal in those copies that lack one of them. The records and their answers stay.
func Withdraw(
	ctx context.Context, c Collection, saveIn SaveIn, officer string, copies []engine.Placed, marks ...fields.Value,
) error {
	unmarked := slices.DeleteFunc(slices.Clone(copies), func(record engine.Placed) bool {
		return !slices.ContainsFunc(marks, func(mark fields.Value) bool { return !mark.In(record.Values) })
	})
	return Amend(ctx, c, saveIn, officer, unmarked, marks...)
}

// Withdrawn reports whether all copies of a message are marked as withdrawn, by a flag that is set or by a date.
func Withdrawn[T string | bool](copies []engine.Placed, mark fields.Field[T]) bool {
	return len(copies) > 0 && countMarked(copies, mark) == len(copies)
}

// WithdrawalBegun reports whether at least one copy of a message is marked as withdrawn.
func WithdrawalBegun[T string | bool](copies []engine.Placed, mark fields.Field[T]) bool {
	return countMarked(copies, mark) > 0
}

func countMarked[T string | bool](copies []engine.Placed, mark fields.Field[T]) (n int) {
	for _, record := range copies {
		if mark.Get(record.Values) != *new(T) {
			n++
		}
	}
	return n
}

// Group collects the copies of each message. The messages are in the order of their first records.
func Group(records []engine.Placed, idOf func(values map[string]any) string) (messages [][]engine.Placed) {
	index := map[string]int{}
	for _, record := range records {
		id := idOf(record.Values)
		if _, seen := index[id]; !seen {
			index[id] = len(messages)
			messages = append(messages, nil)
		}
		messages[index[id]] = append(messages[index[id]], record)
	}
	return messages
}

// Status is the delivery status of one commune's copy.
type Status string

// The delivery statuses, in the order in which a copy goes through them.
const (
	Queued   Status = "queued"   // it waits for the office's next contact
	Arrived  Status = "arrived"  // a machine of the office has signed a receipt for its latest version
	Answered Status = "answered" // the office has replied to it, or confirmed it
)

// StatusOf returns the delivery status of a copy. An answer can come before the receipt does, and then it counts.
func StatusOf(record engine.Placed, answered bool) Status {
	switch {
	case answered:
		return Answered
	case record.Arrived:
		return Arrived
	}
	return Queued
}
