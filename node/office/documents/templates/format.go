package templates

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// The dotted gaps that stand for what isn't known.
const (
	shortGap = "……"
	gap      = "…………"
	lineGap  = "……………………………………………………………………"
)

// A placeholder's value is nil, a string, a moment or a blank.
type (
	moment struct {
		time.Time
		hasHour bool
	}
	// blank is a missing value that has a gap of its own.
	blank string
	// noDay is a missing date, with its year if that is known.
	noDay struct{ year string }
)

// The formats that may follow a placeholder's name, as in {{Ngay|chữ}}. They are spelt here as key returns them.
const (
	formatUpper    = "hoa"
	formatWords    = "chu"
	formatDay      = "ngay"
	formatHour     = "gio"
	formatInline   = "lien"
	formatLast     = "ket"
	formatOptional = "neuco"
)

var allFormats = []string{formatUpper, formatWords, formatDay, formatHour, formatInline, formatLast, formatOptional}

// key returns the form in which names are compared: without accents, capitals, spaces and punctuation, except dots.
func key(name string) string {
	return strings.Map(func(r rune) rune {
		if r == '.' || unicode.IsLetter(r) || unicode.IsDigit(r) {
			return r
		}
		return -1
	}, fold.Text(name))
}

// show writes a value in some formats. missing is set if the text is only a gap.
func show(value any, formats []string) (text string, missing bool) {
	has := func(format string) bool { return slices.Contains(formats, format) }
	switch v := value.(type) {
	case string:
		text = v
	case moment:
		text = v.show(has)
	case blank:
		text, missing = string(v), true
	case noDay:
		text, missing = v.show(has), true
	}
	if text == "" {
		text, missing = gap, true
		if has(formatHour) {
			text = noDay{}.show(has)
		}
	}
	if has(formatInline) && !missing {
		text = inline(text)
	}
	if has(formatLast) {
		text = closed(text)
	}
	if has(formatUpper) {
		text = strings.ToUpper(text)
	}
	return text, missing
}

// show follows annex I of NĐ 30/2020: days below 10 get a leading zero, and of the months only January and February.
func (m moment) show(has func(string) bool) string {
	month := strconv.Itoa(int(m.Month()))
	if m.Month() <= time.February {
		month = "0" + month
	}
	day := fmt.Sprintf("%02d/%s/%d", m.Day(), month, m.Year())
	switch {
	case has(formatWords):
		return fmt.Sprintf("ngày %02d tháng %s năm %d", m.Day(), month, m.Year())
	case has(formatHour) && m.hasHour:
		return fmt.Sprintf("%02d giờ %02d phút", m.Hour(), m.Minute())
	case has(formatHour):
		return noDay{}.show(has)
	case m.hasHour && !has(formatDay):
		return m.Format("15:04 ") + day
	}
	return day
}

func (d noDay) show(has func(string) bool) string {
	switch {
	case has(formatWords) && d.year == "":
		return "ngày …… tháng …… năm ……"
	case has(formatWords):
		return "ngày …… tháng …… năm " + d.year
	case has(formatHour):
		return "…… giờ …… phút"
	case d.year != "":
		return "……/……/" + d.year
	}
	return gap
}

var subjectPrefix = lazyregexp.New(`(?i)^\s*((v/v|v\.v|vv|về việc)(\s*[:.]\s*|\s+))+`)

// inline fits a text into a sentence: without "V/v" before it and punctuation after it, and with a small first letter,
// unless it seems to begin with a name or an abbreviation.
func inline(text string) string {
	text = strings.TrimRight(subjectPrefix.ReplaceAllString(text, ""), " \n.;,")
	words := strings.Fields(text)
	if len(words) == 0 {
		return gap
	}
	first, size := utf8.DecodeRuneInString(text)
	opening := strings.Join(words[:min(2, len(words))], " ")
	_, skip := utf8.DecodeRuneInString(opening)
	isBody := slices.ContainsFunc(bodies, func(body string) bool { return strings.HasPrefix(text, body) })
	if isBody || strings.ContainsFunc(opening[skip:], unicode.IsUpper) {
		return text
	}
	return string(unicode.ToLower(first)) + text[size:]
}

// bodies are the beginnings of names that keep their capital within a sentence.
var bodies = []string{"Ủy ban", "Uỷ ban", "Hội đồng", "Đảng", "Chính phủ", "Quốc hội", "Nhà nước", "Mặt trận"}

// closed ends a text with the mark that ends a document.
func closed(text string) string {
	return strings.TrimRight(strings.TrimSuffix(strings.TrimSpace(text), "./."), ".") + "./."
}

// grouped puts a dot between the thousands of a number, which may have a sign and a decimal comma.
func grouped(number string) string {
	whole, fraction, hasFraction := strings.Cut(number, ",")
	for i := len(whole) - 3; i > 0 && whole[i-1] != '-'; i -= 3 {
		whole = whole[:i] + "." + whole[i:]
	}
	if hasFraction {
		return whole + "," + fraction
	}
	return whole
}

// counted writes a number of things, with the leading zero that offices give to those below 10.
func counted(n int) string {
	if n == 0 {
		return "0"
	}
	return grouped(fmt.Sprintf("%02d", n))
}

// fieldValue returns the value of a placeholder for one of a record's fields.
func fieldValue(pack *schema.Pack, c *schema.Collection, f *schema.Field, values map[string]any) any {
	switch v := values[f.Name].(type) {
	case nil:
		if f.Type == schema.Date || f.Type == schema.Datetime {
			return noDay{strings.TrimPrefix(strconv.FormatInt(fields.Number(f.Year).Get(values), 10), "0")}
		}
	case bool:
		return map[bool]string{true: "Có", false: "Không"}[v]
	case []string:
		labels := make([]string, len(v))
		for i, code := range v {
			labels[i] = labelOf(pack, f, code)
		}
		if f.IsSet() { // A set has no order of its own.
			slices.SortFunc(labels, func(a, b string) int { return strings.Compare(fold.Text(a), fold.Text(b)) })
		}
		if f.List != "" {
			return strings.Join(labels, ", ")
		}
		return strings.Join(labels, "; ")
	case int64:
		return numberValue(c, f, v)
	case string:
		if day, err := time.Parse(time.DateOnly, v); err == nil && f.Type == schema.Date {
			return moment{Time: day}
		}
		return labelOf(pack, f, v)
	case schema.Fixed:
		return grouped(v.String())
	}
	return nil
}

func numberValue(c *schema.Collection, f *schema.Field, n int64) any {
	if f.Type == schema.Datetime {
		at := time.UnixMilli(n).In(c.Zone())
		clock := at.Format("15:04:05.000") // A day without an hour is stored as its first or last millisecond.
		return moment{at, clock != "00:00:00.000" && clock != "23:59:59.999"}
	}
	if isYear(c, f) {
		return strconv.FormatInt(n, 10)
	}
	return grouped(strconv.FormatInt(n, 10))
}

// isYear reports whether an integer field holds a year, which has no separator and no sum.
func isYear(c *schema.Collection, f *schema.Field) bool {
	return fields.IsYear(f) ||
		slices.ContainsFunc(c.Fields, func(date *schema.Field) bool { return date.Year == f.Name })
}

func labelOf(pack *schema.Pack, f *schema.Field, code string) string {
	if list := pack.CodeLists[f.List]; list != nil {
		if item, listed := list.Item(code); listed {
			return item.Label.VI
		}
	}
	return code
}
