package allowance

import (
	"context"
	"fmt"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/attachrefs"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/attach"
)

// Service shows a machine's allowance, and lets an administrator set it.
type Service struct {
	Meter       *Meter
	Index       *attachrefs.Index
	Attachments *attach.Store
	Scopes      []crdt.Scope
	// AwaitsUpdate reports whether a part of a release has yet to be fetched.
	AwaitsUpdate func() (bool, error)
	// MainIsLow reports whether this is a PC whose files wait because of its main machine's allowance.
	MainIsLow func() bool
}

// Allowance is a machine's monthly allowance of mobile data.
type Allowance struct {
	LimitMB    int              `json:"limit_mb" doc:"In units of 1,048,576 bytes. 0: none, and nothing is counted."`
	RenewalDay int              `json:"renewal_day" doc:"The day of the month on which the count starts again."`
	RenewsMS   int64            `json:"renews_ms" doc:"When it next does."`
	UsedBytes  int64            `json:"used_bytes" doc:"Both directions, with the network's overhead. An estimate."`
	Low        bool             `json:"low" doc:"Files and updates wait."`
	MainLow    bool             `json:"main_low" doc:"They wait because of the main machine's allowance."`
	Backlog    AllowanceBacklog `json:"backlog"`
}

// AllowanceChange sets or removes an allowance.
type AllowanceChange struct {
	LimitMB    int  `json:"limit_mb" minimum:"0" maximum:"1000000" doc:"0 removes the allowance and its count."`
	RenewalDay int  `json:"renewal_day" minimum:"1" maximum:"28"`
	UsedMB     *int `json:"used_mb,omitempty" minimum:"0" maximum:"1000000" doc:"Corrects this month's count."`
}

type changeRequest struct{ Body AllowanceChange }

// Part returns what the allowance adds to an office's machine. A connection's keep-alives wake its loop in a new month.
func (s *Service) Part() part.Part {
	return part.Part{
		Name: "allowance", Close: s.Meter.flush,
		Loops: []loop.Loop{{Name: "allowance.review", Run: s.Meter.review, Every: storeEvery, Wake: s.Meter.wake}},
	}
}

// Routes returns the feature's routes.
func (s *Service) Routes() []route.Route {
	audit := route.Audit(audit.Connection, func(_ *changeRequest, a Allowance) string {
		return fmt.Sprintf("Hạn mức dữ liệu: %d MB", a.LimitMB)
	})
	return route.Group(route.TagMachine, route.Office,
		route.New(route.Get("/node/allowance", route.Anyone, "allowance",
			"This machine's monthly data allowance, what is used and what waits."),
			func(context.Context, route.Caller, *struct{}) (Allowance, error) { return s.status() }),
		route.New(route.Put("/node/allowance", schema.Manage, "set-allowance",
			"Set or remove this machine's monthly data allowance."), s.change, audit),
	)
}

func (s *Service) change(_ context.Context, _ route.Caller, in *changeRequest) (Allowance, error) {
	if err := s.Meter.set(in.Body); err != nil {
		return Allowance{}, err
	}
	return s.status()
}

func (s *Service) status() (Allowance, error) {
	a := s.Meter.snapshot()
	if a.LimitMB == 0 {
		return Allowance{RenewalDay: 1, MainLow: s.MainIsLow()}, nil
	}
	backlog, err := s.backlog()
	return Allowance{
		LimitMB: a.LimitMB, RenewalDay: a.RenewalDay, RenewsMS: a.Month.Start.AddDate(0, 1, 0).UnixMilli(),
		UsedBytes: a.Month.UsedBytes, Low: a.isLow(), MainLow: s.MainIsLow(), Backlog: backlog,
	}, err
}
