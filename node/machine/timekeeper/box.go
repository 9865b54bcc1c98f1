package timekeeper

import (
	"context"
	"errors"
	"time"

	"github.com/vungxa/vungxa/node/base/loop"
)

// boxLoops returns the loop that keeps the system's clock right, on the box's image only.
func (s *Service) boxLoops() []loop.Loop {
	if s.SetSystem == nil {
		return nil
	}
	return []loop.Loop{{
		Name: "clock.box", Run: s.followProvince, Every: time.Minute, InStep: true,
		Changed: []func() <-chan struct{}{s.Clock.Changed},
	}}
}

func (s *Service) correctSystem() error {
	if s.SetSystem == nil {
		return nil
	}
	return s.Clock.CorrectSystem(s.SetSystem)
}

// followProvince also passes on a person's correction that hasn't reached the system yet.
func (s *Service) followProvince(ctx context.Context) error {
	if err := s.correctSystem(); err != nil {
		return err
	}
	before := s.Clock.Status()
	step, err := s.Clock.FollowServer(s.SetSystem)
	if step == 0 {
		return err
	}
	s.Log.Info("the box has taken the province's time", "step", step)
	if before.Held() { // The daily steps would only fill the audit log.
		err = errors.Join(err, s.record(ctx, before, s.Clock.Now(), "vungxa"))
	}
	return err
}
