package imports

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/internal/base/units"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/sheet"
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
	from, to := units.In(strings.Join(said, ", ")), units.Of(c.field)
	c.scale, c.likelyDong = from.To(to), min(c.likelyDong, t.farAboveUsual(c.from[0]))
	switch {
	case c.scale != 0:
	case from.Base != "":
		// A field may count in a unit that only its register knows.
		isOwnUnit := strings.Contains(schema.Fold(strings.Join(said, " ")), schema.Fold(c.field.Unit))
		c.otherUnit = to.Base != "" || !isOwnUnit || from.Base == units.Dong && from.Size > 1
		if c.field.IsMoney() && from.Base == units.Dong { // Thousands are thousands, per person or per month.
			c.scale = from.Size
		}
	case c.field.IsMoney():
		c.scale = t.scaleOf(c.from[0])
	default:
		for _, from := range t.statedUnits() {
			c.scale = cmp.Or(c.scale, from.To(to))
			c.otherUnit = c.scale == 0 && (c.otherUnit || from.IsArea() && to.IsArea())
		}
	}
}

// signature matches a person's given name with its label. It may sound like a unit, as in "Người lập: Triệu".
var signature = lazyregexp.New(`(?i)(?:người \pL|nguoi \pL|cán bộ|kế toán|thủ quỹ|chủ tịch|họ (?:và )?tên)` +
	`[^:;,()]*:[; ]*[\pL\pM]+[ .]*(?:[;,]|$)`)

// statedUnits returns the units of the lines above the table, such as "ĐVT: m2, triệu đồng".
func (t *table) statedUnits() (all []units.Unit) {
	for _, row := range t.head {
		cells := row.Filled()
		first := slices.IndexFunc(cells, func(text string) bool { return unitTitle.MatchString(schema.Fold(text)) })
		if first < 0 || row.Number >= t.header.Number {
			continue
		}
		line := signature.ReplaceAllString(strings.Join(cells[first:], ";"), ";")
		for _, part := range strings.FieldsFunc(line, isUnitSeparator) {
			all = append(all, cmp.Or(units.Parse(strings.Trim(part, " .")), units.In(part)))
		}
	}
	return all
}

func isUnitSeparator(r rune) bool { return strings.ContainsRune(":;,()", r) }

// number prepares a cell for a number field, in that field's unit.
func (c *cell) number(from sheet.Cell) (to sheet.Cell, why *cause) {
	prepare := c.count
	if c.field.IsMoney() {
		prepare = c.amount
	} else if c.field.Type == schema.Decimal {
		prepare = c.measure
	}
	if n, isBare := c.bareNumber(from); isBare {
		from.Text, from.Kind = strconv.FormatFloat(math.Round(n*c.scale*1e8)/1e8, 'f', -1, 64), sheet.Number
		why = &unitConverted
	} else if c.otherUnit || c.scale > 1 && c.field.Type == schema.Integer && !c.field.IsMoney() {
		why = &unitDiffers
	}
	to, other := prepare(from)
	if why == nil || from.Repeated {
		why = other
	}
	return to, why
}

// bareNumber returns the number of a cell that has to be converted. One that names its own unit doesn't.
func (c *cell) bareNumber(from sheet.Cell) (float64, bool) {
	if c.scale == 0 || c.scale == 1 || c.field.IsMoney() {
		return 0, false
	}
	if from.Kind == sheet.Number {
		return decimal(from.Text), true
	}
	if value, fault := (&schema.Field{Type: schema.Decimal}).Parse(from.Text); fault == nil && value != nil {
		return value.(schema.Fixed).Float(), true
	}
	// "35.000" is grouped in a smaller unit. In a larger one it is ambiguous.
	n, ok := wholeNumber(from.Text, from.Kind)
	return float64(n), ok && c.scale < 1
}
