// Package units reads the unit that a heading states, such as "triệu đồng" or "m2", and converts between units.
//
// A unit stands in brackets, after a comma, or at the end: "Diện tích (m2)". An amount that a heading only mentions, as
// in "Số hộ vay trên 50 triệu đồng", is none. Units convert only within one base, so a caller asks about the rest.
package units

import (
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/schema"
)

// Dong is the base of all units of Vietnamese money.
const Dong = "đồng"

// Unit is a multiple of a base unit. The zero Unit is none, or one that isn't known.
type Unit struct {
	Base string
	Size float64
	Per  string // what follows a slash, as in "tạ/ha"
}

// measures are keyed by folded names. A sào, a mẫu and a công differ by region, so they convert to nothing else.
var measures = map[string]Unit{
	"m2": {"m2", 1, ""}, "met vuong": {"m2", 1, ""}, "ha": {"m2", 1e4, ""}, "hecta": {"m2", 1e4, ""},
	"hec ta": {"m2", 1e4, ""}, "km2": {"m2", 1e6, ""},
	"sao": {"sào", 1, ""}, "mau": {"mẫu", 1, ""}, "cong": {"công", 1, ""},
	"cm": {"m", 0.01, ""}, "m": {"m", 1, ""}, "met": {"m", 1, ""}, "km": {"m", 1e3, ""},
	"gam": {"kg", 1e-3, ""}, "yen": {"kg", 10, ""}, "ml": {"lít", 1e-3, ""}, "met khoi": {"lít", 1e3, ""},
	"kg": {"kg", 1, ""}, "ta": {"kg", 100, ""}, "tan": {"kg", 1e3, ""},
	"lit": {"lít", 1, ""}, "m3": {"lít", 1e3, ""},
	"dong": {Dong, 1, ""}, "d": {Dong, 1, ""}, "vnd": {Dong, 1, ""}, "usd": {"USD", 1, ""},
	"ho": {"hộ", 1, ""}, "nguoi": {"người", 1, ""}, "con": {"con", 1, ""}, "cay": {"cây", 1, ""},
}

// lookalikes are subheadings that fold to a unit's name, such as the winter crop, dry crops, and a column's letter.
var lookalikes = []string{"đông", "động", "đóng", "dòng", "màu", "tân", "tả", "hồ", "còn", "cấy", "d", "cộng",
	"cống", "yên"}

// factors may stand before a multiple, as in "nghìn tỷ đồng". They are keyed by folded names.
var factors = map[string]float64{"chuc": 10, "tram": 100, "nghin": 1e3, "ngan": 1e3}

// factorWords matches them within a heading, where only the accents tell them from "trạm" and "giải ngân".
const factorWords = `(?:(?:chục|trăm|nghìn|ngàn) )*`

var (
	multiple = lazyregexp.New(`^(?:(nghin|ngan|1[., ]?000)|(trieu|tr\.?|1[., ]?000[., ]?000)|(t[yi])) ?([a-z].*)?$`)
	powers   = strings.NewReplacer("²", "2", "³", "3")
	// stated finds the places of a unit: in brackets, after a comma or a colon, and at a heading's end.
	stated = lazyregexp.New(`(?i)[(\[](?:đvt|đơn vị(?: tính)?)?:?([^()\[\]]+)[)\]]|[,:] ([^,:()]+)$|` +
		`(` + factorWords + `(?:nghìn|ngàn|triệu|t[ỷỉ]) (?:đồng|vn[dđ])(?:/[^()]+)?)$|` +
		`\pL[ /-]+((?:k?m[2²]|m[3³]|mét vuông|ha|kg|km|tấn|tạ|lít|sào)(?:/[^()]+)?)$`)
	// anyMultiple finds a multiple of đồng wherever it stands. A later one may be a remark, such as on rounding.
	anyMultiple = lazyregexp.New(`(?i)(?:^|\PL)(` + factorWords +
		`(?:nghìn|ngàn|triệu|tr\.?|t[ỷỉ]) ?(?:đồng|vn[dđ]|đ))(?:\PL|$)`)
	// A number after "năm" or a bracket isn't an amount: "năm 2026 triệu đồng", "(1 triệu đồng)". Nor is "1.000 đ".
	notUnit = lazyregexp.New(`(?i)(?:hợp|hội|cộng) đồng|đồng (?:bào|ý)|` +
		`((?:năm|tháng|quý|đợt) [\d/]+|[(:] ?1 )|` +
		`(?:trên|dưới|từ|đến|quá|hơn|tren|duoi|[<>≤≥]=?) ?\d[\d.,]* ?(?:đồng|dong|vn[dđ]|đ)|` +
		`\d[\d.,]* ?` + factorWords + `(?:nghìn|ngàn|triệu|t[ỷỉ]|nghin|trieu|tr\.? ?đ)(?: ?(?:đồng|dong|vn[dđ]|đ))?`)
)

// WithoutMentions removes from a heading what only sounds like a unit of money: "trên 50 triệu đồng", "hợp đồng".
func WithoutMentions(heading string) string { return notUnit.ReplaceAllString(heading, "$1") }

// Parse reads a text that is nothing but a unit. A bare "triệu" or "tỷ" is money.
func Parse(text string) Unit {
	if slices.Contains(lookalikes, strings.ToLower(strings.TrimSpace(text))) {
		return Unit{}
	}
	name, per, _ := strings.Cut(schema.Fold(powers.Replace(text)), "/")
	name = strings.TrimSpace(name)
	factor := 1.0
	for range 2 { // The longest in use is "trăm nghìn tỷ".
		if word, rest, _ := strings.Cut(name, " "); factors[word] != 0 && multiple.MatchString(rest) {
			name, factor = rest, factor*factors[word]
		}
	}
	u := measures[name]
	if m := multiple.FindStringSubmatch(name); m != nil {
		if u = measures[m[4]]; m[4] == "" && m[1] == "" {
			u = measures["dong"]
		}
		u.Size *= factor * []float64{1e3, 1e6, 1e9}[slices.IndexFunc(m[1:], func(s string) bool { return s != "" })]
	}
	if u.Base != "" {
		u.Per = strings.TrimSpace(per)
	}
	return u
}

// In returns the last unit that a heading states.
func In(heading string) Unit {
	for _, m := range slices.Backward(stated.FindAllStringSubmatch(WithoutMentions(heading), -1)) {
		if u := Parse(m[1] + m[2] + m[3] + m[4]); u.Base != "" {
			return u
		}
	}
	return Unit{}
}

// MultipleOfDong returns how many đồng the unit in a heading over amounts of money is, or 0 if it states no multiple.
func MultipleOfDong(heading string) float64 {
	if u := In(heading); u.Base == Dong && u.Size > 1 {
		return u.Size
	} else if u.Base != "" {
		return 0
	}
	if m := anyMultiple.FindStringSubmatch(WithoutMentions(heading)); m != nil {
		return Parse(m[1]).Size
	}
	return 0
}

// Of returns the unit of a number field. The label counts only if the field declares none.
func Of(f *schema.Field) Unit {
	u := Parse(f.Unit)
	if f.Unit == "" {
		u = In(f.Label.VI)
	}
	if f.IsMoney() {
		u.Base, u.Size = Dong, 1
	}
	return u
}

// IsArea reports whether the unit measures land, even if it converts to no other.
func (u Unit) IsArea() bool { return slices.Contains([]string{"m2", "sào", "mẫu", "công"}, u.Base) }

// To returns the factor that converts a number to another unit, or 0 if there is none.
func (u Unit) To(other Unit) float64 {
	if u.Base == "" || u.Base != other.Base || u.Per != other.Per && u.Per != "" && other.Per != "" {
		return 0
	}
	return u.Size / other.Size
}

// yearLabel matches the label of a year, such as "Năm sinh". notYear matches a number of years, and a year's amount.
var (
	yearLabel = lazyregexp.New(`^Năm(?:$|\PL)`)
	notYear   = lazyregexp.New(`^Năm (?:\d|(?:nay|trước|ngoái|sau|công tác|kinh nghiệm|thâm niên|tuổi)(?:$|\PL))`)
)

// IsYear reports whether a field holds a calendar year, which has no separator and no sum. The label counts only if
// the field declares no unit, because older packs could say it nowhere else.
func IsYear(f *schema.Field) bool {
	if f.Type != schema.Integer || f.Unit != "" {
		return f.Type == schema.Integer && f.Unit == schema.UnitYear
	}
	return yearLabel.MatchString(f.Label.VI) && !notYear.MatchString(f.Label.VI) && Of(f).Base == ""
}
