package verify

import (
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/views/changes"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// locals looks for a range of keys that has vanished from among the local items. Nothing refers to most of them. But
// the journal of changes and the salts must be complete, and lie near the two ends of that part of the store.
func (v *verifier) locals(g store.Generations) error {
	missing, err := changes.Missing(v.tx)
	if err != nil {
		return err
	}
	if missing > uint64(g.Last) { // A snapshot takes a position and a generation, and isn't in the journal.
		v.report(Finding{Kind: LocalMissing, Place: `local "changed"`, Do: doFetch})
	}
	return v.tx.Logs(func(l store.Log) error {
		if v.Writes == nil || !v.Writes(l.ID) || l.Head.Seq == l.Dropped.Seq {
			return nil
		}
		for span := wire.Span(l.Dropped.Seq + 1); span <= wire.Span(l.Head.Seq); span++ {
			lost, err := v.hasLostSalt(l, span)
			if err != nil && node.CodeOf(err) != node.Damaged {
				return err
			}
			if lost {
				v.report(Finding{Kind: LocalMissing, Place: `local "salt"`, Do: doFetch})
				break
			}
		}
		return nil
	})
}

// hasLostSalt reports whether a span of a log has neither a salt nor an erased operation. In the oldest stores an
// erasure deleted the salt, where it now leaves an empty one.
func (v *verifier) hasLostSalt(l store.Log, span uint64) (lost bool, err error) {
	salt, err := v.tx.Local(ledger.KindSalt, ledger.SaltName(l.ID, span))
	if err != nil || salt != nil {
		return false, err
	}
	lost = true
	err = v.tx.Entries(l, span*wire.SpanEntries, func(seq uint64, stored store.Stored) (bool, error) {
		if wire.Span(seq) != span {
			return false, nil
		}
		entry, malformed := wire.DecodeEntry(stored.Raw) // The check of the logs reports that.
		lost = malformed != nil || !hasErasedOp(entry)
		return lost, nil
	})
	return lost && err == nil, err
}
