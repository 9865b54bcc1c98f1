package replica

import (
	"errors"
	"time"
)

var errNetworkChanged = errors.New("this machine's network has changed")

// workingBytes is how much a session must have delivered to count as a success, however soon its connection is lost.
const workingBytes = 64 << 10

// NetworkChanged calls the unreachable peers at once, and gives up the calls that still wait for an answer. Unlike
// Kick, it keeps the rest that follows a spent budget.
func (r *Replica) NetworkChanged() {
	for _, p := range r.list() {
		if p.place() != "" {
			p.callAgain()
		}
	}
}

func (p *peer) callAgain() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.state.Connected {
		return
	}
	if p.failures > 0 {
		p.failures, p.notBefore = 0, time.Time{}
	}
	p.stop(errNetworkChanged)
	p.nudge()
}

// unanswered brings the next call forward, if Config.Unanswered wants that, after a call that began at began.
func (r *Replica) unanswered(p *peer, began time.Time, err error) {
	if r.cfg.Unanswered == nil {
		return
	}
	within := r.cfg.Unanswered(p.PeerKey, err)
	p.mu.Lock()
	defer p.mu.Unlock()
	if next := began.Add(within); within > 0 && next.Before(p.notBefore) {
		p.notBefore = next
	}
}

// worked resets the backoff.
func (p *peer) worked() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.failures = 0
}
