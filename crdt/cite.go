package crdt

import (
	"fmt"
	"slices"
)

// Citing fills in a zero e.Cites with before, the checkpoint that the previous entry of the log cited. It returns an
// error wrapping ErrEntry if e cites an older checkpoint than that, which no correct device does.
func (e *Entry) Citing(before Cite) error {
	switch {
	case e.Cites == Cite{}:
		e.Cites = before
	case e.Cites.Compare(before) < 0:
		return fmt.Errorf("%w: it cites an older checkpoint than the entry before it", ErrEntry)
	}
	return nil
}

// cited returns the number of the checkpoint that the author of the entry at p is taken to have seen, given the one
// that the entry claims (says), or -1 for none. Citing an unknown checkpoint counts for nothing until a checkpoint
// covers the entry. One that covers the entry was signed after it, so the last checkpoint before that counts instead.
func (a *Authority) cited(p Pos, says Cite) int {
	if says == (Cite{}) {
		return -1
	}
	n, held := a.chain.find(says)
	first, covered := a.logs[p.Log].covering(p.Seq)
	switch {
	case held && (!covered || n < first):
		return n
	case !covered:
		return -1
	}
	return min(n, first) - 1
}

// citedBy returns the checkpoint that a write's author is taken to have seen, or zero for none.
func (a *Authority) citedBy(w Write) Cite { return a.endOf(path{valid: a.cited(w.Pos(), w.Cite) + 1}) }

// timeOf returns the time of a checkpoint in the chain, or 0 for any other.
func (a *Authority) timeOf(cite Cite) int64 {
	n, ok := a.chain.find(cite)
	if !ok {
		return 0
	}
	return a.chain.timeMS(n)
}

// pinning returns the checkpoint whose heads replace the pins that the entry at p omitted: the cited one, void or not,
// or its last ancestor that doesn't cover the entry itself. The result never changes once the cited checkpoint is
// known, so it doesn't depend on the order of arrival.
func (a *Authority) pinning(p Pos, says Cite) path {
	if a == nil || says == (Cite{}) {
		return path{}
	}
	to := a.pathTo(says)
	if first, covered := a.logs[p.Log].covering(p.Seq); covered && first < to.valid {
		return path{valid: first}
	}
	if i := slices.IndexFunc(to.void, func(l *link) bool { return l.covers(p) }); i >= 0 {
		to.void = to.void[:i]
	}
	return to
}

// Complete adds the pins that an entry omitted, taking them from the heads of the checkpoint it cites. A pin stays
// missing if that checkpoint is unknown or doesn't cover the position that the entry names.
func (a *Authority) Complete(e *Entry) {
	for _, p := range e.Named() {
		if e.pin(p.Log) != (Head{}) {
			continue
		}
		head, ok := a.headAt(p.Log, a.pinning(e.Pos(), e.Cites))
		if !ok || head.Seq < p.Seq {
			continue
		}
		pin := Pin{Log: p.Log, Seq: head.Seq, Hash: head.Hash}
		i, _ := slices.BinarySearchFunc(e.Pins, p.Log, func(p Pin, l LogID) int { return p.Log.Compare(l) })
		e.Pins = slices.Insert(slices.Clone(e.Pins), i, pin)
	}
}
