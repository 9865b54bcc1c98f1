package engine

import "github.com/vungxa/vungxa/crdt"

// A positional id is replaced when its record is saved again, and may then name a record of the winning history.
// So a value of the losing history that is a former id is replaced too, or it would link to that other record.

// movedIDs gives the encoded new id for an encoded former one.
type movedIDs map[formerID][]byte

// formerID is an encoded id within one losing history, which is named by crdt.BranchName.
type formerID struct {
	history crdt.LogID
	encoded string
}

// add notes a record's new id.
func (moved movedIDs) add(former, now crdt.Ref) {
	moved[formerID{now.Dot.Log, string(encodeLink(former.ID()))}] = encodeLink(now.ID())
}

// relink notes the records that an entry of a losing history creates, and then replaces the former ids in its values.
func (moved movedIDs) relink(entry *crdt.Entry, history crdt.LogID) {
	for i, op := range entry.Ops {
		if op.Field == crdt.FieldExistence && !op.Record.ByKey() && entry.Makes(i) {
			now := op.Record
			now.Dot.Log = history
			moved.add(op.Record, now)
		}
	}
	for i, op := range entry.Ops {
		if now, found := moved[formerID{history, string(op.Value)}]; found {
			entry.Ops[i].Value = now
		}
	}
}

// encodeLink encodes an id as a link field holds it, which is a CBOR text of 32 digits.
func encodeLink(id crdt.RecordID) []byte { return append([]byte{0x78, 32}, id.String()...) }
