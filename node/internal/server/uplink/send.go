package uplink

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/acts"
	"github.com/vungxa/vungxa/node/centre"
	"github.com/vungxa/vungxa/node/internal/base/loop"
	"github.com/vungxa/vungxa/node/internal/feature/payload"
	"github.com/vungxa/vungxa/node/internal/server/cluster"
	"github.com/vungxa/vungxa/node/places"
	"github.com/vungxa/vungxa/node/views/figures"
)

// Everything that is sent stays in the centre's log, so sending is rate limited. A change is sent after sendDelay.
// After a burst of sendBurst, a busy province sends once in sendEvery.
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
	// Until there is a node, its opening is the only change that matters.
	onceOpen := func(changed func(Node) <-chan struct{}) func() <-chan struct{} {
		return func() <-chan struct{} {
			if n := u.current.Load(); n != nil {
				return changed(n)
			}
			return u.opened
		}
	}
	lagging := false
	return loop.Loop{
		Name: "uplink.send", Backoff: loop.Backoff{Max: sendEvery},
		Run: func(ctx context.Context) error {
			n := u.current.Load()
			if n == nil {
				return nil
			}
			loop.Sleep(ctx, u.pace.pause(u.cfg.Now()))
			if lagging = u.cfg.Serves() != nil; lagging || ctx.Err() != nil {
				return nil
			}
			return u.send(ctx, n)
		},
		Next: func() time.Duration {
			if lagging {
				return cluster.PollInterval
			}
			return centre.Refresh
		},
		Changed: []func() <-chan struct{}{
			onceOpen(func(Node) <-chan struct{} { return u.cfg.Engine.Changed() }),
			onceOpen(func(Node) <-chan struct{} { return u.cfg.MachinesChanged() }),
			// What an earlier node had sent may come back from the centre.
			onceOpen(func(n Node) <-chan struct{} { return n.Engine().Changed() }),
			onceOpen(Node.Changed),
		},
	}
}

// send sends the figures and withdraws the records that may not stay, if this server is the holder.
func (u *Uplink) send(ctx context.Context, n *openNode) error {
	if joined, err := hasJoined(n); err != nil || !joined {
		return err
	}
	u.pace.sent()
	if err := u.recordHolder(ctx, n); err != nil {
		return err
	}
	if other, err := u.elsewhere(); err != nil || other != nil {
		return err
	}
	errWithdraw, errFigures := n.post.Withdraw(ctx), n.post.SendFigures(ctx)
	if errors.Is(errFigures, figures.ErrCounting) {
		errFigures = nil // That is no failure: the figures are sent with the next change.
	}
	return errors.Join(errWithdraw, errFigures, u.runSenders(ctx, n.Engine()))
}

// joinedNode returns the node if it may send. It returns nil and no error if the province hasn't joined the centre.
func (u *Uplink) joinedNode() (*openNode, error) {
	other, err := u.elsewhere()
	if other != nil {
		err = &node.Error{Code: node.Conflict, Message: other.advice}
	}
	if err != nil {
		return nil, err
	}
	n, err := u.node(false)
	if n == nil {
		return nil, err
	}
	if joined, err := hasJoined(n); err != nil || !joined {
		return nil, err
	}
	if err := u.rejected(n); err != nil {
		return nil, err
	}
	return n, nil
}

// ForCentre lists what is sent automatically, and the records that wait for an administrator's approval.
func (u *Uplink) ForCentre() (centre.List, error) {
	if u == nil {
		return centre.List{}, payload.ErrNoProvince
	}
	n, err := u.joinedNode()
	if n == nil {
		return centre.Announce(u.cfg.Pack()), err
	}
	list, err := n.post.List()
	list.Connected = n.Connection().Connected
	return list, err
}

var errNotJoined = node.Errorf(node.Conflict,
	"Tỉnh chưa kết nối với trung ương. Hãy gõ mã trên thư mời trước (vungxa join).",
	"the province hasn't joined the centre; type the code of its letter first (vungxa join)")

// SendToCentre sends the records that an administrator has approved, and audits that.
func (u *Uplink) SendToCentre(ctx context.Context, by string, r payload.SendOrder) (result payload.SentUp, err error) {
	if u == nil {
		return result, payload.ErrNoProvince
	}
	n, err := u.joinedNode()
	if err != nil {
		return result, err
	}
	if n == nil {
		return result, errNotJoined
	}
	if result.Sent, err = n.post.Send(ctx, r.Marks); err != nil || result.Sent == 0 {
		return result, err
	}
	about := fmt.Sprintf("%s: %d", places.Country.Name, result.Sent)
	return result, u.cfg.Audit.Note(ctx, acts.Act{Kind: acts.Export, By: by, About: about})
}
