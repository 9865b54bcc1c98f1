package reportsapi

import (
	"context"
	"time"

	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/people/damages"
	"github.com/vungxa/vungxa/node/office/reports"
)

// OfficePart recounts an office's reports when their records change, and asks about those that were made apart. It
// has own forms erased with their sources, and orders is the collection in which eraser keeps its orders.
func OfficePart(env part.Env, eraser reports.Eraser, orders string) part.Part {
	desk := &reports.Desk{Engine: env.Unfiltered, Pack: env.Pack, Now: env.Now}
	var again time.Duration
	recount := loop.Loop{
		Name: "reports.recount", Watch: append(reports.Collections(), damages.Collection),
		Next: func() time.Duration { return again }, Backoff: loop.Backoff{Max: time.Minute},
		Run: func(ctx context.Context) (err error) {
			// The saves of one dialog or one sync arrive one by one, and make one recount.
			if loop.Sleep(ctx, 2*time.Second); ctx.Err() == nil {
				again, err = desk.Recount(ctx)
			}
			return err
		},
	}
	follow := loop.Loop{
		Name: "reports.follow", Watch: append(reports.OwnCollections(), orders), Every: time.Hour,
		Run: func(ctx context.Context) error { return desk.FollowSources(ctx, env.Unfiltered, eraser) },
	}
	for _, c := range env.Pack().Collections {
		if c.Secret != nil {
			follow.Watch = append(follow.Watch, c.ID)
		}
	}
	rules := []findings.Rule{desk.Findings(env.Unfiltered)}
	return part.Part{Name: "reports", Findings: rules, Loops: []loop.Loop{recount, follow}}
}
