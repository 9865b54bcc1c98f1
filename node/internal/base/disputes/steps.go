package disputes

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/schema"
)

// step is what decides whether a line of a record's steps excludes another. Package steplog writes the lines.
type step struct {
	Move    string
	To      string // the officer to whom it gave the record
	Back    bool
	Settles bool
}

func (r Record) stepsField() string { return r.keptField(schema.KeeperSteps) }

func (r Record) keptField(keeper string) string {
	if f, ok := r.Collection.Kept(keeper); ok {
		return f.Name
	}
	return ""
}

// courseFields returns the fields that steps write.
func (r Record) courseFields() []string {
	c, work := r.Collection, r.Collection.Working()
	names := []string{
		c.StatusField, c.AssignedField, work.Department, work.First, c.SignatureField(), r.stepsField(),
		r.keptField(schema.KeeperExtensions), c.Slips["papers"], c.Slips["missing"],
	}
	for _, m := range c.Moves {
		names = slices.Concat(names, m.Asks, m.Offers, m.Sets, []string{m.Signs, m.Requests})
		names = slices.AppendSeq(names, maps.Values(m.Holds))
	}
	if c.KPI != nil {
		names = append(names, c.KPI.Resolved, c.KPI.Due, c.KPI.Waits, c.KPI.Complete)
	}
	if c.Clock != nil {
		names = append(names, c.Clock.Term, c.Clock.Steps, c.Clock.First)
	}
	if n := c.Numbering; n != nil {
		names = append(names, n.Number, n.Date, n.Asked, n.Series, n.Entered, c.CodeField, work.By)
	}
	names = append(names, r.sealedFields()...)
	slices.Sort(names)
	return slices.DeleteFunc(slices.Compact(names), func(name string) bool {
		f, ok := c.Field(name)
		return !ok || f.IsSet()
	})
}

// coursesClash reports whether two concurrent versions of a record's steps can't both stand: a step of one excludes a
// step of the other, or they have written different values.
func (r Record) coursesClash(a, b crdt.Write) bool {
	name := r.stepsField()
	onlyA, onlyB := r.only(name, a, b), r.only(name, b, a)
	savesA, savesB := savesOf(onlyA), savesOf(onlyB)
	for _, name := range r.courseFields() {
		writes := r.current(name)
		i, j := slices.IndexFunc(writes, savesA.made), slices.IndexFunc(writes, savesB.made)
		if i >= 0 && j >= 0 && r.isDecided(name) && differ(writes[i], writes[j]) {
			return true
		}
	}
	if r.takesCredit(savesA, savesB) || r.takesCredit(savesB, savesA) {
		return true
	}
	if r.isUnreadable(name) {
		return false
	}
	stepsA, stepsB := r.stepsOf(onlyA, b), r.stepsOf(onlyB, a)
	for _, x := range stepsA {
		for _, y := range stepsB {
			if !slices.Contains(stepsB, x) && !slices.Contains(stepsA, y) && r.exclude(x, y) {
				return true
			}
		}
	}
	return false
}

// takesCredit reports whether some saves have given the record its holder, while others have finished it without one.
func (r Record) takesCredit(some, others saves) bool {
	holders := r.current(r.Collection.AssignedField)
	finishes := func(w crdt.Write) bool { return others.made(w) && r.completes(w) }
	return len(holders) == 1 && some.made(holders[0]) && len(holders[0].Over) == 0 &&
		slices.ContainsFunc(r.current(r.Collection.StatusField), finishes)
}

// isDecided reports whether two steps that write different values into a field have decided differently. They haven't
// if the pack merges the values, or if the program only notes a time or an explanation there.
func (r Record) isDecided(name string) bool {
	c := r.Collection
	f, _ := c.Field(name)
	if r.isUnreadable(name) || f.Policy == schema.PolicyMin || f.Policy == schema.PolicyMax {
		return false
	}
	return f.Review() || name == c.StatusField || f.Type != schema.List && slices.ContainsFunc(c.Moves,
		func(m *schema.Move) bool {
			held := slices.Collect(maps.Values(m.Holds))
			return slices.Contains(slices.Concat(m.Asks, m.Offers, held, []string{c.AssignedField}), name)
		})
}

// addedLines returns the line that each of some writes has added to a record's steps.
func (r Record) addedLines(writes []crdt.Write) (lines []string) {
	for _, w := range writes {
		if list := r.list(r.stepsField(), w); len(list) > 0 {
			lines = append(lines, list[len(list)-1])
		}
	}
	return lines
}

// stepsOf returns the steps that some writes have added, and that another version lacks. It has them if it was saved
// later on the same machine, from a page that was out of date.
func (r Record) stepsOf(writes []crdt.Write, other crdt.Write) []step {
	known := r.list(r.stepsField(), other)
	isKnown := func(line string) bool { return slices.Contains(known, line) || isRedated(line) }
	return parseSteps(slices.DeleteFunc(r.addedLines(writes), isKnown))
}

// isRedated reports whether a line's time was corrected. The write that ends with it has added no step.
func isRedated(line string) bool {
	var s struct{ Was int64 }
	return json.Unmarshal([]byte(line), &s) == nil && s.Was != 0
}

// parseSteps returns the steps in some lines, without those that it can't read.
func parseSteps(lines []string) (steps []step) {
	for _, line := range lines {
		var s step
		if json.Unmarshal([]byte(line), &s) == nil {
			steps = append(steps, s)
		}
	}
	return steps
}

// passedOver returns a record's steps from the point where a leader's decision met a step that it excludes, unless
// somebody has since chosen or taken a step back. Such steps have the same number, with which their lines begin.
func (r Record) passedOver() []string {
	if !slices.ContainsFunc(r.Collection.Moves, func(m *schema.Move) bool { return m.Decides != "" }) {
		return nil
	}
	name := r.stepsField()
	heads := r.current(name)
	if len(heads) != 1 || r.isUnreadable(name) {
		return nil
	}
	lines := r.list(name, heads[0])
	for i := 1; i < len(lines); i++ {
		if number, _, _ := strings.Cut(lines[i], ","); !strings.HasPrefix(lines[i-1], number+",") {
			continue
		}
		steps := parseSteps(lines[i-1:])
		if len(steps) < 2 || steps[0] == steps[1] || slices.ContainsFunc(steps, func(s step) bool { return s.Back }) {
			continue
		}
		decides := r.moveOf(steps[0]).Decides != "" || r.moveOf(steps[1]).Decides != ""
		if decides && r.exclude(steps[0], steps[1]) {
			return lines[i-1:]
		}
	}
	return nil
}

// exclude reports whether one machine would have accepted two different steps in neither order. Steps that are at odds
// only by their statuses are left to the status field, which also shows when an older program has settled them.
func (r Record) exclude(a, b step) bool {
	if a.Back || b.Back { // Only the last step can be taken back.
		return true
	}
	x, y := r.moveOf(a), r.moveOf(b)
	if slices.Contains(x.Excludes, y.ID) || slices.Contains(y.Excludes, x.ID) {
		return true
	}
	aPrevents, bPrevents := r.prevents(a, y), r.prevents(b, x)
	return aPrevents && (bPrevents || leadsAway(y, x)) || bPrevents && leadsAway(x, y)
}

// moveOf returns a step's move. A handover needn't have one in the pack.
func (r Record) moveOf(s step) *schema.Move {
	if m, ok := r.Collection.Move(s.Move); ok {
		return m
	}
	return &schema.Move{ID: s.Move}
}

// leadsAway reports whether a move ends in a status in which another isn't offered.
func leadsAway(first, next *schema.Move) bool {
	return first.To != "" && !slices.Contains(next.From, first.To)
}

// prevents reports whether a step rules out a later move, whatever the status.
func (r Record) prevents(first step, next *schema.Move) bool {
	c, m := r.Collection, r.moveOf(first)
	switch {
	case m.Decides != "" && m.Decides == next.Decides:
		return true
	case c.Clock != nil && m.Clock == schema.ClockExtend && next.Clock == schema.ClockExtend:
		return true
	case first.To != "" && (next.By == schema.ByHolder || c.Completed(map[string]any{c.StatusField: next.To})):
		return true // The work would count for an officer who hasn't done it.
	}
	filled := slices.Concat(m.Asks, m.Sets, []string{m.Requests})
	return slices.ContainsFunc(next.If, func(q schema.Condition) bool {
		return q.Set != nil && !*q.Set && slices.Contains(filled, q.Field)
	})
}
