// Package units reads the unit that a heading states, such as "triệu đồng" or "m2", and converts between units.
//
// A unit stands in brackets, after a comma, or at the end: "Diện tích (m2)". An amount that a heading only mentions, as
// in "Số hộ vay trên 50 triệu đồng", is none. Units convert only within one base, so a caller asks about the rest.
package units

import (
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/base/text/numbers"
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
	"dong": {Dong, 1, ""}, "d": {Dong, 1, ""}, "₫": {Dong, 1, ""}, "vnd": {Dong, 1, ""}, "usd": {"USD", 1, ""},
	"ho": {"hộ", 1, ""}, "nguoi": {"người", 1, ""}, "con": {"con", 1, ""}, "cay": {"cây", 1, ""},
}

// lookalikes are subheadings that fold to a unit's name, such as the winter crop, dry crops, and a column's letter.
var lookalikes = []string{"đông", "động", "đóng", "dòng", "màu", "tân", "tả", "hồ", "còn", "cấy", "d", "cộng",
	"cống", "yên"}

// multiples may stand before a unit, also several as in "nghìn tỷ đồng". A name comes before those that it begins with.
var multiples = []struct {
	name, folded string
	size         float64
}{
	{"chục", "chuc", 10}, {"trăm", "tram", 100}, {"nghìn", "nghin", 1e3}, {"ngàn", "ngan", 1e3},
	{"triệu", "trieu", 1e6}, {"tỷ", "ty", 1e9}, {"tỉ", "ti", 1e9}, {"tr", "tr", 1e6}, {"ng", "ng", 1e3},
}

// factorWords matches the small ones within a heading, where only the accents tell them from "trạm" and "giải ngân".
const factorWords = `(?:(?:chục|trăm|nghìn|ngàn) )*`

var (
	// stated finds the places of a unit: in brackets, after a comma or a colon, and at a heading's end.
	stated = lazyregexp.New(`(?i)[(\[](?:đvt|đơn vị(?: tính)?)?:?([^()\[\]]+)[)\]]|[,:] ([^,:()]+)$|` +
		`(` + factorWords + `(?:nghìn|ngàn|triệu|t[ỷỉ]) (?:đồng|vn[dđ])(?:/[^()]+)?)$|` +
		`\pL[ /-]+((?:k?m[2²]|m[3³]|mét vuông|ha|kg|km|tấn|tạ|lít|sào)(?:/[^()]+)?)$`)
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
	name, per, _ := strings.Cut(fold.Text(text), "/")
	size, name := cutMultiples(strings.TrimSpace(name))
	if name == "" && size >= 1e6 && isSpelled(text) {
		name = "dong"
	}
	u := measures[name]
	if u.Base != "" {
		u.Size, u.Per = u.Size*size, strings.TrimSpace(per)
	}
	return u
}

// cutMultiples returns the product of the multiples that a folded text begins with, and the rest of the text.
func cutMultiples(text string) (product float64, rest string) {
	product = 1
	for range 3 { // The longest in use is "trăm nghìn tỷ".
		var size float64
		size, text = cutMultiple(text)
		product *= size
	}
	return product, text
}

func cutMultiple(text string) (size float64, rest string) {
	n, rest, err := numbers.InCell(strings.TrimPrefix(text, "x"), false, numbers.Whole)
	if err == nil && (n == 1e3 || n == 1e6 || n == 1e9) {
		return n, rest
	}
	for _, m := range multiples {
		after, ok := strings.CutPrefix(text, m.folded)
		if rest := strings.TrimLeft(after, ". "); ok && (rest == "" || rest != after || measures[rest].Base != "") {
			return m.size, rest
		}
	}
	return 1, text
}

// isSpelled reports whether a text begins with a multiple that has its own accents or none: "ngàn", but not "ngân".
func isSpelled(text string) bool {
	text = strings.ToLower(norm.NFC.String(strings.TrimSpace(text)))
	folded := fold.Text(text)
	for _, m := range multiples {
		if strings.HasPrefix(folded, m.folded) {
			return strings.HasPrefix(text, m.name) || strings.HasPrefix(text, m.folded)
		}
	}
	size, _ := cutMultiple(folded)
	return size > 1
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

// IsArea reports whether the unit measures land, even if it converts to no other.
func (u Unit) IsArea() bool { return slices.Contains([]string{"m2", "sào", "mẫu", "công"}, u.Base) }

// IsSmall reports whether a thousandth of the unit is less than offices record, as with m, kg and nghìn đồng.
func (u Unit) IsSmall() bool { return u.Base != "" && u.Size <= 1 || u.Base == Dong && u.Size <= 1e3 }

// To returns the factor that converts a number to another unit, or 0 if there is none.
func (u Unit) To(other Unit) float64 {
	if u.Base == "" || u.Base != other.Base || u.Per != other.Per && u.Per != "" && other.Per != "" {
		return 0
	}
	return u.Size / other.Size
}
