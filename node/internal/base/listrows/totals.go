package listrows

import (
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/sheet"
)

// These patterns match text with its accents, because Tống and Công are names.
var (
	totalLine = regexp.MustCompile(`(?i)^(?:(?:tổng|cộng|tong|(?:grand |sub)?totals?|sum)\s*(?:[:(\d]|$)|` +
		`(?:tổng cộng|tổng số|tong cong|tong so)(?:[\s:]|$))`)
	partTotal = regexp.MustCompile(`(?i)^(?:toàn (?:xã|phường|đặc khu)$|` +
		`(?:tổng|cộng) (?:toàn|chung|trang|ngày|tuần|tháng|quý|năm)(?:[\s:]|$))`)
	// namedTotal is a total whatever its numbers are. maybeTotal also matches "Tổng hợp" and "Cộng đồng".
	namedTotal = regexp.MustCompile(`(?i)^(?:(?:tổng cộng|tiểu cộng|tổng|cộng)\s*(?:[:(]|$|` +
		` (?:xã|phường|thôn|xóm|bản|ấp|buôn|tổ|khu|tỉnh|nhóm|mục|phần|đợt|[IVX]+|[A-H]|\d+)(?:[\s:.+]|$)))`)
	maybeTotal = regexp.MustCompile(`(?i)^(?:tổng|cộng|tiểu cộng)(?:[\s:]|$)| (?:total|tổng)$`)
	amount     = regexp.MustCompile(`^(?:[-xX]|[=#].*|-?[\d.,]+[^/-]{0,12})$`)
)

func isGrandTotal(first string, others []string) bool {
	return strings.EqualFold(strings.TrimRight(first, ": "), "tổng cộng") ||
		totalLine.MatchString(first) && every(others, amount.MatchString)
}

// isSubtotal reports whether a row adds up those above it. Its label may stand in any column, beside values that were
// filled down. A label that could be an entry's, or none, needs a missing serial or the right sum as well.
func (c *Classifier) isSubtotal(row sheet.Row) bool {
	column, ok := c.label(row)
	if !ok {
		return false
	}
	lacksSerial := c.Serial >= 0 && (row.At(c.Serial).Text == "" || column == c.Serial)
	if column < 0 {
		lacksText := func(i int) bool { _, isNumber := numberIn(c.above.At(i)); return !isNumber && row.At(i).Text == "" }
		return (lacksSerial || c.Serial < 0) && c.totals.addsUp(row, c.sections) && slices.ContainsFunc(c.filled(), lacksText)
	}
	switch text := clean(row.At(column).Text); {
	case namedTotal.MatchString(text), totalLine.MatchString(text) && lacksSerial:
		return true
	case !maybeTotal.MatchString(text):
		return false
	}
	return nameHeading.MatchString(schema.Fold(c.headingAt(column))) || c.totals.addsUp(row, c.sections) ||
		lacksSerial && c.above.At(c.Serial).Text != "" && len(row.Filled()) > 1
}

// filled returns the columns in which the last row of data has a value.
func (c *Classifier) filled() (columns []int) {
	for i, cell := range c.above.Cells {
		if cell.Text != "" {
			columns = append(columns, i)
		}
	}
	return columns
}

var (
	grouped  = regexp.MustCompile(`^-?\d{1,3}(?:\.\d{3})+$|^-?\d{1,3}(?:[, ]\d{3})+$`)
	currency = regexp.MustCompile(`(?i) ?(?:đ|đồng|vn[dđ])$`)
	ungroup  = strings.NewReplacer(".", "", ",", "", " ", "")
)

// numberIn reads a cell as a number. In a text, three digits after a point or a comma are thousands.
func numberIn(c sheet.Cell) (float64, bool) {
	text := c.Text
	if text == "" || len(text) > 30 || c.Kind > sheet.Number || text[0] != '-' && (text[0] < '0' || text[0] > '9') {
		return 0, false
	}
	if c.Kind == sheet.Text && strings.Trim(text, "0123456789") != "" {
		if text = currency.ReplaceAllString(text, ""); grouped.MatchString(text) {
			text = ungroup.Replace(text)
		}
	}
	n, err := strconv.ParseFloat(strings.Replace(text, ",", ".", 1), 64)
	return n, err == nil && !math.IsInf(n, 0)
}

// tally has the running sums of a list's columns, and in its first place the number of rows.
type tally []columnTally

type columnTally struct {
	sum, largest    float64
	numbers, filled int
}

func (t tally) at(i int) columnTally {
	if i < len(t) {
		return t[i]
	}
	return columnTally{}
}

// since returns what a column has had since an earlier tally. Column -1 counts the rows.
func (t tally) since(earlier tally, column int) columnTally {
	now, then := t.at(column+1), earlier.at(column+1)
	return columnTally{now.sum - then.sum, now.largest, now.numbers - then.numbers, now.filled - then.filled}
}

// totals compares a list's totals with its rows.
type totals struct {
	serial           int // the column that counts the rows; its numbers add up to nothing
	all, atLastTotal tally
	leading          []sheet.Row // totals above all data, which wait for the list's end
	agreeing         rowNumbers
	differences      []node.Text
}

// maxDifferences is how many differing totals are named. One wrong row makes each later total differ.
const maxDifferences = 5

func (t *totals) add(row sheet.Row) {
	t.all = append(t.all, make(tally, max(0, len(row.Cells)+1-len(t.all)))...)
	t.all[0].filled++
	for i, cell := range row.Cells {
		if column := &t.all[i+1]; cell.Text != "" && !cell.Repeated {
			column.filled++
			if n, ok := numberIn(cell); ok && i != t.serial {
				column.sum, column.largest, column.numbers = column.sum+n, max(column.largest, n), column.numbers+1
			}
		}
	}
}

// beginnings returns the tallies from which a total may count: the last total, each open section, and the list's start.
func (t *totals) beginnings(sections []section) []tally {
	all := []tally{t.atLastTotal, nil}
	for _, s := range sections {
		all = append(all, s.before)
	}
	return all
}

// addsUp reports whether one of a row's numbers is the sum of several rows above it.
func (t *totals) addsUp(row sheet.Row, sections []section) bool {
	for i, cell := range row.Cells {
		if n, ok := numberIn(cell); ok && n != 0 {
			for _, from := range t.beginnings(sections) {
				if ours := t.all.since(from, i); ours.numbers > 1 && agrees(n, ours.sum) {
					return true
				}
			}
		}
	}
	return false
}

// agrees allows for a total that is shown with two decimals.
func agrees(theirs, ours float64) bool { return math.Abs(theirs-ours) < 0.006 }

// noSum matches the folded heading of a column whose total is a rate or a mean.
var noSum = regexp.MustCompile(`%|\b(?:t[yi] le|binh quan|trung binh|he so|don gia|muc|nang suat|tuoi)\b`)

// compare notes whether a total agrees with the rows. It may be a column's sum, or count its cells or the rows.
func (t *totals) compare(row sheet.Row, headings []string, sections []section) {
	if len(t.all) == 0 {
		t.leading = append(t.leading[:min(len(t.leading), maxDifferences)], row)
		return
	}
	compared, differs := false, false
	for i, cell := range row.Cells[:min(len(row.Cells), len(headings))] {
		theirs, ok := numberIn(cell)
		if !ok || t.all.since(nil, i).numbers == 0 {
			continue
		}
		ours, matches := t.all.since(nil, i).sum, false
		for _, from := range t.beginnings(sections) {
			part := t.all.since(from, i)
			counts := theirs == float64(part.filled) || theirs == float64(t.all.since(from, -1).filled)
			if matches = matches || agrees(theirs, part.sum) || counts; math.Abs(part.sum-theirs) < math.Abs(ours-theirs) &&
				part.numbers > 0 {
				ours = part.sum
			}
		}
		if !matches && noSum.MatchString(schema.Fold(headings[i])) && theirs <= t.all.at(i+1).largest {
			continue
		}
		if compared, differs = true, differs || !matches; !matches && len(t.differences) < maxDifferences {
			t.differences = append(t.differences, node.Textf(
				"dòng %d ghi tổng của cột %s là %s, nhưng các dòng dữ liệu cộng lại được %s",
				"row %d gives the total of column %s as %s, but the rows of data add up to %s",
				row.Number, headings[i], showNumber(theirs), showNumber(ours)))
		}
	}
	if t.atLastTotal = slices.Clone(t.all); compared && !differs {
		t.agreeing.add(row.Number)
	}
}

// showNumber writes a number with groups of thousands, as each language does.
func showNumber(n float64) node.Text {
	whole, fraction, _ := strings.Cut(strconv.FormatFloat(math.Round(n*1e4)/1e4, 'f', -1, 64), ".")
	for i := len(whole) - 3; i > 0 && whole[i-1] != '-'; i -= 3 {
		whole = whole[:i] + "," + whole[i:]
	}
	en := strings.TrimSuffix(whole+"."+fraction, ".")
	return node.Text{VI: strings.NewReplacer(",", ".", ".", ",").Replace(en), EN: en}
}
