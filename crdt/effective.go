package crdt

import "cmp"

// MaxClaimAhead is how far, in milliseconds, an unwitnessed write's timestamp may be past the newest checkpoint. A
// write that is further ahead sorts last.
const MaxClaimAhead = 400 * 24 * 60 * 60 * 1000

// MaxClaimBehind is how far, in milliseconds, the timestamp of a write that cites no checkpoint may be before the first
// checkpoint. An office may have worked that long before there was a hub.
const MaxClaimBehind = 400 * 24 * 60 * 60 * 1000

// Time is a write's effective time: its device's timestamp, clamped between the time of the checkpoint that its entry
// cites and the time when the hub committed it.
type Time struct {
	At        Stamp // the effective time; 0 sorts last
	FromMS    int64 // time of the cited checkpoint; 0 if there is none
	UntilMS   int64 // when the hub committed it; 0 if it hasn't yet
	Witnessed bool  // the hub has committed it
	// Suspect means that the device's clock was wrong, so the write shouldn't win a conflict without review. The
	// timestamp was more than MaxAhead out of bounds, or broke MaxClaimAhead or MaxClaimBehind.
	Suspect bool
}

// Effective returns a write's effective time, which corrects a wrong device clock by the checkpoints.
func (a *Authority) Effective(w Write) Time {
	if a == nil {
		return Time{At: w.Stamp}
	}
	cited := a.cited(w.Pos(), w.Cite)
	if cited < 0 && a.chain.len() > 0 && a.chain.at(0) == (Cite{}) {
		cited = 0 // Citing none can't be told from citing a checkpoint at position zero.
	}
	t := Time{At: w.Stamp, FromMS: a.chain.timeMS(cited)}
	t.UntilMS, t.Witnessed = a.witness(w.Pos())
	if t.Witnessed {
		t.FromMS = min(t.FromMS, t.UntilMS)
	}
	claim, slack := w.Stamp.Millis(), MaxAhead.Milliseconds()
	switch {
	case t.Witnessed && claim > t.UntilMS:
		t.At, t.Suspect = StampAt(t.UntilMS), claim > t.UntilMS+slack
	case claim < t.FromMS:
		t.At, t.Suspect = StampAt(t.FromMS), claim < t.FromMS-slack
	case !t.Witnessed && a.chain.len() > 0 && claim > a.TimeMS+MaxClaimAhead:
		t.At, t.Suspect = 0, true
	case t.FromMS == 0 && claim < a.beginMS():
		t.Suspect = true
	}
	return t
}

// beginMS returns the earliest credible timestamp for a write that cites no checkpoint.
func (a *Authority) beginMS() int64 {
	if a.chain.len() == 0 {
		return 0
	}
	return a.chain.timeMS(0) - MaxClaimBehind
}

// witness returns when the hub committed the entry at p, in Unix milliseconds, or false if it hasn't yet. A log's
// witnesses are sorted by seq, and leave no gaps.
func (a *Authority) witness(p Pos) (int64, bool) {
	by, ok := a.logs[p.Log].witnessing(p.Seq)
	if !ok {
		return 0, false
	}
	return a.chain.timeMS(by.number) - by.earlierMS, true
}

// newest is the comparison that sorts concurrent writes by effective time, newest first, and then by the larger dot.
func newest(a, b Sibling) int {
	return cmp.Or(cmp.Compare(b.Time.At, a.Time.At), b.Dot.Compare(a.Dot))
}
