package store

import (
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"

	"github.com/dgraph-io/badger/v4/pb"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
)

// Without its patch, Badger deletes the old tables of a compaction even if it couldn't write a new one. A range of keys
// then vanishes, and every checksum still fits. This file has the store's own ways of noticing that.

// Emptied reports whether a compaction has ever thrown away all of the store's tables. What was saved afterwards may
// agree with itself in every way, so only the MANIFEST still shows it.
func (s *Store) Emptied() (bool, error) { return emptied(s.gen) }

// Emptied is like [Store.Emptied].
func (s *Salvaged) Emptied() (bool, error) {
	current, err := ReadCurrent(s.dir)
	if err != nil {
		return false, nil // Nobody knows which MANIFEST counts.
	}
	return emptied(filepath.Join(s.dir, current.Directory))
}

func emptied(gen string) (bool, error) {
	m, _, err := readManifest(gen, 0)
	return m.emptied, ignore(err, errManifest, fs.ErrNotExist)
}

// empties reports whether a change of the MANIFEST deletes a table of level 0 and all older tables, and creates none.
// No sound compaction does that, because every commit writes the commit number.
func (m *manifest) empties(changes []*pb.ManifestChange) bool {
	newest, deleted := uint64(0), map[uint64]bool{}
	for _, c := range changes {
		if c.Op != pb.ManifestChange_DELETE {
			return false
		}
		if t, lives := m.live[c.Id]; lives && t.level == 0 {
			newest = max(newest, c.Id)
		}
		deleted[c.Id] = true
	}
	for id := range m.live {
		if id < newest && !deleted[id] {
			return false
		}
	}
	return newest > 0
}

// compareHeads finds the logs that have become shorter since the store was opened.
func (w *walk) compareHeads() error {
	s := w.store
	s.write.Lock()
	defer s.write.Unlock()
	if s.broken != nil || !s.opts.keeps(RuleHeads) {
		return nil // After a failed commit, readers see another state than the heads file.
	}
	return s.View(func(tx *Tx) error {
		for id, said := range s.heads.heads {
			l, err := tx.Log(id)
			if ignoreDamage(err) != nil {
				return err
			}
			if err == nil && l.Head.Seq < said.Seq {
				w.found = append(w.found, lostAfter(id, l.Head.Seq, said.Seq))
			}
		}
		return nil
	})
}

func ignoreDamage(err error) error {
	if node.CodeOf(err) == node.Damaged {
		return nil
	}
	return err
}

func lostAfter(log crdt.LogID, held, last uint64) Damage {
	return Damage{Kind: DamagedLog, Place: "log", Log: log, From: held + 1, To: last}
}

// Want puts entries past a log's head on the damage list, where they stay until the log has them. The list is durable
// when it returns.
func (s *Store) Want(w Want) error {
	s.found(lostAfter(w.Log, w.From-1, w.To))
	return s.Settle(func(Damage) bool { return false })
}

// refuseRestart returns an error if a log that is about to begin had entries when the store was opened, or has had
// some since. Its new entries would take the names of those that have vanished.
func (t *Tx) refuseRestart(id crdt.LogID) error {
	s := t.store
	said, r := s.heads.heads[id], s.recovered
	_, dropped := t.does.moved[id]
	handled := r.Unknown || slices.ContainsFunc(r.Behind, func(b Behind) bool { return b.Log == id })
	if said.Seq == 0 || dropped || handled || !s.opts.keeps(RuleHeads) {
		return nil
	}
	s.found(lostAfter(id, 0, said.Seq))
	return node.Errorf(node.Damaged,
		"Nhật ký %v đã biến mất khỏi kho dữ liệu. Hãy dừng nút rồi chạy `vungxa repair`.",
		"the log %v has vanished from the store; stop the node and run `vungxa repair`", id)
}

// lastNumber returns the highest log number that a log's state, an entry or a seal has, or 0.
func (t *Tx) lastNumber() (last uint32, err error) {
	for _, kind := range []byte{keyLog, keyEntry, keySeal} {
		note := func(key []byte) bool {
			last = max(last, numberOf(key))
			return false
		}
		scan := Scan{Prefix: []byte{kind}, Reverse: true, Damaged: note}
		err = errors.Join(err, t.Scan(scan, func(key, _ []byte) (bool, error) { return note(key), nil }))
	}
	if err != nil {
		return 0, fmt.Errorf("find an unused number for a log: %w", err)
	}
	return last, nil
}
