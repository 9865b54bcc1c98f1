package api

import (
	"context"

	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// registerMoves registers the routes for moves, which are the steps of a record's workflow.
func (s *server) registerMoves() {
	add := s.group(route.TagRecords, route.Everywhere)
	add(route.New(route.Post("/collections/{c}/records/{id}/moves/{move}", schema.Write, "move",
		"Take a step with a record: its status, the moments that go with it and the due date are saved at once.").
		With(route.Policy{Tokens: true}).
		WithExample("/collections/petitions/records/$ID/moves/accept", `{"version": "$VERSION"}`),
		s.move))
	add(route.New(route.Post("/collections/{c}/records/{id}/take-back", schema.Write, "takeBack",
		"Take a record's last step back, with a reason that stays in its history."), s.takeBack))
	s.group(route.TagReception, route.Office)(route.New(route.Post("/collections/{c}/records/{id}/refunds",
		schema.Write, "refund", "Book a refund in today's cash, or cancel one that was a mistake."), s.refund))
}

type dueState struct {
	VI   string `json:"vi" doc:"In Vietnamese."`
	EN   string `json:"en" doc:"In English."`
	Late bool   `json:"late" doc:"The deadline has been missed."`
}

type moveInput struct {
	C    string `path:"c" maxLength:"48" doc:"The register's id."`
	ID   string `path:"id" maxLength:"64" doc:"The record's id."`
	Move string `path:"move" maxLength:"48" doc:"The step's id, as the record's moves list it."`
	Body moveBody
}

type moveBody struct {
	Version string         `json:"version" minLength:"1" doc:"The version of the record that you read. What others have saved since then isn't overwritten."`
	Values  map[string]any `json:"values,omitempty" doc:"Values for the fields that the step asks for or offers."`

	Reason string `json:"reason,omitempty" doc:"Why a recorded date or payment is corrected. Programs need none."`
}

func (s *server) move(ctx context.Context, _ route.Caller, in *moveInput) (recordAnswer, error) {
	c, id, err := s.ws.Address(in.C, in.ID)
	if err != nil {
		return recordAnswer{}, err
	}
	said, err := route.ParseValues(c, in.Body.Values)
	if err != nil {
		return recordAnswer{}, route.At("values.", err)
	}
	saver := s.saver(ctx)
	saver.Reason = in.Body.Reason
	v, err := saver.Move(ctx, c, in.Move, engine.Change{Record: &id, Seen: in.Body.Version, Values: said})
	if err != nil {
		return recordAnswer{}, locateReason(route.At("values.", err))
	}
	return s.whole(ctx, c, v)
}

// moveRecord takes a step for a feature's route.
func (s *server) moveRecord(ctx context.Context, v *engine.View, move string, values map[string]any) error {
	c, err := route.Collection(s.Pack(), v.Collection)
	if err == nil {
		_, err = s.saver(ctx).Move(ctx, c, move, engine.Change{Record: &v.ID, Seen: v.Version, Values: values})
	}
	return err
}
