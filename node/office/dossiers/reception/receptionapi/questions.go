package receptionapi

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/ml"
	"github.com/vungxa/vungxa/node/ml/questions"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/office/dossiers/suggestapi"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/office/people/households/listing"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Reading is one interpretation of the search bar's text as a question. It asks either for a Figure, split as By and
// Key say, or for the records of a Collection that match the filters from Equal to To. A leader's question may also
// get a Page or a Refusal.
type Reading struct {
	Suggested suggestapi.Sureness `json:"suggested" doc:"Its reason says how it was understood."`
	Sure      bool                `json:"sure" doc:"It is the only reading, and uses every word."`
	Total     *int                `json:"total,omitempty" doc:"Of a list or a counted figure, if every word was understood."`

	Collection string         `json:"collection,omitempty" doc:"Of a list."`
	Equal      map[string]any `json:"equal,omitempty" doc:"Values by field."`
	Open       bool           `json:"open,omitempty"`
	Overdue    bool           `json:"overdue,omitempty"`
	Mine       bool           `json:"mine,omitempty"`
	Text       string         `json:"text,omitempty"`
	Dated      string         `json:"dated,omitempty" doc:"The field that lies in the period."`
	From       string         `json:"from,omitempty" doc:"The period's first day. A figure's default is recent."`
	To         string         `json:"to,omitempty" doc:"Its last."`

	Figure string `json:"figure,omitempty"`
	By     string `json:"by,omitempty"`
	Key    string `json:"key,omitempty"`

	Commune string `json:"commune,omitempty" doc:"The code of the commune or, at the centre, the province that was named."`
	Page    string `json:"page,omitempty" doc:"The page that has the answer, such as approvals or ranking."`
	Refusal string `json:"refusal,omitempty" enum:"future,outside,judgement,others,summed,commune,rights" doc:"Why there is no answer."`

	Unused  []string                  `json:"unused,omitempty" doc:"The question's phrases that it doesn't account for."`
	Filters []questions.ReadingFilter `json:"filters,omitempty" doc:"Of a leader's first reading: what she can change."`

	ShortSources []portallists.ShortSource `json:"short_sources,omitempty" doc:"Their lists miss a part of the period."`
}

type questionInput struct{ Body leaderQuestion }

type leaderQuestion struct {
	Q string `json:"q" maxLength:"200" doc:"A question in Vietnamese, with or without accents."`

	Filters map[string]string `json:"filters,omitempty" maxProperties:"20" doc:"Values for the first reading, by name."`
}

// InterpretationAnswer says how a leader's question was understood.
type InterpretationAnswer struct {
	Readings jsontype.List[Reading] `json:"readings" doc:"The likeliest first. Empty: it wasn't understood."`
}

func (h Handlers) question(ctx context.Context, _ route.Caller, in *questionInput) (InterpretationAnswer, error) {
	if err := ml.Ask.Require(h.Records); err != nil {
		return InterpretationAnswer{}, err
	}
	leader, err := h.Leader(ctx)
	if err != nil {
		return InterpretationAnswer{}, err
	}
	readings, err := h.readings(ctx, in.Body, leader)
	return InterpretationAnswer{readings}, err
}

// readings returns the interpretations of the search bar's text as a question. It omits a text search that finds
// nothing, since those words were misread.
func (h Handlers) readings(
	ctx context.Context, in leaderQuestion, leader *questions.Leader,
) (all []Reading, err error) {
	if on, err := ml.Ask.On(h.Records); !on || err != nil {
		return nil, err
	}
	sectors, err := h.Sectors()
	if err != nil {
		return nil, err
	}
	office := questions.Office{Pack: h.Pack(), Now: h.Now(), Sectors: sectors, Leader: leader}
	office.Usual = overview.FindingsPeriod(tally.DayOf(office.Now.In(office.Pack.Zone())))
	if leader == nil || leader.Level != questions.Centre {
		office.Procedure = h.Desk().Named
	}
	for _, got := range office.Read(in.Q) {
		var filters []questions.ReadingFilter
		if len(all) == 0 {
			got, filters = office.Refine(got, in.Filters)
		}
		q := got.Value
		r := Reading{
			Suggested: *suggestapi.SurenessOf(&got), Sure: got.Score >= questions.Sure, Figure: q.Figure, By: q.By, Key: q.Key,
			Collection: q.Collection, Equal: q.Equal, Open: q.Open, Overdue: q.Overdue, Mine: q.Mine, Text: q.Text,
			Dated:   q.Dated,
			Commune: q.Commune, Page: q.Page, Refusal: q.Refusal, Unused: q.Unused, Filters: filters,
		}
		asked := overview.Question{Period: "recent", Commune: q.Commune, By: q.By, Key: q.Key}
		if q.Period != nil {
			r.From, r.To = q.Period.From.String(), q.Period.To.String()
			asked.Period = r.From + ".." + r.To
		}
		var total *int
		switch c, isList := h.Pack().Collection(q.Collection); {
		case isList && !h.Permits(h.Rights(ctx), schema.Read, c),
			q.Figure != "" && !slices.Contains(h.Rights(ctx), schema.Figures):
			continue
		case q.Collection == questions.Households:
			if h.Roll != nil {
				if err := h.countPoor(&r); err != nil {
					return nil, err
				}
				all = append(all, r)
			}
			continue
		case isList:
			total, err = h.countOf(ctx, q)
		case q.Figure != "" && !q.Partial && !q.Compares:
			total, err = h.CountFigure(ctx, q.Figure, asked)
		}
		if err != nil {
			return nil, err
		}
		if !q.Partial {
			r.Total = total
		}
		if total == nil || *total == 0 {
			if early, err := h.PredatesRecords(ctx, q); err != nil {
				return nil, err
			} else if early {
				r.refuseAsUnrecorded()
			}
		}
		if r.Total != nil {
			if r.ShortSources, err = h.shortSources(q, office); err != nil {
				return nil, err
			}
		}
		if q.Text == "" || total == nil || *total > 0 {
			all = append(all, r)
		}
	}
	return all, nil
}

// countPoor answers how many households are poor. It gives no total where a list is missing.
func (h Handlers) countPoor(r *Reading) error {
	roll, err := h.Roll()
	if err != nil {
		return err
	}
	classes := strings.Split(fields.Text(questions.PovertyField).Get(r.Equal), ",")
	n, whole := listing.Count(roll, r.Collection, fields.Text(schema.HamletList).Get(r.Equal),
		[]listing.Condition{{Field: listing.Poverty, Codes: classes}})
	said := node.Textf("chưa rõ, vì chưa đủ danh sách", "unknown, because a list is missing")
	if whole {
		r.Total, said = &n.Found, node.Textf("rà soát %d", "review of %d", roll.Round)
	} else if n.Found > 0 {
		said = node.Textf("rà soát %d: ít nhất %d hộ, vì danh sách chưa đủ hoặc chưa khớp hết",
			"review of %d: at least %d, because the lists are incomplete or not all matched", roll.Round, n.Found)
	}
	r.Suggested.Why.VI += " · " + said.VI
	r.Suggested.Why.EN += " · " + said.EN
	return nil
}

// shortSources returns the sources whose lists fall short of what a reading counts.
func (h Handlers) shortSources(q questions.Reading, office questions.Office) ([]portallists.ShortSource, error) {
	var scopes []string
	if q.Commune != "" {
		for _, code := range h.Pack().Successors.Communes.Members(q.Commune) {
			scopes = append(scopes, "c/"+code)
		}
	}
	reach, err := portallists.ReadReach(h.Unfiltered, h.Pack(), office.Now)
	days := office.Usual
	if c, isList := h.Pack().Collection(q.Collection); isList {
		today := tally.DayOf(office.Now.In(h.Pack().Zone()))
		reach, days = reach.Of(scopes, c), tally.Range{From: today, To: today}
	} else if f, found := h.Pack().Figure(q.Figure); found {
		reach = reach.OfFigures(scopes, f)
	}
	if q.Period != nil {
		days = *q.Period
	}
	return reach.Short(days.From.String(), days.To.String()), err
}

// refuseAsUnrecorded replaces a count of zero, which would claim that nothing happened then.
func (r *Reading) refuseAsUnrecorded() {
	r.Refusal, r.Sure, r.Total = "outside", false, nil
	r.Suggested.Why.VI = "Máy này không có dữ liệu của thời gian đó: " + r.Suggested.Why.VI
	r.Suggested.Why.EN = "This machine has no records from then: " + r.Suggested.Why.EN
}

// countOf counts the records that match an interpreted question. It returns nil while an index is being built.
func (h Handlers) countOf(ctx context.Context, r questions.Reading) (_ *int, err error) {
	c, _ := h.Pack().Collection(r.Collection)
	q := engine.Query{Collection: c.ID, Text: r.Text, Open: r.Open, Overdue: r.Overdue, Limit: 1}
	for field, value := range r.Equal {
		if field == c.StatusField { // Her list will have the records that show this status.
			q.Status = fmt.Sprint(value)
			continue
		}
		asked := engine.Filter{Field: field, Op: engine.Equal, Value: value}
		q.Filters = append(q.Filters, h.Desk().WithFormerCodes(c, asked))
	}
	if f, dated := c.Field(r.Dated); dated {
		var from, to any = r.Period.From.String(), r.Period.To.String()
		if zone := h.Pack().Zone(); f.Type == schema.Datetime {
			from, to = r.Period.From.Start(zone).UnixMilli(), (r.Period.To+1).Start(zone).UnixMilli()-1
		}
		q.Filters = append(q.Filters, engine.Filter{Field: f.Name, Op: engine.From, Value: from}, engine.Filter{Field: f.Name, Op: engine.To, Value: to})
	}
	if r.Mine {
		if q.Tags, err = h.Registers(ctx).Tags(workflow.Mine); err != nil {
			return nil, err
		}
	}
	page, err := h.Records.Search(ctx, q.WithPredecessors(h.Pack()))
	if node.CodeOf(err) == node.Unavailable {
		return nil, nil
	}
	return &page.Total, err
}
