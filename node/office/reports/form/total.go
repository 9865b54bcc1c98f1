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

	"github.com/vungxa/vungxa/node/base/text/dates"
)

// Part is one commune's latest report.
type Part struct {
	Commune string
	At      time.Time
	Values  Values

	Undivided []Undivided // its records that fit no cell

	gaps    map[Ref]gap    // of its incomplete values
	offices []*Part        // of a commune that Merge has made
	results map[Ref]result // of its formulas, if they aren't to be computed from its values
	choices map[Ref][]int  // of a province: how many communes made each choice, and how many were counted
}

// Total is the template with the communes' reports added up. Each number is a formula over
// one added sheet that has a column for every commune, an empty one for those that are missing,
// so a figure that comes by telephone can be typed in there.
func (f *Form) Total(day time.Time, parts []Part, missing []string) (*Book, error) {
	name := fmt.Sprintf("Toàn tỉnh (%d/%d xã, phường)", len(parts), len(parts)+len(missing))
	return f.total(totalKind{name: name, details: "Từng xã"}, day, f.rules().adder(parts, false), missing)
}

// totalKind has what differs between a province's total and the centre's.
type totalKind struct {
	name    string // stands in place of the office's
	details string // the title of the sheet with a column for each part
}

func (f *Form) total(kind totalKind, day time.Time, a *adder, missing []string) (*Book, error) {
	v, gaps, parts := Values{}, map[Ref]gap{}, a.parts
	var summedUp []*Table
	tables := slices.DeleteFunc(slices.Clone(f.Tables), func(t *Table) bool { return a.ofSums && t.Grows() })
	for _, t := range tables {
		rows := len(parts)
		if t.Shape == List {
			rows = a.stackRows(t, v)
		} else if t.Shape != Fixed {
			a.stack(t, v, gaps)
		}
		if t.Shape != Fixed && t.total == 0 && rows > 0 && (t.Shape != List || a.hasSums(t)) {
			a.addRowOfSums(t, max(rows, t.Last-t.First+1), v)
			summedUp = append(summedUp, t)
		}
	}
	fixed := slices.DeleteFunc(f.Inputs(nil), func(in *Input) bool { return in.Table != nil && in.Table.Shape != Fixed })
	withheld := func(in *Input) bool { return a.ofSums && in.Withheld() != "" }
	empty := map[Ref]bool{}
	for _, in := range fixed {
		if withheld(in) {
			v[in.Ref] = in.Preset
			continue
		}
		if v[in.Ref] = combine(in, parts); in.Kind == Number && len(parts) > 0 {
			v[in.Ref], empty[in.Ref] = cmp.Or(v[in.Ref], "0"), v[in.Ref] == ""
		}
		gaps[in.Ref] = gapIf((in.Kind == Number || in.Kind == Rate) && slices.ContainsFunc(parts, func(p Part) bool {
			return in.pending(p.Values[in.Ref]) || p.gaps[in.Ref] != complete
		}))
	}
	b, err := f.newBook(v, summedUp...)
	if err != nil {
		return nil, err
	}
	a.markBlanks(gaps)
	a.markConstants(b)
	maps.Copy(b.gaps, gaps)
	b.isTotal, b.empty = true, empty
	if a.ofSums {
		b.markWithheld()
	}
	b.name(kind.name, day)
	for _, t := range tables {
		a.nameRows(b, t)
	}
	for _, t := range summedUp {
		b.sumUp(t)
	}
	a.addDetails(b, kind.details, slices.DeleteFunc(fixed, withheld), a.replaceFormulas(b), missing)
	b.fill()
	b.AddUndivided(a.undividedOf())
	b.addReasons()
	for _, in := range f.Inputs(v) {
		b.makeRoom(in.Ref)
	}
	return b, b.err
}

// seeEachCommune stands in a total for numbers that aren't added up.
const seeEachCommune = "xem từng xã"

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
		if n, ok := in.knownPart(value); ok {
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
		return seeEachCommune
	case in.Kind == Moment:
		slices.SortFunc(values, func(a, b string) int {
			x, _ := dates.Read(a)
			y, _ := dates.Read(b)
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

// stackRows copies all communes' rows of list t into v, and returns how many rows that takes. It skips printed rows
// that lack a cell for some value.
func (a *adder) stackRows(t *Table, v Values) (next int) {
	asked := map[Ref]bool{}
	for _, in := range a.form.inputs {
		asked[in.Ref] = true
	}
	lacksCell := func(in *Input) bool { return !asked[t.At(next, in.Col)] }
	for i, commune := range a.parts {
		for _, p := range a.parts[i].forms() {
			rows, _ := a.form.withoutOwnTotals(t, p.Values)
			for _, row := range rows {
				for t.First+next < t.Last && slices.ContainsFunc(row, lacksCell) {
					next++
				}
				for _, in := range row {
					v[t.At(next, in.Col)] = p.Values[in.Ref]
				}
				if name := t.At(next, t.NameColumn); bareName(v[name]) != bareName(commune.Commune) {
					v[name] = strings.TrimSuffix(commune.Commune+": "+v[name], ": ")
				}
				a.origins[t.At(next, 0)] = []origin{{p, t.Index(row[0].Ref)}}
				next++
			}
		}
	}
	return next
}

// originsOf returns the rows that a commune's offices have in a table of hamlets or of one row.
func (f *Form) originsOf(t *Table, commune *Part) (origins []origin) {
	for _, p := range commune.forms() {
		if t.Shape == OwnRow {
			origins = append(origins, origin{p, 0})
			continue
		}
		rows, _ := f.withoutOwnTotals(t, p.Values)
		for _, row := range rows {
			origins = append(origins, origin{p, t.Index(row[0].Ref)})
		}
	}
	return origins
}

// stack writes one row for each commune into v, for a table of hamlets or of one row. It marks in gaps the sums of
// which a part isn't known yet.
func (a *adder) stack(t *Table, v Values, gaps map[Ref]gap) {
	f := a.form
	for i, p := range a.parts {
		a.origins[t.At(i, 0)] = f.originsOf(t, &a.parts[i])
		columns, hamlets := map[int]*Input{}, map[int][]Part{}
		rows, _ := f.withoutOwnTotals(t, p.Values)
		for _, row := range rows {
			for _, in := range row {
				columns[in.Col] = cmp.Or(columns[in.Col], in)
				name, value := p.Values[t.At(t.Index(in.Ref), t.NameColumn)], p.Values[in.Ref]
				hamlets[in.Col] = append(hamlets[in.Col],
					Part{Commune: name, Values: Values{columns[in.Col].Ref: value}})
				to := t.At(i, in.Col)
				gaps[to] = max(gaps[to], p.gaps[in.Ref],
					gapIf((in.Kind == Number || in.Kind == Rate) && unknown(value)))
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
}

// hasSums reports whether a list has a column that is added up.
func (s *rules) hasSums(t *Table) bool {
	for col := t.left; col <= t.right; col++ {
		if s.ofCell(Ref{Sheet: t.Sheet, Row: t.Last, Col: col}).rule.added() {
			return true
		}
	}
	return false
}

// addRowOfSums makes the i-th row of a list its total, with the counts of the communes' choices.
func (a *adder) addRowOfSums(t *Table, i int, v Values) {
	for _, in := range a.form.inputs {
		if in.Table == t && t.Shape == OwnRow && (in.Type == TypeYesNo || in.Type == TypeChoice) {
			v[t.At(i, in.Col)] = combine(in, a.parts)
		}
	}
	v[t.At(i, t.NameColumn)] = "Tổng cộng"
}

// nameRows names the rows of a table of communes, and counts their choices in the template's row of totals.
func (a *adder) nameRows(b *Book, t *Table) {
	parts := a.parts
	if t.Shape != Hamlets && t.Shape != OwnRow || len(parts) == 0 {
		return
	}
	s := b.form.sheets[t.Sheet]
	if t.Shape == Hamlets {
		b.set(s.ref(s.at(t.top, t.NameColumn)), "Xã, phường")
	} else if a.ofSums {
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
	}
}

// sumUp writes the sums of a list's inputs into its last added row.
func (b *Book) sumUp(t *Table) {
	s := b.form.sheets[t.Sheet]
	for _, c := range s.row(t.Last) {
		r := Ref{t.Sheet, t.Last, c.left, b.extra[t]}
		b.totalRow[r] = true
		b.restyle(r, func(s *excelize.Style) { s.Font.Bold = true })
		if c.left == t.NameColumn || c.left == t.serial {
			b.replace(r, result{value: b.values[r]})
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

// addDetails adds the sheet with every commune's answers and its results of some formulas, and points the total's
// numbers at it.
func (a *adder) addDetails(b *Book, title string, inputs []*Input, formulas []Ref, missing []string) {
	name, parts := b.newSheet(title), a.parts
	rows := [][]any{{"Ô", "Chỉ tiêu"}, {nil, "Gửi lúc"}}
	for _, p := range parts {
		rows[0], rows[1] = append(rows[0], p.Commune), append(rows[1], p.At.Format(MomentLayout))
	}
	for _, commune := range missing {
		rows[0], rows[1] = append(rows[0], commune), append(rows[1], "chưa gửi")
	}
	last := max(len(rows[0]), 3)
	addRow := func(r Ref, label string, added bool, of func(part int) result) {
		sheet, cell := b.place(r)
		row := []any{sheet + "!" + cell, label}
		for i := range parts {
			own := of(i)
			if _, isNumber := own.value.(float64); isNumber && own.gap != complete {
				b.markGap(name, address(len(rows)+1, len(row)+1), own.gap)
				if own.value == 0.0 {
					own.value = notCounted
				}
			}
			row = append(row, own.value)
		}
		if rows = append(rows, row); added {
			b.links[r] = fmt.Sprintf("SUM('%s'!%s:%s)", name, address(len(rows), 3), address(len(rows), last))
		}
	}
	for _, in := range inputs {
		plain := Input{Kind: Text, Preset: in.Preset}
		if in.Kind == Number || in.Kind == Rate {
			plain.Kind = Number
		}
		_, isNumber := ParseNumber(b.values[in.Ref])
		addRow(in.Ref, in.Name(), isNumber && in.Kind == Number, func(i int) result {
			if n, is := in.LowerBound(parts[i].Values[in.Ref]); is {
				return result{n, atLeast}
			}
			return result{plain.typed(parts[i].Values[in.Ref]), parts[i].gaps[in.Ref]}
		})
	}
	for _, r := range formulas {
		addRow(r, a.describe(r).Name(), a.natures[r].rule.added(), func(i int) result { return a.resultOf(i, r) })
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

// markGap marks the number in a cell of an added sheet as incomplete.
func (b *Book) markGap(sheet, cell string, g gap) {
	if b.hasStyles() {
		style, err := b.file.NewStyle(&excelize.Style{CustomNumFmt: g.format("General")})
		b.try(err)
		b.try(b.file.SetCellStyle(sheet, cell, cell, style))
	}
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
