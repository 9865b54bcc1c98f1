package main

import (
	"context"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/vungxa/vungxa/desktop/window/child"
)

func TestANodeThatWasClosedForAShutdownRestartsOnlyIfThatIsCancelled(t *testing.T) {
	for _, cancelled := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			var runs, announced atomic.Bool
			keeper := child.NewKeeper(child.Node{}, time.Now, func(child.State) {})
			keeper.Run = func(ctx context.Context, _ func(child.Told), _ <-chan string) error {
				runs.Store(true)
				<-ctx.Done()
				runs.Store(false)
				return nil
			}
			var endSession func()
			watch := func(end func()) (func() bool, error) { endSession = end; return announced.Load, nil }
			if err := closeAtShutdown(keeper, watch); err != nil {
				t.Fatal(err)
			}
			go keeper.Keep(t.Context())
			synctest.Wait()
			announced.Store(!cancelled)
			if endSession(); runs.Load() {
				t.Error("the session has ended before the node has closed")
			}
			if <-time.After(cancelledAfter / 2); runs.Load() {
				t.Error("the node has started while Windows may still end it")
			}
			if <-time.After(cancelledAfter); runs.Load() != cancelled {
				t.Errorf("cancelled is %t, and running is %t", cancelled, runs.Load())
			}
		})
	}
}
