package imports

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/records/schema"
)

const inYear = `(?:(?: ?[/.,–—-] ?(?:nam )?| nam | )(\d{4}))?$`

// The ways to state a deadline in words. They match folded text.
var (
	noDeadline = lazyregexp.New(`^(?:(?:thuc hien|nhiem vu|bao cao) )?(?:thuong xuyen|tx$|lien tuc|dinh ky|` +
		`hang (?:ngay|tuan|thang|quy|nam)|khong(?: co| quy dinh| xac dinh| ghi)?(?: thoi)?(?: han)?$|` +
		`chua (?:co|xac dinh)|(?:sau )?khi (?:co|phat sinh)|theo (?:ke hoach|quy dinh|yeu cau|tien do|chi dao|lich))`)
	leadIn = lazyregexp.New(`^(?:(?:hoan thanh|xong|bao cao|du kien|thoi han|han chot|han|cham nhat|muon nhat|la|` +
		`vao|den|het|trong|truoc|cuoi)\b:? ?)+`)
	dateRange = lazyregexp.New(`^(?:tu )?.*?[\divx](?: den | ?[–—] ?| - )(.+)$|^\d\d?/\d\d?(?:/\d{4})?-(\d\d?/.+)$`)
	inQuarter = lazyregexp.New(`^(?:quy|qui|q)\.? ?(iv|i{1,3}|0?[1-4])` + inYear)
	inMonth   = lazyregexp.New(`^(?:(?:thang|thg|t)\.? ?(\d\d?)` + inYear + `|(\d\d?)[/.-](\d{4})$)`)
	inHalf    = lazyregexp.New(`^0?6 thang (dau|cuoi)(?: nam)?` + inYear)
	wholeYear = lazyregexp.New(`^(?:ca )?(?:nam ?)?(20\d\d)?$`)
	anyYear   = lazyregexp.New(`20\d\d`)
	dayAlone  = lazyregexp.New(`^(?:ngay )?(\d\d?)(?:[/.-]| thang )(\d\d?)$`)
	inDays    = lazyregexp.New(`^(?:sau |vong )?(\d{1,3}) ngay( lam viec)?` +
		`(?: ke tu (?:ngay|khi) (?:giao|nhan).*)?$`)
)

var (
	deadlineRead = cause{Noted, "deadline-words", "hạn viết bằng lời; đã lấy ngày cuối cùng của hạn đó",
		"the deadline is given in words; its last day was taken"}
	deadlineNone = cause{Noted, "no-deadline", "việc không có ngày đến hạn; ô hạn được để trống",
		"this names no day, so the deadline is left empty"}
	deadlineGuess = cause{Doubtful, "deadline-guess",
		"hạn không ghi rõ ngày hoặc năm; hãy xem ngày máy tính ra có đúng không",
		"the deadline leaves its day or year open; check the date that was worked out"}
)

// deadlineInWords reads a deadline that is no plain date, given the day on which the work began, which may be zero.
// It returns the text of a date, or "" for work without a deadline. The cause is nil if the words are not understood.
func deadlineInWords(text string, began time.Time) (string, *cause) {
	folded := strings.Trim(fold.Text(text), " .()")
	if noDeadline.MatchString(folded) && !hasDigit(folded) {
		return "", &deadlineNone
	}
	if m := dateRange.FindStringSubmatch(folded); m != nil {
		// In "Quý II - 2026" the dash leads to the quarter's year. In "2026 - 2027" it is a range.
		end := m[1] + m[2]
		if !wholeYear.MatchString(end) || anyYear.MatchString(strings.TrimSuffix(folded, end)) {
			folded = end
		}
	}
	lead := leadIn.FindString(folded)
	rest := folded[len(lead):]
	if date := withAccents.Replace(rest); !isDigits(date) {
		if _, ok := readDate(date); ok { // "trước ngày 20" includes that day, as offices mean it
			return date, &deadlineRead
		}
	}
	first, last, sure := periodOf(rest, began)
	if strings.Contains(lead, "truoc") && !strings.Contains(lead, "cuoi") && !first.Equal(last) {
		last, sure = first.AddDate(0, 0, -1), false
	}
	switch {
	case first.IsZero():
		return text, nil
	case sure:
		return last.Format(time.DateOnly), &deadlineRead
	}
	return last.Format(time.DateOnly), &deadlineGuess
}

// withAccents restores the words of a date, which folding has stripped.
var withAccents = strings.NewReplacer("ngay", "ngày", "thang", "tháng", "nam", "năm", "gio", "giờ", "phut", "phút")

// periodOf returns the first and last day that a folded text names, or zero times. sure is false if it had to count
// from began, the day on which the work began.
func periodOf(text string, began time.Time) (first, last time.Time, sure bool) {
	var month, months, day int
	var year string
	if m := inQuarter.FindStringSubmatch(text); m != nil {
		quarter := max(number(m[1]), slices.Index([]string{"", "i", "ii", "iii", "iv"}, m[1]))
		month, months, year = 3*quarter-2, 3, m[2]
	} else if m := inMonth.FindStringSubmatch(text); m != nil {
		month, months, year = number(m[1]+m[3]), 1, m[2]+m[4]
	} else if m := inHalf.FindStringSubmatch(text); m != nil {
		month, months, year = map[string]int{"dau": 1, "cuoi": 7}[m[1]], 6, m[2]
	} else if m := wholeYear.FindStringSubmatch(text); m != nil && text != "" {
		month, months, year = 1, 12, m[1]
	} else if m := dayAlone.FindStringSubmatch(text); m != nil {
		day, month = number(m[1]), number(m[2])
	} else if m := inDays.FindStringSubmatch(text); m != nil && !began.IsZero() {
		last = addDays(began, number(m[1]), m[2] != "")
		return last, last, false
	} else if text == "ngay" { // trong ngày
		return began, began, false
	}
	if month < 1 || month > 12 || year == "" && began.IsZero() || day == 0 && months == 0 {
		return time.Time{}, time.Time{}, false
	}
	for y := cmp.Or(number(year), began.Year()); ; y++ { // without a year, it is the next such period
		first = time.Date(y, time.Month(month), max(day, 1), 0, 0, 0, 0, time.UTC)
		if last = first; months > 0 {
			last = first.AddDate(0, months, -1)
		}
		if int(first.Month()) != month {
			return time.Time{}, time.Time{}, false
		}
		if year != "" || !last.Before(began) {
			return first, last, year != ""
		}
	}
}

// addDays returns the date n days after day. If working is true, only Monday to Friday count. It knows no holidays, so
// its result is shown as a guess.
func addDays(day time.Time, n int, working bool) time.Time {
	for n > 0 {
		if day = day.AddDate(0, 0, 1); !working || day.Weekday() != time.Saturday && day.Weekday() != time.Sunday {
			n--
		}
	}
	return day
}

// beganOn returns the day on which a row's work was received, as midnight in UTC, or the zero time.
func (v *converter) beganOn(row sheet.Row) time.Time {
	if kpi := v.Collection.KPI; kpi != nil && v.cellOf(kpi.Received) != nil {
		c := v.cellOf(kpi.Received)
		value, _ := v.dated(c, v.gather(c, row), false)
		if ms, ok := value.(int64); ok {
			t := time.UnixMilli(ms).In(v.zone)
			return time.Date(t.Year(), t.Month(), t.Day(), 0, 0, 0, 0, time.UTC)
		}
	}
	return time.Time{}
}

// isDeadline reports whether a field holds a deadline, even in a collection without figures, such as conclusions.
func (v *converter) isDeadline(f *schema.Field) bool {
	return v.Collection.IsDeadline(f.Name) || isDate(f) && f.Label.VI == "Hạn"
}

// deadline turns a deadline in words into a date, and returns the finding to report. Other text stays as it is.
func (v *converter) deadline(c *cell, from sheet.Cell, row sheet.Row) (sheet.Cell, *cause) {
	text := cmp.Or(from.Shown, from.Text)
	if _, isDate := c.dates.read(from); isDate && from.Shown == "" {
		return from, nil
	}
	date, why := deadlineInWords(text, v.beganOn(row))
	if why == nil {
		return from, nil
	}
	return sheet.Cell{Text: date}, why
}

var deadlineEarly = cause{Doubtful, "deadline-early",
	"hạn này trước ngày ở cột %s; có thể ô chỉ gõ ngày và tháng, và Excel đã tự thêm sai năm",
	"this deadline is before the date in column %s; if it was typed without a year, Excel may have added the wrong one"}

// checkDeadline points out a deadline that ends before its work begins, unless the register has its own check for that.
func (v *converter) checkDeadline(j *judged) {
	received, _, due := v.Collection.Fact(j.Values)
	if v.basic || received == nil || due == nil || *due >= *received {
		return
	}
	kpi := v.Collection.KPI
	if !slices.ContainsFunc(v.Collection.Checks, func(c schema.Check) bool {
		return slices.Contains(c.Order, kpi.Received) && slices.Contains(c.Order, kpi.Due)
	}) {
		day := time.UnixMilli(*due).In(v.Collection.Zone()).Format("02/01/2006")
		j.note(deadlineEarly.found(v.columnOf(kpi.Received)), v.columnOf(kpi.Due), day)
	}
}
