package crdt

import (
	"errors"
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
	if a.pathTo(c.At).len() > 0 {
		return Reach{}
	}
	prev, err := a.follows(c)
	if errors.Is(err, ErrOrder) || errors.Is(err, ErrTwoFaced) || errors.Is(err, ErrCheckpoint) || !a.succeeded(err) {
		return Reach{}
	}
	to := path{prev.valid, append(prev.void, &link{Checkpoint: c, number: prev.len()})}
	if a.chain.len() > 0 && c.At.Compare(a.Newest) < 0 {
		return Reach{Heads: a.named(c, to)} // void from the start
	}
	var r Reach
	if prev.valid == a.chain.len() {
		r = a.reach(c)
	} else if r, err = a.switching(to); !a.succeeded(err) {
		return Reach{}
	}
	firstMS := to.void[0].TimeMS
	if to.valid > 0 {
		firstMS = a.chain.timeMS(0)
	}
	r.times(a, c, firstMS)
	return r
}

// named returns the logs that c gives a floor, or that a checkpoint of its hub epoch on the path to it gives a head.
func (a *Authority) named(c *Checkpoint, to path) []LogID {
	named := map[LogID]bool{}
	for _, p := range c.Floor {
		named[p.Log] = true
	}
	for _, l := range to.void {
		for _, h := range l.Heads {
			if l.At.Epoch == c.At.Epoch {
				named[h.Log] = true
			}
		}
	}
	for log := range a.logs {
		if _, ok := a.lastListing(log, to.valid, c.At.Epoch); ok {
			named[log] = true
		}
	}
	return slices.SortedFunc(maps.Keys(named), LogID.Compare)
}

// switching returns which records may be affected when a path becomes the chain: by the checkpoints that become void,
// and by those that become valid.
func (a *Authority) switching(to path) (Reach, error) {
	voided, err := a.loadFrom(to.valid)
	if err != nil {
		return Reach{}, err
	}
	common, err := a.prefix(to.valid)
	if err != nil {
		return Reach{}, err
	}
	r := Reach{Voids: true}
	for _, branch := range [][]*link{voided, to.void} {
		then := common.Clone()
		for _, l := range branch {
			r.join(then.reach(l.Checkpoint))
			then.take(l)
		}
	}
	return r, nil
}

func (r *Reach) join(s Reach) {
	r.Writes, r.Subjects = append(r.Writes, s.Writes...), append(r.Subjects, s.Subjects...)
	r.Cited, r.Heads = append(r.Cited, s.Cited...), append(r.Heads, s.Heads...)
}

// times sets r.UnwitnessedMS and r.BeforeMS: the timestamps whose writes may sort differently after checkpoint now.
// firstMS is the time of the first checkpoint that leads to it.
func (r *Reach) times(a *Authority, now *Checkpoint, firstMS int64) {
	switch {
	case a.chain.len() == 0: // the first checkpoint introduces the time limits
		r.UnwitnessedMS = [2]int64{now.TimeMS + MaxClaimAhead, maxMillis}
		r.BeforeMS = firstMS - MaxClaimBehind
	case now.TimeMS != a.TimeMS:
		r.UnwitnessedMS = [2]int64{min(a.TimeMS, now.TimeMS) + MaxClaimAhead, max(a.TimeMS, now.TimeMS) + MaxClaimAhead}
	}
	if a.chain.len() > 0 && firstMS != a.chain.timeMS(0) {
		r.BeforeMS = max(firstMS, a.chain.timeMS(0)) - MaxClaimBehind
	}
}

// reach returns which writes the next checkpoint may affect, leaving out the effects of its time (see Reach.times).
func (a *Authority) reach(c *Checkpoint) Reach {
	r := Reach{Cited: []Cite{c.At}}
	for _, h := range c.Heads {
		if from := a.logs[h.Log].last().covered + 1; from <= h.Seq {
			r.Writes = append(r.Writes, Range{h.Log, from, h.Seq})
		}
		r.Heads = append(r.Heads, h.Log)
	}
	for _, p := range c.Floor {
		r.Heads = append(r.Heads, p.Log)
	}
	for _, w := range c.Witnesses {
		r.Writes = append(r.Writes, Range{w.Log, a.lastWitness(w.Log).Seq + 1, w.Seq})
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
