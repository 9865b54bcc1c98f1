package imports

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/text/dates"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Order is the order of day and month in a date such as 05/11/2026.
type Order string

// The orders of day and month. With the empty Order, it is detected from the file's dates.
const (
	DayFirst   Order = "dmy"
	MonthFirst Order = "mdy"
)

// dateColumn holds what is known of a column's date format: what the mapping states, and what its cells show.
type dateColumn struct {
	format, layout string // of the mapping; may be empty
	heading        string

	votes            // of the texts that can only be read one way
	codes      votes // of the texts that lie near the day in their row's code only if they are read one way
	either     int   // texts that can be read both ways
	late       int   // a workbook's own dates that can't have been swapped: after the 12th, or near their code's day
	swapped    int   // a workbook's own dates that lie near their code's day only with day and month exchanged
	shortYears int
}

// votes count the dates that show each order of day and month.
type votes struct{ dayFirst, monthFirst int }

func (v votes) any() bool { return v != votes{} }

// winner returns the order that more dates show, and whether the others are few enough to be typing mistakes.
func (v votes) winner() (o Order, sure bool) {
	if v.monthFirst > v.dayFirst {
		return MonthFirst, v.monthFirst > 10*v.dayFirst
	}
	return DayFirst, 10*v.monthFirst <= v.dayFirst
}

// readDate parses a cell's date, which may also be a bare number: 20261231, or a workbook's count of days.
func readDate(text string) (dates.Written, bool) { return readDateUnder("", text) }

func readDateUnder(heading, text string) (dates.Written, bool) {
	if w, ok := dates.ParseUnder(heading, text); ok {
		return w, true
	}
	if t, err := time.Parse("20060102", text); err == nil {
		return dates.Of(t), true
	}
	const from, to = 3654, 73051 // 1910 and 2100, as a workbook counts
	days, err := strconv.ParseFloat(strings.Replace(text, ",", ".", 1), 64)
	// 041126 is a typed date, not a count of days.
	return dates.Of(sheet.FromSerial(days)), err == nil && days >= from && days < to && text[0] != '0'
}

func number(digits string) int { n, _ := strconv.Atoi(digits); return n }

func (d *dateColumn) observe(c sheet.Cell) {
	w, ok := d.read(c)
	switch {
	case !ok:
		return
	case c.Kind == sheet.Date && w.Day > 12:
		d.late++
	case !w.Swappable, min(w.Day, w.Month) > 12, max(w.Day, w.Month) > 31:
	case w.Day > 12, w.Month <= 12 && w.FitsWeekday() && !w.Swapped().FitsWeekday():
		d.dayFirst++
	case w.Month > 12, !w.FitsWeekday() && w.Swapped().FitsWeekday():
		d.monthFirst++
	default:
		d.either++
	}
	if w.ShortYear {
		d.shortYears++
	}
}

// DayInCode returns the day in a dossier's official code, at midnight in a zone. ok is false for any other text.
func DayInCode(code string, zone *time.Location) (day time.Time, ok bool) {
	parts := strings.Split(schema.TypedOfficialCode(code), "-")
	if len(parts) < 2 {
		return day, false
	}
	day, err := time.ParseInLocation("060102", parts[1][len(parts[1])-6:], zone)
	return day, err == nil
}

// IsNearCodeDay reports whether a receipt lies within a week of the day in its code.
func IsNearCodeDay(receipt, codeDay time.Time) bool {
	return receipt.Sub(codeDay).Abs() < 8*24*time.Hour
}

// observeReceipt notes which reading of a day of receipt lies near the day in its row's code. The two readings are at
// least 27 days apart.
func (d *dateColumn) observeReceipt(c sheet.Cell, codeDay time.Time) {
	w, ok := d.read(c)
	if !ok || max(w.Day, w.Month) > 12 || w.Day == w.Month {
		return
	}
	if w.ShortYear {
		w.Year += 2000
	}
	isNear := func(w dates.Written) bool {
		wall, _ := w.Wall()
		return IsNearCodeDay(wall, codeDay)
	}
	switch straight, turned := isNear(w), isNear(w.Swapped()); {
	case straight && c.Kind == sheet.Date:
		d.late++
	case turned && c.Kind == sheet.Date:
		d.swapped++
	case straight && w.Swappable:
		d.codes.dayFirst++
	case turned && w.Swappable:
		d.codes.monthFirst++
	}
}

// order returns the column's date order, and whether it is certain enough to read ambiguous dates. A single month-first
// date may be a typing mistake, and so proves nothing.
func (d *dateColumn) order(chosen Order) (o Order, sure bool) {
	switch {
	case chosen != "":
		return chosen, true
	case strings.HasPrefix(d.format, "M"):
		return MonthFirst, d.dayFirst <= d.monthFirst
	case strings.HasPrefix(d.format, "d"):
		return DayFirst, d.monthFirst <= d.dayFirst
	}
	o, sure = d.winner()
	return o, sure && d.votes != votes{monthFirst: 1}
}

var (
	// dateInText finds a date with slashes, also among words.
	dateInText     = lazyregexp.New(`(?:^|\s)(\d\d?/\d\d?/\d{4})(?:$|[\s.,;)])`)
	saysMonthFirst = lazyregexp.New(`\bmm? ?[/.-] ?dd?\b|thang ?[/,-] ?ngay`)
	saysDayFirst   = lazyregexp.New(`\bdd? ?[/.-] ?mm?\b|\(ngay ?/ ?thang`)
)

// orderIn returns the order that a folded heading states, as in "Ngày nhận (mm/dd/yyyy)", or "".
func orderIn(heading string) Order {
	switch {
	case strings.Contains(heading, "yy-mm"), strings.Contains(heading, "yy/mm"):
	case saysMonthFirst.MatchString(heading):
		return MonthFirst
	case saysDayFirst.MatchString(heading):
		return DayFirst
	}
	return ""
}

// observeDates counts a row's dates for their columns and for the file. A column that isn't imported counts too.
func (v *converter) observeDates(row sheet.Row) {
	for _, c := range v.cells {
		if c.dates == nil {
			continue
		}
		from := v.gather(c, row)
		if !v.basic && from.Text != "" && !isDigits(from.Text[:1]) && v.isDeadline(c.field) {
			if m := dateInText.FindStringSubmatch(from.Text); m != nil {
				from.Text = m[1] // of a deadline in words
			}
		}
		c.dates.observe(from)
		if !v.basic && c.dates.layout == "" {
			v.allDates.heading = c.dates.heading
			v.allDates.observe(from)
			if day, ok := v.codeDayFor(c, row); ok {
				c.dates.observeReceipt(from, day)
				v.allDates.observeReceipt(from, day)
			}
		}
	}
	if v.former != nil {
		v.former.observeDates(row)
	}
	for i, c := range row.Cells {
		if !v.basic && strings.Count(c.Text, "/") == 2 && len(c.Text) <= 24 && v.cellAt(i) == nil &&
			dateInText.MatchString(c.Text) {
			v.allDates.observe(c)
		}
	}
}

// codeDayFor returns the day in a row's official code, if c is the day of receipt.
func (v *converter) codeDayFor(c *cell, row sheet.Row) (day time.Time, ok bool) {
	if kpi := v.Collection.KPI; kpi == nil || c.field.Name != kpi.Received {
		return day, false
	}
	for _, code := range []*cell{v.key, v.cellOf(v.Collection.CodeField), v.cellOf(v.Collection.OfficialField)} {
		if code != nil && !ok {
			day, ok = DayInCode(v.gather(code, row).Text, time.UTC)
		}
	}
	return day, ok
}

// orderOf returns the order of day and month in which a column is read: the chosen one, or else the one that the file
// shows, or else the usual one.
func (v *converter) orderOf(d *dateColumn) (o Order, sure bool) {
	if v.basic || v.Choices.Dates != "" {
		return d.order(v.Choices.Dates)
	}
	if o, sure = v.shownOrder(d); o == "" {
		return cmp.Or(v.UsualDates, DayFirst), true
	}
	return o, sure
}

// shownOrder returns the order that the whole file shows for a column, or "". Any date that can only be read one way
// shows the order of all, and so do the days in the codes. Where the file has both orders, the column's own dates count
// first. It isn't sure if dates and codes disagree.
func (v *converter) shownOrder(d *dateColumn) (o Order, sure bool) {
	all := v.allDates
	for _, c := range v.cells { // a heading's word counts for its neighbours as two dates do
		if c.dates != nil && c.dates.layout == "" && c.dates.format == usualFormats[MonthFirst] {
			all.monthFirst += 2
		}
	}
	codes := all.codes
	if d.format != "" || d.any() {
		codes = d.codes
	}
	switch {
	case d.format != "":
		o, sure = d.order("")
	case all.monthFirst > 0 && all.dayFirst == 0:
		o, sure = MonthFirst, true
	case d.any():
		o, sure = d.order("")
	case all.any():
		o, sure = all.order("")
	}
	byCodes, codesAgree := codes.winner()
	switch {
	case !codes.any():
		return o, sure
	case o == "":
		return byCodes, codesAgree
	}
	return o, sure && codesAgree && byCodes == o
}

// DateOrder says how the days and months of a file were told apart.
type DateOrder struct {
	Shown Order // what the file's own dates and codes agree on, or ""
	// InDoubt reports whether a person should choose the order: some dates can be read both ways, and the file
	// disagrees with itself or with Job.UsualDates.
	InDoubt bool
}

func (v *converter) dateOrder() (found DateOrder) {
	isMixed := false
	for _, c := range v.cells {
		if c.dates != nil && (c.dates.any() || c.dates.either > 0) {
			order, sure := v.shownOrder(c.dates)
			isUnclear := order != "" && (!sure || order != cmp.Or(v.UsualDates, order))
			found.InDoubt = found.InDoubt || isUnclear && c.dates.either > 0 && v.Choices.Dates == ""
			found.Shown = cmp.Or(found.Shown, order)
			isMixed = isMixed || order != "" && (!sure || order != found.Shown)
		}
	}
	if isMixed {
		found.Shown = ""
	}
	return found
}

var (
	againstFile = cause{Doubtful, "against-file",
		"đã đọc theo thứ tự ngày tháng bạn chọn, nhưng các ngày hoặc mã hồ sơ trong tệp cho thấy thứ tự ngược lại",
		"read in the order of day and month that you chose, although the file's dates or codes show the other"}
	swappedBack = cause{Doubtful, "swapped-back",
		"ngày trong mã hồ sơ cho thấy Excel đã đảo ngày và tháng; máy đã đảo lại",
		"the days in the dossiers' codes show that Excel has swapped day and month; they were swapped back"}
	otherWeekday = cause{Doubtful, "other-weekday", "thứ ghi trong ô không khớp với ngày; hãy xem lại ngày này",
		"this date doesn't fall on the weekday that the cell names; check it"}
)

var restsOnOneDate = cause{Doubtful, "month-first",
	"đã đọc tháng trước ngày, vì một ngày khác trong tệp viết như vậy; nếu sai, hãy chọn thứ tự (trên trang, hoặc " +
		"--dates dmy)",
	"read with the month first, as one other date of the file is; if not, choose the order (on the page, or --dates " +
		"dmy)"}

// maySwap reports whether Excel seems to have swapped day and month in the column: set to the other order, it converts
// only the dates that it can read that way, and leaves the rest as text.
func (d *dateColumn) maySwap() bool { return d.any() && d.late+d.either == 0 || d.swapped > 0 }

// read parses a date cell. It prefers the mapping's format where only that can decide, as in ddMMyyyy or yyyy-dd-MM.
func (d *dateColumn) read(c sheet.Cell) (dates.Written, bool) {
	w, ok := readDateUnder(d.heading, c.Text)
	shortYear := strings.Contains(d.format, "yy") && !strings.Contains(d.format, "yyyy")
	if ok && shortYear && strings.HasPrefix(d.format, "yy") && w.Swappable && w.ShortYear {
		w.Day, w.Year, w.Swappable = w.Year, w.Day, false
		if strings.Index(d.format, "d") < strings.Index(d.format, "M") {
			w.Day, w.Month = w.Month, w.Day
		}
		return w, true
	}
	if c.Kind == sheet.Date || ok && w.Swappable {
		return w, ok
	}
	if t, err := time.Parse(d.layout, c.Text); err == nil {
		if w, ok = dates.Of(t), true; strings.Contains(d.format, "XXX") {
			w.Zone = t.Location()
		}
		if shortYear { // the field decides the century
			w.Year, w.ShortYear = w.Year%100, true
		}
	}
	return w, ok
}

var usualFormats = map[Order]string{DayFirst: "dd/MM/yyyy", MonthFirst: "MM/dd/yyyy"}

// dated parses a date or a timestamp. atEnd means that the file ends right after it, so it may be truncated.
func (v *converter) dated(c *cell, from sheet.Cell, atEnd bool) (any, *RowError) {
	d := c.dates
	order, sure := v.orderOf(d)
	format := cmp.Or(usualFormats[v.Choices.Dates], d.format, usualFormats[order])
	w, ok := d.read(from)
	lacksYear := !ok && !atEnd && v.takesTitleYear(c, from)
	if lacksYear {
		w, ok = readDate(from.Text + "/" + v.table.titleYear(from.Text))
	}
	switch {
	case !ok && atEnd:
		return nil, cutValue.found()
	case !ok && len(from.Text) == 4 && isDigits(from.Text):
		return nil, yearAlone.found()
	case !ok:
		return nil, notADate.found(format)
	case atEnd && w.ShortYear && d.shortYears == 1 && (w.Year == 19 || w.Year == 20):
		return nil, cutValue.found()
	case w.Swappable && !sure && max(w.Day, w.Month) <= 12 && w.Day != w.Month:
		return nil, eitherWay.found()
	}
	wasSwapped := from.Kind == sheet.Date && w.Day <= 12 && v.allDates.swapped > 10*v.allDates.late
	if wasSwapped || w.Swappable && order == MonthFirst {
		w = w.Swapped()
	}
	finding := v.judgeYear(c.field, &w)
	wall, exists := w.Wall()
	if !exists {
		return nil, noSuchDay.found(format)
	}
	if lacksYear {
		finding = cmp.Or(finding, yearOfTitle.found())
	}
	if why := v.doubtAboutOrder(d, from, w, wasSwapped); why != nil {
		finding = cmp.Or(finding, why.found())
	}
	if c.field.Type == schema.Date {
		return v.dayOf(wall, w.Zone), finding
	}
	if w.Zone == nil && w.Clock == 0 && v.Collection.IsDeadline(c.field.Name) {
		w.Zone = v.Collection.Zone() // the office's midnight stands for a deadline's whole day
	}
	t, odd := moment(wall, cmp.Or(w.Zone, v.zone))
	if why, is := oddClocks[odd]; is {
		finding = cmp.Or(finding, why.found())
	}
	return t.UnixMilli(), finding
}

// doubtAboutOrder returns why a person should check the day and month that were read from a cell, or nil.
func (v *converter) doubtAboutOrder(d *dateColumn, from sheet.Cell, w dates.Written, wasSwapped bool) *cause {
	all := &v.allDates
	switch {
	case !w.FitsWeekday():
		return &otherWeekday
	case w.Day == w.Month:
	case wasSwapped:
		return &swappedBack
	case from.Kind == sheet.Date && w.Day <= 12 && (d.maySwap() || all.maySwap()):
		return &maybeSwapped
	case !w.Swappable || w.Day > 12 || v.basic:
	case v.Choices.Dates != "":
		if shown, sure := v.shownOrder(d); sure && shown != v.Choices.Dates && d.format == "" {
			return &againstFile
		}
	case all.votes == votes{monthFirst: 1} && !all.codes.any() && d.format == "" && v.UsualDates != MonthFirst:
		return &restsOnOneDate
	}
	return nil
}

const fullDate = `(\d\d?[/.-]\d\d?[/.-]20\d\d)`

var (
	dayAndMonth = lazyregexp.New(`^\d\d?/\d\d?$`)
	namedYear   = lazyregexp.New(`\bnam:? (20\d\d)\b`) // in folded text
	// namedPeriod finds a month or a quarter with its year. A document's number, such as 30/2020, is none.
	namedPeriod = lazyregexp.New(`\b(?:thang|t|qu[yi])[ .:]*(?:\d\d?|iv|i{1,3}) ?[/.,–-] ?(20\d\d)\b`)
	namedSpan   = lazyregexp.New(fullDate + ` ?(?:den(?: het)?(?: ngay)?:?|[–-]) ?` + fullDate)
	yearOfTitle = cause{Doubtful, "title-year", "ô không ghi năm; đã lấy năm ghi ở đầu sổ",
		"the cell has no year; the one in the list's title was taken"}
)

// takesTitleYear reports whether a cell is the day of an entry in a year's book, written without that year. A row's
// other dates may lie in the year before or after.
func (v *converter) takesTitleYear(c *cell, from sheet.Cell) bool {
	kpi := v.Collection.KPI
	return !v.basic && v.Mapping == nil && kpi != nil && c.field.Name == kpi.Received &&
		dayAndMonth.MatchString(from.Text)
}

// textAbove returns the text of the rows above the headings.
func (t *table) textAbove() string {
	var lines []string
	for _, row := range t.head {
		if row.Number < t.header.Number {
			lines = append(lines, strings.Join(row.Filled(), " "))
		}
	}
	return strings.Join(lines, "\n")
}

// titleYear returns the year that the title gives a day such as 28/12, or "" if it gives none or several.
func (t *table) titleYear(day string) string {
	title := fold.Text(t.textAbove())
	return cmp.Or(yearInSpan(title, day), onlyYear(title, namedYear), onlyYear(title, namedPeriod))
}

// yearInSpan returns the only year in which a day lies between the two dates that a folded title names, or "".
func yearInSpan(title, day string) (year string) {
	m := namedSpan.FindStringSubmatch(title)
	if m == nil {
		return ""
	}
	from, hasFrom := dates.Read(m[1])
	until, hasUntil := dates.Read(m[2])
	for y := from.Year(); hasFrom && hasUntil && y <= until.Year(); y++ {
		if at, ok := dates.Read(day + "/" + strconv.Itoa(y)); ok && !at.Before(from) && !at.After(until) {
			if year != "" {
				return ""
			}
			year = strconv.Itoa(y)
		}
	}
	return year
}

func onlyYear(title string, named *lazyregexp.Regexp) (year string) {
	for _, m := range named.FindAllStringSubmatch(title, -1) {
		if year != "" && year != m[1] {
			return ""
		}
		year = m[1]
	}
	return year
}

// dayOf returns the date of a wall-clock time in zone, as seen at the office: web systems export the office's midnight
// as 17:00Z of the day before. With a mapping, the day is taken as it is written.
func (v *converter) dayOf(wall time.Time, zone *time.Location) string {
	if zone != nil && v.Mapping == nil && !wall.Equal(wall.Truncate(24*time.Hour)) {
		t, _ := moment(wall, zone)
		wall = t.In(v.zone)
	}
	return wall.Format(time.DateOnly)
}

var oddClocks = map[clockOdd]cause{clockTwice: timeTwice, clockSkipped: timeSkipped}

// earliestNow is used as the current year when judging dates on a machine whose clock has been reset.
const earliestNow = 2026

// judgeYear completes a two-digit year, and checks that the year is plausible for the field.
func (v *converter) judgeYear(f *schema.Field, w *dates.Written) *RowError {
	now := max(v.Now.Year(), earliestNow)
	first, last, past := now-50, now+10, false
	if kpi := v.Collection.KPI; kpi != nil && (f.Name == kpi.Received || f.Name == kpi.Resolved) {
		last, past = now+1, true
	} else if f.Name == v.person.Born {
		first, last, past = now-115, now, true
	}
	if w.ShortYear {
		w.Year = last - (last-w.Year)%100
	}
	switch {
	case w.Year < 1900, w.Year > now+100, past && w.Year > now+10:
		return wrongYear.found(w.Year)
	case w.Year < first, w.Year > last:
		return oddYear.found(w.Year)
	}
	return nil
}
