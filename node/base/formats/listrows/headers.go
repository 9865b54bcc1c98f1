package listrows

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/base/text/units"
)

var (
	legend        = lazyregexp.New(`(?i)^(?:\(.*\)|\[.*\]|dd/mm/y+|mm/dd/y+|bản|trang|người|hộ|ngày|[-–])$`)
	unitLine      = lazyregexp.New(`(?i)^\(?(?:đvt|đơn vị tính) ?:`)
	serialHeading = lazyregexp.New(`^(?:stt|tt|so tt|so thu tu)$`)
	// member matches the group of columns about one of several people in an entry.
	member = lazyregexp.New(`\b(?:chu ho|thanh vien|nhan khau|vo|chong|cha|me|con|nguoi|ben)\b`)
)

// IsUnit reports whether a text is one that forms write below a heading, such as "(đồng)" or "dd/mm/yyyy".
func IsUnit(text string) bool {
	return legend.MatchString(text) || units.IsMeasure(text) || units.Parse(text).Base == units.Dong
}

// plainHeadingOf returns a heading in a form that its usual spellings share.
func plainHeadingOf(heading string) string {
	heading, _, _ = strings.Cut(heading, "(")
	folded := strings.Replace(names.Folded(heading), "ho va ten", "ho ten", 1)
	return serialHeading.ReplaceAllString(folded, "stt")
}

// repeatsHeader reports whether a row repeats the headings, as on a new printed page or in a two-row merged header.
func (c *Classifier) repeatsHeader(row sheet.Row, texts []string) bool {
	if !c.Basic && c.Serial >= 0 && hasDigit(row.At(c.Serial).Text) && !hasDigit(c.Headings[c.Serial]) &&
		c.entries > 0 && !explainsColumns(texts) {
		return false // A household's head may have "Chủ hộ" and "Hộ nghèo" under the same words.
	}
	return slices.ContainsFunc(c.Rows, func(header sheet.Row) bool {
		same := 0
		for i, cell := range row.Cells {
			if cell.Text != "" && cell.Text == header.At(i).Text {
				same++
			}
		}
		return same > 1 && 3*same >= len(texts)
	})
}

// beginsTable reports whether a row is the header of a further table, whose headings may differ from the first.
func (c *Classifier) beginsTable(texts []string) bool {
	if c.Basic || len(texts) < 2 || len(texts[0]) > 20 || hasDigit(texts[0]) {
		return false
	}
	return plainHeadingOf(texts[0]) == "stt" && !slices.ContainsFunc(texts, amount.MatchString)
}

// noteHeader finds out whether the rows below a repeated header still stand under the first one's headings.
func (c *Classifier) noteHeader(row sheet.Row) {
	if c.Basic {
		return
	}
	if c.entries == 0 && (row.Number <= c.Number+2 || c.previous == c.Number) {
		c.Rows = append(slices.Clip(c.Rows), row)
		return
	}
	differs := false
	for i, cell := range row.Cells[:min(len(row.Cells), len(c.Headings))] {
		heading := plainHeadingOf(cell.Text)
		isLike := func(header sheet.Row) bool {
			first := plainHeadingOf(header.At(i).Text)
			return first != "" && (strings.HasPrefix(first+" ", heading+" ") || strings.HasPrefix(heading, first+" "))
		}
		hasHeading := slices.ContainsFunc(c.Rows, func(header sheet.Row) bool { return header.At(i).Text != "" })
		isSame := slices.ContainsFunc(c.Rows, func(header sheet.Row) bool { return header.At(i).Text == cell.Text })
		if heading != "" && hasHeading && !isSame {
			differs = differs || !slices.ContainsFunc(c.Rows, isLike) ||
				isOtherUnit(units.In(cell.Text), cmp.Or(c.unitOf(i), c.unitAbove()))
		}
	}
	if c.isUnderOtherHeadings = differs; differs {
		c.otherHeaders.add(row.Number)
	}
}

// noteUnitLine finds out whether a line such as "ĐVT: triệu đồng" gives the rows below it another unit than the first.
func (c *Classifier) noteUnitLine(row sheet.Row) {
	stated := unitInLine(row.Filled()[0])
	c.isInOtherUnit = isOtherUnit(stated, c.unitAbove())
	for i := range c.Headings {
		c.isInOtherUnit = c.isInOtherUnit && c.unitOf(i) != stated
	}
	if c.isInOtherUnit {
		c.otherHeaders.add(row.Number)
	}
}

// isOtherUnit reports whether a unit changes what numbers mean. Money is in đồng unless the first table says otherwise.
func isOtherUnit(u, first units.Unit) bool {
	if u.Base == units.Dong && first.Base != units.Dong {
		return u.Size != 1
	}
	return u.Base != "" && (u.IsArea() && first.IsArea() || u.Base == first.Base) && u.To(first) != 1
}

// unitOf returns the unit that the first header gives a column.
func (c *Classifier) unitOf(column int) (u units.Unit) {
	for _, header := range c.Rows {
		u = cmp.Or(u, units.In(header.At(column).Text))
	}
	return u
}

// unitAbove returns the unit of a line above the first header.
func (c *Classifier) unitAbove() (u units.Unit) {
	for _, row := range c.Above {
		texts := row.Filled()
		for _, text := range append(texts, strings.Join(texts, " ")) { // The unit may have a cell of its own.
			u = cmp.Or(u, unitInLine(text))
		}
	}
	return u
}

func unitInLine(text string) units.Unit {
	if stated := units.InLine(text); len(stated) > 0 {
		return stated[0]
	}
	return units.Unit{}
}

// explainsColumns reports whether texts are the legend that forms have below their headings: A, B, 1, 2, or (đồng).
func explainsColumns(texts []string) bool {
	if every(texts, IsUnit) {
		return true
	}
	column, number := 0, 1
	for _, text := range texts {
		// Excel reads (1) as -1, and a form may say how a column is calculated: 3=1+2.
		text, _, _ = strings.Cut(text, "=")
		switch strings.Trim(text, "()- ") {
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

var columnCode = lazyregexp.New(`^\(?(?:\p{Lu}{1,3}|[a-z])\d?\)?$`)

// numbersColumns reports whether the row below the headings is a looser legend: it has only codes such as "MS", and
// small numbers that rise, although columns may have been deleted since.
func numbersColumns(texts []string) bool {
	last, numbers := -1, 0
	for _, text := range texts {
		text, _, _ = strings.Cut(text, "=")
		n, err := strconv.Atoi(strings.Trim(text, "()[]- "))
		if err == nil && n > last && n <= max(last, 0)+1+numbers/2 {
			last, numbers = n, numbers+1
		} else if !columnCode.MatchString(text) {
			return false
		}
	}
	return numbers > 1 && len(texts) > 2
}

// ErrHalves refuses a list that is set in two halves. One of its rows would mix the values of two entries.
var ErrHalves = node.Errorf(node.Invalid,
	"các tiêu đề cột lặp lại, như một danh sách chia thành hai nửa đặt cạnh nhau; hãy chép nửa bên phải xuống dưới "+
		"nửa bên trái, hoặc đặt tên khác cho các cột khác nhau, rồi chọn lại tệp",
	"the headings repeat, as in a list that is set in halves side by side; move the right half below the left one, or "+
		"give different columns different headings, and choose the file again")

// RightHalf returns the column, other than a serial's, with which the right half of a list begins, or -1 if the list
// isn't set in halves. paths has each column's headings from the top down.
func RightHalf(paths [][]string) int {
	type column struct {
		index       int
		group, leaf string
	}
	var all []column
	for i, path := range paths {
		if last := len(path) - 1; last >= 0 {
			c := column{i, names.Folded(strings.Join(path[:last], " ")), plainHeadingOf(path[last])}
			previous := len(all) - 1
			if previous < 0 || all[previous].leaf != c.leaf || all[previous].group != c.group {
				all = append(all, c) // A heading that is merged over two columns counts once.
			}
		}
	}
	if len(all) < 4 {
		return -1
	}
	// The halves begin alike. Only the left one may have serial numbers, and a hamlet's name may stand over each.
	first := 0
	if all[0].leaf == "stt" {
		first = 1
	}
	for i := first + 2; i < len(all); i++ {
		left, right := all[first], all[i]
		hasSerial := first == 1 && all[i-1].leaf == "stt"
		goesOnAlike := i+1 < len(all) && all[i+1].leaf == all[first+1].leaf && all[i+1].group == right.group
		switch {
		case left.leaf != right.leaf:
		case left.group == right.group && (hasSerial || goesOnAlike),
			hasSerial && !member.MatchString(left.group+" "+right.group):
			return right.index
		}
	}
	return -1
}
