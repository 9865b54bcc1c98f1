package overview

import (
	"slices"

	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
)

// This file keeps the days that the portal's lists don't reach out of comparisons. Such days have only the dossiers
// that were still open later, so their counts are too low and their shares too poor.

// shortUnits returns the codes of today's communes whose lists miss a part of a range. It must not be modified.
func (d *Desk) shortUnits(r tally.Range) map[string]bool {
	if d.short[r] == nil {
		d.short[r] = map[string]bool{}
		period := PeriodOf(r)
		for scope := range d.lists.UntilByScope() {
			code := d.communeOf(figures.Cell{Scope: string(scope)})
			var scopes []string
			for _, member := range d.Pack.Successors.Communes.Members(code) {
				scopes = append(scopes, scopePrefix+member)
			}
			if len(d.lists.Of(scopes, d.Pack.Collections...).Short(period.From, period.To)) > 0 {
				d.short[r][code] = true
			}
		}
	}
	return d.short[r]
}

// shortFor is like shortUnits, for the communes of a query and a figure that the lists may feed.
func (d *Desk) shortFor(f *schema.Figure, q figures.Query, r tally.Range) (codes []string) {
	if !isListed(f) {
		return nil
	}
	for code := range d.shortUnits(r) {
		isAsked := func(scope string) bool { return d.communeOf(figures.Cell{Scope: scope}) == code }
		if q.Scopes == nil || slices.ContainsFunc(q.Scopes, isAsked) {
			codes = append(codes, code)
		}
	}
	return codes
}

func isListed(f *schema.Figure) bool {
	hasLists := func(count *schema.Figure) bool { return naturalkey.HasLists(count.Counted.Collection) }
	return slices.ContainsFunc(f.Counts(), hasLists)
}

// mayCompare reports whether the lists of enough of a query's communes cover both its range and an earlier one.
func (d *Desk) mayCompare(f *schema.Figure, q figures.Query, earlier tally.Range) bool {
	short := max(len(d.shortFor(f, q, q.Range)), len(d.shortFor(f, q, earlier)))
	if short == 0 {
		return true
	}
	communes := map[string]bool{}
	for _, m := range d.machinesOf(q) {
		communes[d.Pack.Successors.Communes.Successor(m.Commune)] = true
	}
	return Covered(len(communes)-short, len(communes))
}

// ListsFallShort reports whether the portal's lists miss a part of a range that a figure counts.
func (d *Desk) ListsFallShort(f *schema.Figure, q figures.Query, r tally.Range) bool {
	return len(d.shortFor(f, q, r)) > 0
}
