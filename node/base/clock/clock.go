// Package clock keeps a node's time, and knows how far to trust it.
//
// The node's time is the system's, plus a person's correction. When the system's clock can't be believed, the node
// holds its time instead: it counts on from the last time that it trusted. Every feature reads [Clock.Now], so a leap
// reaches no date, stamp or signature unless it is confirmed. DESIGN.md has the rules and their limits.
package clock

import (
	"strconv"
	"sync"
	"time"

	"github.com/vungxa/vungxa/node"
)

const (
	// Tolerance is how far the system's clock may be adjusted within a day without a doubt.
	Tolerance = 15 * time.Minute
	// MaxDowntime is how long a node may have been off without a doubt.
	MaxDowntime = 21 * day

	day     = 24 * time.Hour
	century = 100 * 365 * day
	// typingError is how far a person's answer may be from the system's clock and still confirm it.
	typingError = 3 * time.Minute
)

// builtUnix is the program's date in seconds since 1970. A release sets it with the linker.
var builtUnix string

// Built returns the program's date. A build without one has a date before the first release.
func Built() time.Time {
	if seconds, err := strconv.ParseInt(builtUnix, 10, 64); err == nil {
		return time.Unix(seconds, 0)
	}
	return time.Date(2025, 1, 1, 0, 0, 0, 0, time.UTC)
}

// Reason is why a clock is doubted.
type Reason string

// The reasons for a doubt. With all but DiffersFromPeer, the node holds its time.
const (
	BeforeProgram   Reason = "before_program"
	BeforeLastRun   Reason = "before_last_run"
	LongDowntime    Reason = "long_downtime"
	Jumped          Reason = "jumped"
	DiffersFromPeer Reason = "differs_from_peer"
)

// Config holds what a [Clock] needs of its machine.
type Config struct {
	System func() time.Time
	// Uptime reads a clock that nobody can set and that counts sleep, as [Uptime] does. If it is nil, System is a
	// simulation's own time, and is never doubted.
	Uptime func() time.Duration
	Boot   string // identifies this start of the operating system; empty if unknown
	Dir    string // the data directory; if it is empty, nothing is stored
}

// Clock is a node's time. It is safe for concurrent use.
type Clock struct {
	cfg Config

	saving sync.Mutex // held while the file is written

	mu       sync.Mutex // guards what follows
	state    state
	uptime   time.Duration // at the last reading
	drift    time.Duration // the recent steps of the system's clock
	isServer bool
	peers    map[string]reading // by device
	changed  chan struct{}

	outvoted bool      // what peersDisagree last found
	polledAt time.Time // the node's time then; zero if the votes have changed since
}

// Open returns the clock of a node that starts now. The clock is usable even with an error, which means that the time
// of the last run couldn't be read.
func Open(cfg Config) (*Clock, error) {
	c := &Clock{cfg: cfg, peers: map[string]reading{}, changed: make(chan struct{})}
	if cfg.Uptime == nil {
		return c, nil
	}
	err := c.load()
	c.start()
	if c.state.FirstRun.IsZero() {
		c.state.FirstRun = c.state.Time
	}
	return c, err
}

// start compares the system's clock with the last run.
func (c *Clock) start() {
	s, system := &c.state, c.cfg.System().Round(0)
	sinceLastRun := system.Sub(s.System)
	wasSet := sinceLastRun < -Tolerance || sinceLastRun > MaxDowntime
	// A clock without a battery starts from the same time at every boot, so its correction lasts for one.
	if system.Before(Built()) && (c.cfg.Boot == "" || c.cfg.Boot != s.Boot) {
		s.Offset = 0
	}
	if s.PassingOn {
		s.Offset, s.PassingOn = 0, false
	}
	s.System, s.Boot, s.Downtime, c.uptime = system, c.cfg.Boot, max(s.Downtime, MaxDowntime), c.cfg.Uptime()
	if s.Time.IsZero() {
		s.Time, s.Downtime = Built(), century
	}

	believed, ok := c.believable()
	switch {
	case s.Held != "":
		s.beginRun()
		if ok && wasSet { // A wrong clock that has merely run on stays in doubt.
			c.settle(believed, false)
		}
	case ok && s.Offset >= day && c.fits(system) && c.fits(system.Add(s.Offset)):
		s.Held, s.Offset = Jumped, 0 // Either the slow clock was put right, or the machine was off for that long.
		s.beginRun()
	case ok:
		s.Time, s.Offset, s.Downtime = believed, believed.Sub(system), 0
		s.beginRun()
	default:
		s.Held = c.reasonAtStart()
		s.beginRun()
	}
}

func (c *Clock) reasonAtStart() Reason {
	switch claimed := c.state.claimed(); {
	case claimed.Before(Built()):
		return BeforeProgram
	case claimed.Before(c.state.Time):
		return BeforeLastRun
	}
	return LongDowntime
}

// fits reports whether it can be t now, as far as this machine knows.
func (c *Clock) fits(t time.Time) bool {
	ahead := t.Sub(c.state.Time)
	return !t.Before(Built()) && ahead >= -Tolerance && ahead <= max(c.state.Downtime, Tolerance)
}

// believable returns the system's time with the correction, or without it if somebody has put that clock right.
func (c *Clock) believable() (time.Time, bool) {
	if claimed := c.state.claimed(); c.fits(claimed) {
		return claimed, true
	}
	return c.state.System, c.fits(c.state.System)
}

// read advances the node's time, and returns it. The caller holds mu.
func (c *Clock) read() time.Time {
	s, system := &c.state, c.cfg.System()
	if c.cfg.Uptime == nil {
		s.System, s.Time = system, system
		return system
	}
	uptime := c.cfg.Uptime()
	elapsed := uptime - c.uptime
	step, forgiven := system.Round(0).Sub(s.System)-elapsed, elapsed/(day/Tolerance)
	c.drift += step - max(-forgiven, min(c.drift, forgiven))
	c.uptime, s.System, s.Time = uptime, system.Round(0), s.Time.Add(elapsed)

	correctionIsMade := s.Held == "" && s.Offset.Abs() > typingError && s.System.Sub(s.Time).Abs() < time.Minute
	switch {
	case correctionIsMade:
		c.settle(s.System, false)
	case c.drift.Abs() > Tolerance:
		c.handleJump()
	case s.Held == "":
		s.Time = s.claimed()
	}
	if s.Time.Equal(system) {
		return system // It has Go's monotonic reading.
	}
	return s.Time.In(system.Location())
}

func (c *Clock) handleJump() {
	s, jump := &c.state, c.drift
	c.drift = 0
	believed, ok := c.believable()
	// Small steps that add up leave a time that fits the last reading, and are a jump all the same.
	if ok && (s.Held != "" || (s.Offset-jump).Abs() <= Tolerance) {
		c.settle(believed, false)
		return
	}
	if s.Held == "" {
		s.Held = Jumped
		s.beginPeriod(s.Time, false)
	}
	c.followPeers()
	c.announce()
}

// settle makes t the node's time, and ends the hold.
func (c *Clock) settle(t time.Time, byPerson bool) {
	s := &c.state
	s.revisePeriods(t)
	s.noteLeap(t)
	s.Held, s.Downtime, s.Offset, c.drift = "", 0, t.Sub(s.System), 0
	s.beginPeriod(t, byPerson)
	s.Time = t
	c.announce()
}

// Now returns the node's time. It steps when a doubt is settled, so measure timeouts with System or Elapsed.
func (c *Clock) Now() time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.read()
}

// System returns the time by the system's clock, however wrong.
func (c *Clock) System() time.Time { return c.cfg.System() }

// Elapsed reads a clock that no setting or correction moves, and that counts sleep. Only the difference of two
// readings in one process has a meaning.
func (c *Clock) Elapsed() time.Duration {
	if c.cfg.Uptime == nil {
		return time.Duration(c.cfg.System().UnixNano())
	}
	return c.cfg.Uptime()
}

// Status is what a node knows about its time.
type Status struct {
	Now     time.Time
	System  time.Time
	Claimed time.Time // the system's time plus the last correction; it differs from Now while that is held
	Doubt   Reason    // empty if the time is trusted
	Lags    bool      // Now is held, and lacks the time for which the node was off
	Peer    *Peer     // the peer whose time is most worth showing, or nil
	Offices int       // how many offices disagree, if they are enough to put a server in doubt
}

// Held reports whether the node counts on from its last trusted time.
func (s Status) Held() bool { return s.Doubt != "" && s.Doubt != DiffersFromPeer }

// Status returns what the node knows about its time.
func (c *Clock) Status() Status {
	c.mu.Lock()
	defer c.mu.Unlock()
	now := c.read()
	return Status{
		Now: now, System: c.state.System, Claimed: c.state.claimed(), Doubt: c.doubt(), Lags: c.state.Downtime > 0,
		Peer: c.bestPeer(), Offices: c.outvotingOffices(),
	}
}

// PeriodNumber returns the number of the current [Period]. It changes when the time is held or set.
func (c *Clock) PeriodNumber() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.state.Periods) == 0 {
		return 0
	}
	return c.state.current().Number
}

// Doubted reports whether the node's time is in doubt.
func (c *Clock) Doubted() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.read()
	return c.doubt() != ""
}

// Held is [Status.Held] without the cost of choosing a peer.
func (c *Clock) Held() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.read()
	return c.state.Held != ""
}

func (c *Clock) doubt() Reason {
	if c.state.Held == "" && c.peersDisagree() {
		return DiffersFromPeer
	}
	return c.state.Held
}

// Set takes a person's word that it is t now, and ends every doubt. The system's clock stays as it is.
func (c *Clock) Set(t time.Time) error {
	if c.cfg.Uptime == nil {
		return node.Errorf(node.Unavailable, "Máy này chạy theo giờ mô phỏng, nên không sửa giờ được.",
			"this node runs on a simulated time, which can't be set")
	}
	if t.Before(Built()) || t.Sub(Built()) > century {
		return node.Errorf(node.Invalid, "Hôm nay không thể là ngày đó. Hãy xem lại ngày, tháng và năm.",
			"that can't be today; check the day, the month and the year")
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.read()
	if t.Sub(c.state.System).Abs() <= typingError {
		t = c.state.System
	}
	behind := c.setback(t)
	keptAgainstOffices := c.doubt() == DiffersFromPeer && t.Sub(c.state.Time).Abs() <= typingError
	c.settle(t.Round(0), true)
	c.noteSetback(behind)
	c.overrulePeers(keptAgainstOffices)
	c.state.ZoneAnswered = c.state.ZoneAnswered || zoneShift(c.cfg.System()) != 0
	return nil
}

// Changed returns a channel that is closed when a doubt begins or ends, or the time is set.
func (c *Clock) Changed() <-chan struct{} {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.changed
}

func (c *Clock) announce() {
	close(c.changed)
	c.changed = make(chan struct{})
}
