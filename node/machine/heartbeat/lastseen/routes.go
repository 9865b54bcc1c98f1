package lastseen

import (
	"context"

	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Routes returns the feature's routes.
func (s *Service) Routes() []route.Route {
	return route.Group(route.TagMachine, route.Office,
		route.New(route.Get("/office/attendance", schema.Manage, "machine-attendance",
			"The office's machines: which have been unheard for too long, and which aren't in use."), s.list),
		route.New(route.Put("/office/machines/{id}/use", schema.Manage, "set-machine-use",
			"Mark a spare PC as not in use until it saves again, or take that back."), s.setUse),
	)
}

// MachineAttendance reports whether a machine of the office is heard as it should be.
type MachineAttendance struct {
	Device    string `json:"device"`
	Name      string `json:"name"`
	Main      bool   `json:"main"`
	LastMS    int64  `json:"last_ms,omitempty" doc:"When it was last heard, by any carrier; absent: never."`
	UnheardMS int64  `json:"unheard_ms,omitempty" doc:"Since when that is too long ago; absent: it isn't."`
	NotInUse  bool   `json:"not_in_use"`
}

func (s *Service) list(context.Context, route.Caller, *struct{}) (rows jsontype.List[MachineAttendance], err error) {
	all, err := s.Machines()
	for _, m := range all {
		rows = append(rows, MachineAttendance{m.Device.String(), m.Name, m.Main, m.LastMS, m.UnheardMS, m.NotInUse})
	}
	return rows, err
}

// MachineUse marks a PC as in use or not in use.
type MachineUse struct {
	InUse bool `json:"in_use"`
}

type useRequest struct {
	ID   string `path:"id" maxLength:"64"`
	Body MachineUse
}

func (s *Service) setUse(ctx context.Context, caller route.Caller, in *useRequest) (MachineUse, error) {
	return in.Body, s.SetInUse(ctx, caller.Officer.Name, in.ID, in.Body.InUse)
}
