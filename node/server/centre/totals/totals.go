// Package totals has the routes by which a province previews and approves a report's total for the centre. The rules
// are those of [reports.Totals].
package totals

import (
	"context"
	"fmt"

	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/records/schema"
)

// TotalChoices is what the approving officer decides about a total.
type TotalChoices struct {
	Confirmed []string `json:"confirmed,omitempty" maxItems:"4000" doc:"Keys of long numbers. Left out: as last time."`
}

type showInput struct {
	ID string `path:"id" maxLength:"64"`
}

type previewInput struct {
	ID   string `path:"id" maxLength:"64"`
	Body TotalChoices
}

type approveTotalInput struct {
	ID   string `path:"id" maxLength:"64"`
	Body struct {
		TotalChoices
		Version string `json:"version" maxLength:"64" doc:"Of the preview that the officer checked."`
	}
}

// Service serves a province's totals.
type Service struct{ Totals *reports.Totals }

// Routes returns the feature's routes.
func (s Service) Routes() []route.Route {
	t := s.Totals
	show := func(ctx context.Context, _ route.Caller, in *showInput) (*reports.TotalPreview, error) {
		return t.Preview(ctx, in.ID, nil)
	}
	preview := func(ctx context.Context, _ route.Caller, in *previewInput) (*reports.TotalPreview, error) {
		return t.Preview(ctx, in.ID, in.Body.Confirmed)
	}
	approve := func(ctx context.Context, caller route.Caller, in *approveTotalInput) (*reports.TotalPreview, error) {
		ctx = context.WithoutCancel(ctx) // An approval must reach the audit log even if the browser has gone.
		if err := t.Approve(ctx, caller.Officer.Name, in.ID, in.Body.Version, in.Body.Confirmed); err != nil {
			return nil, err
		}
		return t.Preview(ctx, in.ID, nil)
	}
	audit := route.Audit(audit.Export, func(_ *approveTotalInput, out *reports.TotalPreview) string {
		return fmt.Sprintf("số tổng hợp “%.120s”", out.Request.Title)
	})
	return route.Group(route.TagReports, route.Province, noticeRoute(t), tellRoute(t),
		route.New(route.Get("/reports/{id}/total", schema.Read, "report-total",
			"What the centre would get of a report that it asked for, and what was approved."), show),
		route.New(route.Post("/reports/{id}/total/preview", schema.Write, "preview-report-total",
			"The total for the centre with some long numbers confirmed. Nothing is saved."), preview),
		route.New(route.Post("/reports/{id}/total", schema.Write, "approve-report-total",
			"Send the previewed total to the centre. It is refused if an answer has arrived since."), approve, audit),
	)
}
