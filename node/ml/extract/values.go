package extract

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/records/schema"
)

// value is a field's value, read from the characters from..to-1. It is empty if none was found.
type value struct {
	text     string
	from, to int
}

// readers look for a field's value at the beginning of some characters.
var readers = map[string]func(r *reader, from, to int) value{
	Name: (*reader).name, Address: (*reader).address,
	Number: near((*reader).number, 60), Born: near((*reader).born, 40), Phone: near((*reader).phone, 30),
}

// near takes a value only if it begins within so many characters of its label.
func near(read func(*reader, int, int) value, reach int) func(*reader, int, int) value {
	return func(r *reader, from, to int) value {
		if v := read(r, from, to); v.from-from <= reach {
			return v
		}
		return value{}
	}
}

var (
	// lead stands between a label and its value: a footnote's number, a remark, a colon, dots.
	lead      = lazyregexp.New(`^(?:[\s.:;,_/|*~-]|\([^)\n]{0,40}\)|[a-z ]{1,24}:|so nha[a-z ,/]{1,70}:|(?:la|tai) )*`)
	nameWords = lazyregexp.New(`^[a-z][a-z'~]*(?: {1,2}[a-z][a-z'~]*){1,5}`)
	title     = lazyregexp.New(`^(?:ong|ba)\b`)
	titled    = lazyregexp.New(`(?:^|[\s,.])(ong|ba|anh|chi) `)
	// opening is a note that begins with a name: a common family name and up to three more words.
	opening     = lazyregexp.New(`^\s*(?:nguyen|tran|le|pham|hoang|huynh|phan|vu|vo|dang|bui|do|ho|ngo|duong|ly|dinh|trinh|truong|luong|ha|lo|nong|trieu|vi|giang|vang|sung)(?: [a-z]+){1,3} *[,;\t\n(-]`)
	year        = lazyregexp.New(`\b(?:19|20)\d\d\b`)
	wholeNumber = lazyregexp.New(`^\s*\d{12}\s*$`)
	// A scanner reads 0 as o, and 1 as l or i.
	numbers  = lazyregexp.New(`\b(?:[\doil](?:[ .]?[\doil]){11}|\d{9}|[a-z]\d{7,8})\b`)
	phones   = lazyregexp.New(`(?:\+84 ?|\b0)[235789](?:[ .-]?\d){8,9}\b`)
	dates    = lazyregexp.New(`\b(\d{1,2})(?: ?[/.-] ?| thang )(\d{1,2})(?: ?[/.-] ?|,? nam )(\d{4})\b|\b(\d{4})-(\d\d)-(\d\d)\b|^\s*(\d\d)(\d\d)(\d{4})\s*$`)
	unit     = lazyregexp.New(`^ *(?:thon|ban|xom|ap|to|khu|xa|phuong|thi tran|huyen|quan|tinh|thanh pho|tp)\b`)
	sentence = lazyregexp.New(`[a-z0-9]{3}\.(?:\s|$)|\.{2}|_|;|\t|, (?:toi|em|xin|muon|can xin|den|so dien|lien he)\b`)
	request  = lazyregexp.New(`\b(?:to khai|don de nghi|don xin|giay de nghi|thu tuc|ve viec|v/v|xin lam|xin|muon lam|muon|can lam|de nghi)\b(?: ?\(\d+\))?[ :]*([^\n.,;:(]{5,120})`)
)

// trimmed returns the characters from..to-1 as a value, without the spaces and punctuation around them.
func (r *reader) trimmed(from, to int) value {
	const marks = " \t\n.,;:_|/~-"
	from = to - len(strings.TrimLeft(r.plain[from:to], marks))
	to = from + len(strings.TrimRight(r.plain[from:to], marks))
	return value{strings.Join(strings.Fields(string(r.Text[from:to])), " "), from, to}
}

func (r *reader) afterLead(from, to int) int { return from + len(lead.FindString(r.plain[from:to])) }

// notNames begin what follows "tôi là" when it isn't a name.
var notNames = []string{"nguoi", "cong", "con", "chu", "me", "bo", "vo", "chong", "dan", "mot", "truong thon"}

// name reads two to six words. If the first has a capital, the name ends with the capitals.
func (r *reader) name(from, to int) value {
	from = r.afterLead(from, to)
	to = from + len(nameWords.FindString(r.plain[from:to]))
	parts := strings.Fields(string(r.Text[from:to]))
	small := func(word string) bool { return !unicode.IsUpper([]rune(word)[0]) }
	if len(parts) == 0 || small(parts[0]) && slices.Contains(notNames, fold.Text(parts[0])) {
		return value{}
	}
	if len(parts) > 2 && !small(parts[0]) && !small(parts[2]) && (parts[1] == "thị" || parts[1] == "văn") {
		parts[1] = capitalized(parts[1])
	}
	if end := slices.IndexFunc(parts, small); end > 0 {
		parts = parts[:end]
	}
	if len(parts) < 2 {
		return value{}
	}
	for i, part := range parts {
		if part == strings.ToUpper(part) || part == strings.ToLower(part) {
			parts[i] = capitalized(part)
		}
	}
	name := strings.Join(parts, " ")
	return value{name, from, min(to, from+len([]rune(name)))}
}

// capitalized writes H'LINH as H'Linh.
func capitalized(word string) string {
	letters := []rune(strings.ToLower(word))
	for i := range letters {
		if i == 0 || !unicode.IsLetter(letters[i-1]) {
			letters[i] = unicode.ToUpper(letters[i])
		}
	}
	return string(letters)
}

var misread = strings.NewReplacer("o", "0", "i", "1", "l", "1", " ", "", ".", "")

func (r *reader) number(from, to int) value {
	at := numbers.FindStringIndex(r.plain[from:to])
	if at == nil {
		return value{}
	}
	v := value{r.plain[from+at[0] : from+at[1]], from + at[0], from + at[1]}
	if len(v.text) >= 12 {
		v.text = misread.Replace(v.text)
	}
	v.text = strings.ToUpper(v.text)
	return v
}

func (r *reader) phone(from, to int) value {
	at := phones.FindStringIndex(r.plain[from:to])
	if at == nil {
		return value{}
	}
	return value{schema.Number(r.plain[from+at[0] : from+at[1]]), from + at[0], from + at[1]}
}

// date reads a complete date. It ignores a year alone.
func (r *reader) date(from, to int) value {
	text := r.plain[from:to]
	at, said := dates.FindStringIndex(text), dates.FindStringSubmatch(text)
	if at == nil {
		return value{}
	}
	part := func(places ...string) int { n, _ := strconv.Atoi(cmp.Or(places...)); return n } // digits, by the pattern
	day, month, year := part(said[1], said[6], said[7]), part(said[2], said[5], said[8]), part(said[3], said[4], said[9])
	t := time.Date(year, time.Month(month), day, 0, 0, 0, 0, time.UTC)
	if t.Day() != day || int(t.Month()) != month || year < 1900 {
		return value{}
	}
	return value{t.Format(time.DateOnly), from + at[0], from + at[1]}
}

// born reads a date, unless a year comes first: "sinh năm 1970, vào Đảng ngày 3/2/1995".
func (r *reader) born(from, to int) value {
	if v := r.date(from, to); v.text != "" && !year.MatchString(r.plain[from:v.from]) {
		return v
	}
	return value{}
}

const placeName = `(?: (?:\p{Lu}\p{Ll}+|\d{1,3}\b))+`

var hamlet = lazyregexp.New(`(?:^|[\s,(])((?:[Tt]hôn|[Bb]ản|[Ấấ]p|[Xx]óm|[Bb]uôn|[Tt]ổ|[Kk]hu phố)` + placeName + `(?:,? (?i:xã|phường|huyện|tỉnh|thành phố)` + placeName + `)*)`)

// place finds an address by its form: "thôn Đông, xã Mẫu".
func (r *reader) place(from, to int) value {
	text := string(r.Text[from:to])
	at := hamlet.FindStringSubmatchIndex(text)
	if at == nil {
		return value{}
	}
	return r.trimmed(from+utf8.RuneCountInString(text[:at[2]]), from+utf8.RuneCountInString(text[:at[3]]))
}

const maxAddress = 300

// address reads to the end of a sentence or of a line. It goes on in a second line if that has
// more of its parts, as on an identity card.
func (r *reader) address(from, to int) value {
	from = r.afterLead(from, to)
	lines := strings.SplitN(r.plain[from:min(to, from+maxAddress)], "\n", 3)
	text := lines[0]
	if len(lines) > 1 && !strings.Contains(lines[1], ":") && (strings.HasSuffix(strings.TrimSpace(text), ",") ||
		strings.Count(text, ",") < 3 && len(lines[1]) < 70 && r.onlyPlaces(from+len(text)+1, lines[1])) {
		text += "\n" + lines[1]
	}
	if at := sentence.FindStringIndex(text); at != nil {
		text = text[:at[0]+strings.IndexAny(text[at[0]:], "._;,\t")]
	}
	v := r.trimmed(from, from+len(text))
	if first, second, broken := strings.Cut(string(r.Text[v.from:v.to]), "\n"); broken && isPlace(second) {
		v.text = strings.Join(strings.Fields(strings.TrimRight(first, " ,\r")+", "+second), " ")
	}
	if len(fold.Words(v.text)) < 2 {
		return value{}
	}
	return v
}

// onlyPlaces reports whether each part of a line begins with a unit or is a name, so that it
// isn't a sentence or the letter's date.
func (r *reader) onlyPlaces(from int, line string) bool {
	small := func(word string) bool { return unicode.IsLower([]rune(word)[0]) }
	for part := range strings.SplitSeq(line, ",") {
		if !unit.MatchString(part) && slices.ContainsFunc(strings.Fields(string(r.Text[from:from+len(part)])), small) {
			return false
		}
		from += len(part) + 1
	}
	return strings.Contains(line, ",") || unit.MatchString(line)
}

// isPlace reports whether a line begins a new part of an address: with a unit, or a name of two words.
func isPlace(line string) bool {
	part, _, _ := strings.Cut(line, ",")
	return len(strings.Fields(part)) >= 2
}
