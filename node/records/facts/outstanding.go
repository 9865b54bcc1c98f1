package facts

import (
	"slices"
	"strings"
	"unicode"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Warning is something that an officer has to see before a record goes on.
type Warning struct {
	Title, Text node.Text // as a step's dialog words it; Text may be empty
	Papers      []string  // the missing papers, in place of Text
	Note        node.Text // as a row words it; empty for papers, and for what concerns only one step
}

// Outstanding returns what somebody has to see before a step: a leader's objection, missing papers, unanswered
// questions, an extension that nobody has decided, and a signature that is missing or outdated. step is nil if none is
// chosen yet. No row of a list and no batch takes a record further while a warning has Papers or a Note.
func Outstanding(c *schema.Collection, values map[string]any, step *schema.Move) (all []Warning) {
	if objection, m := Objection(c, values); m != nil {
		all = append(all, Warning{
			Title: node.Textf("%s · %s", "%s · %s", m.Label, objection.Officer),
			Text:  node.Text{VI: objection.Note, EN: objection.Note},
			Note:  node.Textf("%s: %s", "%s: %s", m.Label, objection.Note),
		})
	}
	if papers, _ := values[c.Slips["missing"]].([]string); len(papers) > 0 && !c.Done(values) {
		all = append(all, Warning{Title: node.Text{VI: "Còn thiếu", EN: "Still missing"}, Papers: papers})
	}
	if c.IsFinal(values) {
		return all
	}
	if open := Unanswered(c, values); len(open) > 0 {
		all = append(all, questionsWarning(c, open))
	}
	handsOver := step != nil && c.IsFinal(map[string]any{c.StatusField: step.To})
	for _, request := range c.Pending(values) {
		switch {
		case step != nil && step.Decides == request.Name:
		case asksForExtension(c, request):
			all = append(all, Warning{
				Title: node.Text{VI: "Đề nghị gia hạn chưa được duyệt", EN: "Nobody has decided on the extension"},
				Note:  node.Text{VI: "gia hạn chưa duyệt", EN: "extension undecided"},
			})
		case handsOver:
			all = append(all, Warning{Title: node.Text{
				VI: "Hồ sơ đang chờ ký. Chỉ trả kết quả nếu lãnh đạo đã ký trên giấy.",
				EN: "The dossier awaits a signature. Hand it over only if a leader has signed on paper.",
			}})
		}
	}
	if handsOver {
		for _, flag := range c.SignatureFlags(values) {
			all = append(all, Warning{Title: flag.Message, Text: node.Text{
				VI: "Hãy mở hồ sơ và trình ký lại trước khi trả kết quả.",
				EN: "Open the dossier and submit it again before you hand it over.",
			}})
		}
	}
	return all
}

func asksForExtension(c *schema.Collection, request *schema.Field) bool {
	return slices.ContainsFunc(c.Moves, func(m *schema.Move) bool {
		return m.Requests == request.Name && m.Clock == schema.ClockExtend
	})
}

func questionsWarning(c *schema.Collection, open []schema.Question) Warning {
	// A row has one line, so it names only the first question.
	what := NameQuestions(c, open[:1])
	if len(open) > 1 {
		what = node.Textf("%s và %d mục khác", "%s and %d more", what, len(open)-1)
	}
	return Warning{
		Title: node.Text{VI: "Còn câu hỏi bắt buộc chưa có trả lời", EN: "Required questions are still unanswered"},
		Text:  NameQuestions(c, open),
		Note:  node.Textf("thiếu %s", "lacks %s", what),
	}
}

// NameQuestions returns the labels of some questions' fields, in lower case and separated by semicolons.
func NameQuestions(c *schema.Collection, questions []schema.Question) node.Text {
	var vi, en []string
	for _, q := range questions {
		f, _ := c.Field(q.Field)
		vi, en = append(vi, strings.ToLower(f.Label.VI)), append(en, strings.ToLower(f.Label.EN))
	}
	return node.Text{VI: strings.Join(vi, "; "), EN: strings.Join(en, "; ")}
}

// LeftUnanswered returns the [Unanswered] questions of work that a step in this office has finished, also after its
// hand-over. The figure of completeness counts these. Open work can still be completed, and what has arrived as
// finished was asked about elsewhere.
func LeftUnanswered(c *schema.Collection, values map[string]any) []schema.Question {
	if c.Answers == nil || values[c.Answers.Lines] == nil || !c.Completed(values) {
		return nil
	}
	finishes := func(step steps.Step) bool {
		m, known := c.Move(step.Move)
		return known && c.Completed(map[string]any{c.StatusField: m.To})
	}
	if open := Unanswered(c, values); len(open) > 0 && slices.ContainsFunc(Steps(c, values), finishes) {
		return open
	}
	return nil
}

// UnansweredForm returns what [LeftUnanswered] reads of a register's definition, for the digest of a stored view.
func UnansweredForm(c *schema.Collection) (form []any) {
	if c.Answers == nil {
		return nil
	}
	for _, m := range c.Moves {
		form = append(form, m.ID, m.To)
	}
	return append(form, c.Answers)
}

// Unanswered returns a record's required questions that nobody has answered. A dropped record has none. Nor has one
// without any answers, such as an imported one, whose questions were asked elsewhere. Words or a year answer for a date,
// but other digits that are no date, such as 31/02, don't.
func Unanswered(c *schema.Collection, values map[string]any) (open []schema.Question) {
	if _, dropped := c.Dropped(values); dropped || c.Answers == nil || values[c.Answers.Lines] == nil {
		return nil
	}
	lines, _ := values[c.Answers.Lines].([]string)
	questions := c.Questions(values)
	isEmpty := func(q schema.Question) bool { return q.Required && values[q.Field] == nil }
	if !slices.ContainsFunc(questions, isEmpty) && !slices.ContainsFunc(lines, schema.IsOpenLine) {
		return nil // The figures ask about every dossier, and writing the lines is slow.
	}
	lines = c.WriteLines(values, lines)
	for _, q := range questions {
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
