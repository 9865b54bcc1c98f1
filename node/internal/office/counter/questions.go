package counter

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/infer"
	"github.com/vungxa/vungxa/node/infer/ask"
	"github.com/vungxa/vungxa/node/internal/base/jsontype"
	"github.com/vungxa/vungxa/node/internal/office/suggestions"
	"github.com/vungxa/vungxa/node/reception"
	"github.com/vungxa/vungxa/node/registers"
	"github.com/vungxa/vungxa/node/schema"
)

// Reading is one interpretation of the search bar's text as a question. It asks either for a Figure, split as By and
// Key say, or for the records of a Collection that match the filters from Equal to To.
type Reading struct {
	Suggested suggestions.Sureness `json:"suggested" doc:"Its reason says how it was understood."`
	Sure      bool                 `json:"sure" doc:"It is the only reading, and uses every word."`
	Total     *int                 `json:"total,omitempty" doc:"Of a list."`

	Collection string         `json:"collection,omitempty" doc:"Of a list."`
	Equal      map[string]any `json:"equal,omitempty" doc:"Values by field."`
	Open       bool           `json:"open,omitempty"`
	Overdue    bool           `json:"overdue,omitempty"`
	Mine       bool           `json:"mine,omitempty"`
	Text       string         `json:"text,omitempty"`
	Dated      string         `json:"dated,omitempty" doc:"The field that lies in the period."`
	From       string         `json:"from,omitempty" doc:"The period's first day."`
	To         string         `json:"to,omitempty" doc:"Its last."`

	Figure string `json:"figure,omitempty"`
	By     string `json:"by,omitempty"`
	Key    string `json:"key,omitempty"`
}

// readings returns the interpretations of the search bar's text as a question. It omits a text search that finds
// nothing, since those words weren't a question.
func (h Handlers) readings(ctx context.Context, words string) (all jsontype.List[Reading], err error) {
	if on, err := infer.Ask.On(h.Engine); !on || err != nil {
		return nil, err
	}
	office := ask.Office{Pack: h.Pack(), Now: h.Now(), Procedure: h.Desk().Named}
	for _, got := range office.Read(words) {
		q := got.Value
		r := Reading{
			Suggested: *suggestions.SurenessOf(&got), Sure: got.Score >= ask.Sure, Figure: q.Figure, By: q.By, Key: q.Key,
			Collection: q.Collection, Equal: q.Equal, Open: q.Open, Overdue: q.Overdue, Mine: q.Mine, Text: q.Text, Dated: q.Dated,
		}
		if q.Period != nil {
			r.From, r.To = q.Period.From.String(), q.Period.To.String()
		}
		if q.Figure == "" {
			if r.Total, err = h.countOf(ctx, q); err != nil {
				return nil, err
			}
		}
		empty := r.Total != nil && *r.Total == 0 && q.Text != "" && !q.Open && !q.Overdue && q.Period == nil && q.Equal == nil
		if !empty && (q.Figure == "" || slices.Contains(h.Rights(ctx), schema.Figures)) {
			all = append(all, r)
		}
	}
	return all, nil
}

// countOf counts the records that match an interpreted question. It returns nil while an index is being built.
func (h Handlers) countOf(ctx context.Context, r ask.Reading) (_ *int, err error) {
	c, _ := h.Pack().Collection(r.Collection)
	q := engine.Query{Collection: c.ID, Text: r.Text, Open: r.Open, Overdue: r.Overdue, Limit: 1}
	for field, value := range r.Equal {
		asked := engine.Filter{Field: field, Op: engine.Equal, Value: value}
		q.Filters = append(q.Filters, reception.WithFormerCodes(c, asked))
	}
	if f, dated := c.Field(r.Dated); dated {
		var from, to any = r.Period.From.String(), r.Period.To.String()
		if zone := h.Pack().Zone(); f.Type == schema.Datetime {
			from, to = r.Period.From.Start(zone).UnixMilli(), (r.Period.To+1).Start(zone).UnixMilli()-1
		}
		q.Filters = append(q.Filters, engine.Filter{Field: f.Name, Op: engine.From, Value: from}, engine.Filter{Field: f.Name, Op: engine.To, Value: to})
	}
	if r.Mine {
		if q.Tags, err = h.Registers(ctx).Tags(registers.Mine); err != nil {
			return nil, err
		}
	}
	page, err := h.Engine.Search(ctx, q.WithPredecessors(h.Pack()))
	if node.CodeOf(err) == node.Unavailable {
		return nil, nil
	}
	return &page.Total, err
}
