package replica

import (
	"context"
	"crypto/ed25519"
	"errors"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/sync/identity"
)

// Log is the node's store of logs and receipts, as a replica needs it. Its methods are called concurrently, and each
// call sees everything that was durable before it.
type Log interface {
	// Heads returns the sealed head of each non-empty log of the scope, up to which nothing is missing. It first seals
	// the node's own logs. A head goes back if a hole is found below it, and Ingest then receives those entries again.
	// The caller owns the map.
	Heads(scope crdt.Scope) (map[crdt.LogID]crdt.Head, error)

	// Segment returns the entries from after+1 to a stored seal at or below upTo (0 for no limit), as many as fit an
	// ordinary segment, or nil if there is no such seal. Only if the first seal is further away is the segment a long
	// one. Its error and that of Entry wrap reconcile.ErrUnreadable if the fault concerns only this log.
	Segment(log crdt.LogID, after, upTo uint64) (*wire.Segment, error)

	// Entry returns an entry in its carried form, or nil if it isn't stored.
	Entry(log crdt.LogID, seq uint64) ([]byte, error)

	// Salt returns the salt of a span of a log, or nil if it isn't stored.
	Salt(log crdt.LogID, span uint64) (*wire.Salt, error)

	// HashAt returns a log's chain hash at a seq from 1, or false if that entry isn't stored. It returns reconcile.Gone
	// if compaction has removed the hash.
	HashAt(log crdt.LogID, seq uint64) (crdt.Hash, bool, error)

	// Receipts returns the scope's stored receipts, one per signer, including this node's own.
	Receipts(scope crdt.Scope) ([]*identity.Receipt, error)

	// StoreReceipt durably stores a verified receipt, if by reconcile.Newer it replaces the one of the same signer and
	// scope. It must check that itself, because two sessions may store at the same time.
	StoreReceipt(r *identity.Receipt) error

	// StoreCertificate keeps a verified device certificate durably, so that it is
	// in Config.Directory again after a restart.
	StoreCertificate(cert []byte) error

	// GiveWay durably removes the stored entries of a segment's log from the point where they fork from it. They aren't
	// lost: this device's own are saved again in new logs, with their old times and authors, and others' are kept aside
	// for a person.
	GiveWay(segment *wire.Segment) error

	// ChangedIn returns a channel that is closed at the next change of heads or receipts in one of the scopes, before
	// the call that made the change returns. Until then it returns the same channel. To miss no change, call it before
	// reading. It may ignore changes in other scopes, so that a save at a province wakes only the sessions of its own
	// commune, but not their checkpoints, because a revocation in any scope ends a device's session.
	ChangedIn(scopes ...crdt.Scope) <-chan struct{}
}

// Ingest stores verified segments. When it returns nil, they are durable and Heads shows
// them. Each segment fits the head of its log or lies partly below it: what is held is
// skipped, a hole is filled, a gap is an error, and so is another history than the one
// that is held.
//
// A *reconcile.Refusal says that the segment won't be taken, and tells the peer why; any
// other error is this node's own, and ends the session. A segment of the node's own log
// above its own head means that its store was restored: the engine begins a new
// incarnation. On a hub, Ingest proposes the segments to raft.
type Ingest func(ctx context.Context, segments []*wire.Segment) error

// Sign returns this node's signed receipt for a scope at these heads, without storing it. A hub's receipt has its epoch
// and applied Raft index.
type Sign func(ctx context.Context, scope crdt.Scope, heads []identity.LogHead) (*identity.Receipt, error)

// Notes stores what a replica remembers of each peer, and partly received items. None of it is relied on, and all of it
// may be lost.
type Notes interface {
	// Note returns a peer's note of that name, or nil.
	Note(peer crdt.Device, name string) ([]byte, error)
	// PutNote replaces a note, durably and encrypted; an empty value deletes it. A value has at most a little over 1
	// MiB, and there are at most eight names.
	PutNote(peer crdt.Device, name string, value []byte) error
	// DeferNote keeps a note for the next transaction, which saves a disk sync, or returns false if PutNote has to be
	// used. Until it is written, Note returns the former one. A later PutNote or DeferNote replaces it.
	DeferNote(peer crdt.Device, name string, value []byte) bool
}

// Hear is told of each sign of life from a device: its own messages, or its entries or receipts relayed by another.
type Hear interface {
	// Heard is called often and concurrently, and must return at once.
	Heard(device crdt.Device, atMS int64)
}

// Carrier is the transport that dials and accepts connections. The peer's key is authenticated before either method
// returns.
type Carrier interface {
	// Dial connects to the peer with this key at the address.
	Dial(ctx context.Context, address string, peer ed25519.PublicKey) (Conn, error)

	// Accept waits for the next connection. After an error that isn't ctx's the
	// carrier is closed.
	Accept(ctx context.Context) (Conn, error)
}

// ErrOtherWay has the peer called again at once, because the carrier has another way left. A carrier that can't tell in
// Dial whether the peer is there, as over UDP, returns it from the first ReadFrame.
var ErrOtherWay = errors.New("the call was not answered, and another way is next")

// Conn carries frames of at most reconcile.MaxFrame bytes, whole and in order.
// One goroutine reads while another writes.
type Conn interface {
	PeerKey() ed25519.PublicKey
	// Window returns how many bytes should be in flight without an acknowledgement.
	Window() int
	ReadFrame() ([]byte, error)
	// WriteFrames hands over all that is ready at once.
	WriteFrames(frames [][]byte) error
	// Close closes both directions, and unblocks a pending read or write. Frames that WriteFrames accepted are still
	// delivered if possible. It may be called twice.
	Close() error
}
