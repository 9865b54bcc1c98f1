package updates

import (
	"context"
	"errors"
	"time"

	"github.com/vungxa/vungxa/firmware/update"
)

// meetWithin is how long a program on trial has to meet a peer; its launcher waits longer.
const meetWithin = update.TrialTime / 2

// Prove runs the trial of a newly installed version, and is called as soon as the node is open. The program must save,
// serve its page (which page tests), and reach a peer if the former program had one. Otherwise it reports the failure
// and exits for the former program, and goesOn is false. Prove also records an interrupted trial of another version.
func (m *Machine) Prove(ctx context.Context, page func(context.Context) error) (goesOn bool, err error) {
	s, err := m.begin(ctx)
	if err != nil {
		return true, err
	}
	next := s.state.Next
	if s.state.Trial && update.Compare(next.Version, m.Version) == 0 {
		why, err := s.try(page)
		switch {
		case ctx.Err() != nil:
			return false, nil
		case err == nil:
			why, err = update.Disk, s.shelf.Prove()
		}
		if err != nil {
			defer m.Node.Again()
			return false, GiveUp(s.shelf, m.Slots, *next, why, Detail(err, m.Dir))
		}
	} else if s.state.Trial {
		why, detail := update.Interrupted, ""
		if m.Slots != nil {
			why, detail = m.Slots.Why()
		}
		err = s.shelf.Fail(*next, why, detail)
	}
	if m.Slots != nil && page(ctx) == nil {
		err = errors.Join(err, m.Slots.Good())
	}
	return true, err
}

// GiveUp records that the calling program has failed its trial. The program must then exit.
func GiveUp(shelf *update.Shelf, slots update.Slots, p update.Program, why Reason, detail string) error {
	err := shelf.Fail(p, why, detail)
	if slots != nil {
		err = errors.Join(err, slots.Back())
	}
	return err
}

var errAlone = errors.New("no peer has answered")

func (s *step) try(page func(context.Context) error) (Reason, error) {
	next := s.state.Next
	if err := s.say(offer{version: next.Version, round: next.Round}, Report{State: Waiting, Reason: update.Trying}); err != nil {
		return update.Store, err
	}
	if err := page(s.ctx); err != nil {
		return update.Page, err
	}
	ctx, stop := context.WithTimeout(s.ctx, meetWithin)
	defer stop()
	look := time.NewTicker(100 * time.Millisecond)
	defer look.Stop()
	for s.state.Meet && !s.Node.Connected() {
		select {
		case <-ctx.Done():
			return update.Peer, errAlone
		case <-look.C:
		}
	}
	return "", nil
}
