// Package oldfont converts Vietnamese text that was typed for pre-Unicode fonts to Unicode.
//
// Those fonts draw Vietnamese letters in place of Western ones: "Nguyễn" is stored as "NguyÔn" in TCVN3 (.VnTime) and
// as "Nguyeãn" in VNI (VNI-Times). A workbook records each cell's font. In other files, the encoding has to be guessed
// from the spelling.
package oldfont

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// Font is a way to store Vietnamese letters.
type Font uint8

// The encodings: Unicode, and the legacy Vietnamese fonts.
const (
	Unicode Font = iota
	TCVN3
	TCVN3Capitals // .VnTimeH and its kin draw every letter as a capital
	VNI
)

// OfFont tells by a font's name how text in it is stored.
func OfFont(name string) Font {
	lower := strings.ToLower(name)
	switch {
	case strings.HasPrefix(lower, ".vn") && strings.HasSuffix(name, "H"):
		return TCVN3Capitals
	case strings.HasPrefix(lower, ".vn"):
		return TCVN3
	case strings.HasPrefix(lower, "vni-"), strings.HasPrefix(lower, "vni "):
		return VNI
	}
	return Unicode
}

// Decode returns what the font shows for text. Text that is evidently Unicode already stays
// as it is: people type into old forms without changing the font.
func (f Font) Decode(text string) string {
	if f == Unicode || IsUnicode(text) {
		return text
	}
	decoded := f.convert(text)
	if _, bad := Spelling(decoded); bad > 0 {
		if _, before := Spelling(text); before < bad {
			return text
		}
	}
	return decoded
}

func (f Font) convert(text string) string {
	switch f {
	case VNI:
		return fromVNI(text)
	case TCVN3Capitals:
		return strings.ToUpper(strings.Map(fromTCVN3, text))
	}
	return restoreCapitals(strings.Map(fromTCVN3, text))
}

// IsUnicode reports whether text has a letter that no old font can store.
func IsUnicode(text string) bool {
	return strings.ContainsFunc(text, func(r rune) bool { return r > 0xff && (unicode.IsLetter(r) || unicode.IsMark(r)) })
}

// Guess returns the font in which a misspelt text becomes Vietnamese, or Unicode if none does.
func Guess(text string) Font {
	if IsUnicode(text) {
		return Unicode
	}
	best := Unicode
	_, fewest := Spelling(text)
	for _, f := range []Font{TCVN3, VNI} {
		if fewest == 0 {
			break
		}
		if good, bad := Spelling(f.convert(text)); bad < fewest && good > 2*bad {
			best, fewest = f, bad
		}
	}
	return best
}

// tcvn3 has the letters of the bytes from 0xa0 on; a space marks a byte that is no letter.
var tcvn3 = []rune(" ĂÂÊÔƠƯĐăâêôơưđ " + "     àảãáạ ằẳẵắ " + "      ặầẩẫấậè ẻẽ" + "éẹềểễếệìỉ   ĩíịò" + " ỏõóọồổỗốộờởỡớợù" + " ủũúụừửữứựỳỷỹýỵ ")

func fromTCVN3(r rune) rune {
	if r >= 0xa0 && r <= 0xff && tcvn3[r-0xa0] != ' ' {
		return tcvn3[r-0xa0]
	}
	return r
}

// restoreCapitals makes up for TCVN3 having no capitals with tones: "NGUYễN", "Lê Văn ánh".
func restoreCapitals(text string) string {
	plainLower := func(r rune) bool { return 'a' <= r && r <= 'z' }
	words := strings.Split(text, " ")
	capitalised, shouts := 0, false
	for _, w := range words {
		first, size := utf8.DecodeRuneInString(w)
		if unicode.IsUpper(first) {
			capitalised++
		}
		shouts = shouts || strings.ContainsFunc(w[size:], unicode.IsUpper)
	}
	if shouts && !strings.ContainsFunc(text, plainLower) {
		return strings.ToUpper(text)
	}
	for i, w := range words {
		if first, size := utf8.DecodeRuneInString(w); capitalised >= max(2, len(words)-1) && size > 1 && !strings.ContainsRune("ăâêôơưđ", first) {
			words[i] = string(unicode.ToUpper(first)) + w[size:]
		}
	}
	return strings.Join(words, " ")
}

// VNI has a few letters of its own, and writes all other accents after their vowel.
var (
	vniLetters = map[rune]rune{'ô': 'ơ', 'ö': 'ư', 'ñ': 'đ', 'æ': 'ỉ', 'ó': 'ĩ', 'ò': 'ị', 'î': 'ỵ'}
	vniAccents = map[rune]string{
		'ù': "\u0301", 'ø': "\u0300", 'û': "\u0309", 'õ': "\u0303", 'ï': "\u0323",
		'â': "\u0302", 'á': "\u0302\u0301", 'à': "\u0302\u0300", 'å': "\u0302\u0309", 'ã': "\u0302\u0303", 'ä': "\u0302\u0323",
		'ê': "\u0306", 'é': "\u0306\u0301", 'è': "\u0306\u0300", 'ú': "\u0306\u0309", 'ü': "\u0306\u0303", 'ë': "\u0306\u0323",
	}
)

func fromVNI(text string) string {
	var out strings.Builder
	afterVowel := false
	for _, r := range text {
		lower := unicode.ToLower(r)
		switch letter := vniLetters[lower]; {
		case afterVowel && vniAccents[lower] != "":
			out.WriteString(vniAccents[lower])
		case letter == 0:
			out.WriteRune(r)
		case lower == r:
			out.WriteRune(letter)
		default:
			out.WriteRune(unicode.ToUpper(letter))
		}
		afterVowel = strings.ContainsRune("aeouyôö", lower)
	}
	return norm.NFC.String(out.String())
}
