package receptionapi

import (
	"context"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/dossiers/suggestapi"
	"github.com/vungxa/vungxa/node/packs/procedures"
	"github.com/vungxa/vungxa/node/records/schema"
)

func (h Handlers) receptionRoutes() []route.Route {
	return route.Group(route.TagReception, route.Everywhere,
		route.New(route.Get("/procedures/{code}", schema.Read, "procedure",
			"One procedure, with its terms, fees, papers and what has to be asked.").
			With(route.Policy{Impersonal: true}), h.procedure),
		route.New(route.Post("/due", schema.Read, "due", "Until when a dossier is due, and why.").
			With(route.Policy{Impersonal: true}), h.due),
	)
}

// FoundProcedure is an administrative procedure in search results. Field is its field of work.
type FoundProcedure struct {
	Code      string               `json:"code"`
	Name      string               `json:"name"`
	Short     string               `json:"short" doc:"As officers say it; empty: by its name."`
	Field     string               `json:"field"`
	MostUsed  bool                 `json:"most_used"`
	Own       bool                 `json:"own" doc:"The office has its own word of it."`
	Province  bool                 `json:"province" doc:"The province has ruled something of it."`
	Suggested *suggestapi.Sureness `json:"suggested,omitempty" doc:"Present if the machine has guessed it from the words."`
	Replaces  string               `json:"replaces,omitempty" doc:"The old code that was searched for, if this is its successor."`
	Unsure    bool                 `json:"unsure,omitempty" doc:"It may well not be what was meant: don't preselect it."`
}

func (h Handlers) procedures(_ context.Context, _ route.Caller, in *wordsInput) (jsontype.List[FoundProcedure], error) {
	found, err := h.Desk().Procedures(in.Body.Q, in.limit())
	out := jsontype.List[FoundProcedure]{}
	for _, f := range found {
		out = append(out, FoundProcedure{
			f.Code, f.Name, f.Short, f.Field, f.MostUsed, f.Own, f.Province,
			suggestapi.SurenessOf(f.Guess), f.Replaces, f.Unsure,
		})
	}
	return out, err
}

type procedureInput struct {
	Code string `path:"code" maxLength:"64"`
}

type procedureAnswer struct {
	FoundProcedure
	Who        jsontype.List[string]             `json:"who" doc:"Who may ask for it."`
	Term       jsontype.Optional[jsontype.Label] `json:"term" doc:"In words; null where nothing says one: an officer sets the date."`
	OtherTerms jsontype.List[otherTerm]          `json:"other_terms"`
	Fees       jsontype.List[fee]                `json:"fees"`
	Cases      jsontype.List[papersCase]         `json:"cases" doc:"What is handed in, by kind of case; the first is the usual one."`
	Asks       jsontype.List[question]           `json:"asks" doc:"What has to be asked of the citizen beyond their own data."`
	Result     string                            `json:"result"`
	Help       string                            `json:"help"`
	SeenWith   jsontype.List[FoundProcedure]     `json:"seen_with" doc:"What is often asked for together with it."`
	Sources    map[string]string                 `json:"sources" doc:"Where it is from: of a part, or of all the others (default)."`
	ReplacedBy jsontype.Optional[replacementOf]  `json:"replaced_by"`

	TermNote         string `json:"term_note,omitempty" doc:"What the term includes, or from when it counts."`
	PapersIncomplete bool   `json:"papers_incomplete,omitempty" doc:"The source lists more papers than cases has."`
}

type otherTerm struct {
	When string         `json:"when"`
	Term jsontype.Label `json:"term"`
}

type fee struct {
	When   string `json:"when"`
	Amount *int64 `json:"amount" doc:"In đồng; null where it isn't known: see text, or the province sets it."`
	Text   string `json:"text"`
}

type papersCase struct {
	Name   string                       `json:"name" doc:"Empty where there is only one."`
	Papers jsontype.List[requiredPaper] `json:"papers"`
}

type requiredPaper struct {
	Name    string `json:"name"`
	Kind    string `json:"kind" enum:",form,hand_in,show" doc:"form: filled in at the desk; show: looked at and given back; empty: unknown."`
	Copies  int    `json:"copies"`
	Note    string `json:"note"`
	IfKnown bool   `json:"known_if_online" doc:"Needn't be brought where a connected register has it."`

	Optional bool `json:"optional,omitempty" doc:"Needed only in the case that the note describes."`
}

type question struct {
	Name     string `json:"name"`
	Label    string `json:"label"`
	Type     string `json:"type" enum:"text,date,code,number"`
	Required bool   `json:"required"`
}

type replacementOf struct {
	Code string `json:"code"`
	From string `json:"from" doc:"The day, as 2026-11-23; empty if it isn't known."`
}

func (h Handlers) procedure(_ context.Context, _ route.Caller, in *procedureInput) (procedureAnswer, error) {
	p, err := h.Desk().Procedure(in.Code)
	if err != nil {
		return procedureAnswer{}, err
	}
	if p == nil {
		return procedureAnswer{}, node.Errorf(node.NotFound, "Không có thủ tục mang mã này.",
			"there is no procedure of this code")
	}
	out := procedureAnswer{FoundProcedure: foundOf(p), Who: p.Who, Result: p.Result, Help: p.Help, Sources: p.Source}
	out.PapersIncomplete = p.PapersIncomplete
	if p.Term != nil {
		usual, err := p.Term.Due()
		if err != nil {
			return procedureAnswer{}, err
		}
		words := jsontype.Label(usual.Text())
		out.Term.Value, out.TermNote = &words, p.Term.Note
		for _, o := range p.Term.If {
			out.OtherTerms = append(out.OtherTerms, otherTerm{o.When, jsontype.Label(deadline.Term{Amount: o.Amount, Unit: o.Unit}.Text())})
		}
	}
	for _, f := range p.Fees {
		out.Fees = append(out.Fees, fee{f.When, f.Amount, f.Text})
	}
	for _, c := range p.Cases {
		out.Cases = append(out.Cases, caseOf(c))
	}
	for _, a := range p.Asks {
		out.Asks = append(out.Asks, question(a))
	}
	if p.Replaced != nil {
		out.ReplacedBy.Value = &replacementOf{p.Replaced.Code, p.Replaced.From}
	}
	for _, code := range p.SeenWith {
		other, err := h.Desk().Procedure(code)
		if err == nil && other != nil && other.Replaced != nil {
			other, err = h.Desk().Procedure(other.Replaced.Code)
		}
		if err != nil {
			return procedureAnswer{}, err
		}
		if other != nil {
			out.SeenWith = append(out.SeenWith, foundOf(other))
		}
	}
	return out, nil
}

func foundOf(p *procedures.Procedure) FoundProcedure {
	return FoundProcedure{Code: p.Code, Name: p.Name, Short: p.Short, Field: p.Field, MostUsed: p.MostUsed, Own: p.Own, Province: p.Province}
}

func caseOf(c procedures.Case) papersCase {
	out := papersCase{Name: c.Name}
	for _, p := range c.Papers {
		out.Papers = append(out.Papers, requiredPaper(p))
	}
	return out
}

type dueInput struct {
	Body struct {
		Procedure   string `json:"procedure" maxLength:"64"`
		ReceivedMS  int64  `json:"received_ms,omitempty" doc:"Now, if absent."`
		Term        *int   `json:"term,omitempty" doc:"Which of the procedure's other_terms, from 0; absent: the usual one."`
		ElsewhereMS int64  `json:"elsewhere_ms,omitempty" doc:"When it came to the competent office, where reception was at another one."`
	}
}

type dueAnswer struct {
	DueMS       *int64                            `json:"due_ms" doc:"null: nothing says a term, and an officer sets the date."`
	Provisional bool                              `json:"provisional" doc:"The days off of a year that it counts aren't known yet."`
	Steps       jsontype.List[jsontype.Label]     `json:"steps" doc:"Why it is this date."`
	Term        jsontype.Optional[jsontype.Label] `json:"term"`
	Values      map[string]any                    `json:"values" doc:"What a dossier keeps of it: add them to the values that are saved."`
}

func (h Handlers) due(_ context.Context, _ route.Caller, in *dueInput) (dueAnswer, error) {
	b := in.Body
	d, err := h.Desk().Due(reception.Ask{
		Procedure: b.Procedure, Other: b.Term,
		Received: route.Moment(b.ReceivedMS), Elsewhere: route.Moment(b.ElsewhereMS),
	})
	if err != nil {
		return dueAnswer{}, err
	}
	out := dueAnswer{Provisional: d.Provisional, Values: map[string]any{}}
	for _, step := range d.Steps {
		out.Steps = append(out.Steps, jsontype.Label(step.Says))
	}
	if d.Term != nil {
		ms, words := d.At.UnixMilli(), jsontype.Label(d.Term.Text())
		out.DueMS, out.Term.Value = &ms, &words
	}
	if c, ok := h.Pack().Collection("dossiers"); ok {
		for name, value := range d.Values(c) {
			f, _ := c.Field(name)
			out.Values[name] = f.Present(value)
		}
	}
	return out, nil
}

// PersonAnswer is a person who has been here before.
type PersonAnswer struct {
	Name    string     `json:"name"`
	Number  string     `json:"number"`
	Phone   string     `json:"phone"`
	Address string     `json:"address"`
	Email   string     `json:"email"`
	Born    string     `json:"born" doc:"As 1996-12-23, or the year alone; empty: unknown."`
	Times   int        `json:"times" doc:"How many records they have here, as far as the search looked."`
	LastMS  int64      `json:"last_ms"`
	Last    recordName `json:"last"`
}

type recordName struct {
	Collection string `json:"collection"`
	ID         string `json:"id"`
	Title      string `json:"title" doc:"What it was about."`
}

func (h Handlers) people(ctx context.Context, _ route.Caller, in *wordsInput) (jsontype.List[PersonAnswer], error) {
	found, err := h.Desk().People(ctx, in.Body.Q, in.limit())
	out := jsontype.List[PersonAnswer]{}
	for _, p := range found {
		out = append(out, PersonAnswer{
			p.Name, p.Number, p.Phone, p.Address, p.Email, p.Born, p.Times, p.Last.CreatedMS,
			recordName{p.Last.Collection, p.Last.ID.String(), h.About(p.Last)},
		})
	}
	return out, err
}
