package reports

import (
	"weak"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/office/reports/sources"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// basis is a count's only way to the records, and notes what the count reads. So it knows how long the count holds.
type basis struct {
	desk      *Desk
	pack      *schema.Pack
	revisions map[string]uint64             // by collection, from before it was first read
	roll      weak.Pointer[households.Roll] // zero if none was read; its owner replaces it when people change
	// A period that is still running counts alike from fromMS until just before untilMS. Both are 0 for any other.
	fromMS, untilMS int64
}

// holds reports whether nothing that was read has changed, and the clock has reached none of its dates.
func (b *basis) holds() bool {
	for collection, revision := range b.revisions {
		if b.desk.Engine.ReadingRevision(collection) != revision {
			return false
		}
	}
	if b.roll != (weak.Pointer[households.Roll]{}) {
		// If the roll can't be read, counting again reports that.
		if roll, err := b.desk.Roll(); err != nil || weak.Make(roll) != b.roll {
			return false
		}
	}
	now := b.desk.now().UnixMilli()
	return b.pack == b.desk.Pack() && (b.untilMS == 0 || b.fromMS <= now && now < b.untilMS)
}

func (b *basis) reads(collection string) {
	if _, noted := b.revisions[collection]; !noted {
		b.revisions[collection] = b.desk.Engine.ReadingRevision(collection)
	}
}

func (b *basis) readRoll() (*households.Roll, error) {
	roll, err := b.desk.Roll()
	b.roll = weak.Make(roll)
	return roll, err
}

// watchHits makes a plan's figures note the registers that they read.
func (b *basis) watchHits(plan *sources.Plan) {
	hits := plan.Hits
	plan.Hits = func(id string, in tally.Range, yield func(figures.Hit) bool) error {
		figure, err := b.desk.Engine.Figures().Find(id)
		if err != nil {
			return err
		}
		for _, count := range figure.Listed.Counts() {
			b.reads(count.Counted.ID)
		}
		return hits(id, in, yield)
	}
}

// EachRecord implements [sources.Records].
func (b *basis) EachRecord(collection string, f subset.Visit) error {
	return b.desk.Engine.EachRecord(collection, b.noting(collection, f))
}

// EachCandidate lets [subset.Each] use the engine's index.
func (b *basis) EachCandidate(c *schema.Collection, subsets []subset.Subset, f subset.Visit) error {
	return subset.Each(b.desk.Engine, c, subsets, b.noting(c.ID, f))
}

func (b *basis) noting(collection string, f subset.Visit) subset.Visit {
	b.reads(collection)
	c, known := b.pack.Collection(collection)
	if !known || b.untilMS == 0 {
		return f
	}
	return func(id crdt.RecordID, madeMS int64, values map[string]any) error {
		b.await(facts.Stored(c, values).FirstDue)
		for _, field := range c.Fields {
			if field.Type == schema.Datetime { // A date passes at midnight, which no count outlasts.
				b.await(c.Moment(field.Name, values))
			}
		}
		return f(id, madeMS, values)
	}
}

// await ends the count's validity at a moment that is still to come. A deadline is missed only just after it.
func (b *basis) await(ms *int64) {
	if ms != nil && *ms >= b.fromMS {
		b.untilMS = min(b.untilMS, max(*ms, b.fromMS+1))
	}
}
