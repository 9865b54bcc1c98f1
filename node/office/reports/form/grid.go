package form

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/xuri/excelize/v2"
)

// Block is a part of a sheet for a page to draw: a table, or the lines between tables.
type Block struct {
	Sheet   string
	Boxed   bool
	NextRow *Ref // of a list: a cell of the row that would be added
	Rows    [][]Shown
}

// Shown is the view model of a visible cell, which spans Rows and Cols. Head marks a heading, Sum a formula or total,
// and Blocked a shaded cell.
type Shown struct {
	Ref
	Text                     string
	Rows, Cols               int
	Head, Bold, Sum, Blocked bool
	Words                    bool // its text is aligned to the left
	Amount                   bool // it takes a number that can be added, and not a code, a date or a rate
}

// Blocks are the visible parts of the workbook, in order.
func (b *Book) Blocks() (all []Block) {
	for _, s := range b.form.sheets {
		if s.hidden {
			continue
		}
		row := 1
		for _, box := range s.blocks() {
			box.readHeadings()
			all = append(all, b.block(s, area{row, 1, box.top - 1, s.cols}, 0), b.block(s, box.area, box.body))
			row = box.bottom + 1
		}
		all = append(all, b.block(s, area{row, 1, s.rows, s.cols}, 0))
	}
	return slices.DeleteFunc(all, func(b Block) bool { return len(b.Rows) == 0 })
}

func visible(from, to int, hidden map[int]bool) (n int) {
	for i := from; i <= to; i++ {
		if !hidden[i] {
			n++
		}
	}
	return n
}

// block returns the view model of a sheet's area. body is a table's first row under its headings, or 0 between tables.
func (b *Book) block(s *sheet, a area, body int) Block {
	out, amounts := Block{Sheet: s.name, Boxed: body > 0}, map[Ref]bool{}
	for _, in := range b.form.inputs {
		if in.Kind == Number && in.Sheet == s.index && a.top <= in.Row && in.Row <= a.bottom {
			amounts[in.Ref] = true
		}
	}
	for row := a.top; row <= a.bottom; row++ {
		extra := 0
		if t := b.form.tableAt(Ref{Sheet: s.index, Row: row}); t != nil && row == t.Last {
			if extra = b.extra[t]; t.Grows() {
				out.NextRow = &Ref{s.index, row, t.NameColumn, extra + 1}
			}
		}
		for i := 0; i <= extra && !s.hiddenRow[row]; i++ {
			var cells []Shown
			for _, c := range s.row(row) {
				r := Ref{s.index, row, c.left, i}
				value, written := b.shown[r]
				_, words := value.(string)
				shown := Shown{
					Ref: r, Text: b.Text(r), Rows: visible(row, c.bottom, s.hiddenRow), Cols: visible(c.left, c.right, s.hiddenCol), Head: row < body,
					Bold: c.bold || b.totalRow[r], Sum: c.formula != "" || b.totalRow[r], Blocked: c.shaded, Words: (words || !written && c.worded()) && c.align != "center" && c.formula == "",
				}
				shown.Amount = amounts[Ref{s.index, row, c.left, 0}]
				if shown.Cols > 0 && a.left <= c.left && c.left <= a.right && (out.Boxed || written || shown.Text != "") {
					cells = append(cells, shown)
				}
			}
			if out.Boxed || len(cells) > 0 {
				out.Rows = append(out.Rows, cells)
			}
		}
	}
	return out
}

// stored returns what was written into a cell, or else what the template has there: nil, a float64 or a string.
func (b *Book) stored(r Ref) any {
	if value, written := b.shown[r]; written {
		return value
	}
	switch c := b.form.cell(r); {
	case r.Extra > 0 || c.text == "" || c.top != r.Row || c.left != r.Col:
		return nil
	case c.number:
		n, _ := strconv.ParseFloat(c.text, 64)
		return n
	default:
		return c.text
	}
}

// Text returns a cell's display text, with Vietnamese number formatting.
func (b *Book) Text(r Ref) string {
	value := b.stored(r)
	text, _ := value.(string)
	if n, isNumber := value.(float64); isNumber {
		text = b.form.cell(r).display(n)
	}
	switch {
	case b.isEmptySum(r):
		return ""
	case b.isPrinted(r):
		return text + printedMark
	case !b.isMarked(r) || b.left[r]:
		return text
	case value == 0.0 || text == "":
		return notCounted
	}
	return b.gaps[r].mark(text)
}

// value formats a stored number as a person would type it into a cell of this style.
func (l look) value(n float64) string {
	if t, err := excelize.ExcelDateToTime(n, false); err == nil && l.dated() {
		return formatMoment(t.Round(time.Minute))
	}
	if l.percent() {
		n *= 100
	}
	return FormatNumber(n)
}

func (l look) display(n float64) string {
	if !l.numeric() {
		return l.value(n)
	}
	sign := ""
	if l.percent() {
		n, sign = n*100, "%"
	}
	_, places, _ := strings.Cut(l.format, ".")
	decimals := min(strings.Count(places, "0")+strings.Count(places, "#"), 6)
	scale := math.Pow10(decimals)
	rounded := math.Round(significant(n*scale)) / scale
	whole, fraction, _ := strings.Cut(strconv.FormatFloat(rounded, 'f', decimals, 64), ".")
	for i := len(whole) - 3; i > 0 && whole[i-1] != '-' && strings.Contains(l.format, ","); i -= 3 {
		whole = whole[:i] + "." + whole[i:]
	}
	return strings.TrimSuffix(whole+","+fraction, ",") + sign
}
