package deadline

import (
	"strings"
	"testing"
)

func TestClockHoursRunAtNightAndThroughDaysOffIfTheRuleSaysSo(t *testing.T) {
	for name, c := range map[string]struct{ received, including, excluding string }{
		"on a weekday":     {"2026-12-23 09:30", "2026-12-24 09:30", "2026-12-24 09:30"},
		"in the evening":   {"2026-12-23 20:15", "2026-12-24 20:15", "2026-12-24 20:15"},
		"at midnight":      {"2026-12-23 00:00", "2026-12-24 00:00", "2026-12-24 00:00"},
		"on a Friday":      {"2026-12-25 16:00", "2026-12-26 16:00", "2026-12-28 16:00"},
		"on a Sunday":      {"2026-12-27 09:00", "2026-12-28 09:00", "2026-12-29 07:30"},
		"before a holiday": {"2026-12-31 10:00", "2027-01-01 10:00", "2027-01-04 10:00"},
	} {
		for unit, want := range map[Unit]string{ClockHours: c.including, ClockHoursLessDaysOff: c.excluding} {
			got, err := Compute(Term{Amount: 24, Unit: unit}, moment(c.received), office)
			if err != nil || !got.At.Equal(moment(want)) {
				t.Errorf("%s, %s: due %v, want %s; %v", name, unit, got.At, want, err)
			}
		}
	}
}

func TestClockHoursAreProvisionalOnlyIfDaysOffMatter(t *testing.T) {
	for unit, want := range map[Unit]bool{ClockHours: false, ClockHoursLessDaysOff: true} {
		got, err := Compute(Term{Amount: 24, Unit: unit}, moment("2028-03-01 09:00"), office)
		if err != nil || got.Provisional != want {
			t.Errorf("%s: provisional is %v; %v", unit, got.Provisional, err)
		}
	}
}

func TestClockHoursStopWhileTheCitizenIsAwaited(t *testing.T) {
	began, was, paused := moment("2026-12-23 09:00"), moment("2026-12-24 09:00"), moment("2026-12-23 11:00")
	for _, c := range []struct {
		unit       Unit
		came, want string
	}{
		{ClockHours, "2026-12-23 14:00", "2026-12-24 12:00"},
		{ClockHours, "2026-12-25 10:00", "2026-12-26 08:00"},
		{ClockHoursLessDaysOff, "2026-12-25 10:00", "2026-12-28 08:00"},
	} {
		term, ok := ParseTerm(Term{Amount: 24, Unit: c.unit}.Text().VI) // as a dossier keeps it
		got, err := Resume(term, began, was, paused, moment(c.came), office)
		if !ok || err != nil || !got.At.Equal(moment(c.want)) {
			t.Errorf("%+v: due %v; %v", c, got.At, err)
		}
	}
}

func TestClockHoursSayWhenAClosedOfficeNextOpens(t *testing.T) {
	for received, want := range map[string]string{
		"2026-12-31 10:00": "07:30 04/01/2027",
		"2026-12-23 12:00": "13:30 24/12/2026",
		"2026-12-23 20:00": "07:30 25/12/2026",
		"2026-12-23 07:30": "",
		"2026-12-23 17:00": "",
	} {
		got, err := Compute(Term{Amount: 24, Unit: ClockHours}, moment(received), office)
		if err != nil {
			t.Fatal(err)
		}
		if _, opens, _ := strings.Cut(got.Steps[len(got.Steps)-1].Says.VI, "làm việc lại lúc "); opens != want {
			t.Errorf("received %s: opens %q, want %q", received, opens, want)
		}
	}
}
