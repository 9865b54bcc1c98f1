package numbering

import (
	"fmt"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/constraints/claims"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// document is what numbering needs to know of a record. None of it is personal, or encrypted in a restricted record.
type document struct {
	id      crdt.RecordID
	version string
	deleted bool

	kind, symbol string
	year         string // of its date
	number       string // as it is printed
	run          string // that gave the number; empty if it was typed
	askedMS      int64  // since when it has waited; 0 if it doesn't

	claims []claims.Claim
}

func documentOf(c *schema.Collection, held engine.Held) document {
	n, values := c.Numbering, held.Values
	d := document{
		id: held.ID, version: held.Version, deleted: held.Deleted, kind: fields.Text(n.Kind).Get(values),
		symbol: fields.Text(n.Symbol).Get(values), number: fields.Text(n.Number).Get(values),
		run: fields.Text(n.Series).Get(values), year: claims.Year(c, held.MadeMS, values),
		claims: claims.Of(c, held.MadeMS, values),
	}
	// A record with a status for waiting may have a number already, if a conflict of statuses was settled so.
	waits := n.Waits == "" && d.number == "" || n.Waits != "" && values[c.StatusField] == n.Waits
	if waits && !d.deleted {
		d.askedMS = fields.Number(n.Asked).Get(values)
	}
	return d
}

// format returns a number as it is printed. Numbers below 10 have a leading zero (Nghị định 30/2020, annex I).
func (s *Service) format(number int64, symbol string) string {
	if symbol == "" {
		return fmt.Sprintf("%02d", number)
	}
	if s.cfg.Pack().Layout == schema.LayoutParty {
		return fmt.Sprintf("%02d-%s", number, symbol)
	}
	return fmt.Sprintf("%02d/%s", number, symbol)
}
