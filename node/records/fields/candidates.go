package fields

import (
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// Candidates narrows some records to at least those in any of the subsets. Records without an index stay whole.
type Candidates struct {
	Of      Records
	Subsets []subset.Subset
}

// EachPlaced calls f with the candidates in a collection.
func (c Candidates) EachPlaced(collection string, f func(engine.Placed) error) error {
	if indexed, ok := c.Of.(interface {
		EachPlacedCandidate(string, []subset.Subset, func(engine.Placed) error) error
	}); ok {
		return indexed.EachPlacedCandidate(collection, c.Subsets, f)
	}
	return c.Of.EachPlaced(collection, f)
}
