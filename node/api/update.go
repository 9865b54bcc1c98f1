package api

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/updates"
)

type officeUpdate struct {
	Running   string                `json:"running" doc:"This machine's version."`
	Former    string                `json:"former" doc:"The one that it would go back to; empty: none."`
	Offered   string                `json:"offered" doc:"What the province has offered; empty: nothing."`
	Withdrawn bool                  `json:"withdrawn"`
	Notes     string                `json:"notes"`
	Ready     bool                  `json:"ready" doc:"This machine can be told to update now."`
	Fetched   int64                 `json:"fetched" doc:"Bytes that it has, while it is fetching."`
	Machines  list[updatingMachine] `json:"machines" doc:"Those of the office that have spoken of the offer."`
}

type updatingMachine struct {
	Device string `json:"device"`
	Name   string `json:"name"`
	State  string `json:"state" doc:"fetching, waiting, running, failed or back."`
	Says   label  `json:"says"`
	Detail string `json:"detail"`
	AtMS   int64  `json:"at_ms"`
	Bytes  int64  `json:"bytes" doc:"Of what it has to fetch."`
}

type updateOutput struct{ Body officeUpdate }

func (s *server) registerUpdate(api huma.API) {
	add(s, api, s.signedIn(schema.Manage, http.MethodGet, "/office/update", "update", "Which program runs, what the province offers, and how far the office's machines are."), s.update)
	add(s, api, s.signedIn(schema.Manage, http.MethodPost, "/office/update", "update-now", "Update this machine now, also in office hours. Everybody has to sign in again."),
		func(ctx context.Context, in *struct{}) (*updateOutput, error) {
			out, err := s.update(ctx, in)
			if err != nil {
				return nil, err
			}
			return out, s.Updating.Ask()
		})
}

func (s *server) update(context.Context, *struct{}) (*updateOutput, error) {
	if s.Updating == nil {
		return nil, updates.ErrNoUpdates
	}
	u, err := s.Updating.Standing()
	out := officeUpdate{Running: u.Running, Former: u.Former, Offered: u.Offered, Withdrawn: u.Withdrawn, Notes: u.Notes, Ready: u.Ready, Fetched: u.Fetched}
	for _, r := range u.Machines {
		out.Machines = append(out.Machines, updatingMachine{r.Device, r.Name, string(r.State), labelOf(r.Text()), r.Detail, r.AtMS, r.Bytes})
	}
	return &updateOutput{out}, err
}
