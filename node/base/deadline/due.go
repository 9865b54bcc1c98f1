// Package deadline computes the deadline by which an office must answer, and explains the result.
//
// A term is a number of hours, working days, days or months, or "the same day". It starts at receipt, or on the next
// working day if the dossier arrived after the cut-off time or while the office was closed. Days are counted from the
// day after that. Time spent waiting for the citizen doesn't count. The answer lists every rule that was applied as a
// [Step], so that a person can check it. Clock hours, unlike office hours, also start and run at night.
//
// No law is hard-coded. Terms, cut-off times, office hours and days off are data from the pack and the office.
package deadline

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node"
)

// Unit is what a term is counted in.
type Unit string

// The units in which a term can be counted.
const (
	SameDay     Unit = "same_day"
	Hours       Unit = "hours" // in which the office is open
	WorkingDays Unit = "working_days"
	Days        Unit = "days"
	Months      Unit = "months"

	// Clock hours also run at night. It isn't known whether the law counts days off, so a rule chooses.
	ClockHours            Unit = "clock_hours"
	ClockHoursLessDaysOff Unit = "clock_hours_less_days_off"
)

// RunsAtNight reports whether a unit counts clock hours.
func (u Unit) RunsAtNight() bool { return u == ClockHours || u == ClockHoursLessDaysOff }

func (u Unit) inHours() bool { return u == Hours || u.RunsAtNight() }

// Term is the time that an office has to process a dossier.
type Term struct {
	Amount int
	Unit   Unit
	CutOff Clock // later receipts count from the next working day; 0 if none
}

// Clock is a time of day, in minutes since midnight.
type Clock int

func (c Clock) String() string { return fmt.Sprintf("%d:%02d", c/60, c%60) }

// ParseClock reads "07:30".
func ParseClock(s string) (Clock, error) {
	t, err := time.Parse("15:04", s)
	return Clock(t.Hour()*60 + t.Minute()), err
}

// Answer is a computed deadline, with the steps that explain it.
type Answer struct {
	At time.Time // the end of the last day that counts, or the hour
	// Provisional reports that a year is counted whose days off are only proposed.
	Provisional bool
	Steps       []Step
}

// Step is one rule that was applied in computing a deadline.
type Step struct {
	At   time.Time // what it led to
	Says node.Text
}

// maxDays bounds a search for a working day: an office that never opens has none.
const maxDays = 5000

// Compute returns the deadline for a dossier with a term and a time of receipt. Its error says what is wrong with the
// calendar or the term.
func Compute(t Term, received time.Time, c *Calendar) (Answer, error) {
	if err := t.check(); err != nil {
		return Answer{}, err
	}
	a := &account{term: t, calendar: c, left: t.Amount * t.Unit.size()}
	return a.run(received)
}

// Resume returns the new deadline of a dossier that was due at was, and waited for the citizen from paused until came.
// The rest of its term runs from came. began is when the term started running: at the receipt, or after the previous
// wait.
func Resume(t Term, began, was, paused, came time.Time, c *Calendar) (Answer, error) {
	if err := t.check(); err != nil {
		return Answer{}, err
	}
	if paused.After(was) { // it was late already, so waiting changes nothing
		return Answer{At: was}, nil
	}
	a := &account{term: t, calendar: c}
	if err := a.begin(began.In(c.Zone)); err != nil {
		return Answer{}, err
	}
	if !t.Unit.inHours() && sameDay(paused.In(c.Zone), came.In(c.Zone)) {
		back := &account{term: t, calendar: c}
		if err := back.begin(came.In(c.Zone)); err != nil {
			return Answer{}, err
		}
		if sameDay(back.from, came.In(c.Zone)) { // the office still has that day
			return a.unchanged(was, came), nil
		}
	}
	a.left = max(1, a.between(paused.In(c.Zone), a.last(was.In(c.Zone))))
	if t.Unit == Months {
		a.term.Unit = Days
	}
	a.answer = Answer{}
	a.say(paused, node.Textf("%s: chờ người dân bổ sung, không tính thời gian",
		"%s: waiting for the citizen, which isn't counted", show(paused.In(c.Zone))))
	return a.run(came)
}

// unchanged returns the answer for a wait that took none of the counted days.
func (a *account) unchanged(was, came time.Time) Answer {
	at := show(came.In(a.calendar.Zone))
	return Answer{At: was, Steps: []Step{{At: came, Says: node.Textf(
		"%s: đủ giấy tờ ngay trong ngày, ngày hẹn giữ nguyên",
		"%s: the papers came on the same day, and the date stays", at)}}}
}

// last returns the term's real last day, given its deadline. A term of days or months may have ended on an earlier day
// off, and the days in between don't count.
func (a *account) last(was time.Time) time.Time {
	day := was
	switch a.term.Unit {
	case Days:
		day = a.from.AddDate(0, 0, a.term.Amount)
	case Months:
		day = addMonths(a.from, a.term.Amount)
	}
	next, err := a.calendar.next(day)
	if err == nil && len(a.calendar.open(day)) == 0 && sameDay(next, was) {
		return day
	}
	return was
}

func (t Term) check() error {
	known := t.Unit.inHours() || slices.Contains([]Unit{SameDay, WorkingDays, Days, Months}, t.Unit)
	if !known || t.Amount < 0 || t.Amount > 1000 || (t.Unit != SameDay && t.Amount == 0) {
		return node.Errorf(node.Invalid, "Thời hạn %d %q không tính được.", "a term of %d %q can't be counted", t.Amount, string(t.Unit))
	}
	return nil
}

// size returns the factor from a unit to its internal one: hours are counted in minutes.
func (u Unit) size() int {
	if u.inHours() {
		return 60
	}
	return 1
}

// account holds the state of a deadline computation: what is left of the term, from when it runs, and the steps so far.
type account struct {
	term     Term
	calendar *Calendar
	from     time.Time
	left     int // minutes, days or months
	answer   Answer
}

func (a *account) say(at time.Time, says node.Text) {
	a.answer.Steps = append(a.answer.Steps, Step{at, says})
}

// run computes the deadline by counting the rest of the term from a given time.
func (a *account) run(from time.Time) (Answer, error) {
	if err := a.begin(from.In(a.calendar.Zone)); err != nil {
		return Answer{}, err
	}
	end, err := a.end()
	if err != nil {
		return Answer{}, err
	}
	a.answer.At = end
	left := Term{Amount: (a.left + a.term.Unit.size() - 1) / a.term.Unit.size(), Unit: a.term.Unit}.Text()
	if a.term.Unit == WorkingDays || a.term.Unit == Days {
		left.VI, left.EN = left.VI+", tính từ ngày hôm sau", left.EN+", from the next day on"
	}
	if off := a.daysOff(from.In(a.calendar.Zone), end); off != "" {
		left.VI, left.EN = left.VI+" (cơ quan nghỉ "+off+")", left.EN+" (the office is closed "+off+")"
	}
	a.say(end, node.Text{VI: fmt.Sprintf("Thời hạn %s: trước %s", left.VI, show(end)), EN: fmt.Sprintf("A term of %s: before %s", left.EN, show(end))})
	if a.term.Unit.RunsAtNight() {
		a.sayIfClosed(end)
	}
	if a.answer.Provisional {
		a.say(end, node.Text{
			VI: "Lịch nghỉ của thời gian này mới là dự kiến: đây là ngày tạm tính",
			EN: "The days off of that time are only proposed: the date is provisional",
		})
	}
	return a.answer, nil
}

// sayIfClosed adds a step if the office is closed at the deadline.
func (a *account) sayIfClosed(end time.Time) {
	c := a.calendar
	for n := range maxDays {
		day := end.AddDate(0, 0, n)
		for _, span := range c.open(day) {
			if c.at(day, span.To).Before(end) {
				continue
			}
			if opens := c.at(day, span.From); opens.After(end) {
				a.say(end, node.Textf(
					"Hạn rơi vào lúc cơ quan nghỉ và không được lùi; theo lịch, cơ quan làm việc lại lúc %s",
					"The term ends while the office is closed, and isn't extended; it is next due to open at %s",
					show(opens)))
			}
			return
		}
	}
}

// maxBreaks bounds the breaks that a step names, so that it fits the field in which a dossier keeps it.
const maxBreaks = 4

// daysOff names the holidays that have put a deadline off, each together with the weekend that it touches. A term of
// days or months runs through holidays, so only one at its end counts.
func (a *account) daysOff(from, end time.Time) string {
	c := a.calendar
	switch a.term.Unit {
	case ClockHours:
		return ""
	case Days:
		from = a.from.AddDate(0, 0, a.left)
	case Months:
		from = addMonths(a.from, a.left)
	}
	var breaks []string
	for day := dayOf(from); day.Before(end); day = day.AddDate(0, 0, 1) {
		first, holiday := day, false
		for ; day.Before(end) && len(c.open(day)) == 0; day = day.AddDate(0, 0, 1) {
			_, differs := c.Exception(day)
			holiday = holiday || differs
		}
		switch last := day.AddDate(0, 0, -1); {
		case !holiday:
		case len(breaks) == maxBreaks:
			return strings.Join(breaks, ", ") + ", …"
		case sameDay(first, last):
			breaks = append(breaks, showDay(first))
		default:
			breaks = append(breaks, showDay(first)+"–"+showDay(last))
		}
	}
	return strings.Join(breaks, ", ")
}

// counted returns the parts of a day in which the term runs.
func (a *account) counted(day time.Time) []Span {
	open := a.calendar.open(day)
	if a.term.Unit == ClockHours || a.term.Unit == ClockHoursLessDaysOff && len(open) > 0 {
		return []Span{{From: 0, To: 24 * 60}}
	}
	return open
}

// begin starts the term at a time, or when the office next works.
func (a *account) begin(at time.Time) error {
	c := a.calendar
	late := a.term.CutOff > 0 && clockOf(at) >= a.term.CutOff
	spans := a.counted(at)
	if len(spans) > 0 && !late && (a.term.Unit == Hours || clockOf(at) < spans[len(spans)-1].To) {
		a.from = at
		a.say(at, node.Textf("Nhận lúc %s", "Received at %s", show(at)))
		return nil
	}
	next, err := c.next(at)
	if err != nil {
		return err
	}
	a.from = c.at(next, c.open(next)[0].From)
	why := node.Text{VI: "ngoài giờ làm việc", EN: "outside office hours"}
	if late && len(spans) > 0 {
		why = node.Text{VI: "sau " + a.term.CutOff.String(), EN: "after " + a.term.CutOff.String()}
	}
	a.say(a.from, node.Text{
		VI: fmt.Sprintf("Nhận lúc %s, %s: tính từ %s", show(at), why.VI, showDay(a.from)),
		EN: fmt.Sprintf("Received at %s, %s: counted from %s", show(at), why.EN, showDay(a.from)),
	})
	return nil
}

// end returns when the rest of the term runs out.
func (a *account) end() (time.Time, error) {
	c, day := a.calendar, a.from
	switch a.term.Unit {
	case Hours, ClockHours, ClockHoursLessDaysOff:
		return a.endOfHours()
	case WorkingDays:
		for range a.left {
			next, err := c.next(day)
			if err != nil {
				return time.Time{}, err
			}
			day = next
		}
	case Days:
		day = day.AddDate(0, 0, a.left)
	case Months:
		day = addMonths(day, a.left)
	}
	if len(c.open(day)) == 0 { // a term that ends on a day off ends with the next working day
		next, err := c.next(day)
		if err != nil {
			return time.Time{}, err
		}
		day = next
	}
	a.answer.Provisional = a.answer.Provisional || !c.known(a.from, day)
	spans := c.open(day)
	return c.at(day, spans[len(spans)-1].To), nil
}

func (a *account) endOfHours() (time.Time, error) {
	c, day, left := a.calendar, a.from, a.left
	for range maxDays {
		for _, s := range a.counted(day) {
			from := s.From
			if sameDay(day, a.from) {
				from = max(from, clockOf(a.from))
			}
			if there := int(s.To - from); there >= left {
				a.answer.Provisional = a.term.Unit != ClockHours && !c.known(a.from, day)
				return c.at(day, from+Clock(left)), nil
			} else if there > 0 {
				left -= there
			}
		}
		day = day.AddDate(0, 0, 1)
	}
	return time.Time{}, neverOpen()
}

// between returns how much of the term lies between two times. A day that had begun counts in the office's favour, so
// that nobody is late on the day on which the papers come.
func (a *account) between(from, to time.Time) (left int) {
	for day := dayOf(from); !day.After(to); day = day.AddDate(0, 0, 1) {
		spans := a.counted(day)
		switch a.term.Unit {
		case Hours, ClockHours, ClockHoursLessDaysOff:
			for _, s := range spans {
				left += max(0, int(min(s.To, until(day, to))-max(s.From, since(day, from))))
			}
		case WorkingDays:
			if len(spans) > 0 && day.After(a.from) {
				left++
			}
		case Days, Months:
			if day.After(a.from) {
				left++
			}
		}
	}
	return left
}

// since returns the time at which the part of day after from begins: from's own on the same day, or else midnight.
func since(day, from time.Time) Clock {
	if sameDay(day, from) {
		return clockOf(from)
	}
	return 0
}

func until(day, to time.Time) Clock {
	if sameDay(day, to) {
		return clockOf(to)
	}
	return 24 * 60
}

// addMonths returns the same day of a later month, or that month's last day.
func addMonths(t time.Time, n int) time.Time {
	first := time.Date(t.Year(), t.Month()+time.Month(n), 1, t.Hour(), t.Minute(), 0, 0, t.Location())
	last := first.AddDate(0, 1, -1).Day()
	return first.AddDate(0, 0, min(t.Day(), last)-1)
}

func show(t time.Time) string    { return t.Format("15:04 02/01/2006") }
func showDay(t time.Time) string { return t.Format("02/01/2006") }
