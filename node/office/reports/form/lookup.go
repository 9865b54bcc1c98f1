package form

import (
	"math"
	"slices"
	"strings"
	"time"
)

// This file has the calculator's functions that look a value up in a table, and those of dates.

// lookUp computes VLOOKUP, MATCH and INDEX.
func (c *calculator) lookUp(e *expression, at Ref) any {
	table, others := e.args[1], slices.Concat(e.args[:1], e.args[2:])
	if e.op == "INDEX" {
		table, others = e.args[0], e.args[1:]
	}
	u, isRange := table.value.(span)
	cells, ok := c.cells(u, at)
	var args []any
	for _, arg := range others {
		args = append(args, c.value(arg, at))
	}
	if !isRange || !ok || worst(args...) != nil {
		return uncertain
	}
	width, height := u.right-u.left+1, u.bottom-u.top+1
	isLine := width == 1 || height == 1
	// The last argument of MATCH and VLOOKUP says whether the table is sorted. Without it, it is.
	args = append(args, 1.0)
	switch {
	case e.op == "MATCH" && isLine:
		return c.position(args[0], cells, 1, args[1])
	case e.op == "VLOOKUP":
		row := c.position(args[0], cells, width, args[2])
		if worst(row) != nil {
			return row
		}
		args = []any{row, args[1]}
	case e.op == "INDEX" && len(others) == 1 && isLine:
		width, height = 1, len(cells)
	case e.op == "MATCH" || len(others) == 1:
		return uncertain
	}
	row, isRow := wholeWithin(args[0], 1, height)
	column, isColumn := wholeWithin(args[1], 1, width)
	if !isRow || !isColumn {
		return uncertain
	}
	return c.valueAt(cells[(row-1)*width+column-1])
}

// position searches every step-th of cells for wanted, as VLOOKUP and MATCH do, and returns its place counted from 1.
// If sorted is true, that is the last number that isn't larger. Wildcards, sorted texts and tables that aren't in fact
// sorted are left to the spreadsheet.
func (c *calculator) position(wanted any, cells []Ref, step int, sorted any) any {
	text, isText := wanted.(string)
	n, isNumber := wanted.(float64)
	exact := numberOf(sorted) == 0.0
	if !isNumber && (!isText || !exact || text == "" || strings.ContainsAny(text, "*?~0123456789")) ||
		!exact && numberOf(sorted) != 1.0 {
		return uncertain
	}
	var found any = errorValue
	before := math.Inf(-1)
	for i := 0; i < len(cells); i += step {
		v := c.valueAt(cells[i])
		m, isNumber := v.(float64)
		_, isBool := v.(bool)
		switch {
		case worst(v) != nil || isBool || !exact && (!isNumber || m <= before):
			return uncertain
		case exact && v != nil && compare("=", v, wanted) == true:
			return float64(i/step + 1)
		case !exact && m <= n:
			found = float64(i/step + 1)
		}
		before = m
	}
	return found
}

func wholeWithin(v any, least, most int) (int, bool) {
	n, is := v.(float64)
	return int(n), is && n == math.Trunc(n) && n >= float64(least) && n <= float64(most)
}

// Spreadsheets store a date as a serial number of days. They agree on these numbers from March 1900 on.
const (
	serialOf1970            = 25569
	firstSerial, lastSerial = 61, 2_958_465
)

// serialDay computes DATE.
func serialDay(year, month, day any) any {
	y, isYear := wholeWithin(year, 1990, 9000)
	m, isMonth := wholeWithin(month, -100, 100)
	d, isDay := wholeWithin(day, -1000, 1000)
	if !isYear || !isMonth || !isDay {
		return uncertain
	}
	return float64(time.Date(y, time.Month(m), d, 0, 0, 0, 0, time.UTC).Unix()/86400 + serialOf1970)
}

// partOfDay computes DAY, MONTH and YEAR.
func partOfDay(op string, serial float64) any {
	if serial < firstSerial || serial > lastSerial {
		return uncertain
	}
	y, m, d := time.Unix((int64(significant(serial))-serialOf1970)*86400, 0).UTC().Date()
	return float64(map[string]int{"YEAR": y, "MONTH": int(m), "DAY": d}[op])
}
