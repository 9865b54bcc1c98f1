package recovery

import (
	"cmp"
	"errors"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// logMender puts the salvaged entries into the new store's logs. Where entries are lost, it leaves a hole and keeps
// what the salvaged records show of them. If the loss is accepted, the log ends there, and the rest is saved again.
type logMender struct {
	*mender
	store    *store.Store
	stranded *engine.Stranded // nil unless the loss is accepted

	heads map[crdt.LogID]crdt.Head // how far the logs are known to have gone

	// What earlier forks have set aside: the entries' positions, the first hash of each losing history, and the logs
	// that they were in or were saved again in.
	givenUp   map[crdt.Pos]bool
	losers    map[crdt.Hash]bool
	hadForks  map[crdt.LogID]bool
	rivals    map[crdt.Pos]crdt.Stamp   // the entries that this repair sets aside
	oldest    map[crdt.LogID]crdt.Stamp // of the writes in the salvaged records
	restarted map[crdt.LogID]bool       // the logs of which only a later history has entries left

	shown    map[crdt.LogID]uint64  // the highest lost entry that a kept record shows
	kept     map[crdt.RecordID]bool // the records that show lost entries
	holes    bool
	unsealed []store.Want // other devices' entries that were found without a seal
}

func (m *mender) newLogMender(s *store.Store) (_ *logMender, err error) {
	l := &logMender{
		mender: m, store: s, givenUp: map[crdt.Pos]bool{}, losers: map[crdt.Hash]bool{}, hadForks: map[crdt.LogID]bool{},
		rivals: map[crdt.Pos]crdt.Stamp{}, oldest: map[crdt.LogID]crdt.Stamp{}, restarted: map[crdt.LogID]bool{},
		shown: map[crdt.LogID]uint64{}, kept: map[crdt.RecordID]bool{},
	}
	if l.heads, err = m.disk.Heads(); err != nil {
		return nil, err
	}
	for r, err := range m.disk.AllRecords(m.ctx) {
		if err != nil {
			return nil, err
		}
		r.EachCell(func(c crdt.Cell) {
			for _, w := range c.Writes {
				l.oldest[w.Dot.Log] = min(w.Stamp, cmp.Or(l.oldest[w.Dot.Log], w.Stamp))
			}
		})
	}
	return l, s.View(func(tx *store.Tx) error {
		return ledger.EachAside(tx, func(a *ledger.Aside) error {
			l.givenUp[crdt.Pos{Log: a.LogID(), Seq: a.Seq}], l.losers[a.First] = true, true
			l.hadForks[a.LogID()], l.hadForks[a.SavedAt().Log] = true, true
			return nil
		})
	})
}

// isLeftOver reports whether a position is only that of an entry which lost an earlier fork.
func (l *logMender) isLeftOver(at crdt.Pos) bool {
	return l.givenUp[at] && at.Seq > l.heads[at.Log].Seq
}

// takeEntries ingests the salvaged entries.
func (l *logMender) takeEntries() error {
	var run store.Piece // entries that wait for a seal
	err := l.disk.PiecesExcept(l.losers, func(p store.Piece) error {
		if p.Log != run.Log || p.First != run.Last()+1 || p.Rival {
			if err := l.takeRun(&run, true); err != nil {
				return err
			}
			run = store.Piece{Log: p.Log, First: p.First, Cite: p.Cite}
		}
		rival, err := l.isRival(p)
		if err != nil {
			return err
		}
		if rival {
			return l.setAside(p)
		}
		run.Entries, run.Seals = append(run.Entries, p.Entries...), append(run.Seals, p.Seals...)
		return l.takeRun(&run, false)
	})
	if err != nil {
		return err
	}
	return l.takeRun(&run, true)
}

// isRival reports whether a piece belongs to a later history than its log's first. That of a log which began again may
// have no entries left, but still shows in records that are older than the entry with the number 1.
func (l *logMender) isRival(p store.Piece) (bool, error) {
	if oldest := l.oldest[p.Log]; p.First == 1 && !p.Rival && oldest != 0 && !l.hadForks[p.Log] {
		first, err := wire.DecodeEntry(p.Entries[0])
		if err != nil {
			return false, err
		}
		l.restarted[p.Log] = l.own(p.Log) && oldest < first.Stamp
	}
	return p.Rival || l.restarted[p.Log], nil
}

// setAside keeps the entries of another history of their log. This device saves its own again.
func (l *logMender) setAside(p store.Piece) error {
	for len(p.Entries) > 0 {
		n := fitting(p.Entries, segmentBytes)
		s := &wire.Segment{Log: p.Log, First: p.First, Entries: p.Entries[:n]}
		p.First, p.Entries = p.First+uint64(n), p.Entries[n:]
		if l.givenUp[crdt.Pos{Log: s.Log, Seq: s.First}] {
			continue // An earlier fork has dealt with them.
		}
		for _, raw := range s.Entries {
			entry, err := wire.DecodeEntry(raw)
			if err != nil {
				return err
			}
			l.rivals[entry.Pos()] = entry.Stamp
		}
		if err := l.fresh.SetAside(s); err != nil {
			return err
		}
	}
	return nil
}

// segmentBytes is how long a segment gets if a seal is at hand.
const segmentBytes = 128 << 10

// fitting returns how many leading entries fit a segment of the given size, and at least one.
func fitting(entries [][]byte, size int) (n int) {
	for ; n < min(len(entries), wire.MaxSegmentEntries); n++ {
		if size -= len(entries[n]); size < 0 && n > 0 {
			break
		}
	}
	return n
}

// takeRun cuts segments from the front of a run of entries, and ingests them. Unless the run ends here, it leaves the
// entries for which a later seal may still come.
func (l *logMender) takeRun(run *store.Piece, ends bool) error {
	for len(run.Entries) > 0 && (ends || !wire.FitLongSegment(run.Entries)) {
		n, seal, err := l.cut(run)
		if err != nil {
			return err
		}
		s := &wire.Segment{Log: run.Log, First: run.First, Entries: run.Entries[:n]}
		first, err := wire.DecodeEntry(s.Entries[0])
		if err != nil {
			return err
		}
		if first.Citing(run.Cite) != nil {
			first.Cites = run.Cite
		}
		if run.Cite = first.Cites; seal == nil {
			err = l.takeUnsealed(first)
		} else {
			s.Seal = *seal
			err = l.takeSealed(s, first)
		}
		if err != nil {
			return err
		}
		run.First, run.Entries = run.First+uint64(n), run.Entries[n:]
		run.Seals = slices.DeleteFunc(run.Seals, func(seal wire.Seal) bool { return seal.Seq < run.First })
	}
	return nil
}

// cut returns how many entries of a run form the next segment, and its seal. This device seals its own entries where
// it needs to. If another device's next seal is lost or too far away, cut returns one entry and no seal.
func (l *logMender) cut(run *store.Piece) (n int, _ *wire.Seal, err error) {
	n = fitting(run.Entries, segmentBytes)
	if l.own(run.Log) {
		n = min(n, ledger.SealEntries)
		head := crdt.Head{Seq: run.First + uint64(n) - 1, Hash: wire.ChainHash(run.Entries[n-1])}
		seal, err := wire.Sign(run.Log, head, l.Self.Sign)
		return n, &seal, err
	}
	length := func(s wire.Seal) int { return int(s.Seq + 1 - run.First) }
	if len(run.Seals) == 0 || !wire.FitLongSegment(run.Entries[:length(run.Seals[0])]) {
		return 1, nil, nil
	}
	i := 0
	for i+1 < len(run.Seals) && length(run.Seals[i+1]) <= n {
		i++
	}
	return length(run.Seals[i]), &run.Seals[i], nil
}

// takeSealed ingests a segment, behind a hole if entries before it are lost. first is its first entry.
func (l *logMender) takeSealed(s *wire.Segment, first *crdt.Entry) error {
	fits, err := l.take(s)
	if err != nil || fits || l.isLeftOver(first.Pos()) {
		return err
	}
	if l.stranded != nil {
		return l.strand(s)
	}
	l.holes = true
	if err := l.fresh.Skip(first); err != nil {
		return err
	}
	_, err = l.take(s)
	return err
}

// strand keeps what the entries of a segment wrote, which lie behind an accepted loss.
func (l *logMender) strand(s *wire.Segment) error {
	for _, raw := range s.Entries {
		entry, err := wire.DecodeEntry(raw)
		if err == nil {
			err = l.keep(writtenBy(entry))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// writtenBy returns the records that an entry alone would give.
func writtenBy(entry *crdt.Entry) (records []*crdt.Record) {
	for _, name := range ledger.RecordsOf(entry) {
		var r *crdt.Record
		for i := range entry.Ops {
			if op := &entry.Ops[i]; ledger.RecordOf(op) == name {
				r = cmp.Or(r, crdt.NewRecord(entry.Log.Scope, op.Collection, op.Record))
				r.Apply(entry, i, func(crdt.LogID, uint64) (crdt.Hash, bool) { return crdt.Hash{}, false })
			}
		}
		records = append(records, r)
	}
	return records
}

// takeUnsealed keeps what another device's entry wrote. Without a seal, the entry itself has to come from a peer.
func (l *logMender) takeUnsealed(entry *crdt.Entry) error {
	if n := len(l.unsealed) - 1; n >= 0 && l.unsealed[n].Log == entry.Log && l.unsealed[n].To+1 == entry.Seq {
		l.unsealed[n].To = entry.Seq
	} else {
		l.unsealed = append(l.unsealed, store.Want{Log: entry.Log, From: entry.Seq, To: entry.Seq})
	}
	return l.keep(writtenBy(entry))
}

// keepRecords keeps what the salvaged records show of lost entries.
func (l *logMender) keepRecords() error {
	var some []*crdt.Record
	for r, err := range l.disk.AllRecords(l.ctx) {
		if some = append(some, r); err == nil && len(some) == crdt.MaxRecords {
			some, err = nil, l.keep(some)
		}
		if err != nil {
			return err
		}
	}
	return l.keep(some)
}

func (l *logMender) keep(records []*crdt.Record) error {
	wanted := func(w crdt.Write) bool { return l.rivals[w.Pos()] != w.Stamp && !l.isLeftOver(w.Pos()) }
	kept := func(r *crdt.Record, lost []crdt.Pos) {
		l.kept[r.Ref.ID()] = true
		for _, at := range lost {
			l.shown[at.Log] = max(l.shown[at.Log], at.Seq)
		}
	}
	if l.stranded != nil {
		return l.stranded.Add(records, wanted, kept)
	}
	return l.fresh.KeepWrites(records, wanted, kept, func(r *crdt.Record) {
		if name := r.Collection + "/" + r.Ref.ID().String(); !slices.Contains(l.report.TooLarge, name) {
			l.report.TooLarge = append(l.report.TooLarge, name)
		}
	})
}

func (m *mender) span(log crdt.LogID, from, to uint64) Span {
	return Span{Log: log.String(), Own: m.own(log), From: from, To: to}
}

// count reports what is lost. Unless that is accepted, it puts the entries that records or later entries depend on on
// the store's damage list, and the others become the store's known loss.
func (l *logMender) count(o RepairOrder) error {
	if l.holes {
		if _, err := l.store.Scrub(l.ctx, nil); err != nil {
			return err
		}
	}
	holes := l.store.Wants()
	held, err := l.countEntries(holes)
	if err != nil {
		return err
	}
	ends := l.lostEnds(held)
	for _, w := range slices.Concat(holes, ends) {
		l.report.Lost = append(l.report.Lost, l.span(w.Log, w.From, w.To))
		for _, u := range l.unsealed { // Another source may have had them with their seal.
			if from, to := max(u.From, w.From), min(u.To, w.To); u.Log == w.Log && from <= to {
				l.report.Unused = append(l.report.Unused, l.span(u.Log, from, to))
			}
		}
	}
	if l.stranded != nil {
		if l.report.SavedAgain, l.report.LeftToProvince, err = l.stranded.SaveAgain(l.ctx, ends); err == nil {
			_, err = l.countEntries(nil)
		}
		return err
	}
	var unneeded []store.Want
	for _, end := range ends {
		if l.shown[end.Log] < end.From {
			unneeded = append(unneeded, end)
		} else if err := l.store.Want(end); err != nil {
			return err
		}
	}
	if len(l.store.Wants()) > 0 { // Otherwise a staged segment has brought their entries after all.
		l.report.Kept, l.report.Unsettled = len(l.kept), true
	}
	return l.rememberLoss(o, unneeded, held)
}

// countEntries reports how many entries the new store has, and returns how far each of its logs goes.
func (l *logMender) countEntries(holes []store.Want) (map[crdt.LogID]uint64, error) {
	held := map[crdt.LogID]uint64{}
	l.report.Entries = 0
	err := l.store.View(func(tx *store.Tx) error {
		return tx.Logs(func(log store.Log) error {
			held[log.ID] = log.Head.Seq
			l.report.Entries += log.Head.Seq - log.Dropped.Seq
			return nil
		})
	})
	for _, hole := range holes {
		l.report.Entries -= hole.To + 1 - hole.From
	}
	return held, err
}

// lostEnds returns the entries that logs are known to have had beyond those that are held.
func (l *logMender) lostEnds(held map[crdt.LogID]uint64) (ends []store.Want) {
	known := map[crdt.LogID]uint64{} // A restored store has no other trace of them.
	for _, end := range l.earlier.Ends {
		known[end.Log] = end.To
	}
	for _, reached := range []map[crdt.LogID]uint64{l.staged, l.shown, known} {
		for id, last := range reached {
			l.heads[id] = crdt.Head{Seq: max(last, l.heads[id].Seq)}
		}
	}
	for _, id := range slices.SortedFunc(maps.Keys(l.heads), crdt.LogID.Compare) {
		if end := (store.Want{Log: id, From: held[id] + 1, To: l.heads[id].Seq}); end.From <= end.To {
			ends = append(ends, end)
		}
	}
	return ends
}

// take ingests a segment, and reports whether it fitted its log.
func (m *mender) take(s *wire.Segment) (fits bool, err error) {
	err = m.fresh.Ingest(m.ctx, []*wire.Segment{s})
	if errors.Is(err, engine.ErrFork) {
		return true, m.fresh.SetAside(s)
	}
	if errors.Is(err, engine.ErrGap) {
		return false, nil
	}
	return err == nil, err
}

func (m *mender) own(log crdt.LogID) bool { return log.Device == m.Self.Claims.Device }
