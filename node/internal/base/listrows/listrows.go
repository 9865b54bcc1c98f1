// Package listrows decides what the rows of a list are, for every importer: data, or a heading, a section, a total or
// a note around the data.
//
// Package imports finds a sheet's header, and gives each row below it to a [Classifier], in order. The classifier also
// compares the file's totals with its rows, and says in a [Summary] which rows were no data. [Row.Absence] is what a
// sheet's name, a title or a section says about the people below it.
package listrows

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/node/sheet"
)

// Kind is what a row is.
type Kind int

// The kinds of row. Those from Heading on are the frame around the data.
const (
	Data    Kind = iota
	Struck       // most of it is struck through
	Shifted      // of delimited text, with more or fewer values than there are headings
	Heading      // the headings again, the legend below them, or a ruled line
	Section      // it heads the rows below it
	Remark       // a lone phrase, which may head the rows below it too
	Total
	Foot // a note or a signature below the list
)

// IsFrame reports whether a row of this kind is no entry of the list.
func (k Kind) IsFrame() bool { return k >= Heading }

// Row is a row with its kind.
type Row struct {
	sheet.Row
	Kind Kind
	// Context has those of the sheet's name, the title and the sections that tell of an [Absence].
	Context []string
	// IsLettered is set if it is numbered by a Roman numeral or a letter, as groups are.
	IsLettered bool
}

// Header describes the list's headings.
type Header struct {
	Sheet    string
	Above    []string    // the texts above the headings, such as the title
	Number   int         // of its last row; 0 if the list has none
	Rows     []sheet.Row // which a printed page may repeat
	Headings []string    // by column
	First    int         // the first column that has a heading, or -1
	Serial   int         // the column that counts the rows, or -1
	// FirstIsEnough means that a row with only its first column is an entry, as in a register of names.
	FirstIsEnough bool
	// Fits, unless nil, reports whether a row has as many values as there are headings.
	Fits func(sheet.Row) bool
	// Basic selects the first release's rules, by which rows that it imported are found again.
	Basic bool
}

// Classifier tells a list's data from its frame. It must be given all rows in order, and no blank one.
type Classifier struct {
	Header
	atFoot   bool      // a total or a signature has come, and no data since
	above    sheet.Row // the last row of data
	sections []section // the open ones, the outermost first
	context  []string
	totals   totals
	frame    rowNumbers
}

// New returns a Classifier for the rows below a header.
func New(h Header) *Classifier {
	c := &Classifier{Header: h, totals: totals{serial: h.Serial}}
	c.renewContext()
	return c
}

// These patterns match text with its accents, because Tống and Công are names.
var (
	signLine = regexp.MustCompile(`(?i)^(?:người lập|nơi nhận|ghi chú:|tm\.|kt\.|\(ký|danh sách (?:này|trên|gồm|có)|` +
		`(?:phó )?chủ tịch$|[^,]{0,40}, ngày[\s\d.…]+tháng[\s\d.…]+năm[\s\d.…]*$)`)
	unit = regexp.MustCompile(`(?i)^(?:\(.*\)|\[.*\]|(?:nghìn |ngàn |triệu |t[ỷỉ] |1[.,]?000 ?)?` +
		`(?:đồng|vn[dđ]|đ)|dd/mm/y+|mm/dd/y+|bản|trang|người|hộ|ngày|ha|k?m[23²³]?|kg|tấn|[-–%])$`)
	filler = regexp.MustCompile(`^[-–—_.…=]+$`)
	roman  = regexp.MustCompile(`^[IVX]+\.?$`)
	letter = regexp.MustCompile(`^[A-H]\.?$`)
)

// IsUnit reports whether a text is one that forms write below a heading, such as "(đồng)" or "dd/mm/yyyy".
func IsUnit(text string) bool { return unit.MatchString(text) }

// Classify returns the next row with its kind.
func (c *Classifier) Classify(row sheet.Row) Row {
	kind := c.kindOf(row)
	switch {
	case kind == Data:
		c.totals.add(row)
		c.above = row
		if c.headsAPlace(row) {
			c.beginSection(row)
		}
	case kind == Total:
		c.totals.compare(row, c.Headings, c.sections)
	case kind == Section, kind == Remark:
		c.beginSection(row)
	}
	if kind.IsFrame() {
		c.frame.add(row.Number)
	}
	serial := row.At(max(c.Serial, 0)).Text
	isLettered := c.Serial >= 0 && len(serial) < 6 && (roman.MatchString(serial) || letter.MatchString(serial))
	return Row{Row: row, Kind: kind, Context: c.context, IsLettered: isLettered}
}

func (c *Classifier) kindOf(row sheet.Row) Kind {
	texts := row.Filled()
	few, first := len(texts) <= 3 && len(texts) < len(c.Headings), clean(texts[0])
	switch {
	case isGrandTotal(first, texts[1:]):
		c.atFoot = true
		return Total
	case few && signLine.MatchString(first):
		c.atFoot = true
		return Foot
	case partTotal.MatchString(first) && len(texts) > 1 && every(texts[1:], amount.MatchString),
		!c.Basic && c.isSubtotal(row):
		return Total
	case !c.Basic && c.isSection(row):
		return Section
	case few && c.atFoot && !slices.ContainsFunc(texts, hasDigit):
		return Foot
	case few && roman.MatchString(first):
		return Section
	case c.repeatsHeader(row), every(texts, filler.MatchString), row.Number <= c.Number+2 && explainsColumns(texts):
		return Heading
	}
	c.atFoot = false
	switch {
	case c.isRemark(row, texts):
		return Remark
	case isStruck(row):
		return Struck
	case c.Fits != nil && !c.Fits(row):
		return Shifted
	}
	return Data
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

// repeatsHeader reports whether a row repeats the headings, as on a new printed page or in a two-row merged header.
func (c *Classifier) repeatsHeader(row sheet.Row) bool {
	return slices.ContainsFunc(c.Rows, func(header sheet.Row) bool {
		same := 0
		for i, cell := range row.Cells {
			if cell.Text != "" && cell.Text == header.At(i).Text {
				same++
			}
		}
		return same > 1 && 3*same >= len(row.Filled())
	})
}

// explainsColumns reports whether texts are the legend that forms have below their headings: A, B, 1, 2, or (đồng).
func explainsColumns(texts []string) bool {
	if every(texts, IsUnit) {
		return true
	}
	column, number := 0, 1
	for _, text := range texts {
		switch strings.Trim(text, "()-") { // Excel reads (1) as -1.
		case sheet.Letter(column):
			column++
		case strconv.Itoa(number):
			number++
		default:
			return false
		}
	}
	return len(texts) > 2
}

// label returns a row's only cell with words of its own. Amounts, a section's mark and the values that were filled
// down from the row above don't count. column is -1 if there is none, and ok is false if there are several.
func (c *Classifier) label(row sheet.Row) (column int, ok bool) {
	column = -1
	for i, cell := range row.Cells {
		switch {
		case cell.Text == "", cell.Repeated, cell.Text == c.above.At(i).Text:
		case cell.Kind == sheet.Number, amount.MatchString(cell.Text) && !markedText.MatchString(cell.Text):
		case i == c.Serial && len(cell.Text) < 6 && (roman.MatchString(cell.Text) || letter.MatchString(cell.Text)):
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
