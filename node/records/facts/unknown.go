package facts

import (
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Fact names something that a record may not say, mostly because it was imported. Reports store these names.
type Fact string

// The facts that can be unknown.
const (
	Channel Fact = "channel" // how a dossier was handed in
	Status  Fact = "status"
	Receipt Fact = "receipt" // the day on which the work was received
	Ending  Fact = "ending"  // the day on which work ended, which its status says that it has
)

// All lists the facts in the order in which pages show them.
var All = []Fact{Channel, Status, Receipt, Ending}

// ChannelField is the field in which a dossier has its [Channel].
const ChannelField = "KenhThucHien"

// UsualChannelField repeats a channel that a dossier has only from its source's usual one. Both are saved together.
const UsualChannelField = "KenhTheoNguon"

// Label says that a fact is unknown, as pages and papers do.
func (f Fact) Label() node.Text {
	switch f {
	case Channel:
		return node.Text{VI: "Chưa rõ kênh nộp", EN: "Channel unknown"}
	case Status:
		return node.Text{VI: "Chưa rõ trạng thái", EN: "Status unknown"}
	case Receipt:
		return node.Text{VI: "Chưa rõ ngày nhận", EN: "Day of receipt unknown"}
	}
	return node.Text{VI: "Chưa rõ ngày kết thúc", EN: "Day of ending unknown"}
}

// Lacks reports whether a record should have a fact and doesn't. No reader may then put a likely value in its place.
// What hasn't happened isn't unknown: open work has no ending, and a prepared dossier has no receipt.
func Lacks(c *schema.Collection, values map[string]any, fact Fact) bool {
	if c.KPI == nil || c.StatusField == "" {
		return false
	}
	var isEmpty bool
	switch fact {
	case Channel:
		if isEmpty = values[ChannelField] == nil; isEmpty {
			_, isEmpty = c.Field(ChannelField)
		}
	case Status:
		isEmpty = values[c.StatusField] == nil
	case Receipt:
		isEmpty = c.KPI.Received != "" && values[c.KPI.Received] == nil
	case Ending:
		isEmpty = c.KPI.Resolved != "" && values[c.KPI.Resolved] == nil && c.Closed(values)
	}
	return isEmpty && !c.IsPrepared(values)
}

// Unknown returns the facts that a record [Lacks].
func Unknown(c *schema.Collection, values map[string]any) []Fact {
	return slices.DeleteFunc(slices.Clone(All), func(fact Fact) bool { return !Lacks(c, values, fact) })
}
