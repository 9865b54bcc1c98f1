// Package listrows decides what the rows of a list are, for every importer: data, or a heading, a section, a total or
// a note around the data.
//
// Package imports finds a sheet's header, and gives the rows below it to a [Classifier] twice. In the first pass their
// words and layout propose what they are. Then the list's own arithmetic decides, and a person's [Choices] overrule
// both. A [File] compares the totals with what the importer will store, and shows how each sheet and row was read.
// DESIGN.md has the rules.
//
// [Row.Context] is what a sheet's name, a title or a section says about the people below it, and [Mentioned] reads a
// row's own notes alike.
package listrows

import (
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/text/numbers"
)

// Kind is what a row is.
type Kind uint8

// The kinds of row. Those from Heading on are the frame around the data.
const (
	Data    Kind = iota
	Struck       // most of it is struck through
	Shifted      // its values aren't under the headings: it has too many or too few, or belongs to another table
	Heading      // the headings again, the legend below them, or a ruled line
	Section      // it heads the rows below it
	Remark       // a lone phrase, which may head the rows below it too
	Total
	Foot // a note or a signature below the list
	Left // it would be an entry, but a person has left it out
)

// IsFrame reports whether a row of this kind is no entry of the list.
func (k Kind) IsFrame() bool { return k >= Heading }

// Row is a row with its kind.
type Row struct {
	sheet.Row
	Kind    Kind
	Context Context
	// Under has the texts above the headings, and the headings of the row's sections.
	Under []string
	// Groups has the headings of the groups that the row stands in, the outermost first.
	Groups []string
	// IsLettered is set if it is numbered by a Roman numeral or a letter, as groups are.
	IsLettered bool
	// IsChosen is set if a person has taken it or left it. An importer's own guesses then don't apply.
	IsChosen bool
	// IsDropped is set if only the list's structure shows that it is no entry. An earlier import may have stored it.
	IsDropped bool
}

// Header describes the list's headings.
type Header struct {
	Sheet    string
	Above    []sheet.Row // the rows above the headings, such as the title
	Number   int         // of its last row; 0 if the list has none
	Rows     []sheet.Row // which a printed page may repeat
	Sample   []sheet.Row // the first rows below it, which show how numbers are written
	Headings []string    // by column
	First    int         // the first column that has a heading, or -1
	Serial   int         // the column that counts the rows, or -1
	// FirstIsEnough means that a row with only its first column is an entry, as in a register of names.
	FirstIsEnough bool
	// Fits, unless nil, reports whether a row has as many values as there are headings.
	Fits func(sheet.Row) bool
	// Basic selects the first release's rules, by which rows that it imported are found again.
	Basic bool
	// Choice is what a person has said about the sheet.
	Choice SheetChoice
	// Key has the columns that identify a record, if there are any.
	Key []int
	// IsUnattended means that nobody can answer a question before the rows are stored.
	IsUnattended bool
}

// Classifier tells a list's data from its frame. It must be given all rows in order, and no blank one.
type Classifier struct {
	Header
	nameColumns, birthColumns, identityColumns []int

	chosen       map[int]bool // whether a person has taken a row or left it
	lines        []line
	notations    []numbers.Column
	ticked       columnSet
	otherHeaders rowNumbers // those of further tables
	questions    []question // the importer's own

	isSettled   bool
	isTooLong   bool // no lines are kept, so each pass goes by words and layout
	isUnchecked bool // sums may have been missed
	pass
}

// maxLines bounds the memory of the arithmetic.
const maxLines = 50_000

// pass is the state of one reading of the rows.
type pass struct {
	entries  int       // so far
	above    sheet.Row // the last row of data
	previous int       // the number of the last row
	atFoot   bool      // a total or a signature has come, and no data since
	signers  int       // how many cells the signatures at the foot have

	top      Context   // what the sheet's name and the titles say
	titles   []string  // the texts above the headings
	sections []section // the open ones, the outermost first
	context  Context   // for the next row
	under    []string  // likewise
	groups   groups

	isUnderOtherHeadings, isInOtherUnit bool
	// The rows that are no data, and of those the notes that mention an absence.
	frame, telling rowNumbers
	shown          shown
}

// New returns a Classifier for the rows below a header.
func New(h Header) *Classifier {
	c := &Classifier{Header: h, nameColumns: nameColumns(h.Headings), chosen: map[int]bool{}}
	c.notations = make([]numbers.Column, len(h.Headings))
	for i, heading := range h.Headings {
		for _, row := range h.Sample {
			if cell := row.At(i); cell.Kind == sheet.Text {
				c.notations[i].Observe(cell.Text)
			}
		}
		if birthHeading.MatchString(heading) {
			c.birthColumns = append(c.birthColumns, i)
		} else if identityHeading.MatchString(heading) {
			c.identityColumns = append(c.identityColumns, i)
		}
	}
	for i, row := range slices.Concat(h.Choice.TakeRows, h.Choice.LeaveRows) {
		c.chosen[row] = i < len(h.Choice.TakeRows)
	}
	c.beginAtTheTop()
	return c
}

// Rewind ends a pass over the rows. After the first, it finds the list's structure, and the kinds are final.
func (c *Classifier) Rewind() {
	if c.isTooLong {
		c.otherHeaders = rowNumbers{}
	} else if !c.isSettled && !c.Basic {
		o := newOutline(c.lines, len(c.Headings))
		o.isUnattended = c.IsUnattended
		o.settle()
		c.isUnchecked = o.steps < 0
	}
	c.isSettled = true
	c.beginAtTheTop()
}

// ClassifyAll makes both passes over rows that are in memory.
func (c *Classifier) ClassifyAll(rows []sheet.Row) (all []Row) {
	for _, row := range rows {
		c.Classify(row, false)
	}
	c.Rewind()
	for _, row := range rows {
		all = append(all, c.Classify(row, false))
	}
	return all
}

// These patterns match text with its accents, because Tống and Công are names.
var (
	signLine = lazyregexp.New(`(?i)^(?:người lập|nơi nhận|ghi chú:|tm\.|kt\.|\(ký|danh sách (?:này|trên|gồm|có)|` +
		`(?:phó )?chủ tịch$|[^,]{0,40}, ngày[\s\d.…]+tháng[\s\d.…]+năm[\s\d.…]*$)`)
	signer = lazyregexp.New(`(?i)^(?:người (?:lập|tổng hợp|kiểm tra|chi|duyệt|báo cáo)|lập biểu|kế toán|thủ quỹ|` +
		`thủ trưởng|trưởng (?:thôn|xóm|bản|ấp|phòng|công an)|tổ trưởng|(?:phó )?(?:chủ tịch|giám đốc)|xác nhận của|` +
		`cán bộ (?:lập|chi trả|phụ trách)|phụ trách|tm\.|t/m|kt\.|\(?ký[ ,]|\(đã ký)`)
	footnote = lazyregexp.New(`(?i)^[*(\s]*(?:(?:ghi chú|lưu ý|chú thích|trong đó)\s*(?::|$)|ấn định|` +
		`(?:tổng )?(?:số tiền |viết |ghi |\()*bằng chữ|ngày[\s\d.…]+tháng[\s\d.…]+năm[\s\d.…]*$)`)
	filler = lazyregexp.New(`^[-–—_.…=]+$`)
	roman  = lazyregexp.New(`^[IVX]+\.?$`)
	letter = lazyregexp.New(`^[A-H]\.?$`)
)

// Classify returns the next row with its kind, which is only a proposal in the first pass. isRecord says that the row
// was exported from a register, and so is no group or total.
func (c *Classifier) Classify(row sheet.Row, isRecord bool) Row {
	texts := row.Filled()
	l := c.lineAt(row.Number)
	if l == nil {
		l = c.propose(row, texts, isRecord)
	}
	kind := l.outcome()
	isNote := kind == Foot
	if c.isSettled && c.headsGroup(l, texts) {
		c.groups.begin(row, c.entries)
	} else if kind == Data || kind == Left {
		c.groups.enter(row)
	}
	switch kind {
	case Data, Left:
		c.entries++
		if len(texts) == 1 && len(c.Headings) > 2 && !c.FirstIsEnough {
			c.noteLoneCell(row)
		}
		c.above = row
	case Foot:
		if len(texts) == 1 {
			c.noteFootLine(clean(texts[0]))
		}
	case Section, Remark:
		isNote = !c.beginSection(row)
	}
	if c.previous = row.Number; l.kind.IsFrame() {
		c.frame.add(row.Number)
	}
	tells := func(text string) bool { return Mentioned(text)&(Died|Moved|Stopped) != 0 }
	if isNote && slices.ContainsFunc(texts, tells) {
		c.telling.add(row.Number)
	}
	classified := Row{
		Row: row, Kind: kind, Context: c.context, Under: c.under, IsLettered: c.isLettered(row), IsChosen: l.isChosen,
		IsDropped: l.proposed == Data && l.kind.IsFrame(), Groups: c.groups.headings,
	}
	if c.isSettled {
		c.shown.add(classified, c.Choice.ShowFrom, l.doubt != noDoubt)
	}
	return classified
}

// propose returns a row's line with the kind that its words, its layout or a person give it, and keeps the line.
func (c *Classifier) propose(row sheet.Row, texts []string, isRecord bool) *line {
	kind := c.kindOf(row, texts)
	isTaken, isChosen := c.chosen[row.Number]
	if isTaken || isRecord && kind.IsFrame() {
		kind, c.atFoot, c.signers = Data, false, 0
	}
	l := c.lineOf(row, kind)
	l.isEntry, l.isChosen, l.isLeft = l.isEntry || isTaken || isRecord, isChosen, isChosen && !isTaken
	l.isOmitted = l.isLeft || kind == Struck || kind == Shifted
	isAbove := c.Number == 0 && len(c.Sample) > 0 && row.Number < c.Sample[0].Number && len(texts) == 1
	if isAbove && kind == Data && !isChosen && !isRecord && !c.Basic {
		l.kind, l.doubt = Remark, isLeftInDoubt // the title of a list without headings
	}
	if len(c.lines) == maxLines {
		c.lines, c.isTooLong = nil, true
	}
	if c.isTooLong || c.isSettled {
		c.isUnchecked = c.isUnchecked || l.stated != nil || len(l.amounts) > 0 && (kind.IsFrame() || l.mayBeFrame())
		return new(l)
	}
	c.lines = append(c.lines, l)
	return &c.lines[len(c.lines)-1]
}

// outcome returns a line's kind for an importer. To the arithmetic, a row that was left out is still an entry.
func (l *line) outcome() Kind {
	if l.isLeft && !l.kind.IsFrame() {
		return Left
	}
	return l.kind
}

func (c *Classifier) isLettered(row sheet.Row) bool {
	serial := row.At(max(c.Serial, 0)).Text
	return c.Serial >= 0 && len(serial) < 6 && (roman.MatchString(serial) || letter.MatchString(serial))
}

func (c *Classifier) kindOf(row sheet.Row, texts []string) Kind {
	few, first := len(texts) <= 3 && len(texts) < len(c.Headings), clean(texts[0])
	switch {
	case isGrandTotal(first, texts[1:]) && (c.Basic || strings.Contains(first, " ") || !c.hasOwnBirth(row)):
		c.atFoot = true
		return Total
	case few && signLine.MatchString(first), !c.Basic && c.isSignature(row, texts):
		c.atFoot, c.signers = true, max(c.signers, len(texts))
		return Foot
	case partTotal.MatchString(first) && len(texts) > 1 && every(texts[1:], amount.MatchString):
		return Total
	case !c.Basic && len(texts) == 1 && c.entries > 0 && unitLine.MatchString(first):
		c.noteUnitLine(row)
		return Heading
	case !c.Basic && c.isSection(row):
		c.atFoot, c.signers = false, 0
		return Section
	case c.atFoot && !c.beginsTable(texts) && c.goesOnAtFoot(texts, few):
		return Foot
	case few && roman.MatchString(first) && (c.Basic || c.birthIn(row) == ""):
		return Section
	case c.repeatsHeader(row, texts), c.beginsTable(texts):
		if c.noteHeader(row); !c.Basic {
			c.atFoot, c.signers = false, 0
		}
		return Heading
	case every(texts, filler.MatchString), row.Number <= c.Number+2 && explainsColumns(texts),
		!c.Basic && c.entries == 0 && numbersColumns(texts),
		!c.Basic && c.above.Number < c.previous && !every(texts, IsUnit) && explainsColumns(texts):
		return Heading
	}
	c.atFoot, c.signers = false, 0
	switch {
	case c.isRemark(row, texts):
		return Remark
	case isStruck(row):
		return Struck
	case c.isUnderOtherHeadings, c.isInOtherUnit, c.Fits != nil && !c.Fits(row):
		return Shifted
	}
	return Data
}

// isSignature reports whether a row begins the foot, with a note or the titles of those who sign. One title alone may
// also be a post that heads a section, so it needs an empty row above it, or a place right of the names.
func (c *Classifier) isSignature(row sheet.Row, texts []string) bool {
	switch {
	case c.entries == 0 || len(texts) > 5:
		return false
	case footnote.MatchString(clean(texts[0])):
		return len(texts) < len(c.Headings)
	}
	return every(texts, func(text string) bool { return signer.MatchString(clean(text)) }) &&
		(len(texts) > 1 || row.Number > c.previous+1 || row.At(0).Text == "" && row.At(1).Text == "")
}

// goesOnAtFoot reports whether a row after a total or a signature is a signer's name or a further note.
func (c *Classifier) goesOnAtFoot(texts []string, few bool) bool {
	if !c.Basic && len(texts) == 1 &&
		(markedText.MatchString(texts[0]) && c.signers == 0 || title.MatchString(texts[0])) {
		return false // It heads the next part.
	}
	if !slices.ContainsFunc(texts, hasDigit) {
		return few && (c.Basic || c.signers > 0 || !roman.MatchString(texts[0])) || !c.Basic && len(texts) <= c.signers
	}
	return !c.Basic && c.signers > 0 && len(texts) == 1 && len(c.Headings) > 2
}

var (
	birthHeading    = lazyregexp.New(`(?i)(?:ngày|năm) sinh`)
	identityHeading = lazyregexp.New(`(?i)cccd|cmnd|căn cước|định danh`)
	birth           = lazyregexp.New(`(?:19|20)\d\d|\d[/.-]\d\d?[/.-]\d\d`)
)

// birthIn returns a row's date or year of birth, or "". A total or a section has none of its own.
func (c *Classifier) birthIn(row sheet.Row) string {
	for _, i := range c.birthColumns {
		if text := row.At(i).Text; birth.MatchString(text) {
			return text
		}
	}
	return ""
}

// isRemark reports whether a row is a subheading or a footnote: a lone serial number, a lone phrase in the first column
// of a wider list, or a cell that is merged across most columns.
func (c *Classifier) isRemark(row sheet.Row, texts []string) bool {
	spansList := func(cell sheet.Cell) bool { return cell.Across > 1 && 2*int(cell.Across) >= len(c.Headings) }
	if !c.Basic && len(texts) <= 2 && slices.ContainsFunc(row.Cells, spansList) {
		return true
	}
	if len(c.Headings) < 3 || c.First < 0 || c.FirstIsEnough || len(texts) > 1 || row.At(c.First).Text == "" {
		return false
	}
	isWord := func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }
	return c.First == c.Serial || strings.Contains(texts[0], " ") || !strings.ContainsFunc(texts[0], isWord)
}

func isStruck(row sheet.Row) bool {
	struck, all := 0, 0
	for _, cell := range row.Cells {
		if cell.Text != "" && !cell.Repeated {
			if all++; cell.Struck == sheet.WhollyStruck {
				struck++
			}
		}
	}
	return 2*struck > all
}

// label returns a row's only cell with words of its own. Amounts, a section's mark and the values that were filled
// down from the row above don't count. column is -1 if there is none, and ok is false if there are several.
func (c *Classifier) label(row sheet.Row) (column int, ok bool) {
	column = -1
	for i, cell := range row.Cells {
		switch {
		case cell.Text == "", cell.Repeated, cell.Text == c.above.At(i).Text && !c.isNameColumn(i):
		case cell.Kind == sheet.Number, amount.MatchString(cell.Text) && !markedText.MatchString(cell.Text):
		case i == c.Serial && c.isLettered(row):
		case column >= 0 && strings.HasSuffix(row.At(column).Text, " "+cell.Text): // Xã Cô Ba, and then Cô Ba
		case column >= 0 || cell.Kind == sheet.Date:
			return -1, false
		default:
			column = i
		}
	}
	return column, true
}

func clean(text string) string { return norm.NFC.String(strings.Join(strings.Fields(text), " ")) }

func hasDigit(s string) bool { return strings.ContainsFunc(s, unicode.IsDigit) }

func every(texts []string, is func(string) bool) bool {
	return !slices.ContainsFunc(texts, func(s string) bool { return !is(s) })
}
