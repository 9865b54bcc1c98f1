package engine

import (
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/facts/conflicts"
	"github.com/vungxa/vungxa/node/records/facts/feebook"
	"github.com/vungxa/vungxa/node/records/schema"
)

// disputeSource lets package conflicts read a record's writes.
type disputeSource struct{ x *reader }

func (x *reader) merged() conflicts.Record {
	return conflicts.Record{Source: disputeSource{x}, Collection: x.collection, Cache: &x.events}
}

func (s disputeSource) Current(f *schema.Field) []crdt.Write {
	if _, written := s.x.record.Cells[f.ID]; !written {
		return nil
	}
	return remember(&s.x.currentWrites, f, func() (writes []crdt.Write) {
		for _, sibling := range s.x.byPolicy(f).Siblings {
			writes = append(writes, sibling.Write)
		}
		return s.x.currentOriginals(f, writes)
	})
}

func (s disputeSource) Past(f *schema.Field) []crdt.Write {
	return remember(&s.x.pastWrites, f, func() []crdt.Write {
		return pastOriginals(slices.DeleteFunc(s.x.prior(f.ID, ""), func(w crdt.Write) bool {
			return len(s.x.Cell(crdt.Cell{Writes: []crdt.Write{w}}, crdt.LWW).Siblings) == 0
		}))
	})
}

func (s disputeSource) Value(f *schema.Field, w crdt.Write) (any, bool) {
	if len(w.Value) == 0 && s.x.decrypts { // The sweep keeps what it erases in the encrypted history.
		if s.x.sweptPast == nil {
			s.x.sweptPast = s.x.engine.pastOf(s.x.record)
		}
		w.Value = s.x.sweptPast[string(originOfDot(w.Dot))].Value
	}
	value, err := f.Decode(s.x.plain(f.ID, w.Value))
	if err != nil || len(w.Value) == 0 {
		return nil, false
	}
	return value, true
}

// remember reads a field's writes only once.
func remember(known *map[uint32][]crdt.Write, f *schema.Field, read func() []crdt.Write) []crdt.Write {
	writes, ok := (*known)[f.ID]
	if !ok {
		if *known == nil {
			*known = map[uint32][]crdt.Write{}
		}
		writes = read()
		(*known)[f.ID] = writes
	}
	return writes
}

// readDisputes adds a record's disputes to its reading, and their fields to its conflicts.
func (x *reader) readDisputes(v *reading) {
	if !x.wasMerged() {
		return
	}
	for _, m := range v.Collection.Moves { // Asking the citizen for papers also ends another machine's request.
		if v.Values[m.Requests] != nil && v.Collection.Awaits(v.Values) {
			delete(v.Values, m.Requests)
		}
	}
	v.Disputes = x.merged().Find(v.Values, v.Flags)
	for _, d := range v.Disputes {
		v.Conflicts = append(v.Conflicts, d.Fields...)
	}
	slices.Sort(v.Conflicts)
	v.Conflicts = slices.Compact(v.Conflicts)
}

// revealSignedText gives a revealed record those parts of its signed text that only its encrypted history still has.
func (x *reader) revealSignedText(c *schema.Collection, values map[string]any) {
	if _, swept := x.record.Cells[FieldPast]; !swept || !x.decrypts || !c.IsFrozen(values) {
		return
	}
	for _, f := range c.Fields {
		if !c.Encrypts(f) || slices.Contains(c.Frozen.Except, f.Name) {
			continue
		}
		if value, err := f.Decode(x.cell(f).Shown()); err == nil && value != nil {
			values[f.Name] = value
		}
	}
}

// wasMerged reports whether the record has concurrent writes, or writes from more than one log.
func (x *reader) wasMerged() bool {
	var first *crdt.LogID
	for _, cell := range x.record.Cells {
		for i := range cell.Writes {
			log := &cell.Writes[i].Dot.Log
			if i > 0 || first != nil && *log != *first {
				return true
			}
			first = log
		}
	}
	return false
}

// dependsOnPast reports whether repeats, disputes or fees may make a record's reading depend on its superseded writes.
func (e *Engine) dependsOnPast(r *crdt.Record) bool {
	for _, cell := range r.Cells {
		if len(cell.Writes) > 1 {
			return true
		}
	}
	c, known := e.cfg.Pack.Collection(r.Collection)
	return known && (c.Frozen != nil || c.Fee != nil && !feebook.IsPlain(c, r)) || mayHaveRepeats(r)
}

// completeNumber adds to a save that chooses a record's consecutive number the date and the series that came with it.
func (w *writer) completeNumber(c *schema.Collection, t *touched, values map[string]any) error {
	if c.Numbering == nil || values[c.Numbering.Number] == nil || !t.before.Shown() {
		return nil
	}
	x := w.engine.reader(w.tx, t.record, w.now)
	for name, value := range x.merged().GivenWith(values[c.Numbering.Number]) {
		if _, said := values[name]; !said {
			values[name] = value
		}
	}
	return x.err
}

// addPremises adds to a save the values on which it rests, and returns their fields: the amount when a fee is paid, and
// the holder when work is completed, or started in the form. They are written even if they are unchanged, so that they
// conflict with what another machine has entered meanwhile.
func addPremises(c *schema.Collection, t *touched, values map[string]any) (premises []string) {
	before := t.before.Values
	if c.Fee != nil && before[c.Fee.Paid] == nil && values[c.Fee.Paid] != nil {
		premises = append(premises, c.Fee.Amount)
	}
	if len(c.Moves) > 0 && c.Completed(values) && !c.Completed(before) || startsInForm(c, before, values) {
		premises = append(premises, c.AssignedField)
	}
	for _, name := range premises {
		if _, given := values[name]; !given && before[name] != nil && !slices.Contains(t.before.Conflicts, name) {
			values[name] = before[name]
		}
	}
	return append(premises, premisesOfNumber(c.Numbering, t, values)...)
}

// startsInForm reports whether a save starts work that needs a holder, without adding a step. A register whose
// deadlines come from procedures needs no holder, since its form and its imports start work without one.
func startsInForm(c *schema.Collection, before, values map[string]any) bool {
	was, _ := before[c.StatusField].(string)
	starts := func(m *schema.Move) bool {
		return m.Takes && m.To == values[c.StatusField] && m.To != was && slices.Contains(m.From, was)
	}
	if c.Clock != nil || !slices.ContainsFunc(c.Moves, starts) {
		return false
	}
	steps, kept := c.Kept(schema.KeeperSteps)
	return kept && values[steps.Name] == nil
}

// premisesOfNumber does the same for a new consecutive number, so that it can't get the series or the date of another
// machine's number. It adds no date, which could hide a correction that was made meanwhile.
func premisesOfNumber(n *schema.Numbering, t *touched, values map[string]any) []string {
	if n == nil || !t.before.Shown() || values[n.Number] == nil || values[n.Number] == t.before.Values[n.Number] {
		return nil
	}
	if _, given := values[n.Series]; !given && t.before.Values[n.Series] == nil {
		values[n.Series] = nil
	}
	if n.Waits == "" { // An incoming document has its date before its number.
		return []string{n.Series}
	}
	return []string{n.Series, n.Date}
}
