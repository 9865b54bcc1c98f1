package engine

import (
	"bytes"
	"cmp"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/ledger"
)

// Several entries may hold one save: the lost history turns up after all, or two machines have saved it again apart
// (stranded.go). This file reads them as one, so whoever has replaced one of them has replaced all. Nothing stored
// changes.

// mergeResaves replaces x.record by a copy in which each save stands at most once, if it has resaves.
func (x *reader) mergeResaves() {
	if x.resaves = ledger.ResavesOf(x.record); x.resaves == nil {
		return
	}
	x.record = x.record.Clone()
	delete(x.record.Sets, ledger.FieldResaved)
	among := savesIn(x.record)
	eachCell(x.record, func(field uint32, elem string, cell crdt.Cell) {
		for i, w := range cell.Writes {
			cell.Writes[i].Over = x.widened(w, cell.Pending, among)
		}
		cell.Writes = x.withoutReplaced(x.eachSaveOnce(cell.Writes, nil))
		if elem == "" {
			x.record.Cells[field] = cell
		} else {
			x.record.Sets[field][elem] = cell
		}
	})
}

// mergeResavedPast is mergeResaves for all the writes that a cell has ever had.
func (x *reader) mergeResavedPast(past []crdt.Write, cell crdt.Cell) []crdt.Write {
	if x.resaves == nil {
		return past
	}
	among := append(savesIn(x.record), past...)
	if !slices.ContainsFunc(cell.Writes, x.isHidden) { // A false origin must not replace what stands, and leave nothing.
		among = slices.DeleteFunc(among, func(old crdt.Write) bool {
			return slices.ContainsFunc(cell.Writes, func(w crdt.Write) bool { return w.Pos() == old.Pos() })
		})
	}
	for i, w := range past {
		past[i].Over = x.widened(w, cell.Pending, among)
	}
	return x.eachSaveOnce(past, cell.Writes)
}

// savesIn returns one write of each entry that stands in a record.
func savesIn(r *crdt.Record) (saves []crdt.Write) {
	r.EachWrite(func(_ uint32, _ string, w crdt.Write) {
		if !slices.ContainsFunc(saves, func(other crdt.Write) bool { return other.Pos() == w.Pos() }) {
			saves = append(saves, w)
		}
	})
	return saves
}

// widened returns what a write supersedes, with those among some writes whose save it has seen in another entry. A
// claim on a lost entry can never be checked, so here it counts as it is.
func (x *reader) widened(w crdt.Write, pending []crdt.Claim, among []crdt.Write) []crdt.Pos {
	seen := w.Over
	for _, claim := range pending {
		if knowsClaim(w, claim) {
			seen = ledger.Including(seen, claim.Over)
		}
	}
	if len(seen) == 0 {
		return w.Over
	}
	over, origins := w.Over, x.resaves.Seen(seen)
	delete(origins, x.resaves.OriginOf(w))
	for _, old := range among {
		if origins[x.resaves.OriginOf(old)] && !crdt.Covers(over, old.Pos()) {
			over = ledger.Including(over, old.Pos())
		}
	}
	return over
}

// knowsClaim reports whether a write, or one that it has replaced, makes a claim.
func knowsClaim(w crdt.Write, claim crdt.Claim) bool {
	by := crdt.Pos{Log: claim.By.Log, Seq: claim.By.Seq}
	return w.Pos() == by || crdt.Covers(w.Over, by)
}

// eachSaveOnce keeps one of the writes that a save has made to a cell: one that stands, one that is erased, the
// original, or else the first resave. That one supersedes what any of them did. Hidden writes are left alone, and so
// are those that a standing resave has replaced, since it may lack some of their claims.
func (x *reader) eachSaveOnce(writes, standing []crdt.Write) (kept []crdt.Write) {
	if len(writes) < 2 {
		return writes
	}
	rank := func(w crdt.Write) int {
		_, resaved := x.resaves[w.Pos()]
		stands := slices.ContainsFunc(standing, func(s crdt.Write) bool { return s.Dot == w.Dot })
		return slices.Index([]bool{stands, len(w.Value) == 0, !resaved, true}, true)
	}
	isLeftAlone := func(w crdt.Write) bool {
		return x.isHidden(w) || slices.ContainsFunc(standing, func(s crdt.Write) bool {
			return x.resaves.OriginOf(s) == x.resaves.OriginOf(w) && crdt.Covers(s.Over, w.Pos())
		})
	}
	bySave := map[ledger.Origin][]crdt.Write{}
	for _, w := range writes {
		if origin := x.resaves.OriginOf(w); !isLeftAlone(w) {
			bySave[origin] = append(bySave[origin], w)
		}
	}
	preferred := func(a, b crdt.Write) int {
		return cmp.Or(rank(a)-rank(b), a.Dot.Log.Compare(b.Dot.Log), b.Dot.Compare(a.Dot)) // not its preface
	}
	for _, w := range writes {
		same := bySave[x.resaves.OriginOf(w)]
		switch {
		case isLeftAlone(w):
			kept = append(kept, w)
		case slices.MinFunc(same, preferred).Dot == w.Dot:
			isItself := func(p crdt.Pos) bool { return crdt.Covers([]crdt.Pos{p}, w.Pos()) }
			for _, other := range same {
				w.Over = ledger.Including(w.Over, slices.DeleteFunc(slices.Clone(other.Over), isItself)...)
			}
			kept = append(kept, w)
		}
	}
	return kept
}

// withoutReplaced leaves out the writes that a visible one supersedes, unless false origins would leave none.
func (x *reader) withoutReplaced(writes []crdt.Write) []crdt.Write {
	visible := slices.DeleteFunc(slices.Clone(writes), x.isHidden)
	rest := slices.DeleteFunc(slices.Clone(writes), func(w crdt.Write) bool { return anySupersedes(visible, w) })
	if len(rest) == 0 {
		return writes
	}
	return rest
}

// isResavedTwice reports whether an entry only repeats a save that the record's history shows in other entries.
func (x *reader) isResavedTwice(at crdt.Pos) bool {
	origin, resaved := x.resaves[at]
	return resaved && x.onlyRepeats(at, func(other crdt.Pos) bool {
		comesFirst := other.Log.Compare(at.Log) < 0 || other.Log == at.Log && other.Seq > at.Seq // not its preface
		return other != at && (other == origin.At || x.resaves[other] == origin && comesFirst)
	})
}

// credibleResaves returns the record's resaves without those that their stored originals refute. Any device can name
// an origin, and an edit must not pass for what was saved before a book was closed or a document was signed.
func (x *reader) credibleResaves() ledger.Resaves {
	if x.credible == nil && x.resaves != nil {
		x.credible = maps.Clone(x.resaves)
		held := ledger.HeldIn(x.tx, &x.err)
		maps.DeleteFunc(x.credible, func(at crdt.Pos, origin ledger.Origin) bool {
			hash, _ := held(origin.At.Log, origin.At.Seq) // It is zero unless the entry can be read.
			return hash != crdt.Hash{} && !x.onlyRepeats(at, func(other crdt.Pos) bool { return other == origin.At })
		})
	}
	return x.credible
}

// onlyRepeats reports whether the entries that isCopy selects have all that another wrote in the record, with its time
// and its officer, and whether that one replaces nothing later.
func (x *reader) onlyRepeats(at crdt.Pos, isCopy func(crdt.Pos) bool) bool {
	entries := x.entries()
	i := slices.IndexFunc(entries, func(entry *crdt.Entry) bool { return entry.Pos() == at })
	if i < 0 {
		return false
	}
	entry := entries[i]
	for _, op := range entry.Ops {
		isSame := func(o crdt.Op) bool {
			return o.Record == op.Record && o.Field == op.Field && bytes.Equal(o.Elem, op.Elem) &&
				bytes.Equal(o.Value, op.Value)
		}
		hasIt := func(other *crdt.Entry) bool {
			return isCopy(other.Pos()) && other.Stamp == entry.Stamp && other.Officer == entry.Officer &&
				slices.ContainsFunc(other.Ops, isSame)
		}
		isUndone := func(other *crdt.Entry) bool { return other.Stamp > entry.Stamp && crdt.Covers(op.Over, other.Pos()) }
		if op.Record == x.record.Ref && op.Field != ledger.FieldResaved &&
			(!slices.ContainsFunc(entries, hasIt) || slices.ContainsFunc(entries, isUndone)) {
			return false
		}
	}
	return true
}

// deletionOf returns the operation that deletes a record. It also claims the originals of the resaves that it has seen,
// because releases up to 1.3.0 would show the record again if those turned up.
func deletionOf(r *crdt.Record, seen []crdt.Pos) crdt.Op {
	op := r.Delete(seen)
	named := op.Over
	for origin := range ledger.ResavesOf(r).Seen(named) {
		// An operation has one claim for each log, and one that can be checked must stay.
		isNamed := slices.ContainsFunc(named, func(p crdt.Pos) bool { return p.Log == origin.At.Log })
		if !isNamed && origin.At.Log.Scope == r.Scope {
			op.Over = ledger.Including(op.Over, origin.At)
		}
	}
	if len(op.Over) > crdt.MaxOver {
		op.Over = named
	}
	return op
}

// authorOf returns the device that answers for an entry of a record. A province saves an office's lost entries again
// too, and they remain the office's. An office can't speak for anybody else.
func (e *Engine) authorOf(r *crdt.Record, at crdt.Pos) crdt.Device {
	if origin, resaved := ledger.ResavesOf(r)[at]; resaved && e.isProvince(at.Log.Device) {
		return origin.At.Log.Device
	}
	return at.Log.Device
}
