package imports

import (
	"cmp"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/base/text/units"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

var (
	unitConverted = cause{Noted, "unit-converted", "đã đổi từ đơn vị ghi trong tệp ra đơn vị của sổ",
		"converted from the file's unit to the register's"}
	unitDiffers = cause{Doubtful, "unit-differs",
		"tệp ghi đơn vị khác với sổ và không đổi hết được; hãy xem lại số này",
		"the file's unit isn't the register's and can't be fully converted, so check the number"}
)

// readUnit compares the unit of a number column with that of its field.
func (c *cell) readUnit(t *table) {
	said := t.wordsAbout(c.from[0])
	from, to := units.In(strings.Join(said, ", ")), fields.UnitOf(c.field)
	own := units.Own(said...)
	if own == "" && c.field.Unit == units.Percent && units.In(said[len(said)-1]).Base == "" {
		own = units.Percent // A unit further up is that of the columns beside it.
	}
	if units.IsMeasure(own) {
		from = units.Parse(own)
	} else if own != "" && units.Parse(own).Base != from.Base {
		from = units.Unit{}
	}
	c.unit, c.isMoney = to, c.field.IsMoney()
	c.scale, c.likelyDong = from.To(to), min(c.likelyDong, t.farAboveUsual(c.from[0]))
	switch {
	case c.scale != 0:
	case from.Base != "":
		// A field may count in a unit that only its register knows.
		isOwnUnit := strings.Contains(fold.Text(strings.Join(said, " ")), fold.Text(c.field.Unit))
		c.otherUnit = to.Base != "" || !isOwnUnit || from.Base == units.Dong && from.Size > 1
		if c.isMoney && from.Base == units.Dong { // Thousands are thousands, per person or per month.
			c.scale = from.Size
		}
	case own != "" && !units.IsCount(to.Base):
		c.otherUnit = to.Base != ""
		if earlier := t.scaleOf(c.from[0]); c.isMoney && earlier > 1 { // 1.1.0 multiplied by it.
			c.others = []otherScale{{earlier, "the unit of other columns"}}
			return
		}
	case c.isMoney:
		c.scale = t.scaleOf(c.from[0])
	default:
		for _, from := range t.statedUnits() {
			c.scale = cmp.Or(c.scale, from.To(to))
			c.otherUnit = c.scale == 0 && (c.otherUnit || from.IsArea() && to.IsArea())
		}
	}
	if from.Base == "" {
		c.others = c.otherScalesOf(said)
	}
}

// statedUnits returns the units of the lines above the table, such as "ĐVT: m2, triệu đồng".
func (t *table) statedUnits() (all []units.Unit) {
	for _, row := range t.head {
		if row.Number < t.header.Number {
			all = append(all, units.InLine(row.Filled()...)...)
		}
	}
	return all
}

// unitsOf returns the unit in or below a column's headings, or else those that are stated for the whole table.
func (t *table) unitsOf(column int, stated []units.Unit) []units.Unit {
	said := t.wordsAbout(column)
	if own := units.In(strings.Join(said, ", ")); own.Base != "" {
		return []units.Unit{own}
	} else if units.Own(said...) != "" {
		return nil
	}
	return stated
}

func isUnitHeading(heading string) bool {
	return plainName(heading) == "donvitinh" || plainName(heading) == "dvt"
}

// scaleOf returns how many đồng one unit in a column of amounts is. The statement nearest to the numbers decides.
func (t *table) scaleOf(column int) float64 {
	for _, heading := range slices.Backward(t.wordsAbout(column)) {
		if scale := units.Money(heading); scale != 0 {
			return scale
		}
	}
	return max(units.FirstMoney(t.statedUnits()), 1)
}

// scaleFor returns the factor that converts a number to the field's unit, or 0 if there is none. A unit in the cell, as
// in "30k" or "02 bản", takes the place of the column's.
func (c *cell) scaleFor(unit string) float64 {
	switch own := c.field.Unit; {
	case unit == "":
		return cmp.Or(c.scale, 1)
	case strings.EqualFold(unit, own):
		return 1
	case strings.Contains(unit, "/"): // A price for each is not the amount.
		return 0
	case c.unit.Base == units.Dong:
		return units.OfAmount(strings.ToLower(unit)) / c.unit.Size
	case c.field.Type == schema.Integer && units.IsCount(unit) && (own == "" || units.IsCount(own)):
		return 1
	}
	return units.Parse(unit).To(c.unit)
}
