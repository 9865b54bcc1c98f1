package form

import (
	"bytes"
	"cmp"
	"errors"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/formats/oldfont"
	"github.com/vungxa/vungxa/node/base/formats/upload"
)

// sheet is a worksheet as plain data.
type sheet struct {
	index      int
	name       string
	hidden     bool
	rows, cols int
	cells      []*cell // by row; all places of a merged cell share one
	hiddenRow  map[int]bool
	hiddenCol  map[int]bool
	copied     map[int]int // rows of lists that are replaced by a copy of another row
	part       string      // its key among the parts
	tables     []excelTable
}

type cell struct {
	look
	area
	text, formula string
	array         area // the cells of its array formula, if it has one
	number        bool // text is a number as the file stores it
	choices       []string
	limit         *limit // of the numbers that its validation allows
	takes         Kind   // what its validation allows, if that isn't a number
}

type area struct{ top, left, bottom, right int }

// look holds the relevant properties of a cell's style, such as its borders, shading and number format.
type look struct {
	boxed, shaded, unlocked, bold bool
	align                         string
	font                          oldfont.Font
	format                        string
}

func (s *sheet) at(row, col int) *cell {
	if row < 1 || row > s.rows || col < 1 || col > s.cols {
		return &cell{}
	}
	return s.cells[(row-1)*s.cols+col-1]
}

// starts reports whether a cell begins at a position, rather than being merged over it.
func (s *sheet) starts(row, col int) bool {
	c := s.at(row, col)
	return c.top == row && c.left == col
}

// row is the cells that begin in a row.
func (s *sheet) row(row int) (cells []*cell) {
	for col := 1; col <= s.cols; col++ {
		if s.starts(row, col) {
			cells = append(cells, s.at(row, col))
		}
	}
	return cells
}

func (s *sheet) ref(c *cell) Ref { return Ref{Sheet: s.index, Row: c.top, Col: c.left} }

func (s *sheet) each(a area, f func(row, col int)) {
	for row := max(a.top, 1); row <= min(a.bottom, s.rows); row++ {
		for col := max(a.left, 1); col <= min(a.right, s.cols); col++ {
			f(row, col)
		}
	}
}

func unreadable() error {
	return invalid("Không mở được tệp này. Hãy mở bằng Excel rồi lưu thành “Excel Workbook (.xlsx)”, không mật khẩu, không macro.",
		"this file can't be opened; in Excel, save it as “Excel Workbook (.xlsx)” without a password or macros")
}

// open keeps the whole workbook in memory, so there is no temporary file to close. It leaves out the calculation chain,
// which a spreadsheet builds again, and which the library would search for each formula that it writes.
func open(content []byte) (*excelize.File, error) {
	file, err := excelize.OpenReader(bytes.NewReader(content),
		excelize.Options{RawCellValue: true, UnzipSizeLimit: maxUnzipped, UnzipXMLSizeLimit: maxUnzipped})
	if err != nil {
		return nil, err
	}
	file.CalcChain = nil
	file.Pkg.Delete("xl/calcChain.xml")
	return file, nil
}

// readSheets parses a workbook's sheets within the limits, and also returns the workbook without surplus empty cells.
func (l limits) readSheets(content []byte) (sheets []*sheet, trimmed []byte, err error) {
	all, err := l.readParts(content)
	if err != nil {
		return nil, nil, err
	}
	if trimmed, err = all.trim(l, content); err != nil {
		return nil, nil, unreadable()
	}
	sheets, err = l.sheetsOf(all, trimmed)
	return sheets, trimmed, err
}

func (l limits) sheetsOf(all parts, content []byte) (sheets []*sheet, err error) {
	sheetParts, err := all.sheets(l)
	if err != nil {
		return nil, err
	}
	file, err := open(content)
	if err != nil || len(file.GetSheetList()) == 0 {
		return nil, unreadable()
	}
	r := &reader{file: file, limits: l, looks: map[int]look{}}
	for i, name := range file.GetSheetList() {
		s, err := r.sheet(i, name)
		if err := cmp.Or(
			l.check(widthQuota, r.cols), l.check(cellQuota, r.cells), l.check(formulaQuota, r.formulaBytes),
		); err != nil {
			return nil, err
		}
		p := sheetParts[strings.ToLower(name)]
		if err != nil || p == nil {
			return nil, unreadable()
		}
		s.part, s.tables = upload.PartKey(p.name), excelTablesOf(all, p)
		s.markArrays(p.arrays)
		sheets = append(sheets, s)
	}
	return sheets, r.validations(sheets)
}

// blankRows is how many empty rows of a list are read at a sheet's end.
const blankRows = 50

type reader struct {
	limits limits
	file   *excelize.File
	looks  map[int]look
	names  map[[2]string]string // ranges by their scopes and their names in lower case

	cells        int // so far
	cols         int // of the widest sheet
	ruleCells    int // so far, in validations and their lists
	formulaBytes int // so far; a shared formula counts for each of its cells
}

func (r *reader) sheet(index int, name string) (*sheet, error) {
	visible, _ := r.file.GetSheetVisible(name)
	s := &sheet{index: index, name: name, hidden: !visible, hiddenRow: map[int]bool{}, hiddenCol: map[int]bool{}}
	s.copied = map[int]int{}
	texts, err := r.file.GetRows(name, excelize.Options{RawCellValue: true})
	if err != nil || len(texts) == 0 {
		return s, err
	}
	merged, err := r.file.GetMergeCells(name, true)
	if err != nil {
		return nil, err
	}
	for _, row := range texts {
		s.cols = max(s.cols, len(row), 2)
	}
	for _, m := range merged {
		s.cols = max(s.cols, areaOf(m[0]).right)
	}
	if r.cols = max(r.cols, s.cols); r.cols > r.limits.most(widthQuota) {
		return nil, r.limits.check(widthQuota, r.cols)
	}
	for s.rows = len(texts); s.rows < len(texts)+blankRows && r.look(name, address(s.rows+1, 2)).boxed; {
		s.rows++
	}
	if r.cells += s.rows * s.cols; r.cells > maxCells {
		return nil, r.limits.check(cellQuota, r.cells)
	}
	s.each(area{1, 1, s.rows, s.cols}, func(row, col int) {
		text := ""
		if row <= len(texts) && col <= len(texts[row-1]) {
			text = texts[row-1][col-1]
		}
		c, failed := r.cell(name, row, col, text)
		s.cells, err = append(s.cells, c), errors.Join(err, failed)
	})
	for _, m := range merged {
		a := areaOf(m[0])
		first := s.at(a.top, a.left)
		first.bottom, first.right = min(a.bottom, s.rows), a.right
		s.each(a, func(row, col int) { s.cells[(row-1)*s.cols+col-1] = first })
	}
	for row := 1; row <= s.rows; row++ {
		shown, _ := r.file.GetRowVisible(name, row)
		s.hiddenRow[row] = !shown
	}
	for col := 1; col <= s.cols; col++ {
		shown, _ := r.file.GetColVisible(name, columnName(col))
		s.hiddenCol[col] = !shown
	}
	return s, err
}

func (r *reader) cell(sheet string, row, col int, text string) (c *cell, err error) {
	at := address(row, col)
	c = &cell{look: r.look(sheet, at), area: area{row, col, row, col}}
	c.text = strings.TrimSpace(c.font.Decode(text))
	if _, err := strconv.ParseFloat(text, 64); err == nil {
		kind, _ := r.file.GetCellType(sheet, at)
		c.number = kind == excelize.CellTypeUnset || kind == excelize.CellTypeNumber
	}
	if r.formulaBytes <= r.limits.most(formulaQuota) {
		c.formula, err = r.file.GetCellFormula(sheet, at)
		r.formulaBytes += len(c.formula)
		c.formula = undividedTerms.ReplaceAllString(c.formula, "")
	}
	return c, err
}

var builtinFormats = map[int]string{
	1: "0", 2: "0.00", 3: "#,##0", 4: "#,##0.00", 9: "0%", 10: "0.00%", 14: "dd/mm/yyyy", 15: "dd/mm/yyyy", 22: "dd/mm/yyyy hh:mm",
	37: "#,##0", 38: "#,##0", 39: "#,##0.00", 40: "#,##0.00", 41: "#,##0", 43: "#,##0.00", 49: "@",
}

var literals = lazyregexp.New(`"[^"]*"|\[[^\]]*\]|[\\_*].|;.*|general`)

// look returns the properties of a cell's style. A style that can't be read counts as none.
func (r *reader) look(sheet, at string) look {
	id, _ := r.file.GetCellStyle(sheet, at)
	l, known := r.looks[id]
	if known {
		return l
	}
	style, err := r.file.GetStyle(id)
	if err != nil {
		return l
	}
	l = look{boxed: len(style.Border) >= 2, unlocked: style.Protection != nil && !style.Protection.Locked, format: builtinFormats[style.NumFmt]}
	l.shaded = style.Fill.Pattern > 1 || style.Fill.Pattern == 1 && len(style.Fill.Color) > 0 && grey(style.Fill.Color[0])
	if style.CustomNumFmt != nil {
		l.format = literals.ReplaceAllString(strings.ToLower(*style.CustomNumFmt), "")
	}
	if style.Font != nil {
		l.bold, l.font = style.Font.Bold, oldfont.OfFont(style.Font.Family)
	}
	if style.Alignment != nil {
		l.align = style.Alignment.Horizontal
	}
	r.looks[id] = l
	return l
}

// grey reports whether a colour is the grey with which clerks block a cell. The lightest grey only decorates.
func grey(rgb string) bool {
	n, err := strconv.ParseUint(rgb, 16, 32)
	r, g, b := n>>16&255, n>>8&255, n&255
	return err == nil && max(r, g, b)-min(r, g, b) < 6 && r < 0xF0
}

func (l look) dated() bool   { return strings.ContainsAny(l.format, "dy") }
func (l look) numeric() bool { return strings.ContainsAny(l.format, "0#") && !l.dated() }
func (l look) percent() bool { return strings.Contains(l.format, "%") }
