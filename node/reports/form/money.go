package form

import (
	"cmp"
	"math"

	"github.com/vungxa/vungxa/node/internal/base/units"
)

// MoneyUnit returns how many đồng one unit in a cell is: by its row's unit, its headings, or a line such as
// "Đơn vị tính: triệu đồng" above its table. It is 1 unless the form says otherwise.
func (f *Form) MoneyUnit(in *Input) int64 {
	size := in.ownMoneyUnit()
	if t := in.Table; t != nil && size == 0 {
		size = units.FirstMoney(f.sheets[in.Sheet].unitsAbove(t.top, t.left))
	}
	return int64(max(size, 1))
}

// ownMoneyUnit returns how many đồng the unit of an input's row or headings is, or 0 if they state none.
func (in *Input) ownMoneyUnit() float64 { return cmp.Or(units.Money(in.Unit), units.Money(in.Name())) }

// InUnits writes a sum of đồng in a larger unit. It is rounded if the cell takes only whole numbers.
func (in *Input) InUnits(dong, unit int64) string {
	n := float64(dong) / float64(unit)
	if in.whole {
		n = math.Round(n)
	}
	return FormatNumber(n)
}
