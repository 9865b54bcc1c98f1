package engine

import (
	"math"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/facts/savetime"
)

// stamp gives a new entry its stamp, and the node's time too if the stamp can't serve as its date. The caller holds
// e.write.
func (e *Engine) stamp(entry *crdt.Entry) {
	nowMS := e.nowMS()
	entry.Stamp = e.clock.Next(nowMS)
	if e.cfg.Doubted == nil {
		return
	}
	ms := entry.Stamp.Millis()
	disagrees := ms > nowMS+crdt.MaxAhead.Milliseconds() || ms > nowMS && ms == e.draggedMS
	if doubted := e.cfg.Doubted(); doubted || disagrees {
		savetime.Mark(entry, nowMS, doubted)
	}
}

// absorb makes later stamps follow another machine's, as far as crdt.Clock allows. The caller holds e.write.
func (e *Engine) absorb(foreign crdt.Stamp) {
	e.clock.Absorb(foreign, e.nowMS())
	if foreign > e.clock.Last {
		e.draggedMS = e.clock.Last.Millis()
	}
}

// horizonMS returns the latest credible time of a save. A node that doubts its own clock judges no other by it.
func (e *Engine) horizonMS() int64 {
	if e.cfg.Doubted == nil || e.cfg.Doubted() {
		return math.MaxInt64
	}
	return savetime.Horizon(e.nowMS())
}

const (
	// earliestMS is the start of 2020. A save that is dated before it comes from a clock that had lost its time.
	earliestMS = 1_577_836_800_000
	// witnessLagMS is how far a server's time may lag without making saves uncertain, as it does while it is held.
	witnessLagMS = 21 * 24 * 60 * 60 * 1000
)

// shownTime is a write's time as it is presented. [Saved] describes the fields.
type shownTime struct {
	atMS, effectiveMS             int64
	witnessed, suspect, uncertain bool
}

// timeOf returns a write's time for display. Merging clamps its stamp by the checkpoints, but their times may have
// leapt or lag, so a date gives way to them only if this node's clock contradicts it too.
func (e *Engine) timeOf(w crdt.Write, horizonMS int64) shownTime {
	saved, merged := savetime.OfWrite(w), e.authorities()[w.Dot.Log.Scope].Effective(w)
	t := shownTime{atMS: saved.MS, effectiveMS: saved.MS, witnessed: merged.Witnessed}
	switch isFuture := saved.MS > horizonMS; {
	case e.cfg.Doubted == nil && !saved.Carried:
		t.effectiveMS, t.suspect = merged.At.Millis(), merged.Suspect
	case isFuture && merged.Witnessed && saved.MS > savetime.Horizon(merged.UntilMS) && merged.UntilMS <= horizonMS:
		t.effectiveMS, t.suspect = merged.UntilMS, true
	case isFuture && merged.At == 0:
		t.effectiveMS, t.suspect = 0, true
	case saved.MS < earliestMS:
		t.suspect = true
	default:
		t.uncertain = isFuture || merged.Witnessed && saved.MS > merged.UntilMS+witnessLagMS
	}
	t.uncertain = t.uncertain || t.suspect || saved.Doubted
	return t
}

// creation returns the write that created a record or, if it is deleted, deleted it. It is zero if that isn't known.
func creation(r *crdt.Record) (made crdt.Write) {
	if writes := r.Cells[crdt.FieldExistence].Writes; len(writes) > 0 {
		return writes[0]
	}
	return made
}

// madeMS is when a record was made, as its device claimed; 0 where that isn't known.
func madeMS(r *crdt.Record) int64 { return savetime.OfWrite(creation(r)).MS }

// deletionKey returns a deleted record's place in the index. It comes from the stamp, because an earlier release may
// have written the row that this one has to find.
func deletionKey(r *crdt.Record) int64 {
	for _, w := range r.Cells[crdt.FieldExistence].Writes {
		if isDeletion(w) || len(w.Value) == 0 {
			return w.Stamp.Millis()
		}
	}
	return 0
}

// setDates says when the record was made, and by whom and when it was last written.
func (e *Engine) setDates(v *View, r *crdt.Record) {
	made, horizonMS := creation(r), e.horizonMS()
	edits := func(yield func(crdt.Write) bool) { // They follow the first save even where they replace nothing of it.
		more := true
		r.EachWrite(func(_ uint32, _ string, w crdt.Write) {
			isFirstSave := len(made.Over) == 0 && w.Pos() == made.Pos()
			more = more && (isFirstSave || yield(w))
		})
	}
	last := savetime.Last(edits, horizonMS)
	if last.Dot.Seq == 0 {
		last = made
	}
	created, updated := e.timeOf(made, horizonMS), e.timeOf(last, horizonMS)
	v.CreatedMS, v.CreatedUncertain, v.CreatedBy = created.atMS, created.uncertain, made.Officer
	v.UpdatedMS, v.UpdatedUncertain, v.UpdatedBy = updated.atMS, updated.uncertain, last.Officer
}
