package updates

import (
	"context"

	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
)

type officeUpdate struct {
	Running   string                         `json:"running" doc:"This machine's version."`
	Former    string                         `json:"former" doc:"The one that it would go back to; empty: none."`
	Offered   string                         `json:"offered" doc:"What the province has offered; empty: nothing."`
	Withdrawn bool                           `json:"withdrawn"`
	Notes     string                         `json:"notes"`
	Ready     bool                           `json:"ready" doc:"This machine can be told to update now."`
	Fetched   int64                          `json:"fetched" doc:"Bytes that it has, while it is fetching."`
	Machines  jsontype.List[updatingMachine] `json:"machines" doc:"Those of the office that have spoken of the offer."`
}

type updatingMachine struct {
	Device string         `json:"device"`
	Name   string         `json:"name"`
	State  string         `json:"state" doc:"fetching, waiting, running, failed or back."`
	Says   jsontype.Label `json:"says"`
	Detail string         `json:"detail"`
	AtMS   int64          `json:"at_ms"`
	Bytes  int64          `json:"bytes" doc:"Of what it has to fetch."`
}

// Handlers has what the routes of updates need.
type Handlers struct {
	Machine *Machine // nil if no province sends updates
}

// Routes returns the routes of this machine's updates.
func (h Handlers) Routes() []route.Route {
	return route.Group(route.TagMachine, route.Everywhere,
		route.New(route.Get("/office/update", schema.Manage, "update",
			"Which program runs, what the province offers, and how far the office's machines are."),
			func(context.Context, route.Caller, *struct{}) (officeUpdate, error) { return updateState(h.Machine) }),
		route.New(route.Post("/office/update", schema.Manage, "update-now",
			"Update this machine now, also in office hours. Everybody has to sign in again."),
			func(context.Context, route.Caller, *struct{}) (officeUpdate, error) {
				out, err := updateState(h.Machine)
				if err != nil {
					return officeUpdate{}, err
				}
				return out, h.Machine.Ask()
			}, route.Audit(audit.Update, func(_ *struct{}, out officeUpdate) string { return out.Offered })),
	)
}

func updateState(m *Machine) (officeUpdate, error) {
	if m == nil {
		return officeUpdate{}, ErrNoUpdates
	}
	u, err := m.Standing()
	out := officeUpdate{
		Running: u.Running, Former: u.Former, Offered: u.Offered, Withdrawn: u.Withdrawn, Notes: u.Notes,
		Ready: u.Ready, Fetched: u.Fetched,
	}
	for _, r := range u.Machines {
		out.Machines = append(out.Machines, updatingMachine{
			r.Device, r.Name, string(r.State), jsontype.Label(r.Text()), r.Detail, r.AtMS, r.Bytes,
		})
	}
	return out, err
}
