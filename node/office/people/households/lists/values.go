package lists

import (
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/base/text/numbers"
	"github.com/vungxa/vungxa/node/base/text/units"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/schema"
)

// maxText is how many letters a name, a code or a hamlet may have.
const maxText = 60

// tidy normalises a text's letters and spaces.
func tidy(text string) string {
	isGap := func(r rune) bool { return unicode.IsSpace(r) || unicode.IsControl(r) }
	return strings.Join(strings.FieldsFunc(norm.NFC.String(text), isGap), " ")
}

// short cuts a text to what a code may hold, or a message should show.
func short(text string) string { return cut(text, maxText) }

func cut(text string, most int) string {
	if letters := []rune(text); len(letters) > most {
		return strings.TrimSpace(string(letters[:most]))
	}
	return text
}

// nameLetters allows the apostrophes and hyphens of names such as H'Bia Niê and Y-Blok.
var nameLetters = lazyregexp.New(`^[\p{L}\p{M} '’‘‛′＇\x60´.,\p{Pd}]+$`)

// readName returns a name without the dash before a member and the remarks in brackets.
func readName(text string) (name string, fault *node.Text) {
	name = names.Capitalised(strings.Trim(tidy(brackets.ReplaceAllString(text, " ")), "-–+*.' "))
	switch {
	case name == "":
		return "", new(node.Textf("Không có họ tên.", "There is no name."))
	case strings.Contains(name, "?") || imports.HasLostLetters(name):
		return short(name), new(node.Textf("Họ tên bị mất chữ có dấu. Hãy lưu tệp gốc ở dạng .xlsx rồi chọn lại.",
			"The name has lost letters. Save the original as .xlsx, and choose that."))
	case !nameLetters.MatchString(name) || utf8.RuneCountInString(name) > maxText:
		return short(name), new(node.Textf("Ô họ tên không giống một họ tên.", "This doesn't look like a name."))
	}
	return name, nil
}

var (
	// yearAlone also takes a month, or zeros and dots in place of the day and the month.
	yearAlone = lazyregexp.New(`^(?:sn |năm |(?:0+|[.…_x?-]*)/(?:\d\d?|[.…_x?-]*)/|\d\d?[/-])?` +
		`(1[.,]?9\d\d|2[.,]?0\d\d)(?:[.,]0+)?$`)
	monthAlone = lazyregexp.New(`^(?:tháng |t)?(\d\d?)[/.-](\d{4})$`)
	noValue    = lazyregexp.New(`^(?:[-–—_.…?/0 ]*|không( có| rõ)?|chưa( có| cấp| làm)?|n/?a|null)$`)
	grouping   = strings.NewReplacer(".", "", ",", "", " ", "", "-", "", "'", "", "’", "")
)

func isEmpty(text string) bool { return noValue.MatchString(strings.ToLower(text)) }

func isTick(text string) bool {
	yes, _ := imports.Answer(text)
	return yes
}

// readBorn reads a date or a year of birth. An empty cell is no fault.
func readBorn(c sheet.Cell, days *imports.Days, today time.Time) (households.Born, *node.Text) {
	if isEmpty(c.Text) {
		return "", nil
	}
	var born string
	if m := yearAlone.FindStringSubmatch(strings.ToLower(c.Text)); m != nil {
		born = grouping.Replace(m[1])
	} else {
		day, ok, eitherWay := days.Read(c, today.Year())
		switch {
		case eitherWay:
			return "", new(node.Textf("Không rõ “%s” viết ngày trước hay tháng trước. Hãy chọn thứ tự ngày tháng.",
				"“%s” may have the day or the month first. Choose the order of dates.", short(c.Text)))
		case !ok:
			return "", new(node.Textf("Không đọc được ngày sinh “%s”.", "The birth “%s” can't be read.", short(c.Text)))
		case c.Kind == sheet.Date && day.Year() < 1905: // a stray small number in a column of dates
			return "", new(node.Textf("Ngày sinh “%s” không thể đúng.", "The birth “%s” can't be right.",
				households.ShowDay(day.Format(time.DateOnly))))
		case day.Year() == 1905: // Excel shows a year that is typed into a column of dates as a day of 1905.
			born = strconv.Itoa(int(day.Sub(sheet.FromSerial(1900)).Hours()/24) + 1900)
		default:
			born = day.Format(time.DateOnly)
		}
	}
	if born < "1900" || born > today.Format(time.DateOnly) {
		return "", new(node.Textf("Ngày sinh “%s” không thể đúng.", "The birth “%s” can't be right.", short(c.Text)))
	}
	return households.Born(born), nil
}

// readNumber reads an identity number of 12 digits, or an old one of 9. It puts back the zeros that Excel drops, if
// the year of birth that the number contains agrees.
func readNumber(text string, born households.Born) (string, *node.Text) {
	if isEmpty(text) {
		return "", nil
	}
	digits := grouping.Replace(strings.TrimSuffix(strings.TrimSuffix(text, ".0"), ",0"))
	if strings.Trim(digits, "0123456789") == "" && households.WithoutFiller(digits) != "" {
		switch padded := strings.Repeat("0", max(0, 12-len(digits))) + digits; len(digits) {
		case 9, 12:
			return digits, nil
		case 8:
			return "0" + digits, nil
		case 10, 11:
			if born != "" && strings.HasSuffix(born.Year(), padded[4:6]) {
				return padded, nil
			}
		}
	}
	return "", new(node.Textf("“%s” không phải số định danh đầy đủ, nên không được nhập.",
		"“%s” is no complete identity number, and is left out.", short(text)))
}

// readSex takes 1 and 2 as the official forms do, unless the list also has 0, which leaves their meaning open.
func readSex(text string, hasZero bool) string {
	switch word := names.Folded(text); {
	case word == "nam", word == "m", word == "male", word == "1" && !hasZero:
		return households.Male
	case word == "nu", word == "f", word == "female", word == "2" && !hasZero:
		return households.Female
	}
	return ""
}

// readRelation returns a code of the pack's list, or else the text. Of the official forms' numbers it knows those that
// stand for one relation.
func readRelation(text string, list *schema.CodeList) string {
	word := names.Folded(text)
	switch word {
	case "1", "ch", "chu ho", "chu", "ban than", "la chu ho":
		return households.RelationHead
	case "3":
		return "Con"
	}
	for _, item := range list.Items {
		if names.Folded(item.Code) == word {
			return item.Code
		}
	}
	if strings.Trim(word, "0123456789 ") == "" {
		return ""
	}
	return short(text)
}

// readMonth returns a day of the month that a cell names, or "".
func readMonth(c sheet.Cell, days *imports.Days, today time.Time) (string, *node.Text) {
	if isEmpty(c.Text) {
		return "", nil
	}
	if m := monthAlone.FindStringSubmatch(strings.ToLower(c.Text)); m != nil {
		c = sheet.Cell{Text: m[2] + "-" + m[1] + "-1"}
	}
	if day, ok, _ := days.Read(c, today.Year()+10); ok && day.Year() > 1944 && day.Year() < 2100 {
		return day.Format(time.DateOnly), nil
	}
	return "", new(node.Textf("Không đọc được tháng “%s”, nên ô này không được nhập.",
		"The month “%s” can't be read, and is left out.", short(c.Text)))
}

// withUnit applies a heading's unit to an amount. One that is too large for that unit stays as it is, and so does one
// such as 1.500 that can be read in two ways. In thousands it can't, since nobody is paid 1,500 đồng a month.
func withUnit(c sheet.Cell, unit float64) string {
	notation := numbers.Unknown
	if unit == 1e3 {
		notation = numbers.Whole
	}
	n, own, err := numbers.InCell(c.Text, c.Kind == sheet.Number, notation)
	if unit <= 1 || err != nil || own != "" || c.Kind != sheet.Number && n >= leastAmount || n*unit >= 1e8 {
		return c.Text
	}
	return strconv.FormatFloat(n*unit, 'f', 0, 64)
}

// leastAmount is the least number that is taken for đồng.
const leastAmount = 10_000

// readAmount reads đồng. A small amount may be meant in thousands, so it is left out.
func readAmount(text string) (int64, *node.Text) {
	if isEmpty(text) {
		return 0, nil
	}
	n, unit, err := numbers.Cut(text, numbers.Whole)
	isCode := strings.HasPrefix(text, "0") // such as a telephone number in the wrong column
	amount, ok := n.Int()
	if ok && err == nil && units.IsDong(unit) && !isCode && amount >= leastAmount && amount < 1e9 {
		return amount, nil
	}
	return 0, new(node.Textf("“%s” không phải số tiền tính bằng đồng, nên không được nhập.",
		"“%s” is no amount in đồng, and is left out.", short(text)))
}
