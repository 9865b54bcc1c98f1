package numbering

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/order"
	"github.com/vungxa/vungxa/node/engine"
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
		id: held.ID, version: held.Version, deleted: held.Deleted, kind: text(values, n.Kind),
		symbol: text(values, n.Symbol), number: text(values, n.Number), run: text(values, n.Series),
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
		d.askedMS, _ = values[n.Asked].(int64)
	}
	return d
}

// format returns a number as it is printed. Numbers below 10 have a leading zero (Nghị định 30/2020, annex I).
func format(number int64, symbol string) string {
	if symbol == "" {
		return fmt.Sprintf("%02d", number)
	}
	return fmt.Sprintf("%02d/%s", number, symbol)
}

// printedKey is the same for two numbers that a reader takes for one: "5/QĐ-UBND" and "05/qđ-UBND" of one year.
func printedKey(year, number string) string {
	return year + " " + strings.TrimLeft(strings.ToUpper(strings.Join(strings.Fields(number), "")), "0")
}

// claims returns what no two documents of a register may share: the printed number, and the place in a series.
func (d document) claims() []string {
	if d.number == "" {
		return nil
	}
	claims := []string{printedKey(d.year, d.number)}
	digits, _, _ := strings.Cut(d.number, "/")
	if place, err := strconv.Atoi(digits); err == nil && d.run != "" {
		claims = append(claims, fmt.Sprintf("%s/%d", d.run, place))
	}
	return claims
}

// registerScan is the documents of a register that have a number or wait for one, including the deleted ones.
type registerScan struct {
	revision uint64
	numbered []document // by year and number
	waiting  []document // the longest wait first
}

// scan reads a register, unless it hasn't changed since the last time. The caller holds s.mu.
func (s *Service) scan(c *schema.Collection) (registerScan, error) {
	found := registerScan{revision: s.cfg.Engine.Revision(c.ID)}
	if last, ok := s.scanned[c.ID]; ok && last.revision == found.revision {
		return last, nil
	}
	err := s.cfg.Engine.EachHeld(c, s.cfg.Scope, func(held engine.Held) {
		d := documentOf(c, held)
		if d.askedMS != 0 {
			found.waiting = append(found.waiting, d)
		}
		if d.number != "" {
			found.numbered = append(found.numbered, d)
		}
	})
	if err != nil {
		return found, fmt.Errorf("read the numbers of %s: %w", c.ID, err)
	}
	order.Stable(found.waiting, func(a, b document) int { return cmp.Compare(a.askedMS, b.askedMS) })
	order.Stable(found.numbered, func(a, b document) int {
		return cmp.Or(cmp.Compare(a.year, b.year), cmp.Compare(a.number, b.number))
	})
	s.scanned[c.ID] = found
	return found, nil
}

// claimed returns the documents by what they claim.
func (r registerScan) claimed() map[string][]document {
	all := map[string][]document{}
	for _, d := range r.numbered {
		for _, claim := range d.claims() {
			all[claim] = append(all[claim], d)
		}
	}
	return all
}

// duplicates returns the groups of documents that share a number, unless all of a group are deleted.
func (r registerScan) duplicates() (groups [][]document) {
	claimed, reported := r.claimed(), map[string]bool{}
	for _, d := range r.numbered {
		for _, claim := range d.claims() {
			if group := claimed[claim]; len(group) > 1 && !d.deleted {
				if members := fmt.Sprint(group); !reported[members] {
					groups, reported[members] = append(groups, group), true
				}
			}
		}
	}
	return groups
}
