package clock

import (
	"errors"
	"fmt"
	"time"
)

// The rules in this file are for the box's image, which has no time service and whose node may set the system's clock.

const (
	// maxDailyStep is how far the province may move a box's time, once a day.
	maxDailyStep = 5 * time.Minute
	// minStep keeps the delays of a slow connection from using up the day's step.
	minStep = 10 * time.Second
	// liveFor is how long after it was heard the province's time may be taken.
	liveFor = 10 * time.Minute
)

// FollowServer takes the province's time if the rules allow it, and returns how far that moved the node's time.
// set sets the system's clock.
func (c *Clock) FollowServer(set func(time.Time) error) (time.Duration, error) {
	reserved := c.reserveDailyStep()
	if reserved { // It is stored before it is taken, so that no restart earns another.
		if err := c.Save(); err != nil {
			return 0, err
		}
	}
	c.mu.Lock()
	step, allowed := c.serverStep()
	if !allowed || !reserved && c.state.Held == "" {
		c.mu.Unlock()
		return 0, nil
	}
	err := c.stepTo(c.state.Time.Add(step), set)
	c.mu.Unlock()
	if err != nil {
		return 0, err
	}
	return step, c.Save()
}

// reserveDailyStep uses up the day's step if it is needed and still there, and reports whether it did.
func (c *Clock) reserveDailyStep() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	step, allowed := c.serverStep()
	s := &c.state
	if !allowed || s.Held != "" || s.Time.Sub(s.Followed).Abs() < day {
		return false
	}
	s.Followed = s.Time.Add(step)
	return true
}

// serverStep returns how far the province is ahead, and whether a step of that size needs no person.
func (c *Clock) serverStep() (time.Duration, bool) {
	c.read()
	server := c.bestPeer()
	if server == nil || !server.IsServer || server.Heard > liveFor || server.Time.Sub(Built()) > century {
		return 0, false
	}
	step := server.Time.Sub(c.state.Time)
	if c.state.Held != "" {
		return step, c.state.claimed().Before(Built())
	}
	return step, step.Abs() >= minStep && step.Abs() <= maxDailyStep
}

// CorrectSystem moves a person's correction into the system's clock, which set sets. The node's time stays as it is.
func (c *Clock) CorrectSystem(set func(time.Time) error) error {
	c.mu.Lock()
	c.read()
	if c.state.Held != "" || c.state.Offset == 0 {
		c.mu.Unlock()
		return nil
	}
	c.state.PassingOn = true
	c.mu.Unlock()
	err := c.Save()

	c.mu.Lock()
	if c.read(); c.state.Held == "" {
		err = errors.Join(err, c.stepTo(c.state.Time, set))
	}
	c.state.PassingOn = false
	c.mu.Unlock()
	return errors.Join(err, c.Save())
}

// stepTo makes t both the system's time and the node's. The caller holds mu, so that nobody takes it for a jump.
func (c *Clock) stepTo(t time.Time, set func(time.Time) error) error {
	if err := set(t); err != nil {
		return fmt.Errorf("set the system's clock: %w", err)
	}
	s := &c.state
	if s.Held != "" {
		c.settle(t, false)
	}
	s.Time, s.System, s.Offset = t, t, 0
	return nil
}
