package proposal

import (
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/base/text/numbers"
	"github.com/vungxa/vungxa/node/base/text/units"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file finds the unit of a column whose heading has none. A unit can't be changed once the register is sent, so
// whatever the heading doesn't bear out is a question.

var (
	askAboutDigits = node.Text{VI: "Mã số hay số lượng, số tiền?", EN: "A code, or an amount?"}
	askAboutDays   = node.Text{VI: "Ngày bị mất định dạng?", EN: "Days that have lost their format?"}
	askAboutCells  = node.Text{VI: "Các ô không cùng một đơn vị.", EN: "The cells differ in their units."}
)

// unitIn returns the known unit that a cell states, or "". All units of money count as đồng.
func unitIn(c sheet.Cell) string {
	switch _, unit, ok := numberIn(c); {
	case isPercentage(c):
		return units.Percent
	case hasCurrency(c):
		return units.Dong
	case ok && unit != "" && units.IsKnown(unit):
		return unit
	}
	return ""
}

// unitOfMost returns the unit that most of a column's numbers state, or "", and whether they all agree. A zero is the
// same in any unit.
func unitOfMost(cells []sheet.Cell) (unit string, agree bool) {
	votes, all := map[string]int{}, 0
	for _, cell := range cells {
		if n, _, ok := numberIn(cell); ok && (n != 0 || unitIn(cell) != "") {
			votes[unitIn(cell)]++
			all++
		}
	}
	for name, n := range votes {
		if 2*n > all {
			unit = name
		}
	}
	return unit, len(votes) < 2
}

// isLarge reports whether a number is more likely đồng than a count.
func isLarge(c sheet.Cell) bool {
	n, _, ok := numberIn(c)
	return ok && (n >= 1000 || n == 0)
}

// takeStatedUnit gives a column of amounts the unit that stands above the table, and returns the column's kind then.
func (c *column) takeStatedUnit(k kind) kind {
	asInteger := schema.Field{Type: schema.Integer, Label: node.Text{VI: c.label}}
	if k != kindInteger && k != kindDecimal || c.unit != "" || c.own != "" || fields.IsYear(&asInteger) ||
		units.IsKnown(c.label) || strings.HasPrefix(c.words, "tuoi") || strings.HasPrefix(c.words, "thoi ") {
		return k
	}
	cells, measured := c.filled(), decimalWords.FindStringSubmatch(c.words)
	fitting := slices.DeleteFunc(slices.Clone(c.stated), func(u units.Unit) bool {
		if measured == nil {
			return nameOf(u) == "" || u.Base == units.Dong && u.Size == 1 && !most(cells, isLarge)
		}
		// The pattern's groups are areas, weights or volumes, and lengths.
		fits := measured[1] != "" && u.IsArea() || measured[2] != "" && (u.Base == "kg" || u.Base == "lít") ||
			measured[3] != "" && u.Base == "m"
		return !fits || nameOf(u) == ""
	})
	if len(fitting) == 0 {
		return k
	}
	unit := fitting[0]
	levels := strings.Split(c.label, ": ")
	lowest := levels[len(levels)-1]
	words := names.Folded(lowest)
	// "Diện tích lúa" is an area, but "Cơ cấu diện tích" only speaks of one.
	isBorneOut := measured != nil && strings.HasPrefix(strings.TrimPrefix(words, "tong "), measured[0])
	mayCount := (countWords.MatchString(words) || strings.HasSuffix(words, " so")) && words != "tong so" ||
		units.Counted("số "+lowest) != ""
	switch {
	case isBorneOut && len(fitting) == 1:
	case !isBorneOut && mayCount && !slices.ContainsFunc(cells, hasFraction):
		c.question = askWithoutUnit(unit)
		return kindInteger
	case !isBorneOut && decimalWords.MatchString(words):
		c.question = askWithoutUnit(unit)
		return k
	default:
		c.question = node.Textf("Đề xuất tính bằng “%s” như ghi trên bảng. Nếu không phải, hãy sửa kiểu hoặc đơn vị.",
			"Proposed in “%s”, as the table says. If it isn't, change its type or unit.", nameOf(unit))
	}
	if unit.Base == units.Dong {
		return kindMoney
	}
	c.unit = nameOf(unit)
	hasGroups := slices.ContainsFunc(cells, func(cell sheet.Cell) bool {
		return cell.Kind == sheet.Text && numbers.IsAmbiguous(cell.Text)
	})
	if units.IsMeasure(c.unit) && !(hasGroups && unit.IsSmall()) { // 1.500 m2 is a whole number.
		return kindDecimal
	}
	return k
}

// askWithoutUnit returns the question about a column that doesn't get the unit above the table.
func askWithoutUnit(u units.Unit) node.Text {
	vi, en := "hãy xác nhận kiểu rồi ghi đơn vị đó", "confirm its type and then enter that unit"
	if u.Base == units.Dong {
		vi, en = "hãy chọn kiểu “Số tiền”", "choose the type “Money”"
	}
	return node.Textf("Đề xuất không có đơn vị. Nếu tính bằng “%s” như ghi trên bảng, "+vi+".",
		"Proposed without a unit. If it is in “%s”, as the table says, "+en+".", nameOf(u))
}

// nameOf returns how a unit is written, or "" if it has no usual name.
func nameOf(u units.Unit) string {
	per := u.Per
	if counted := units.Parse(per).Base; units.IsCount(counted) { // It has lost its accents.
		per = counted
	}
	for _, multiple := range []string{"", "nghìn ", "triệu ", "tỷ ", "trăm ", "trăm nghìn ", "chục triệu "} {
		for _, name := range append(strings.Fields("ha km2 cm km gam yến tạ tấn ml m3"), u.Base) {
			if name = strings.TrimSuffix(multiple+name+"/"+per, "/"); units.Parse(name) == u {
				return name
			}
		}
	}
	return ""
}
