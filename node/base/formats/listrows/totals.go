package listrows

import (
	"cmp"
	"errors"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/text/numbers"
	"github.com/vungxa/vungxa/node/base/text/units"
)

// These patterns only propose a total, so that one that doesn't add up is still compared with its rows. They match text
// with its accents, because Tống and Công are names. Former keys depend on the first three.
var (
	totalLine = lazyregexp.New(`(?i)^(?:(?:tổng|cộng|tong|(?:grand |sub)?totals?|sum)\s*(?:[:(\d]|$)|` +
		`(?:tổng cộng|tổng số|tong cong|tong so)(?:[\s:]|$))`)
	partTotal = lazyregexp.New(`(?i)^(?:toàn (?:xã|phường|đặc khu)$|` +
		`(?:tổng|cộng) (?:toàn|chung|trang|ngày|tuần|tháng|quý|năm)(?:[\s:]|$))`)
	amount    = lazyregexp.New(`^(?:[-xX]|[=#].*|-?[\d.,]+[^/-]{0,12})$`)
	totalHint = lazyregexp.New(`(?i)^(?:tổng|cộng)(?:[\s:]|$)`)
)

func isGrandTotal(first string, others []string) bool {
	return strings.EqualFold(strings.TrimRight(first, ": "), "tổng cộng") ||
		totalLine.MatchString(first) && every(others, amount.MatchString)
}

// numberIn reads a cell as a number, and "30 triệu" in đồng. Unless its column shows otherwise, three digits after a
// point or a comma are thousands.
func numberIn(c sheet.Cell, column numbers.Column) (float64, bool) {
	n, unit, err := numbers.InCell(c.Text, c.Kind == sheet.Number, numbers.Unknown)
	if errors.Is(err, numbers.ErrAmbiguous) {
		n, unit, err = numbers.InCell(c.Text, false, cmp.Or(column.NotationOf(c.Text), numbers.Whole))
	}
	if err != nil || c.Kind > sheet.Number {
		return 0, false
	}
	if unit == "" {
		return n, true
	}
	scale := units.OfAmount(strings.ToLower(unit))
	return n * max(scale, 1), scale > 0 || units.IsKnown(unit)
}

// statedCount matches "Tổng cộng: 25 người", "Cộng thôn 3: 4 hộ, 13 khẩu" and "Danh sách này có 25 đối tượng". Its
// groups are the households and the entries.
var statedCount = lazyregexp.New(`(?i)^[(*\s]*(?:tổng|cộng|danh sách|ấn định)(?:[^\d,;]{0,40}?|[^:,;]{0,40}: )` +
	`(?:(\d{1,3}(?:\.\d{3})*|\d+) hộ(?:$|[\s,;./=(–-]+)(?:với |và |gồm |có )?)?` +
	`(?:(\d{1,3}(?:\.\d{3})*|\d+) (?:người|đối tượng|nhân khẩu|khẩu|cán bộ|đồng chí|hồ sơ|trường hợp|nhiệm vụ)|$)`)

// counts are those that a row states in words. One that it doesn't state is 0.
type counts struct{ households, entries float64 }

func countsIn(row sheet.Row) *counts {
	m := statedCount.FindStringSubmatch(clean(strings.Join(row.Filled(), " ")))
	if m == nil {
		return nil
	}
	households, hasHouseholds := numberIn(sheet.Cell{Text: m[1]}, numbers.Column{})
	entries, hasEntries := numberIn(sheet.Cell{Text: m[2]}, numbers.Column{})
	if !hasHouseholds && !hasEntries {
		return nil
	}
	return &counts{households, entries}
}

// Omit notes that the importer won't store a row of data, so the file's totals are compared without it.
func (c *Classifier) Omit(row int) {
	if l := c.lineAt(row); l != nil {
		l.isOmitted = true
	}
}

// Store notes the number that the importer will store for a cell, in the file's unit.
func (c *Classifier) Store(row, column int, value float64) {
	l := c.lineAt(row)
	if l == nil {
		return
	}
	if i := slices.IndexFunc(l.amounts, func(a figureCell) bool { return a.column == column }); i >= 0 {
		l.amounts[i].stored = value
	} else if value != 0 {
		l.amounts = append(l.amounts, figureCell{column, value, value, stepOf(value)})
	}
}

// SummedColumns returns the columns in which both the entries and a total have numbers other than years.
func (c *Classifier) SummedColumns() (columns []int) {
	o := newOutline(c.lines, len(c.Headings))
	for _, l := range o.all(down) {
		for _, a := range l.amounts {
			all := o.whole.columns[a.column]
			isSum := (l.kind == Total || l.reach != 0) && all.numbers > 0 && a.written >= all.least && !all.holdsYears()
			if isSum && !slices.Contains(columns, a.column) {
				columns = append(columns, a.column)
			}
		}
	}
	return columns
}

// verdict is the result of comparing a total with some rows. With neither field set, nothing could be compared.
type verdict struct {
	agrees      bool
	differences []difference
}

// difference is a number of the file that isn't ours. Column -1 stands for the count of rows.
type difference struct {
	column       int
	theirs, ours float64
}

func (v verdict) distance() (sum float64) {
	if len(v.differences) == 0 {
		return math.Inf(1)
	}
	for _, d := range v.differences {
		sum += math.Abs(d.theirs - d.ours)
	}
	return sum
}

// maxDifferences is how many differences are spelled out. One wrong row makes each later total differ.
const maxDifferences = 5

// compareTotals compares each group, total and stated count with what will be stored of its rows.
func (c *Classifier) compareTotals() (differences []node.Text, agreeing, unchecked rowNumbers) {
	o, further, hasEntries := newOutline(c.lines, len(c.Headings)), rowNumbers{}, false
	for i, l := range o.all(down) {
		hasEntries = hasEntries || !l.kind.IsFrame()
		if !l.kind.IsFrame() || l.stated == nil && (len(l.amounts) == 0 || l.kind != Total && l.kind != Section) {
			continue
		}
		direction := l.direction()
		if !hasEntries {
			direction = down
		}
		switch v := c.compareWithNearest(o, i, direction); {
		case len(v.differences) > 0 && len(differences) >= maxDifferences:
			further.add(l.number)
		case len(v.differences) > 0:
			for _, d := range v.differences[:min(len(v.differences), maxDifferences)] {
				differences = append(differences, c.describe(l.number, d))
			}
		case v.agrees:
			agreeing.add(l.number)
		case l.kind != Foot:
			unchecked.add(l.number)
		}
	}
	differences = further.tell(differences, "số tổng ở dòng %s cũng không khớp", "the totals in row %s differ too")
	if c.isUnchecked || o.steps < 0 {
		differences = append(differences, node.Text{
			VI: "danh sách quá dài nên máy chưa kiểm tra hết các dòng nhóm và dòng tổng; nếu có, hãy chia nhỏ tệp",
			EN: "the list is too long for all its groups and totals to be checked; if it has any, split the file",
		})
	}
	return differences, agreeing, unchecked
}

// compareWithNearest compares line i with the rows that it was found to sum, or else with those that come closest.
func (c *Classifier) compareWithNearest(o *outline, i, direction int) (best verdict) {
	l := &o.lines[i]
	for j, t := range o.stretches(i, direction) {
		if l.reach != 0 && (j-i-l.reach)*direction >= 0 {
			return c.compare(l, t)
		}
		if next := o.at(j + direction); next != nil && !next.kind.IsFrame() {
			continue
		}
		if v := c.compare(l, t); v.agrees && len(v.differences) == 0 && l.reach == 0 {
			return v
		} else if v.distance() < best.distance() {
			best = v
		}
	}
	return best
}

// compare allows each number to be its column's sum, or to count its cells or the rows. Beside a sum that agrees,
// one within its column's range is taken for a rate, a price or a balance.
func (c *Classifier) compare(l *line, t *tally) (v verdict) {
	v = t.compareCounts(l.stated)
	var unlessAnyAgrees []difference
	for _, a := range l.amounts {
		column, theirs := t.columns[a.column], a.written
		isTicked := column.numbers == 0 && c.ticked.has(a.column)
		isYears := column.holdsYears() && theirs < 1900
		d := difference{a.column, theirs, column.stored}
		switch {
		case l.kind == Foot:
		case column.roundsTo(theirs, column.stored):
			v.agrees = true
		case agrees(theirs, column.written):
			v.differences = append(v.differences, d)
		case theirs == float64(column.filled), !isTicked && theirs == float64(t.stored),
			column.numbers == 0 && !isTicked && t.isCountOrSum(theirs):
			v.agrees = true
		case isTicked, isYears && column.filled < t.stored:
			v.differences = append(v.differences, difference{a.column, theirs, float64(column.filled)})
		case column.numbers == 0 || isYears:
			if theirs == math.Trunc(theirs) && theirs <= float64(2*t.rows) {
				unlessAnyAgrees = append(unlessAnyAgrees, difference{-1, theirs, float64(t.stored)})
			} else if column.filled == 0 || l.kind == Section {
				unlessAnyAgrees = append(unlessAnyAgrees, d)
			}
		case l.reach != 0 && theirs <= column.largest && (theirs >= column.least || column.numbers < t.rows):
			unlessAnyAgrees = append(unlessAnyAgrees, d)
		default:
			v.differences = append(v.differences, d)
		}
	}
	if !v.agrees && len(v.differences) == 0 {
		v.differences = unlessAnyAgrees
	}
	return v
}

// compareCounts compares the counts that a row states in words with the rows, or with any column's sum.
func (t *tally) compareCounts(stated *counts) (v verdict) {
	switch {
	case stated == nil:
	case stated.entries == 0 || t.isCountOrSum(stated.entries):
		v.agrees = stated.households == 0 || t.isCountOrSum(stated.households) // Not every list numbers them.
	case stated.households == 0 || stated.households != float64(t.stored): // Otherwise the members have no rows.
		v.differences = []difference{{-1, stated.entries, float64(t.stored)}}
	}
	return v
}

// isCountOrSum reports whether a number counts the rows or any column's cells, or is any column's sum.
func (t *tally) isCountOrSum(n float64) bool {
	gives := func(c columnTally) bool { return agrees(n, c.stored) || n == float64(c.filled) }
	return n == float64(t.stored) || slices.ContainsFunc(t.columns, gives)
}

func (c *Classifier) describe(row int, d difference) node.Text {
	theirs, ours := showNumber(d.theirs), showNumber(d.ours)
	if d.column < 0 {
		return node.Textf("dòng %d ghi tổng số là %s, nhưng có %s dòng được nhập",
			"row %d gives the count as %s, but %s rows are taken", row, theirs, ours)
	}
	return node.Textf("dòng %d ghi tổng của cột %s là %s, nhưng các dòng được nhập cộng lại là %s",
		"row %d gives the total of column %s as %s, but the rows that are taken add up to %s",
		row, c.Headings[d.column], theirs, ours)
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
