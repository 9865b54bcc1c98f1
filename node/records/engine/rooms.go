package engine

import (
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/records/attachrefs"
	"github.com/vungxa/vungxa/node/records/checkpoints/erasure"
	"github.com/vungxa/vungxa/node/records/delivery"
	"github.com/vungxa/vungxa/node/records/viewmodel"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// The engine is the only entry point to a node's data. This file forwards calls to the packages below it.

// Errors of Ingest for a segment that doesn't continue the stored log.
var (
	ErrGap  = ledger.ErrGap
	ErrFork = ledger.ErrFork
)

// Kinds of the ledger's local items.
const (
	KindStaged = ledger.KindStaged
	KindLate   = ledger.KindLate
)

// StagedSegment converts a stored item of KindStaged into a segment; see [ledger.StagedSegment].
func StagedSegment(value []byte, sign func([]byte) []byte) (*wire.Segment, error) {
	return ledger.StagedSegment(value, sign)
}

// ReadableLate prepares a salvaged item of KindLate for storing in a repaired store; see [ledger.ReadableLate].
func ReadableLate(name string, value []byte) []byte { return ledger.ReadableLate(name, value) }

// Entry returns the encoded entry at a position of a log; see [ledger.Ledger.Entry].
func (e *Engine) Entry(id crdt.LogID, seq uint64) (raw []byte, err error) {
	return e.ledger.Entry(id, seq)
}

// Cited returns the newest checkpoint that each device has cited in a scope; see [ledger.Ledger.Cited].
func (e *Engine) Cited(scope crdt.Scope) (map[crdt.Device]crdt.Cite, error) {
	return e.ledger.Cited(scope)
}

// Fits returns ErrGap or ErrFork unless a segment continues its log or is already stored; see [ledger.Ledger.Fits].
func (e *Engine) Fits(s *wire.Segment) error { return e.ledger.Fits(s) }

// Holds reports whether a segment is already stored; see [ledger.Ledger.Holds].
func (e *Engine) Holds(s *wire.Segment) (held bool, err error) { return e.ledger.Holds(s) }

// HashAt returns a log's chain hash at seq, and whether the log reaches that far; see [ledger.Ledger.HashAt].
func (e *Engine) HashAt(id crdt.LogID, seq uint64) (hash crdt.Hash, held bool, err error) {
	return e.ledger.HashAt(id, seq)
}

// Heads returns the head of each log in a scope; see [ledger.Ledger.Heads].
func (e *Engine) Heads(scope crdt.Scope) (map[crdt.LogID]crdt.Head, error) {
	return e.ledger.Heads(scope)
}

// HeldHeads is like Heads, but writes nothing; see [ledger.Ledger.HeldHeads].
func (e *Engine) HeldHeads(scope crdt.Scope) (map[crdt.LogID]crdt.Head, error) {
	return e.ledger.HeldHeads(scope)
}

// Segment returns a log's sealed entries in (after, upTo] for a peer; upTo 0 is no limit. See [ledger.Ledger.Segment].
func (e *Engine) Segment(id crdt.LogID, after, upTo uint64) (*wire.Segment, error) {
	return e.ledger.Segment(id, after, upTo)
}

// Segments calls yield with the stored logs as segments; see [ledger.Ledger.Segments].
func (e *Engine) Segments(yield func(*wire.Segment) error) error { return e.ledger.Segments(yield) }

// Salt returns the salt for the entry keys of one span of a log; see [ledger.Ledger.Salt].
func (e *Engine) Salt(id crdt.LogID, span uint64) (salt *wire.Salt, err error) {
	return e.ledger.Salt(id, span)
}

// HasAside reports whether a fork has set aside an officer's saves; see [ledger.Ledger.HasAside].
func (e *Engine) HasAside(officer string) (has bool, err error) { return e.ledger.HasAside(officer) }

// CheckLate validates a stored item of KindLate; see [ledger.Ledger.CheckLate].
func (e *Engine) CheckLate(name string, value []byte) error { return e.ledger.CheckLate(name, value) }

// Authority returns the state of a scope's checkpoints; see [checkpoints.Book.Authority].
func (e *Engine) Authority(scope crdt.Scope) *crdt.Authority { return e.decided.Authority(scope) }

// HoldsCheckpoint reports whether a checkpoint has taken effect; see [checkpoints.Book.Holds].
func (e *Engine) HoldsCheckpoint(scope crdt.Scope, at crdt.Cite, hash crdt.Hash) (bool, error) {
	return e.decided.Holds(scope, at, hash)
}

// Checkpoint returns a stored checkpoint and its hash.
func (e *Engine) Checkpoint(scope crdt.Scope, at crdt.Cite) (*crdt.Checkpoint, crdt.Hash, error) {
	return e.decided.Archive(scope)(at)
}

// Newest returns a scope's newest checkpoint; see [checkpoints.Book.Newest].
func (e *Engine) Newest(scope crdt.Scope) (reconcile.Checkpoint, error) {
	return e.decided.Newest(scope)
}

// Chain returns up to most bytes of a scope's checkpoints after the one that a peer has, signed by group g; see
// [checkpoints.Book.Chain].
func (e *Engine) Chain(g *identity.Group, scope crdt.Scope, after reconcile.Named, most int) (*identity.Chain, error) {
	return e.decided.Chain(g, scope, after, most)
}

// VoidChain returns proof that the province once signed a checkpoint that is now void; see
// [checkpoints.Book.VoidChain].
func (e *Engine) VoidChain(scope crdt.Scope, first crdt.Hash) (*identity.Chain, error) {
	return e.decided.VoidChain(scope, first)
}

// An order to erase, and an operation that it names.
type (
	Erasure  = erasure.Order
	ErasedOp = erasure.Op
)

// KindErasure is the kind of the local items that are orders to erase.
const KindErasure = erasure.Kind

// Reorder marks a stored erasure order as not yet carried out, after a restore or repair; see [erasure.Reorder].
func Reorder(value []byte) []byte { return erasure.Reorder(value) }

// Unsent counts the saves that haven't reached the province; see [delivery.Tracker.Unsent].
func (e *Engine) Unsent() (n int, oldestMS *int64, err error) { return e.arrival.Unsent() }

// StoreReceipt stores a verified receipt; see [delivery.Tracker.StoreReceipt].
func (e *Engine) StoreReceipt(r *identity.Receipt) error { return e.arrival.StoreReceipt(r) }

// Receipts returns the stored receipts of a scope; see [delivery.Tracker.Receipts].
func (e *Engine) Receipts(scope crdt.Scope) ([]*identity.Receipt, error) {
	return e.arrival.Receipts(scope)
}

// MayHaveArrived is false if no record of a scope can be [Placed.Arrived]; see [delivery.Tracker.MayHaveArrived].
func (e *Engine) MayHaveArrived(scope crdt.Scope) bool { return e.arrival.MayHaveArrived(scope) }

// Carry records which entries were written to a USB drive; see [delivery.Tracker.Carry].
func (e *Engine) Carry(name string, upTo map[crdt.LogID]uint64) error {
	return e.arrival.Carry(name, upTo)
}

// Loads lists the laptops and USB drives that carry saves not yet known at the province; see [delivery.Tracker.Loads].
func (e *Engine) Loads() (loads []Load, err error) { return e.arrival.Loads() }

// Heard records when a device was last in contact; see [delivery.Tracker.Heard].
func (e *Engine) Heard(d crdt.Device, atMS int64) { e.arrival.Heard(d, atMS) }

// Devices returns the sync status of the known devices; see [delivery.Tracker.Devices].
func (e *Engine) Devices() ([]Device, error) { return e.arrival.Devices() }

// UnsentAreSingle reports whether each unsent save of this device changes at most one record that the figures count;
// see [delivery.Tracker.UnsentAreSingle].
func (e *Engine) UnsentAreSingle() (bool, error) {
	return e.arrival.UnsentAreSingle(e.cfg.Device, func(collection string) bool { return e.cfg.Pack.Counted[collection] != nil })
}

// Load describes the unsent saves that a carrier has, and Device a device's sync status.
type (
	Load   = delivery.Load
	Device = delivery.Device
)

// Aliases of package viewmodel's view models for records and saves.
type (
	View     = viewmodel.View
	CellView = viewmodel.CellView
	Sibling  = viewmodel.Sibling
	Replaced = viewmodel.Replaced
	Deletion = viewmodel.Deletion
	Said     = viewmodel.Said
)

// AttachmentIndex returns the index of the references to attachments.
func (e *Engine) AttachmentIndex() *attachrefs.Index { return e.files }

// CollectAttachments removes attachments that nothing refers to; see [attachrefs.Index.Collect].
func (e *Engine) CollectAttachments(ctx context.Context, s *attach.Store) (attach.Collected, error) {
	return e.files.Collect(ctx, s)
}

// CollectUnclaimed removes the attachments recently put on a server that no entry of the scopes refers to.
func (e *Engine) CollectUnclaimed(ctx context.Context, s *attach.Store, scopes []crdt.Scope) (attach.Collected, error) {
	return e.files.CollectUnclaimed(ctx, s, scopes)
}

// RequestMissing marks the attachments that a server has lost, so that peers are asked for them.
func (e *Engine) RequestMissing(ctx context.Context, s *attach.Store, pause func()) error {
	return e.files.RequestMissing(ctx, s, pause)
}

// Attachments calls f with each attachment that is referred to; see [attachrefs.Index.Attachments].
func (e *Engine) Attachments(ctx context.Context, f func(attach.Hash) error) error {
	return e.files.Attachments(ctx, f)
}

// Unsure lists up to most of the scopes' attachments that aren't known to be at the province; see
// [attachrefs.Index.Unsure].
func (e *Engine) Unsure(scopes []crdt.Scope, most int) (all []attach.Hash, err error) {
	return e.files.Unsure(scopes, most)
}

// AtProvince reports whether the province has an attachment; see [attachrefs.Index.AtProvince].
func (e *Engine) AtProvince(scopes []crdt.Scope, h attach.Hash) (there bool, err error) {
	return e.files.AtProvince(scopes, h)
}

// ArrivedAtProvince records that the province has attachments; see [attachrefs.Index.ArrivedAtProvince].
func (e *Engine) ArrivedAtProvince(all []attach.Hash) error { return e.files.ArrivedAtProvince(all) }

// Lacked calls f with each attachment that this node is missing; see [attachrefs.Index.Lacked].
func (e *Engine) Lacked(scopes []crdt.Scope, f func(h attach.Hash, damaged bool) (more bool, err error)) error {
	return e.files.Lacked(scopes, f)
}

// PointsTo reports whether the scopes refer to an attachment; see [attachrefs.Index.PointsTo].
func (e *Engine) PointsTo(scopes []crdt.Scope, h attach.Hash) (points bool, err error) {
	return e.files.PointsTo(scopes, h)
}

// Arrived records that attachments are now stored here; see [attachrefs.Index.Arrived].
func (e *Engine) Arrived(all ...attach.Hash) error { return e.files.Arrived(all...) }

// LostIn records that an attachment of the given scopes must be fetched again; see [attachrefs.Index.LostIn].
func (e *Engine) LostIn(scopes []crdt.Scope, h attach.Hash) error { return e.files.LostIn(scopes, h) }

// Named returns the attachments that an entry refers to; see [attachrefs.Named].
func Named(entry *crdt.Entry) []attach.Hash { return attachrefs.Named(entry) }
