package reportsapi

import (
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/visible"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/derived"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// unfilteredCounts lets a report count all records, whoever opens it. It reads and saves single records as the caller.
type unfilteredCounts struct {
	reports.Engine
	records *visible.Records
}

func (u unfilteredCounts) Get(ctx context.Context, collection string, id crdt.RecordID) (*engine.View, error) {
	return u.records.Get(ctx, collection, id)
}

func (u unfilteredCounts) Save(ctx context.Context, save engine.Save) ([]crdt.RecordID, error) {
	return u.records.Save(ctx, save)
}

func (u unfilteredCounts) EachCandidate(c *schema.Collection, subsets []subset.Subset, f subset.Visit) error {
	return subset.Each(u.Engine, c, subsets, f)
}

func (u unfilteredCounts) EachPlacedCandidate(name string, subsets []subset.Subset, f func(engine.Placed) error) error {
	return fields.Candidates{Of: u.Engine, Subsets: subsets}.EachPlaced(name, f)
}

func (u unfilteredCounts) Derived() *derived.Cache { return derived.Of(u.Engine) }
