package crdt

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"strings"
)

// Device names a device: the first 16 bytes of the SHA-256 of its seal key.
type Device [16]byte

// Incarnation is a random id that a device picks when its store is created. A restored or copied store picks a new one,
// so that it never writes a second history of the same log.
type Incarnation [8]byte

// Scope is what is replicated together: a commune ("c/03646"), a province
// ("p/04"), the country ("n"). At most MaxScope bytes.
type Scope string

// MaxScope is the longest scope name, in bytes.
const MaxScope = 32

// Class is a log's sync priority. A log's entries must travel in order, so each class has a log of its own.
type Class uint8

// The classes, most urgent first.
const (
	ClassControl Class = 0 // certificates, revocations, checkpoints
	ClassUrgent  Class = 1 // urgent and citizen-facing
	ClassRecords Class = 2 // what officers save
	ClassBulk    Class = 3 // imports and history
)

// ClassBranch is set in the class of a name made by [BranchName] or [Entry.RandomRef]. No entry has such a class.
const ClassBranch Class = 0x80

// LogID names a log. It has one writer.
type LogID struct {
	Device      Device
	Incarnation Incarnation
	Scope       Scope
	Class       Class
}

// BranchName returns the name for the losing side of a forked log, given the chain hash of its first differing entry.
// It has the same device and scope, an incarnation derived from that hash, and ClassBranch set. Records that were
// created on that side and saved again are named by it. Older versions kept such histories, and peers may list them.
func BranchName(l LogID, first Hash) LogID {
	h := sha256.New()
	h.Write([]byte("vungxa fork 1\x00"))
	h.Write(first[:])
	copy(l.Incarnation[:], h.Sum(nil))
	l.Class |= ClassBranch
	return l
}

// Hash is a SHA-256 chain hash. The zero Hash precedes a log's first entry.
type Hash [32]byte

// Head is how far a log goes: the seq of its last entry (from 1) and the chain
// hash there. The zero Head is an empty log.
type Head struct {
	Seq  uint64
	Hash Hash
}

// Dot identifies one operation by its log, its entry's seq and its index within that entry.
type Dot struct {
	Log   LogID
	Seq   uint64
	Index uint16
}

// Pos is a prefix of a log: every entry up to and including Seq.
type Pos struct {
	Log LogID
	Seq uint64
}

func (d Device) String() string      { return hex.EncodeToString(d[:]) }
func (i Incarnation) String() string { return hex.EncodeToString(i[:]) }
func (h Hash) String() string        { return hex.EncodeToString(h[:]) }

// ParseDevice reads what Device.String writes: 32 hexadecimal digits.
func ParseDevice(s string) (Device, error) {
	var d Device
	b, err := hex.DecodeString(s)
	if err != nil || len(b) != len(d) {
		return d, fmt.Errorf("device %q: want 32 hexadecimal digits", s)
	}
	return Device(b), nil
}

// String formats the device, incarnation, scope and class for messages.
func (l LogID) String() string {
	return fmt.Sprintf("%s.%s/%s/%d", l.Device, l.Incarnation, l.Scope, l.Class)
}

// Compare orders logs by scope, class, device and incarnation. Any total order would do, if all replicas share it.
func (l LogID) Compare(m LogID) int {
	return cmp.Or(
		strings.Compare(string(l.Scope), string(m.Scope)),
		cmp.Compare(l.Class, m.Class),
		bytes.Compare(l.Device[:], m.Device[:]),
		bytes.Compare(l.Incarnation[:], m.Incarnation[:]),
	)
}

// Compare orders dots by log, seq and index.
func (d Dot) Compare(e Dot) int {
	return cmp.Or(d.Log.Compare(e.Log), cmp.Compare(d.Seq, e.Seq), cmp.Compare(d.Index, e.Index))
}
