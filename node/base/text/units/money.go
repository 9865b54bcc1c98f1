package units

import (
	"cmp"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
)

// separator divides a heading into its parts. The comma in "1,000 đồng" doesn't.
var separator = lazyregexp.New(`[()\[\]:;]|,(\D)`)

func partsOf(text string) []string {
	return strings.Split(separator.ReplaceAllString(text, ";$1"), ";")
}

// OfAmount returns how many đồng a text is that is nothing but the unit of an amount, or 0. Since the number is known
// to be money, the text needn't name the currency: "nghìn", "k", "x1000".
func OfAmount(text string) float64 {
	u := Parse(text)
	if text == "k" || u.Base == "" && isSpelled(text) {
		u = Parse(strings.Replace(text, "k", "nghìn", 1) + " " + Dong)
	}
	if u.Base != Dong {
		return 0
	}
	return u.Size
}

// IsDong reports whether what follows a number leaves it in đồng: the currency's name, or nothing.
func IsDong(unit string) bool {
	return unit == "" || unit[0] != '/' && Parse(unit) == Unit{Base: Dong, Size: 1}
}

// Money returns how many đồng the unit in a heading over amounts of money is, or 0 if it states none. A unit in its
// usual place decides. Otherwise the first one counts, because a later one may be a remark on rounding.
func Money(heading string) float64 {
	heading = norm.NFC.String(heading)
	if u := In(heading); u.Base == Dong {
		return u.Size
	}
	for _, part := range partsOf(strings.ReplaceAll(WithoutMentions(withPercentSign(heading)), "/", ";")) {
		words := strings.Fields(strings.Trim(part, " .*"))
		if size := OfAmount(strings.Join(words, " ")); size != 0 {
			return size
		}
		for i := range words {
			if size := moneyAt(words[i:]); size != 0 {
				return size
			}
		}
	}
	return 0
}

// moneyAt returns the unit that some words within a heading begin with, or 0.
func moneyAt(words []string) float64 {
	if len(words) == 0 {
		return 0
	}
	first := words[0]
	// Without their accents, these are also the ends of "giải ngân", "công ty" and "xây trạm".
	isUnclear := slices.Contains([]string{"ngan", "ty", "ti", "tram", "chuc"}, strings.ToLower(first))
	isMultiple := isSpelled(first)
	// Unless it begins with a multiple, a unit has to end the part.
	for n := min(len(words), 4); n > 0 && (isMultiple || n == len(words)); n-- {
		phrase := strings.Join(words[:n], " ")
		size, rest := cutMultiples(fold.Text(phrase))
		endsPart := n == len(words)
		switch {
		case size == 1:
			if endsPart && IsDong(phrase) && phrase != "Đồng" {
				return 1
			}
		case !isMultiple || isUnclear && n > 2:
		case rest != "":
			if measures[rest].Base == Dong {
				return size
			}
		case endsPart && !isUnclear && first[0] != '1' && !isCapitalised(first):
			return size
		}
	}
	return 0
}

// isCapitalised reports whether a word is written like a name: Triệu.
func isCapitalised(word string) bool {
	return word != strings.ToLower(word) && word != strings.ToUpper(word)
}

var (
	lineTitle = lazyregexp.New(`(?i)(?:^|\PL)(?:[đd]vt|[đd][ơo]n v[ịi](?: t[íi]nh)?)(?: ti[ềe]n(?: t[ệe])?)?(?:\PL|$)`)
	// signature matches a person's given name with its label. It may sound like a unit, as in "Người lập: Triệu".
	signature = lazyregexp.New(`(?i)(?:người \pL|nguoi \pL|cán bộ|kế toán|thủ quỹ|chủ tịch|họ (?:và )?tên)` +
		`[^:;,()]*:[; ]*[\pL\pM]+[ .]*(?:[;,]|$)`)
)

// InLine returns the units that the cells of a line above a table state, as in "ĐVT: m2, triệu đồng".
func InLine(cells ...string) (all []Unit) {
	line := strings.Join(strings.Fields(norm.NFC.String(strings.Join(cells, ";"))), " ")
	title := lineTitle.FindStringIndex(line)
	// Within a sentence, "đơn vị" means an office, and no colon follows it.
	if title == nil || line[title[0]] == ' ' && !strings.Contains(line[title[0]:], ":") &&
		fold.Text(line[title[0]:title[1]]) == "don vi" {
		return nil
	}
	for _, part := range partsOf(signature.ReplaceAllString(lineTitle.ReplaceAllString(line[title[0]:], ";"), ";")) {
		part = strings.Trim(part, " .")
		if u := cmp.Or(Parse(part), In(part)); u.Base != "" {
			all = append(all, u)
		} else if size := cmp.Or(OfAmount(part), moneyAt(strings.Fields(part))); size > 1 {
			all = append(all, Unit{Base: Dong, Size: size})
		}
	}
	return all
}

// FirstMoney returns how many đồng the first unit of money among some units is, or 0.
func FirstMoney(all []Unit) float64 {
	for _, u := range all {
		if u.Base == Dong {
			return u.Size
		}
	}
	return 0
}

// NameOfMultiple returns the word for a thousand, a million or a billion, as in "triệu đồng" and "in millions".
func NameOfMultiple(size int64) (name node.Text, ok bool) {
	name, ok = map[int64]node.Text{
		1e3: {VI: "nghìn", EN: "thousands"}, 1e6: {VI: "triệu", EN: "millions"}, 1e9: {VI: "tỷ", EN: "billions"},
	}[size]
	return name, ok
}

// WithoutMoney removes the unit of money that a heading's folded words end with: "le phi nghin dong" is "le phi".
func WithoutMoney(words string) string {
	for i, r := range words {
		if r != ' ' || len(words)-i > len(" 1 000 000 000 dong") {
			continue
		}
		if _, rest := cutMultiple(words[i+1:]); measures[rest].Base == Dong {
			return strings.TrimSuffix(strings.TrimSuffix(words[:i], " dvt"), " don vi tinh")
		}
	}
	return words
}

// SoundsLike returns the last multiple that a word of some headings resembles once its accents are ignored, as in
// "Đã giải ngân" or "Xã Đông Triều", with that word and the next. It passes over the size that they really have.
func SoundsLike(headings []string, except float64) (size float64, where string) {
	for _, heading := range headings {
		for _, part := range partsOf(strings.ReplaceAll(fold.Text(WithoutMentions(heading)), "/", " ")) {
			words := strings.Fields(part)
			for i, word := range words {
				if n, _ := cutMultiple(word); n >= 1e3 && n != except {
					size, where = n, strings.Join(words[i:min(i+2, len(words))], " ")
				}
			}
		}
	}
	return size, where
}
