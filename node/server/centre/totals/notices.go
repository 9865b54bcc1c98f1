package totals

import (
	"context"
	"fmt"

	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

type tellCentreInput struct {
	ID   string `path:"id" maxLength:"64"`
	Body struct {
		On bool `json:"on" doc:"False stops the updates."`
	}
}

func noticeRoute(t *reports.Totals) route.Route {
	return route.New(route.Get("/reports/{id}/centre", schema.Read, "centre-notice",
		"Whether the centre is told a disaster's casualties."),
		func(_ context.Context, _ route.Caller, in *showInput) (reports.CentreNotice, error) {
			return t.Notice(in.ID)
		})
}

func tellRoute(t *reports.Totals) route.Route {
	tell := func(ctx context.Context, caller route.Caller, in *tellCentreInput) (reports.CentreNotice, error) {
		if err := t.Tell(context.WithoutCancel(ctx), caller.Officer.Name, in.ID, in.Body.On); err != nil {
			return reports.CentreNotice{}, err
		}
		return t.Notice(in.ID)
	}
	audit := route.Audit(audit.Disaster, func(in *tellCentreInput, out reports.CentreNotice) string {
		if in.Body.On {
			return fmt.Sprintf("báo trung ương số thương vong của “%.120s”", out.Title)
		}
		return fmt.Sprintf("ngừng báo trung ương về “%.120s”", out.Title)
	})
	return route.New(route.Put("/reports/{id}/centre", schema.Write, "tell-centre",
		"Send the centre a disaster's sums of dead, missing and injured, and their updates; or stop."), tell, audit)
}

// NoticeSender returns the uplink's sender of notices. It is called after every save in the province, so it reads the
// reports only when they have changed.
func NoticeSender(t *reports.Totals, own memo.Revisions) func(context.Context, *engine.Engine) error {
	type state struct {
		uplink   *engine.Engine
		revision uint64
	}
	var sent memo.Mark[state]
	return func(ctx context.Context, up *engine.Engine) error {
		revision := memo.Revision(own, reports.Collections()...) + memo.Revision(up, reports.Collections()...)
		return sent.Do(state{up, revision}, func() error { return t.SendNotices(ctx, up) })
	}
}
