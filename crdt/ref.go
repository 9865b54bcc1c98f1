package crdt

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"slices"
)

// Ref names a record by a dot or, if it has a natural key, by a hash of (scope, collection, key), so that two offices
// importing one file make one record. Just one is set. A new record's dot is random (see [Entry.RandomRef]). Releases
// up to 1.0.0 use the dot of the creating operation, which comes again if a disk image is put back.
type Ref struct {
	Dot   Dot
	Key   [16]byte
	Scope Scope // set with Key; a dot's scope is that of its log
}

// RecordID is the 16-byte hash of a Ref, used in store keys and external interfaces.
type RecordID [16]byte

// RefByKey returns the Ref for a natural key, which is the data source's own key and never a personal identifier.
func RefByKey(scope Scope, collection, key string) Ref {
	h := sha256.New()
	for _, part := range []string{"vungxa record key 1", string(scope), collection, key} {
		var n [4]byte
		binary.BigEndian.PutUint32(n[:], uint32(len(part)))
		h.Write(n[:])
		h.Write([]byte(part))
	}
	return Ref{Key: [16]byte(h.Sum(nil)), Scope: scope}
}

// randomSeq is set in the seq of a random dot. No log gets that long.
const randomSeq = 1 << 63

// RandomRef returns the name for a record that the entry's next operation creates, given bytes that were drawn for this
// entry. Its dot has 63 random bits as its seq, and lies in the entry's log with [ClassBranch] set, so no release takes
// it for the position of an entry. The entry's predecessor and stamp are mixed in, because a virtual machine that
// resumes from a snapshot may draw the same bytes again.
func (e *Entry) RandomRef(random [8]byte) Ref {
	sum := sha256.Sum256(binary.BigEndian.AppendUint64(slices.Concat(random[:], e.Prev[:]), uint64(e.Stamp)))
	dot := e.Dot(len(e.Ops))
	dot.Log.Class |= ClassBranch
	dot.Seq = randomSeq | binary.BigEndian.Uint64(sum[:])
	return Ref{Dot: dot}
}

// IsRandom reports whether the name comes from [Entry.RandomRef], and so means one record in every history of a log.
func (r Ref) IsRandom() bool { return r.Dot.Log.Class&ClassBranch != 0 && r.Dot.Seq >= randomSeq }

// ByKey reports whether the record is named by a natural key.
func (r Ref) ByKey() bool { return r.Key != [16]byte{} }

// ID returns the hash of the record's scope and its key or dot. Because the scope is included, an entry can't
// name a record of another scope, whatever key it makes up.
func (r Ref) ID() RecordID {
	h := sha256.New()
	if r.ByKey() {
		h.Write([]byte("vungxa record id 1"))
		h.Write([]byte{byte(len(r.Scope))})
		h.Write([]byte(r.Scope))
		h.Write(r.Key[:])
		return RecordID(h.Sum(nil))
	}
	h.Write([]byte("vungxa record dot 1"))
	h.Write(r.Dot.Log.Device[:])
	h.Write(r.Dot.Log.Incarnation[:])
	h.Write([]byte{byte(r.Dot.Log.Class), byte(len(r.Dot.Log.Scope))})
	h.Write([]byte(r.Dot.Log.Scope))
	var n [10]byte
	binary.BigEndian.PutUint64(n[:], r.Dot.Seq)
	binary.BigEndian.PutUint16(n[8:], r.Dot.Index)
	h.Write(n[:])
	return RecordID(h.Sum(nil))
}

func (id RecordID) String() string { return hex.EncodeToString(id[:]) }

// ParseRecordID reads what RecordID.String writes: 32 hexadecimal digits.
func ParseRecordID(s string) (RecordID, error) {
	var id RecordID
	b, err := hex.DecodeString(s)
	if err != nil || len(b) != len(id) {
		return id, fmt.Errorf("record id %q: want 32 hexadecimal digits", s)
	}
	return RecordID(b), nil
}
