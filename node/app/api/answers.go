package api

import (
	"slices"

	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// feeFields names the fields of a collection that hold a dossier's fee.
type feeFields struct {
	Amount    string `json:"amount" doc:"The field with the fee, in đồng."`
	Paid      string `json:"paid" doc:"When it was paid."`
	Officer   string `json:"officer" doc:"Who took it."`
	Receipt   string `json:"receipt" doc:"Empty, as the next ones, where there is no such field."`
	Exemption string `json:"exemption" doc:"The field with the reason for waiving it."`
	Copies    string `json:"copies" doc:"The field with the number of copies."`
	Pages     string `json:"pages" doc:"The field with the number of pages."`
}

type answersLayout struct {
	Lines      string                   `json:"lines" doc:"The list field that repeats the answers as text."`
	Procedures map[string]questionnaire `json:"procedures" doc:"By the procedure's code."`
}

type questionnaire struct {
	Applicant list[applicantRole] `json:"applicant" doc:"Who the applicant may be, the likeliest first."`
	Questions list[fieldQuestion] `json:"questions" doc:"What the procedure asks, in order."`
}

type fieldQuestion struct {
	ID       string `json:"id" doc:"Its name among the procedure's asks."`
	Field    string `json:"field" doc:"The field that holds the answer."`
	Label    string `json:"label" doc:"In Vietnamese."`
	Required bool   `json:"required" doc:"It has to be answered."`
	Formerly string `json:"formerly,omitempty" doc:"An earlier label, which stored lines may have."`
	Stored   string `json:"stored,omitempty" doc:"The label that its line has, if that is another."`
}

type applicantRole struct {
	Label  label  `json:"label" doc:"Its name for people."`
	Name   string `json:"name" doc:"The field with this person's name."`
	Number string `json:"number" doc:"The field with this person's identity number."`
	Born   string `json:"born" doc:"The field with this person's date of birth."`
	Sex    string `json:"sex" enum:",female,male" doc:"This person's sex, if the role implies it."`
}

func answersLayoutOf(p *schema.Pack, c *schema.Collection) *answersLayout {
	if c.Answers == nil {
		return nil
	}
	layout := &answersLayout{Lines: c.Answers.Lines, Procedures: map[string]questionnaire{}}
	for code, procedure := range c.Answers.Procedures {
		var out questionnaire
		for _, id := range procedure.Applicant {
			r := c.Answers.Roles[id]
			out.Applicant = append(out.Applicant, applicantRole{labelOf(r.Label), r.Name, r.Number, r.Born, r.Sex})
		}
		for _, q := range procedure.Questions {
			out.Questions = append(out.Questions, fieldQuestion{q.ID, q.Field, q.Label, q.Required, q.Formerly, ""})
		}
		layout.Procedures[code] = out
	}
	for _, code := range p.Successors.Procedures.Successors() {
		asked, inherited := p.Successors.AsAsked(c, map[string]any{c.Clock.Procedure: code})
		if !inherited {
			continue
		}
		out := layout.Procedures[fields.Text(c.Clock.Procedure).Get(asked)]
		out.Questions = slices.Clone(out.Questions)
		for i, q := range out.Questions {
			f, _ := c.Field(q.Field)
			out.Questions[i].Stored = f.Label.VI
		}
		layout.Procedures[code] = out
	}
	return layout
}
