package daemon

import (
	"cmp"
	"context"

	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/exports"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/sync/identity"
)

// ExportList exports a list of records as a file, and passes it to tell in pieces. At a province, it adds a column for
// the commune unless the request chooses the columns.
func (d *Daemon) ExportList(ctx context.Context, o exports.Order, tell func(any) error) (exports.Written, error) {
	if err := d.engine.AwaitIndex(ctx); err != nil {
		return exports.Written{}, err
	}
	list, err := o.List(d.Pack(), d.opts.Now())
	if err != nil {
		return exports.Written{}, err
	}
	if d.self.Claims.Role == identity.RoleHub && list.Collection.Place == "" && len(o.Columns) == 0 {
		list.CommuneOf = d.communeOfRecord
	}
	if d.self.Claims.Role != identity.RoleHub {
		office, err := d.Desk().Office()
		if err != nil {
			return exports.Written{}, err
		}
		list.Office, list.Sources = office["name"], d.engine
		if list.Roll, err = exports.RollFor(list.Collection, d.roll); err != nil {
			return exports.Written{}, err
		}
	}
	return list.Send(ctx, d.engine, tell)
}

// Desk returns the reception service, which works out due dates and the like, for a command. The node need not run.
func (d *Daemon) Desk() *reception.Desk {
	desk := &reception.Desk{Engine: d.engine, Pack: d.Pack, Now: d.opts.Now}
	if commune := d.self.Config.Commune; commune != nil {
		desk.Commune = cmp.Or(d.Pack().Successors.OfficeName, commune.Name)
	}
	return desk
}

// ImportWordsRequest lists words from imported files with their meanings, for the office to remember. It may be empty.
type ImportWordsRequest struct {
	Officer string
	Words   []imports.Word
}

// ImportWords stores the meanings of words from imported files for later imports, and returns all that are stored.
func (d *Daemon) ImportWords(ctx context.Context, r ImportWordsRequest, _ func(any) error) ([]imports.Word, error) {
	memory := imports.Memory{Engine: d.engine, Pack: d.Pack()}
	if err := memory.Remember(ctx, r.Officer, r.Words); err != nil {
		return nil, err
	}
	return memory.Words()
}

// codeLists gives the command line the office's own hamlets, officers and other codes.
func (d *Daemon) codeLists(context.Context, struct{}, func(any) error) (map[string]*schema.CodeList, error) {
	return d.Pack().CodeLists, nil
}

func (d *Daemon) communeOfRecord(v *engine.View) string {
	return overview.SuccessorName(d.Pack(), downlink.CommuneOf(v.Scope))
}
