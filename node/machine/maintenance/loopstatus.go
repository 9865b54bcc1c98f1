package maintenance

import (
	"context"
	"time"

	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file tells an administrator when each background loop last ran, and how it last failed.
//
// It only shows what the runner of package loop has noted, and keeps nothing itself.

// Reporter answers from a node's runner.
type Reporter struct {
	Statuses func() []loop.Status
}

// LoopStatus is the state of one background loop.
type LoopStatus struct {
	Name        string `json:"name"`
	Running     bool   `json:"running" doc:"A pass is under way. A loop that serves connections is always running."`
	LastRunMS   int64  `json:"last_run_ms,omitempty" doc:"When the latest pass began."`
	Failures    int    `json:"failures" doc:"Consecutive failed passes; 0 while the loop is healthy."`
	LastError   string `json:"last_error,omitempty" doc:"The latest failure, also after a recovery."`
	LastErrorMS int64  `json:"last_error_ms,omitempty"`
}

// LoopStatuses lists a node's background loops.
type LoopStatuses struct {
	Loops []LoopStatus `json:"loops" nullable:"false"`
}

// Routes returns the feature's routes.
func (s *Reporter) Routes() []route.Route {
	return route.Group(route.TagMachine, route.Everywhere,
		route.New(route.Get("/node/loops", schema.Manage, "loops",
			"When each background loop last ran, and its last error."), s.list),
	)
}

func (s *Reporter) list(context.Context, route.Caller, *struct{}) (LoopStatuses, error) {
	answer := LoopStatuses{Loops: []LoopStatus{}}
	for _, status := range s.Statuses() {
		one := LoopStatus{
			Name: status.Name, Running: status.Running, Failures: status.Failures,
			LastRunMS: unixMilli(status.LastRun), LastErrorMS: unixMilli(status.LastErrorAt),
		}
		if status.LastError != nil {
			one.LastError = status.LastError.Error()
		}
		answer.Loops = append(answer.Loops, one)
	}
	return answer, nil
}

func unixMilli(t time.Time) int64 {
	if t.IsZero() {
		return 0
	}
	return t.UnixMilli()
}
