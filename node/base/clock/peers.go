package clock

import (
	"maps"
	"slices"
	"time"
)

const (
	// peerTolerance is the difference from a peer's time that raises a doubt. It catches a clock that is wrong by
	// exactly an hour, whatever the delay.
	peerTolerance = 59 * time.Minute
	// readingLifetime is how long a peer's time counts after it was heard.
	readingLifetime = day
	// pollLifetime is how long a count of the peers is reused. A province has a thousand, and asks for each value shown.
	pollLifetime = time.Second
)

// Peer is another machine's time, as heard on a live, authenticated connection.
type Peer struct {
	Device   string
	Name     string
	Office   string        // the office to which it belongs; only a server asks
	IsServer bool          // it is a server of the province or the centre
	Time     time.Time     // what its clock says now
	Heard    time.Duration // how long ago it was heard
}

func (c *Clock) agrees(p Peer, t time.Time) bool { return p.Time.Sub(t).Abs() < c.toleranceFor(p) }

func (c *Clock) toleranceFor(p Peer) time.Duration {
	if c.isOwnOffice(p) {
		return officeTolerance
	}
	return peerTolerance
}

type reading struct {
	Peer
	uptime time.Duration // when it was heard
}

// AsServer makes this a server's clock: only a person confirms a leap, and only several offices raise a doubt.
func (c *Clock) AsServer() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.isServer = true
}

// Hear takes note of a peer's time. A peer can raise a doubt or bear out the system's clock, but never sets the time.
// A time before the program's date, such as the zero time, withdraws what the peer said earlier.
func (c *Clock) Hear(p Peer) {
	if c.cfg.Uptime == nil {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.read()
	before := c.doubt()
	c.peers[p.Device], c.polledAt = reading{p, c.uptime}, time.Time{}
	if p.Time.Before(Built()) {
		delete(c.peers, p.Device)
	}
	c.followPeers()
	c.clearSetback()
	if agreeing, differing, _ := c.poll(c.state.Time); c.doubt() != "" {
		c.state.current().Witnessed = false
	} else if agreeing > differing {
		c.state.current().Witnessed = true
	}
	c.state.current().PeerAhead = 0
	if !c.isServer && c.doubt() == DiffersFromPeer {
		c.state.current().PeerAhead = c.bestPeer().Time.Sub(c.state.Time)
	}
	// An office's question offers the new time at once. A server hears too many for that.
	if after := c.doubt(); after != before || after != "" && !c.isServer {
		c.announce()
	}
}

// recent returns a peer as it stands now, and whether it still counts.
func (c *Clock) recent(r reading) (Peer, bool) {
	r.Heard = c.uptime - r.uptime
	r.Time = r.Time.Add(r.Heard)
	return r.Peer, r.Heard <= readingLifetime
}

func (c *Clock) isOverruled(p Peer) bool {
	ahead, ok := c.state.Overruled[p.Device]
	return ok && (p.Time.Sub(c.state.Time)-ahead).Abs() < Tolerance
}

// poll counts the peers that agree and disagree with t.
func (c *Clock) poll(t time.Time) (agreeing, differing int, serverDiffers bool) {
	for _, r := range c.peers {
		switch p, counts := c.recent(r); {
		case !counts || c.isOverruled(p):
		case c.agrees(p, t):
			agreeing++
		default:
			differing, serverDiffers = differing+1, serverDiffers || p.IsServer
		}
	}
	return agreeing, differing, serverDiffers
}

func (c *Clock) peersDisagree() bool {
	if c.state.Time.Sub(c.polledAt).Abs() < pollLifetime {
		return c.outvoted
	}
	agreeing, differing, serverDiffers := c.poll(c.state.Time)
	c.polledAt, c.outvoted = c.state.Time, differing > agreeing || serverDiffers
	if c.isServer {
		c.outvoted = differing > agreeing && serverDiffers || c.outvotingOffices() > 0
	}
	return c.outvoted
}

// followPeers ends an office machine's hold if its peers bear out the system's clock, and not the held time.
func (c *Clock) followPeers() {
	if c.state.Held == "" || c.isServer {
		return
	}
	forHeld, _, _ := c.poll(c.state.Time)
	for _, t := range []time.Time{c.state.System, c.state.claimed()} {
		if agreeing, differing, serverDiffers := c.poll(t); agreeing > max(differing, forHeld) && !serverDiffers {
			c.settle(t, false)
			return
		}
	}
}

// overrulePeers keeps the peers that a person has just contradicted from raising the same doubt again. A server's
// offices count as contradicted only if she has kept its time against them, so a mistyped year brings their question.
func (c *Clock) overrulePeers(keptAgainstOffices bool) {
	c.polledAt = time.Time{}
	if c.state.Overruled == nil || c.state.current().Step.Abs() > Tolerance {
		c.state.Overruled = map[string]time.Duration{}
	}
	for device, r := range c.peers {
		if c.isOwnOffice(r.Peer) && !keptAgainstOffices {
			continue
		}
		if p, counts := c.recent(r); counts && p.Time.Sub(c.state.Time).Abs() > c.toleranceFor(p)/2 {
			c.state.Overruled[device] = p.Time.Sub(c.state.Time)
		}
	}
}

// bestPeer returns the peer with the median time, among the servers if there are any. If the peers have raised a
// doubt, it is one of those that disagree.
func (c *Clock) bestPeer() *Peer {
	var all, servers []Peer
	onlyDiffering := c.doubt() == DiffersFromPeer
	for _, device := range slices.Sorted(maps.Keys(c.peers)) {
		switch p, counts := c.recent(c.peers[device]); {
		case !counts || onlyDiffering && (c.agrees(p, c.state.Time) || c.isOverruled(p)):
		case p.IsServer:
			servers = append(servers, p)
		default:
			all = append(all, p)
		}
	}
	if len(servers) > 0 {
		all = servers
	}
	if len(all) == 0 {
		return nil
	}
	slices.SortStableFunc(all, func(a, b Peer) int { return a.Time.Compare(b.Time) })
	return &all[len(all)/2]
}
