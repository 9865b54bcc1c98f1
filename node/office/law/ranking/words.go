package ranking

import (
	"iter"
	"strings"
	"sync"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/node/base/text/fold"
)

// word is a syllable or a number in a text.
type word struct {
	// spelling has the letters in lower case and without accents, and then one byte with a bit for each kind of accent.
	// So it is the same in NFC and NFD, and wherever the tone mark stands.
	spelling   []byte
	start, end int // bytes of the text
}

// plain returns a spelling without its accents.
func plain(spelling string) string { return spelling[:len(spelling)-1] }

func hasAccents(spelling string) bool { return spelling[len(spelling)-1] != 0 }

// fits reports whether a typed word may mean the written one: it has the same accents, or none.
func fits(typed, written string) bool {
	return typed == written || !hasAccents(typed) && plain(typed) == plain(written)
}

// letter is a character's part in a spelling. Both fields are zero for a character between words.
type letter struct{ base, accents byte }

var letters = sync.OnceValue(func() []letter {
	// The five tones have a bit each. The breve shares its bit with the horn, which no syllable has beside it.
	const circumflex, horn, stroke = 32, 64, 128
	accents := map[rune]byte{
		0x300: 1, 0x301: 2, 0x303: 4, 0x309: 8, 0x323: 16, 0x302: circumflex, 0x306: horn, 0x31b: horn,
	}
	table := make([]letter, 'ỹ'+1)
	for _, span := range [][2]rune{{'0', 'z'}, {'À', 'ư'}, {0x300, 0x341}, {'Ạ', 'ỹ'}} {
		for r := span[0]; r <= span[1]; r++ {
			if base := fold.Text(string(r)); len(base) == 1 && (unicode.IsLetter(r) || unicode.IsDigit(r)) {
				table[r].base = base[0]
			}
			for _, mark := range norm.NFD.String(string(r)) {
				table[r].accents |= accents[mark]
			}
			if table[r].base == 'd' && r > unicode.MaxASCII {
				table[r].accents = stroke
			}
		}
	}
	return table
})

// words yields a text's words, and for an abbreviation in capitals the words that it stands for, which all have its
// place. A spelling is valid only until the next word.
func words(text string) iter.Seq[word] {
	return func(yield func(word) bool) {
		table, buffer := letters(), make([]byte, 0, 16)
		for w, capital := readWord(table, text, 0, buffer); w.spelling != nil; {
			long := ""
			if capital {
				long = abbreviations[string(w.spelling[:len(w.spelling)-1])]
			}
			if long == "" && !yield(w) {
				return
			}
			for part := range strings.FieldsSeq(long) {
				if full, _ := readWord(table, part, 0, buffer); !yield(word{full.spelling, w.start, w.end}) {
					return
				}
			}
			w, capital = readWord(table, text, w.end, buffer)
		}
	}
}

// readWord returns the first word from a place on, if any, and whether it ends in a capital. It writes into buffer.
func readWord(table []letter, text string, from int, buffer []byte) (w word, capital bool) {
	s, accents := buffer[:0], byte(0)
	w.end = len(text)
	for i, r := range text[from:] {
		var l letter
		if int(r) < len(table) {
			l = table[r]
		}
		if l.base != 0 {
			if len(s) == 0 {
				w.start, accents = from+i, 0
			}
			s, capital = append(s, l.base), 'A' <= r && r <= 'Z' || r == 'Đ'
		} else if l.accents == 0 && len(s) > 0 {
			w.end = from + i
			break
		}
		accents |= l.accents
	}
	last := len(s) - 1
	switch {
	case last < 0:
		return w, false
	case last == 1 && s[0] == '0': // "03 ngày" is "3 ngày"
		s = append(s[:0], s[1])
	case last > 0 && s[last] == 'y' && (strings.IndexByte("hklmstv", s[last-1]) >= 0 || string(s) == "quy"):
		s[last] = 'i' // "lý" is "lí"
	}
	w.spelling = append(s, accents)
	return w, capital
}

// spellings returns the spellings of a text's words.
func spellings(text string) (all []string) {
	for w := range words(text) {
		all = append(all, string(w.spelling))
	}
	return all
}
