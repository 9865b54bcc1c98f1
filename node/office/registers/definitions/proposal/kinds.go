package proposal

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/text/numbers"
	"github.com/vungxa/vungxa/node/base/text/units"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// kind is what a column holds. It is finer than a field's type.
type kind int

const (
	kindText kind = iota
	kindNote
	kindName
	kindPhone
	kindIdentity
	kindAddress
	kindHamlet
	kindBirth
	kindDate
	kindYesNo
	kindChoice
	kindStatus
	kindYear
	kindInteger
	kindDecimal
	kindMoney
)

func (k kind) describesPerson() bool {
	return slices.Contains([]kind{kindName, kindPhone, kindIdentity, kindAddress, kindBirth, kindNote}, k)
}

const (
	// maxChoices is the most different values that a column of choices has.
	maxChoices = 12
	// maxChoiceRunes and maxLineRunes are the lengths beyond which a text is no choice, and no single line.
	maxChoiceRunes = 60
	maxLineRunes   = 120
)

// headed is the kinds that a heading's folded words decide, whatever the cells look like. The first match counts.
var headed = []struct {
	kind  kind
	words *lazyregexp.Regexp
}{
	{kindPhone, lazyregexp.New(`\b(?:dien thoai|sdt|so dt|di dong)\b`)},
	{kindIdentity, lazyregexp.New(`^(?:so |ma |ma so )?(?:the )?(?:cccd|cmnd|can cuoc|dinh danh)\b`)},
	{kindHamlet, lazyregexp.New(`^(?:(?:ten|thuoc|dia chi|noi o) )?(?: ?(?:thon|xom|ban|ap|to dan pho|to|tdp|` +
		`khu pho|khom|buon|lang))+$`)},
	{kindAddress, lazyregexp.New(`^(?:dia chi|noi o|noi cu tru|noi thuong tru|ho khau thuong tru|cho o)\b`)},
	{kindName, lazyregexp.New(`\bho (?:va )?ten\b|^(?:ten )?(?:chu ho|hoc sinh|nguoi dai dien|chu co so)$|` +
		`^(?:can bo|nguoi) (?:phu trach|kiem tra|ra soat|lap|ghi)$`)},
	{kindNote, lazyregexp.New(`^(?:ghi chu|mo ta|noi dung|y kien|de xuat|kien nghi|dien giai)\b`)},
	{kindText, lazyregexp.New(`^(?:ma|mst|so (?:thua|to ban do|hieu|quyet dinh|qd|van ban|tai khoan|tk|the|so|` +
		`seri|nha|bien lai|hoa don|hop dong|giay|gcn|bhxh|bhyt|ho chieu)|bien so|email)\b|` +
		`^(?:so to|(?:to|thua|to ban do|thua dat)(?: so)|to ban do|thua)$`)},
}

// These match a heading's folded words too, but count only where the cells agree or are missing.
var (
	birthWords   = lazyregexp.New(`\b(?:ngay|nam) sinh\b|^sinh (?:ngay|nam)\b`)
	dateWords    = lazyregexp.New(`^(?:ngay|han|thoi han|thoi diem)\b`)
	decimalWords = lazyregexp.New(`\b(?:(dien tich)|(san luong|khoi luong|trong luong)|(khoang cach|chieu dai)|` +
		`ty le)\b`)
	countWords = lazyregexp.New(`^(?:so|tong so|tuoi)\b`)
	moneyWords = lazyregexp.New(`\b(?:so tien|thanh tien|tien (?:ho tro|an|luong)|kinh phi|don gia|gia tri|` +
		`muc (?:ho tro|huong|tro cap)|le phi|thu nhap|so thue|tien thue|(?:phai|da) (?:nop|thu)|con no)\b|^phi$`)
)

var (
	phoneNumber    = lazyregexp.New(`^(?:0|\+84)(?:[ .]?\d){9}$`)
	identityNumber = lazyregexp.New(`^0\d{11}$`)
	longCode       = lazyregexp.New(`^0\d{3,}$`)
	yearNumber     = lazyregexp.New(`^(?:19|20)\d\d$`)
	dayNumber      = lazyregexp.New(`^[1-5]\d{4}$`) // as Excel counts days
	hamletName     = lazyregexp.New(`(?i)^(?:thôn|bản|xóm|ấp|buôn|khóm|tổ dân phố|tdp)(?: [\pL\pM\d'’]+){1,3}$`)
)

// nearlyAll reports whether there are cells, and at most one in ten fails a test. A list kept by hand has its slips.
// Where the heading already says what a column holds, [most] is enough.
func nearlyAll(cells []sheet.Cell, is func(sheet.Cell) bool) bool {
	misfits := len(slices.DeleteFunc(slices.Clone(cells), is))
	return len(cells) > 0 && misfits <= (len(cells)+5)/10
}

func matching(form *lazyregexp.Regexp) func(sheet.Cell) bool {
	return func(c sheet.Cell) bool { return form.MatchString(c.Text) }
}

func isAnswer(c sheet.Cell) bool {
	_, ok := imports.Answer(c.Text)
	return ok
}

// numberIn returns a cell's number and the unit after it. It takes 1.500 for a whole number, as the import of an
// integer does. A column in which that is a fraction has other fractions to show it.
func numberIn(c sheet.Cell) (n float64, unit string, ok bool) {
	n, unit, err := numbers.InCell(c.Text, c.Kind == sheet.Number, numbers.Whole)
	return n, strings.ToLower(unit), err == nil && c.Kind <= sheet.Number && (c.Kind == sheet.Number || n <= 1e12)
}

func isNumber(c sheet.Cell) bool {
	_, unit, ok := numberIn(c)
	return ok && units.IsDong(unit)
}

func hasFraction(c sheet.Cell) bool {
	n, unit, ok := numberIn(c)
	return ok && (unit == "" || units.IsKnown(unit)) && (n != math.Trunc(n) || strings.HasSuffix(c.Shown, "%"))
}

func isPercentage(c sheet.Cell) bool {
	return strings.HasSuffix(cmp.Or(c.Shown, c.Text), units.Percent)
}

// isBillions reports whether a number is too large for a decimal field. Offices measure only money in such numbers.
func isBillions(c sheet.Cell) bool {
	n, _, ok := numberIn(c)
	return ok && n >= 1e9
}

// hasCurrency reports whether a cell names a unit of money. "5K" alone may be a class or a house.
func hasCurrency(c sheet.Cell) bool {
	_, unit, ok := numberIn(c)
	return ok && unit != "k" && !strings.Contains(unit, "/") && units.OfAmount(unit) != 0
}

// kindOf judges a column. It may find the column's unit in its cells or above the table, and leave a question.
func (c *column) kindOf() kind {
	if c.options != nil {
		return kindChoice
	}
	cells := c.filled()
	if nearlyAll(cells, matching(hamletName)) {
		return kindHamlet
	}
	for _, h := range headed {
		isTicked := h.kind != kindNote && nearlyAll(cells, isAnswer) && !nearlyAll(cells, isNumber)
		if h.words.MatchString(c.words) && !isTicked {
			return h.kind
		}
	}
	switch {
	case len(cells) == 0:
		return c.takeStatedUnit(c.kindOfEmpty())
	case birthWords.MatchString(c.words) && most(cells, imports.IsDate):
		return kindBirth
	case nearlyAll(cells, imports.IsDate), dateWords.MatchString(c.words) && most(cells, imports.IsDate):
		return kindDate
	case strings.HasPrefix(c.words, "ngay ") && c.unit == "" && nearlyAll(cells, matching(dayNumber)):
		c.question = askAboutDays
		return kindDate
	case nearlyAll(cells, matching(identityNumber)):
		return kindIdentity
	case nearlyAll(cells, matching(phoneNumber)):
		return kindPhone
	case nearlyAll(cells, isAnswer) && !nearlyAll(cells, isNumber) && !statusWords.MatchString(c.words):
		return kindYesNo
	case c.holdsStates(cells):
		return kindStatus
	case slices.ContainsFunc(cells, matching(longCode)):
		return kindText
	case c.holdsIdentifiers(cells):
		c.question = askAboutDigits
		return kindText
	case c.holdsNames(cells):
		return kindName
	}
	if number, ok := c.kindOfNumbers(cells); ok {
		return c.takeStatedUnit(number)
	}
	if k := kindOfTexts(cells); k != kindChoice || !c.mayBeNames(cells) {
		return k
	}
	return kindText
}

// kindOfEmpty judges a blank form's column by its heading alone.
func (c *column) kindOfEmpty() kind {
	switch {
	case strings.HasPrefix(c.words, "nam ") && strings.HasPrefix(c.label, "Năm"):
		return kindYear
	case birthWords.MatchString(c.words):
		return kindBirth
	case dateWords.MatchString(c.words):
		return kindDate
	case c.isAboutMoney():
		return kindMoney
	case units.IsMeasure(cmp.Or(c.unit, c.own)), decimalWords.MatchString(c.words) && !units.IsCount(c.own):
		return kindDecimal
	case c.unit != "", countWords.MatchString(c.words):
		return kindInteger
	case strings.HasPrefix(c.label, "Đã "):
		return kindYesNo
	}
	return kindText
}

// counted returns what the heading says that a column counts, or "". A heading further down may say something else.
func (c *column) counted() string {
	if strings.Contains(c.label, ":") {
		return ""
	}
	return units.Counted(c.label)
}

// isAboutMoney reports whether the heading says that a column has amounts.
func (c *column) isAboutMoney() bool {
	if c.unit != "" {
		return units.Parse(c.unit).Base == units.Dong
	}
	asInteger := schema.Field{Type: schema.Integer, Label: node.Text{VI: c.label}}
	return fields.UnitOf(&asInteger).Base == units.Dong ||
		moneyWords.MatchString(c.words) && c.counted() == "" && c.own == ""
}

func (c *column) kindOfNumbers(cells []sheet.Cell) (kind, bool) {
	if nearlyAll(cells, isPercentage) {
		c.unit = units.Percent
	}
	isAmount := func(cell sheet.Cell) bool { return isNumber(cell) || unitIn(cell) != "" }
	if c.isAboutMoney() && most(cells, func(cell sheet.Cell) bool { return isNumber(cell) || hasCurrency(cell) }) {
		return kindMoney, true
	}
	unit, agree := unitOfMost(cells)
	isNamed := c.unit != "" || c.own != "" || decimalWords.MatchString(c.words) || c.counted() != ""
	if !nearlyAll(cells, isAmount) && !((isNamed || unit == units.Dong) && most(cells, isAmount)) {
		return 0, false
	}
	if c.unit != "" || c.own != "" && unit != c.own {
		unit = c.unit
	} else if !agree {
		c.question = askAboutCells
	}
	isBeyondDecimals := slices.ContainsFunc(cells, hasFraction) && slices.ContainsFunc(cells, isBillions)
	if unit == units.Dong || unit == "" && isBeyondDecimals && most(cells, isLarge) {
		return kindMoney, true
	}
	switch c.unit = unit; {
	case units.IsMeasure(cmp.Or(unit, c.own)), decimalWords.MatchString(c.words) && !units.IsCount(c.own),
		slices.ContainsFunc(cells, hasFraction):
		return kindDecimal, true
	case nearlyAll(cells, matching(yearNumber)) && unit == "" && !countWords.MatchString(c.words):
		return kindYear, true
	}
	return kindInteger, true
}

func kindOfTexts(cells []sheet.Cell) kind {
	longest := 0
	for _, cell := range cells {
		longest = max(longest, utf8.RuneCountInString(cell.Text))
	}
	// Values have to recur before they count as choices.
	switch n := len(choicesIn(cells)); {
	case longest > maxLineRunes:
		return kindNote
	case longest <= maxChoiceRunes && n > 1 && n <= maxChoices && 2*n <= len(cells):
		return kindChoice
	}
	return kindText
}
