package engine

import (
	"errors"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// localJoined marks a store whose records still have to be rebuilt after its forks were joined.
const localJoined = "joined"

// joinForks converts a store in which an older program kept several histories of a log.
func (e *Engine) joinForks() error {
	e.write.Lock()
	defer e.write.Unlock()
	if joined, err := e.ledger.JoinForks(); !joined {
		return err
	}
	return e.forgetForks()
}

// joining lists what must be corrected after forks were joined: history rows, and edits of records that were created in
// a losing history.
type joining struct {
	wrong, missing []historyRow // history rows to remove and to add
	lates          []written    // the edits, which become late operations
}

// historyRow states that an entry writes a record.
type historyRow struct {
	id  crdt.RecordID
	log store.Log
	seq uint64
}

// forgetForks makes those corrections and removes the stored state of the forks.
func (e *Engine) forgetForks() error {
	var j joining
	err := e.cfg.Store.View(func(tx *store.Tx) error {
		err := tx.Histories(func(id crdt.RecordID, l store.Log, seq uint64) error {
			entry, err := ledger.Read(tx, l, seq)
			if err != nil && node.CodeOf(err) != node.Damaged {
				return err
			}
			if err != nil || !slices.ContainsFunc(ledger.RecordsOf(entry), func(n ledger.RecordName) bool { return n.ID == id }) {
				j.wrong = append(j.wrong, historyRow{id, l, seq})
			}
			return nil
		})
		b := e.newBatch(tx, e.authorities(), e.authorities())
		return errors.Join(err, tx.Logs(func(l store.Log) error { return j.look(b, l) }), b.failed)
	})
	if err != nil {
		return err
	}
	for _, rows := range []struct {
		all    []historyRow
		change func(*store.Tx, crdt.RecordID, store.Log, uint64) error
	}{{j.wrong, (*store.Tx).DeleteHistory}, {j.missing, (*store.Tx).PutHistory}} {
		for some := range slices.Chunk(rows.all, 1024) {
			err := e.cfg.Store.Update(func(tx *store.Tx) error {
				for _, r := range some {
					if err := rows.change(tx, r.id, r.log, r.seq); err != nil {
						return err
					}
				}
				return nil
			})
			if err != nil {
				return err
			}
		}
	}
	return e.cfg.Store.Update(func(tx *store.Tx) error {
		if err := tx.PutLocal(localJoined, "", []byte{}); err != nil {
			return err
		}
		for _, w := range j.lates {
			if err := ledger.NoteLate(tx, w.entry, w.index); err != nil {
				return err
			}
		}
		return ledger.ForgetForks(tx)
	})
}

func (j *joining) look(b *batch, l store.Log) error {
	for seq := l.Dropped.Seq + 1; seq <= l.Head.Seq; seq++ {
		entry, err := ledger.Read(b.tx, l, seq)
		if node.CodeOf(err) == node.Damaged {
			continue
		}
		if err != nil {
			return err
		}
		for _, name := range ledger.RecordsOf(entry) {
			has, err := b.tx.HasHistory(name.ID, l, seq)
			if err != nil {
				return err
			}
			if !has {
				j.missing = append(j.missing, historyRow{name.ID, l, seq})
			}
		}
		for i := range entry.Ops {
			if told, err := b.tellsMaker(entry, i); err != nil || !told && !entry.Makes(i) {
				j.lates = append(j.lates, written{entry, i})
			}
		}
	}
	return nil
}

// finishJoining rebuilds the records after forks were joined. If anything was compacted, they stay as they are.
func (e *Engine) finishJoining() error {
	due, err := e.Local(localJoined, "")
	if err != nil || due == nil || e.cfg.Store.ReadOnly() {
		return err
	}
	if err := e.Recompute(e.rebuild.ctx); err != nil && node.CodeOf(err) != node.Conflict {
		return err
	}
	e.write.Lock()
	defer e.write.Unlock()
	return e.cfg.Store.Update(func(tx *store.Tx) error { return tx.DeleteLocal(localJoined, "") })
}
