package form

import (
	"archive/zip"
	"bytes"
	"errors"
	"html"
	"io"
	"math"
	"regexp"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/sheet/oldfont"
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
}

type cell struct {
	look
	area
	text, formula string
	number        bool // text is a number as the file stores it
	choices       []string
	limit         *limit // of the numbers that its validation allows
	takes         Kind   // what its validation allows, if that isn't a number
}

type area struct{ top, left, bottom, right int }

// look is what a cell's style tells about it.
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

// starts says whether a cell begins at a place, rather than being merged over it.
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

func tooLarge() error {
	return node.Errorf(node.TooLarge, "Biểu quá lớn (tối đa %d KB, %d dòng, %d ô). Hãy xóa ảnh, các dòng và trang không dùng.",
		"the form is too large (at most %d KB, %d rows, %d cells); remove pictures and unused rows and sheets", MaxBytes>>10, MaxRows, maxCells)
}

func unreadable() error {
	return invalid("Không mở được tệp này. Hãy mở bằng Excel rồi lưu thành “Excel Workbook (.xlsx)”, không mật khẩu, không macro.",
		"this file can't be opened; in Excel, save it as “Excel Workbook (.xlsx)” without a password or macros")
}

var farthest = regexp.MustCompile(`<(?:\w+:)?(?:row|c|mergeCell)\s(?:[^>]*\s)?r(?:ef)?=["'](?:[A-Z]+\d+:)?([A-Z]*)(\d+)`)

// checkSize refuses a workbook before the library makes room for every cell up to its farthest.
func checkSize(content []byte) error {
	if len(content) > MaxBytes {
		return tooLarge()
	}
	z, err := zip.NewReader(bytes.NewReader(content), int64(len(content)))
	if err != nil {
		return unreadable()
	}
	room, tags := uint64(maxUnzipped), tagCounts{}
	for _, part := range z.File {
		if part.UncompressedSize64 > room {
			return tooLarge()
		}
		room -= part.UncompressedSize64
		xml, err := readPart(part)
		if err != nil || strings.HasSuffix(part.Name, "vbaProject.bin") {
			return unreadable()
		}
		// Cells need not state their place, so they are counted too.
		if tags.add(xml); tags.rows > 10*MaxRows || tags.cells > 10*maxCells || tags.values > 2*maxCells {
			return tooLarge()
		}
		rows, cols := 0, 0
		for _, m := range farthest.FindAllSubmatch(xml, -1) {
			rows, cols = max(rows, atoi(string(m[2]))), max(cols, columnNumber(string(m[1])))
		}
		if rows > MaxRows || rows*cols > 10*maxCells {
			return tooLarge()
		}
	}
	return nil
}

// tagCounts counts the rows, cells and values of worksheets without parsing them.
type tagCounts struct{ rows, cells, values int }

func (t *tagCounts) add(xml []byte) {
	if !bytes.Contains(xml, []byte("sheetData>")) {
		return
	}
	for tag := range bytes.SplitSeq(xml, []byte("<")) {
		end := bytes.IndexAny(tag, " \t\r\n/>")
		name := tag[:max(end, 0)]
		switch string(name[bytes.IndexByte(name, ':')+1:]) {
		case "row":
			t.rows++
		case "c":
			t.cells++
		case "v", "is":
			t.values++
		}
	}
}

func readPart(part *zip.File) ([]byte, error) {
	r, err := part.Open()
	if err != nil {
		return nil, err
	}
	defer r.Close()
	return io.ReadAll(r)
}

// open keeps the whole workbook in memory, so there is no temporary file to close.
func open(content []byte) (*excelize.File, error) {
	return excelize.OpenReader(bytes.NewReader(content), excelize.Options{RawCellValue: true, UnzipSizeLimit: maxUnzipped, UnzipXMLSizeLimit: maxUnzipped})
}

func readSheets(content []byte) (sheets []*sheet, err error) {
	if err := checkSize(content); err != nil {
		return nil, err
	}
	file, err := open(content)
	if err != nil || len(file.GetSheetList()) == 0 {
		return nil, unreadable()
	}
	r := &reader{file: file, looks: map[int]look{}, room: maxCells}
	for i, name := range file.GetSheetList() {
		s, err := r.sheet(i, name)
		if r.room < 0 || r.formulaBytes > maxFormulaBytes {
			return nil, tooLarge()
		}
		if err != nil {
			return nil, unreadable()
		}
		sheets = append(sheets, s)
	}
	for _, s := range sheets {
		r.validations(s, sheets)
	}
	return sheets, nil
}

type reader struct {
	file  *excelize.File
	looks map[int]look
	room  int // cells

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
	const blankRows = 50 // of a list at the sheet's end
	for s.rows = len(texts); s.rows < len(texts)+blankRows && r.look(name, address(s.rows+1, 2)).boxed; {
		s.rows++
	}
	if r.room -= s.rows * s.cols; r.room < 0 {
		return nil, tooLarge()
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
	if r.formulaBytes <= maxFormulaBytes {
		c.formula, err = r.file.GetCellFormula(sheet, at)
		r.formulaBytes += len(c.formula)
	}
	return c, err
}

var builtinFormats = map[int]string{
	1: "0", 2: "0.00", 3: "#,##0", 4: "#,##0.00", 9: "0%", 10: "0.00%", 14: "dd/mm/yyyy", 15: "dd/mm/yyyy", 22: "dd/mm/yyyy hh:mm",
	37: "#,##0", 38: "#,##0", 39: "#,##0.00", 40: "#,##0.00", 41: "#,##0", 43: "#,##0.00", 49: "@",
}

var literals = regexp.MustCompile(`"[^"]*"|\[[^\]]*\]|[\\_*].|;.*|general`)

// look treats a style that can't be read as none.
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

// grey is how clerks block a cell. Colours and the lightest grey only decorate.
func grey(rgb string) bool {
	n, err := strconv.ParseUint(rgb, 16, 32)
	r, g, b := n>>16&255, n>>8&255, n&255
	return err == nil && max(r, g, b)-min(r, g, b) < 6 && r < 0xF0
}

func (l look) dated() bool   { return strings.ContainsAny(l.format, "dy") }
func (l look) numeric() bool { return strings.ContainsAny(l.format, "0#") && !l.dated() }
func (l look) percent() bool { return strings.Contains(l.format, "%") }

// validations gives cells the items of their drop-down lists, and what else their validation allows.
func (r *reader) validations(s *sheet, all []*sheet) {
	rules, _ := r.file.GetDataValidations(s.name) // a chart has none
	for _, rule := range rules {
		var items []string
		if rule.Type == "list" {
			items = r.items(strings.TrimPrefix(rule.Formula1, "="), s, all)
		}
		takes, allowed := map[string]Kind{"date": Moment, "textLength": Text}[rule.Type], limitOf(rule)
		eachUsed(rule.Sqref, s, all, func(_ *sheet, c *cell) { c.choices, c.takes, c.limit = items, takes, allowed })
	}
}

// characterReference matches a letter that some programs write by its number. The library leaves it in a validation.
var characterReference = regexp.MustCompile(`&#(\d+|x[[:xdigit:]]+);`)

// items returns the items of a drop-down list, which are given in quotes, as a range, or by a range's name.
func (r *reader) items(source string, s *sheet, all []*sheet) (items []string) {
	source = characterReference.ReplaceAllStringFunc(source, html.UnescapeString)
	if strings.HasPrefix(source, `"`) {
		for item := range strings.FieldsFuncSeq(source, func(r rune) bool { return strings.ContainsRune(`",;`, r) }) {
			items = append(items, oneLine(item))
		}
		return items
	}
	for _, name := range r.file.GetDefinedName() {
		if strings.EqualFold(name.Name, source) && (name.Scope == s.name || name.Scope == "Workbook") {
			source = name.RefersTo
		}
	}
	eachUsed(source, s, all, func(_ *sheet, c *cell) {
		if c.text != "" {
			items = append(items, oneLine(c.text))
		}
	})
	return items
}

func limitOf(rule *excelize.DataValidation) *limit {
	if rule.Type != "whole" && rule.Type != "decimal" {
		return nil
	}
	l := &limit{least: math.Inf(-1), most: math.Inf(1), whole: rule.Type == "whole"}
	first, err := strconv.ParseFloat(rule.Formula1, 64)
	if err != nil {
		return l
	}
	step := 0.0 // from a bound that is itself not allowed
	if l.whole && !strings.HasSuffix(rule.Operator, "OrEqual") {
		step = 1
	}
	switch second, err := strconv.ParseFloat(rule.Formula2, 64); {
	case strings.HasPrefix(rule.Operator, "greaterThan"):
		l.least = first + step
	case strings.HasPrefix(rule.Operator, "lessThan"):
		l.most = first - step
	case err == nil && (rule.Operator == "" || rule.Operator == "between"):
		l.least, l.most = first, second
	}
	return l
}
