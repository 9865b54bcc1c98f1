package numbering

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/base/fields"
	"github.com/vungxa/vungxa/node/schema"
)

// document is what numbering needs to know of a record. None of it is personal, or encrypted in a restricted record.
type document struct {
	id      crdt.RecordID
	version string
	deleted bool

	kind, symbol string
	year         string // of its number, or else of its date
	number       string // as it is printed
	run          string // that gave the number; empty if it was typed
	askedMS      int64  // since when it has waited; 0 if it doesn't
}

func documentOf(c *schema.Collection, held engine.Held) document {
	n, values := c.Numbering, held.Values
	d := document{
		id: held.ID, version: held.Version, deleted: held.Deleted, kind: fields.Text(n.Kind).Get(values),
		symbol: fields.Text(n.Symbol).Get(values), number: fields.Text(n.Number).Get(values),
		run: fields.Text(n.Series).Get(values),
	}
	if _, year, given := strings.Cut(d.run, "/"); given && d.number != "" {
		d.year = year
	} else {
		at := cmp.Or(c.Moment(n.Date, values), &held.MadeMS)
		d.year = time.UnixMilli(*at).In(c.Zone()).Format("2006")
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

// printedKey is the same for two numbers that a reader takes for one: "5/QĐ-UBND" and "05/qđ-UBND" of one year.
func printedKey(year, number string) string {
	return year + " " + strings.TrimLeft(strings.ToUpper(strings.Join(strings.Fields(number), "")), "0")
}

// placeKey is the same for two numbers of one series and year, whatever their symbols.
func placeKey(run string, number int64) string { return fmt.Sprintf("%s/%d", run, number) }

// claims returns what no two documents of a register may share: the printed number, and the place in a series.
func (d document) claims() []string {
	if d.number == "" {
		return nil
	}
	claims := []string{printedKey(d.year, d.number)}
	digits, _, _ := strings.Cut(d.number, "/")
	digits, _, _ = strings.Cut(digits, "-") // The Party writes 47-KH/ĐU.
	if place, err := strconv.ParseInt(digits, 10, 64); err == nil && d.run != "" {
		claims = append(claims, placeKey(d.run, place))
	}
	return claims
}
