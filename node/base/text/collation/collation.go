// Package collation makes keys whose byte order is the alphabetical order of Vietnamese.
//
// For Vietnamese letters, digits and ASCII punctuation, the order is that of CLDR's collation "vi", and a test compares
// it with golang.org/x/text/collate. That package isn't used here because its tables add 1.2 MB to the program, and its
// keys, which every sort index stores, are almost twice as long. Other symbols sort before the digits and other
// letters after z, each by their code point.
//
// A key has three levels: the letters, then the tones, then the letter case. Each level ends with a zero byte and holds
// no other, so no key is the beginning of another one, and anything may be appended to a key.
package collation

import (
	"bytes"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// Version changes whenever a key does, so that stored indexes are rebuilt.
const Version = 1

// maxRunes limits the length of a key. Texts that agree this far have the same key.
const maxRunes = 96

const (
	otherSymbol = '\ufffc' // stands for the symbols that the alphabet doesn't list
	otherLetter = '\ufffd' // stands for the letters that it doesn't list
	plain       = 1        // the weight of a character without a tone, and of a small letter
)

// alphabet lists the characters in their order. The ƀ is a letter of Ê Đê and Gia Rai names.
var alphabet = []rune("\t\n\v\f\r _-,;:!?.'\"()[]{}@*/\\&#%`^+<=>|~$\ufffc" +
	"0123456789aăâbƀcdđeêfghijklmnoôơpqrstuưvwxyz\ufffd")

// tones lists the combining marks in their order: huyền, hỏi, ngã, sắc and nặng. Other marks come after them.
var tones = []rune{'\u0300', '\u0309', '\u0303', '\u0301', '\u0323'}

// weights gives each character of the alphabet its place in it, from 1.
var weights = func() map[rune]byte {
	all := map[rune]byte{}
	for i, r := range alphabet {
		all[r] = byte(i + 1)
	}
	return all
}()

// marked gives the letters of the alphabet that Unicode decomposes into a letter and a mark.
var marked = map[[2]rune]rune{
	{'a', '\u0306'}: 'ă', {'a', '\u0302'}: 'â', {'e', '\u0302'}: 'ê',
	{'o', '\u0302'}: 'ô', {'o', '\u031b'}: 'ơ', {'u', '\u031b'}: 'ư',
}

// Key returns the key of a text.
func Key(text string) []byte { return keyOf(text, false) }

// NumericKey is like Key, but compares runs of digits as numbers, so that 10 follows 9.
func NumericKey(text string) []byte { return keyOf(text, true) }

// WithoutCase returns the beginning of a key that all texts share which differ only in letter case. It takes one key,
// or several in a row, of which it shortens the last.
func WithoutCase(key []byte) []byte {
	return key[:bytes.LastIndexByte(key[:max(len(key)-1, 0)], 0)+1]
}

// levels holds what a text, or a part of one, adds to the three levels of a key.
type levels struct{ letters, tones, cases []byte }

// common keeps the weights of ASCII and of the letters of Vietnamese, which saves decomposing them every time.
var common = func() map[rune]*levels {
	all := map[rune]*levels{}
	for _, span := range [][2]rune{{' ', '~'}, {'À', 'ư'}, {'Ạ', 'ỹ'}} {
		for r := span[0]; r <= span[1]; r++ {
			all[r] = weighCharacter(string(r))
		}
	}
	return all
}()

func keyOf(text string, numeric bool) []byte {
	var room [3][maxRunes]byte
	key := levels{room[0][:0], room[1][:0], room[2][:0]}
	for text = beginning(text); text != ""; {
		first, size := utf8.DecodeRuneInString(text)
		end, part := size, common[first]
		if numeric && isDigit(first) {
			end = len(text) - len(strings.TrimLeftFunc(text, isDigit))
			part = weighNumber(text[:end])
		} else if end = len(text) - len(strings.TrimLeftFunc(text[size:], isMark)); end > size || part == nil {
			part = weighCharacter(text[:end])
		}
		key.letters = append(key.letters, part.letters...)
		key.tones = append(key.tones, part.tones...)
		key.cases = append(key.cases, part.cases...)
		text = text[end:]
	}
	// Plain weights at the end of a level decide nothing, because the zero after them sorts first too.
	zero := []byte{0}
	return slices.Concat(
		key.letters, zero, bytes.TrimRight(key.tones, "\x01"), zero, bytes.TrimRight(key.cases, "\x01"), zero)
}

// beginning returns as much of a text as counts for its key.
func beginning(text string) string {
	count := 0
	for at := range text {
		if count++; count > maxRunes {
			return text[:at]
		}
	}
	return text
}

func isDigit(r rune) bool { return '0' <= r && r <= '9' }

func isMark(r rune) bool {
	return r >= '\u0300' && (r < 'Ạ' || r > 'ỹ') && unicode.Is(unicode.Mn, r)
}

// weighCharacter returns the weights of one character with its marks. An invisible character has none.
func weighCharacter(character string) *levels {
	runes := []rune(norm.NFD.String(character))
	letter := unicode.ToLower(runes[0])
	if weights[letter] == 0 && unicode.In(letter, unicode.Cc, unicode.Cf) {
		return &levels{}
	}
	part := &levels{tones: []byte{plain}, cases: []byte{plain}}
	if letter != runes[0] {
		part.cases[0]++
	}
	for _, mark := range runes[1:] {
		if own, is := marked[[2]rune{letter, mark}]; is {
			letter = own
		} else if tone := slices.Index(tones, mark); tone >= 0 {
			part.tones = append(part.tones, byte(plain+1+tone))
		} else {
			part.tones = utf8.AppendRune(part.tones, mark)
		}
	}
	switch weight := weights[letter]; {
	case weight != 0 && letter != otherSymbol && letter != otherLetter:
		part.letters = []byte{weight}
	case unicode.IsLetter(letter):
		part.letters = utf8.AppendRune([]byte{weights[otherLetter]}, letter)
	default:
		part.letters = utf8.AppendRune([]byte{weights[otherSymbol]}, letter)
	}
	return part
}

// weighNumber puts a number's length before its digits, so that a longer number sorts later. Like letter case, leading
// zeros count only between texts that are otherwise the same.
func weighNumber(digits string) *levels {
	number := strings.TrimLeft(digits, "0")
	return &levels{
		letters: append([]byte{weights['0'], byte(1 + len(number))}, number...),
		tones:   []byte{plain},
		cases:   []byte{byte(plain + len(digits) - len(number))},
	}
}
