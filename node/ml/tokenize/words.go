// Package tokenize splits Vietnamese text into words for the tasks of package ml. It accepts text as people type it,
// with or without accents.
package tokenize

import (
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/node/base/text/fold"
)

// Word is one word of a text, in lower case.
type Word struct {
	Typed string
	Plain string // without accents, in its usual spelling
}

var spellings = map[string]string{
	"ki": "ky", "li": "ly", "ko": "khong", "k": "khong", "hok": "khong", "dc": "duoc", "dk": "dang ky", "dky": "dang ky",
	"kd": "kinh doanh", "xd": "xay dung", "gp": "giay phep", "xn": "xac nhan", "vn": "viet nam", "ubnd": "uy ban", "cty": "cong ty",
	"cccd": "can cuoc", "htx": "hop tac xa", "hkd": "ho kinh doanh", "bhyt": "bao hiem y te", "bhxh": "bao hiem xa hoi",
	"sanh": "sinh", "qui": "quy", "j": "gi",
}

// Split returns the words of a text, up to about most of them, with common abbreviations written out.
func Split(text string, most int) (words []Word) {
	apart := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	for typed := range strings.FieldsFuncSeq(strings.ToLower(norm.NFC.String(text)), apart) {
		if len(words) >= most {
			break
		}
		plain := fold.Text(typed)
		if usual, has := spellings[plain]; has {
			plain = usual
		}
		for part := range strings.FieldsSeq(plain) {
			words = append(words, Word{typed, part})
		}
	}
	return words
}

// Plain joins words without their accents.
func Plain(words []Word) string {
	parts := make([]string, len(words))
	for i, w := range words {
		parts[i] = w.Plain
	}
	return strings.Join(parts, " ")
}

// Typed joins words as they were typed.
func Typed(words []Word) string {
	parts := make([]string, len(words))
	for i, w := range words {
		parts[i] = w.Typed
	}
	return strings.Join(slices.Compact(parts), " ") // an abbreviation is several words
}
