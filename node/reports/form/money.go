package form

import (
	"math"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/internal/base/units"
)

// These patterns find a unit of money, and the line that states a table's unit, in text normalised by Plain.
var (
	moneyUnit = lazyregexp.New(`\b(?:(nghin|ngan|1 ?000|trieu|tr|t[yi]) ?(?:dong|vnd|d)|vnd)\b`)
	unitLine  = lazyregexp.New(`^(?:don vi|dvt)\b`)
)

// MoneyUnit returns how many đồng one unit in a cell is: by its row's unit, its headings, or a line such as
// "Đơn vị tính: triệu đồng" above its table. It is 1 unless the form says otherwise.
func (f *Form) MoneyUnit(in *Input) int64 {
	texts := []string{in.Unit, in.Name()}
	if t := in.Table; t != nil {
		s := f.sheets[in.Sheet]
		for row := t.top - 1; row > 0 && !s.at(row, t.left).boxed; row-- {
			for _, c := range s.row(row) {
				if unitLine.MatchString(Plain(c.text)) {
					texts = append(texts, c.text)
				}
			}
		}
	}
	for _, text := range texts {
		if size := units.MultipleOfDong(text); size != 0 {
			return int64(size)
		}
		if m := moneyUnit.FindStringSubmatch(Plain(units.WithoutMentions(text))); m != nil {
			switch m[1] {
			case "":
				return 1
			case "trieu", "tr":
				return 1e6
			case "ty", "ti":
				return 1e9
			}
			return 1e3
		}
		if Plain(text) == "dong" || strings.Contains(strings.ToLower(text), "(đồng)") {
			break
		}
	}
	return 1
}

// InUnits writes a sum of đồng in a larger unit. It is rounded if the cell takes only whole numbers.
func (in *Input) InUnits(dong, unit int64) string {
	n := float64(dong) / float64(unit)
	if in.whole {
		n = math.Round(n)
	}
	return FormatNumber(n)
}
