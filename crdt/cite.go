package crdt

import (
	"cmp"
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

// cover records that, as of the newest checkpoint, the hub has a log up to seq.
func (a *Authority) cover(l LogID, seq uint64) {
	if seq > a.coveredTo(l) {
		a.covered[l] = append(a.covered[l], cover{at: a.Newest, seq: seq})
	}
}

// coveredTo returns the highest seq of a log that the hub has ever said it holds.
func (a *Authority) coveredTo(l LogID) uint64 {
	if cs := a.covered[l]; len(cs) > 0 {
		return cs[len(cs)-1].seq
	}
	return 0
}

// cited returns the checkpoint that the author of the entry at p is taken to have seen, given the one that the entry
// claims (says). The zero Cite means none. Citing an unknown checkpoint counts for nothing until a checkpoint covers
// the entry. One that covers the entry was signed after it, so the last checkpoint before that counts instead.
func (a *Authority) cited(p Pos, says Cite) Cite {
	if a == nil || says == (Cite{}) {
		return Cite{}
	}
	cs := a.covered[p.Log]
	i, _ := slices.BinarySearchFunc(cs, p.Seq, func(c cover, seq uint64) int { return cmp.Compare(c.seq, seq) })
	at, held := a.find(says)
	if i == len(cs) {
		if !held {
			return Cite{}
		}
		return says
	}
	if first, _ := a.find(cs[i].at); !held || at >= first {
		at = min(at, first) - 1
	}
	if at < 0 {
		return Cite{}
	}
	return a.chain[at].At
}

// timeOf returns the time of a checkpoint in the chain, or 0 for any other.
func (a *Authority) timeOf(cite Cite) int64 {
	i, ok := a.find(cite)
	if !ok {
		return 0
	}
	return a.chain[i].TimeMS
}

// pinning returns the checkpoint whose heads replace the pins that the entry at p omitted: the cited one, void or not,
// or its last ancestor that doesn't cover the entry itself. The result never changes once the cited checkpoint is
// known, so it doesn't depend on the order of arrival.
func (a *Authority) pinning(p Pos, says Cite) *link {
	if says == (Cite{}) {
		return nil
	}
	l := a.said(says)
	at := l
	for ; at != nil && !a.leads(at); at = at.prev {
		if at.covers(p) {
			l = at.prev
		}
	}
	if at == nil {
		return l
	}
	cs := a.covered[p.Log]
	i, _ := slices.BinarySearchFunc(cs, p.Seq, func(c cover, seq uint64) int { return cmp.Compare(c.seq, seq) })
	if i < len(cs) && cs[i].at.Compare(at.At) <= 0 {
		first, _ := a.find(cs[i].at)
		return a.chain[first].prev
	}
	return l
}

// Complete adds the pins that an entry omitted, taking them from the heads of the checkpoint it cites. A pin stays
// missing if that checkpoint is unknown or doesn't cover the position that the entry names.
func (a *Authority) Complete(e *Entry) {
	cited := a.pinning(e.Pos(), e.Cites)
	for _, p := range e.Named() {
		if e.pin(p.Log) != (Head{}) {
			continue
		}
		head, ok := a.headAt(p.Log, cited)
		if !ok || head.Seq < p.Seq {
			continue
		}
		pin := Pin{Log: p.Log, Seq: head.Seq, Hash: head.Hash}
		i, _ := slices.BinarySearchFunc(e.Pins, p.Log, func(p Pin, l LogID) int { return p.Log.Compare(l) })
		e.Pins = slices.Insert(slices.Clone(e.Pins), i, pin)
	}
}
