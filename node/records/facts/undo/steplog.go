// Package undo keeps the steps that officers took with a record, and works out how to take the last one back.
//
// A step is a move of the pack that somebody made, or a change of the holder or the first deadline in a form. The
// record keeps its steps in the list field with kept_by: steps, one line of JSON each, so they sync with it and outlive
// the compaction of old log entries. The lines say who did what and why. They don't hold the values that a step
// replaced: [Last] reads those from the record's history, which also lets an officer take back a change of status that
// was made in the form or by an older program.
//
// Nothing is ever removed by taking a step back. It is a new save that restores the earlier values and adds a line
// with the reason.
package undo

import (
	"cmp"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// MaxNote is the greatest length of a step's note, in characters.
const MaxNote = 500

// Assign is the Move of a step that only gave the record to an officer. A register needn't have such a move.
const Assign = steps.Assign

// Label returns the name of a step's move, or of what was done without one.
func Label(c *schema.Collection, s steps.Step) node.Text {
	switch m, ok := c.Move(s.Move); {
	case s.Settles:
		return node.Text{VI: "Chọn quyết định được giữ", EN: "Choose which decision stands"}
	case s.Move == steps.CorrectHolder:
		return node.Text{VI: "Sửa người đã xử lý", EN: "Correct who did the work"}
	case s.Move == steps.CorrectDeadline:
		return node.Text{VI: "Sửa hạn ban đầu", EN: "Correct the first deadline"}
	case s.Move == Assign && s.Edit && s.To == "":
		return node.Text{VI: "Bỏ phân công", EN: "Remove the assignment"}
	case s.Handover != "" && s.Move == Assign:
		return node.Text{VI: "Bàn giao", EN: "Hand over"}
	case ok && m.Assigns || !ok && s.Move == Assign:
		return node.Text{VI: "Phân công", EN: "Assign"} // Its own label is only the beginning of a sentence.
	case ok:
		return m.Label
	}
	return node.Text{VI: "Chuyển trạng thái", EN: "Change of status"}
}

// lines returns a record's lines in order. Machines that took steps while apart left a list each, and these are joined.
func lines(f *schema.Field, v *engine.View) (all []string) {
	for _, sibling := range v.Cells[f.Name].Siblings {
		list, _ := sibling.Value.([]string)
		all = append(all, list...)
	}
	return steps.Join(all)
}

// Standing returns the steps that were taken and not taken back, oldest first. A step that several machines took
// counts once. The view must have its cells.
func Standing(c *schema.Collection, v *engine.View) []steps.Step {
	f, ok := c.Kept(schema.KeeperSteps)
	if !ok {
		return nil
	}
	order, repeats := steps.Parse(v.Timeline.Order), steps.Parse(slices.Collect(maps.Values(v.Timeline.Repeated)))
	inOrder := func(s steps.Step) bool { return slices.ContainsFunc(order, s.Is) }
	isRepeat := func(s steps.Step) bool { return slices.ContainsFunc(repeats, s.Is) }
	standing := slices.DeleteFunc(steps.Standing(lines(f, v), inOrder), isRepeat)
	slices.SortStableFunc(standing, func(a, b steps.Step) int {
		return cmp.Compare(slices.IndexFunc(order, a.Is), slices.IndexFunc(order, b.Is))
	})
	return standing
}

// Append adds a step to a change of the record, and numbers it. Beyond schema.MaxItems the oldest line gives way.
func Append(c *schema.Collection, v *engine.View, change map[string]any, step steps.Step) error {
	f, ok := c.Kept(schema.KeeperSteps)
	if !ok || f.Type != schema.List {
		return nil
	}
	if early := v.CreatedMS - step.AtMS; step.From != "" && early > 0 && early < facts.SlackMS {
		step.AtMS = v.CreatedMS // The clock is behind, and the earlier holder would be rid of her delay.
	}
	if note := []rune(step.Note); len(note) > MaxNote {
		step.Note = string(note[:MaxNote-1]) + "…"
	}
	all := steps.Appended(lines(f, v), step)
	change[f.Name] = all[max(0, len(all)-schema.MaxItems):]
	return nil
}

// Settle adds the line of a choice between disputed steps to a change, which holds the lines that are to stand. The
// others leave the list, and stay in the record's history.
func Settle(c *schema.Collection, v *engine.View, change map[string]any, officer string, atMS int64) error {
	f, ok := c.Kept(schema.KeeperSteps)
	if !ok {
		return nil
	}
	kept := *v
	kept.Cells = map[string]engine.CellView{f.Name: {Siblings: []engine.Sibling{{Value: change[f.Name]}}}}
	return Append(c, &kept, change, steps.Step{AtMS: atMS, Officer: officer, Back: true, Settles: true})
}

// OfSave returns the line that a save added, if any.
func OfSave(c *schema.Collection, save engine.Saved) (steps.Step, bool) {
	f, ok := c.Kept(schema.KeeperSteps)
	for _, wrote := range save.Wrote {
		if list, _ := wrote.Value.([]string); ok && wrote.Field == f.Name && len(list) > 0 && !onlyRedates(c, wrote) {
			return steps.ParseLine(list[len(list)-1])
		}
	}
	return steps.Step{}, false
}

// OfChange returns the line that [Append] has added to a change, if any.
func OfChange(c *schema.Collection, change map[string]any) (steps.Step, bool) {
	if f, ok := c.Kept(schema.KeeperSteps); ok {
		if list := fields.List(f.Name).Get(change); len(list) > 0 {
			return steps.ParseLine(list[len(list)-1])
		}
	}
	return steps.Step{}, false
}
