package ledger

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Staged is a run of entries that is too large for one transaction. It is stored whole in the first transaction and
// removed in the last. After a crash the engine completes it when it opens, so no entry stays half applied or is
// dropped for its size. Merging is idempotent, so all operations are simply merged again.
type Staged struct {
	_       struct{} `cbor:",toarray"`
	Scope   string
	Log     storedLog
	First   uint64      // the seq of the first entry
	Entries [][]byte    // in wire encoding
	Seals   []wire.Seal // of the last entry, if it has one yet
}

// KindStaged is the kind of the items that hold Staged entries, by log.
const KindStaged = "staged"

// KindGroup is the kind of the local items that hold a hub group's certificate, by its hash.
const KindGroup = "group"

// maxStaged is the largest encoded Staged that is decoded, in bytes: a segment with its metadata.
const maxStaged = wire.MaxLongSegment

// Stage returns a Staged for consecutive entries of a log that begin at seq first.
func Stage(log crdt.LogID, first uint64, raw [][]byte, seals ...wire.Seal) *Staged {
	return &Staged{
		Scope: string(log.Scope), Log: stored(log),
		First: first, Entries: raw, Seals: seals,
	}
}

// LogID returns the log that the staged entries belong to.
func (s *Staged) LogID() crdt.LogID { return s.Log.in(s.Scope) }

// Last returns the seq of the last staged entry.
func (s *Staged) Last() uint64 { return s.First + uint64(len(s.Entries)) - 1 }

// StagedSegment converts a stored item of KindStaged into a segment. Other devices' entries already have a seal; this
// device's own save is sealed with sign.
func StagedSegment(value []byte, sign func([]byte) []byte) (*wire.Segment, error) {
	var s Staged
	if err := wire.Unmarshal(value, maxStaged, &s); err != nil || len(s.Entries) == 0 {
		return nil, fmt.Errorf("what was being taken in can't be read: %w", errors.Join(err, wire.ErrFormat))
	}
	entry, err := wire.DecodeEntry(s.Entries[0])
	if err != nil {
		return nil, err
	}
	out := &wire.Segment{Log: entry.Log, First: s.First, Entries: s.Entries}
	if len(s.Seals) > 0 {
		out.Seal = s.Seals[len(s.Seals)-1]
		return out, nil
	}
	head := crdt.Head{Seq: s.Last(), Hash: wire.ChainHash(s.Entries[len(s.Entries)-1])}
	out.Seal, err = wire.Sign(out.Log, head, sign)
	return out, err
}

// Put stores the staged entries, so that applying them can be completed after a crash.
func (s *Staged) Put(tx *store.Tx) error {
	b, err := wire.Marshal(s)
	if err != nil {
		return err
	}
	return tx.PutLocal(KindStaged, s.LogID().String(), b)
}

// Staged returns the staged entries that haven't been applied completely, and removes what an interrupted
// [Ledger.StageLong] has left. The caller holds Write.
func (led *Ledger) Staged() (all []*Staged, err error) {
	encoded := map[string][]byte{}
	var remains []string
	err = led.Store.View(func(tx *store.Tx) (err error) {
		if remains, err = joinPieces(tx, encoded); err != nil {
			return err
		}
		return tx.Locals(KindStaged, func(log string, b []byte) error {
			encoded[log] = slices.Clone(b)
			return nil
		})
	})
	for _, name := range remains {
		if err == nil {
			err = led.Store.Update(func(tx *store.Tx) error { return tx.DeleteLocal(kindStagedPiece, name) })
		}
	}
	if err != nil {
		return nil, err
	}
	for _, log := range slices.Sorted(maps.Keys(encoded)) {
		s := &Staged{}
		if err := wire.Unmarshal(encoded[log], maxStaged, s); err != nil {
			return nil, node.Errorf(node.Damaged,
				"Phần đang nhập dở của nhật ký %s bị hỏng: %w", "the data being received for log %s are damaged: %w",
				log, err)
		}
		all = append(all, s)
	}
	return all, nil
}
