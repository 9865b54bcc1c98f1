package maintenance

import (
	"context"
	"time"

	"github.com/vungxa/vungxa/node/base/loop"
)

// A piece of work that took longer than this was not part of the same run, or was slowed down by the disk anyway.
const longestPiece = time.Second

// HalfSpeed returns a function to call between pieces of work. It rests for as long as the last piece took, so that
// the work takes at most half of one core. It is not safe for concurrent use.
func HalfSpeed(now func() time.Time) func(context.Context) {
	var resumed time.Time
	return func(ctx context.Context) {
		if worked := now().Sub(resumed); worked < longestPiece {
			loop.Sleep(ctx, worked)
		}
		resumed = now()
	}
}
