package imports

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
)

var (
	serialNumber = lazyregexp.New(`^\d{1,7}(?:[.)]|[.,]0+)?$`)
	// noResult is what a formula gives when the cells that it reads are empty. A CSV file has only these results.
	noResult = lazyregexp.New(`^(?:#(?:N/A|[A-Z]+[!?]|DIV/0!)|0(?:[.,]0+)?%?|00:00|0?0/0?1/1900)$`)
)

// leftovers recognises the rows that nobody has filled in: they hold only a serial number, or formulas that were
// dragged further down than the list goes. A list may also consist of formulas that fetch its values from another
// sheet, and those rows are data.
type leftovers struct {
	wide     bool         // the list has more columns than a serial number and one value
	worded   bool         // its rows have words, so a row of computed numbers is none of them
	serials  map[int]bool // the columns that only count the rows
	verdicts map[int]bool // the columns whose formulas choose among a few texts, such as "Đủ" and "Thiếu"
}

// dropLeftovers learns from the first rows what an empty row looks like, and removes such rows from the sample.
func (t *table) dropLeftovers() {
	below := slices.DeleteFunc(slices.Clone(t.head), func(row sheet.Row) bool { return row.Number <= t.header.Number })
	l := leftovers{wide: len(t.headings) > 2, serials: map[int]bool{}, verdicts: map[int]bool{}}
	l.worded = slices.ContainsFunc(below, func(row sheet.Row) bool { return slices.ContainsFunc(row.Cells, isWorded) })
	for i, heading := range t.headings {
		l.serials[i] = isSerial(heading) || i == 0 && l.wide && countsRows(below)
		l.verdicts[i] = repeatsResults(below, i)
	}
	t.leftovers = l
	t.sample = slices.DeleteFunc(t.sample, t.isLeftover)
}

func isWorded(c sheet.Cell) bool {
	return c.Kind == sheet.Text && strings.ContainsFunc(c.Text, unicode.IsLetter) && !noResult.MatchString(c.Text)
}

// countsRows reports whether the first column goes 1, 2, 3, whatever its heading is.
func countsRows(rows []sheet.Row) bool {
	next := 1
	for _, row := range rows {
		if row.At(0).Text == strconv.Itoa(next) {
			next++
		}
	}
	return next > 3 && 2*next > len(rows)
}

// repeatsResults reports whether a column's formulas give the same few texts again and again.
func repeatsResults(rows []sheet.Row, column int) bool {
	distinct, all := map[string]bool{}, 0
	for _, row := range rows {
		if c := row.At(column); c.Formula && c.Kind == sheet.Text && c.Text != "" {
			distinct[c.Text] = true
			all++
		}
	}
	return all > 0 && 2*len(distinct) <= all
}

// isLeftover reports whether a row is an unfilled one, with only a serial number or formulas. A cut-off last row isn't.
func (t *table) isLeftover(row sheet.Row) bool {
	for i, c := range row.Cells {
		if c.Text != "" && !t.leftovers.has(i, c) {
			return false
		}
	}
	return !row.Unended || t.fits(row)
}

func (l leftovers) has(column int, c sheet.Cell) bool {
	switch {
	case l.serials[column] && serialNumber.MatchString(c.Text):
		return true
	case noResult.MatchString(c.Text):
		return l.wide || c.Formula
	case c.Kind == sheet.Text:
		return c.Formula && l.verdicts[column]
	}
	return c.Formula && l.worded // such as the age of someone without a birth date
}
