package scores

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/office/scores/formula"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// period is a month such as 202611, or a year such as 202600.
type period int64

func parsePeriod(text string) (period, error) {
	if t, err := time.Parse("2006-01", text); err == nil {
		return period(t.Year()*100 + int(t.Month())), nil
	}
	if t, err := time.Parse("2006", text); err == nil {
		return period(t.Year() * 100), nil
	}
	return 0, invalid("Hãy chọn một tháng hoặc một năm.", "give a month as 2026-11, or a year as 2026")
}

func (p period) year() int    { return int(p / 100) }
func (p period) month() int   { return int(p % 100) }
func (p period) isYear() bool { return p.month() == 0 }

// span returns the period's first and last millisecond.
func (p period) span(zone *time.Location) formula.Month {
	first, months := time.Date(p.year(), time.Month(max(1, p.month())), 1, 0, 0, 0, 0, zone), 1
	if p.isYear() {
		months = 12
	}
	return formula.Month{From: first.UnixMilli(), To: first.AddDate(0, months, 0).UnixMilli() - 1}
}

func dayOf(ms int64, zone *time.Location) string {
	return time.UnixMilli(ms).In(zone).Format(time.DateOnly)
}

// FormulaOn returns the setting of the formula that applies on a day. Before the first one, that one is used. Of two
// that begin on the same day, the later counts.
func FormulaOn(records fields.Records, pack *schema.Pack, day string) (rules.Word, error) {
	c, _ := pack.Collection(storedRules.Name())
	own, err := storedRules.List(records)
	slices.SortStableFunc(own, func(a, b engine.Placed) int { return cmp.Compare(a.Stamp, b.Stamp) })
	var rows []engine.Placed
	for _, values := range c.Defaults {
		rows = append(rows, engine.Placed{Values: values})
	}
	row := rows[0]
	for _, other := range append(rows, own...) {
		if from := storedRules.From.Get(other.Values); from <= day && from >= storedRules.From.Get(row.Values) {
			row = other
		}
	}
	return rules.Word{
		Values: row.Values, Record: row.ID,
		From: storedRules.From.Get(row.Values), Basis: storedRules.Basis.Get(row.Values),
	}, err
}

// rulesOn returns the formula that applies on a day, and its basis.
func (o *Office) rulesOn(day string) (rules formula.Rules, basis string, err error) {
	setting, err := FormulaOn(o.Unfiltered, o.Pack(), day)
	row := setting.Values
	for number := range strings.FieldsSeq(storedRules.General.Get(row)) {
		points, _ := strconv.ParseFloat(number, 64) // The pack checks them.
		rules.General = append(rules.General, points)
	}
	rules.Fault, rules.Unmet = float64(storedRules.Fault.Get(row)), float64(storedRules.Unmet.Get(row))
	rules.Pass = float64(storedRules.Pass.Get(row))
	return rules, storedRules.Basis.Get(row), err
}
