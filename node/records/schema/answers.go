package schema

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
)

// Answers describes what each procedure asks of a citizen.
//
// Every answer is a field of its own, marked with [Field.Answer], so it merges, exports and is checked like any other.
// Older programs know only the list field Lines, whose items read "question: answer". A save therefore keeps those
// lines in step with the answers ([Collection.CompleteAnswers]), and the answers of a record that has only lines are
// read from them ([Collection.ReadLines]).
type Answers struct {
	Lines      string                   `yaml:"lines"`
	Roles      map[string]ApplicantRole `yaml:"roles"`
	Procedures map[string]Questionnaire `yaml:"procedures"` // by the procedure's code
	Subjects   []string                 `yaml:"subjects"`   // the answers that name whom a record is about
}

// Questionnaire is what one procedure asks.
type Questionnaire struct {
	Applicant []string   `yaml:"applicant"` // the roles that the applicant may have, the likeliest first
	Questions []Question `yaml:"questions"`
}

// Question asks for the value of a field.
type Question struct {
	ID       string `yaml:"id"` // its name in the API's description of the procedure
	Field    string `yaml:"field"`
	Label    string `yaml:"label"` // in Vietnamese; loading fills in the field's label where this is empty
	Required bool   `yaml:"required"`
	Formerly string `yaml:"formerly"` // an earlier label, under which stored lines are still read
}

// ApplicantRole names the answers about somebody who may be the applicant, such as a child's mother. If she is, they
// are taken from what is known of the applicant.
type ApplicantRole struct {
	Label  node.Text `yaml:"label"`
	Name   string    `yaml:"name"`
	Number string    `yaml:"number"`
	Born   string    `yaml:"born"`
	Sex    string    `yaml:"sex"` // "female", "male", or empty for either
}

// Questions returns the questions that a citizen is asked for the administrative procedure of a record.
func (c *Collection) Questions(values map[string]any) []Question {
	if c.Answers == nil {
		return nil
	}
	return c.Answers.Procedures[c.procedureOf(values)].Questions
}

// procedureOf returns the national code of a record's procedure. The portal appends the office's own code to it.
func (c *Collection) procedureOf(values map[string]any) string {
	code, _ := values[c.Clock.Procedure].(string)
	parts := strings.SplitN(code, ".", 3)
	return strings.Join(parts[:min(2, len(parts))], ".")
}

// CompleteAnswers adds to the values of a save what follows for the record's answers. Answers about the applicant
// follow a correction of her name, number or birth. Another procedure clears the answers that it doesn't ask for. The
// lines are written again if an answer or the procedure changes. before is empty for a new record.
func (c *Collection) CompleteAnswers(before, saved map[string]any) {
	if c.Answers == nil {
		return
	}
	c.followApplicant(before, saved)
	after := func() map[string]any {
		values := map[string]any{}
		maps.Copy(values, before)
		maps.Copy(values, saved)
		return values
	}
	changes := func(f *Field) bool {
		if !f.Answer {
			return false
		}
		value, given := saved[f.Name]
		return given && value != before[f.Name]
	}
	was := c.procedureOf(before)
	otherProcedure := was != "" && was != c.procedureOf(after())
	if !otherProcedure && !slices.ContainsFunc(c.Fields, changes) {
		return
	}
	old, lines := c.linesOf(before), c.linesOf(after())
	ownLines := !slices.Equal(old, lines)
	if ownLines { // they answer what the save doesn't answer otherwise
		for name, value := range c.ReadLines(after(), lines) {
			if !changes(c.byName[name]) && value != before[name] {
				saved[name] = value
			}
		}
	} else if otherProcedure {
		lines = c.unreadLines(before, lines)
	}
	if otherProcedure {
		c.clearUnasked(after(), saved)
	}
	switch written := c.WriteLines(after(), lines); {
	case ownLines && !otherProcedure && sameLines(withoutOpen(written), withoutOpen(lines)):
		// They agree with the answers, as those of an exported file do, and stay exactly as they are.
	case len(written) > 0:
		saved[c.Answers.Lines] = written
	default:
		saved[c.Answers.Lines] = nil
	}
}

// followApplicant copies a correction of the applicant's name, number or birth date into the answers about the same
// person, such as a child's mother. before is the stored record, and saved the change, which it extends.
func (c *Collection) followApplicant(before, saved map[string]any) {
	applicant := c.Person
	if before[applicant.Name] == nil {
		return
	}
	for _, id := range c.Answers.Procedures[c.procedureOf(before)].Applicant {
		role := c.Answers.Roles[id]
		if before[role.Name] != before[applicant.Name] {
			continue
		}
		for _, pair := range [][2]string{
			{applicant.Name, role.Name}, {applicant.Number, role.Number},
			{applicant.Born, role.Born}, {c.yearOf(applicant.Born), c.yearOf(role.Born)},
		} {
			from, to := pair[0], pair[1]
			value, given := saved[from]
			own, answered := saved[to]
			corrected := given && value != before[from] && before[to] == before[from]
			if corrected && c.Asked(before, to) && (!answered || own == before[to]) {
				saved[to] = value
			}
		}
	}
}

// clearUnasked empties, in the change saved, the answers that the procedure of the resulting record after doesn't ask
// for. If the procedure's questions aren't known, neither is which answers still apply, so all of them stay.
func (c *Collection) clearUnasked(after, saved map[string]any) {
	if len(c.Questions(after)) == 0 {
		return
	}
	for _, f := range c.Fields {
		if f.Answer && after[f.Name] != nil && !c.Asked(after, f.Name) {
			saved[f.Name] = nil
		}
	}
}

// Asked reports whether a record's procedure asks for a field, or for the date whose year the field holds.
func (c *Collection) Asked(values map[string]any, field string) bool {
	return field != "" && slices.ContainsFunc(c.Questions(values), func(q Question) bool {
		return q.Field == field || c.yearOf(q.Field) == field
	})
}

// yearOf returns the field that holds the year of a date of which only that is known, or "".
func (c *Collection) yearOf(date string) string {
	if f, ok := c.byName[date]; ok {
		return f.Year
	}
	return ""
}

// resolveAnswers gives each question a label.
func (c *Collection) resolveAnswers() {
	if c.Answers == nil {
		return
	}
	for _, procedure := range c.Answers.Procedures {
		for i, q := range procedure.Questions {
			if f, ok := c.byName[q.Field]; ok {
				procedure.Questions[i].Label = cmp.Or(q.Label, f.Label.VI)
			}
		}
	}
}

func (v *verifier) answers(key string, c *Collection, fields map[string]*Field) {
	a := c.Answers
	for i, f := range c.Fields {
		if f == nil {
			continue
		}
		at := fmt.Sprintf("%s.fields[%d]", key, i)
		v.optional(fields, f.Year, at+".year", Integer)
		v.want(f.Year == "" || f.Type == Date, at+".year", "only a date has a year beside it; delete this key")
		v.want(!f.Answer || a != nil && slices.Contains([]Type{Text, Code, Date, Integer}, f.Type), at+".answer",
			"an answer is a text, code, date or integer of a register that has the key answers")
		v.want(!f.Answer || !slices.Contains(slices.Concat(c.Centre, c.Database), f.Name), at+".answer",
			"an answer is personal data; take the field out of centre and database")
	}
	if a == nil {
		return
	}
	key += ".answers"
	v.want(c.Person != nil && c.Clock != nil && c.Clock.Procedure != "", key, "answers need person and clock.procedure")
	v.named(fields, a.Lines, key+".lines", List)
	for i, name := range a.Subjects {
		v.named(fields, name, fmt.Sprintf("%s.subjects[%d]", key, i), Text)
	}
	for id, role := range a.Roles {
		at := key + ".roles." + id
		v.label(role.Label, at+".label")
		v.named(fields, role.Name, at+".name", Text)
		v.optional(fields, role.Number, at+".number", Text)
		v.optional(fields, role.Born, at+".born", Date)
		v.want(slices.Contains([]string{"", "female", "male"}, role.Sex), at+".sex", "want female, male or nothing")
	}
	for code, procedure := range a.Procedures {
		at := key + ".procedures." + code
		for _, id := range procedure.Applicant {
			_, known := a.Roles[id]
			v.want(known, at+".applicant", "no role is called %q; add it under roles", id)
		}
		for i, q := range procedure.Questions {
			f := fields[q.Field]
			v.want(f != nil && f.Answer, fmt.Sprintf("%s.questions[%d].field", at, i),
				"want a field with answer: true, not %q", q.Field)
		}
	}
}
