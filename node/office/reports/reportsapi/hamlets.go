package reportsapi

import (
	"context"

	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/people/hamletquestions"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Replies returns the function by which a desk reads the hamlets' grids, the oldest first. Package reports can't import
// hamletquestions, which depends on it.
func Replies(records fields.Records, pack func() *schema.Pack) func(report string) ([]reports.Replies, error) {
	return func(report string) (all []reports.Replies, err error) {
		if _, asks := pack().Collection(hamletquestions.Collection); !asks {
			return nil, nil
		}
		grids, err := hamletquestions.GridsFor(records, pack(), report)
		for _, grid := range grids {
			for i, q := range grid.Request.Questions {
				r := reports.Replies{Request: grid.Request.ID, Title: grid.Request.Title, Place: q.Place, Unit: q.Unit}
				r.Numbers, r.Answered = map[string]*float64{}, map[string]bool{}
				for _, row := range grid.Rows {
					cell := row.Cells[i]
					r.Numbers[row.Hamlet], r.Answered[row.Hamlet] = cell.Number, cell.Number != nil || cell.Differs
				}
				all = append(all, r)
			}
		}
		return all, err
	}
}

type hamletQuestionsInput struct {
	ID string `path:"id" maxLength:"64"`
}

func (h Handlers) hamletQuestionsRoute() route.Route {
	handle := func(
		ctx context.Context, _ route.Caller, in *hamletQuestionsInput,
	) (jsontype.List[reports.ReportQuestion], error) {
		if err := h.admit(ctx, in.ID); err != nil {
			return nil, err
		}
		return h.desk().HamletQuestions(ctx, in.ID)
	}
	return route.New(route.Get("/reports/{id}/questions", schema.Read, "report-questions",
		"What the hamlets could be asked in order to fill the report's empty cells."), handle)
}
