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

// Lost is when and why a machine was revoked or blocked.
type Lost struct {
	AtMS    int64  `json:"at_ms"`
	Reason  string `json:"reason" doc:"Empty where it isn't known: the province alone keeps it."`
	Blocked bool   `json:"blocked,omitempty" doc:"Its office has blocked it, and no province has revoked it yet."`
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
