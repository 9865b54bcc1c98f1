package api

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/schema"
)

// Cutting lets a province revoke its offices' lost machines. Only the province's hub implements it.
type Cutting interface {
	// Machines lists the machines of the province's offices, including the revoked ones.
	Machines() ([]ProvinceMachine, error)
	// Revoke revokes a machine permanently, on behalf of the officer by.
	Revoke(ctx context.Context, by string, order RevokeOrder) (Revoked, error)
}

// ProvinceMachine is a machine of an office, as its province knows it.
type ProvinceMachine struct {
	Device      string        `json:"device"`
	Name        string        `json:"name"`
	Office      string        `json:"office"`
	LastHeardMS *int64        `json:"last_heard_ms"`
	Cut         optional[cut] `json:"cut"`
	Commune     string        `json:"commune,omitempty" doc:"The code of its commune."`
	Main        bool          `json:"main,omitempty" doc:"Its office was founded on it, so it holds the office's key."`
}

// cut describes a machine's revocation.
type cut struct {
	AtMS   int64        `json:"at_ms"`
	By     string       `json:"by"`
	Reason string       `json:"reason"`
	Heard  list[string] `json:"heard" doc:"The office's machines that refuse it already."`
	Waits  list[string] `json:"waits" doc:"Those that aren't known to have heard of it yet: the next line or stick tells them."`
}

// Lost is when and why a machine was revoked or blocked.
type Lost struct {
	AtMS    int64  `json:"at_ms"`
	Reason  string `json:"reason" doc:"Empty where it isn't known: the province alone keeps it."`
	Blocked bool   `json:"blocked,omitempty" doc:"Its office has blocked it, and no province has revoked it yet."`
}

// CutOff marks the machine as revoked. heard lists the machines that know of it, and waits those that may not yet.
func (m *ProvinceMachine) CutOff(atMS int64, by, reason string, heard, waits []string) {
	m.Cut = optional[cut]{Value: &cut{atMS, by, reason, heard, waits}}
}

// RevokeOrder is a request to revoke a lost machine.
type RevokeOrder struct {
	Machine string `json:"machine" minLength:"1" maxLength:"200" doc:"Its number or name, or its name, a comma and its office's."`
	Reason  string `json:"reason" minLength:"1" maxLength:"300"`
}

// Revoked describes the machine that was revoked.
type Revoked struct {
	Machine   string `json:"machine"`
	Office    string `json:"office"`
	OfficeKey bool   `json:"office_key" doc:"It held the office's key, which certifies nothing further either: the office needs a new first machine, by a new invitation."`
}

type provinceMachinesOutput struct{ Body list[ProvinceMachine] }

type revokeInput struct {
	Body struct {
		RevokeOrder
		Password string `json:"password" maxLength:"1024" doc:"Of the administrator who is signed in."`
	}
}

type revokeOutput struct{ Body Revoked }

func (s *server) registerCutting(api huma.API) {
	add(s, api, s.signedIn(schema.Manage, http.MethodGet, "/province/machines", "province-machines", "The machines of the province's offices; of those that were cut off, who has heard of it."),
		func(context.Context, *struct{}) (*provinceMachinesOutput, error) {
			if s.Cutting == nil {
				return nil, errNoProvince
			}
			all, err := s.Cutting.Machines()
			return &provinceMachinesOutput{all}, err
		})
	add(s, api, s.signedIn(schema.Manage, http.MethodPost, "/province/machines/revoke", "revoke-machine", "Cut a lost machine off, for good. What it writes from now on is kept apart, for a person."),
		func(ctx context.Context, in *revokeInput) (*revokeOutput, error) {
			if s.Cutting == nil {
				return nil, errNoProvince
			}
			session := sessionOf(ctx)
			if err := s.Auth.Confirm(ctx, session, in.Body.Password); err != nil {
				return nil, err
			}
			done, err := s.Cutting.Revoke(ctx, session.Officer.Name, in.Body.RevokeOrder)
			return &revokeOutput{done}, err
		})
}

var errNoProvince = node.Errorf(node.NotFound, "Việc này làm ở máy chủ của tỉnh. Hãy gọi cho quản trị viên của tỉnh.", "this is done at the province's server; call its administrator")
