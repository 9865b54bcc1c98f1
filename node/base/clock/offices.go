package clock

import "time"

const (
	// officeTolerance is the difference at which an office disagrees with its server. Heartbeats count minutes and
	// blame a clock from 15 on, so the server questions its own before it blames theirs.
	officeTolerance = 14 * time.Minute
	// minOffices is how many offices it takes to put a server's clock in doubt.
	minOffices = 3
)

// isOwnOffice reports whether this is a server, and p a machine of one of its offices.
func (c *Clock) isOwnOffice(p Peer) bool { return c.isServer && !p.IsServer }

// outvotingOffices returns how many offices disagree with a server, or zero unless they are enough for a doubt. Each
// office has one vote, that of most of its machines. The other servers have none, as they may share a time service.
func (c *Clock) outvotingOffices() (differing int) {
	against := map[string]int{}
	for _, r := range c.peers {
		switch p, counts := c.recent(r); {
		case !counts || !c.isOwnOffice(p):
		case c.agrees(p, c.state.Time) || c.isOverruled(p):
			against[p.Office]--
		default:
			against[p.Office]++
		}
	}
	for _, lead := range against {
		if lead > 0 {
			differing++
		}
	}
	if differing < minOffices || 2*differing <= len(against) {
		return 0
	}
	return differing
}
