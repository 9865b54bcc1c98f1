package members

import (
	"context"
	"time"

	"github.com/vungxa/vungxa/node/base/loop"
)

const (
	// turnLength is the time between two members' turns. It is long enough for a poll to notice a member that is away.
	turnLength = PollInterval + 2*time.Second
	// maxTurnWait is how long a member waits for another that doesn't serve. That one may be gone for days.
	maxTurnWait = 5 * time.Minute
)

// AwaitTurn returns when this member may stop for a moment, given that all members want to at about the same time.
// They go in the order of their devices, and each waits until the others serve, so the cluster keeps its majority.
func (c *Cluster) AwaitTurn(ctx context.Context) {
	for _, other := range c.Others() {
		if other.Device.String() < c.device() {
			loop.Sleep(ctx, turnLength)
		}
	}
	for waited := time.Duration(0); waited < maxTurnWait && ctx.Err() == nil; waited += PollInterval {
		if len(c.Unavailable()) == 0 {
			return
		}
		loop.Sleep(ctx, PollInterval)
	}
}
