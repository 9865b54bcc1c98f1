package engine

import (
	"context"
	"fmt"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
)

// ViewKPI and ViewSearch are names in a [ViewState].
//
// Deprecated: range over [Engine.Views], which names every view.
const (
	ViewKPI    = "kpi"
	ViewSearch = searchView
)

// ErrBranch reported a second history of a log that was kept beside the first.
//
// Deprecated: it is never returned, because one history stands. Test for [ErrFork].
var ErrBranch = fmt.Errorf("%w, and is kept beside it", ErrFork)

// ParseTick returns the delivery status with the name that Tick.String gives it.
//
// Deprecated: use [node.ParseTick].
func ParseTick(s string) (Tick, bool) { return node.ParseTick(s) }

// Fork is a log of which more than one history is held.
//
// Deprecated: a log has one history. See [Engine.Asides].
type Fork struct {
	Log       crdt.LogID
	Device    crdt.Device
	Since     uint64
	NoticedMS int64
	Decided   bool
	Branches  []Branch
}

// Branch is one of the histories of a [Fork].
//
// Deprecated: a log has one history. See [Engine.Asides].
type Branch struct {
	Name      crdt.LogID
	Since     uint64
	Head      crdt.Head
	Entries   uint64
	Keeps     bool
	Committed bool
	Told      bool
}

// Forks returns no forks: of two histories of a log, an engine keeps one.
//
// Deprecated: [Engine.Asides] lists the saves of the history that gave way.
func (e *Engine) Forks() ([]Fork, error) { return nil, nil }

// Quarantined returns false: no device is quarantined for a forked log.
//
// Deprecated: [Engine.Asides] lists the saves of the history that gave way.
func (e *Engine) Quarantined(crdt.Device) bool { return false }

// EditedRecord is a record that was edited by someone who didn't know of its deletion.
//
// Deprecated: [InboxItem] has the same fields.
type EditedRecord struct {
	InboxItem
	View     *View
	Deletion Deletion
}

// Edited returns a page of the records that were edited after their deletion, and the cursor of the next page.
//
// Deprecated: use [Engine.Inbox] with [InboxEdited].
func (e *Engine) Edited(ctx context.Context, cursor string, limit int) (items []EditedRecord, next string, err error) {
	page, next, err := e.Inbox(ctx, InboxEdited, cursor, limit)
	for _, item := range page {
		items = append(items, EditedRecord{item, item.View, item.Deletion})
	}
	return items, next, err
}

// LateSave is a save to a record that had already been deleted everywhere.
//
// Deprecated: [InboxItem] has the same fields.
type LateSave struct {
	InboxItem
	ID    string
	Wrote []Said
}

// Late returns a page of the saves that came too late, and the cursor of the next page.
//
// Deprecated: use [Engine.Inbox] with [InboxLate].
func (e *Engine) Late(ctx context.Context, cursor string, limit int) (items []LateSave, next string, err error) {
	page, next, err := e.Inbox(ctx, InboxLate, cursor, limit)
	for _, item := range page {
		items = append(items, LateSave{item, item.ID, item.Wrote})
	}
	return items, next, err
}
