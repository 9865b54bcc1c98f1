// Package part defines how a feature plugs into a node.
//
// A feature is one package. Its service gets an [Env] and whatever else it needs as fields, never the daemon, and
// declares what it brings with the methods Routes and Part. The [List] in package daemon's parts.go names each service
// once, with the kinds of node that run it, so a feature doesn't have to ask which kind of node it runs on.
//
// A feature doesn't import package api. It declares its routes with package route.
//
// A node goes through these stages:
//
//  1. The store and the engine are opened.
//  2. The parts are constructed. Raft and syncing don't run yet, so a constructor only keeps its Config.
//  3. Raft and syncing are opened. From here on, a part's Items may be called.
//  4. Each part's Open is called, in the order of the list.
//  5. The services of [Served] are constructed. Routes and jobs are served, and the loops run.
//  6. When the loops have stopped, each part's Close is called, in reverse order.
package part

import (
	"context"
	"encoding/json"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/queues"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/sync/hub"
)

// Part is what one feature adds to a node besides its routes. All fields but Name are optional.
type Part struct {
	Name string

	// Jobs are what the command line can ask the running node to do.
	Jobs []Job
	// Loops run in the background while the node runs.
	Loops []loop.Loop
	// Items are the kinds of local items that the feature shares with a province's other members through Raft.
	Items []Item
	// Findings are the rules that must still hold when machines have worked apart. They feed the inbox.
	Findings []findings.Rule
	// Counted, unless nil, takes the place of Findings where only their records are needed, as beside a figure.
	Counted []findings.Rule
	// Queues list what waits for somebody at an office. The province names those that have waited too long.
	Queues []queues.Source

	// Open acquires what the feature needs to run, such as a listener. If it fails, it releases what it has acquired.
	Open func() error
	// Close releases that. It is called only if Open is nil or has succeeded.
	Close func() error
}

// Part returns p, so that a part without routes needs no service to be listed.
func (p Part) Part() Part { return p }

// Item describes one kind of shared item. A member stops at an item of a kind that it doesn't know, so a release may
// write a new kind only once all members run that release.
type Item struct {
	Kind string
	// Apply is called on every member for each committed item, and again after a crash, so it must be idempotent. It
	// calls store to keep the item. If Apply is nil, the item is simply stored.
	Apply func(item hub.Item, store func() error) error
	// Withheld keeps the values out of the journal in a server's backups, because they are secret or hold only in one
	// hub epoch. That an item was emptied is still copied.
	Withheld bool
}

// Job is a task that the command line sends to the running node, because only one process can open the store.
type Job struct {
	Name string
	Run  route.Job
}

// NewJob returns a job whose request is decoded from JSON.
func NewJob[Request, Result any](name string, run func(context.Context, Request) (Result, error)) Job {
	return NewStreamingJob(name, func(ctx context.Context, request Request, _ func(any) error) (Result, error) {
		return run(ctx, request)
	})
}

// NewStreamingJob is like [NewJob], for a job that sends lines to the command while it works.
func NewStreamingJob[Request, Result any](
	name string, run func(ctx context.Context, request Request, send func(line any) error) (Result, error),
) Job {
	return Job{Name: name, Run: func(ctx context.Context, body json.RawMessage, send func(any) error) (any, error) {
		var request Request
		if err := json.Unmarshal(body, &request); err != nil {
			return nil, node.Errorf(node.Invalid,
				"Lệnh gửi tới không đọc được: %w. Có lẽ hai phiên bản chương trình khác nhau.",
				"the request can't be read: %w; perhaps the two programs have different versions", err)
		}
		return run(ctx, request, send)
	}}
}

// RefusedJobs returns jobs that fail with err. They let a node that lacks a feature say why a command can't run there.
func RefusedJobs(err error, names ...string) []Job {
	refuse := func(context.Context, json.RawMessage, func(any) error) (any, error) { return nil, err }
	jobs := make([]Job, len(names))
	for i, name := range names {
		jobs[i] = Job{Name: name, Run: refuse}
	}
	return jobs
}
