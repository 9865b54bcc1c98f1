package engine

import (
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/inbox"
)

// What waits for a person, in the words of package inbox.
type (
	InboxKind = inbox.Kind
	InboxItem = inbox.Item
	Waiting   = inbox.Waiting
	Stuck     = inbox.Stuck
	Twin      = inbox.Twin
)

// Kinds of what waits.
const (
	InboxEdited = inbox.Edited
	InboxLate   = inbox.Late
	InboxNumber = inbox.Number
)

// Inbox is a page of what waits of a kind, and the cursor of the next; empty at the end.
func (e *Engine) Inbox(_ context.Context, kind InboxKind, cursor string, limit int) (items []InboxItem, next string, err error) {
	return e.inbox.Page(kind, nil, cursor, limit)
}

// Refused is an item that is refused, hidden or aside, in the shape that callers already use.
type Refused struct {
	InboxItem
	Title string
	Log   crdt.LogID
	Why   crdt.Why
	Gone  bool
}

func asRefused(items []InboxItem, next string, err error) ([]Refused, string, error) {
	var all []Refused
	for _, i := range items {
		all = append(all, Refused{i, i.Title, i.Log, i.Why, i.Gone})
	}
	return all, next, err
}

// Refused is a page of the kind [inbox.Refused].
func (e *Engine) Refused(_ context.Context, stuck []Stuck, cursor string, limit int) (items []Refused, next string, err error) {
	return asRefused(e.inbox.Page(inbox.Refused, stuck, cursor, limit))
}

// Hidden is a page of the kind [inbox.Hidden].
func (e *Engine) Hidden(_ context.Context, cursor string, limit int) (items []Refused, next string, err error) {
	return asRefused(e.inbox.Page(inbox.Hidden, nil, cursor, limit))
}

// Asides is a page of the kind [inbox.Aside].
func (e *Engine) Asides(_ context.Context, cursor string, limit int) (items []Refused, next string, err error) {
	return asRefused(e.inbox.Page(inbox.Aside, nil, cursor, limit))
}

// WaitingRefused counts those three kinds together, no further than limit.
func (e *Engine) WaitingRefused(stuck []Stuck, limit int) (n int, err error) {
	return e.inbox.Count(stuck, limit, inbox.Refused, inbox.Hidden, inbox.Aside)
}

// Dismiss calls [inbox.Inbox.Dismiss].
func (e *Engine) Dismiss(id string) error { return e.inbox.Dismiss(id) }

// Waiting calls [inbox.Inbox.Waiting].
func (e *Engine) Waiting(limit int) (w Waiting, err error) { return e.inbox.Waiting(limit) }

// Twins calls [inbox.Inbox.Twins].
func (e *Engine) Twins() (all []Twin, err error) { return e.inbox.Twins() }
