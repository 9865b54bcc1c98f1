package proposal

import (
	"slices"
	"strings"
	"unicode"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/text/fold"
)

// This file decides which columns are personal. A field that is wrongly left unmarked escapes erasure, while one that
// is wrongly marked costs an administrator one click. So a text or a date is personal unless there is a reason to think
// otherwise.

// These match a heading's folded words.
var (
	// sensitiveWords name what is personal data even as a number or a choice.
	sensitiveWords = lazyregexp.New(`\b(?:dan toc|ton giao|benh|suc khoe|khuyet tat|hon nhan|tai khoan|so tk|` +
		`so the|bhyt|bhxh|email|thu nhap|nam sinh|sinh nam)\b`)
	personWords = lazyregexp.New(`^(?:ten |ho ten )?(?:nguoi|chu|ong|ba|cha|me|vo|chong|can bo|doi tuong|nnt|` +
		`khach hang|hoi vien|dang vien|giao vien|dai dien)\b|\b(?:truong (?:nhom|thon|ban|xom)|(?:nhom|to) truong|` +
		`phu trach|cho|boi)$`)
	// categoryWords begin the heading of a column that sorts the rows into kinds.
	categoryWords = lazyregexp.New(`^(?:loai|phan loai|xep loai|muc|nhom|hang|cap|khoi|lop|gioi tinh|linh vuc|` +
		`nguon|hinh thuc|don vi tinh|dvt|ky|quy|thang|dot|khu vuc|vung|xu dong)\b`)
	// thingWords name what is no person, nor a number that belongs to one.
	thingWords = lazyregexp.New(`^(?:(?:ten|ma|ma so) )?(?:cong trinh|du an|hang muc|truong|diem truong|tuyen|` +
		`cau|kenh|ho chua|co quan|don vi|san pham|thiet bi|tai san|cay trong|vat nuoi|thon|xa)$|` +
		`^(?:so )?(?:thua|to|to ban do|thua dat|lo|khoanh|tieu khu|hieu|quyet dinh|qd|van ban)(?: so)?$`)
	// timeWords is a heading that doesn't say of what its dates or years are.
	timeWords = lazyregexp.New(`^(?: ?(?:ngay|thang|nam|nu|\w{1,2}\b))+$`)
	// eventWords is the heading of the dates or years of something other than a birth.
	eventWords = lazyregexp.New(`\b(?:ngay|nam|han|thoi gian|thoi diem|ky|thang)\b`)
	lifeWords  = lazyregexp.New(`\b(?:sinh|ns|sn|ntns|chet|mat|tu tran|qua doi)\b`)
)

// familyNames are the most common ones, with the words that begin names in the highlands. They keep their accents,
// without which many are everyday words.
var familyNames = strings.Fields(`nguyễn trần lê phạm võ huỳnh phan bùi hoàng vũ trương đỗ đặng hồ ngô dương đoàn đinh
	trịnh mai đào lương lưu lâm hà thái phùng tạ lý tô vương châu chu quách tống hứa đàm triệu thạch nông sầm lò lường
	quàng cầm tòng lù giàng vàng sùng thào mùa hờ vừ lầu bàn chảo tẩn lục vi danh sơn kim neáng điểu y h a k ka ksor
	siu rơ rmah nay kpă alăng bhling bríu zơrâm cơlâu pơloong katơr chamaléa pinăng ông bà`)

var (
	// longNumber is as long as the shortest identity, tax or telephone number.
	longNumber = lazyregexp.New(`\d(?:[ .-]?\d){8}`)
	onlyDigits = lazyregexp.New(`^\d{9,}(?:-\d{3})?$`)
)

func nameWords(text string) []string {
	return strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsMark(r) })
}

// isCapitalised reports whether a text is two to six words that each begin with a capital, as names of people and
// places do. A text in capitals doesn't count, since anything may be written so.
func isCapitalised(c sheet.Cell) bool {
	words := strings.Fields(c.Text)
	isLower := func(word string) bool { return !unicode.IsUpper([]rune(word)[0]) }
	return len(words) >= 2 && len(words) <= 6 && !slices.ContainsFunc(words, isLower) && shouts(c.Text) == 0
}

// isName reports whether a text begins as a person's name does, and is written like one.
func isName(c sheet.Cell) bool {
	words := nameWords(strings.ToLower(c.Text))
	if len(words) < 2 || len(words) > 6 || strings.ContainsFunc(c.Text, unicode.IsDigit) {
		return false
	}
	if len(words) > 2 && (words[1] == "văn" && words[0] != "nhà" || words[1] == "thị") {
		return true
	}
	isFamily := func(name string) bool { return name == words[0] || fold.Text(name) == words[0] && len(words) > 2 }
	return slices.ContainsFunc(familyNames, isFamily) && (isCapitalised(c) || shouts(c.Text) == 1)
}

// titledName matches a name behind a form of address, as in "anh Inh".
var titledName = lazyregexp.New(`(?:^|\PL)(?i:ông|bà|anh|chị|cô|chú|bác|cụ|đ/c|đồng chí) \p{Lu}`)

// identifiesPerson reports whether a name or a long number stands anywhere in a cell.
func identifiesPerson(c sheet.Cell) bool {
	if isName(c) || longNumber.MatchString(c.Text) || titledName.MatchString(c.Text) {
		return true
	}
	words := nameWords(c.Text)
	for i := 1; i < len(words); i++ {
		if pair := (sheet.Cell{Text: words[i-1] + " " + words[i]}); isCapitalised(pair) && isName(pair) {
			return true
		}
	}
	return false
}

// isOfThings reports whether the heading says that a column is about things or kinds, rather than people.
func (c column) isOfThings() bool {
	return (thingWords.MatchString(c.words) || categoryWords.MatchString(c.words)) && !personWords.MatchString(c.words)
}

func most(cells []sheet.Cell, is func(sheet.Cell) bool) bool {
	return 2*len(slices.DeleteFunc(slices.Clone(cells), is)) < len(cells)
}

// holdsNames reports whether a column is one of people's names, whatever its heading.
func (c column) holdsNames(cells []sheet.Cell) bool {
	isWords := func(cell sheet.Cell) bool { return isCapitalised(cell) || shouts(cell.Text) == 1 && !isNumber(cell) }
	return most(cells, isName) && !thingWords.MatchString(c.words) ||
		personWords.MatchString(c.words) && most(cells, isWords) && slices.ContainsFunc(cells, isName)
}

// mayBeNames reports whether recurring values must not become choices, which the definition would carry to every
// commune.
func (c column) mayBeNames(cells []sheet.Cell) bool {
	if sensitiveWords.MatchString(c.words) {
		return false // Its choices, such as ethnic groups, name nobody.
	}
	isShouted := func(cell sheet.Cell) bool { return shouts(cell.Text) == 1 && len(nameWords(cell.Text)) > 1 }
	return personWords.MatchString(c.words) || slices.ContainsFunc(cells, identifiesPerson) ||
		!c.isOfThings() && (most(cells, isCapitalised) || most(cells, isShouted))
}

// holdsIdentifiers reports whether a column of numbers seems to identify. Most amounts are shorter, or round.
func (c column) holdsIdentifiers(cells []sheet.Cell) bool {
	isIdentifier := func(cell sheet.Cell) bool {
		return onlyDigits.MatchString(cell.Text) && !strings.HasSuffix(cell.Text, "000")
	}
	return c.unit == "" && !moneyWords.MatchString(c.words) && most(cells, isIdentifier)
}

// isPersonal reports whether a column of some kind may hold personal data.
func (c column) isPersonal(k kind) bool {
	if k.describesPerson() || k != kindHamlet && sensitiveWords.MatchString(c.words) {
		return true
	}
	cells := c.filled()
	mayBeBirths := lifeWords.MatchString(c.words) || timeWords.MatchString(c.words) || !eventWords.MatchString(c.words)
	switch k {
	case kindText:
		return !c.isOfThings() || slices.ContainsFunc(cells, identifiesPerson)
	case kindDate:
		return mayBeBirths
	case kindYear:
		return mayBeBirths && len(choicesIn(cells)) != 1 // One year in all rows is the list's own.
	}
	return false
}

// couldBeCounted reports whether numbers under a column's heading would be amounts that aren't personal.
func (c column) couldBeCounted() bool {
	c.cells, c.stated = []sheet.Cell{{Kind: sheet.Number, Text: "2"}}, nil
	k := c.kindOf()
	return k >= kindInteger && !c.isPersonal(k)
}
