package conflicts

import (
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/facts/feebook"
)

// Refunds is a dispute about a refund that has met another, or a lowered payment. All of them count, but they may
// record one payout twice. Its only side is the record as it stands.
const Refunds Kind = "refunds"

// disputedRefunds returns the dispute about a record's refunds, if it has one.
func (r Record) disputedRefunds(values map[string]any) []Dispute {
	list, _ := feebook.Fields(r.Collection)
	heads := r.current(list)
	isDisputed := len(heads) > 0 && feebook.FellAfterRefund(r.Collection, values) && r.disputedFee() == ""
	for i, a := range heads {
		diverges := func(b crdt.Write) bool { return feebook.Diverge(r.value(list, a), r.value(list, b)) }
		isDisputed = isDisputed || slices.ContainsFunc(heads[:i], diverges)
	}
	if !isDisputed {
		return nil
	}
	return []Dispute{{Kind: Refunds, Fields: []string{list}, Sides: []Side{{Values: map[string]any{}}}}}
}
