package form

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

// What stands around the tables: the title, the period, the office's name and single questions.

const dots = `(?:…|\.{3}|_{3})[.…_]*`

var (
	officeDots = lazyregexp.New(`(?i)((?:^|\s)(?:xã|phường)(?:\s*[/,(]\s*(?:phường|đặc khu|thị trấn)\)?)*|đơn vị(?: báo cáo)?)\s*(:?)\s*` + dots)
	dayDots    = lazyregexp.New(`(đến ngày)\s*` + dots + `/[.…\d]+/[.…\d]+`)
	answerDots = lazyregexp.New(`^([^…]*:)?\s*` + dots + `[.…\s]*$`)
	officeAsk  = lazyregexp.New(`^(ten |ubnd )?(xa|xa phuong|don vi|don vi bao cao)$`)
	noQuestion = lazyregexp.New(`^(noi nhan|ghi chu|luu y|kinh gui|huong dan|chu y|cach ghi|trong do|don vi tinh|dvt)\b|^so$`)
	letterhead = lazyregexp.New(`^(cong hoa xa hoi|doc lap tu do|uy ban nhan dan|ubnd|(bieu|mau|phu luc)( mau)? so|don vi tinh|dvt)\b`)
	periodLine = lazyregexp.New(`^(ky bao cao|tu ngay|thang|quy [ivx\d]+|nam \d+|tuan)\b`)
)

func (c *cell) heading() bool {
	return c.worded() && (c.bold || c.text == strings.ToUpper(c.text)) && !letterhead.MatchString(Plain(c.text)) && !officeDots.MatchString(c.text)
}

func (f *Form) addSurroundings(s *sheet, blocks []*block) {
	first := slices.IndexFunc(f.Tables, func(t *Table) bool { return t.Sheet == s.index })
	if first < 0 && len(f.Tables) > 0 {
		return // instructions, or old figures
	}
	if first == 0 {
		f.readTitle(s, f.Tables[0].top)
	}
	taken := map[*cell]bool{}
	for row := 1; row <= s.rows; row++ {
		if s.hiddenRow[row] || slices.ContainsFunc(blocks, func(b *block) bool { return b.top <= row && row <= b.bottom && b.body <= b.bottom }) {
			continue
		}
		for _, c := range s.row(row) {
			switch {
			case taken[c] || c.formula != "" || s.hiddenCol[c.left] || noQuestion.MatchString(Plain(c.text)):
			case officeDots.MatchString(c.text) && !amountHead.MatchString(Plain(strings.Split(c.text, ":")[0])):
				f.offices = append(f.offices, s.ref(c))
			case answerDots.MatchString(c.text):
				prefix := answerDots.FindStringSubmatch(c.text)[1]
				name := cmp.Or(prefix, strings.Trim(s.at(row-1, c.left).text, ".… "), s.ref(c).Cell())
				f.inputs = append(f.inputs, &Input{Ref: s.ref(c), Kind: Text, Type: TypeText,
					Labels: []string{strings.TrimSuffix(name, ":")}, prefix: prefix})
			case strings.HasSuffix(c.text, ":"):
				f.addQuestions(s, c, taken)
			}
		}
	}
}

// addQuestions makes an input of the cell after a label such as "Label:", or of two cells after "One / other:". It
// skips the cells in taken, and adds those that it uses.
func (f *Form) addQuestions(s *sheet, question *cell, taken map[*cell]bool) {
	c := question
	for name := range strings.SplitSeq(strings.TrimSuffix(oneLine(question.text), ":"), " / ") {
		if c = s.at(c.top, c.right+1); c.top == 0 {
			if c = s.at(question.bottom+1, question.left); c.right == c.left || c.boxed && c.text != "" {
				return // a question as wide as the page is answered in a merged box under it
			}
		}
		if c.formula != "" || taken[c] || !blank(c.text) && len(c.choices) == 0 {
			return
		}
		if taken[c] = true; officeAsk.MatchString(Plain(name)) {
			f.offices = append(f.offices, s.ref(c))
			continue
		}
		in, words := s.newInput(c), Plain(name)
		in.Labels = []string{numbering.ReplaceAllString(name, "")}
		if in.Kind == Number && isRate(words) {
			in.Kind = Rate
		} else if in.Kind == Number && !c.numeric() && c.limit == nil &&
			(!amountHead.MatchString(words) || textHead.MatchString(words) || strings.HasPrefix(words, "so lieu")) {
			in.Kind = Text
		}
		in.refineType(c)
		f.inputs = append(f.inputs, in)
	}
}

// readTitle sets the form's period, and its title: the first of the widest headings above the first table.
func (f *Form) readTitle(s *sheet, above int) {
	widest, all := -1, ""
	for row := 1; row < above; row++ {
		for _, c := range s.row(row) {
			if c.heading() && (c.right-c.left > widest || c.right-c.left == widest && len(strings.Fields(f.Title)) < 4) {
				widest, f.Title = c.right-c.left, oneLine(c.text)
			}
			if !strings.Contains(c.text, ", ngày") && !strings.Contains(Plain(c.text), "kem theo") {
				all += " " + c.text
			}
		}
	}
	if from, to := period(Plain(all)); !from.IsZero() && !to.Before(from) {
		f.From, f.To = from.Format(time.DateOnly), to.Format(time.DateOnly)
	}
}

var (
	daysNamed    = lazyregexp.New(`\btu (?:ngay )?(\d\d?) (?:thang )?(\d\d?) (?:nam )?(\d{4} )?den (?:het )?(?:ngay )?(\d\d?) (?:thang )?(\d\d?) (?:nam )?(\d{4})`)
	monthNamed   = lazyregexp.New(`\bthang (\d\d?) (?:nam )?(\d{4})`)
	quarterNamed = lazyregexp.New(`\bquy (iv|i{1,3}|[1-4]) (?:nam )?(\d{4})`)
	yearNamed    = lazyregexp.New(`\b(?:(\d\d?) thang (?:dau )?)?nam (\d{4})`)
)

func period(text string) (from, to time.Time) {
	day := func(year string, month, day int) time.Time {
		return time.Date(atoi(strings.TrimSpace(year)), time.Month(month), day, 0, 0, 0, 0, time.UTC)
	}
	if m := daysNamed.FindStringSubmatch(text); m != nil {
		return day(cmp.Or(m[3], m[6]), atoi(m[2]), atoi(m[1])), day(m[6], atoi(m[5]), atoi(m[4]))
	}
	if m := quarterNamed.FindStringSubmatch(text); m != nil {
		q := max(atoi(m[1]), slices.Index([]string{"", "i", "ii", "iii", "iv"}, m[1]))
		return day(m[2], 3*q-2, 1), day(m[2], 3*q+1, 0)
	}
	if m := monthNamed.FindStringSubmatch(text); m != nil {
		return day(m[2], atoi(m[1]), 1), day(m[2], atoi(m[1])+1, 0)
	}
	if m := yearNamed.FindStringSubmatch(text); m != nil {
		return day(m[2], 1, 1), day(m[2], cmp.Or(atoi(m[1]), 12)+1, 0)
	}
	return from, to
}

// withOffice replaces the dotted blank in a template's text by the office's name, which has its own "Xã" or "Phường".
func withOffice(text, office string, day time.Time) string {
	m := officeDots.FindStringSubmatchIndex(text)
	if m == nil {
		return office
	}
	before, word := text[:m[0]], text[m[2]:m[3]]
	if word == strings.ToUpper(word) {
		office = strings.ToUpper(office)
	}
	if strings.HasPrefix(Plain(word), "don vi") {
		before += word + ":"
	} else if !communeTitle.MatchString(Plain(office)) {
		before = ""
	}
	return strings.TrimSpace(before + " " + office + dayDots.ReplaceAllString(text[m[1]:], "$1 "+day.Format(DayLayout)))
}
