package reconcile

import (
	"crypto/sha256"
	"fmt"
	"reflect"

	"github.com/fxamacker/cbor/v2"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/sync/identity"
)

// Version is the format of the protocol that this package speaks.
const Version = 1

// Limits of the sync protocol. Sizes are in bytes; the others are counts.
const (
	MaxFrame        = 1200
	MaxItem         = 1 << 20                  // a whole message on lane 0, before it is split
	MaxSegmentItem  = wire.MaxSegment + 64     // the same on lanes 1 to 3
	MaxLongItem     = wire.MaxLongSegment + 64 // a long segment, on any of these lanes
	MaxLogs         = identity.MaxReceiptLogs  // of a scope
	MaxDeviceLogs   = MaxLogs / 4              // of one device
	MaxSigners      = 512                      // of receipts of a scope that heads name
	MaxCertificates = 1024                     // sent in one session
	MaxDeclined     = 64                       // items refused in one session
	MaxReason       = 384                      // of each language
	MaxWhere        = 256
	MaxContent      = 256 << 20 // an attachment
	MaxChunk        = 16 << 10  // a piece of an attachment
	MinWindow       = 8 << 10
)

// Lanes is how many streams of items go in each direction: control, the log classes 1 to 3, and attachments.
const Lanes = 5

const (
	laneControl = 0
	laneContent = 4
)

// The kinds of message. Those from 16 to 31, and from 96 on, are items: they are counted, and may be split into parts.
const (
	kindHello       uint8 = 0
	kindResume      uint8 = 1
	kindPart        uint8 = 2
	kindAck         uint8 = 3
	kindLevel       uint8 = 4
	kindRefuse      uint8 = 5 // has the same form in every version
	kindWant        uint8 = 6
	kindRefused     uint8 = 7
	kindProbe       uint8 = 8
	kindFound       uint8 = 9
	kindGet         uint8 = 10
	kindStaged      uint8 = 11
	kindWhole       uint8 = 12
	kindHave        uint8 = 13
	kindSegment     uint8 = 16
	kindAfter       uint8 = 17
	kindReceipt     uint8 = 18
	kindDelta       uint8 = 19
	kindCertificate uint8 = 20
	kindHeads       uint8 = 21
	kindCheckpoint  uint8 = 22
	kindContent     uint8 = 23
	kindGroup       uint8 = 24
	kindWonder      uint8 = 65 // 64 occurs in bundles (alone.go)
	kindArrived     uint8 = 66
	kindAside       uint8 = 67
	kindStreams     uint8 = 68
	kindStop        uint8 = 69
	kindAskLong     uint8 = 72 // 70 and 71 follow a refusal (sync/replica)
	kindTakesLong   uint8 = 73
	kindLongSegment uint8 = 96

	kindsKnown = 64  // unknown kinds below are refused
	kindsItems = 96  // unknown kinds from here on count as items
	kindsEnd   = 128 // and there is none from here on
)

func isItem(kind uint8) bool { return kind >= 16 && kind < 32 || kind >= kindsItems }

// IsGreeting reports whether a frame is one of those that open a session and hold nothing of any record: hello, resume,
// staged, or an aside about a machine. Only these may travel without forward secrecy.
func IsGreeting(frame []byte) bool {
	kind, refusal := kindOf(frame)
	return refusal == nil && (kind == kindHello || kind == kindResume || kind == kindStaged || kind == kindAside)
}

// Hash is the first 16 bytes of a SHA-256, such as a chain hash. That is enough to tell two histories of a log apart,
// even if one device made both.
type Hash [16]byte

func short(h crdt.Hash) Hash { return Hash(h[:16]) }

func hashOf(b []byte) Hash {
	h := sha256.Sum256(b)
	return Hash(h[:16])
}

// hello opens a session with the sender's certificate and scopes. Every message is an array that begins with its kind.
type hello struct {
	_           struct{} `cbor:",toarray"`
	Kind        uint8
	Format      uint
	Certificate []byte
	Scopes      []string
	Counter     uint64
}

// vouched is a hello with the authorities' certificates that lead from the root to the sender's. Older versions ignore
// that last element.
type vouched struct {
	_           struct{} `cbor:",toarray"`
	Kind        uint8
	Format      uint
	Certificate []byte
	Scopes      []string
	Counter     uint64
	Way         [][]byte // certificates of authorities, the highest first
}

func (m *vouched) hello() *hello {
	return &hello{Kind: m.Kind, Format: m.Format, Certificate: m.Certificate, Scopes: m.Scopes, Counter: m.Counter}
}

type resume struct {
	_       struct{} `cbor:",toarray"`
	Kind    uint8
	Format  uint
	Digest  Hash
	Counter uint64
	Took    uint64 // items of the other side's, since both said hello
	More    uint8  // 1: items follow
}

// part is the message with a further piece of an item that is too large for one frame. firstPart carries the first.
type part struct {
	_     struct{} `cbor:",toarray"`
	Kind  uint8
	Lane  uint8
	Bytes []byte
}

type firstPart struct {
	_      struct{} `cbor:",toarray"`
	Kind   uint8
	Lane   uint8
	Bytes  []byte
	Total  uint64
	Name   Hash
	Offset uint64
}

type ack struct {
	_     struct{} `cbor:",toarray"`
	Kind  uint8
	Done  uint64   // items taken, durably
	Parts []uint64 // and bytes of the one that is coming, by lane
}

type level struct {
	_      struct{} `cbor:",toarray"`
	Kind   uint8
	Done   uint64
	Digest Hash
}

type refuse struct {
	_     struct{} `cbor:",toarray"`
	Kind  uint8
	Code  uint
	VI    string
	EN    string
	Where string
}

type want struct {
	_    struct{} `cbor:",toarray"`
	Kind uint8
	Log  cbor.RawMessage
	From uint64
	To   uint64 // 0: all that there is
}

// refused says that an item was refused, and why. Of is a log's name, a receipt's signer (16 bytes) or an attachment's
// hash (32 bytes).
type refused struct {
	_     struct{} `cbor:",toarray"`
	Kind  uint8
	Code  uint
	VI    string
	EN    string
	Where string
	Of    cbor.RawMessage
	Seq   uint64
}

type probe struct {
	_    struct{} `cbor:",toarray"`
	Kind uint8
	Log  cbor.RawMessage
	At   []place
}

type place struct {
	_    struct{} `cbor:",toarray"`
	Seq  uint64
	Hash Hash
}

type found struct {
	_    struct{} `cbor:",toarray"`
	Kind uint8
	Log  cbor.RawMessage
	Seq  uint64
}

type get struct {
	_      struct{} `cbor:",toarray"`
	Kind   uint8
	Hash   [32]byte
	Offset uint64
}

// streams announces that its sender takes and answers requests for the whole rest of an attachment.
type streams struct {
	_    struct{} `cbor:",toarray"`
	Kind uint8
}

// stop withdraws such a request.
type stop have

// have announces an attachment that was missing when the peer asked for it.
type have struct {
	_    struct{} `cbor:",toarray"`
	Kind uint8
	Hash [32]byte
}

// arrived lists attachments that the province has. With kindWonder, it asks which of them the province has.
type arrived struct {
	_      struct{} `cbor:",toarray"`
	Kind   uint8
	Hashes [][32]byte
}

// chunk is a piece of an attachment.
type chunk struct {
	_      struct{} `cbor:",toarray"`
	Kind   uint8
	Hash   [32]byte
	Offset uint64
	Total  uint64
	Bytes  []byte
}

type staged struct {
	_     struct{} `cbor:",toarray"`
	Kind  uint8
	Lane  uint8
	Name  Hash
	Total uint64
	Bytes uint64
}

// whole asks for the peer's own receipt of a scope in full, not as a delta.
type whole struct {
	_     struct{} `cbor:",toarray"`
	Kind  uint8
	Scope uint
}

// carrier holds an item that another package specifies: a segment (crdt/wire), a
// certificate, a receipt or a chain of checkpoints (sync/identity).
type carrier struct {
	_    struct{} `cbor:",toarray"`
	Kind uint8
	Item []byte
}

// after is the message with a segment from seq First, encoded relative to the previous entry (wire.EncodeSegmentOnto).
type after struct {
	_     struct{} `cbor:",toarray"`
	Kind  uint8
	Log   cbor.RawMessage
	First uint64
	Item  []byte
}

// delta is the sender's own receipt, as its difference from the newest one that the peer has. Grown has pairs of a log
// and how much it grew. A log is an index into that receipt, or a name.
type delta struct {
	_         struct{} `cbor:",toarray"`
	Kind      uint8
	Scope     uint
	Epoch     uint64
	Index     uint64
	Grown     []cbor.RawMessage
	Signature [64]byte
}

// heads is the message that lists what its sender holds in each shared scope, so that the peer can send what it lacks.
type heads struct {
	_      struct{} `cbor:",toarray"`
	Kind   uint8
	Done   uint64
	Scopes []scopeHeads
}

type scopeHeads struct {
	_          struct{} `cbor:",toarray"`
	Scope      string
	Checkpoint named
	Devices    []deviceHeads
	Receipts   []receiptWeight
}

type named struct {
	_     struct{} `cbor:",toarray"`
	Epoch uint64
	Index uint64
	Hash  Hash
	Group []byte // the hash of the group's certificate; empty: none
}

type deviceHeads struct {
	_           struct{} `cbor:",toarray"`
	Device      crdt.Device
	Certificate Hash
	Logs        []logHead
}

type logHead struct {
	_           struct{} `cbor:",toarray"`
	Incarnation crdt.Incarnation
	Class       crdt.Class
	Seq         uint64
	Hash        Hash
}

type receiptWeight struct {
	_       struct{} `cbor:",toarray"`
	Signer  crdt.Device
	Entries uint64 // that its receipt covers
}

type fullName struct {
	_           struct{} `cbor:",toarray"`
	Scope       uint
	Device      crdt.Device
	Incarnation crdt.Incarnation
	Class       crdt.Class
}

type message interface{ check() error }

// encode encodes a message. One that can't be split into parts must fit a frame.
func encode(m any) ([]byte, error) {
	b, err := wire.Marshal(m)
	if err != nil {
		return nil, err
	}
	limit := MaxFrame
	if kind := b[1]; kind == kindHello || isItem(kind) {
		limit = maxMessage(b)
	}
	if len(b) > limit {
		return nil, fmt.Errorf("a message of %d bytes; at most %d", len(b), limit)
	}
	return b, nil
}

// maxMessage returns the most bytes that an item or a hello of the kind of b may have.
func maxMessage(b []byte) int {
	if kind, _ := kindOf(b); kind == kindLongSegment {
		return MaxLongItem
	}
	return MaxItem
}

// kindOf reads a message's kind. Kinds from 24 on take a second byte.
func kindOf(b []byte) (uint8, *Refusal) {
	if len(b) < 2 || b[0]>>5 != majorArray || b[0]&31 > 23 || b[0]&31 == 0 {
		return 0, Refuse(Malformed, "a message of %d bytes", len(b))
	}
	switch {
	case b[1] < 24:
		return b[1], nil
	case b[1] == 24 && len(b) > 2 && b[2] >= 24:
		return b[2], nil
	}
	return 0, Refuse(Malformed, "a message of %d bytes without a kind", len(b))
}

const (
	majorBytes = 2
	majorArray = 4
)

// ignored stands for a message of a kind that a later program has added.
type ignored struct{}

func (ignored) check() error { return nil }

// decode reads one message. Elements after those that are known are ignored.
func decode(b []byte) (message, *Refusal) {
	kind, refusal := kindOf(b)
	if refusal != nil {
		return nil, refusal
	}
	if kind == kindHello && len(b) > 2 && b[2] == 0 { // before the rest, which looks different there
		return nil, Refuse(Format, "hello of format 0")
	}
	m := blank(kind, b)
	if m == nil {
		if kind < kindsKnown || kind >= kindsEnd {
			return nil, Refuse(Unknown, "kind %d", kind)
		}
		return ignored{}, nil
	}
	if err := read(b, m); err != nil {
		return nil, Refuse(Malformed, "kind %d", kind)
	}
	if err := m.check(); err != nil {
		return nil, Refuse(Malformed, "kind %d: %v", kind, err)
	}
	return m, nil
}

func blank(kind uint8, b []byte) message {
	switch kind {
	case kindHello:
		if b[0]&31 > 5 {
			return &vouched{}
		}
		return &hello{}
	case kindResume:
		return &resume{}
	case kindPart:
		if b[0]&31 > 5 {
			return &firstPart{}
		}
		return &part{}
	case kindAck:
		return &ack{}
	case kindLevel:
		return &level{}
	case kindRefuse:
		return &refuse{}
	case kindWant:
		return &want{}
	case kindRefused:
		return &refused{}
	case kindProbe:
		return &probe{}
	case kindFound:
		return &found{}
	case kindGet:
		return &get{}
	case kindStaged:
		return &staged{}
	case kindWhole:
		return &whole{}
	case kindHave:
		return &have{}
	case kindWonder, kindArrived:
		return &arrived{}
	case kindStreams:
		return &streams{}
	case kindStop:
		return &stop{}
	case kindAskLong, kindTakesLong:
		return &longWord{}
	case kindAside:
		return &aside{}
	case kindAfter:
		return &after{}
	case kindDelta:
		return &delta{}
	case kindHeads:
		return &heads{}
	case kindContent:
		return &chunk{}
	case kindSegment, kindLongSegment, kindReceipt, kindCertificate, kindCheckpoint, kindGroup:
		return &carrier{}
	}
	return nil
}

// read decodes the elements that m has, and ignores any that follow.
func read(b []byte, m message) error {
	if n := reflect.TypeOf(m).Elem().NumField() - 1; int(b[0]&31) > n { // kindOf has checked the array's head.
		var elements []cbor.RawMessage
		err := wire.Unmarshal(b, maxMessage(b), &elements)
		if err != nil {
			return err
		}
		if b, err = wire.Marshal(elements[:n]); err != nil {
			return err
		}
	}
	return wire.Unmarshal(b, maxMessage(b), m)
}
