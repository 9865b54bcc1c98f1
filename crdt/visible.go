package crdt

import "slices"

// visible splits a cell's writes into visible and hidden ones. lost lists the positions that a hidden write superseded
// and that Prior lacks.
func (rd Reader) visible(c Cell, p Policy) (visible []Write, hidden []Hidden, lost []Pos) {
	rd.waits = c.Pending
	visible, hidden, lost = rd.standing(c, p)
	past := func(w Write) bool {
		return !slices.ContainsFunc(c.Writes, func(s Write) bool { return s.Dot == w.Dot })
	}
	if rd.gone != nil && slices.ContainsFunc(visible, past) { // compaction may have dropped the deletions
		rd.swept = union(rd.swept, rd.gone())
	}
	for _, w := range slices.Backward(visible) { // under Serial, what a swept write replaced is swept too
		if p == Serial && Covers(rd.swept, w.Pos()) {
			rd.swept = union(rd.swept, rd.over(w))
		}
	}
	if len(rd.swept) > 0 {
		visible = slices.DeleteFunc(slices.Clone(visible), func(w Write) bool { return Covers(rd.swept, w.Pos()) })
	}
	return visible, hidden, lost
}

// standing splits a cell's writes into visible and hidden ones by the checkpoints alone, ignoring deletions.
//
// Usually nothing is hidden, and the surviving writes are visible. Otherwise the whole history decides: a write is
// visible unless it is hidden or was superseded by a write that counts. Every write that isn't hidden counts. So does a
// hidden one that a counting write builds on, whose author thereby accepted what it replaced. A write past its device's
// revocation never counts, so that it doesn't matter whether that entry ever arrived.
func (rd Reader) standing(c Cell, p Policy) (visible []Write, hidden []Hidden, lost []Pos) {
	hidden = rd.drop(c.Writes, p)
	if p != Serial && !rd.Whole && len(hidden) == 0 && !rd.undercut(c, p) {
		return c.Writes, nil, nil
	}
	all := c.Writes
	if rd.Prior != nil && (len(c.Over) > 0 || len(hidden) > 0 || p == Serial && slices.ContainsFunc(c.Writes, replaced)) {
		all = merge(c.Writes, rd.Prior())
	}
	hidden = rd.drop(all, p)
	lost = rd.lost(all, hidden)
	if p == Serial {
		return without(all, hidden), hidden, nil
	}
	over := rd.counted(all, hidden)
	for _, w := range without(all, hidden) {
		if !Covers(over, w.Pos()) {
			visible = append(visible, w)
		}
	}
	return visible, hidden, lost
}

// replaced reports whether a write superseded anything. Compaction clears a cell's Over, but not that of its writes.
func replaced(w Write) bool { return len(w.Over) > 0 }

// undercut reports whether a revoked or rejected write may be among those that the cell has superseded, in which case
// reading the cell needs its whole history.
func (rd Reader) undercut(c Cell, p Policy) bool {
	a := rd.Authority
	if a == nil {
		return false
	}
	return slices.ContainsFunc(c.Over, func(over Pos) bool {
		rejected := a.rejected[over.Log]
		return a.cutAway(over) || p == State && len(rejected) > 0 && rejected[0] <= over.Seq
	}) || slices.ContainsFunc(c.Pending, a.ended)
}

// over returns what a write effectively supersedes, including pending claims on entries that have since been revoked.
func (rd Reader) over(w Write) []Pos {
	over := w.Over
	for _, claim := range rd.waits {
		if claim.By == w.Dot && rd.Authority.ended(claim) {
			over = union(over, []Pos{claim.Over})
		}
	}
	return rd.Authority.counts(over)
}

// drop returns the writes in all that revocations or the hub's rejections hide, each with the reason.
func (rd Reader) drop(all []Write, p Policy) []Hidden {
	if rd.Authority == nil {
		return nil
	}
	var hidden []Hidden
	for _, w := range all {
		if why := rd.Authority.Hides(w); why != Visible {
			hidden = append(hidden, Hidden{Write: w, Why: why})
		}
	}
	if p == State {
		hidden = rd.dropBuilt(all, hidden)
	}
	return hidden
}

// dropBuilt also hides the steps that were built on a rejected step before their device knew of the rejection.
func (rd Reader) dropBuilt(all []Write, hidden []Hidden) []Hidden {
	type fallen struct {
		at Pos
		by Cite // the checkpoint that rejects
	}
	var down []fallen
	for _, h := range hidden {
		if h.Why == RejectedBy && !rd.Authority.cutAway(h.Pos()) { // revoked entries may never have arrived
			down = append(down, fallen{h.Pos(), rd.Authority.verdicts[h.Dot].at})
		}
	}
	for i := 0; i < len(down); i++ {
		for _, w := range without(all, hidden) {
			if Covers(rd.over(w), down[i].at) && rd.Authority.citedBy(w).Compare(down[i].by) < 0 {
				hidden = append(hidden, Hidden{Write: w, Why: BuiltOnOne})
				down = append(down, fallen{w.Pos(), down[i].by})
			}
		}
	}
	return hidden
}

// counted returns the log positions superseded by the unhidden writes, and by the hidden ones that those build on.
func (rd Reader) counted(all []Write, hidden []Hidden) []Pos {
	var over []Pos
	count := func(w Write) { over = union(over, rd.over(w)) }
	for _, w := range without(all, hidden) {
		count(w)
	}
	rest := slices.Clone(hidden)
	for more := true; more; {
		before := len(rest)
		rest = slices.DeleteFunc(rest, func(h Hidden) bool {
			if rd.Authority.cutAway(h.Pos()) || !Covers(over, h.Pos()) {
				return false
			}
			count(h.Write)
			return true
		})
		more = len(rest) < before
	}
	return over
}

// counting returns ws with each write's Over adjusted for revocations, which decides what a deletion removed.
func (rd Reader) counting(c Cell, ws []Write) []Write {
	if rd.Authority == nil || len(rd.Authority.cuts) == 0 {
		return ws
	}
	rd.waits, ws = c.Pending, slices.Clone(ws)
	for i, w := range ws {
		ws[i].Over = rd.over(w)
	}
	return ws
}

// seenOnce returns what the record's superseded deletions had seen. A record with a natural key can be recreated by
// someone who knows nothing of its past. Deleting it again doesn't cover the old values, but they must stay deleted. If
// a write to the existence cell is hidden, only the visible writes decide.
func (rd Reader) seenOnce(r *Record, hidden []Hidden) []Pos {
	if !r.Ref.ByKey() || len(hidden) > 0 {
		return nil
	}
	made := r.Cells[FieldExistence]
	seen := made.Over
	for _, claim := range made.Pending {
		if rd.Authority.ended(claim) {
			seen = union(seen, []Pos{claim.Over})
		}
	}
	return rd.Authority.counts(seen)
}

func (rd Reader) lost(all []Write, hidden []Hidden) []Pos {
	var lost []Pos
	for _, h := range hidden {
		for _, p := range rd.over(h.Write) {
			held := slices.ContainsFunc(all, func(w Write) bool { return w.Dot.Log == p.Log && w.Dot.Seq <= p.Seq })
			if !held {
				lost = union(lost, []Pos{p})
			}
		}
	}
	return lost
}

func merge(standing, prior []Write) []Write {
	all := slices.Clone(standing)
	for _, w := range prior {
		if !slices.ContainsFunc(standing, func(s Write) bool { return s.Dot == w.Dot }) {
			all = append(all, w)
		}
	}
	slices.SortFunc(all, func(a, b Write) int { return a.Dot.Compare(b.Dot) })
	return slices.CompactFunc(all, func(a, b Write) bool { return a.Dot == b.Dot })
}

func without(all []Write, hidden []Hidden) []Write {
	return slices.DeleteFunc(slices.Clone(all), func(w Write) bool {
		return slices.ContainsFunc(hidden, func(h Hidden) bool { return h.Dot == w.Dot })
	})
}

// History returns the writes that entries made to one cell of a record, for use as a Reader's Prior.
func (a *Authority) History(entries []*Entry, held Held, id RecordID, field uint32, elem string) []Write {
	var past []Write
	for _, e := range entries {
		for i := range e.Ops {
			op := &e.Ops[i]
			if op.Field == field && string(op.Elem) == elem && op.Record.ID() == id {
				own := *e
				a.Complete(&own)
				w, _ := own.write(i, a.Past(e.Pos(), held))
				past = append(past, w)
			}
		}
	}
	return past
}
