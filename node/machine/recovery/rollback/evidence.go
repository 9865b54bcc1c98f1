package rollback

import (
	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/records/facts/savetime"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// A machine whose whole disk was put back finds nothing in its own files. This file looks at what peers send instead.
// Raft's replay after a crash and a repair also bring the engine entries of its own, so the engine can't tell.

// NoticeLost notes that the machine has forgotten something that it made at lostMS.
func (s *Service) NoticeLost(cause Cause, lostMS int64) error {
	toMS, known := lostMS, s.Latest()
	if s.startedWithMS != 0 && (known == nil || lostMS <= known.NoticedMS || s.startedWithMS > known.NoticedMS) {
		toMS = min(toMS, s.startedWithMS)
	}
	if known.noticed(cause, toMS, s.cfg.Now().UnixMilli()) == known {
		return nil
	}
	return s.Notice(cause, toMS)
}

// NoticeBackup notes that an office's machine has forgotten a backup that it made. If that is news, the machine begins
// new logs, because the old ones may go further than it knows.
func (s *Service) NoticeBackup(madeMS int64) error {
	if known := s.Latest(); known == nil || madeMS > known.NoticedMS {
		log := crdt.LogID{Device: s.cfg.Device, Incarnation: s.cfg.Unfiltered.Incarnation()}
		if _, err := s.cfg.Unfiltered.GoOnElsewhere(log); err != nil {
			return err
		}
	}
	return s.NoticeLost(BackupKnowsMore, madeMS)
}

// Ingest calls ingest for verified segments from a peer. Before that it notices those that this machine has written and
// forgotten, and afterwards it counts the saves that have come back.
func (s *Service) Ingest(segments []*wire.Segment, ingest func() error) error {
	cameBack := 0
	for _, segment := range segments {
		state := s.State()
		if state == nil && segment.Log.Device != s.cfg.Device {
			continue
		}
		lacked, err := s.examine(segment)
		if err != nil {
			return err
		}
		for _, ms := range lacked {
			if state = s.State(); state != nil && ms >= state.ToMS && ms <= state.NoticedMS {
				cameBack++
			}
		}
	}
	if err := ingest(); err != nil || cameBack == 0 {
		return err
	}
	return store.IgnoreReadOnly(s.editOpen(func(state *State) { state.CameBack += cameBack }))
}

// GivingWay is called with a segment before its history replaces the stored one.
func (s *Service) GivingWay(segment *wire.Segment) error {
	_, err := s.examine(segment)
	return err
}

// examine returns the times of a segment's entries that the store lacks, and notices if this machine had written them.
func (s *Service) examine(segment *wire.Segment) (lackedMS []int64, err error) {
	forks := false
	err = s.cfg.Store.View(func(tx *store.Tx) error {
		l, err := tx.Log(segment.Log)
		for i := 0; err == nil && i < len(segment.Entries); i++ {
			seq, raw := segment.First+uint64(i), segment.Entries[i]
			held, _, _ := ledger.HashHeld(tx, l, seq) // A damaged or dropped entry has no hash, and wasn't forgotten.
			if seq <= l.Head.Seq && (held == crdt.Hash{} || held == wire.ChainHash(raw)) {
				continue
			}
			forks = forks || seq <= l.Head.Seq
			var entry *crdt.Entry
			if entry, err = wire.DecodeEntry(raw); err == nil {
				lackedMS = append(lackedMS, savetime.OfEntry(entry).MS)
			}
		}
		return err
	})
	if err != nil || len(lackedMS) == 0 || !s.wrote(segment.Log, lackedMS[0], forks) {
		return lackedMS, ignoreDamage(err)
	}
	return lackedMS, s.NoticeLost(PeerKnowsMore, lackedMS[0])
}

// wrote reports whether this store should hold an entry of a log. An earlier log of this device may have been cut short
// by a crash, or belong to a copy that runs elsewhere. It only shows that a copied directory wasn't merely moved,
// unless the entry forks it: a machine may leave a log as soon as a peer refuses it, before the other history arrives.
func (s *Service) wrote(log crdt.LogID, madeMS int64, forks bool) bool {
	if s.cfg.Member || log.Device != s.cfg.Device {
		return false
	}
	known := s.Latest()
	return forks || log.Incarnation == s.cfg.Unfiltered.Incarnation() ||
		known != nil && known.Cause == Copied && madeMS <= known.NoticedMS
}

// Believing is called with verified checkpoints from a peer. A single server has signed them all itself.
func (s *Service) Believing(verified reconcile.Believe) error {
	if !s.cfg.Server || s.cfg.Member {
		return nil
	}
	for i, checkpoint := range verified.Checkpoints {
		held, err := s.cfg.Unfiltered.HoldsCheckpoint(checkpoint.Scope, checkpoint.At, verified.Hashes[i])
		if err != nil {
			return err
		}
		if !held {
			return s.NoticeLost(PeerKnowsMore, checkpoint.TimeMS)
		}
	}
	return nil
}
