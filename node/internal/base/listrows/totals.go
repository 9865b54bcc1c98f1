package listrows

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/internal/base/numbers"
	"github.com/vungxa/vungxa/node/internal/base/units"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/sheet"
)

// These patterns match text with its accents, because Tống and Công are names.
var (
	totalLine = lazyregexp.New(`(?i)^(?:(?:tổng|cộng|tong|(?:grand |sub)?totals?|sum)\s*(?:[:(\d]|$)|` +
		`(?:tổng cộng|tổng số|tong cong|tong so)(?:[\s:]|$))`)
	partTotal = lazyregexp.New(`(?i)^(?:toàn (?:xã|phường|đặc khu)$|` +
		`(?:tổng|cộng) (?:toàn|chung|trang|ngày|tuần|tháng|quý|năm)(?:[\s:]|$))`)
	// namedTotal is a total whatever its numbers are. maybeTotal may also be an entry, and noTotal is one.
	namedTotal = lazyregexp.New(`(?i)^(?:tổng cộng|tiểu (?:cộng|kế)|t\. ?cộng|` +
		`tổng(?: số)?(?: tiền| kinh phí)?|cộng)` +
		`\s*(?:[:(]|$| (?:xã|phường|thôn|xóm|bản|ấp|buôn|tổ|khu|tỉnh|nhóm|mục|phần|đợt|[IVX]+|[A-H]|` +
		`\d+)(?:[\s:.+]|$))|` +
		`^(?:(?:cộng )?(?:mang sang|chuyển (?:sang )?trang)|(?:số )?trang trước|(?:tong )?cong (?:xa|thon|phuong) )|` +
		`^toàn (?:tỉnh|huyện|thôn|thành phố)$|\((?:tổng cộng|tổng|cộng)\)$`)
	maybeTotal = lazyregexp.New(`(?i)^(?:tổng|cộng|tiểu cộng|toàn (?:xã|phường|thôn))(?:[\s:]|$)|` +
		`^(?:tc|lũy kế|luỹ kế)$| total$`)
	meanLine = lazyregexp.New(`(?i)^(?:bình quân|trung bình)$`)
	noTotal  = lazyregexp.New(`(?i)^(?:tổng (?:công ty|cty|cục|đội|đài|kho|kết|vệ sinh|hợp \S+)|` +
		`cộng (?:đồng|tác|hòa|hoà)|\S+ (?:văn|thị))(?: |$)`)
	// givenName matches the words for a total that are also people's names.
	givenName = lazyregexp.New(`^(?:Tổng|Cộng)$`)
	amount    = lazyregexp.New(`^(?:[-xX]|[=#].*|-?[\d.,]+[^/-]{0,12})$`)
)

func isGrandTotal(first string, others []string) bool {
	return strings.EqualFold(strings.TrimRight(first, ": "), "tổng cộng") ||
		totalLine.MatchString(first) && every(others, amount.MatchString)
}

// isSubtotal reports whether a row adds up those above it. Its label may stand in any column, beside values that were
// filled down. A label that could be an entry's, or none, needs a missing serial or the right sum as well.
func (c *Classifier) isSubtotal(row sheet.Row) bool {
	column, ok := c.label(row)
	lacksSerial := c.Serial >= 0 && !hasDigit(row.At(c.Serial).Text)
	addsUp := func() bool { return (lacksSerial || c.Serial < 0) && c.totals.addsUp(row, c.sections) }
	if !ok { // It has other words too, such as a remark.
		i := slices.IndexFunc(row.Cells, func(cell sheet.Cell) bool { return cell.Text != "" })
		return (lacksSerial || c.Serial < 0) && namedTotal.MatchString(row.At(i).Text) &&
			(c.isNameColumn(i) || i == c.Serial || addsUp())
	}
	if column < 0 {
		return c.lacksWordsOfAnEntry(row) && addsUp()
	}
	text, _ := splitMark(clean(row.At(column).Text))
	isNumbered := c.Serial >= 0 && !lacksSerial
	switch {
	case givenName.MatchString(text):
		isEntry := c.hasOwnBirth(row) || isNumbered && c.isWhole(row, column) && !c.totals.addsUp(row, c.sections)
		return !isEntry
	case namedTotal.MatchString(text), lacksSerial && (totalLine.MatchString(text) || meanLine.MatchString(text)):
		return true
	case !maybeTotal.MatchString(text) || noTotal.MatchString(text):
		return c.namesGroupAbove(text, column) && addsUp()
	case c.hasOwnBirth(row):
		return false
	case isNumbered && !c.lacksWordsOfAnEntry(row):
		return c.namesGroupAbove(text, column) && c.totals.addsUp(row, c.sections)
	}
	return c.isNameColumn(column) && !c.isWhole(row, column) || c.totals.addsUp(row, c.sections) ||
		lacksSerial && c.above.At(c.Serial).Text != "" && len(row.Filled()) > 1
}

// hasOwnBirth reports whether a row has a birth that wasn't filled down from the row above.
func (c *Classifier) hasOwnBirth(row sheet.Row) bool {
	born := c.birthIn(row)
	return born != "" && born != c.birthIn(c.above)
}

// isWhole reports whether a row has words beside its label, wherever the last row of data has.
func (c *Classifier) isWhole(row sheet.Row, label int) bool {
	isWords := func(cell sheet.Cell) bool {
		return cell.Text != "" && cell.Text != row.At(label).Text && !amount.MatchString(cell.Text)
	}
	return slices.ContainsFunc(row.Cells, isWords) && !c.lacksWordsOfAnEntry(row)
}

// mayBeTotal reports whether a row of data interrupts the serial numbers, and has the sum of the rows above it.
func (c *Classifier) mayBeTotal(row sheet.Row) bool {
	return c.Serial >= 0 && row.At(c.Serial).Text == "" && c.above.At(c.Serial).Text != "" && !c.hasOwnBirth(row) &&
		c.totals.addsUp(row, c.sections)
}

// lacksWordsOfAnEntry reports whether a row has nothing, or only a count, where the last row of data has words.
func (c *Classifier) lacksWordsOfAnEntry(row sheet.Row) bool {
	for i, cell := range c.above.Cells {
		text := row.At(i).Text
		if cell.Text != "" && cell.Kind == sheet.Text && !amount.MatchString(cell.Text) &&
			(text == "" || amount.MatchString(text)) {
			return true
		}
	}
	return false
}

// namesGroupAbove reports whether a label ends with another value of the last row of data, such as its commune.
func (c *Classifier) namesGroupAbove(label string, column int) bool {
	for i, cell := range c.above.Cells {
		if i != column && len(cell.Text) > 2 && strings.HasSuffix(label, cell.Text) {
			return true
		}
	}
	return false
}

// numberIn reads a cell as a number. In a text, three digits after a point or a comma are thousands.
func numberIn(c sheet.Cell) (float64, bool) {
	n, unit, err := numbers.InCell(c.Text, c.Kind == sheet.Number, numbers.Whole)
	return n, err == nil && c.Kind <= sheet.Number && units.IsDong(unit)
}

// tally has the running sums of a list's columns, and in its first place the number of rows.
type tally []columnTally

type columnTally struct {
	sum, largest    float64
	numbers, filled int
	ticks           int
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
	now.sum, now.numbers, now.filled = now.sum-then.sum, now.numbers-then.numbers, now.filled-then.filled
	now.ticks -= then.ticks
	return now
}

// totals compares a list's totals with its rows.
type totals struct {
	headings         []string
	serial           int // the column that counts the rows; its numbers add up to nothing
	all, atLastTotal tally
	leading          []sheet.Row // totals above all data, which wait for the list's end
	agreeing         rowNumbers
	unchecked        rowNumbers // totals with nothing to be compared with
	differences      []node.Text
}

// maxDifferences is how many differing totals are named. One wrong row makes each later total differ.
const maxDifferences = 5

var ticks = []string{"x", "X", "×", "✓", "✔"}

func (t *totals) rows() int { return t.all.at(0).filled }

func (t *totals) add(row sheet.Row) {
	t.all = append(t.all, make(tally, max(0, len(row.Cells)+1-len(t.all)))...)
	t.all[0].filled++
	for i, cell := range row.Cells {
		if column := &t.all[i+1]; cell.Text != "" && !cell.Repeated {
			column.filled++
			if slices.Contains(ticks, cell.Text) {
				column.ticks++
			}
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

// noSum matches the folded heading of a column whose total may be a rate or a mean, or whose numbers are no amounts.
var noSum = lazyregexp.New(`%|\b(?:t[yi] le|binh quan|trung binh|he so|don gia|muc|nang suat|tuoi|sinh|ngay|` +
	`thang|nam|ma|cccd|dien thoai)\b`)

// compare notes whether a total, or a count in a note at the foot, agrees with the rows.
func (t *totals) compare(row sheet.Row, sections []section, isTotal bool) {
	switch {
	case slices.ContainsFunc(row.Filled(), meanLine.MatchString): // It has no sums.
	case len(t.all) == 0 && isTotal:
		t.leading = append(t.leading[:min(len(t.leading), maxDifferences)], row)
	case len(t.all) == 0:
	case isTotal:
		t.compareTotal(row, t.beginnings(sections))
		t.atLastTotal = slices.Clone(t.all)
	default:
		t.note(row, t.compareWords(row, t.beginnings(sections)))
	}
}

// verdict is the result of comparing a row. A greater one outweighs a lesser.
type verdict int

const (
	notCompared verdict = iota
	agreed
	differed
)

func (t *totals) note(row sheet.Row, v verdict) {
	if v == agreed {
		t.agreeing.add(row.Number)
	}
}

func (t *totals) differ(what node.Text) verdict {
	if len(t.differences) < maxDifferences {
		t.differences = append(t.differences, what)
	}
	return differed
}

// compareTotal is like compareNumbers, and leaves no total unmentioned. A number under names or births counts the rows.
func (t *totals) compareTotal(row sheet.Row, beginnings []tally) {
	result := t.compareNumbers(row, beginnings)
	for i, cell := range row.Cells {
		n, ok := numberIn(cell)
		switch column := t.all.since(nil, i); {
		case !ok || result != notCompared || i == t.serial:
		case t.isCountOrSum(n, beginnings):
			result = agreed
		case n == math.Trunc(n) && n <= float64(2*t.rows()) && (column.numbers == 0 || column.largest > 1900):
			result = t.differInCount(row, n)
		}
	}
	if t.note(row, result); result == notCompared && slices.ContainsFunc(row.Filled(), hasDigit) {
		t.unchecked.add(row.Number)
	}
}

// compareNumbers compares a row's numbers with the rows since any of some beginnings. Each number may be its column's
// sum, or count its cells or the rows.
func (t *totals) compareNumbers(row sheet.Row, beginnings []tally) verdict {
	result := t.compareWords(row, beginnings)
	for i, cell := range row.Cells[:min(len(row.Cells), len(t.headings))] {
		theirs, ok := numberIn(cell)
		whole := t.all.since(nil, i)
		isTicked := whole.numbers == 0 && 2*whole.ticks > whole.filled
		if !ok || whole.numbers == 0 && !isTicked {
			continue
		}
		ours, matches := math.Inf(1), false
		for _, from := range beginnings {
			part := t.all.since(from, i)
			if isTicked { // Each tick counts as one.
				part.sum, part.numbers = float64(part.ticks), part.ticks
			}
			matches = matches || agrees(theirs, part.sum) || theirs == float64(part.filled) ||
				!isTicked && theirs == float64(t.all.since(from, -1).filled)
			if mean := part.sum / float64(part.numbers); mean > 1900 && part.largest < 2100 && theirs < 1900 {
				part.sum = float64(part.filled) // Years of birth are counted, and not added.
			}
			if math.Abs(part.sum-theirs) < math.Abs(ours-theirs) && part.numbers > 0 {
				ours = part.sum
			}
		}
		switch {
		case matches:
			result = max(result, agreed)
		case math.IsInf(ours, 0), theirs <= t.all.at(i+1).largest && noSum.MatchString(schema.Fold(t.headings[i])):
		default:
			result = t.differ(node.Textf("dòng %d ghi tổng của cột %s là %s, nhưng các dòng dữ liệu cộng lại được %s",
				"row %d gives the total of column %s as %s, but the rows of data add up to %s",
				row.Number, t.headings[i], showNumber(theirs), showNumber(ours)))
		}
	}
	return result
}

// statedCount matches "Tổng cộng: 25 người", "Cộng thôn 3: 4 hộ, 13 khẩu" and "Danh sách này có 25 đối tượng". Its
// groups are the households and the entries.
var statedCount = lazyregexp.New(`(?i)^[(*\s]*(?:tổng|cộng|danh sách|ấn định)(?:[^\d,;]{0,40}?|[^:,;]{0,40}: )` +
	`(?:(\d{1,3}(?:\.\d{3})*|\d+) hộ(?:$|[\s,;./=(–-]+)(?:với |và |gồm |có )?)?` +
	`(?:(\d{1,3}(?:\.\d{3})*|\d+) (?:người|đối tượng|nhân khẩu|khẩu|cán bộ|đồng chí|hồ sơ|trường hợp|nhiệm vụ)|$)`)

// compareWords compares the counts that a row states in words with the rows, or with any column's sum.
func (t *totals) compareWords(row sheet.Row, beginnings []tally) verdict {
	m := statedCount.FindStringSubmatch(clean(strings.Join(row.Filled(), " ")))
	if m == nil {
		return notCompared
	}
	households, hasHouseholds := numberIn(sheet.Cell{Text: m[1]})
	entries, hasEntries := numberIn(sheet.Cell{Text: m[2]})
	isRowCount := func(from tally) bool { return households == float64(t.all.since(from, -1).filled) }
	switch {
	case !hasEntries && !hasHouseholds:
	case !hasEntries || t.isCountOrSum(entries, beginnings):
		if !hasHouseholds || t.isCountOrSum(households, beginnings) { // Not every list numbers its households.
			return agreed
		}
	case !hasHouseholds || !slices.ContainsFunc(beginnings, isRowCount): // Otherwise the members have no rows.
		return t.differInCount(row, entries)
	}
	return notCompared
}

// isCountOrSum reports whether a number counts the rows or any column's cells, or is any column's sum.
func (t *totals) isCountOrSum(n float64, beginnings []tally) bool {
	for _, from := range beginnings {
		for i := -1; i < len(t.headings); i++ {
			if part := t.all.since(from, i); agrees(n, part.sum) || n == float64(part.filled) {
				return true
			}
		}
	}
	return false
}

func (t *totals) differInCount(row sheet.Row, theirs float64) verdict {
	return t.differ(node.Textf("dòng %d ghi tổng số là %s, nhưng danh sách có %d dòng dữ liệu",
		"row %d gives the count as %s, but the list has %d rows of data", row.Number, showNumber(theirs), t.rows()))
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
