// Package suggestapi serves what the local models suggest: accents, the sorting of a petition, the chance of a delay,
// and the fields of a paper. It saves nothing. The packages of ml have the models.
package suggestapi

import (
	"cmp"
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/ml"
	"github.com/vungxa/vungxa/node/ml/lateness"
	"github.com/vungxa/vungxa/node/ml/ocr"
	"github.com/vungxa/vungxa/node/ml/suggest"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Handlers has what the routes of suggestions need.
type Handlers struct {
	*workspace.Workspace
	// Unfiltered trains the model of delays, which all officers share.
	Unfiltered suggest.Records
	// Delays keeps the trained model of delays between requests.
	Delays *suggest.Delays
}

// Routes returns the routes of suggestions.
func (h Handlers) Routes() []route.Route {
	op := route.Post("/suggestions/paper", schema.Write, "read-paper",
		"A person and a procedure from a text or a picture. Nothing is saved.")
	op.MaxFileBytes, op.Slow = ocr.MaxBytes, true
	return route.Group(route.TagSuggestions, route.Everywhere,
		route.New(route.Post("/suggestions/accents", schema.Read, "suggest-accents",
			"Accents for a text that has none. Nothing is saved.").
			With(route.Policy{Impersonal: true}), h.suggestAccents),
		route.New(route.Post("/suggestions/petition", schema.Read, "suggest-sorting",
			"How a petition would be sorted, and who has reported the same. Nothing is saved."), h.suggestSorting),
		route.New(route.Post("/suggestions/late", schema.Read, "suggest-delays",
			"The chance of open records of being late."), h.suggestDelays),
		route.New(op, h.readPaper),
	)
}

type sortingInput struct {
	Body struct {
		ID     string            `json:"id,omitempty" maxLength:"64" doc:"Of the petition, once it is saved."`
		Values map[string]string `json:"values" doc:"Its text, and if known its place, hamlet and topic, by field."`
	}
}

type sortingAnswer struct {
	Fields    jsontype.List[suggestedField] `json:"fields" doc:"Topic, department, and whether it is urgent."`
	Elsewhere jsontype.Optional[Sureness]   `json:"elsewhere" doc:"Instead of a department: the commune may not be competent."`
	Earlier   jsontype.List[workspace.Task] `json:"earlier" doc:"The newest petitions about the same matter."`
	People    int                           `json:"people" doc:"Who have reported it; each anonymous petition counts."`
}

type suggestedField struct {
	Field     string   `json:"field"`
	Value     any      `json:"value"`
	Suggested Sureness `json:"suggested"`
}

func (h Handlers) suggestSorting(ctx context.Context, _ route.Caller, in *sortingInput) (sortingAnswer, error) {
	c, err := route.Collection(h.Pack(), suggest.Petitions)
	if err = cmp.Or(err, ml.Petition.Require(h.Records)); err != nil {
		return sortingAnswer{}, err
	}
	var self crdt.RecordID
	if in.Body.ID != "" {
		if self, err = route.RecordID(in.Body.ID); err != nil {
			return sortingAnswer{}, err
		}
	}
	values := map[string]any{}
	for name, typed := range in.Body.Values {
		values[name] = typed
	}
	got, err := suggest.Sort(ctx, h.Records, h.Pack(), c, self, values, h.Now())
	if err != nil {
		return sortingAnswer{}, err
	}
	out := sortingAnswer{People: got.People, Fields: jsontype.List[suggestedField]{{c.Working().Kind, got.Topic.Value, *SurenessOf(&got.Topic)}}}
	if got.Elsewhere() {
		out.Elsewhere.Value = SurenessOf(&got.Unit)
	} else {
		out.Fields = append(out.Fields, suggestedField{c.Working().Department, got.Unit.Value, *SurenessOf(&got.Unit)})
	}
	out.Fields = append(out.Fields, suggestedField{suggest.Urgent, got.Urgent.Value, *SurenessOf(&got.Urgent)})
	for _, v := range got.Earlier[:min(5, len(got.Earlier))] {
		out.Earlier = append(out.Earlier, h.TaskWords(c, v))
	}
	return out, nil
}

type delaysInput struct {
	Body struct {
		Records []recordRef `json:"records" maxItems:"200" nullable:"false"`
	}
}

type recordRef struct {
	Collection string `json:"collection" maxLength:"48"`
	ID         string `json:"id" maxLength:"64"`
}

type delaysAnswer struct {
	Silent  jsontype.Optional[jsontype.Label] `json:"silent" doc:"Why there are no chances in this office."`
	Chances jsontype.List[delay]              `json:"chances" doc:"Of those records that are open and not overdue yet."`
}

type delay struct {
	ID     string         `json:"id"`
	Level  string         `json:"level" enum:"low,possible,likely"`
	Chance float64        `json:"chance" doc:"From 0 to 1."`
	Why    jsontype.Label `json:"why"`
}

// delayModel returns the model that predicts late dossiers. It learns from all records, whatever the caller may see.
func (h Handlers) delayModel(ctx context.Context) (*lateness.Model, error) {
	if err := ml.Late.Require(h.Records); err != nil {
		return nil, err
	}
	return h.Delays.Model(ctx, h.Unfiltered, h.Pack(), h.Desk().Calendar, h.Now())
}

func (h Handlers) suggestDelays(ctx context.Context, _ route.Caller, in *delaysInput) (delaysAnswer, error) {
	model, err := h.delayModel(ctx)
	if err != nil {
		return delaysAnswer{}, err
	}
	var out delaysAnswer
	if model.Silent != nil {
		out.Silent.Value = new(jsontype.Label(*model.Silent))
		return out, nil
	}
	for _, name := range in.Body.Records {
		c, err := route.Collection(h.Pack(), name.Collection)
		if err != nil {
			return delaysAnswer{}, err
		}
		id, err := route.RecordID(name.ID)
		if err != nil {
			return delaysAnswer{}, err
		}
		v, err := h.Records.Get(ctx, c.ID, id)
		if code := node.CodeOf(err); code == node.NotFound || code == node.Damaged {
			continue
		} else if err != nil {
			return delaysAnswer{}, err
		}
		if chance := model.Chance(c, v.Values, h.Now()); chance != nil {
			out.Chances = append(out.Chances, delay{
				name.ID, string(chance.Value), chance.Score, jsontype.Label(chance.Why),
			})
		}
	}
	return out, nil
}

// ByRisk sorts records by their probability of being late. Those without an estimate come last, in their order.
func (h Handlers) ByRisk(ctx context.Context, views []*engine.View) error {
	model, err := h.delayModel(ctx)
	if err != nil {
		return err
	}
	chances := map[*engine.View]float64{}
	for _, v := range views {
		c, _ := h.Pack().Collection(v.Collection)
		if chance := model.Chance(c, v.Values, h.Now()); chance != nil {
			chances[v] = 1 + chance.Score
		}
	}
	slices.SortStableFunc(views, func(a, b *engine.View) int { return cmp.Compare(chances[b], chances[a]) })
	return nil
}
