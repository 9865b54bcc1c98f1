package wire

import (
	"slices"

	"github.com/vungxa/vungxa/crdt"
)

// overs writes or reads what each operation supersedes (Op.Over), and its Op.Made. Over is usually predictable: the
// cell's last write in the segment and what that superseded, or else the entry that created a record named by a dot.
func (w *walk) overs() {
	if w.broken() != nil {
		return
	}
	n := 0
	for _, e := range w.entries {
		for i := range e.Ops {
			w.over(e, &e.Ops[i], uint64(w.places[n]))
			n++
			if w.broken() != nil {
				return
			}
		}
	}
}

func (w *walk) over(e *crdt.Entry, op *crdt.Op, record uint64) {
	cell := cellAt{record, op.Field}
	usual, ok := w.cells[cell]
	if !ok {
		usual = creation(e, op)
	}
	explicit := uint64(0)
	if !w.reading && !slices.Equal(usual, op.Over) {
		explicit = 1
	}
	if w.small(colOver, &explicit, 1); explicit == 0 {
		op.Over = usual
		if w.reading && !w.spend(3*len(usual)) {
			return
		}
	} else {
		w.explicitOver(e, op)
	}
	w.cells[cell] = after(op.Over, e.Pos())
	if op.Record.ByKey() {
		w.madeBy(e, op, record)
	}
}

// creation predicts the Over of a cell's first write in the segment: the entry that created the record.
func creation(e *crdt.Entry, op *crdt.Op) []crdt.Pos {
	d := op.Record.Dot
	if op.Record.ByKey() || d.Log == e.Log && d.Seq >= e.Seq {
		return nil
	}
	return []crdt.Pos{{Log: d.Log, Seq: d.Seq}}
}

// after returns a sorted copy of the positions over, in which at is added or replaces the position in the same log.
func after(over []crdt.Pos, at crdt.Pos) []crdt.Pos {
	i, own := slices.BinarySearchFunc(over, at.Log, func(p crdt.Pos, l crdt.LogID) int { return p.Log.Compare(l) })
	if !own {
		return slices.Insert(slices.Clone(over), i, at)
	}
	known := slices.Clone(over)
	known[i].Seq = at.Seq
	return known
}

func (w *walk) explicitOver(e *crdt.Entry, op *crdt.Op) {
	n := uint64(len(op.Over))
	w.num(colOverCount, &n)
	if w.reading {
		if n > crdt.MaxOver || !w.spend(3*int(n)) {
			w.fail("superseded logs:", n)
			return
		}
		op.Over = make([]crdt.Pos, n)
	}
	for i := range op.Over {
		w.pos(e, &op.Over[i])
	}
	if len(op.Over) == 0 {
		op.Over = nil
	}
}

// pos writes or reads a log position in entry e, as a delta from e's seq or, in another log, from the seq last named.
func (w *walk) pos(e *crdt.Entry, p *crdt.Pos) {
	at := place(w, colOverLog, &w.logs, &p.Log)
	if at == 0 {
		w.delta(colOverSeq, &p.Seq, e.Seq)
		return
	}
	w.delta(colOverSeq, &p.Seq, w.lastSeq[uint64(at)])
	w.lastSeq[uint64(at)] = p.Seq
}

// madeBy writes or reads Op.Made, the position of the entry that created a record with a natural key.
func (w *walk) madeBy(e *crdt.Entry, op *crdt.Op, record uint64) {
	how, last := uint64(2), w.made[record]
	switch op.Made {
	case crdt.Pos{}:
		how = 0
	case last:
		how = 1
	}
	switch w.small(colMade, &how, 2); how {
	case 0:
	case 1:
		if op.Made = last; last == (crdt.Pos{}) {
			w.fail("an existence that was not sent, of record", record)
		}
	default:
		w.pos(e, &op.Made)
		w.made[record] = op.Made
	}
}
