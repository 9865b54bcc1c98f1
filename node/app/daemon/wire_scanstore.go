package daemon

import (
	"context"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/server/objectstore"
	"github.com/vungxa/vungxa/node/storage/attach"
)

// newScanStore connects a server's attachments to its object store. The cluster and the replica are opened later.
func (d *Daemon) newScanStore() *objectstore.Service {
	return objectstore.New(objectstore.Config{
		Store: d.store, Attachments: d.attachments, Engine: d.Engine, Scopes: d.self.Config.Scopes,
		Share: func(ctx context.Context, kind, name string, value []byte) error {
			return d.cluster.Share(ctx, kind, name, value)
		},
		Clustered: func() bool { return d.cluster.Clustered() },
		UpToDate: func(ctx context.Context) error {
			if !d.cluster.Clustered() {
				return nil
			}
			return d.cluster.CatchUp(ctx)
		},
		SameProgram: d.checkSameProgram,
		Stored:      func(h attach.Hash) { d.currentReplica().Came(h) },
		Now:         d.opts.Now, Clock: d.opts.clock, Rand: d.opts.Rand,
	})
}

// checkSameProgram returns an error unless every member runs this program. An older one would stop at a shared item of
// a kind that it doesn't know.
func (d *Daemon) checkSameProgram(ctx context.Context) error {
	if !d.cluster.Clustered() {
		return nil
	}
	status, err := d.admin.Members(ctx)
	if err != nil {
		return err
	}
	for _, member := range status.Members {
		if member.Program != d.opts.Program || member.State == "away" {
			return node.Errorf(node.Conflict,
				"Máy chủ %s không trả lời, hoặc chạy phiên bản khác. Mọi máy chủ phải đang chạy cùng một phiên bản.",
				"the member %s doesn't answer, or runs another version; all members must be running the same one",
				member.Name)
		}
	}
	return nil
}
