package form

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/text/dates"
)

// Book is a copy of the template with values in it and its formulas computed.
type Book struct {
	form     *Form
	file     *excelize.File // nil in a book that is only computed
	values   Values
	extra    map[*Table]int
	formulas map[Ref]string
	shown    map[Ref]any    // what differs from the template: a float64 or a string
	gaps     map[Ref]gap    // of the values that are incomplete
	totalRow map[Ref]bool   // the cells of rows of totals that were added
	left     map[Ref]bool   // formulas that only the spreadsheet computes
	broken   map[Ref]bool   // in a total: formulas whose result would be an error value
	printed  map[Ref]bool   // in a total: the template's own numbers, which are no sums
	links    map[Ref]string // in a total: the sums over the sheet of all communes, whose results are known
	ranges   []Range        // numbers that aren't settled
	empty    map[Ref]bool   // sums of nothing but empty cells, which count as 0 and are shown empty
	isTotal  bool
	err      error // the first failure; writing goes on without effect

	parsed       map[string]*expression // by the formulas' texts
	summedUp     []*Table               // in a total: the lists whose last added row has their sums
	withoutTotal []Finding

	// See AddUndivided.
	undivided map[Ref]int64
	leastGaps map[Ref]gap
}

// Fill returns the template filled in with an office's values on a day.
func (f *Form) Fill(office string, day time.Time, v Values) (*Book, error) {
	b, err := f.newBook(v)
	if err != nil {
		return nil, err
	}
	b.name(office, day)
	b.fill()
	return b, b.err
}

// bookWithoutFile returns a book that can be filled and computed, but not written. That is many times cheaper.
func (f *Form) bookWithoutFile(v Values, summedUp ...*Table) *Book {
	b := &Book{
		form: f, values: v, extra: f.extra(v), summedUp: summedUp,
		formulas: map[Ref]string{}, shown: map[Ref]any{}, gaps: map[Ref]gap{}, totalRow: map[Ref]bool{},
		left: map[Ref]bool{}, broken: map[Ref]bool{}, links: map[Ref]string{}, parsed: map[string]*expression{},
		empty: map[Ref]bool{},
	}
	for _, s := range f.sheets {
		for _, c := range s.cells {
			if c.formula != "" {
				b.formulas[s.ref(c)] = b.moved(c, s)
			}
		}
	}
	for _, t := range f.Tables {
		b.extendFormulas(t)
	}
	return b
}

func (f *Form) newBook(v Values, summedUp ...*Table) (*Book, error) {
	added := 0
	for t, n := range f.extra(v) {
		if added += n * f.sheets[t.Sheet].cols; n > MaxRows || added > 3*maxCells {
			return nil, invalid("Danh sách quá dài cho một biểu (tối đa %d dòng). Hãy mở báo cáo của từng xã.", "the list is too long for one form (at most %d rows); open each commune's report", MaxRows)
		}
	}
	file, err := open(f.content)
	if err != nil {
		return nil, err
	}
	dropMarks(file)
	b := f.bookWithoutFile(v, summedUp...)
	b.file = file
	for _, s := range f.sheets {
		for _, t := range s.tables {
			b.file.Pkg.Delete(t.name) // Bytes puts it back
		}
		for row, model := range s.copied {
			b.try(b.file.UnmergeCell(s.name, address(row, 1), address(row, s.cols)))
			for col := 1; col <= s.cols; col++ {
				b.try(b.file.SetCellValue(s.name, address(row, col), nil))
			}
			b.copyLooks(s, model, model, row, row)
		}
		for _, c := range s.cells {
			if c.formula != "" { // taken out while rows move; compute puts them back, none of them shared
				b.try(b.file.SetCellValue(s.name, address(c.top, c.left), nil))
			}
		}
	}
	named := b.file.GetDefinedName()
	for _, t := range f.Tables {
		b.grow(t)
	}
	for i, name := range named { // the library leaves a print area such as $A1:$W32 too short
		b.file.WorkBook.DefinedNames.DefinedName[i].Data = b.moved(&cell{formula: name.RefersTo}, &sheet{})
	}
	return b, b.err
}

func (b *Book) try(err error) {
	if b.err == nil && err != nil {
		b.err = fmt.Errorf("write the workbook: %w", err)
	}
}

// rowOf returns the number that a row of the template has in the book, after lists have grown.
func (b *Book) rowOf(sheet, row int) int {
	now := row
	for t, n := range b.extra {
		if t.Sheet == sheet && t.Last < row {
			now += n
		}
	}
	return now
}

func (b *Book) place(r Ref) (sheet, cell string) {
	return b.form.sheets[r.Sheet].name, address(b.rowOf(r.Sheet, r.Row)+r.Extra, r.Col)
}

func (f *Form) cell(r Ref) *cell { return f.sheets[r.Sheet].at(r.Row, r.Col) }

// moved is a cell's formula after lists have grown: a range over a whole list reaches its new rows.
func (b *Book) moved(c *cell, own *sheet) string {
	spansRows := c.array.bottom > c.array.top
	return b.moveReferences(c.formula, own, func(t *Table) bool { return !spansRows && b.form.tableAt(own.ref(c)) == t })
}

// moveReferences adjusts a formula of sheet own for the rows that lists have gained. If copiedIn reports that the
// formula is copied down a list, only a pinned range grows with that list.
func (b *Book) moveReferences(formula string, own *sheet, copiedIn func(*Table) bool) string {
	if len(b.extra) == 0 {
		return formula
	}
	return rewrite(formula, func(u *span) {
		sheet := b.form.sheetNamed(cmp.Or(u.sheet, own.name))
		more := 0
		for t, n := range b.extra {
			if t.Sheet == sheet && u.top <= t.First && u.bottom == t.Last && (u.bottomPinned || !copiedIn(t)) {
				if more = n; own.name != "" && slices.Contains(b.summedUp, t) { // A print area includes the sums.
					more--
				}
			}
		}
		u.top, u.bottom = b.rowOf(sheet, u.top), b.rowOf(sheet, u.bottom)+more
	})
}

// extendFormulas gives a list's added rows their formulas and serials, and its total the sums.
func (b *Book) extendFormulas(t *Table) {
	s, n, last := b.form.sheets[t.Sheet], b.extra[t], b.rowOf(t.Sheet, t.Last)
	for _, in := range b.form.inputs {
		if in.Table != t || in.Row != t.Last || in.Kind != Number {
			continue
		}
		under := s.at(t.total, in.Col)
		if s.starts(t.total, in.Col) && (under.formula == "" && under.text == "" || n > 0 && onlyAdds(under.formula)) {
			b.formulas[s.ref(under)] = b.sumOf(t, in.Col, last+n)
		}
	}
	for i := 1; i <= n; i++ {
		for _, c := range s.row(t.Last) {
			if r := (Ref{t.Sheet, t.Last, c.left, i}); c.formula != "" {
				b.formulas[r] = copiedDown(b.formulas[s.ref(c)], i)
			} else if c.left == t.serial {
				b.set(r, float64(t.Index(r)+1))
			}
		}
	}
}

// grow adds a list's extra rows to the file, as copies of its last one. The lists above it must have grown already.
func (b *Book) grow(t *Table) {
	s, n, last := b.form.sheets[t.Sheet], b.extra[t], b.rowOf(t.Sheet, t.Last)
	if n == 0 {
		return
	}
	b.try(b.file.InsertRows(s.name, last+1, n))
	b.copyLooks(s, t.Last, last, last+1, last+n)
	for i := 1; i <= n; i++ {
		if r := (Ref{t.Sheet, t.Last, t.serial, i}); b.shown[r] != nil {
			b.set(r, b.shown[r])
		}
	}
}

// copyLooks gives the rows first to last the height, styles and merged cells of the template's row model, which is now
// at row from.
func (b *Book) copyLooks(s *sheet, model, from, first, last int) {
	height, err := b.file.GetRowHeight(s.name, from)
	b.try(err)
	for col := 1; col <= s.cols; col++ {
		style, err := b.file.GetCellStyle(s.name, address(from, col))
		b.try(err)
		b.try(b.file.SetCellStyle(s.name, address(first, col), address(last, col), style))
	}
	for row := first; row <= last; row++ {
		b.try(b.file.SetRowHeight(s.name, row, height))
		for _, c := range s.row(model) {
			if c.right > c.left {
				b.try(b.file.MergeCell(s.name, address(row, c.left), address(row, c.right)))
			}
		}
	}
}

func (b *Book) sumOf(t *Table, col, last int) string {
	return fmt.Sprintf("SUM(%s:%s)", address(b.rowOf(t.Sheet, t.First), col), address(last, col))
}

// set writes a value. Text is stored as text whatever it begins with, in a font that has Unicode.
func (b *Book) set(r Ref, value any) {
	if b.file != nil && !b.mayHead(r, value) {
		return
	}
	if b.shown[r] = value; b.file == nil {
		return
	}
	sheet, cell := b.place(r)
	b.try(b.file.SetCellValue(sheet, cell, value))
	if _, text := value.(string); text && b.form.cell(r).font != (look{}).font {
		b.restyle(r, func(s *excelize.Style) { s.Font.Family = "Times New Roman" })
	}
}

// hasStyles reports whether styles can be added. A workbook that a script wrote may have none, and stays plain.
func (b *Book) hasStyles() bool {
	styles := b.file.Styles
	return styles != nil && styles.Fonts != nil && styles.CellXfs != nil
}

func (b *Book) restyle(r Ref, change func(*excelize.Style)) {
	if !b.hasStyles() {
		return
	}
	sheet, cell := b.place(r)
	id, err := b.file.GetCellStyle(sheet, cell)
	b.try(err)
	style, err := b.file.GetStyle(id)
	if b.try(err); err != nil {
		return
	}
	style.Font, style.Alignment = cmp.Or(style.Font, &excelize.Font{}), cmp.Or(style.Alignment, &excelize.Alignment{})
	for i := range style.Border { // the library would write "automatic" as blue
		style.Border[i].Color = cmp.Or(style.Border[i].Color, "000000")
	}
	change(style)
	id, err = b.file.NewStyle(style)
	b.try(err)
	b.try(b.file.SetCellStyle(sheet, cell, cell, id))
}

func (b *Book) name(office string, day time.Time) {
	for _, r := range b.form.offices {
		if office != "" {
			b.set(r, withOffice(b.form.cell(r).text, office, day))
		}
	}
}

// typed converts an input's value to the type that its cell stores.
func (in *Input) typed(value string) any {
	if n, ok := in.knownPart(value); ok && (in.Kind == Number || in.Kind == Rate) && !in.keepsZeros(value) {
		if in.percent {
			return n / 100
		}
		return n
	}
	if t, ok := dates.Read(value); ok && in.Kind == Moment {
		return float64(t.Unix())/86400 + serialOf1970
	}
	if value = strings.TrimSpace(in.prefix + " " + value); value == "" {
		return nil
	}
	return value
}

// fill writes the values and computes the formulas.
func (b *Book) fill() {
	worded := map[Ref]bool{} // by their places in the book
	for _, in := range b.form.Inputs(b.values) {
		value := in.typed(b.values[in.Ref])
		if words, is := value.(string); is && (in.Kind == Number || in.Kind == Rate && in.pending(words)) {
			worded[Ref{Sheet: in.Sheet, Row: b.rowOf(in.Sheet, in.Row) + in.Extra, Col: in.Col}] = true
			if _, marked := b.gaps[in.Ref]; !marked {
				b.gaps[in.Ref] = gapIf(in.pending(words) || in.keepsZeros(words))
			}
		}
		if _, is := in.LowerBound(b.values[in.Ref]); is {
			b.gaps[in.Ref] = max(b.gaps[in.Ref], atLeast)
		}
		if !b.totalRow[in.Ref] || b.formulas[in.Ref] == "" {
			b.set(in.Ref, value)
		}
		b.number(in, value)
	}
	for r, formula := range b.formulas {
		b.formulas[r] = b.countWordsAsZero(formula, r.Sheet, worded)
	}
	b.compute()
}

// number writes the serial number of a list's filled row, where the template has only dots or nothing.
func (b *Book) number(in *Input, value any) {
	if t := in.Table; t.Grows() && t.serial > 0 && value != nil && in.Extra == 0 && !b.totalRow[in.Ref] {
		r := t.At(t.Index(in.Ref), t.serial)
		if c := b.form.cell(r); b.form.writable(r) && c.right == c.left && blank(c.text) {
			b.set(r, float64(t.Index(r)+1))
		}
	}
}

// These match the text before and after a cell reference that a formula uses as text, or only tests or counts.
var (
	textBefore = lazyregexp.New(`(?:&|"\s*(?:=|<>)|` +
		`\b(?:IS[A-Z]+|COUNT[A-Z]*|AVERAGE|LEN|TRIM|UPPER|VLOOKUP|MATCH|ROW|N)\((?:[^()]*,)?)\s*$`)
	textAfter = lazyregexp.New(`^\s*(?:&|(?:=|<>)\s*")`)
)

// countWordsAsZero makes a formula read words that stand for a number as 0, where a spreadsheet would show #VALUE!.
func (b *Book) countWordsAsZero(formula string, own int, worded map[Ref]bool) string {
	if len(worded) == 0 || strings.ContainsAny(formula, `"`) && !strings.ContainsAny(formula, "+-*/") {
		return formula
	}
	const context = 100 // bytes
	for _, at := range slices.Backward(reference.FindAllStringIndex(formula, -1)) {
		before, found, after := formula[:at[0]], formula[at[0]:at[1]], formula[at[1]:]
		rewrite(found, func(u *span) {
			sheet := b.form.sheetNamed(cmp.Or(u.sheet, b.form.sheets[own].name))
			if u.ranged || !worded[Ref{Sheet: sheet, Row: u.top, Col: u.left}] {
				return
			}
			inArithmetic := strings.IndexAny(strings.TrimSpace(after), "+-*/^") == 0
			asText := textBefore.MatchString(before[max(0, at[0]-context):]) || textAfter.MatchString(after)
			if inArithmetic || !asText {
				formula = before + "N(" + found + ")" + after
			}
		})
	}
	return formula
}

func (b *Book) compute() {
	c, formulas := newCalculator(b), slices.SortedFunc(maps.Keys(b.formulas), Ref.compare)
	for _, r := range formulas { // in order, so that the limits always cut alike
		result := c.valueAt(r)
		if truth, is := result.(bool); is {
			result = strings.ToUpper(strconv.FormatBool(truth))
		}
		if _, failed := result.(failure); failed { // such as a share of nothing, which stays empty
			b.left[r], result = result == uncertain, nil
		}
		b.shown[r] = result
	}
	c.spreadGaps(formulas)
	c.findEmptySums(formulas)
}

// Computed reports whether every formula has been computed. Otherwise some are left to the spreadsheet.
func (b *Book) Computed() bool { return !slices.Contains(slices.Collect(maps.Values(b.left)), true) }
