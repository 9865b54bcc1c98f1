package crdt

import "slices"

// Limits of an entry. MaxEntry is the size of its canonical encoding in bytes.
// MaxRecords bounds what one entry can touch, so that a store can take any entry,
// with all that its records need of indexes, in one transaction.
const (
	MaxEntry   = 64 << 10
	MaxOps     = 4096
	MaxRecords = 32
	MaxOver    = 256
	MaxPins    = 1024
	MaxElem    = 256
	MaxOfficer = 64
	MaxName    = 48
)

// Field numbers that the program reserves. The fields of packs lie between FieldExistence and FieldReserved.
const (
	// FieldExistence is the cell that says whether a record exists: True creates it and False deletes it.
	FieldExistence uint32 = 0
	// FieldReserved is where the program's own fields begin.
	FieldReserved uint32 = 1 << 31
	// SameAs is the set of ids of records that a person has marked as duplicates of this one.
	SameAs uint32 = FieldReserved + 1
)

// Kind is the merge kind of an operation, fixed for ever per field.
type Kind uint8

// The merge kinds.
const (
	Assign Kind = 0 // a single value; concurrent writes are all kept
	Set    Kind = 1 // an element is in the set or isn't; add wins
)

// True and False are the CBOR booleans, which are the values of the existence cell and of a set's elements.
const (
	True  byte = 0xf5
	False byte = 0xf4
)

// Key is the secret under which payloads are hashed into commitments, so that a hash can't reveal an erased value. It
// belongs to one operation, or to an entry, whose operations' keys are derived from it. The zero Key is none.
type Key [16]byte

// Op writes one cell of one record: a field of kind Assign, or one element of a
// field of kind Set.
type Op struct {
	Collection string
	Record     Ref
	Field      uint32
	Kind       Kind
	Elem       []byte // for a Set: the element, canonical CBOR, at most MaxElem bytes
	// Value is canonical CBOR, opaque to this package. For a Set and for FieldExistence it is True (present) or False.
	Value []byte
	// Over lists the writes of this cell that the operation supersedes, as the highest seq in each log, sorted by log.
	// The seq is that of a write to the cell, or the position that the officer's page had reached. A deletion lists
	// what was known of the whole record.
	Over []Pos
	// Made is, for a record with a natural key, a write to its existence that the writer saw. It decides whether an
	// absent record was deleted. It is zero if this entry writes the existence, or none was seen.
	Made Pos
	// Key opens this operation's commitment alone. It is set only if another operation of the entry was erased.
	Key Key
	// Erased is the commitment that replaces an erased payload (Elem and Value). It is zero while the payload is there.
	Erased Hash
}

// Pack identifies the pack (the definitions of registers and fields), and its version, under which an entry was saved.
type Pack struct {
	ID      string
	Version uint32
}

// Pin identifies one history of a log by its chain hash at Seq. In an entry, Log is another log and Seq is the highest
// seq of it that the entry names.
type Pin struct {
	Log  LogID
	Seq  uint64
	Hash Hash
}

// Cite identifies a checkpoint by hub epoch and raft index. In an entry, the zero Cite means the same checkpoint as the
// previous entry of the log.
type Cite struct {
	Epoch uint64
	Index uint64
}

// Entry is one save by one officer: a group of operations that is appended to a log as a unit.
type Entry struct {
	Log     LogID
	Seq     uint64 // from 1, without gaps
	Prev    Hash   // chain hash at Seq-1
	Stamp   Stamp
	Officer string // who was signed in
	Pack    Pack
	Epoch   uint64 // authority epoch; 0 until there is an authority log
	Cites   Cite   // the newest checkpoint that its device held
	// Pins has at most one pin for each other log that the operations name, sorted by log. A pin may be omitted if the
	// cited checkpoint covers the named position.
	Pins []Pin
	Ops  []Op
	// Key opens the commitments of all operations. It isn't hashed, and is zero once an operation has been erased.
	Key Key
}

// Dot returns the unique identifier (log, seq and index) of the entry's i-th operation.
func (e *Entry) Dot(i int) Dot { return Dot{Log: e.Log, Seq: e.Seq, Index: uint16(i)} }

// Pos returns the entry's position in its log.
func (e *Entry) Pos() Pos { return Pos{Log: e.Log, Seq: e.Seq} }

// Records counts the records that the entry touches.
func (e *Entry) Records() int {
	type name struct {
		collection string
		record     RecordID
	}
	names := map[name]bool{}
	for i := range e.Ops {
		op := &e.Ops[i]
		if i == 0 || op.Record != e.Ops[i-1].Record || op.Collection != e.Ops[i-1].Collection { // An ID costs a hash.
			names[name{op.Collection, op.Record.ID()}] = true
		}
	}
	return len(names)
}

// Named returns the highest seq that the entry's operations refer to in each other log, sorted by log. The wire
// format lays out pins by it, so it includes the random dots of records, which never get a pin.
func (e *Entry) Named() []Pos {
	highest := map[LogID]uint64{}
	add := func(l LogID, seq uint64) {
		if l != e.Log {
			highest[l] = max(highest[l], seq)
		}
	}
	for i := range e.Ops {
		op := &e.Ops[i]
		for _, p := range op.Over {
			add(p.Log, p.Seq)
		}
		if !op.Record.ByKey() {
			add(op.Record.Dot.Log, op.Record.Dot.Seq)
		}
		if op.Made.Seq > 0 {
			add(op.Made.Log, op.Made.Seq)
		}
	}
	named := make([]Pos, 0, len(highest))
	for l, seq := range highest {
		named = append(named, Pos{Log: l, Seq: seq})
	}
	slices.SortFunc(named, func(a, b Pos) int { return a.Log.Compare(b.Log) })
	return named
}
