package deadline

import (
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
)

var office = func() *Calendar {
	week, spans := map[time.Weekday][]Span{}, []Span{{450, 690}, {810, 1020}}
	for d := time.Monday; d <= time.Friday; d++ {
		week[d] = spans
	}
	return &Calendar{
		Zone: Vietnam, Years: map[int]bool{2026: true, 2027: true},
		Weeks: []Week{{Open: week}},
		Days:  map[string]bool{"2026-08-22": true, "2026-08-31": false, "2026-09-01": false, "2026-09-02": false, "2027-01-01": false},
	}
}()

func moment(s string) time.Time {
	if s == "" {
		return time.Time{}
	}
	t, err := time.ParseInLocation("2006-01-02 15:04", s, office.Zone)
	if err != nil {
		panic(err)
	}
	return t
}

func TestDueDates(t *testing.T) {
	birth := Term{Unit: SameDay, CutOff: 15 * 60}
	days := func(n int) Term { return Term{Amount: n, Unit: WorkingDays} }
	for name, c := range map[string]struct {
		term     Term
		received string
		want     string // "?" before a provisional one
	}{
		"the same day":                        {birth, "2026-12-23 09:30", "2026-12-23 17:00"},
		"after the cut-off: the next day":     {birth, "2026-12-23 15:00", "2026-12-24 17:00"},
		"after it on a Friday: Monday":        {birth, "2026-12-25 16:00", "2026-12-28 17:00"},
		"on a Sunday":                         {birth, "2026-12-20 09:00", "2026-12-21 17:00"},
		"before it opens":                     {birth, "2026-12-23 06:00", "2026-12-23 17:00"},
		"days count from the next one":        {days(3), "2026-12-23 09:30", "2026-12-28 17:00"},
		"over days off and a Saturday worked": {days(5), "2026-08-21 09:00", "2026-08-27 17:00"},
		"over a holiday":                      {days(1), "2026-08-28 09:00", "2026-09-03 17:00"},
		"into the next year":                  {days(2), "2026-12-30 09:00", "2027-01-04 17:00"},
		"into a year without a calendar":      {days(2), "2027-12-30 09:00", "? 2028-01-03 17:00"},
		"days that end on a Saturday":         {Term{Amount: 3, Unit: Days}, "2026-12-23 09:30", "2026-12-28 17:00"},
		"a month that ends on days off":       {Term{Amount: 1, Unit: Months}, "2026-07-31 09:00", "2026-09-03 17:00"},
		"hours over noon":                     {Term{Amount: 3, Unit: Hours}, "2026-12-23 10:00", "2026-12-23 15:00"},
		"hours over night":                    {Term{Amount: 8, Unit: Hours}, "2026-12-23 16:00", "2026-12-24 16:30"},
	} {
		got, err := Compute(c.term, moment(c.received), office)
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		said := got.At.Format("2006-01-02 15:04")
		if told := strings.Contains(got.Steps[len(got.Steps)-1].Says.VI, "tạm tính"); told != got.Provisional {
			t.Errorf("%s: that it is provisional is told: %v", name, told)
		}
		if got.Provisional {
			said = "? " + said
		}
		if said != c.want {
			t.Errorf("%s: due %q, want %q; %+v", name, said, c.want, got.Steps)
		}
	}
}

// While the office waits for papers its time stands still.
func TestDueAfterWaiting(t *testing.T) {
	days := Term{Amount: 3, Unit: WorkingDays}
	for name, c := range map[string]struct {
		term                             Term
		received, paused, came, was, due string
	}{
		"a day had begun":      {days, "2026-12-21 09:00", "2026-12-22 09:00", "2026-12-24 09:00", "2026-12-24 17:00", "2026-12-29 17:00"},
		"within the same day":  {days, "2026-12-21 09:00", "2026-12-22 09:00", "2026-12-22 09:40", "2026-12-24 17:00", "2026-12-24 17:00"},
		"came after the close": {days, "2026-12-21 09:00", "2026-12-24 09:00", "2026-12-24 18:00", "2026-12-24 17:00", "2026-12-28 17:00"},
		"on the first day":     {days, "2026-12-21 09:00", "2026-12-21 10:00", "2026-12-23 09:00", "2026-12-24 17:00", "2026-12-28 17:00"},
		"on the last":          {days, "2026-12-21 09:00", "2026-12-24 16:00", "2026-12-28 09:00", "2026-12-24 17:00", "2026-12-29 17:00"},
		"it was late already":  {days, "2026-12-21 09:00", "2026-12-25 09:00", "2026-12-28 09:00", "2026-12-24 17:00", "2026-12-24 17:00"},
		"hours":                {Term{Amount: 4, Unit: Hours}, "2026-12-23 08:00", "2026-12-23 09:00", "2026-12-24 08:00", "2026-12-23 14:00", "2026-12-24 11:00"},
		"the same day":         {Term{Unit: SameDay}, "2026-12-23 08:00", "2026-12-23 09:00", "2026-12-24 08:00", "2026-12-23 17:00", "2026-12-24 17:00"},
		"a weekend at the end": {Term{Amount: 3, Unit: Days}, "2026-12-23 09:30", "2026-12-24 09:00", "2026-12-28 09:00", "2026-12-28 17:00", "2026-12-31 17:00"},
		"a month":              {Term{Amount: 1, Unit: Months}, "2026-10-05 08:00", "2026-10-26 09:00", "2026-11-02 08:00", "2026-11-05 17:00", "2026-11-13 17:00"},
	} {
		got, err := Resume(c.term, moment(c.received), moment(c.was), moment(c.paused), moment(c.came), office)
		if err != nil || got.At.Format("2006-01-02 15:04") != c.due {
			t.Errorf("%s: due %v, %v; want %s", name, got, err, c.due)
		}
	}
}

// A Saturday on which the office is open in the morning is a whole day when it is worked in
// exchange for another one.
func TestAnExchangedSaturdayIsWhole(t *testing.T) {
	half := *office
	week := maps.Clone(office.Weeks[0].Open)
	week[time.Saturday] = []Span{{450, 690}}
	half.Weeks = []Week{{Open: week}}
	for received, want := range map[string]string{"2026-08-21 09:00": "2026-08-22 17:00", "2026-08-14 09:00": "2026-08-15 11:30"} {
		got, err := Compute(Term{Amount: 1, Unit: WorkingDays}, moment(received), &half)
		if err != nil || got.At.Format("2006-01-02 15:04") != want {
			t.Errorf("of %s: due %v, %v; want %s", received, got.At, err, want)
		}
	}
}

// A record keeps its term in words, by which its time goes on after a wait.
func TestTermsInWords(t *testing.T) {
	for _, want := range []Term{{Unit: SameDay, CutOff: 900}, {Unit: SameDay}, {Amount: 3, Unit: WorkingDays}, {Amount: 30, Unit: Days}, {Amount: 8, Unit: Hours, CutOff: 930}, {Amount: 2, Unit: Months}} {
		if got, ok := ParseTerm(want.Text().VI); !ok || got != want {
			t.Errorf("%q is read as %v, %v", want.Text().VI, got, ok)
		}
	}
	for _, own := range []string{"", "ngày", "theo văn bản", "5 tuần", "3 ngày làm việc, nhận trước 45:00"} {
		if got, ok := ParseTerm(own); ok {
			t.Errorf("%q is read as %v", own, got)
		}
	}
}

func TestStepsSayWhy(t *testing.T) {
	got, err := Compute(Term{Amount: 2, Unit: WorkingDays, CutOff: 15 * 60}, moment("2026-12-25 15:30"), office)
	if err != nil {
		t.Fatal(err)
	}
	want := []string{"Nhận lúc 15:30 25/12/2026, sau 15:00: tính từ 28/12/2026", "Thời hạn 2 ngày làm việc, tính từ ngày hôm sau: trước 17:00 30/12/2026"}
	for i, s := range got.Steps {
		if i >= len(want) || s.Says.VI != want[i] || s.Says.EN == "" {
			t.Errorf("step %d: %+v", i, s)
		}
	}
}

func TestStepsNameTheHolidaysThatPutADeadlineOff(t *testing.T) {
	for _, c := range []struct {
		term           Term
		received, want string
	}{
		{Term{Amount: 2, Unit: WorkingDays}, "2026-12-30 09:00", "01/01/2027–03/01/2027"},
		{Term{Amount: 90, Unit: WorkingDays}, "2026-08-28 09:00", "29/08/2026–02/09/2026, 01/01/2027–03/01/2027"},
		{Term{Unit: SameDay}, "2026-09-02 09:00", "02/09/2026"},
		{Term{Amount: 2, Unit: Days}, "2026-12-30 09:00", "01/01/2027–03/01/2027"},
		{Term{Amount: 7, Unit: Days}, "2026-12-30 09:00", ""},
		{Term{Amount: 3, Unit: WorkingDays}, "2026-12-23 09:00", ""},
	} {
		got, err := Compute(c.term, moment(c.received), office)
		if err != nil {
			t.Fatal(err)
		}
		says := got.Steps[len(got.Steps)-1].Says.VI
		_, named, _ := strings.Cut(says, "(cơ quan nghỉ ")
		if named, _, _ = strings.Cut(named, ")"); named != c.want {
			t.Errorf("%v from %s: got %q, want the days off %q", c.term, c.received, says, c.want)
		}
	}
}

func TestWhatCantBeCounted(t *testing.T) {
	closed := *office
	closed.Weeks = []Week{{}}
	closed.Days = nil
	for name, err := range map[string]error{
		"an unknown unit": second(Compute(Term{Amount: 1, Unit: "weeks"}, moment("2026-12-23 09:00"), office)),
		"no amount":       second(Compute(Term{Unit: Days}, moment("2026-12-23 09:00"), office)),
		"never open":      second(Compute(Term{Amount: 1, Unit: Days}, moment("2026-12-23 09:00"), &closed)),
	} {
		if node.CodeOf(err) != node.Invalid {
			t.Errorf("%s: %v; want a sentence", name, err)
		}
	}
}

func second(_ Answer, err error) error { return err }
