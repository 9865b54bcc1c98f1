package accents

import (
	"iter"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Token is a word, a number or a sign of a text.
type Token struct {
	Text string
	At   int // in bytes
}

// The first entries of the vocabulary.
const (
	Edge    = iota // of a sentence
	Unknown        // a word that the model doesn't have
)

// maxSentence bounds the memory that a text without full stops takes, in tokens.
const maxSentence = 300

// Sentences yields the tokens of each sentence. The slice is reused.
func Sentences(text string) iter.Seq[[]Token] {
	return func(yield func([]Token) bool) {
		var sentence []Token
		for at := 0; at < len(text); {
			token := text[at : at+tokenLength(text[at:])]
			if strings.TrimSpace(token) != "" {
				sentence = append(sentence, Token{token, at})
			}
			at += len(token)
			ends := token == "\n" || token == "." || token == "?" || token == "!" || at == len(text) || len(sentence) == maxSentence
			if ends && len(sentence) > 0 {
				if !yield(sentence) {
					return
				}
				sentence = sentence[:0]
			}
		}
	}
}

func inWord(r rune) bool {
	return unicode.IsLetter(r) || unicode.IsDigit(r) || r >= 0x300 && unicode.IsMark(r)
}

// tokenLength returns the length of the first token of s. Addresses and file names stay whole, so they get no accents.
func tokenLength(s string) int {
	if r, size := utf8.DecodeRuneInString(s); !inWord(r) {
		return size
	}
	address := false
	for i, r := range s {
		if inWord(r) {
			continue
		}
		dotted := r == '.' && i+1 < len(s) && (unicode.IsDigit(rune(s[i+1])) || s[i+1] >= 'a' && s[i+1] <= 'z')
		address = address || r == '@' || r == '_' || strings.HasPrefix(s[i:], "://") || dotted && s[i+1] >= 'a'
		if unicode.IsSpace(r) || !address && !dotted {
			return i
		}
	}
	return len(s)
}

var tonePlaces = map[string]string{
	"oà": "òa", "oá": "óa", "oả": "ỏa", "oã": "õa", "oạ": "ọa", "oè": "òe", "oé": "óe", "oẻ": "ỏe", "oẽ": "õe", "oẹ": "ọe",
	"uỳ": "ùy", "uý": "úy", "uỷ": "ủy", "uỹ": "ũy", "uỵ": "ụy",
}

// Key is a token as the vocabulary has it: in lower case, "0" for any number, and with the
// tone mark where official texts put it (hòa for hoà).
func Key(token string) string {
	if strings.ContainsAny(token, "0123456789") {
		return "0"
	}
	key := strings.ToLower(token)
	_, last := utf8.DecodeLastRuneInString(key)
	if at := len(key) - last - 1; last > 1 && at >= 0 && key[0] != 'q' {
		if usual, has := tonePlaces[key[at:]]; has {
			return key[:at] + usual
		}
	}
	return key
}

// Capital reports whether the token begins with a capital letter.
func (t Token) Capital() bool {
	r, _ := utf8.DecodeRuneInString(t.Text)
	return unicode.IsUpper(r)
}

// Title reports whether the token begins with a capital letter but is not all capitals.
func (t Token) Title() bool { return t.Capital() && t.Text != strings.ToUpper(t.Text) }

// bare reports whether the token consists of letters without accents.
func (t Token) bare() bool {
	return !strings.ContainsFunc(t.Text, func(r rune) bool { return r >= utf8.RuneSelf || !unicode.IsLetter(r) })
}

// accented reports whether the token has a letter that ASCII lacks.
func (t Token) accented() bool {
	return strings.ContainsFunc(t.Text, func(r rune) bool { return r >= utf8.RuneSelf && inWord(r) })
}

// spelled returns a spelling of a bare token with the token's own capitals.
func (t Token) spelled(word string) string {
	letters := []rune(word)
	for i := range letters {
		if t.Text[i] <= 'Z' {
			letters[i] = unicode.ToUpper(letters[i])
		}
	}
	return string(letters)
}

// Strip removes the accents of a text in NFC, and changes nothing else.
func Strip(text string) string {
	return strings.Map(func(r rune) rune {
		if int(r) < len(bareLetters) && bareLetters[r] != 0 {
			return rune(bareLetters[r])
		}
		return r
	}, text)
}

const letters = "aàáảãạăằắẳẵặâầấẩẫậ dđ eèéẻẽẹêềếểễệ iìíỉĩị oòóỏõọôồốổỗộơờớởỡợ uùúủũụưừứửữự yỳýỷỹỵ "

var bareLetters = func() (bare ['ỹ' + 1]byte) {
	for row := range strings.FieldsSeq(letters + strings.ToUpper(letters)) {
		for _, r := range row {
			bare[r] = row[0]
		}
	}
	return bare
}()
