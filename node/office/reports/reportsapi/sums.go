package reportsapi

import (
	"context"
	"fmt"

	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/records/schema"
)

type switchSumInput struct {
	ID   string `path:"id" maxLength:"64"`
	Body struct {
		Line string `json:"line" maxLength:"32" doc:"The key of one of the total's sums."`
		Off  bool   `json:"off"`
	}
}

func (h Handlers) switchSumRoute() route.Route {
	handle := func(ctx context.Context, caller route.Caller, in *switchSumInput) (*reports.ReportPage, error) {
		ctx = context.WithoutCancel(ctx) // It must reach all requests and the audit log even if the browser has gone.
		return h.after(ctx, in.ID, h.desk().SwitchSum(ctx, caller.Officer.Name, in.ID, in.Body.Line, in.Body.Off))
	}
	return route.New(route.Put("/reports/{id}/sums", schema.Write, "switch-report-sum",
		"Stop adding up a column or a row of a total, or add it up again. No answer changes."),
		handle, route.Audit(audit.ReportSum, describeSwitch))
}

func describeSwitch(in *switchSumInput, out *reports.ReportPage) string {
	verb, name := "cộng lại", in.Body.Line
	if in.Body.Off {
		verb = "không cộng"
	}
	for _, sum := range out.Sums {
		if sum.Line == in.Body.Line {
			name = sum.Name
		}
	}
	return fmt.Sprintf("%s “%.60s” trong “%.80s”", verb, name, out.Report.Title)
}
