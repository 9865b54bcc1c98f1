package crdt

import (
	"cmp"
	"slices"
)

// Seen returns the positions that a new write to the cell supersedes if its author has read the logs only up to seen;
// nil means all of [Cell.Known]. Where a log has written to the cell since, the result is the seen position, which need
// not be a write to this cell.
func (c Cell) Seen(seen []Pos) []Pos {
	if seen == nil {
		return c.Known()
	}
	var known []Pos
	for _, k := range c.Known() {
		if seq := min(k.Seq, seqOf(seen, k.Log)); seq > 0 {
			known = append(known, Pos{k.Log, seq})
		}
	}
	return known
}

// Assign returns the operation that sets a field. It supersedes only the writes up to seen, or all if seen is nil.
func (r *Record) Assign(field uint32, value []byte, seen []Pos) Op {
	return Op{
		Collection: r.Collection, Record: r.Ref, Field: field, Value: value,
		Over: fit(r.Cells[field].Seen(seen), r.Cells[field].Writes), Made: r.made(),
	}
}

// Put returns the operation that adds elem to a set or, if present is false, removes it. seen is as in [Record.Assign].
func (r *Record) Put(field uint32, elem []byte, present bool, seen []Pos) Op {
	cell := r.Sets[field][string(elem)]
	return Op{
		Collection: r.Collection, Record: r.Ref, Field: field, Kind: Set, Elem: elem, Value: boolean(present),
		Over: fit(cell.Seen(seen), cell.Writes), Made: r.made(),
	}
}

// Create returns the operation that creates or restores the record. It supersedes deletions up to seen, or all if nil.
func (r *Record) Create(seen []Pos) Op {
	return Op{
		Collection: r.Collection, Record: r.Ref, Field: FieldExistence, Value: boolean(true),
		Over: fit(r.Cells[FieldExistence].Seen(seen), r.Cells[FieldExistence].Writes),
	}
}

// Delete returns the operation that deletes the record. It lists the record's writes up to seen (all if nil), so that
// concurrent edits can be detected ([EditedAfter]).
func (r *Record) Delete(seen []Pos) Op {
	var over []Pos
	var standing []Write
	r.all(func(c Cell) { over, standing = union(over, c.Seen(seen)), append(standing, c.Writes...) })
	return Op{
		Collection: r.Collection, Record: r.Ref, Field: FieldExistence, Value: boolean(false),
		Over: fit(over, standing), Made: r.made(),
	}
}

// fit trims what an operation supersedes to MaxOver logs, so that no device can freeze a cell by writing to it under
// many incarnations. It prefers logs with surviving writes, newest first. A write that is left out stays visible beside
// the new one, and the next save supersedes it.
func fit(over []Pos, standing []Write) []Pos {
	if len(over) <= MaxOver {
		return over
	}
	newest := map[LogID]Stamp{}
	for _, w := range standing {
		newest[w.Dot.Log] = max(newest[w.Dot.Log], w.Stamp, 1)
	}
	over = slices.Clone(over)
	slices.SortStableFunc(over, func(a, b Pos) int { return cmp.Compare(newest[b.Log], newest[a.Log]) })
	over = over[:MaxOver]
	slices.SortFunc(over, func(a, b Pos) int { return a.Log.Compare(b.Log) })
	return over
}

// made returns, for Op.Made, where a record with a natural key was last created, or else its newest existence write.
func (r *Record) made() Pos {
	writes := r.Cells[FieldExistence].Writes
	if !r.Ref.ByKey() || len(writes) == 0 {
		return Pos{}
	}
	if i := slices.IndexFunc(writes, func(w Write) bool { return present([]Write{w}) }); i >= 0 {
		return writes[i].Pos()
	}
	return writes[0].Pos()
}

func boolean(b bool) []byte {
	if b {
		return []byte{True}
	}
	return []byte{False}
}

// PinsOf returns the pins that the entry must carry: the stored hash at each position it names in another log. A
// position that was dropped below the floor gets no pin, because the cited checkpoint covers it.
func (e *Entry) PinsOf(held Held) []Pin {
	var pins []Pin
	for _, p := range e.Named() {
		if hash, ok := held(p.Log, p.Seq); ok && hash != (Hash{}) {
			pins = append(pins, Pin{Log: p.Log, Seq: p.Seq, Hash: hash})
		}
	}
	return pins
}
