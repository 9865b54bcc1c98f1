package imports

import (
	_ "embed"
	"strings"
	"sync"
	"unicode"

	"github.com/vungxa/vungxa/crdt/normal"
	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/formats/yamlfile"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/base/text/units"
	"github.com/vungxa/vungxa/node/records/schema"
)

// usualFile lists the headings and words that offices use in place of the pack's labels; see usualTerms.
//
//go:embed usual.yaml
var usualFile []byte

// usualTerms are the headings and words that offices use in place of the pack's labels.
type usualTerms struct {
	Headings map[string]map[string]string `yaml:"headings"` // by collection and field
	Vague    map[string]map[string]string `yaml:"vague"`    // likewise; they count only if the cells fit the field
	Words    map[string]map[string]string `yaml:"words"`    // by code list and code
}

var usual = sync.OnceValue(func() (terms usualTerms) {
	if _, err := yamlfile.Read("usual.yaml", usualFile, &terms); err != nil {
		panic(err) // the file is part of the program, and its tests read it
	}
	return terms
})

func entries(text string) (all []string) {
	for entry := range strings.SplitSeq(text, "|") {
		if entry = strings.TrimSpace(entry); entry != "" {
			all = append(all, entry)
		}
	}
	return all
}

// Ranks of usual and simplified headings, which the basic rules don't know. All come after the labels and the roles.
const (
	usualRank      = 24
	simplifiedRank = 64
	simplifiedMark = "~" // begins the keys of simplified names in a lexicon
)

// fullLexiconOf adds the usual headings to a collection's lexicon, and a simplified form of every name.
func fullLexiconOf(c *schema.Collection) lexicon {
	l := lexiconOf(c)
	for _, f := range Fields(c) {
		if !f.Answer {
			l.add(f.Name, usualRank, entries(usual().Headings[c.ID][f.Name]+"|"+usual().Headings["*"][f.Name])...)
		}
	}
	for _, key := range sortedKeys(l) {
		for _, a := range l[key] {
			if f, ok := c.Field(a.wanted); ok && !f.Answer && simplify(a.name) != "" {
				simple := simplifiedMark + simplify(a.name)
				l[simple] = append(l[simple], alias{a.wanted, a.name, simplifiedRank + a.rank})
			}
		}
	}
	l[simplifiedMark+simplifiedMark] = nil
	return l
}

// simplifies reports whether a lexicon has simplified names. It spares the others the work of simplifying.
func (l lexicon) simplifies() bool { _, ok := l[simplifiedMark+simplifiedMark]; return ok }

// looseClaims returns the candidate matches for a column's heading, including those of its simplified form.
func (l lexicon) looseClaims(column int, heading string) []claim {
	all := l.claims(column, heading)
	if !l.simplifies() {
		return all
	}
	for _, a := range l[simplifiedMark+simplify(heading)] {
		all = append(all, claim{a.wanted, column, 4 * a.rank})
	}
	return all
}

var abbreviations = map[string]string{
	"hs": "ho so", "vb": "van ban", "cv": "cong van", "nv": "nhiem vu", "kq": "ket qua", "gq": "xu ly", "xl": "xu ly",
	"cb": "nguoi", "dv": "bo phan", "cq": "co quan", "nd": "noi dung", "tg": "ngay", "ht": "hoan thanh",
	"th": "thuc hien", "sdt": "so dien thoai", "dt": "dien thoai", "tthc": "thu tuc hanh chinh", "dc": "dia chi",
	"pakn": "phan anh kien nghi", "li": "ly", "ki": "ky", "cua": "", "va": "",
}

// wordings reduce the ways to say the same thing in a heading to one. They apply in order, to folded words.
var wordings = []struct {
	any *lazyregexp.Regexp
	one string
}{
	{lazyregexp.New(`^\d+ | \d+$`), ""},
	{lazyregexp.New(` (?:dd mm|mm dd) y+$|\b(?:chuc danh|chuc vu) `), ""},
	{lazyregexp.New(`\b(?:ngay thang nam|ngay thang|ngay gio|gio ngay|thoi gian|thoi diem)\b`), "ngay"},
	{lazyregexp.New(`^(?:ho ten|ten) `), ""},
	{lazyregexp.New(`\b(?:can bo cong chuc|can bo|cong chuc|chuyen vien)\b`), "nguoi"},
	{lazyregexp.New(`^(?:co quan don vi|don vi|phong ban|phong)\b`), "bo phan"},
	{lazyregexp.New(`\b(?:giai quyet|thu ly)\b`), "xu ly"},
	{lazyregexp.New(`\bthoi han\b`), "han"},
	{lazyregexp.New(`\bngay tiep nhan\b`), "ngay nhan"},
	{lazyregexp.New(`^(?:tinh trang|tinh hinh|tien do)\b`), "trang thai"},
}

// simplify makes one form of headings such as "Họ tên cán bộ thụ lý" and "Người xử lý".
func simplify(heading string) string {
	words := fold.Words(brackets.ReplaceAllString(heading, " "))
	for i, word := range words {
		if long, ok := abbreviations[word]; ok {
			words[i] = long
		}
	}
	text := units.WithoutMoney(clean(strings.Join(words, " ")))
	for _, w := range wordings {
		text = w.any.ReplaceAllString(text, w.one)
	}
	return text
}

// spelt drops a word's punctuation, and settles the spellings that vary: hoà and hòa, lí and lý.
func spelt(word string) string {
	words := strings.FieldsFunc(strings.ToLower(clean(word)), func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r) && r != '%'
	})
	return normal.Text(usualSpelling.Replace(strings.Join(words, " ")))
}

var usualSpelling = strings.NewReplacer(" lí", " lý", " kí", " ký", "ð", "đ")

// usualWords maps the labels and usual synonyms of the code list with this id, normalised by spelt, to their codes.
func usualWords(id string, list *schema.CodeList) (words vocabulary) {
	terms, known := usual().Words[id]
	for _, item := range list.Items {
		for _, word := range entries(terms[item.Code] + "|" + item.Label.VI) {
			if known {
				words.add(spelt(word), item.Code)
			}
		}
	}
	return words
}

var (
	// remark is what follows a status without changing it.
	remark = lazyregexp.New(` (?:rồi|roi|(?:đúng|trước|trong|trễ|quá|còn|chậm|sớm|dung|truoc|tre|qua|con) ` +
		`(?:hạn|han|hẹn|hen|tiến độ|thời hạn)|100 ?%)$`)
	progress = lazyregexp.New(`^(?:(?:đang thực hiện|đang làm|đã thực hiện|đạt|(?:đã )?hoàn thành) )?(\d{1,3}) ?%$`)
)

// usualMeaning finds the code of a word that isn't a label. "Đã xong rồi" and "Xong (đúng hạn)" mean what "Xong" does.
func (c *cell) usualMeaning(word string) (string, bool) {
	if c.usual[0] == nil {
		return word, false
	}
	text := spelt(word)
	if m := progress.FindStringSubmatch(text); m != nil && number(m[1]) <= 100 {
		if text = map[int]string{0: "chưa thực hiện", 100: "hoàn thành"}[number(m[1])]; text == "" {
			text = "đang thực hiện"
		}
	}
	bare := remark.ReplaceAllString(text, "")
	for _, form := range []string{text, bare, strings.TrimPrefix(bare, "đã "), strings.TrimPrefix(bare, "da ")} {
		if code, ok := c.usual.find(form); ok {
			return code, true
		}
	}
	return word, false
}
