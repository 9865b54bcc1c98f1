package overview

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/base/fields"
	"github.com/vungxa/vungxa/node/procedures"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/views/figures"
)

// hasSectors reports whether a figure counts records that have a procedure.
func hasSectors(f *schema.Figure) bool {
	return slices.ContainsFunc(f.Counts(), func(count *schema.Figure) bool {
		clock := count.Counted.Collection.Clock
		return clock != nil && clock.Procedure != ""
	})
}

// knownProcedures makes the list once for a request, because it is copied as soon as any procedure has been replaced.
func (d *Desk) knownProcedures() (_ *procedures.List, err error) {
	if d.known == nil {
		d.known, err = procedures.Known(d.Pack)
	}
	return d.known, err
}

// groupSectors makes a query by sector count each procedure under the name of its sector. As in reports, the national
// list decides, and an office's word counts only for a procedure that the list lacks.
func (d *Desk) groupSectors(q figures.Query) (figures.Query, error) {
	if q.By != figures.BySector {
		return q, nil
	}
	list, err := d.knownProcedures()
	if err != nil {
		return q, err
	}
	national, own := list.Fields(), map[[2]string]string{}
	q.Regroup = func(scope, code string) string { return cmp.Or(national[code], own[[2]string{scope, code}]) }
	return q, d.source.EachPlaced("own_procedures", func(p engine.Placed) error {
		own[[2]string{string(p.Scope), fields.Text("Ma").Get(p.Values)}] = fields.Text("LinhVuc").Get(p.Values)
		return nil
	})
}

// proceduresIn returns the codes of a sector's procedures that a figure counts in the query's period.
func (d *Desk) proceduresIn(ctx context.Context, q figures.Query, f *schema.Figure, sector string) ([]string, error) {
	sectors, err := d.splitBy(q, figures.BySector)
	if err != nil {
		return nil, err
	}
	q.By, q.Keys, q.Regroup = "kind", nil, nil
	groups, err := d.history(q, 0).grouped(ctx, f.Counts(), func(cell figures.Cell) string {
		if sectors.Regroup(cell.Scope, cell.Key) != sector {
			return ""
		}
		return cell.Key
	})
	return slices.Sorted(maps.Keys(groups)), err
}
