package reportsapi

import (
	"context"
	"fmt"

	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/records/schema"
)

type filingInput struct {
	ID   string `path:"id" maxLength:"64"`
	Body reports.Filing
}

var filingActions = map[string]string{
	"merge": "gộp vào", "move": "chuyển báo cáo sang", "undo": "hoàn tác việc gộp, chuyển", "separate": "giữ riêng",
}

func (h Handlers) filingRoute() route.Route {
	file := func(ctx context.Context, caller route.Caller, in *filingInput) (reports.Report, error) {
		return h.desk().File(context.WithoutCancel(ctx), caller.Officer.Name, in.ID, in.Body)
	}
	audit := route.Audit(audit.Disaster, func(in *filingInput, out reports.Report) string {
		return fmt.Sprintf("%s “%.120s”", filingActions[in.Body.Action], out.Title)
	})
	return route.New(route.Post("/reports/{id}/filing", schema.Write, "file-disaster",
		"Merge disasters, move a report to another, undo either, or keep two separate."), file, audit)
}
