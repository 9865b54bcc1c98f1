package conflicts

import (
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/schema"
)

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
	endings, reopened := c.ReopeningFields()
	names = append(names, endings, reopened)
	for _, m := range c.Moves {
		names = slices.Concat(names, inputsOf(m), m.Sets, []string{m.Signs, m.Requests})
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

// inputsOf returns the fields that hold what an officer enters with a move.
func inputsOf(m *schema.Move) []string {
	return slices.AppendSeq(slices.Concat(m.Asks, m.Offers), maps.Values(m.Holds))
}

// joinSteps shows the lines of all machines' steps if they agree, as the next step will save them.
func (r Record) joinSteps(f *schema.Field, read crdt.Reading) crdt.Reading {
	if r.isUnreadable(f.Name) || !r.stepsAgree(r.Current(f)) {
		return read
	}
	var lines []string
	for _, w := range r.Current(f) {
		lines = append(lines, r.list(f.Name, w)...)
	}
	lines = steps.Join(lines)
	read.Siblings = slices.Clone(read.Siblings)
	read.Siblings[0].Value = f.Encode(lines[max(0, len(lines)-schema.MaxItems):])
	return read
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
		since := steps.Parse(lines[i-1:])
		if len(since) < 2 || slices.ContainsFunc(since, func(s steps.Step) bool { return s.Back }) {
			continue
		}
		x, y := r.moveOf(since[0]), r.moveOf(since[1])
		if x != y && (x.Decides != "" || y.Decides != "") && r.prevents(x, y) && r.prevents(y, x) {
			return lines[i-1:]
		}
	}
	return nil
}

// moveOf returns a step's move. A handover needn't have one in the pack.
func (r Record) moveOf(s steps.Step) *schema.Move {
	if m, ok := r.Collection.Move(s.Move); ok {
		return m
	}
	return &schema.Move{ID: s.Move}
}
