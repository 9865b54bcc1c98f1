package sources

import (
	"maps"
	"math"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// each calls f with at least those records of a register that some sources may count, and with its oldest.
func (c *counter) each(r *register, sources []*Source, f func(*record)) error {
	visit := func(id crdt.RecordID, madeMS int64, values map[string]any) error {
		// A prepared record was never received, so it can't have been withdrawn or refused either.
		if !r.collection.IsPrepared(values) {
			f(c.newRecord(r, id, madeMS, values))
		}
		return nil
	}
	if subsets := c.subsetsOf(r.collection, sources); subsets != nil {
		return subset.Each(c.records, r.collection, subsets, visit)
	}
	return c.records.EachRecord(r.ID, visit)
}

// subsetsOf returns the parts of a register that each has to read, or nil if it needs all.
func (c *counter) subsetsOf(of *schema.Collection, sources []*Source) []subset.Subset {
	wanted := map[subset.Subset]bool{}
	addOldest := func(date string) {
		wanted[subset.Earliest{Field: date, FromMS: math.MinInt64}], wanted[subset.Equal{Field: date}] = true, true
	}
	if of.KPI != nil {
		addOldest(of.KPI.Received)
	}
	for _, s := range sources {
		for ; s != nil; s = s.whole {
			switch from, until := c.span(s); {
			case of.KPI != nil && (s.stage != "" || s.date != "" && s.date == of.KPI.Resolved):
				wanted[subset.Active{FromMS: from}] = true
			case s.date == "", of.KPI == nil && s.shift != "": // No index tells which record was made first.
				return nil
			default:
				if until == c.period.Until.UnixMilli() && !c.PeriodEnd.IsZero() && !c.PeriodEnd.Equal(c.period.Until) {
					until = math.MaxInt64 // A running period's count is kept until the next record's time comes.
				}
				if wanted[subset.Dated{Field: s.date, FromMS: from, ToMS: until}] = true; of.KPI == nil {
					addOldest(s.date)
				}
			}
		}
	}
	return slices.Collect(maps.Keys(wanted))
}
