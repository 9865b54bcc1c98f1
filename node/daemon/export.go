package daemon

import (
	"context"

	"github.com/vungxa/vungxa/node/exports"
	"github.com/vungxa/vungxa/node/schema"
)

// ExportList sends a list as the pieces of a file.
func (d *Daemon) ExportList(ctx context.Context, o exports.Order, tell func(any) error) (exports.Written, error) {
	if err := d.engine.AwaitIndex(ctx); err != nil {
		return exports.Written{}, err
	}
	list, err := o.List(d.Pack(), d.opts.Now())
	if err != nil {
		return exports.Written{}, err
	}
	return list.Send(ctx, d.engine, tell)
}

// codeLists gives the command line the office's own hamlets, officers and other codes.
func (d *Daemon) codeLists(context.Context, struct{}, func(any) error) (map[string]*schema.CodeList, error) {
	return d.Pack().CodeLists, nil
}
