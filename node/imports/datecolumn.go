package imports

import (
	"cmp"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/sheet"
)

// Order says what 05/11/2026 means.
type Order string

// The orders. The empty one leaves it to each column.
const (
	DayFirst   Order = "dmy"
	MonthFirst Order = "mdy"
)

// dateColumn is how a column writes its dates: what the mapping says, and what its cells show.
type dateColumn struct {
	format, layout string // of the mapping; may be empty

	dayFirst, monthFirst, either int // texts that can only be read one way, or both ways
	late                         int // a workbook's own dates after the 12th
	shortYears                   int
}

func (d *dateColumn) observe(c sheet.Cell) {
	w, ok := readDate(c.Text)
	switch {
	case !ok:
		return
	case c.Kind == sheet.Date && w.day > 12:
		d.late++
	case !w.swappable, min(w.day, w.month) > 12, max(w.day, w.month) > 31:
	case w.day > 12:
		d.dayFirst++
	case w.month > 12:
		d.monthFirst++
	default:
		d.either++
	}
	if w.shortYear {
		d.shortYears++
	}
}

// order is the column's, and whether it is clear enough for dates that read both ways. A single
// date against the country's habit may be a slip of the hand, and so proves nothing.
func (d *dateColumn) order(chosen Order) (o Order, sure bool) {
	switch {
	case chosen != "":
		return chosen, true
	case strings.HasPrefix(d.format, "M"):
		return MonthFirst, d.dayFirst <= d.monthFirst
	case strings.HasPrefix(d.format, "d"):
		return DayFirst, d.monthFirst <= d.dayFirst
	case d.monthFirst > d.dayFirst:
		return MonthFirst, d.monthFirst > max(1, 10*d.dayFirst)
	}
	return DayFirst, 10*d.monthFirst <= d.dayFirst
}

// read prefers the mapping's format where only that can tell, as in ddMMyyyy or yyyy-dd-MM.
func (d *dateColumn) read(c sheet.Cell) (written, bool) {
	w, ok := readDate(c.Text)
	if t, err := time.Parse(d.layout, c.Text); err == nil && c.Kind != sheet.Date && (!ok || !w.swappable) {
		if w, ok = writtenAs(t), true; strings.Contains(d.format, "XXX") {
			w.zone = t.Location()
		}
	}
	return w, ok
}

var usualFormats = map[Order]string{DayFirst: "dd/MM/yyyy", MonthFirst: "MM/dd/yyyy"}

// dated reads a date or a moment. atEnd says that the file stops right after it.
func (v *converter) dated(c *cell, from sheet.Cell, atEnd bool) (any, *RowError) {
	d := c.dates
	order, sure := d.order(v.Choices.Dates)
	format := cmp.Or(usualFormats[v.Choices.Dates], d.format, usualFormats[order])
	w, ok := d.read(from)
	switch {
	case !ok && atEnd:
		return nil, cutValue.found()
	case !ok && len(from.Text) == 4 && isDigits(from.Text):
		return nil, yearAlone.found()
	case !ok:
		return nil, notADate.found(format)
	case atEnd && w.shortYear && d.shortYears == 1 && (w.year == 19 || w.year == 20):
		return nil, cutValue.found()
	case w.swappable && !sure && max(w.day, w.month) <= 12 && w.day != w.month:
		return nil, eitherWay.found()
	case w.swappable && order == MonthFirst:
		w.day, w.month = w.month, w.day
	}
	finding := v.judgeYear(c.field, &w)
	wall, exists := w.wall()
	if !exists {
		return nil, noSuchDay.found(format)
	}
	if from.Kind == sheet.Date && d.dayFirst > 0 && d.late+d.either == 0 && w.day != w.month {
		finding = cmp.Or(finding, maybeSwapped.found())
	}
	if c.field.Type == schema.Date {
		return v.dayOf(wall, w.zone), finding
	}
	if w.zone == nil && w.clock == 0 && v.Collection.IsDeadline(c.field.Name) {
		w.zone = v.Collection.Zone() // the office's midnight stands for a deadline's whole day
	}
	t, odd := moment(wall, cmp.Or(w.zone, v.zone))
	if why, is := oddClocks[odd]; is {
		finding = cmp.Or(finding, why.found())
	}
	return t.UnixMilli(), finding
}

// dayOf is the office's day: web systems export its midnight as 17:00Z of the day before.
// A mapping takes the day as it is written.
func (v *converter) dayOf(wall time.Time, zone *time.Location) string {
	if zone != nil && v.Mapping == nil && !wall.Equal(wall.Truncate(24*time.Hour)) {
		t, _ := moment(wall, zone)
		wall = t.In(v.zone)
	}
	return wall.Format(time.DateOnly)
}

var oddClocks = map[clockOdd]cause{clockTwice: timeTwice, clockSkipped: timeSkipped}

// earliestNow stands in for the year on a machine whose clock has been reset.
const earliestNow = 2026

// judgeYear completes a year of two digits, and holds it to what the field can mean.
func (v *converter) judgeYear(f *schema.Field, w *written) *RowError {
	now := max(v.Now.Year(), earliestNow)
	first, last, past := now-50, now+10, false
	if kpi := v.Collection.KPI; kpi != nil && (f.Name == kpi.Received || f.Name == kpi.Resolved) {
		last, past = now+1, true
	} else if f.Name == v.person.Born {
		first, last, past = now-115, now, true
	}
	if w.shortYear {
		w.year = last - (last-w.year)%100
	}
	switch {
	case w.year < 1900, w.year > now+100, past && w.year > now+10:
		return wrongYear.found(w.year)
	case w.year < first, w.year > last:
		return oddYear.found(w.year)
	}
	return nil
}
