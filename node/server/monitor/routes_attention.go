package monitor

import (
	"context"

	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
)

type seenInput struct {
	Commune string `path:"commune" maxLength:"16"`
	Body    struct {
		ID    string `json:"id" minLength:"1" maxLength:"64" doc:"Of an item whose step is seen."`
		Value int    `json:"value" minimum:"1" doc:"The item's value that was seen. If it grows, the item shows again."`
	}
}

// Routes returns the routes that only a province has. The lists themselves come with [OfficeHandlers].
func (s *Service) Routes() []route.Route {
	return route.Group(route.TagFleet, route.Province,
		route.New(route.Get("/province/advice", schema.Manage, "province-advice",
			"What deserves a call although nothing is broken, such as an office that enters nothing."), s.advice),
		route.Raw(route.Put("/province/offices/{commune}/seen", schema.Manage, "mark-seen",
			"Mark an unusual fact in a commune's list as seen."), s.markSeen),
	)
}

// attend completes the offices' lists with what the caller may see. Records that can't be read leave the lists marked
// as incomplete, and don't hide the machines' troubles. The loop of the alarms reports why.
func (s *Service) attend(ctx context.Context, caller route.Caller, offices []officestatus.Office) error {
	facts, err := s.Facts()
	if err != nil {
		return err
	}
	if err := s.attention.Add(ctx, facts, offices); err != nil {
		s.cfg.Log.Debug("the lists of what needs attention are incomplete", "error", err)
	}
	s.attention.readerOf(ctx, caller).filter(offices)
	return nil
}

func (s *Service) attendOne(ctx context.Context, caller route.Caller, o officestatus.Office) (officestatus.Office, error) {
	one := []officestatus.Office{o}
	err := s.attend(ctx, caller, one)
	return one[0], err
}

func (s *Service) advice(ctx context.Context, caller route.Caller, _ *struct{}) (ProvinceAdvice, error) {
	all, err := s.Offices()
	if err == nil {
		err = s.attend(ctx, caller, all.Offices)
	}
	if err != nil {
		return ProvinceAdvice{}, err
	}
	return s.attention.adviceOf(all.Offices)
}

func (s *Service) markSeen(ctx context.Context, caller route.Caller, in *seenInput) (*struct{}, error) {
	history, err := s.Office(in.Commune)
	if err != nil {
		return nil, err
	}
	o, err := s.attendOne(ctx, caller, history.Office)
	if err != nil {
		return nil, err
	}
	return nil, s.attention.markSeen(s.attention.readerOf(ctx, caller), caller.Officer.Name, o, in.Body.ID, in.Body.Value)
}
