package form

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/xuri/excelize/v2"
)

// Part is one commune's latest report.
type Part struct {
	Commune string
	At      time.Time
	Values  Values

	atLeast map[Ref]bool  // sums of merged offices, one of which doesn't know its number yet
	choices map[Ref][]int // of a province: how many communes made each choice, and how many were counted
}

// Total is the template with the communes' reports added up. Each number is a formula over
// one added sheet that has a column for every commune, an empty one for those that are missing,
// so a figure that comes by telephone can be typed in there.
func (f *Form) Total(day time.Time, parts []Part, missing []string) (*Book, error) {
	name := fmt.Sprintf("Toàn tỉnh (%d/%d xã, phường)", len(parts), len(parts)+len(missing))
	return f.total(totalKind{name: name, details: "Từng xã"}, day, parts, missing)
}

// totalKind has what differs between a province's total and the centre's.
type totalKind struct {
	name    string // stands in place of the office's
	details string // the title of the sheet with a column for each part
	ofSums  bool   // the parts have nothing in the withheld inputs
}

func (f *Form) total(kind totalKind, day time.Time, parts []Part, missing []string) (*Book, error) {
	v, atLeast := Values{}, map[Ref]bool{}
	tables := slices.DeleteFunc(slices.Clone(f.Tables), func(t *Table) bool { return kind.ofSums && t.Grows() })
	for _, t := range tables {
		if t.Shape == List {
			f.stackRows(t, parts, v)
		} else if t.Shape != Fixed {
			f.stack(t, parts, v, atLeast)
		}
	}
	fixed := slices.DeleteFunc(f.Inputs(nil), func(in *Input) bool { return in.Table != nil && in.Table.Shape != Fixed })
	withheld := func(in *Input) bool { return kind.ofSums && in.Withheld() != "" }
	for _, in := range fixed {
		if withheld(in) {
			v[in.Ref] = in.Preset
			continue
		}
		if v[in.Ref] = combine(in, parts); in.Kind == Number {
			v[in.Ref] = cmp.Or(v[in.Ref], "0")
		}
		atLeast[in.Ref] = in.Kind == Number && slices.ContainsFunc(parts, func(p Part) bool {
			return in.pending(p.Values[in.Ref]) || p.atLeast[in.Ref]
		})
	}
	b, err := f.newBook(v)
	if err != nil {
		return nil, err
	}
	maps.Copy(b.atLeast, atLeast)
	b.isTotal = true
	if kind.ofSums {
		b.markWithheld()
	}
	b.name(kind.name, day)
	for _, t := range tables {
		b.finishStack(kind, t, parts)
	}
	b.addDetails(kind.details, slices.DeleteFunc(fixed, withheld), parts, missing)
	b.fill()
	for _, in := range f.Inputs(v) {
		b.makeRoom(in.Ref)
	}
	return b, b.err
}

// combine returns an input's value in the consolidated report, such as the sum of the parts' numbers. The parts are
// communes, or the hamlets of one commune.
func combine(in *Input, parts []Part) string {
	var named, values []string
	sum, numbers := 0.0, 0
	for _, p := range parts {
		value := p.Values[in.Ref]
		if value == "" || value == in.Preset && !slices.Contains(in.Choices, value) {
			continue
		}
		values, named = append(values, value), append(named, p.Commune+": "+value)
		if n, ok := ParseNumber(value); ok {
			sum, numbers = sum+n, numbers+1
		}
	}
	switch {
	case len(values) == 0:
		return in.Preset
	case in.Kind == Number && numbers > 0:
		return FormatNumber(sum)
	case in.Commune != "" || in.Kind == Rate && len(parts) == 1:
		return values[0]
	case in.Kind == Rate:
		return "xem từng xã"
	case in.Kind == Moment:
		slices.SortFunc(values, func(a, b string) int {
			x, _ := parseMoment(a)
			y, _ := parseMoment(b)
			return x.Compare(y)
		})
		return strings.Join(slices.Compact([]string{values[0], values[len(values)-1]}), " – ")
	case in.tallied() && parts[0].choices != nil:
		return addChoices(in, parts)
	case in.Type == TypeYesNo || in.Type == TypeChoice:
		return tally(in, values, len(parts))
	}
	return strings.Join(named, "\n")
}

// tally summarises the communes' answers: "Có: 2/3" for a yes or no, and "Tốt: 2; Khá: 1" for a choice. If the form
// only asks for a tick, an empty cell is a no, so the ticks are counted out of all who were asked.
func tally(in *Input, answers []string, asked int) string {
	counts := map[string]int{}
	for _, answer := range answers {
		choice, _ := in.choice(answer)
		counts[choice]++
	}
	if len(in.Choices) > 1 {
		asked = len(answers)
	}
	return formatTally(in, counts, asked)
}

func formatTally(in *Input, counts map[string]int, asked int) string {
	var said []string
	for _, choice := range slices.Concat(in.Choices, slices.Sorted(maps.Keys(counts))) {
		switch yesNo := in.Type == TypeYesNo && slices.Contains(in.Choices, choice); {
		case counts[choice] < 0 || yesNo && noWord.MatchString(Plain(choice)):
		case yesNo:
			said = append(said, fmt.Sprintf("%s: %d/%d", choice, counts[choice], asked))
		case counts[choice] > 0:
			said = append(said, fmt.Sprintf("%s: %d", choice, counts[choice]))
		}
		counts[choice] = -1 // it has been said
	}
	return strings.Join(said, "; ")
}

// rowsOf returns the rows that a commune has filled in a list, each as its inputs that have a value.
func (f *Form) rowsOf(t *Table, v Values) (rows [][]*Input) {
	for _, in := range f.Inputs(v) {
		if in.Table != t || in.Hidden || v[in.Ref] == "" {
			continue
		}
		if n := len(rows); n == 0 || t.Index(rows[n-1][0].Ref) != t.Index(in.Ref) {
			rows = append(rows, nil)
		}
		rows[len(rows)-1] = append(rows[len(rows)-1], in)
	}
	return rows
}

// stackRows copies all communes' rows of list t into v. It skips printed rows that lack a cell for some value.
func (f *Form) stackRows(t *Table, parts []Part, v Values) {
	asked, next := map[Ref]bool{}, 0
	for _, in := range f.inputs {
		asked[in.Ref] = true
	}
	for _, p := range parts {
		rows, _ := f.withoutOwnTotals(t, p.Values)
		for _, row := range rows {
			for t.First+next < t.Last && slices.ContainsFunc(row, func(in *Input) bool {
				return !asked[t.At(next, in.Col)]
			}) {
				next++
			}
			for _, in := range row {
				v[t.At(next, in.Col)] = p.Values[in.Ref]
			}
			if name := t.At(next, t.NameColumn); bareName(v[name]) != bareName(p.Commune) {
				v[name] = strings.TrimSuffix(p.Commune+": "+v[name], ": ")
			}
			next++
		}
	}
}

// stack writes one row for each commune into v, for a table of hamlets or of one row. It marks in atLeast the sums of
// which a part isn't known yet.
func (f *Form) stack(t *Table, parts []Part, v Values, atLeast map[Ref]bool) {
	for i, p := range parts {
		columns, hamlets := map[int]*Input{}, map[int][]Part{}
		rows, _ := f.withoutOwnTotals(t, p.Values)
		for _, row := range rows {
			for _, in := range row {
				columns[in.Col] = cmp.Or(columns[in.Col], in)
				name, value := p.Values[t.At(t.Index(in.Ref), t.NameColumn)], p.Values[in.Ref]
				hamlets[in.Col] = append(hamlets[in.Col],
					Part{Commune: name, Values: Values{columns[in.Col].Ref: value}})
				to := t.At(i, in.Col)
				atLeast[to] = atLeast[to] || p.atLeast[in.Ref] || in.Kind == Number && unknown(value)
			}
		}
		for col, in := range columns {
			switch {
			case t.Shape == OwnRow:
				v[t.At(i, col)] = p.Values[in.Ref]
			case in.Kind == Rate && len(hamlets[col]) > 1:
				v[t.At(i, col)] = "xem từng thôn"
			default:
				v[t.At(i, col)] = combine(in, hamlets[col])
			}
		}
		v[t.At(i, t.NameColumn)] = p.Commune
	}
	if t.total == 0 && len(parts) > 0 {
		sums := max(len(parts), t.Last-t.First+1)
		for _, in := range f.inputs {
			if in.Table == t && t.Shape == OwnRow && (in.Type == TypeYesNo || in.Type == TypeChoice) {
				v[t.At(sums, in.Col)] = combine(in, parts)
			}
		}
		v[t.At(sums, t.NameColumn)] = "Tổng cộng"
	}
}

// finishStack names the rows of a table of communes, and adds them up if the template doesn't.
func (b *Book) finishStack(kind totalKind, t *Table, parts []Part) {
	if t.Shape != Hamlets && t.Shape != OwnRow || len(parts) == 0 {
		return
	}
	s := b.form.sheets[t.Sheet]
	if t.Shape == Hamlets {
		b.set(s.ref(s.at(t.top, t.NameColumn)), "Xã, phường")
	} else if kind.ofSums {
		b.set(s.ref(s.at(t.top, t.NameColumn)), "Tỉnh, thành phố")
	}
	for i, p := range parts {
		b.set(t.At(i, t.NameColumn), p.Commune)
		b.makeRoom(t.At(i, t.NameColumn))
	}
	if t.total > 0 {
		for _, in := range b.form.inputs {
			under := Ref{Sheet: t.Sheet, Row: t.total, Col: in.Col}
			counted := in.Type == TypeYesNo || in.Type == TypeChoice
			if in.Table == t && t.Shape == OwnRow && counted && b.form.writable(under) {
				b.set(under, combine(in, parts))
			}
		}
		return
	}
	for _, c := range s.row(t.Last) {
		r := Ref{t.Sheet, t.Last, c.left, b.extra[t]}
		b.totalRow[r] = true
		b.restyle(r, func(s *excelize.Style) { s.Font.Bold = true })
		if c.left == t.NameColumn || c.left == t.serial {
			b.set(r, b.values[r])
		} else if slices.ContainsFunc(b.form.inputs, func(in *Input) bool { return in.Ref == s.ref(c) && in.Kind == Number }) {
			b.formulas[r] = b.sumOf(t, c.left, b.rowOf(t.Sheet, t.Last)+r.Extra-1)
		}
	}
}

// newSheet adds an empty sheet and returns its name, which is numbered if the template has a sheet with that title.
func (b *Book) newSheet(title string) string {
	name := title
	taken := func(s *sheet) bool { return strings.EqualFold(s.name, name) }
	for i := 2; slices.ContainsFunc(b.form.sheets, taken); i++ {
		name = fmt.Sprintf("%s %d", title, i)
	}
	_, err := b.file.NewSheet(name)
	b.try(err)
	return name
}

// AddSheet adds a sheet of texts to the workbook's file. [Book.Bytes] returns any error.
func (b *Book) AddSheet(title string, rows [][]string) {
	name := b.newSheet(title)
	for i := range rows {
		b.try(b.file.SetSheetRow(name, address(i+1, 1), &rows[i]))
	}
	b.try(b.file.SetColWidth(name, "A", "F", 32))
}

// addDetails adds the sheet with every commune's answers, and points the total's numbers at it.
func (b *Book) addDetails(title string, inputs []*Input, parts []Part, missing []string) {
	name := b.newSheet(title)
	rows := [][]any{{"Ô", "Chỉ tiêu"}, {nil, "Gửi lúc"}}
	for _, p := range parts {
		rows[0], rows[1] = append(rows[0], p.Commune), append(rows[1], p.At.Format(MomentLayout))
	}
	for _, commune := range missing {
		rows[0], rows[1] = append(rows[0], commune), append(rows[1], "chưa gửi")
	}
	last := max(len(rows[0]), 3)
	for _, in := range inputs {
		sheet, cell := b.place(in.Ref)
		row := []any{sheet + "!" + cell, in.Name()}
		for _, p := range parts {
			plain := Input{Kind: Text}
			if in.Kind == Number || in.Kind == Rate {
				plain.Kind = Number
			}
			value := plain.typed(p.Values[in.Ref])
			if p.atLeast[in.Ref] {
				b.markLowerBound(name, address(len(rows)+1, len(row)+1))
				if value == 0.0 {
					value = notCounted
				}
			}
			row = append(row, value)
		}
		rows = append(rows, row)
		if _, added := ParseNumber(b.values[in.Ref]); added && in.Kind == Number {
			b.links[in.Ref] = fmt.Sprintf("SUM('%s'!%s:%s)", name, address(len(rows), 3), address(len(rows), last))
		}
	}
	for i := range rows {
		b.try(b.file.SetSheetRow(name, address(i+1, 1), &rows[i]))
	}
	if b.hasStyles() {
		heading, err := b.file.NewStyle(&excelize.Style{
			Font: &excelize.Font{Bold: true}, Alignment: &excelize.Alignment{WrapText: true, Horizontal: "center"},
		})
		b.try(err)
		b.try(b.file.SetCellStyle(name, "A1", address(2, last), heading))
	}
	b.try(b.file.SetColWidth(name, "A", columnName(last), 18))
	b.try(b.file.SetColWidth(name, "B", "B", 70))
	panes := &excelize.Panes{Freeze: true, XSplit: 2, YSplit: 2, TopLeftCell: "C3", ActivePane: "bottomRight"}
	b.try(b.file.SetPanes(name, panes))
}

// markLowerBound shows ≥ before the number in a cell of an added sheet.
func (b *Book) markLowerBound(sheet, cell string) {
	if b.hasStyles() {
		style, err := b.file.NewStyle(&excelize.Style{CustomNumFmt: lowerBoundFormat("General")})
		b.try(err)
		b.try(b.file.SetCellStyle(sheet, cell, cell, style))
	}
}

// LowerBounds returns the address and the text of each number that lacks a part, in reading order.
func (b *Book) LowerBounds() (cells [][]string) {
	for _, r := range slices.SortedFunc(maps.Keys(b.atLeast), func(x, y Ref) int {
		return cmp.Or(x.Sheet-y.Sheet, x.Row-y.Row, x.Extra-y.Extra, x.Col-y.Col)
	}) {
		if _, isNumber := b.shown[r].(float64); isNumber && b.atLeast[r] {
			sheet, cell := b.place(r)
			cells = append(cells, []string{sheet + "!" + cell, b.Text(r)})
		}
	}
	return cells
}

// makeRoom wraps a text that is wider than its cell, and makes the row high enough.
func (b *Book) makeRoom(r Ref) {
	text, _ := b.shown[r].(string)
	if text == "" {
		return
	}
	sheet, c, width, lines := b.form.sheets[r.Sheet].name, b.form.cell(r), 0.0, 0
	for col := c.left; col <= c.right; col++ {
		w, _ := b.file.GetColWidth(sheet, columnName(col))
		width += w
	}
	for line := range strings.Lines(text) {
		lines += 1 + int(1.1*float64(utf8.RuneCountInString(line))/cmp.Or(width, 1))
	}
	if lines == 1 {
		return
	}
	b.restyle(r, func(s *excelize.Style) { s.Alignment.WrapText = true })
	row := b.rowOf(r.Sheet, r.Row) + r.Extra
	height, err := b.file.GetRowHeight(sheet, row)
	b.try(err)
	b.try(b.file.SetRowHeight(sheet, row, min(max(height, 15*float64(lines)), excelize.MaxRowHeight)))
}
