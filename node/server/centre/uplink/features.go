package uplink

import (
	"context"
	"errors"

	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/views/figures"
)

// Sender saves in the uplink what a feature tells the centre. It derives that from the province's own records, and
// saves only what differs, so that another member can take over at any moment.
type Sender func(ctx context.Context, up *engine.Engine) error

// OnSend registers a sender, which runs on the sending member after either store has changed. It must be called before
// the node runs.
func (u *Uplink) OnSend(send Sender) { u.senders = append(u.senders, send) }

// OnSendUrgent is like OnSend, without the rate limit. It suits a cheap sender that saves only when a person has acted.
func (u *Uplink) OnSendUrgent(send Sender) { u.urgentSenders = append(u.urgentSenders, send) }

// Records returns the engine of this member's uplink, for reading what the centre has sent. It returns nil while there
// is no uplink. Call it for each use: a new invitation replaces the engine, and its revisions start again.
func (u *Uplink) Records() *engine.Engine {
	if u == nil {
		return nil
	}
	if n := u.current.Load(); n != nil {
		return n.Engine()
	}
	return nil
}

// runSenders runs every sender, even if one fails. One that finds the figures still being counted runs again with the
// next change.
func runSenders(ctx context.Context, up *engine.Engine, senders []Sender) (failed error) {
	for _, send := range senders {
		if err := send(ctx, up); !errors.Is(err, figures.ErrCounting) {
			failed = errors.Join(failed, err)
		}
	}
	return failed
}
