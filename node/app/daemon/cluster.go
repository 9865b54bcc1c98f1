package daemon

import (
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/engine"
)

// These methods look up the writer and the cluster when they are called, since parts are wired before those exist.

// SaveIn commits saves for communes, each in its own Scope, and returns the records' IDs for each save. They reach the
// offices at their next sync. Only collections and fields that the pack marks `from: province` can be written. After an
// error some of the saves may be committed, each of them whole.
func (d *Daemon) SaveIn(ctx context.Context, saves []engine.Save) ([][]crdt.RecordID, error) {
	return d.writer.SaveIn(ctx, saves)
}

// Share writes a local item on every member of a province. When it returns, the item is durable.
func (d *Daemon) Share(ctx context.Context, kind, name string, value []byte) error {
	return d.cluster.Share(ctx, kind, name, value)
}

// WhileLeading runs a job whenever this node leads, until ctx ends or the job returns by itself. For a moment two
// members can both believe that they lead, so work that must happen only once is first noted by SaveIn or Share.
func (d *Daemon) WhileLeading(ctx context.Context, job func(context.Context) error) error {
	return d.cluster.WhileLeading(ctx, job)
}
