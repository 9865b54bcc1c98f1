package daemon

import (
	"context"

	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/exports"
	"github.com/vungxa/vungxa/node/internal/downlink"
	"github.com/vungxa/vungxa/node/overview"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/sync/identity"
)

// ExportList sends a list as the pieces of a file. At a province, the commune is added unless columns are chosen.
func (d *Daemon) ExportList(ctx context.Context, o exports.Order, tell func(any) error) (exports.Written, error) {
	if err := d.engine.AwaitIndex(ctx); err != nil {
		return exports.Written{}, err
	}
	list, err := o.List(d.Pack(), d.opts.Now())
	if err != nil {
		return exports.Written{}, err
	}
	if d.self.Claims.Role == identity.RoleHub && list.Collection.Place == "" && len(o.Columns) == 0 {
		list.CommuneOf = func(v *engine.View) string {
			return overview.SuccessorName(list.Pack, downlink.CommuneOf(v.Scope))
		}
	}
	return list.Send(ctx, d.engine, tell)
}

// codeLists gives the command line the office's own hamlets, officers and other codes.
func (d *Daemon) codeLists(context.Context, struct{}, func(any) error) (map[string]*schema.CodeList, error) {
	return d.Pack().CodeLists, nil
}
