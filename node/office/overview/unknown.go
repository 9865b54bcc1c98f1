package overview

import (
	"context"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/views/figures"
)

// UnknownPart counts the dossiers that lack a fact on which a figure depends.
type UnknownPart struct {
	ID      string    `json:"id" doc:"The figure that counts and lists them."`
	Label   node.Text `json:"label" doc:"Which fact is unknown."`
	Count   int       `json:"count" doc:"How many dossiers lack it."`
	AtLeast bool      `json:"at_least,omitempty" doc:"At the centre: some provinces don't send this count."`
}

// The counts of dossiers that lack a fact.
const (
	noChannel, noEnding         = "dossiers.no_channel", "dossiers.no_ending"
	noReceipt, noReceiptOpen    = "dossiers.no_receipt", "dossiers.no_receipt_open"
	noStatusOpen, noStatusEnded = "dossiers.no_status_open", "dossiers.no_status_ended"
)

var lackedFacts = map[string]facts.Fact{
	noChannel: facts.Channel, noEnding: facts.Ending, noReceipt: facts.Receipt, noReceiptOpen: facts.Receipt,
	noStatusOpen: facts.Status, noStatusEnded: facts.Status,
}

// unknownCounts returns the IDs of the counts that stand beside a figure.
func unknownCounts(id string) []string {
	switch strings.TrimPrefix(strings.TrimPrefix(id, "dossiers."), "all.") {
	case "online", "online_share", "online_result", "with_channel", "qd766.online":
		return []string{noChannel}
	case "received":
		return []string{noReceipt}
	case "resolved":
		return []string{noStatusEnded, noEnding}
	case "open", "overdue":
		return []string{noStatusOpen, noReceiptOpen}
	case "in_time", "late", "on_time", "punctual", "days", "qd766.on_time":
		return []string{noEnding}
	}
	return nil
}

// unknownParts returns those of some counts that the pack has and that aren't 0. A province whose release doesn't
// send a count mustn't hide what the others have sent.
func (d *Desk) unknownParts(ctx context.Context, q figures.Query, ids []string) (parts []UnknownPart, _ error) {
	lacking := q.Lacking
	q.Lacking = nil
	isAsked := func(scope string) bool { return q.Scopes == nil || slices.Contains(q.Scopes, scope) }
	for _, id := range ids {
		figure, defined := d.Pack.Figure(id)
		if !defined {
			continue
		}
		values, err := d.Figures.Values(ctx, q, id)
		if err != nil {
			return nil, err
		}
		part := UnknownPart{ID: id, Label: lackedFacts[id].Label(), Count: int(values[0].N)}
		for _, count := range figure.Counts() {
			part.AtLeast = part.AtLeast || slices.ContainsFunc(lacking[count.ID], isAsked)
		}
		if part.Count > 0 {
			parts = append(parts, part)
		}
	}
	return parts, nil
}

// addUnknown puts its unknown parts beside each card.
func (d *Desk) addUnknown(ctx context.Context, q figures.Query, cards []Card) error {
	var ids []string
	for _, card := range cards {
		ids = append(ids, unknownCounts(card.ID)...)
	}
	parts, err := d.unknownParts(ctx, q, slices.Compact(slices.Sorted(slices.Values(ids))))
	for i, card := range cards {
		for _, part := range parts {
			if slices.Contains(unknownCounts(card.ID), part.ID) {
				cards[i].Unknown = append(cards[i].Unknown, part)
			}
		}
	}
	return err
}
