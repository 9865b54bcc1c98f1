package numbering

import (
	"cmp"
	"fmt"
	"slices"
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
	year         string // of its date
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
	at := cmp.Or(c.Moment(n.Date, values), &held.MadeMS)
	d.year = time.UnixMilli(*at).In(c.Zone()).Format("2006")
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

// claim is something that no two documents of a register may share in a year.
type claim struct{ year, what string }

func compareClaims(a, b claim) int {
	return cmp.Or(cmp.Compare(a.year, b.year), cmp.Compare(a.what, b.what))
}

// printedKey is the same for two numbers that a reader takes for one: "5/QĐ-UBND" and "05/qđ-UBND" of one year.
func printedKey(year, number string) claim {
	return claim{year, strings.TrimLeft(strings.ToUpper(strings.Join(strings.Fields(number), "")), "0")}
}

// placeKey is the same for two numbers of one series and year, whatever their symbols.
func placeKey(run string, number int64) claim {
	series, year, _ := strings.Cut(run, "/")
	return claim{year, fmt.Sprintf("%s %d", series, number)}
}

// claims returns the printed number and the place in a series. They count in the year of the document's date, where a
// reader sees them, and in the year for which they were given. Those differ after a wrong clock's date was corrected,
// or if a restored machine has numbered the document again in January.
func (d document) claims() (all []claim) {
	if d.number == "" {
		return nil
	}
	series, givenFor, isGiven := strings.Cut(d.run, "/")
	digits, _, _ := strings.Cut(d.number, "/")
	digits, _, _ = strings.Cut(digits, "-") // The Party writes 47-KH/ĐU.
	for _, year := range slices.Compact([]string{d.year, cmp.Or(givenFor, d.year)}) {
		all = append(all, printedKey(year, d.number))
		if place, err := strconv.ParseInt(digits, 10, 64); err == nil && isGiven {
			all = append(all, placeKey(series+"/"+year, place))
		}
	}
	return all
}
