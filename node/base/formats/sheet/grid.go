package sheet

import (
	"cmp"
	"strconv"
)

// catalog holds what the sheets of an .xlsx or .xls workbook share.
type catalog struct {
	from1904 bool // days count from 1904, as on old Macs
	styles   []style
	shared   sharedStrings
	content  *allowance
	memo     memo
}

// grid assembles rows from the stored cells of one .xlsx or .xls sheet.
type grid struct {
	*catalog
	work         meter
	merges       map[int][]merge // by first row
	down, across int             // how many merges span rows, and how many only columns
	above        map[int]spanned // by column
	rowBytes     int
}

func newGrid(c *catalog) grid {
	return grid{catalog: c, work: meter{file: c.content}, merges: map[int][]merge{}}
}

// merge is a cell that is merged with others. It holds for the rows down to last, and covers some columns to its right.
type merge struct{ column, last, across int }

// addMerge records a range of merged cells. Rows are counted from 1, and columns from 0.
func (g *grid) addMerge(first, last, left, right int) error {
	if last > first {
		g.down++
	} else if g.across++; last < first || g.across > maxMerges { // they only tell headings from data
		return nil
	}
	if g.down > maxMerges {
		return errTooManyMerges
	}
	g.merges[first] = append(g.merges[first], merge{left, last, min(max(0, right-left), MaxColumns)})
	return nil
}

// restart resets the grid's state, so that the sheet can be read again from its first row.
func (g *grid) restart() {
	g.work.restart()
	g.above, g.rowBytes = map[int]spanned{}, 0
}

// stored is a cell as a file stores it.
type stored struct {
	kind    string // as .xlsx names it: "n" for a number, "d" for a date, "b" for a truth, "e" for an error, or a text
	runs    []run
	style   int
	formula bool
}

// put adds a cell to a row, in a column counted from 0.
func (g *grid) put(row *Row, column int, s stored) error {
	text := joined(s.runs)
	if text == "" && (!s.formula || s.kind == "str" && s.runs != nil) { // an empty text is a formula's result too
		return g.work.spend(len(s.runs))
	}
	if column < 0 || column >= MaxColumns {
		return tooWide(row.Number)
	}
	if g.rowBytes += len(text); g.rowBytes > MaxRowBytes {
		return errLongRow
	}
	if err := g.work.spend(len(text) + cellCost*max(0, len(s.runs)-1)); err != nil {
		return err
	}
	row.Cells = padded(row.Cells, column+1)
	row.Cells[column] = g.cellOf(s, text)
	return nil
}

func (g *grid) cellOf(s stored, text string) (cell Cell) {
	var look style
	if s.style >= 0 && s.style < len(g.styles) {
		look = g.styles[s.style]
	}
	switch {
	case text == "", s.kind == "e":
		cell = Cell{Text: cmp.Or(text, "=…"), Kind: Failed}
	case s.kind == "b":
		cell = Cell{Text: strconv.FormatBool(text == "1")}
	case s.kind == "n":
		cell = g.number(text, look)
	case s.kind == "d":
		cell = isoDate(text, look)
	default:
		cell = g.memo.textCell(s.runs, look.font)
	}
	cell.Formula, cell.Tinted, cell.Struck = s.formula, look.tinted, strikeOf(s.runs, look.struck)
	return cell
}

// finish fills in a row's merged cells from above and passes it to emit, unless it has no cell of its own.
func (g *grid) finish(row Row, emit func(Row) error) error {
	if g.rowBytes = 0; len(row.Cells) == 0 {
		return nil
	}
	g.fillDown(&row)
	if err := g.work.spendRow(row); err != nil {
		return err
	}
	return emit(row)
}

func (g *grid) fillDown(row *Row) {
	for column, s := range g.above {
		if s.last < row.Number {
			delete(g.above, column)
			continue
		}
		row.Cells = padded(row.Cells, column+1)
		row.Cells[column] = s.repeated()
	}
	for _, m := range g.merges[row.Number] {
		if row.At(m.column).Text != "" {
			row.Cells[m.column].Across = uint16(m.across)
			g.above[m.column] = spanned{row.Cells[m.column], m.last}
		}
	}
}
