package facts

import (
	"slices"
	"strings"
	"unicode"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/internal/base/facts/steps"
	"github.com/vungxa/vungxa/node/schema"
)

// Outstanding returns what somebody has to see on a record's own page before it goes on: the missing papers, and a note
// each on a leader's objection and on unanswered questions. No row of a list and no batch takes such a record further.
func Outstanding(c *schema.Collection, values map[string]any) (papers []string, notes []node.Text) {
	if !c.Done(values) {
		papers, _ = values[c.Slips["missing"]].([]string)
	}
	if step, m := Objection(c, values); m != nil {
		notes = append(notes, node.Textf("%s: %s", "%s: %s", m.Label, step.Note))
	}
	if c.IsFinal(values) {
		return papers, notes
	}
	// A row has one line, so it names only the first question.
	if open := Unanswered(c, values); len(open) > 0 {
		f, _ := c.Field(open[0].Field)
		what := node.Text{VI: strings.ToLower(f.Label.VI), EN: strings.ToLower(f.Label.EN)}
		if len(open) > 1 {
			what = node.Textf("%s và %d mục khác", "%s and %d more", what, len(open)-1)
		}
		notes = append(notes, node.Textf("thiếu %s", "lacks %s", what))
	}
	return papers, notes
}

// Unanswered returns a record's required questions that nobody has answered. A dropped record has none. Nor has one
// without any answers, such as an imported one, whose questions were asked elsewhere. Words or a year answer for a date,
// but other digits that are no date, such as 31/02, don't.
func Unanswered(c *schema.Collection, values map[string]any) (open []schema.Question) {
	if _, dropped := c.Dropped(values); dropped || c.Answers == nil || values[c.Answers.Lines] == nil {
		return nil
	}
	lines, _ := values[c.Answers.Lines].([]string)
	lines = c.WriteLines(values, lines)
	for _, q := range c.Questions(values) {
		f, _ := c.Field(q.Field)
		lacksDate := q.Required && f.Type == schema.Date && values[f.Name] == nil && values[f.Year] == nil
		isOpen := func(line string) bool {
			answer, found := strings.CutPrefix(line, q.Label+": ")
			isMistyped := len(answer) > len("2006") && !strings.ContainsFunc(answer, unicode.IsLetter)
			return found && (schema.IsOpenLine(line) || lacksDate && isMistyped)
		}
		if slices.ContainsFunc(lines, isOpen) {
			open = append(open, q)
		}
	}
	return open
}

// Objection returns the step with which a leader has turned open work down, and its move, or a nil move. That is a
// decision which asks for her reason. It stands until the status moves on, or she is asked the same again.
func Objection(c *schema.Collection, values map[string]any) (objection steps.Step, move *schema.Move) {
	f, ok := c.Kept(schema.KeeperSteps)
	if !ok || c.Done(values) {
		return objection, nil
	}
	lines, _ := values[f.Name].([]string)
	for _, step := range steps.Standing(lines, nil) {
		switch m, known := c.Move(step.Move); {
		case !known:
		case (m.Approves || m.Decides != "") && len(m.Asks) > 0:
			objection, move = step, m
		case m.To != "", move != nil && m.Requests != "" && m.Requests == move.Decides:
			move = nil
		}
	}
	return objection, move
}
