package api

import (
	"context"

	"github.com/vungxa/vungxa/node/internal/feature/route"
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

type revokeInput struct {
	Body struct {
		RevokeOrder
		Password string `json:"password" maxLength:"1024" doc:"Of the administrator who is signed in."`
	}
}

func (s *server) registerCutting() {
	add := s.groupIf(s.Cutting != nil, route.TagFleet, route.Servers)
	add(route.New(route.Get("/province/machines", schema.Manage, "province-machines",
		"The machines of the province's offices; for a revoked one, who has heard of its revocation."),
		func(context.Context, route.Caller, *struct{}) (list[ProvinceMachine], error) {
			return s.Cutting.Machines()
		}))
	add(route.New(route.Post("/province/machines/revoke", schema.Manage, "revoke-machine",
		"Revoke a lost machine permanently. What it writes from now on is set aside for review."),
		func(ctx context.Context, _ route.Caller, in *revokeInput) (Revoked, error) {
			session := sessionOf(ctx)
			if err := s.Auth.Confirm(ctx, session, in.Body.Password); err != nil {
				return Revoked{}, err
			}
			return s.Cutting.Revoke(ctx, session.Officer.Name, in.Body.RevokeOrder)
		}))
}
