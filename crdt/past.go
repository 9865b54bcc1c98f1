package crdt

import (
	"cmp"
	"slices"
)

// A claim on entries that every device already had takes effect whether or not its pin is right: its author could have
// pinned them correctly, and devices that have dropped them can't check. But if the floor passed the claiming entry no
// later than the entries it names, every device checked the pin while it had both, so a wrong pin stays wrong.

// Past wraps the hash lookup held for checking the pins of the entry at p. The result skips the hash check for entries
// that every device already had before it had p, that is, those that the floor passed first.
func (a *Authority) Past(p Pos, held Held) Held {
	if a == nil {
		return held
	}
	return func(log LogID, seq uint64) (Hash, bool) {
		if a.passed(Pos{log, seq}, p) {
			return Hash{}, true
		}
		return held(log, seq)
	}
}

// passed reports whether the floor reached entry p at an earlier checkpoint than it reached entry by, in the chain or
// in void checkpoints. Further checkpoints never make that untrue.
func (a *Authority) passed(p, by Pos) bool {
	if a == nil {
		return false
	}
	at, ok := floored(a.floors, p)
	from, also := floored(a.floors, by)
	if ok && (!also || at.Compare(from) < 0) {
		return true
	}
	return slices.ContainsFunc(a.void, func(l *link) bool {
		return len(l.Floor) > 0 && a.flooredBy(l, p) && !a.flooredBy(l, by)
	})
}

// floored returns the first checkpoint in the chain whose floor covers p.
func floored(floors map[LogID][]cover, p Pos) (Cite, bool) {
	steps := floors[p.Log]
	i, _ := slices.BinarySearchFunc(steps, p.Seq, func(c cover, seq uint64) int { return cmp.Compare(c.seq, seq) })
	if i == len(steps) {
		return Cite{}, false
	}
	return steps[i].at, true
}

// flooredBy reports whether the floor covered p as of a checkpoint, void or not.
func (a *Authority) flooredBy(l *link, p Pos) bool {
	to := a.pathTo(l.At)
	if slices.ContainsFunc(to.void, func(l *link) bool { return Covers(l.Floor, p) }) {
		return true
	}
	at, ok := floored(a.floors, p)
	return to.valid > 0 && ok && at.Compare(a.chain.at(to.valid-1)) <= 0
}

// Covered rechecks the record's pending claims after a checkpoint has arrived, which may supply an omitted pin or raise
// the floor past what they name. It reports whether any of them took effect.
func (r *Record) Covered(a *Authority, held Held) bool {
	changed := false
	r.each(func(c Cell) Cell {
		if len(c.Pending) == 0 {
			return c
		}
		c.Pending = slices.Clone(c.Pending)
		for i, p := range c.Pending {
			if p.Pin != (Head{}) {
				continue
			}
			head, ok := a.headAt(p.Over.Log, a.pinning(Pos{p.By.Log, p.By.Seq}, p.Cite))
			if ok && head.Seq >= p.Over.Seq {
				c.Pending[i].Pin = head
			}
		}
		slices.SortFunc(c.Pending, compareClaims)
		now, counted := c.count(func(p Claim) bool { return p.holds(a.Past(Pos{p.By.Log, p.By.Seq}, held)) })
		changed = changed || counted
		return now
	})
	return changed
}
