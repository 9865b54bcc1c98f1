package ledger

import (
	"fmt"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/store"
)

// A record with a positional id that a losing history created is saved again under a new id, and the winning history
// may use the former one for another record. The new id keeps the device, class, position and index of the former. So
// every node learns from it which id is ambiguous, even one that has never seen the fork. Only the incarnation isn't
// kept, so the ids at the same position of the device's other logs count as ambiguous too.

// kindAmbiguous is the kind of the empty local items that mark such ids.
const kindAmbiguous = "ambiguous-id"

func ambiguousName(collection string, dot crdt.Dot) string {
	dot.Log.Incarnation = crdt.Incarnation{}
	return fmt.Sprintf("%s/%v", collection, crdt.Ref{Dot: dot}.ID())
}

// IsAmbiguous reports whether a losing history may have given the id that an operation names to another record.
// A damaged mark still counts, since it has no content.
func IsAmbiguous(tx *store.Tx, op *crdt.Op) (bool, error) {
	if op.Record.ByKey() {
		return false, nil
	}
	mark, err := tx.Local(kindAmbiguous, ambiguousName(op.Collection, op.Record.Dot))
	if node.CodeOf(err) == node.Damaged {
		return true, nil
	}
	return mark != nil, err
}

// NoteAmbiguous marks a record's former id if the operation creates that record again after a fork of its author's log.
// The record under the former id is marked for rebuilding (KindAnew) if edits of it may have unchecked pins.
func NoteAmbiguous(tx *store.Tx, author crdt.Device, op *crdt.Op) error {
	former := op.Record.Dot
	isRenamed := former.Log.Class&crdt.ClassBranch != 0 && !op.Record.IsRandom()
	if op.Field != crdt.FieldExistence || !isRenamed || former.Log.Device != author {
		return nil
	}
	former.Log.Class &^= crdt.ClassBranch
	if err := tx.PutLocal(kindAmbiguous, ambiguousName(op.Collection, former), []byte{}); err != nil {
		return err
	}
	logs, err := awaitedLogs(tx, author)
	if err != nil {
		return err
	}
	var records []RecordName
	for _, log := range logs {
		if former.Log.Incarnation = log.Incarnation; former.Log == log {
			records = append(records, RecordName{Collection: op.Collection, ID: crdt.Ref{Dot: former}.ID()})
		}
	}
	return markAnew(tx, records)
}

// awaitedLogs returns the logs of a device for which pins wait. It stops at damage, which mustn't keep a save out.
func awaitedLogs(tx *store.Tx, device crdt.Device) (logs []crdt.LogID, err error) {
	for after := device.String(); ; {
		var p AwaitedPin
		err := tx.LocalsAfter(kindPin, after, func(_ string, raw []byte) (bool, error) {
			return false, wire.Unmarshal(raw, store.MaxValue, &p)
		})
		if node.CodeOf(err) == node.Damaged {
			return logs, nil
		}
		if err != nil || p.Seq == 0 || p.Log.Device != device {
			return logs, err
		}
		log := p.Log.in(p.Scope)
		logs, after = append(logs, log), afterPinsOf(log)
	}
}
