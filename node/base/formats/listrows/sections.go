package listrows

import (
	"cmp"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/text/names"
)

// section is a part of a list with a heading of its own.
type section struct {
	level   string // how its heading is numbered
	heading string
	absence Absence
	before  int // how many entries stand above it
}

// outer is the level of a section without a number, whose end the following ones don't show.
const outer = "outer"

// maxHeading is how many bytes a section's heading or a title may have. A longer text is a remark.
const maxHeading = 400

var (
	markedText  = lazyregexp.New(`^(?:([IVX]+)|([A-H])|(\d\d?))(?:[./)]\s*|\s+[-–]\s+)\pL`)
	place       = lazyregexp.New(`(?i)^(?:xã|phường|đặc khu|thôn|xóm|bản|ấp|buôn|tổ dân phố|khu phố) \S`)
	nameHeading = lazyregexp.New(`^(?:ho (?:va )?ten|chu ho$|ten (?:chu ho|doi tuong))`)
	title       = lazyregexp.New(`(?i)^(?:danh sách|danh sach|ds|bảng|sổ|báo cáo|tổng hợp) `)
	// aside matches a remark about one person, which heads no rows.
	aside = lazyregexp.New(`(?i)^(?:[*(]|(?:ông|bà|cụ|anh|chị|cháu|hộ ông|hộ bà|ghi chú|lưu ý|chú thích|trong ` +
		`đó)[\s:])`)
	// figure matches a line such as "Đã chết: 3 người" or "Số người chuyển đi 2".
	figure = lazyregexp.New(`(?i)(?::\s*|^số \D*)\d+\s*\pL*\.?$`)
)

// headingOf returns the text of a section's row without its number, and how it is numbered.
func (c *Classifier) headingOf(row sheet.Row) (heading, level string) {
	column, ok := c.label(row)
	if !ok || column < 0 {
		return "", ""
	}
	heading, level = splitMark(clean(row.At(column).Text))
	if mark := max(c.Serial, 0); column != mark && row.At(mark).Text != "" {
		_, level = splitMark(strings.TrimSuffix(row.At(mark).Text, ".") + ". " + heading)
	}
	return heading, level
}

// splitMark divides "II. Thôn Hạ" into its text and the way in which it is numbered.
func splitMark(text string) (rest, level string) {
	m := markedText.FindStringSubmatch(text)
	if m == nil {
		return text, ""
	}
	i := slices.IndexFunc(m[1:], func(s string) bool { return s != "" })
	return strings.TrimLeft(text[len(m[i+1]):], "./) -–"), []string{"roman", "letter", "number"}[i]
}

// isSection reports whether a row heads those below it, although it has numbers or stands in a column of data: it
// says that they have died or left, or it has a place in the column of names.
func (c *Classifier) isSection(row sheet.Row) bool {
	column, ok := c.label(row)
	if !ok || column < 0 {
		return false
	}
	isAlone := len(row.Filled()) == 1 && len(c.Headings) > 2
	isName := c.isNameColumn(column)
	if !isAlone && !isName && !c.isLettered(row) {
		return false
	}
	heading, level := c.headingOf(row)
	isLettered := level == "roman" || level == "letter"
	switch {
	case isName && place.MatchString(heading):
		return level != "number" || len(row.Filled()) <= 2
	case isName && c.isLettered(row) && len(row.Filled()) == 2 && len(c.Headings) > 2:
		return true
	case c.FirstIsEnough && !isName, !isAlone && !isLettered, level == "" && column > c.First+1:
		return false
	}
	a := AbsenceIn(heading)
	return a.IsPlain || a.Causes != 0 && isLettered && isName
}

func (c *Classifier) isNameColumn(column int) bool { return slices.Contains(c.nameColumns, column) }

func nameColumns(headings []string) (columns []int) {
	for i, heading := range headings {
		if nameHeading.MatchString(names.Folded(heading)) {
			columns = append(columns, i)
		}
	}
	return columns
}

// beginAtTheTop takes in the sheet's name and the texts above the headings.
func (c *Classifier) beginAtTheTop() {
	c.pass = pass{previous: c.Number, top: Context{AbsenceIn(c.Sheet)}}
	for _, row := range c.Above {
		if texts := row.Filled(); len(texts) == 1 && headsFirstGroup(texts[0]) {
			c.groups.begin(row, 0)
		}
		for _, text := range row.Filled() {
			heading, level := splitMark(clean(text))
			a := AbsenceIn(heading)
			switch {
			case aside.MatchString(heading), level == "" && figure.MatchString(heading) && !title.MatchString(heading):
			case level != "":
				c.open(section{level: level, heading: heading, absence: a})
			default:
				a.IsPlain = a.IsPlain && title.MatchString(heading) // A bare "Đã chết" may explain a colour.
				c.top, c.titles = append(c.top, a), append(c.titles, heading)
			}
		}
	}
	c.renewContext()
}

// noteLoneCell takes in a row of data that has one cell. It may be an entry, or head the rows below it.
func (c *Classifier) noteLoneCell(row sheet.Row) {
	text := clean(row.Filled()[0])
	if place.MatchString(text) || markedText.MatchString(text) {
		c.beginSection(row)
		return
	}
	for i := range c.sections { // Nobody knows whether they have ended here.
		c.sections[i].absence.IsPlain = false
	}
	if a := AbsenceIn(text); a.Causes != 0 && !aside.MatchString(text) {
		a.IsPlain = false
		c.open(section{heading: text, absence: a})
	}
	c.renewContext()
}

// noteFootLine takes in a line below a total or a signature, which may be the title of a further table.
func (c *Classifier) noteFootLine(text string) {
	if a := AbsenceIn(text); a.Causes != 0 && !aside.MatchString(text) && !figure.MatchString(text) {
		a.IsPlain = false
		c.open(section{level: outer, heading: text, absence: a})
		c.renewContext()
	}
}

// beginSection opens the section that a row heads. It reports whether the row is such a heading, and no aside.
func (c *Classifier) beginSection(row sheet.Row) bool {
	heading, level := c.headingOf(row)
	if heading == "" || len(heading) > maxHeading || aside.MatchString(heading) && level == "" {
		return false
	}
	if level == "" && title.MatchString(heading) { // Another list begins, to which the first title doesn't apply.
		c.sections = nil
		c.top, c.titles, level = c.top[:1], nil, "title"
	}
	c.open(section{level: level, heading: heading, absence: AbsenceIn(heading)})
	c.renewContext()
	return true
}

// open closes the section that is numbered like a new one, with those inside it, and opens the new one.
func (c *Classifier) open(s section) {
	if i := slices.IndexFunc(c.sections, func(other section) bool { return other.level == s.level }); i >= 0 {
		last := c.sections[len(c.sections)-1]
		c.sections = c.sections[:i]
		if c.mayEnclose(last, s) {
			last.level, last.absence.IsPlain = cmp.Or(last.level, outer), false
			isAlike := func(other section) bool { return other.level == last.level }
			c.sections = append(slices.DeleteFunc(c.sections, isAlike), last)
		}
	} else if last := len(c.sections) - 1; last >= 0 && c.entries > c.sections[last].before {
		c.sections[last].absence.IsPlain = false // It has rows of its own, so the new one may well end it.
	}
	s.before = c.entries
	c.sections = append(c.sections, s)
}

// mayEnclose reports whether a heading such as "Đã chết" may be meant for the section that follows it at once, although
// their numbers don't say so. It may also head nobody.
func (c *Classifier) mayEnclose(s, next section) bool {
	return s.absence.Causes != 0 && (s.level == "" || s.level != next.level) && !figure.MatchString(s.heading) &&
		c.entries == s.before
}

func (c *Classifier) renewContext() {
	c.context, c.under = slices.Clone(c.top), slices.Clone(c.titles)
	for _, s := range c.sections {
		c.context, c.under = append(c.context, s.absence), append(c.under, s.heading)
	}
	c.context = slices.DeleteFunc(c.context, func(a Absence) bool { return a.Causes == 0 })
}
