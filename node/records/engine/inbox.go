package engine

import (
	"context"

	"github.com/vungxa/vungxa/node/records/inbox"
)

// Aliases of package inbox's types, which describe items that need a person's attention.
type (
	InboxKind = inbox.Kind
	InboxItem = inbox.Item
	Waiting   = inbox.Waiting
	Stuck     = inbox.Stuck
	Twin      = inbox.Twin
)

// Kinds of inbox items.
const (
	InboxEdited = inbox.Edited
	InboxLate   = inbox.Late
	InboxNumber = inbox.Number

	InboxOverfull = inbox.Overfull
)

// Inbox returns a page of the items of one kind that need a person's attention, and the next page's cursor, which is
// empty at the end.
func (e *Engine) Inbox(_ context.Context, kind InboxKind, cursor string, limit int) (items []InboxItem, next string, err error) {
	return e.inbox.Page(kind, nil, cursor, limit)
}

// Refused returns a page of the inbox's saves in the stuck logs, which a peer refuses to accept; see [inbox.Refused].
func (e *Engine) Refused(_ context.Context, stuck []Stuck, cursor string, limit int) ([]InboxItem, string, error) {
	return e.inbox.Page(inbox.Refused, stuck, cursor, limit)
}

// Hidden returns a page of the inbox's writes that a checkpoint hides; see [inbox.Hidden].
func (e *Engine) Hidden(_ context.Context, cursor string, limit int) ([]InboxItem, string, error) {
	return e.inbox.Page(inbox.Hidden, nil, cursor, limit)
}

// Asides returns a page of the inbox's saves from the losing side of a forked log; see [inbox.Aside].
func (e *Engine) Asides(_ context.Context, cursor string, limit int) ([]InboxItem, string, error) {
	return e.inbox.Page(inbox.Aside, nil, cursor, limit)
}

// WaitingRefused counts the refused, hidden and set-aside inbox items, up to limit. stuck lists the logs that peers
// refuse.
func (e *Engine) WaitingRefused(stuck []Stuck, limit int) (n int, err error) {
	return e.inbox.Count(stuck, limit, inbox.Refused, inbox.Hidden, inbox.Aside)
}

// Dismiss marks an inbox item as reviewed; see [inbox.Inbox.Dismiss].
func (e *Engine) Dismiss(id string) error { return e.inbox.Dismiss(id) }

// Waiting counts the inbox's items by kind, up to limit; see [inbox.Inbox.Waiting].
func (e *Engine) Waiting(limit int) (w Waiting, err error) { return e.inbox.Waiting(limit) }

// Twins lists devices that appear to run as two copies; see [inbox.Inbox.Twins].
func (e *Engine) Twins() (all []Twin, err error) { return e.inbox.Twins() }
