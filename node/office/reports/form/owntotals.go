package form

import (
	"slices"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

// This file finds the rows of totals that an officer types into a list that grows. Adding them up with the other rows
// would double her commune's numbers.

// ownTotalName needs the accents where they are all that tells a total from a name, such as Công or Tòng.
var ownTotalName = lazyregexp.New(`(?i)^(tổng( cộng| số)?|cộng|toàn (xã|phường)|tong (cong|so))( ?:)?$`)

func isOwnTotal(row []*Input, v Values) bool {
	return slices.ContainsFunc(row, func(in *Input) bool {
		return in.Col == in.Table.NameColumn && ownTotalName.MatchString(v[in.Ref])
	})
}

// withoutOwnTotals returns the rows that a commune has filled in a list, without the totals of her own, and the names
// of the rows that had those. A total stays if no other row has a number in its column, since it is all that is known.
func (f *Form) withoutOwnTotals(t *Table, v Values) (rows [][]*Input, names []Ref) {
	all, itemized := f.rowsOf(t, v), map[int]bool{}
	isNumber := func(in *Input) bool { return in.Kind == Number }
	for _, row := range all {
		if isOwnTotal(row, v) {
			continue
		}
		for _, in := range row {
			_, parses := in.knownPart(v[in.Ref])
			itemized[in.Col] = itemized[in.Col] || isNumber(in) && parses
		}
	}
	for _, row := range all {
		repeats := func(in *Input) bool { return itemized[in.Col] }
		if isOwnTotal(row, v) && slices.ContainsFunc(row, repeats) {
			names = append(names, t.At(t.Index(row[0].Ref), t.NameColumn))
			if row = slices.DeleteFunc(row, repeats); !slices.ContainsFunc(row, isNumber) {
				continue
			}
		}
		rows = append(rows, row)
	}
	return rows, names
}
