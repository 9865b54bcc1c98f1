package form

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/xuri/excelize/v2"
)

// A number that the template prints may be each commune's target, the province's, or a price. Arithmetic can't tell
// which, so a total keeps it and says that it is no sum.

const printedMark = " (in sẵn)"

// numberCells returns the numbers and formulas in a table's columns of values, with those in its row of totals.
func (b *block) numberCells(t *Table) (found []Input) {
	for row := b.body; row <= b.bottom; row++ {
		for _, c := range b.row(row) {
			k := b.columns[c.left]
			isValue := k != nil && c.left > t.NameColumn && (k.role == asked || k.role == given)
			if isValue && !codeHead.MatchString(k.leaf) && (c.number || c.formula != "") && !c.dated() {
				found = append(found, Input{Ref: b.ref(c), Table: t})
			}
		}
	}
	return found
}

// markConstants marks the template's own numbers in a total. A row that is one commune's has them as they are.
func (a *adder) markConstants(b *Book) {
	hasSums := map[*Table]bool{}
	for _, in := range a.form.inputs {
		hasSums[in.Table] = hasSums[in.Table] || in.Kind == Number && in.Commune == ""
	}
	b.printed = map[Ref]bool{}
	for _, c := range a.form.numberCells {
		t := c.Table
		if !hasSums[t] || t.Shape == List || a.ofCell(c.Ref).rule != constant {
			continue
		}
		marked := t.Shape != OwnRow || a.ofSums
		b.printed[c.Ref] = marked
		for i := 1; t.Shape == OwnRow && c.Row == t.First && i < len(a.parts); i++ {
			r := t.At(i, c.Col)
			if b.printed[r] = marked; b.formulas[r] == "" {
				b.set(r, b.stored(c.Ref))
			}
		}
	}
}

// isPrinted reports whether a cell is shown with printedMark.
func (b *Book) isPrinted(r Ref) bool {
	n, _ := b.stored(r).(float64)
	return b.printed[r] && n != 0
}

// formatConstants gives the workbook the marks as number formats, so that formulas still read the numbers.
func (b *Book) formatConstants() {
	for _, r := range slices.SortedFunc(maps.Keys(b.printed), Ref.compare) {
		if b.isPrinted(r) {
			plain, _, _ := strings.Cut(strings.TrimPrefix(b.form.cell(r).format, "@"), ";")
			b.restyle(r, func(s *excelize.Style) {
				s.CustomNumFmt, s.DecimalPlaces = new(cmp.Or(plain, "General")+`"`+printedMark+`"`), nil
				s.Alignment.ShrinkToFit, s.Alignment.WrapText = true, false
			})
		}
	}
}
