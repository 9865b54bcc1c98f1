package crdt

import "slices"

// at returns the seq at which the revocation ends a log, and whether it lists that log.
func (c Cut) at(l LogID) (seq uint64, listed bool) {
	i, ok := slices.BinarySearchFunc(c.Logs, l, func(p Pin, l LogID) int { return p.Log.Compare(l) })
	if !ok {
		return 0, false
	}
	return c.Logs[i].Seq, true
}

// past reports whether the revocation hides w: its device, officer or grant is revoked, and it comes after the cutoff.
func (c Cut) past(w Write) bool {
	s := c.Subject
	switch s.Kind {
	case SubjectDevice:
		if w.Dot.Log.Device != s.Device {
			return false
		}
	case SubjectGrant:
		// An epoch before From is no exemption: a revoked officer could claim any past epoch, and what they really
		// wrote then is listed in the revocation.
		if w.Officer != s.Officer || s.Until > 0 && w.Epoch >= s.Until {
			return false
		}
	default:
		if w.Officer != s.Officer {
			return false
		}
	}
	seq, _ := c.at(w.Dot.Log)
	return w.Dot.Seq > seq
}

// cutAway reports whether the entry at p is past its device's revocation and wasn't adopted. Nothing may build on it.
func (a *Authority) cutAway(p Pos) bool {
	if a == nil {
		return false
	}
	for _, c := range a.cuts {
		if c.Subject.Kind != SubjectDevice || c.Subject.Device != p.Log.Device {
			continue
		}
		if seq, _ := c.at(p.Log); p.Seq > seq {
			return a.adopted[p] == 0
		}
	}
	return false
}

// upTo lowers a position to the last entry that its device's revocation leaves valid, including adopted entries.
func (a *Authority) upTo(p Pos) Pos {
	if !a.cutAway(p) {
		return p
	}
	seq, _ := a.Cut(p.Log)
	for at, dots := range a.adopted {
		if at.Log == p.Log && at.Seq < p.Seq && dots > 0 {
			seq = max(seq, at.Seq)
		}
	}
	return Pos{p.Log, seq}
}

// counts adjusts the positions that a write supersedes (over) for revocations. It lowers each one in a revoked device's
// log to the last valid entry: a writer who saw the revoked entries also saw those before them.
func (a *Authority) counts(over []Pos) []Pos {
	var counts []Pos
	for _, p := range over {
		if p = a.upTo(p); p.Seq > 0 {
			counts = union(counts, []Pos{p})
		}
	}
	return counts
}

// ended reports whether a claim names or pins an entry past a revocation. That entry may never arrive, so not every
// device could check the claim. The part of the claim below the revocation takes effect.
func (a *Authority) ended(c Claim) bool {
	return a.cutAway(Pos{c.Over.Log, max(c.Over.Seq, c.Pin.Seq)})
}

// Cut reports whether a log's device was revoked, and returns the seq after which its entries are left out of the
// heads.
func (a *Authority) Cut(l LogID) (seq uint64, cut bool) {
	if a == nil {
		return 0, false
	}
	for _, c := range a.cuts {
		if c.Subject.Kind == SubjectDevice && c.Subject.Device == l.Device {
			at, _ := c.at(l)
			if !cut || at < seq {
				seq, cut = at, true
			}
		}
	}
	return seq, cut
}

// Why is the reason why a write is hidden, or Visible.
type Why uint8

// The reasons for hiding a write.
const (
	Visible    Why = iota
	CutDevice      // its device was revoked
	CutOfficer     // its officer's key was revoked
	CutGrant       // the grant that allowed it was revoked
	RejectedBy     // the hub has rejected it
	BuiltOnOne     // it builds on a rejected step
)

// Hides returns why a write is hidden, or Visible. It considers the write alone, not what it builds on.
func (a *Authority) Hides(w Write) Why {
	if a == nil {
		return Visible
	}
	v := a.verdicts[w.Dot]
	if v.Ruling == Rejected {
		return RejectedBy
	}
	if v.Ruling == Adopted {
		return Visible
	}
	for _, c := range a.cuts {
		if c.past(w) {
			return [...]Why{CutDevice, CutOfficer, CutGrant}[c.Subject.Kind]
		}
	}
	return Visible
}

// CutSince returns the checkpoint that first revoked a device, or the zero Cite if none has.
func (a *Authority) CutSince(d Device) Cite {
	if a == nil {
		return Cite{}
	}
	return a.cutSince[d]
}

// CutAtMS returns when a device was revoked, in Unix milliseconds by the hub's clock, or 0 if it wasn't.
func (a *Authority) CutAtMS(d Device) int64 {
	if a == nil {
		return 0
	}
	return a.timeOf(a.CutSince(d))
}
