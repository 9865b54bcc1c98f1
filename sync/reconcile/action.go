package reconcile

import (
	"bytes"
	"crypto/ed25519"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/sync/identity"
)

// Config holds what a sync session starts with: certificates, scopes, the peer's key and what is remembered of it.
type Config struct {
	// Root is the key of the root authority that this node trusts.
	Root ed25519.PublicKey
	// Authorities are the certificates of the other authorities that it trusts (see identity.Directory).
	Authorities [][]byte
	// Own is this device's certificate.
	Own []byte
	// Scopes are those that this side serves and wants, each covered by Own.
	Scopes []crdt.Scope
	// PeerKey is the key that the transport authenticated.
	PeerKey ed25519.PublicKey
	// Peer is the device that is expected to hold PeerKey.
	Peer crdt.Device
	// Known returns this node's current certificate for a device.
	Known func(crdt.Device) ([]byte, bool)
	// Writer returns the certificate under which a device writes, or once wrote, in a scope (see identity.Directory).
	Writer func(crdt.Device, crdt.Scope) (identity.Claims, []byte, bool)
	// Cut returns the seq at which a revocation ends a log, whether or not the log is stored. It may be nil. A revoked
	// peer gets no session.
	Cut func(crdt.LogID) (seq uint64, cut bool)
	// GaveWayTo returns the sender and the last seq of the latest segment that replaced this node's history of a log,
	// or 0 if none has. That counts like the sender's receipt, which may come much later. It may be nil.
	GaveWayTo func(crdt.LogID) (peer crdt.Device, upTo uint64)
	// Memory is what is remembered of the peer, or nil.
	Memory *Memory
	// Staged holds the partly received items from the last session.
	Staged []Staged
	// Window is how many bytes may be unacknowledged, as the transport suggests. At least MinWindow is used.
	Window int
	// Reserve, unless nil, makes the window follow the link, up to Window. Beyond a few KiB, the session uses only the
	// memory that Reserve grants. It says how many such bytes it uses and how many it wants from now on.
	Reserve func(used, wanted int) (granted int)
	// Elapsed returns the time since any fixed moment. It may be nil if Reserve is.
	Elapsed func() time.Duration
	// Budget limits the session's traffic. Zero values mean no limit.
	Budget Allowance
	// Codec packs and unpacks segments. The zero one works, but allocates more.
	Codec wire.Codec
	// SharesRaft says that the peer is a member of the same province, to which Raft brings the entries of all other
	// devices. See members.go.
	SharesRaft bool
	// TakesLong reports whether this node can store a long segment now. If it is nil, the node always can.
	TakesLong func() bool
	// Stuck has the logs at which the peer has ended its last sessions, each with the seq from Refusal.StuckAt.
	Stuck map[crdt.LogID]uint64
}

// Allowance limits the bytes of a session's frames, in both directions together. Past Bytes only the urgent lanes 0 and
// 1 continue; past Hard the session ends.
type Allowance struct{ Bytes, Hard uint64 }

// Holding is what a node holds durably of one scope. A session keeps the maps and
// slices that it is given, so nobody may change them afterwards.
type Holding struct {
	Heads      map[crdt.LogID]crdt.Head // sealed heads of the non-empty logs
	Receipts   []*identity.Receipt      // verified; one per signer, including this device
	Checkpoint Checkpoint               // the newest
	Group      []byte                   // certificate of the current hub group, or nil
	Writes     crdt.Incarnation         // the incarnation this node writes under; zero for all of its device's
}

// Checkpoint identifies a stored checkpoint. The zero value means none.
type Checkpoint struct {
	At     crdt.Cite
	Hash   crdt.Hash
	Signed uint64 // epoch of the group whose signatures are stored; 0 if none
}

// View is what a node holds of each scope of a session.
type View map[crdt.Scope]Holding

// Action is a request from a session to its driver, returned by [Session.Next]. It is one of this package's types.
type Action interface{ action() }

// Send asks the driver to write frames, together if possible, and then call Written. Other actions may come meanwhile.
type Send struct{ Frames [][]byte }

// Read asks for the next segment of a log after the seq After, ending at a seal at or below UpTo (0 for no limit). The
// driver answers with Segment, Dropped or Unreadable.
type Read struct {
	Log         crdt.LogID
	After, UpTo uint64
}

// Look asks for the chain hashes at stored positions. The driver answers with Hashes.
type Look struct{ At []crdt.Pos }

// Gone is the hash with which to answer Look for an entry that was compacted away. It matches whatever the peer says,
// because every device has acknowledged the same entries below the floor.
var Gone = crdt.Hash(bytes.Repeat([]byte{0xff}, len(crdt.Hash{})))

// agrees reports whether a stored hash equals hash or is Gone.
func agrees(held, hash crdt.Hash) bool { return held == hash || held == Gone }

// Base asks the driver for the stored entry before an incoming segment, and its span's salt, which are needed to decode
// the segment. The driver answers with Based.
type Base struct{ At crdt.Pos }

// Ingest asks the driver to store a verified segment, after its author's Certificate if that isn't nil. With Instead,
// the segment is the winning side of a fork, and replaces the stored entries after their common ancestor. The driver
// answers with Stored once all is durable, or with Declined.
type Ingest struct {
	Certificate []byte
	Segment     *wire.Segment
	Instead     bool
}

// Keep asks the driver to store verified certificates and a verified receipt, any of which may be nil. The driver
// answers with Stored or Declined.
type Keep struct {
	Way         [][]byte // certificates of the authorities above Certificate, to be stored first
	Certificate []byte
	Receipt     *identity.Receipt
	Group       []byte // the verified certificate of a hub's group; nil: none
}

// Sign asks for a receipt of this device for less than it has, because the peer refuses the rest. The receipt isn't
// stored. The driver answers with Signature.
type Sign struct {
	Scope crdt.Scope
	Heads []identity.LogHead
}

// Stage asks the driver to store a partly received item durably, replacing what is staged for its lane. Empty Bytes
// clear the lane. The driver answers with Kept.
type Stage struct{ Staged }

// Staged is the part received so far of an item that spans several frames.
type Staged struct {
	Lane  uint8
	Name  Hash // of the whole item
	Total uint64
	Bytes []byte
}

// Close is the last action. The driver closes the connection once everything sent has been written.
type Close struct{ Refusal *Refusal }

func (Send) action()   {}
func (Read) action()   {}
func (Look) action()   {}
func (Base) action()   {}
func (Ingest) action() {}
func (Keep) action()   {}
func (Sign) action()   {}
func (Stage) action()  {}
func (Close) action()  {}
