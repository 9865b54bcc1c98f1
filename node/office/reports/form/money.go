package form

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/base/text/units"
)

// MoneyUnit returns how many đồng one unit in a cell is: by its row's unit, its headings, or a line such as
// "Đơn vị tính: triệu đồng" above its table. It is 1 unless the form says otherwise.
func (f *Form) MoneyUnit(in *Input) int64 {
	size, isStated := in.ownMoneyUnit()
	if t := in.Table; t != nil && size <= 1 && !isStated {
		size = units.FirstMoney(f.sheets[in.Sheet].unitsAbove(t.top, t.left))
	}
	return int64(max(size, 1))
}

// ownMoneyUnit returns how many đồng the unit of an input's row or headings is, or 0 if they name none. A column of
// money doesn't have its row's unit. A word that only sounds like money, as in "kênh nội đồng" or "gà, vịt, ngan",
// counts only where no unit is stated.
func (in *Input) ownMoneyUnit() (size float64, isStated bool) {
	if in.known.ownUnitOf(in.Heads) != "" {
		return 0, true
	}
	names := in.Heads
	if in.Unit == "" {
		names = slices.Concat(in.Labels, in.Heads)
	}
	for _, name := range names {
		size = cmp.Or(in.known.statedMoneyIn(name), size)
	}
	if size = cmp.Or(size, in.known.moneyIn(in.Unit)); size != 0 || in.Unit != "" || in.statedUnit().Base != "" {
		return size, size != 0
	}
	return in.known.moneyIn(in.Name()), false
}

// statedMoney returns the unit of money in a heading if it can't be a part of a name, and otherwise 0.
func statedMoney(heading string) float64 {
	size := units.Money(heading)
	if size == 0 || units.In(heading).Base == units.Dong {
		return size
	}
	_, bracketed, _ := strings.Cut(strings.TrimSuffix(heading, ")"), "(")
	if units.OfAmount(bracketed) == size {
		return size
	}
	for word := range strings.FieldsSeq(Plain(heading)) {
		if units.Parse(word).Base == units.Dong && (size > 1 || word != "dong") || size > 1 && word == "d" {
			return size
		}
	}
	return 0
}

// InUnits writes a sum of đồng in a larger unit. It is rounded if the cell takes only whole numbers.
func (in *Input) InUnits(dong, unit int64) string {
	n := float64(dong) / float64(unit)
	if in.whole {
		n = math.Round(n)
	}
	return FormatNumber(n)
}
