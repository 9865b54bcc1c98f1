package listrows

import (
	"regexp"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/sheet"
)

// section is a part of a list with a heading of its own.
type section struct {
	level   string // how its heading is numbered
	heading string
	before  tally // of all rows above it
}

// maxHeading is how many bytes a section's heading or a title may have. A longer text is a remark.
const maxHeading = 400

var (
	markedText  = regexp.MustCompile(`^(?:([IVX]+)|([A-H])|(\d\d?))(?:[./)]\s*|\s+[-–]\s+)\pL`)
	place       = regexp.MustCompile(`(?i)^(?:xã|phường|đặc khu|thôn|xóm|bản|ấp|buôn|tổ dân phố|khu phố) \S`)
	nameHeading = regexp.MustCompile(`^(?:ho (?:va )?ten|chu ho$)`)
)

// headingOf returns the text of a section's row without its number, and how it is numbered.
func (c *Classifier) headingOf(row sheet.Row) (heading, level string) {
	column, ok := c.label(row)
	if !ok || column < 0 {
		return "", ""
	}
	heading = clean(row.At(column).Text)
	marked := heading
	if column > 0 && row.At(0).Text != "" {
		marked = strings.TrimSuffix(row.At(0).Text, ".") + ". " + heading
	}
	if m := markedText.FindStringSubmatch(marked); m != nil {
		level = []string{"roman", "letter", "number"}[slices.IndexFunc(m[1:], func(s string) bool { return s != "" })]
	}
	if m := markedText.FindStringSubmatchIndex(heading); m != nil {
		heading = strings.TrimLeft(heading[max(m[3], m[5], m[7]):], "./) -–")
	}
	return heading, level
}

// isSection reports whether a row heads those below it, although it has numbers or stands in a column of data: it
// says that they have died or left, or it has a place in the column of names.
func (c *Classifier) isSection(row sheet.Row) bool {
	column, ok := c.label(row)
	if !ok || column < 0 {
		return false
	}
	heading, level := c.headingOf(row)
	if nameHeading.MatchString(schema.Fold(c.headingAt(column))) && place.MatchString(heading) {
		return level != "number" || len(row.Filled()) <= 2
	}
	isAlone := len(row.Filled()) == 1 && len(c.Headings) > 2 || level == "roman" || level == "letter"
	return isAlone && !c.FirstIsEnough && AbsenceIn(heading) != Present && (level != "" || column <= c.First+1)
}

func (c *Classifier) headingAt(column int) string {
	if column < len(c.Headings) {
		return c.Headings[column]
	}
	return ""
}

// headsAPlace reports whether a row that may be data names only a place, and so ends the section before it.
func (c *Classifier) headsAPlace(row sheet.Row) bool {
	if len(c.sections) == 0 {
		return false
	}
	texts := row.Filled()
	return len(texts) == 1 && (place.MatchString(clean(texts[0])) || markedText.MatchString(texts[0]))
}

// beginSection closes the section that is numbered like this one, with those inside it.
func (c *Classifier) beginSection(row sheet.Row) {
	heading, level := c.headingOf(row)
	if heading == "" || len(heading) > maxHeading {
		return
	}
	if i := slices.IndexFunc(c.sections, func(s section) bool { return s.level == level }); i >= 0 {
		c.sections = c.sections[:i]
	}
	c.sections = append(c.sections, section{level, heading, slices.Clone(c.totals.all)})
	c.renewContext()
}

func (c *Classifier) renewContext() {
	c.context = nil
	for _, text := range append([]string{c.Sheet}, c.Above...) {
		if text != "" && len(text) <= maxHeading && AbsenceIn(text) != Present {
			c.context = append(c.context, clean(text))
		}
	}
	for _, s := range c.sections {
		if AbsenceIn(s.heading) != Present {
			c.context = append(c.context, s.heading)
		}
	}
}

// Absence is why the entries of a list may no longer belong to it.
type Absence int

// The absences.
const (
	Present Absence = iota
	Died
	Left // moved away, retired, or no longer paid
	Void
	Unclear // the text names several of those
)

// These patterns match folded words. A heading counts if it has nothing else but the words for a list, its people, its
// place and its period. So "Thân nhân người đã chết" and "Không gồm người đã chuyển đi" don't.
const (
	diedWords = `(?:da |bi )?(?:chet|qua doi|tu tran|tu vong)|da (?:mat|khai tu|bao tu)|nguoi mat`
	leftWords = `(?:da )?(?:chuyen (?:di|khau|cong tac|noi khac)(?: noi khac)?|cat khau|xoa (?:dang ky )?thuong tru|` +
		`di khoi dia phuong|nghi (?:huu|viec|cong tac|che do)|ve huu|thoi (?:viec|huong|giu chuc vu)|` +
		`(?:cat|dung|ngung|tam dung) (?:huong|tro cap|chi tra|che do)|cat giam|mien nhiem)`
	voidWords = `(?:da |bi )?(?:huy(?: bo)?|thu hoi)|da xoa`
	listWords = `danh sach|ds|bang|tong hop|theo doi|bao cao|so|cac|nhung|nhan khau|nguoi|cong dan|doi tuong|ho|` +
		`truong hop|can bo|cong chuc|vien chuc|cbcc|cao tuoi|huong|tro cap|btxh|bao tro xa hoi|bao giam|giam|do|vi`
	tailWords = `(?: (?:\d.*|t\d.*|(?:nam|thang|quy|trong|tu|den|tai|cua|tren|theo|thon|xom|ban|xa|phuong) .*))?$`
)

var (
	absenceHeading = regexp.MustCompile(`^(?:(?:` + listWords + `) )*((?:` + diedWords + `|` + leftWords + `|` +
		voidWords + `)(?: (?:va |hoac )?(?:` + diedWords + `|` + leftWords + `))*)` + tailWords)
	absences = []*regexp.Regexp{
		Died: regexp.MustCompile(`\b(?:` + diedWords + `)\b`), Left: regexp.MustCompile(`\b(?:` + leftWords + `)\b`),
		Void: regexp.MustCompile(`^(?:` + voidWords + `)$`),
	}
	// Huy is a name, which folds to the word for void.
	lookalike = regexp.MustCompile(`(?i)^huy(?: |$)|hưu trí|khai tử\s*$`)
)

// AbsenceIn returns what a sheet's name, a title or a section's heading says of the entries below it.
func AbsenceIn(text string) Absence {
	text = clean(text)
	m := absenceHeading.FindStringSubmatch(strings.Join(schema.Words(text), " "))
	if m == nil || lookalike.MatchString(text) {
		return Present
	}
	found := Present
	for kind := Died; kind <= Void; kind++ {
		if absences[kind].MatchString(m[1]) {
			if found != Present {
				return Unclear
			}
			found = kind
		}
	}
	return found
}

// Absence returns what the row's sheet, title or section says of it, with that text. The nearest one counts.
func (r Row) Absence() (Absence, string) {
	if len(r.Context) == 0 {
		return Present, ""
	}
	text := r.Context[len(r.Context)-1]
	return AbsenceIn(text), text
}
