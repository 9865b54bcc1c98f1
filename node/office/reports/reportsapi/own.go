package reportsapi

import (
	"context"

	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/sources"
	"github.com/vungxa/vungxa/node/records/schema"
)

func (h Handlers) officeRoutes() []route.Route {
	return route.Group(route.TagReports, route.Office,
		route.New(route.Get("/own-forms", schema.Read, "own-forms",
			"The workbooks that the office fills in for others than its province, the newest first."), h.ownForms),
		route.New(route.Post("/own-forms", schema.Write, "add-own-form",
			"Make a workbook a form of the office. The routes of a report open and fill it.").
			WithFile(form.MaxBytes), h.addOwn),
		route.New(route.Put("/own-forms/{id}/removed", schema.Write, "remove-own-form",
			"Take a form off the list, or put it back."), h.removeOwn),
		h.hamletQuestionsRoute(),
	)
}

type ownFormsInput struct {
	All bool `query:"all" doc:"Also those that were made more than thirteen months ago."`
}

func (h Handlers) ownForms(
	ctx context.Context, _ route.Caller, in *ownFormsInput,
) (jsontype.List[reports.Report], error) {
	list, err := h.desk().OwnForms(ctx, in.All)
	if err != nil {
		return nil, err
	}
	return list, h.desk().MarkNews(ctx, list)
}

type ownFormOrder struct {
	Workbook []byte             `json:"workbook"`
	Ties     []sources.Tie      `json:"ties,omitempty" maxItems:"1000"`
	Title    string             `json:"title" maxLength:"300"`
	From     string             `json:"from" maxLength:"10"`
	To       string             `json:"to" maxLength:"10"`
	Source   reports.FormSource `json:"source,omitzero" required:"false"`
}

func (h Handlers) addOwn(ctx context.Context, by route.Caller, in *struct{ Body ownFormOrder }) (reportBegun, error) {
	b := in.Body
	o := reports.Order{Template: b.Workbook, Ties: b.Ties, Title: b.Title, From: b.From, To: b.To}
	id, err := h.desk().AddOwn(context.WithoutCancel(ctx), by.Officer.Name, o, b.Source)
	return reportBegun{id}, err
}

type removeOwnInput struct {
	ID   string `path:"id" maxLength:"64"`
	Body struct {
		Removed bool `json:"removed"`
	}
}

func (h Handlers) removeOwn(ctx context.Context, by route.Caller, in *removeOwnInput) (*reports.ReportPage, error) {
	if err := h.admit(ctx, in.ID); err != nil {
		return nil, err
	}
	return h.after(ctx, in.ID, h.desk().RemoveOwn(ctx, by.Officer.Name, in.ID, in.Body.Removed))
}
