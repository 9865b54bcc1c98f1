// Package stock holds the built-in report templates: the disaster form, which a commune needs just when it is cut off
// and can't receive one, the periodic reports that an office draws up by itself, and the demo's monthly report. They
// are generated from text sketches such as "!Cây|Diện tích\n|Lúa|", which can be reviewed and diffed, unlike a stored
// workbook.
package stock

import (
	"errors"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/xuri/excelize/v2"
)

// Draw makes a one-sheet workbook of a sketch with a line for each row and "|" between cells.
// A line that begins with "|" has borders, and one that begins with "!" is bold too. A line
// without "|" spans the page. Within a cell, "<" merges it with the one to its left and "^" with
// the one above, "=" begins a formula in which "#" is the row, and "{0.0}" at its end is a format.
// A "~" before its text hides the cell's column.
func Draw(sketch string) (*excelize.File, error) {
	d := &drawing{file: excelize.NewFile(), merged: map[string]string{}, owner: map[[2]int]string{}, widths: map[int]int{}}
	d.try(d.file.SetSheetName("Sheet1", Sheet))
	lines, columns := strings.Split(strings.TrimSpace(sketch), "\n"), 1
	for _, line := range lines {
		columns = max(columns, strings.Count(strings.TrimPrefix(line, "|"), "|")+1)
	}
	for i, line := range lines {
		style := excelize.Style{Font: &excelize.Font{Family: "Times New Roman", Size: 12}, Alignment: &excelize.Alignment{WrapText: true, Vertical: "center"}}
		switch {
		case line == "":
			continue
		case line[0] == '|' || line[0] == '!':
			style.Font.Bold, line = line[0] == '!', line[1:]
			for _, side := range []string{"left", "right", "top", "bottom"} {
				style.Border = append(style.Border, excelize.Border{Type: side, Color: "000000", Style: 1})
			}
		case !strings.Contains(line, "|"):
			style.Font.Bold, style.Alignment.Horizontal = line == strings.ToUpper(line), "center"
			line += strings.Repeat("|<", columns-1)
		}
		for k, text := range strings.Split(line, "|") {
			d.cell(i+1, k+1, text, style)
		}
	}
	d.finish(columns)
	return d.file, d.err
}

// Sheet is the name of the only worksheet in a workbook that Draw makes.
const Sheet = "Báo cáo"

type drawing struct {
	file   *excelize.File
	owner  map[[2]int]string // the first cell of what a place is merged into
	merged map[string]string // from the first cell to the last
	order  []string          // the first cells, so that a sketch always gives the same file
	widths map[int]int
	err    error
}

func (d *drawing) try(err error) { d.err = errors.Join(d.err, err) }

func (d *drawing) cell(row, col int, text string, style excelize.Style) {
	at, err := excelize.CoordinatesToCellName(col, row)
	d.try(err)
	text, hidden := strings.CutPrefix(text, "~")
	if hidden {
		d.try(d.file.SetColVisible(Sheet, strings.TrimRight(at, "0123456789"), false))
	}
	text, format, formatted := strings.Cut(text, "{")
	if formatted {
		style.CustomNumFmt = new(strings.TrimSuffix(format, "}"))
	}
	id, err := d.file.NewStyle(&style)
	d.try(errors.Join(err, d.file.SetCellStyle(Sheet, at, at, id)))
	first := at
	switch n, err := strconv.Atoi(text); {
	case text == "<":
		first = d.owner[[2]int{row, col - 1}]
	case text == "^":
		first = d.owner[[2]int{row - 1, col}]
	case strings.HasPrefix(text, "="):
		d.try(d.file.SetCellFormula(Sheet, at, strings.ReplaceAll(text[1:], "#", strconv.Itoa(row))))
	case err == nil:
		d.try(d.file.SetCellValue(Sheet, at, n))
	case text != "":
		if d.try(d.file.SetCellStr(Sheet, at, text)); style.Border != nil && !style.Font.Bold {
			d.widths[col] = max(d.widths[col], utf8.RuneCountInString(text))
		}
	}
	if d.owner[[2]int{row, col}], d.merged[first] = first, at; first == at {
		d.order = append(d.order, at)
	}
}

func (d *drawing) finish(columns int) {
	for _, first := range d.order {
		if last := d.merged[first]; last != first {
			d.try(d.file.MergeCell(Sheet, first, last))
		}
	}
	for col := 2; col <= columns; col++ {
		name, err := excelize.ColumnNumberToName(col)
		d.try(errors.Join(err, d.file.SetColWidth(Sheet, name, name, float64(min(max(d.widths[col]+3, 13), 60)))))
	}
	d.try(d.file.SetSheetProps(Sheet, &excelize.SheetPropsOptions{FitToPage: new(true)}))
	layout := &excelize.PageLayoutOptions{Size: new(9), FitToHeight: new(0)} // A4
	if columns > 10 {
		layout.Orientation = new("landscape")
	}
	d.try(d.file.SetPageLayout(Sheet, layout))
}

// Bytes returns the .xlsx file for a text sketch of a workbook, in the notation of [Draw].
func Bytes(sketch string) ([]byte, error) {
	file, err := Draw(sketch)
	if err != nil {
		return nil, err
	}
	out, err := file.WriteToBuffer()
	return out.Bytes(), err
}
