package statute

import (
	"slices"
	"strings"
	"time"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/node"
)

// The limits of a Word file, and of the text of any file.
const (
	MaxFileBytes = 20 << 20
	MaxTextBytes = 4 << 20

	maxParagraphs = 100_000
)

// Draft is a text that has been read. A fact that isn't sure is left empty.
type Draft struct {
	Number  string // such as 123/2015/NĐ-CP
	Title   string // in ordinary case, beginning with the kind of text
	InForce string // such as 2016-01-01

	Proposal
	Gaps     []string // the missing articles, such as 7 or 12–14
	Articles []Article
}

var (
	errTooLong = invalid("Văn bản này quá dài (tối đa %d MB chữ và %d nghìn đoạn). Hãy tách phụ lục ra tệp riêng.",
		"this text is too long (at most %d MB of text and %d thousand paragraphs); move its annexes to another file",
		MaxTextBytes>>20, maxParagraphs/1000)
	errOldFont = invalid("Chữ trong tệp bị lỗi hoặc dùng phông cũ (TCVN3, VNI). Hãy chuyển sang Unicode bằng UniKey, "+
		"hoặc tìm bản Word khác.", "this file's text is garbled or in an old font (TCVN3, VNI); convert it to Unicode "+
		"with UniKey, or find another Word file")
	errNoAccents = invalid("Chữ trong tệp không phải tiếng Việt có dấu, có thể do máy quét nhận dạng sai. Hãy tìm bản "+
		"Word của văn bản.", "this file's text isn't Vietnamese with accents, perhaps because a scanner has misread it; "+
		"find the text as a Word file")
)

func invalid(vi, en string, args ...any) error { return node.Errorf(node.Invalid, vi, en, args...) }

type paragraph struct {
	text   string
	bold   bool // It is bold throughout, or has a heading's style.
	inert  bool // It is quoted or belongs to a table of contents, so it starts no part and states no fact.
	row    bool // It is a table's row.
	isNote bool // It is a footnote, which was moved behind the text.
}

func draftOf(paragraphs []paragraph) (Draft, error) {
	paragraphs = slices.DeleteFunc(paragraphs, func(p paragraph) bool { return strings.Trim(p.text, "-_–—| ") == "" })
	markQuotations(paragraphs)
	text := cut(paragraphs)
	body := paragraphs[:text.bodyEnd]
	var all, inBody legibility
	for i, p := range paragraphs {
		if all.add(p.text); i < len(body) {
			inBody = all
		}
	}
	// Forms in annexes often keep a motto in an old font, and an annex may be in English.
	switch {
	case inBody.garbled > 0 || all.garbled > 50:
		return Draft{}, errOldFont
	case inBody.lacksAccents() || all.unaccented > 50:
		return Draft{}, errNoAccents
	}
	head := headOf(paragraphs)
	draft := Draft{Number: head.number, Title: head.title, Gaps: text.gaps, Articles: text.parts}
	// A council's resolution gives its day in the sentence that closes it.
	draft.InForce = dayOfForce(paragraphs[:min(len(body)+1, len(paragraphs))], head)
	if m := consolidation.FindStringSubmatch(firstText(text.parts)); m != nil {
		// Its own number may stand beside the signature, and its day is that of its law.
		for i := 0; i < len(paragraphs) && !strings.Contains(draft.Number, "VBHN"); i++ {
			if own := ownNumber.FindStringSubmatch(paragraphs[i].text); own != nil && strings.Contains(own[1], "VBHN") {
				draft.Number = tidyNumber(own[1])
			}
		}
		if day := dateOf(fromDay.FindStringSubmatch(m[2])); !day.IsZero() {
			draft.InForce = day.Format(time.DateOnly)
		}
	}
	draft.Proposal = Propose(draft)
	return draft, nil
}

// firstText returns the words above a text's first article.
func firstText(parts []Article) string {
	var all strings.Builder
	for _, a := range parts {
		if a.Number != "" || all.Len() > 2*maxPartText {
			break
		}
		all.WriteString(a.Heading + "\n" + a.Text + "\n")
	}
	return strings.TrimSpace(all.String())
}

// legibility counts the words of a text that show how it was encoded.
type legibility struct {
	words      int
	vietnamese int // with a letter that no other language has, as more than half of all syllables are
	unaccented int // common ones that have lost their accents
	garbled    int // with the signs of an old font, in passages that are full of them
}

var withoutAccents = []string{"cua", "duoc", "cac", "khong", "nguoi", "dinh", "viec", "dieu", "truong", "phap"}

func (l *legibility) add(passage string) {
	var words, odd, vietnamese, unaccented int
	for word := range strings.FieldsSeq(passage) {
		if strings.ContainsFunc(word, isMisencoded) && len(word) > 2 {
			odd++
		} else if len(word) < 2 || !strings.ContainsFunc(word, unicode.IsLetter) {
			continue
		}
		words++
		if strings.ContainsFunc(word, isVietnamese) {
			vietnamese++
		} else if slices.Contains(withoutAccents, word) {
			unaccented++
		}
	}
	l.words, l.vietnamese = l.words+words, l.vietnamese+vietnamese
	if odd >= 3 && odd*5 >= words {
		l.garbled += odd
	}
	if vietnamese*5 < words {
		l.unaccented += unaccented
	}
}

func (l legibility) lacksAccents() bool { return l.vietnamese*5 < l.words || l.unaccented > 10 }

func isVietnamese(r rune) bool {
	return r >= 'Ạ' && r <= 'ỹ' || strings.ContainsRune("ăđơưĂĐƠƯ", r)
}

// isMisencoded reports whether r is what TCVN3 or VNI stores for an accented letter, or stands for a lost one.
func isMisencoded(r rune) bool {
	return r > unicode.MaxASCII && strings.ContainsRune("¸µ¶·¹¨©ª«¬®§¾»¼ÆÇËÎÏÑÖØÛÜÞßäåæçëîïñö÷øûüþ\ufffd", r)
}

// lookalikes are what some fonts and converters write for Vietnamese letters.
var lookalikes = strings.NewReplacer("Ð", "Đ", "Ƣ", "Ư", "ƣ", "ư", "\u00ad", "", "\u200b", "", "\ufeff", "")

func tidy(text string) string {
	isGap := func(r rune) bool { return unicode.IsSpace(r) || unicode.IsControl(r) }
	return norm.NFC.String(strings.Join(strings.FieldsFunc(lookalikes.Replace(text), isGap), " "))
}

func inCapitals(text string) bool {
	return !strings.ContainsFunc(text, unicode.IsLower) && strings.ContainsFunc(text, unicode.IsUpper)
}

func startsSmall(text string) bool {
	return text != "" && strings.IndexFunc(text, unicode.IsLower) == 0
}

// endsIn reports whether the last character before any closing quotation mark is one of marks.
func endsIn(text, marks string) bool {
	text = strings.TrimRight(text, `”"`)
	return strings.TrimRight(text, marks) != text
}
