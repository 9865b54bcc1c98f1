package main

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"github.com/vungxa/vungxa/desktop/window/child"
)

const (
	// closeWithin is how long the node may hold up a shutdown.
	closeWithin = 25 * time.Second
	// cancelledAfter is how long the program must survive the end of its session to take that for cancelled.
	cancelledAfter = 10 * time.Second
)

// closeAtShutdown has watch, which is shutdown.Watch, close the node when the session ends, so that the next start
// counts no power cut. Windows then ends the program. If it doesn't, because somebody has cancelled at the last moment,
// the keeper starts the node again.
func closeAtShutdown(keeper *child.Keeper, watch func(end func()) (announced func() bool, err error)) error {
	var closeNode atomic.Pointer[func()]
	run := keeper.Run
	keeper.Run = func(ctx context.Context, told func(child.Told), answers <-chan string) error {
		ctx, stop := context.WithCancel(ctx)
		defer stop()
		closed := make(chan struct{})
		defer close(closed)
		stopAndWait := func() {
			stop()
			select {
			case <-closed:
			case <-time.After(closeWithin):
			}
		}
		closeNode.Store(&stopAndWait)
		return errors.Join(run(ctx, told, answers), ctx.Err())
	}
	var recentEnds atomic.Int32
	announced, err := watch(func() {
		recentEnds.Add(1)
		if stopAndWait := closeNode.Load(); stopAndWait != nil {
			(*stopAndWait)()
		}
		time.AfterFunc(cancelledAfter, func() { recentEnds.Add(-1) })
	})
	keeper.Paused = func() bool { return announced() || recentEnds.Load() > 0 }
	return err
}
