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

	"github.com/vungxa/vungxa/internal/order"
)

// Part is one commune's latest report.
type Part struct {
	Commune string
	At      time.Time
	Values  Values

	atLeast map[Ref]bool // sums of merged offices, one of which doesn't know its number yet
}

// Total is the template with the communes' reports added up. Each number is a formula over
// one added sheet that has a column for every commune, an empty one for those that are missing,
// so a figure that comes by telephone can be typed in there.
func (f *Form) Total(day time.Time, parts []Part, missing []string) (*Book, error) {
	v, atLeast := Values{}, map[Ref]bool{}
	for _, t := range f.Tables {
		if t.Shape != Fixed {
			f.stack(t, parts, v, atLeast)
		}
	}
	fixed := slices.DeleteFunc(f.Inputs(nil), func(in *Input) bool { return in.Table != nil && in.Table.Shape != Fixed })
	for _, in := range fixed {
		v[in.Ref] = combine(in, parts)
		atLeast[in.Ref] = in.Kind == Number && slices.ContainsFunc(parts, func(p Part) bool {
			return unknown(p.Values[in.Ref]) || p.atLeast[in.Ref]
		})
	}
	b, err := f.newBook(v)
	if err != nil {
		return nil, err
	}
	maps.Copy(b.atLeast, atLeast)
	b.name(fmt.Sprintf("Toàn tỉnh (%d/%d xã, phường)", len(parts), len(parts)+len(missing)), day)
	for _, t := range f.Tables {
		b.finishStack(t, parts)
	}
	b.addDetails(fixed, parts, missing)
	b.fill()
	for _, in := range f.Inputs(v) {
		if in.Kind == Text || in.Kind == Moment {
			b.makeRoom(in.Ref)
		}
	}
	return b, b.err
}

// combine is what stands in the total for an input.
func combine(in *Input, parts []Part) string {
	var named, values []string
	for _, p := range parts {
		if value := p.Values[in.Ref]; value != "" {
			if values = append(values, value); value != in.Preset {
				named = append(named, p.Commune+": "+value)
			}
		}
	}
	switch {
	case len(values) == 0:
		return ""
	case in.Kind == Number:
		sum := 0.0
		for _, value := range values {
			n, _ := ParseNumber(value)
			sum += n
		}
		return FormatNumber(sum)
	case in.Commune != "" || in.Kind == Rate && len(parts) == 1:
		return values[0]
	case in.Kind == Rate:
		return "xem từng xã"
	case in.Kind == Moment:
		order.Sort(values, func(a, b string) int {
			x, _ := parseMoment(a)
			y, _ := parseMoment(b)
			return x.Compare(y)
		})
		return strings.Join(slices.Compact([]string{values[0], values[len(values)-1]}), " – ")
	case len(in.Choices) > 0 || len(named) == 0:
		slices.Sort(values)
		return strings.Join(slices.Compact(values), "; ")
	}
	return strings.Join(named, "\n")
}

// stack gives a list the rows of all communes, or one row for each.
func (f *Form) stack(t *Table, parts []Part, v Values, atLeast map[Ref]bool) {
	next := 0
	for _, p := range parts {
		filled := slices.DeleteFunc(f.Inputs(p.Values), func(in *Input) bool { return in.Table != t || in.Hidden || p.Values[in.Ref] == "" })
		if t.Shape == List {
			for i, in := range filled {
				v[t.At(next, in.Col)] = p.Values[in.Ref]
				if i == len(filled)-1 || t.Index(filled[i+1].Ref) != t.Index(in.Ref) {
					if name := t.At(next, t.NameColumn); bareName(v[name]) != bareName(p.Commune) {
						v[name] = p.Commune + ": " + v[name]
					}
					next++
				}
			}
			continue
		}
		for _, in := range filled {
			to, value := t.At(next, in.Col), p.Values[in.Ref]
			switch {
			case t.Shape == OwnRow:
				v[to], atLeast[to] = value, p.atLeast[in.Ref]
			case in.Kind == Number:
				sum, _ := ParseNumber(v[to])
				n, _ := ParseNumber(value)
				v[to], atLeast[to] = FormatNumber(sum+n), atLeast[to] || unknown(value)
			case in.Kind == Text:
				v[to] = strings.TrimSpace(v[to] + "\n" + p.Values[t.At(t.Index(in.Ref), t.NameColumn)] + ": " + value)
			}
		}
		v[t.At(next, t.NameColumn)] = p.Commune
		next++
	}
	if t.Shape != List && t.total == 0 && next > 0 {
		v[t.At(max(next, t.Last-t.First+1), t.NameColumn)] = "Tổng cộng"
	}
}

// finishStack names the rows of a table of communes, and adds them up if the template doesn't.
func (b *Book) finishStack(t *Table, parts []Part) {
	if t.Shape != Hamlets && t.Shape != OwnRow || len(parts) == 0 {
		return
	}
	s := b.form.sheets[t.Sheet]
	if t.Shape == Hamlets {
		b.set(s.ref(s.at(t.top, t.NameColumn)), "Xã, phường")
	}
	for i, p := range parts {
		b.set(t.At(i, t.NameColumn), p.Commune)
		b.makeRoom(t.At(i, t.NameColumn))
	}
	if t.total > 0 {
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

// addDetails adds the sheet with every commune's answers, and points the total's numbers at it.
func (b *Book) addDetails(inputs []*Input, parts []Part, missing []string) {
	name := "Từng xã"
	for i := 2; slices.ContainsFunc(b.form.sheets, func(s *sheet) bool { return strings.EqualFold(s.name, name) }); i++ {
		name = fmt.Sprintf("Từng xã %d", i)
	}
	_, err := b.file.NewSheet(name)
	b.try(err)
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
			row = append(row, plain.typed(p.Values[in.Ref]))
		}
		if rows = append(rows, row); in.Kind == Number {
			b.formulas[in.Ref] = fmt.Sprintf("SUM('%s'!%s:%s)", name, address(len(rows), 3), address(len(rows), last))
		}
	}
	for i := range rows {
		b.try(b.file.SetSheetRow(name, address(i+1, 1), &rows[i]))
	}
	heading, err := b.file.NewStyle(&excelize.Style{Font: &excelize.Font{Bold: true}, Alignment: &excelize.Alignment{WrapText: true, Horizontal: "center"}})
	b.try(err)
	b.try(b.file.SetCellStyle(name, "A1", address(2, last), heading))
	b.try(b.file.SetColWidth(name, "A", columnName(last), 18))
	b.try(b.file.SetColWidth(name, "B", "B", 70))
	b.try(b.file.SetPanes(name, &excelize.Panes{Freeze: true, XSplit: 2, YSplit: 2, TopLeftCell: "C3", ActivePane: "bottomRight"}))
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
