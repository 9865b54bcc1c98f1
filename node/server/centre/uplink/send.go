package uplink

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/records/views/figures"
	"github.com/vungxa/vungxa/node/server/centre"
	"github.com/vungxa/vungxa/node/server/members"
)

// Everything that is sent stays in the centre's log, so sending is rate limited. A change is sent after sendDelay.
// After a burst of sendBurst, a busy province sends once in sendEvery. Withdrawals and urgent senders don't wait.
const (
	sendDelay = time.Second
	sendEvery = 5 * time.Minute
	sendBurst = 60
)

// pacer is that rate limit, as a leaky bucket.
type pacer struct {
	debt time.Duration // sendEvery for each sending, less the time that has passed
	last time.Time
}

// pause returns how long to wait before sending. There is no wait before the first time.
func (p *pacer) pause(now time.Time) time.Duration {
	last := p.last
	if p.last = now; last.IsZero() {
		return 0
	}
	p.debt = max(0, p.debt-now.Sub(last).Abs())
	return min(sendEvery, max(sendDelay, p.debt-sendBurst*sendEvery))
}

func (p *pacer) sent() { p.debt += sendEvery }

func (u *Uplink) sendLoop() loop.Loop {
	return loop.Loop{
		Name: "uplink.send", Backoff: loop.Backoff{Max: sendEvery}, Wake: u.wakeSend,
		Run: func(ctx context.Context) error {
			if u.current.Load() == nil {
				return nil
			}
			if loop.Sleep(ctx, sendDelay); ctx.Err() != nil {
				return nil
			}
			return u.send(ctx)
		},
		Next: func() time.Duration {
			if !u.sending && u.current.Load() != nil { // It may have to take over.
				return members.PollInterval
			}
			return cmp.Or(u.postponed, u.idleWait())
		},
		Changed: []func() <-chan struct{}{
			u.onceOpen(func(Node) <-chan struct{} { return u.cfg.Unfiltered.Changed() }),
			u.onceOpen(func(Node) <-chan struct{} { return u.cfg.MachinesChanged() }),
			// What another member had sent may come back from the centre, and have to be corrected.
			u.onceOpen(func(n Node) <-chan struct{} { return n.Engine().Changed() }),
			u.onceOpen(Node.Changed),
		},
	}
}

// idleWait returns how long the figures wait to be sent again if nothing changes.
func (u *Uplink) idleWait() time.Duration {
	if u.cfg.Refresh == nil {
		return centre.Refresh
	}
	return u.cfg.Refresh()
}

// send withdraws the records that may not stay, and sends the figures, if this member is the sender.
func (u *Uplink) send(ctx context.Context) error {
	wasSending := u.sending
	u.sending, u.postponed = false, 0
	if u.cfg.Members.CheckServing() != nil || u.sender() != nil {
		return nil
	}
	n, err := u.acquire()
	if n == nil {
		return err
	}
	defer n.release()
	if advice, _, err := u.unshared(); err != nil || advice != nil {
		return err
	}
	if !wasSending {
		if err := u.cfg.Members.CatchUp(ctx); err != nil {
			return err
		}
	}
	u.sending = true
	errWithdraw := n.post.Withdraw(ctx) // Without a connection too, so that a copy that hasn't left yet never does.
	if !n.ready.Load() || !n.Connection().CaughtUp {
		return errWithdraw
	}
	return errors.Join(errWithdraw, runSenders(ctx, n.Engine(), u.urgentSenders), u.sendPaced(ctx, n))
}

// sendPaced sends the figures and runs the ordinary senders, unless the rate limit holds them back. A pass that saves
// nothing doesn't count towards it.
func (u *Uplink) sendPaced(ctx context.Context, n *openNode) error {
	if pause := u.pace.pause(u.cfg.Now()); pause > sendDelay {
		u.postponed = pause
		return nil
	}
	saved := n.Engine().Changed()
	errFigures := n.post.SendFigures(ctx)
	if errors.Is(errFigures, figures.ErrCounting) {
		errFigures = nil // That is no failure: the figures are sent with the next change.
	}
	errSenders := runSenders(ctx, n.Engine(), u.senders)
	select {
	case <-saved:
		u.pace.sent()
	default:
	}
	return errors.Join(errFigures, errSenders)
}
