package engine

import (
	"context"
	"encoding/base64"
	"errors"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/checkpoints"
	"github.com/vungxa/vungxa/node/records/facts/conflicts"
	"github.com/vungxa/vungxa/node/records/facts/savetime"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// History is one page of a record's saves, each before those that it saw. It includes superseded saves as long as
// their entries are stored.
type History struct {
	Saves []Saved
	Total int    // how many are held
	Next  string // cursor of the part after; empty at the end
	// Older reports that logs which wrote the record were compacted here, so the province may have older saves.
	Older bool
	// Damaged is how many of those asked for can't be read; they are not in Saves.
	Damaged int
}

// Saved is one save in a record's history, limited to what it wrote in that record.
type Saved struct {
	At          crdt.Pos // the position of its entry
	Officer     string
	AtMS        int64 // as its device's clock claimed
	EffectiveMS int64 // AtMS; if that lies in the future, when the hub committed it; 0: not trusted
	Witnessed   bool  // the hub has committed it
	Suspect     bool  // its clock was wrong
	Uncertain   bool  // its clock was wrong or in doubt, or AtMS lies in the future
	Tick        Tick  // its delivery status
	Wrote       []Wrote
	Repeated    bool // another machine had taken the same step, which counts once
	Overruled   bool // a person has chosen a step that excludes it
}

// Wrote is one field's change within a save in a record's history, with what became of it.
type Wrote struct {
	Said
	Why      crdt.Why // why it is hidden, or crdt.Visible
	Stands   bool     // it is a current value of its field
	Conflict bool     // and a different concurrent value exists
	Replaced []Past   // the earlier values that its officer had seen and replaced
	Lost     int      // how many more it replaced whose entries are no longer stored
}

// Past is a write that another one has replaced.
type Past struct {
	Said
	Officer string
	Device  crdt.Device
	AtMS    int64
}

// History returns up to limit saves of a record, starting at cursor, or at the newest if that is empty. It reads only
// that page's entries and those they replaced; of the others it reads just the positions.
func (e *Engine) History(_ context.Context, collection string, id crdt.RecordID, cursor string, limit int) (History, error) {
	c, known := e.cfg.Pack.Collection(collection)
	if !known {
		return History{}, notFound()
	}
	if limit < 1 || limit > MaxPage {
		return History{}, node.Errorf(node.Invalid, "Một trang có từ 1 đến %d lần lưu.", "a page holds 1 to %d saves", MaxPage)
	}
	var out History
	err := e.cfg.Store.View(func(tx *store.Tx) error {
		r, err := tx.Record(collection, id)
		if err != nil {
			return err
		}
		if r == nil {
			return notFound()
		}
		h := &history{engine: e, tx: tx, collection: c, record: r, under: e.authorities(), horizonMS: e.horizonMS()}
		if err := h.open(cursor); err != nil {
			return err
		}
		out, err = h.page(limit)
		return err
	})
	return out, err
}

// history holds the state while Engine.History reads one page of a record's saves.
type history struct {
	engine     *Engine
	tx         *store.Tx
	collection *schema.Collection
	record     *crdt.Record
	under      checkpoints.Authorities
	horizonMS  int64
	logs       []*track
	standing   map[crdt.Dot]stance // the record's current writes
	timeline   conflicts.Timeline
	total      int
	older      bool // see History.Older
	damaged    int
	reader     *reader           // decrypts, if this machine can read the record
	past       map[string]pastOp // copies of erased operations, by origin
}

// track lists the entries of one log that wrote the record, oldest first, and how many are still to be returned.
type track struct {
	log  store.Log
	seqs []uint64
	left int
	next *crdt.Entry // the newest of those left; nil: not read yet
}

// stance reports whether one of a record's current writes is in conflict or hidden, for display in its history.
type stance struct {
	conflict bool     // a different concurrent value exists
	why      crdt.Why // why it is hidden, or crdt.Visible
}

func (h *history) open(cursor string) error {
	byLog := map[crdt.LogID]*track{}
	err := h.tx.History(h.record.Ref.ID(), func(l store.Log, seq uint64) (bool, error) {
		t := byLog[l.ID]
		if t == nil {
			t = &track{log: l}
			byLog[l.ID], h.logs = t, append(h.logs, t)
			h.older = h.older || l.Dropped.Seq > 0
		}
		if seq > l.Dropped.Seq {
			t.seqs = append(t.seqs, seq)
			h.total++
		}
		return true, nil
	})
	if err != nil {
		return err
	}
	if ref := h.record.Ref; !ref.ByKey() && !h.older { // Nothing may be left of the log that created it.
		ref.Dot.Log.Class &^= crdt.ClassBranch
		l, err := h.tx.Log(ref.Dot.Log)
		if err != nil {
			return err
		}
		h.older = l.Dropped.Seq > 0
	}
	return h.seek(cursor)
}

// seek resumes after the previous page. A cursor holds the newest remaining position in each log.
func (h *history) seek(cursor string) error {
	for _, t := range h.logs {
		t.left = len(t.seqs)
	}
	if cursor == "" {
		return nil
	}
	b, err := base64.RawURLEncoding.DecodeString(cursor)
	if err != nil {
		return node.Errorf(node.Invalid, "Dấu trang không đọc được: %w", "the cursor can't be read: %w", err)
	}
	ends, err := wire.DecodePositions(b)
	if err != nil {
		return node.Errorf(node.Invalid, "Dấu trang không đọc được: %w", "the cursor can't be read: %w", err)
	}
	for _, t := range h.logs {
		var end uint64
		if i := slices.IndexFunc(ends, func(p crdt.Pos) bool { return p.Log == t.log.ID }); i >= 0 {
			end = ends[i].Seq
		}
		t.left, _ = slices.BinarySearch(t.seqs, end+1)
	}
	return nil
}

func (h *history) cursor() (string, error) {
	var ends []crdt.Pos
	for _, t := range h.logs {
		if t.left > 0 {
			ends = append(ends, crdt.Pos{Log: t.log.ID, Seq: t.seqs[t.left-1]})
		}
	}
	if len(ends) == 0 {
		return "", nil
	}
	slices.SortFunc(ends, func(a, b crdt.Pos) int { return a.Log.Compare(b.Log) })
	b, err := wire.EncodePositions(ends)
	return base64.RawURLEncoding.EncodeToString(b), err
}

func (h *history) page(limit int) (History, error) {
	if err := h.stand(); err != nil {
		return History{}, err
	}
	h.unlock()
	out := History{Total: h.total, Older: h.older}
	for len(out.Saves) < limit {
		entry, err := h.take()
		if err != nil {
			return out, err
		}
		if entry == nil {
			break
		}
		saved, err := h.saved(entry)
		if err != nil {
			return out, err
		}
		if len(saved.Wrote) == 0 && entry.Officer == CopyAuthor || h.reader.isResavedTwice(entry.Pos()) {
			out.Total--
			continue
		}
		out.Saves = append(out.Saves, saved)
	}
	out.Damaged = h.damaged
	var err error
	out.Next, err = h.cursor()
	return out, err
}

// take consumes and returns the newest remaining entry that wrote the record, across all logs, or nil at the end.
func (h *history) take() (*crdt.Entry, error) {
	var remaining, creations []crdt.Write
	for _, t := range h.logs {
		for t.next == nil && t.left > 0 {
			entry, err := h.read(t, t.seqs[t.left-1])
			if err != nil {
				return nil, err
			}
			if t.next = entry; entry == nil {
				t.left--
				h.damaged++
			}
		}
		if t.next == nil {
			continue
		}
		if t.left == 1 && slices.ContainsFunc(t.next.Ops, h.isCreation) {
			creations = append(creations, writeOf(t.next))
			continue
		}
		remaining = append(remaining, writeOf(t.next))
		h.record.EachWrite(func(_ uint32, _ string, w crdt.Write) { // What its log had seen before, it has seen too.
			if w.Dot.Log == t.log.ID && w.Dot.Seq < t.next.Seq && len(w.Over) > 0 {
				remaining = append(remaining, w)
			}
		})
	}
	if len(remaining) == 0 {
		remaining = creations
	}
	if len(remaining) == 0 {
		return nil, nil
	}
	last := savetime.Last(slices.Values(remaining), h.horizonMS)
	newest := h.logs[slices.IndexFunc(h.logs, func(t *track) bool { return t.log.ID == last.Dot.Log })]
	entry := newest.next
	newest.next, newest.left = nil, newest.left-1
	return entry, nil
}

// isCreation reports whether an operation is the creation that every other save of the record has seen, whatever the
// clocks say. A record with a natural key has none, because several machines may create it.
func (h *history) isCreation(op crdt.Op) bool {
	return op.Field == crdt.FieldExistence && len(op.Over) == 0 && op.Record == h.record.Ref && !op.Record.ByKey()
}

// writeOf returns a write that stands for a whole entry, with all that the entry is known to have seen.
func writeOf(e *crdt.Entry) crdt.Write {
	return crdt.Write{Dot: e.Dot(0), Stamp: e.Stamp, Epoch: e.Epoch, Cite: e.Cites, Over: e.Named()}
}

// read returns a log's entry at seq, or nil if it is damaged or has been dropped.
func (h *history) read(t *track, seq uint64) (*crdt.Entry, error) {
	entry, err := ledger.Read(h.tx, t.log, seq)
	if node.CodeOf(err) == node.Damaged || errors.Is(err, store.ErrDropped) {
		return nil, nil
	}
	return entry, err
}

// stand collects the record's current writes, and notes which conflict or are hidden.
func (h *history) stand() error {
	h.standing = map[crdt.Dot]stance{}
	h.record.EachCell(func(c crdt.Cell) {
		for _, w := range c.Writes {
			h.standing[w.Dot] = stance{}
		}
	})
	x := h.engine.reader(h.tx, h.record, h.under)
	for _, f := range h.collection.Fields {
		if f.IsSet() {
			continue
		}
		said := x.cell(f)
		for _, s := range said.Siblings {
			h.standing[s.Dot] = stance{conflict: said.Conflict}
		}
		for _, s := range said.Hidden {
			h.standing[s.Dot] = stance{why: s.Why}
		}
	}
	x.reveal(h.collection, map[string]any{})
	h.timeline = x.merged().Timeline()
	return x.err
}

func (h *history) saved(entry *crdt.Entry) (Saved, error) {
	t := h.engine.timeOf(writeOf(entry), h.horizonMS)
	out := Saved{
		At: entry.Pos(), Officer: entry.Officer, Tick: h.engine.arrival.At(entry.Pos()),
		AtMS: t.atMS, EffectiveMS: t.effectiveMS, Witnessed: t.witnessed, Suspect: t.suspect, Uncertain: t.uncertain,
	}
	_, out.Repeated = h.timeline.Repeated[out.At]
	out.Overruled = h.timeline.Lost[out.At]
	for i := range entry.Ops {
		op := &entry.Ops[i]
		if !h.ours(op) || isCopy(op) || op.Field == ledger.FieldResaved || op.Field == fieldCounted {
			continue
		}
		w := written{entry, i}
		wrote := Wrote{Said: h.said(w)}
		at := h.standing[entry.Dot(i)]
		_, wrote.Stands = h.standing[entry.Dot(i)]
		wrote.Conflict, wrote.Why = at.conflict, max(h.judge(w), at.why)
		if err := h.replaced(&wrote, op); err != nil {
			return out, err
		}
		out.Wrote = append(out.Wrote, wrote)
	}
	return out, nil
}

func (h *history) ours(op *crdt.Op) bool {
	return op.Collection == h.collection.ID && op.Record.ID() == h.record.Ref.ID()
}

// judge returns a single write's visibility under the checkpoints.
func (h *history) judge(w written) crdt.Why {
	a := h.under[h.record.Scope]
	write := crdt.Write{
		Dot: w.entry.Dot(w.index), Stamp: w.entry.Stamp, Officer: w.entry.Officer, Epoch: w.entry.Epoch, Cite: w.entry.Cites, Value: w.op().Value,
	}
	read := crdt.Reader{Authority: a}.Cell(crdt.Cell{Writes: []crdt.Write{write}}, crdt.LWW)
	if len(read.Hidden) > 0 {
		return read.Hidden[0].Why
	}
	return crdt.Visible
}

// replaced fills in the earlier values that an operation replaced: in each log that it names, the field's newest write
// up to that position, unless another of these writes had already replaced it.
func (h *history) replaced(out *Wrote, op *crdt.Op) error {
	if op.Field == crdt.FieldExistence {
		return nil
	}
	var past []written
	for _, p := range op.Over {
		w, found, err := h.newestOf(op, p)
		if err != nil {
			return err
		}
		if found {
			past = append(past, w)
		} else {
			out.Lost++
		}
	}
	for _, w := range past {
		taken := func(by written) bool { return crdt.Covers(by.op().Over, w.entry.Pos()) }
		if slices.ContainsFunc(past, taken) {
			continue
		}
		out.Replaced = append(out.Replaced, Past{
			Said: h.said(w), Officer: w.entry.Officer, Device: w.entry.Log.Device, AtMS: savetime.OfEntry(w.entry).MS,
		})
	}
	return nil
}

// back limits how many saves are searched backwards for a cell's write, from the position that an operation names.
// Usually the write is at that very position.
const back = 32

// newestOf finds the newest write to the same field and set element as op, at or before position p of a log.
func (h *history) newestOf(op *crdt.Op, p crdt.Pos) (written, bool, error) {
	i := slices.IndexFunc(h.logs, func(t *track) bool { return t.log.ID == p.Log })
	if i < 0 {
		return written{}, false, nil
	}
	t := h.logs[i]
	end, _ := slices.BinarySearch(t.seqs, p.Seq+1)
	for at := end - 1; at >= max(0, end-back); at-- {
		entry, err := h.read(t, t.seqs[at])
		if err != nil {
			return written{}, false, err
		}
		for i := 0; entry != nil && i < len(entry.Ops); i++ {
			o := &entry.Ops[i]
			if h.ours(o) && o.Field == op.Field && o.Kind == op.Kind && slices.Equal(o.Elem, op.Elem) {
				return written{entry, i}, true, nil
			}
		}
	}
	return written{}, false, nil
}

// written identifies one operation by its log entry and its index in it.
type written struct {
	entry *crdt.Entry
	index int
}

func (w written) op() *crdt.Op { return &w.entry.Ops[w.index] }
