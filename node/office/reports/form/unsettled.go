package form

import (
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/xuri/excelize/v2"
)

// Range is a cell whose true number lies between two others, which are formatted as the cell is.
type Range struct {
	Ref       Ref
	Low, High string
}

func (r Range) text() string { return r.Low + " đến " + r.High }

// MarkRanges compares a book with the same one made of lower and of higher numbers, and returns the cells that differ.
// In the file they keep their numbers but show their ranges, which a sheet lists too.
func (b *Book) MarkRanges(low, high *Book) []Range {
	rows := [][]string{{"Ô", "Chỉ tiêu", "Tạm tính", "Số thật trong khoảng"}}
	names := map[Ref]string{}
	for _, in := range b.form.Inputs(b.values) {
		names[in.Ref] = in.Name()
	}
	for _, ref := range slices.SortedFunc(maps.Keys(b.shown), Ref.compare) {
		var numbers []float64
		for _, book := range []*Book{b, low, high} {
			if n, isNumber := book.shown[ref].(float64); isNumber {
				numbers = append(numbers, n)
			}
		}
		if len(numbers) == 0 {
			continue
		}
		c := b.form.cell(ref)
		r := Range{ref, c.display(slices.Min(numbers)), c.display(slices.Max(numbers))}
		if r.Low == r.High {
			continue
		}
		r.High = high.gaps[ref].mark(r.High)
		sheet, cell := b.place(ref)
		b.ranges = append(b.ranges, r)
		rows = append(rows, []string{sheet + "!" + cell, names[ref], b.Text(ref), r.text()})
	}
	if len(b.ranges) > 0 {
		b.AddSheet("Chưa chốt", rows)
	}
	return b.ranges
}

// formatRanges makes each marked cell show its range, until somebody changes its number in the spreadsheet.
func (b *Book) formatRanges() {
	for _, r := range b.ranges {
		format := `General" (` + r.text() + `)"`
		if n, _ := b.shown[r.Ref].(float64); n == math.Trunc(n) {
			format = fmt.Sprintf(`[=%.0f]"%s";General`, n, r.text())
		}
		b.restyle(r.Ref, func(s *excelize.Style) {
			s.CustomNumFmt, s.DecimalPlaces, s.Alignment.ShrinkToFit, s.Alignment.WrapText = &format, nil, true, false
		})
	}
}
