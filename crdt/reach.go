package crdt

import (
	"maps"
	"slices"
)

// Reach describes which records may read differently once a checkpoint is applied. A store uses it to find the records
// to compare before and after, so that it can notify its views of the changes.
type Reach struct {
	// Writes are the entries that the checkpoint commits, witnesses, revokes or rules on.
	Writes []Range
	// Subjects are the revoked subjects, whose writes are also affected in logs that Writes doesn't list.
	Subjects []Subject
	// UnwitnessedMS is the range (from, to] of timestamps that are no longer too far ahead or, at the first checkpoint,
	// have become so.
	UnwitnessedMS [2]int64
	// BeforeMS is the time before which writes that cite no checkpoint may become or cease to be suspect; 0 for no
	// change.
	BeforeMS int64
	// Cited lists the checkpoint itself and those that it makes void or valid again. Entries that cite them are
	// affected.
	Cited []Cite
	// Heads are the logs whose head or floor has advanced. Pending claims on them may take effect.
	Heads []LogID
	// Voids is set if stored checkpoints become void or valid again. A store that doesn't index all of the above must
	// then check every record.
	Voids bool
}

// Range is the entries of a log from From to To.
type Range struct {
	Log  LogID
	From uint64
	To   uint64
}

// end is the To of a range without end.
const end = 1<<64 - 1

// Reach returns what applying a checkpoint may change; call it before Apply. The result is empty for a checkpoint that
// is already stored or doesn't fit the chain.
func (a *Authority) Reach(c *Checkpoint) Reach {
	if a.said(c.At) != nil {
		return Reach{}
	}
	prev, err := a.follows(c)
	if err != nil {
		return Reach{}
	}
	now := &link{Checkpoint: c, prev: prev}
	if len(a.chain) > 0 && c.At.Compare(a.Newest) < 0 {
		return Reach{Heads: now.named()} // void from the start
	}
	parts := prev
	for parts != nil && !a.leads(parts) {
		parts = parts.prev
	}
	var r Reach
	if parts == a.newest() {
		r = a.reach(c)
	} else {
		r = a.when(parts).along(a.newest(), parts)
		r.join(a.when(parts).along(now, parts))
		r.Voids = true
	}
	r.times(a, now)
	return r
}

// named returns the logs that the checkpoint gives a floor, or that it or an earlier one of its hub epoch gives a head.
func (l *link) named() []LogID {
	named := map[LogID]bool{}
	for _, p := range l.Floor {
		named[p.Log] = true
	}
	for at := l; at != nil && at.At.Epoch == l.At.Epoch; at = at.prev {
		for _, h := range at.Heads {
			named[h.Log] = true
		}
	}
	return slices.SortedFunc(maps.Keys(named), LogID.Compare)
}

// along returns which records the checkpoints after from and up to to may affect, taken together. a must be the state
// as of from, and is modified.
func (a *Authority) along(to, from *link) (r Reach) {
	var path []*link
	for ; to != from; to = to.prev {
		path = append(path, to)
	}
	for _, l := range slices.Backward(path) {
		r.join(a.reach(l.Checkpoint))
		a.take(l)
	}
	return r
}

func (r *Reach) join(s Reach) {
	r.Writes, r.Subjects = append(r.Writes, s.Writes...), append(r.Subjects, s.Subjects...)
	r.Cited, r.Heads = append(r.Cited, s.Cited...), append(r.Heads, s.Heads...)
}

// times sets r.UnwitnessedMS and r.BeforeMS: the timestamps whose writes may sort differently after checkpoint now.
func (r *Reach) times(a *Authority, now *link) {
	first := now
	for first.prev != nil {
		first = first.prev
	}
	switch {
	case len(a.chain) == 0: // the first checkpoint introduces the time limits
		r.UnwitnessedMS = [2]int64{now.TimeMS + MaxClaimAhead, maxMillis}
		r.BeforeMS = first.TimeMS - MaxClaimBehind
	case now.TimeMS != a.TimeMS:
		r.UnwitnessedMS = [2]int64{min(a.TimeMS, now.TimeMS) + MaxClaimAhead, max(a.TimeMS, now.TimeMS) + MaxClaimAhead}
	}
	if len(a.chain) > 0 && first.TimeMS != a.chain[0].TimeMS {
		r.BeforeMS = max(first.TimeMS, a.chain[0].TimeMS) - MaxClaimBehind
	}
}

// reach returns which writes the next checkpoint may affect, leaving out the effects of its time (see Reach.times).
func (a *Authority) reach(c *Checkpoint) Reach {
	r := Reach{Cited: []Cite{c.At}}
	for _, h := range c.Heads {
		if from := a.coveredTo(h.Log) + 1; from <= h.Seq {
			r.Writes = append(r.Writes, Range{h.Log, from, h.Seq})
		}
		r.Heads = append(r.Heads, h.Log)
	}
	for _, p := range c.Floor {
		r.Heads = append(r.Heads, p.Log)
	}
	for _, w := range c.Witnesses {
		r.Writes = append(r.Writes, Range{w.Log, lastWitness(a.witnesses[w.Log]).Seq + 1, w.Seq})
	}
	for _, cut := range c.Cuts {
		for _, p := range cut.Logs {
			r.Writes = append(r.Writes, Range{p.Log, p.Seq + 1, end})
		}
		r.Subjects = append(r.Subjects, cut.Subject)
	}
	for _, v := range c.Verdicts {
		to := v.Dot.Seq
		if v.Ruling != Confirmed {
			to = end // later steps may be built on it
		}
		r.Writes = append(r.Writes, Range{v.Dot.Log, v.Dot.Seq, to})
	}
	return r
}

// Cell reports whether applying the checkpoint may change what a cell shows. There are false positives: revoking an
// officer reaches every cell that was ever overwritten.
func (r Reach) Cell(c Cell) bool {
	return slices.ContainsFunc(c.Writes, r.write) || slices.ContainsFunc(c.Over, r.past) ||
		slices.ContainsFunc(c.Pending, func(p Claim) bool {
			return slices.Contains(r.Cited, p.Cite) || slices.Contains(r.Heads, p.Over.Log) || r.past(Pos{p.Over.Log, max(p.Over.Seq, p.Pin.Seq)})
		})
}

// Reading reports whether applying the checkpoint may change a cell's earlier reading. It complements Cell: if
// something is hidden, a reading can contain superseded writes, of which the cell keeps only the positions.
func (r Reach) Reading(before Reading) bool {
	return slices.ContainsFunc(before.Siblings, func(s Sibling) bool { return r.write(s.Write) }) ||
		slices.ContainsFunc(before.Hidden, func(h Hidden) bool { return r.write(h.Write) })
}

func (r Reach) write(w Write) bool {
	claim := w.Stamp.Millis()
	return slices.Contains(r.Cited, w.Cite) || claim > r.UnwitnessedMS[0] && claim <= r.UnwitnessedMS[1] ||
		claim < r.BeforeMS ||
		slices.ContainsFunc(r.Writes, func(in Range) bool {
			return in.Log == w.Dot.Log && in.From <= w.Dot.Seq && w.Dot.Seq <= in.To
		}) ||
		slices.ContainsFunc(r.Subjects, func(s Subject) bool { return (Cut{Subject: s}).past(w) })
}

// past reports whether applying the checkpoint may affect any entry of p's log up to p.
func (r Reach) past(p Pos) bool {
	return slices.ContainsFunc(r.Writes, func(in Range) bool { return in.Log == p.Log && in.From <= p.Seq }) ||
		slices.ContainsFunc(r.Subjects, func(s Subject) bool {
			return s.Kind != SubjectDevice || s.Device == p.Log.Device
		})
}

// Differs reports whether two readings of one cell differ in their value, their siblings or their need for review.
func (r Reading) Differs(s Reading) bool {
	return r.Conflict != s.Conflict || r.Review != s.Review || r.Provisional != s.Provisional ||
		!slices.EqualFunc(r.Siblings, s.Siblings, func(a, b Sibling) bool {
			return a.Dot == b.Dot && a.Time.Suspect == b.Time.Suspect && a.Rests == b.Rests
		})
}
