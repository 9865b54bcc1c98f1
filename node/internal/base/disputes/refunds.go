package disputes

import (
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/internal/base/feebook"
)

// Refunds is a dispute about refunds that machines have booked apart. All of them count, but they may record one payout
// twice. Its only side is the record as it stands.
const Refunds Kind = "refunds"

// disputedRefunds returns the dispute about a record's refunds, if it has one.
func (r Record) disputedRefunds() []Dispute {
	list, _ := feebook.Fields(r.Collection)
	heads := r.current(list)
	for i, a := range heads {
		diverges := func(b crdt.Write) bool { return feebook.Diverge(r.value(list, a), r.value(list, b)) }
		if slices.ContainsFunc(heads[:i], diverges) {
			return []Dispute{{Kind: Refunds, Fields: []string{list}, Sides: []Side{{Values: map[string]any{}}}}}
		}
	}
	return nil
}
