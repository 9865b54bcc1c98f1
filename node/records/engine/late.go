package engine

import (
	"errors"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// late reports whether an operation arrives too late to create its record, or refers to a record of a losing history.
// An operation marked as late stays late. When entries are merged again no others become late, because it is no longer
// known whether their record existed when they arrived.
func (b *batch) late(r *crdt.Record, entry *crdt.Entry, i int) (bool, error) {
	if entry.Makes(i) || r.Ref.IsRandom() {
		return false, nil
	}
	if b.floor == nil {
		noted, err := ledger.IsLate(b.tx, entry, i)
		if noted || b.again || err != nil {
			return noted, err
		}
		if told, err := b.tellsMaker(entry, i); !told || err != nil {
			b.lates = append(b.lates, written{entry, i})
			return true, err
		}
	}
	if len(r.Cells) > 0 {
		return false, nil
	}
	late, err := b.comesLate(entry, i)
	if late {
		b.lates = append(b.lates, written{entry, i})
	}
	return late, err
}

// comesLate reports whether an entry's operation i writes a record that was deleted below the floor, and so is gone on
// every device. Only a device that has all entries up to the floor may conclude that.
func (b *batch) comesLate(entry *crdt.Entry, i int) (bool, error) {
	if b.floor != nil {
		return entry.Late(i, b.floor), nil
	}
	a := b.now[entry.Log.Scope]
	installed, err := snapshotFloor(b.tx)
	if err != nil {
		return false, err
	}
	for _, floor := range [][]crdt.Pos{a.Passed(), installed} {
		if !entry.Late(i, floor) {
			continue
		}
		if told, err := b.tellsMaker(entry, i); !told || err != nil {
			return false, err
		}
		if late, err := b.reaches(entry.Log.Scope, floor); late || err != nil {
			return late, err
		}
	}
	return false, nil
}

// tellsMaker reports whether the entry that created the record of operation i belongs to the stored history of its log,
// and not to the other side of a fork. That is always so for a local save in progress.
func (b *batch) tellsMaker(entry *crdt.Entry, i int) (bool, error) {
	pin, pinned := makerPin(entry, i)
	if b.saving || !pinned || fitsAnyHistory(entry.Ops[i].Record, entry.Ops[i].Field) {
		return true, nil
	}
	if hash, held := b.held(pin.Log, pin.Seq); held || b.failed != nil {
		return hash == pin.Hash || hash == (crdt.Hash{}), b.failed
	}
	// What hasn't come is taken for the same history, unless two records are known to have had this id. The winning
	// history may end before the pinned position, so waiting for a refutation isn't enough then.
	if ambiguous, err := ledger.IsAmbiguous(b.tx, &entry.Ops[i]); !ambiguous || err != nil {
		return true, err
	}
	return isCompacted(b.tx) // Such a node couldn't rebuild the record when the pin is confirmed.
}

// fitsAnyHistory reports whether a write to a field belongs in its record whichever side of a fork created that. A
// deletion under a natural key doesn't, since each side may have created the record.
func fitsAnyHistory(record crdt.Ref, field uint32) bool {
	return record.IsRandom() || record.ByKey() && field != crdt.FieldExistence
}

// makerPin returns the entry's pin that covers the creation of operation i's record, if it has one.
func makerPin(entry *crdt.Entry, i int) (pin crdt.Pin, ok bool) {
	op := &entry.Ops[i]
	made := crdt.Pos{Log: op.Record.Dot.Log, Seq: op.Record.Dot.Seq}
	if op.Record.ByKey() {
		made = op.Made
	}
	at := slices.IndexFunc(entry.Pins, func(p crdt.Pin) bool { return p.Log == made.Log && p.Seq >= made.Seq })
	if at < 0 {
		return crdt.Pin{}, false
	}
	return entry.Pins[at], true
}

// noteLates marks the operations that came too late for the snapshot's records, and unmarks those that its records
// include.
func (s *snapshot) noteLates(tx *store.Tx) error {
	if len(s.floor) == 0 {
		return nil
	}
	b, err := s.batch(tx)
	if err != nil {
		return err
	}
	err = ledger.DropLatesInRecords(b.tx)
	for _, op := range s.lates {
		err = errors.Join(err, ledger.NoteLate(b.tx, op.entry, op.index))
	}
	return err
}

// reaches reports whether all entries at or below a floor are stored, in the histories that the hub has committed.
func (b *batch) reaches(scope crdt.Scope, floor []crdt.Pos) (bool, error) {
	for _, p := range floor {
		if ours, err := b.committed(b.authority(scope), p); !ours || err != nil {
			return false, err
		}
	}
	return true, nil
}

// committed reports whether a log is stored up to p in the history that the hub has committed, even if that commitment
// has since been voided. The log must reach the hub's next head after p; otherwise it may be another history.
func (b *batch) committed(a *crdt.Authority, p crdt.Pos) (bool, error) {
	behind := []crdt.Head(nil)
	if heads := a.Committed(p.Log); len(heads) > 0 {
		i := slices.IndexFunc(heads, func(h crdt.Head) bool { return h.Seq >= p.Seq })
		behind = append(behind, heads[max(i, 0)])
		if i < 0 {
			behind[0] = heads[len(heads)-1]
		}
	}
	shared := a.Shared(p.Log)
	if b.failed != nil {
		return false, b.failed
	}
	for i, s := range shared {
		if i+1 == len(shared) || shared[i+1].At.Epoch != s.At.Epoch { // an epoch has one history
			behind = append(behind, s.Head)
		}
	}
	far := false
	for _, head := range behind {
		hash, held := b.held(p.Log, head.Seq)
		if !held || hash != head.Hash && hash != (crdt.Hash{}) {
			return false, b.failed
		}
		far = far || head.Seq >= p.Seq
	}
	if far {
		return true, nil
	}
	l, err := b.log(p.Log)
	return err == nil && l.Head.Seq >= p.Seq, err
}
