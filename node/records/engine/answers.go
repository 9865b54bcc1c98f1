package engine

import (
	"bytes"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/schema"
)

// readAnswers completes a record's answers from the lines that older programs write instead; see [schema.Answers].
// A line counts where its field was never written, and where an older program has corrected it since.
func (x *reader) readAnswers(c *schema.Collection, values map[string]any) {
	if c.Answers == nil || values[c.Answers.Lines] == nil {
		return
	}
	field, _ := c.Field(c.Answers.Lines)
	versions := x.cell(field).Siblings
	var all []string
	for _, version := range slices.Backward(versions) { // the one that is shown comes last, and wins
		lines, _ := x.valueOf(field, version.Write).([]string)
		all = append(slices.Clone(lines), all...)
		for name, value := range c.ReadLines(values, lines) {
			f, _ := c.Field(name)
			if _, written := x.record.Cells[f.ID]; !written || value != values[name] && x.corrects(c, version, f) {
				values[name] = value
			}
		}
	}
	if len(versions) > 1 { // each has only what one of the officers knew
		if lines := c.WriteLines(values, all); len(lines) > 0 {
			values[field.Name] = lines
		}
	}
}

// corrects reports whether lines, a write to the "question: answer" list, overrides an answer's own field: it is newer,
// and comes from a save that wrote no answer fields, as an older program's does.
func (x *reader) corrects(c *schema.Collection, lines crdt.Sibling, answer *schema.Field) bool {
	sameSave := func(w crdt.Write) bool { return w.Pos() == lines.Pos() }
	for _, f := range c.Fields {
		if f.Answer && slices.ContainsFunc(x.record.Cells[f.ID].Writes, sameSave) {
			return false
		}
	}
	newer := func(s crdt.Sibling) bool { return s.Time.At >= lines.Time.At }
	return !slices.ContainsFunc(x.cell(answer).Siblings, newer)
}

// completeAnswers adds to a save's values the changes that they imply for the citizen's answers; see
// [schema.Collection.CompleteAnswers].
func completeAnswers(c *schema.Collection, t *touched, values map[string]any) {
	if c.Answers == nil {
		return
	}
	before := t.before.Values
	c.CompleteAnswers(before, values)
	_, writesLines := values[c.Answers.Lines]
	for _, f := range c.Fields {
		if !f.Answer || before[f.Name] == nil {
			continue
		}
		value, given := values[f.Name]
		writes, shown := t.record.Cells[f.ID].Writes, f.Encode(before[f.Name])
		stored := slices.ContainsFunc(writes, func(w crdt.Write) bool { return bytes.Equal(w.Value, shown) })
		switch {
		case len(writes) == 0 && value == before[f.Name]:
			delete(values, f.Name) // the lines hold it, so repeating it changes nothing
		case len(writes) > 0 && !stored && !given && writesLines:
			values[f.Name] = before[f.Name] // an older program's correction, which the new lines no longer mark as one
		}
	}
}
