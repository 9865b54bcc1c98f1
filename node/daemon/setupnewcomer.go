package daemon

import (
	"context"
	"sync"

	"github.com/vungxa/vungxa/node/api"
	"github.com/vungxa/vungxa/node/internal/officejoin"
)

// entering is how a machine joins an office on the page of its setup.
type entering struct {
	mu       sync.Mutex // guards what follows
	newcomer *Newcomer  // nil before the first try
	shown    api.Entering
	person   chan bool // nil while there are no words to compare
	stick    string    // that has brought the office's answer

	stop  context.CancelFunc // nil before the first try
	tries sync.WaitGroup
}

// Enter implements api.Newcomer.
func (s *Setup) Enter(o api.EnterOrder) error {
	if !s.mu.TryLock() {
		return errBeingFounded
	}
	j := &s.entering
	j.mu.Lock()
	defer j.mu.Unlock()
	if err := s.makeNewcomer(); err != nil {
		s.mu.Unlock()
		return err
	}
	ctx, stop := context.WithCancel(context.Background())
	j.stop, j.shown = stop, api.Entering{State: "looking"}
	j.tries.Go(func() {
		defer stop()
		_, err := j.newcomer.Join(ctx, EnterOrder{Code: o.Code, Address: o.Address, Machine: o.Machine}, j.compare)
		if err != nil {
			s.opts.Log.Warn("the machine has not joined an office", "error", err)
			j.show(api.Entering{State: "failed", Problem: api.Trouble(err)})
			s.mu.Unlock()
			return
		}
		j.show(api.Entering{State: "joined"})
		close(s.founded) // and the lock stays: there is one office
	})
	return nil
}

// makeNewcomer makes the machine's keys once. The caller holds the lock of entering.
func (s *Setup) makeNewcomer() (err error) {
	if s.entering.newcomer == nil {
		s.entering.newcomer, err = NewNewcomer(s.dir, s.front.listener.Addr().String(), s.opts)
	}
	return err
}

// Sticks implements api.Newcomer.
func (s *Setup) Sticks() []api.StickPlace { return removable() }

// EnterByStick implements api.Newcomer.
func (s *Setup) EnterByStick(ctx context.Context, o api.EnterByStick) (out api.Entering, err error) {
	if !s.mu.TryLock() {
		return out, errBeingFounded
	}
	j := &s.entering
	j.mu.Lock()
	defer j.mu.Unlock()
	if err := s.makeNewcomer(); err != nil {
		s.mu.Unlock()
		return out, err
	}
	code, joined, err := j.newcomer.ByStick(ctx, o.Path, o.Machine)
	if err != nil || !joined {
		s.mu.Unlock()
		return api.Entering{State: "stick", Code: code}, err
	}
	j.stick, j.shown = o.Path, api.Entering{State: "joined"}
	close(s.founded) // and the lock stays: there is one office
	return j.shown, nil
}

func (j *entering) show(now api.Entering) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.shown, j.person = now, nil
}

// compare shows the words and waits for the person.
func (j *entering) compare(ctx context.Context, m Met) (same bool, err error) {
	person := make(chan bool, 1)
	j.mu.Lock()
	j.person, j.shown = person, api.Entering{State: "words", Office: m.Office, Words: m.Words[:]}
	j.mu.Unlock()
	select {
	case same = <-person:
		return same, nil
	case <-ctx.Done():
		return false, ctx.Err()
	}
}

// Entering implements api.Newcomer.
func (s *Setup) Entering() api.Entering {
	s.entering.mu.Lock()
	defer s.entering.mu.Unlock()
	if s.entering.shown.State != "" {
		return s.entering.shown
	}
	if s.makeNewcomer() == nil && officejoin.DriveCode(s.entering.newcomer) != "" { // before this start
		return api.Entering{State: "stick", Code: officejoin.DriveCode(s.entering.newcomer)}
	}
	return api.Entering{State: "none"}
}

// SameWords implements api.Newcomer.
func (s *Setup) SameWords(same bool) error {
	j := &s.entering
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.person == nil {
		return officejoin.ErrNoWords
	}
	j.person <- same
	j.person, j.shown.State = nil, "waiting"
	return nil
}

// stopEntering ends a try that is under way.
func (s *Setup) stopEntering() {
	s.entering.mu.Lock()
	stop := s.entering.stop
	s.entering.mu.Unlock()
	if stop != nil {
		stop()
		s.entering.tries.Wait()
	}
}
