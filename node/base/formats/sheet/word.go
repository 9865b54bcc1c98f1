package sheet

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/node/base/formats/docx"
	"github.com/vungxa/vungxa/node/base/formats/oldfont"
)

// A Word file is read as if it had been typed into a workbook. Each list is a sheet, which may be made of several
// tables. The paragraphs around them, and those of a letterhead or of signatures, are rows of one merged cell.

var (
	errNoTable = refuse(
		"tệp Word này không có bảng; hãy bôi đen danh sách, chọn Insert, Table, Convert Text to Table rồi lưu lại",
		"this Word file has no table; select the list in Word, use Insert, Table, Convert Text to Table, and save it")
	errOldWord = refuse(
		"đây là tệp Word kiểu cũ (.doc, .rtf); hãy mở bằng Word, bấm F12 (Save As) và chọn “Word Document (*.docx)”",
		"this is an old Word file (.doc, .rtf); open it in Word, press F12 (Save As) and choose "+
			"“Word Document (*.docx)”")
)

// linesAbove is how many lines before a list are kept. A list may be the annex of a long text.
const linesAbove = 20

// wordTable is a table, or a paragraph as a table without columns.
type wordTable struct {
	rows       [][]placedCell // those that have any text
	columns    int
	filled     int  // how many cells have a text
	hasNumbers bool // a cell begins with a digit
}

type placedCell struct {
	Cell
	column int
}

func (w *workbook) wordSheets(main string) (sheets []*Sheet, err error) {
	blocks, err := docx.ReadBlocks(w.parts, main)
	if err != nil {
		return nil, err
	}
	tables, fullest := make([]wordTable, len(blocks)), &wordTable{}
	for i, block := range blocks {
		t := &tables[i]
		if *t = w.memo.wordTableOf(block); t.columns > MaxColumns {
			return nil, tooWide(1)
		}
		if t.columns > 0 && t.filled > 0 && (t.hasNumbers && !fullest.hasNumbers ||
			t.hasNumbers == fullest.hasNumbers && t.filled > fullest.filled) {
			fullest = t
		}
	}
	var lists [][]wordTable
	var lines []wordTable // since the last table of a list
	var first wordTable   // of the last list
	for i, t := range tables {
		switch last := len(lists) - 1; {
		case t.columns == 0 || t.filled == 0 || &tables[i] != fullest && t.isFrameOf(fullest):
			lines = t.appendLines(lines)
		case t.continues(first):
			lists[last], lines = append(append(lists[last], lines...), t), nil
		default:
			lists, lines, first = append(lists, append(lines[max(0, len(lines)-linesAbove):], t)), nil, t
		}
	}
	if len(lists) == 0 {
		return nil, errNoTable
	}
	lists[len(lists)-1] = append(lists[len(lists)-1], lines...)
	for i, list := range lists {
		sheets = append(sheets, &Sheet{scan: scanWord(list, &meter{file: w.content}), memo: &w.memo})
		if len(lists) > 1 {
			sheets[i].Name = "Bảng " + strconv.Itoa(i+1)
		}
	}
	return sheets, nil
}

func (m *memo) wordTableOf(block docx.Block) (t wordTable) {
	if block.Rows == nil {
		return wordTable{rows: [][]placedCell{{{Cell: m.wordCell(block.Runs)}}}}
	}
	model := slices.MaxFunc(block.Rows, func(a, b []docx.Cell) int { return len(a) - len(b) })
	if t.columns = len(model); t.columns > MaxColumns {
		return t
	}
	above := make([]Cell, t.columns)
	for _, row := range block.Rows {
		if len(row) == 0 {
			continue
		} else if len(row) == len(model) {
			model = row
		}
		cells, columns, before := make([]placedCell, len(row)), columnsOf(row, model), t.filled
		for i, c := range row {
			cell := placedCell{m.wordCell(c.Runs), columns[i]}
			if cell.Text != "" {
				cell.Across = uint16(columns[i+1] - columns[i] - 1)
				t.filled, t.hasNumbers = t.filled+1, t.hasNumbers || beginsWithDigit(cell)
			} else if c.Continues {
				cell.Cell = spanned{cell: above[cell.column]}.repeated()
			}
			cells[i], above[cell.column] = cell, cell.Cell
		}
		if t.filled > before {
			t.rows = append(t.rows, cells)
		}
	}
	return t
}

// columnsOf returns the column in which each of a row's cells begins, and the one after its last. The model is a row
// with all columns. Borders in Word often don't line up, so the nearest one counts, and no two cells share a column.
func columnsOf(row, model []docx.Cell) []int {
	columns, next := make([]int, len(row)+1), 0
	for i := range columns {
		border := row[len(row)-1].To
		if i < len(row) {
			border = row[i].From
		}
		for next < len(model)-(len(row)-i) && 2*border > model[next].From+model[next].To {
			next++
		}
		columns[i], next = next, next+1
	}
	return columns
}

func (m *memo) wordCell(from []docx.Run) Cell {
	runs, tinted := make([]run, len(from)), false
	for i, r := range from {
		runs[i] = run{text: r.Text, font: oldfont.OfFont(r.Font), named: true, struck: r.Struck}
		tinted = tinted || colour{RGB: r.Colour}.isRedOrGrey() && strings.TrimSpace(r.Text) != ""
	}
	// Word may begin a run between a letter and its accent, which an old font converts only together.
	var merged []run
	for start, end := 0, 0; start < len(runs); start = end {
		for end < len(runs) && runs[end].font == runs[start].font {
			end++
		}
		merged = append(merged, run{text: joined(runs[start:end]), font: runs[start].font, named: true})
	}
	cell := m.textCell(merged, oldfont.Unicode)
	cell.Text, cell.Struck, cell.Tinted = strings.TrimSpace(cell.Text), strikeOf(runs, false), tinted
	return cell
}

func beginsWithDigit(c placedCell) bool { return c.Text != "" && c.Text[0] >= '0' && c.Text[0] <= '9' }

// isFrameOf reports whether a table only lays out a letterhead or signatures around a list. It is small, has no
// numbers, and can't be a further page of that list.
func (t wordTable) isFrameOf(list *wordTable) bool {
	return t.columns <= 3 && len(t.rows) <= 4 && !t.hasNumbers && (t.columns != list.columns || list.hasNumbers)
}

// continues reports whether a table goes on with the list that another has begun: it has as many columns, and no
// headings or the same ones.
func (t wordTable) continues(first wordTable) bool {
	if t.columns != first.columns {
		return false
	}
	filled, same := 0, 0
	for r, row := range t.rows[:min(len(t.rows), len(first.rows))] {
		if r > 0 && !slices.ContainsFunc(row, func(c placedCell) bool { return c.Repeated }) {
			break // Lower headings have cells that are merged into them.
		}
		for i, c := range row {
			if c.Text != "" && !c.Repeated {
				if filled++; i < len(first.rows[r]) && isSameHeading(c.Text, first.rows[r][i].Text) {
					same++
				}
			}
		}
	}
	if top := t.rows[0][0]; same > 1 && !beginsWithDigit(top) && isSameHeading(top.Text, first.rows[0][0].Text) {
		return same == filled
	}
	return 2*filled <= t.columns || slices.ContainsFunc(t.rows[0], beginsWithDigit)
}

// isSameHeading disregards case and spaces, in which headings that were typed again may differ.
func isSameHeading(a, b string) bool {
	bare := func(text string) string { return strings.Join(strings.Fields(text[:min(len(text), 1000)]), "") }
	return strings.EqualFold(bare(a), bare(b))
}

// appendLines adds each line of a table's cells as a paragraph.
func (t wordTable) appendLines(lines []wordTable) []wordTable {
	for _, c := range slices.Concat(t.rows...) {
		for c.Text = range strings.Lines(c.Text) {
			if !c.Repeated && strings.TrimSpace(c.Text) != "" {
				lines = append(lines, wordTable{rows: [][]placedCell{{{Cell: c.Cell}}}})
			}
		}
	}
	return lines
}

func scanWord(list []wordTable, work *meter) scanner {
	columns := slices.MaxFunc(list, func(a, b wordTable) int { return a.columns - b.columns }).columns
	return func(emit func(Row) error) error {
		work.restart()
		number := 0
		for _, t := range list {
			for _, cells := range t.rows {
				number++
				row, text := Row{Number: number, Cells: make([]Cell, columns)}, 0
				for _, c := range cells {
					if t.columns == 0 {
						c.Across = uint16(max(columns-1, 2)) // Even in a narrow list, it is no entry.
					}
					if row.Cells[c.column] = c.Cell; !c.Repeated {
						text += max(len(c.Text), len(c.Was))
					}
				}
				if err := cmp.Or(work.spend(text), work.spendRow(row)); err != nil {
					return err
				}
				if err := emit(row); err != nil {
					return err
				}
			}
		}
		return nil
	}
}
