package overview

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/node/packs/procedures"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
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

func readSectors(list *procedures.List, records Records, pack *schema.Pack) (*procedures.Sectors, error) {
	return list.Sectors(pack, func(collection string, f func(string, map[string]any)) error {
		return records.EachPlaced(collection, func(p engine.Placed) error {
			f(string(p.Scope), p.Values)
			return nil
		})
	})
}

// SectorNames returns the names under which figures count dossiers, in order.
func SectorNames(records Records, pack *schema.Pack) ([]string, error) {
	list, err := procedures.Known(pack)
	if err != nil {
		return nil, err
	}
	sectors, err := readSectors(list, records, pack)
	return sectors.Names(records.Figures().Filings()...), err
}

// groupSectors makes a query by sector count each dossier under the name of its sector.
func (d *Desk) groupSectors(q figures.Query) (figures.Query, error) {
	if q.By != figures.BySector {
		return q, nil
	}
	list, err := d.knownProcedures()
	if err != nil {
		return q, err
	}
	sectors, err := readSectors(list, d.source, d.Pack)
	q.Regroup = func(scope, key string) string { return sectors.Of(scope, figures.FilingOf(key)) }
	return q, err
}

// proceduresIn returns the codes or written names of a sector's procedures that a figure counts in the query's period.
func (d *Desk) proceduresIn(ctx context.Context, q figures.Query, f *schema.Figure, sector string) ([]string, error) {
	q, err := d.splitBy(q, figures.BySector)
	if err != nil {
		return nil, err
	}
	sectorOf := q.Regroup
	q.Regroup = func(scope, key string) string {
		if sectorOf(scope, key) != sector {
			return ""
		}
		filing := figures.FilingOf(key)
		return cmp.Or(filing.Name, filing.Code)
	}
	groups, err := d.history(q, 0).grouped(ctx, f.Counts(), func(cell figures.Cell) string { return cell.Key })
	return slices.Sorted(maps.Keys(groups)), err
}
