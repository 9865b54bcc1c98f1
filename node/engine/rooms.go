package engine

import (
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/attach"
	"github.com/vungxa/vungxa/node/attach/refs"
	"github.com/vungxa/vungxa/node/decisions"
	"github.com/vungxa/vungxa/node/decisions/erasure"
	"github.com/vungxa/vungxa/node/ledger"
	"github.com/vungxa/vungxa/node/shown"
	"github.com/vungxa/vungxa/node/ticks"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// The engine is the one door to a node's data. This file passes on what the packages below it
// answer by themselves.

// Errors of Ingest about segments that don't fit what is held.
var (
	ErrGap  = ledger.ErrGap
	ErrFork = ledger.ErrFork
)

// Kinds of the ledger's local items.
const (
	KindStaged  = ledger.KindStaged
	KindLate    = ledger.KindLate
	KindGivenUp = ledger.KindGivenUp
)

// StagedSegment calls [ledger.StagedSegment].
func StagedSegment(value []byte, sign func([]byte) []byte) (*wire.Segment, error) {
	return ledger.StagedSegment(value, sign)
}

// ReadableLate calls [ledger.ReadableLate].
func ReadableLate(name string, value []byte) []byte { return ledger.ReadableLate(name, value) }

// Entry calls [ledger.Ledger.Entry].
func (e *Engine) Entry(id crdt.LogID, seq uint64) (raw []byte, err error) {
	return e.ledger.Entry(id, seq)
}

// Cited calls [ledger.Ledger.Cited].
func (e *Engine) Cited(scope crdt.Scope) (map[crdt.Device]crdt.Cite, error) {
	return e.ledger.Cited(scope)
}

// Fits calls [ledger.Ledger.Fits].
func (e *Engine) Fits(s *wire.Segment) error { return e.ledger.Fits(s) }

// Holds calls [ledger.Ledger.Holds].
func (e *Engine) Holds(s *wire.Segment) (held bool, err error) { return e.ledger.Holds(s) }

// HashAt calls [ledger.Ledger.HashAt].
func (e *Engine) HashAt(id crdt.LogID, seq uint64) (hash crdt.Hash, held bool, err error) {
	return e.ledger.HashAt(id, seq)
}

// Heads calls [ledger.Ledger.Heads].
func (e *Engine) Heads(scope crdt.Scope) (map[crdt.LogID]crdt.Head, error) {
	return e.ledger.Heads(scope)
}

// Segment calls [ledger.Ledger.Segment].
func (e *Engine) Segment(id crdt.LogID, after, upTo uint64) (*wire.Segment, error) {
	return e.ledger.Segment(id, after, upTo)
}

// Segments calls [ledger.Ledger.Segments].
func (e *Engine) Segments(yield func(*wire.Segment) error) error { return e.ledger.Segments(yield) }

// Salt calls [ledger.Ledger.Salt].
func (e *Engine) Salt(id crdt.LogID, span uint64) (salt *wire.Salt, err error) {
	return e.ledger.Salt(id, span)
}

// HasAside calls [ledger.Ledger.HasAside].
func (e *Engine) HasAside(officer string) (has bool, err error) { return e.ledger.HasAside(officer) }

// CheckLate calls [ledger.Ledger.CheckLate].
func (e *Engine) CheckLate(name string, value []byte) error { return e.ledger.CheckLate(name, value) }

// Authority calls [decisions.Book.Authority].
func (e *Engine) Authority(scope crdt.Scope) *crdt.Authority { return e.decided.Authority(scope) }

// Newest calls [decisions.Book.Newest].
func (e *Engine) Newest(scope crdt.Scope) (reconcile.Checkpoint, error) {
	return e.decided.Newest(scope)
}

// Chain calls [decisions.Book.Chain].
func (e *Engine) Chain(g *identity.Group, scope crdt.Scope, after reconcile.Named, most int) (*identity.Chain, error) {
	return e.decided.Chain(g, scope, after, most)
}

// VoidChain calls [decisions.Book.VoidChain].
func (e *Engine) VoidChain(scope crdt.Scope, first crdt.Hash) (*identity.Chain, error) {
	return e.decided.VoidChain(scope, first)
}

// Kinds of the local items about checkpoints.
const (
	KindGroup    = decisions.KindGroup
	KindSigned   = decisions.KindSigned
	KindTwoFaced = decisions.KindTwoFaced
)

// An order to erase, and an operation that it names.
type (
	Erasure  = erasure.Order
	ErasedOp = erasure.Op
)

// KindErasure is the kind of the local items that are orders to erase.
const KindErasure = erasure.Kind

// Reorder calls [erasure.Reorder].
func Reorder(value []byte) []byte { return erasure.Reorder(value) }

// Unsent calls [ticks.Tracker.Unsent].
func (e *Engine) Unsent() (n int, oldestMS *int64, err error) { return e.arrival.Unsent() }

// StoreReceipt calls [ticks.Tracker.StoreReceipt].
func (e *Engine) StoreReceipt(r *identity.Receipt) error { return e.arrival.StoreReceipt(r) }

// Receipts calls [ticks.Tracker.Receipts].
func (e *Engine) Receipts(scope crdt.Scope) ([]*identity.Receipt, error) {
	return e.arrival.Receipts(scope)
}

// Carry calls [ticks.Tracker.Carry].
func (e *Engine) Carry(name string, upTo map[crdt.LogID]uint64) error {
	return e.arrival.Carry(name, upTo)
}

// Loads calls [ticks.Tracker.Loads].
func (e *Engine) Loads() (loads []Load, err error) { return e.arrival.Loads() }

// Heard calls [ticks.Tracker.Heard].
func (e *Engine) Heard(d crdt.Device, atMS int64) { e.arrival.Heard(d, atMS) }

// Devices calls [ticks.Tracker.Devices].
func (e *Engine) Devices() ([]Device, error) { return e.arrival.Devices() }

// UnsentAreSingle calls [ticks.Tracker.UnsentAreSingle] for this device and what figures count.
func (e *Engine) UnsentAreSingle() (bool, error) {
	return e.arrival.UnsentAreSingle(e.cfg.Device, func(collection string) bool { return e.cfg.Pack.Counted[collection] != nil })
}

// What a carrier has, and what is known of a device.
type (
	Load   = ticks.Load
	Device = ticks.Device
)

// How records and saves are shown.
type (
	View     = shown.View
	CellView = shown.CellView
	Sibling  = shown.Sibling
	Replaced = shown.Replaced
	Deletion = shown.Deletion
	Said     = shown.Said
)

// CollectAttachments calls [refs.Index.Collect].
func (e *Engine) CollectAttachments(ctx context.Context, s *attach.Store) (attach.Collected, error) {
	return e.files.Collect(ctx, s)
}

// CollectUnclaimed is a server's CollectAttachments, and looks only at what was recently put.
func (e *Engine) CollectUnclaimed(ctx context.Context, s *attach.Store, scopes []crdt.Scope) (attach.Collected, error) {
	return e.files.CollectUnclaimed(ctx, s, scopes)
}

// RequestMissing has peers asked for the attachments that a server has lost.
func (e *Engine) RequestMissing(ctx context.Context, s *attach.Store, pause func()) error {
	return e.files.RequestMissing(ctx, s, pause)
}

// Attachments calls [refs.Index.Attachments].
func (e *Engine) Attachments(ctx context.Context, f func(attach.Hash) error) error {
	return e.files.Attachments(ctx, f)
}

// Unsure calls [refs.Index.Unsure].
func (e *Engine) Unsure(scopes []crdt.Scope, most int) (all []attach.Hash, err error) {
	return e.files.Unsure(scopes, most)
}

// AtProvince calls [refs.Index.AtProvince].
func (e *Engine) AtProvince(scopes []crdt.Scope, h attach.Hash) (there bool, err error) {
	return e.files.AtProvince(scopes, h)
}

// ArrivedAtProvince calls [refs.Index.ArrivedAtProvince].
func (e *Engine) ArrivedAtProvince(all []attach.Hash) error { return e.files.ArrivedAtProvince(all) }

// Lacked calls [refs.Index.Lacked].
func (e *Engine) Lacked(scopes []crdt.Scope, f func(h attach.Hash, damaged bool) (more bool, err error)) error {
	return e.files.Lacked(scopes, f)
}

// PointsTo calls [refs.Index.PointsTo].
func (e *Engine) PointsTo(scopes []crdt.Scope, h attach.Hash) (points bool, err error) {
	return e.files.PointsTo(scopes, h)
}

// Arrived calls [refs.Index.Arrived].
func (e *Engine) Arrived(all ...attach.Hash) error { return e.files.Arrived(all...) }

// Lost calls [refs.Index.Lost].
func (e *Engine) Lost(h attach.Hash) error { return e.files.Lost(h) }

// LostIn calls [refs.Index.LostIn].
func (e *Engine) LostIn(scopes []crdt.Scope, h attach.Hash) error { return e.files.LostIn(scopes, h) }

// Named calls [refs.Named].
func Named(entry *crdt.Entry) []attach.Hash { return refs.Named(entry) }
