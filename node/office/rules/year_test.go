package rules_test

import (
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/testkit"
)

func (f *fixture) confirmYear(year int, days ...string) error {
	f.Advance(time.Second)
	var calendar []rules.YearDay
	for _, day := range days {
		calendar = append(calendar, rules.YearDay{Day: day, Name: "Nghỉ lễ"})
	}
	return f.province.ConfirmYear(f.t.Context(), "Lan", year, calendar, "Thông báo 3")
}

func (f *fixture) confirmedDays() (days []string) {
	f.Sync(f.hub, f.box)
	for _, w := range testkit.Must(rules.Words(f.box, f.office.Pack, "office_days")) {
		if w.WholeYear {
			days = append(days, w.From)
		}
	}
	return slices.Sorted(slices.Values(days))
}

func TestConfirmingAYearAgainReplacesOnlyThatYearsCalendar(t *testing.T) {
	f := newFixture(t)
	f.send(dayOff("2028-07-03"))
	testkit.Check(t, f.confirmYear(2029, "2029-01-01"))
	testkit.Check(t, f.confirmYear(2028, "2028-01-24", "2028-01-25"))
	testkit.Check(t, f.confirmYear(2028, "2028-01-25", "2028-01-31"))
	testkit.Equal(t, "the days", f.confirmedDays(), []string{"2028-01-25", "2028-01-31", "2029-01-01"})
	if !slices.Contains(f.listed(), "2028-07-03../3") {
		t.Errorf("the single day off has changed: %v", f.listed())
	}

	testkit.Check(t, f.confirmYear(2028, "2028-01-24"))
	testkit.Equal(t, "the days with one brought back", f.confirmedDays(), []string{"2028-01-24", "2029-01-01"})
}

func TestConfirmYearRefusesABadCalendarAndSavesNothing(t *testing.T) {
	f := newFixture(t)
	for name, err := range map[string]error{
		"an announced year":        f.confirmYear(2027, "2027-01-01"),
		"no days":                  f.confirmYear(2028),
		"a day of another year":    f.confirmYear(2028, "2028-01-01", "2029-01-01"),
		"a day twice":              f.confirmYear(2028, "2028-01-01", "2028-01-01"),
		"a day that doesn't exist": f.confirmYear(2028, "2028-01-01", "2028-02-30"),
	} {
		testkit.Refused(t, name, err, node.Invalid)
	}
	testkit.Equal(t, "the number of rules", len(f.listed()), 0)
}

func TestTheLongestCalendarCanBeReplacedAsAWhole(t *testing.T) {
	f := newFixture(t)
	daysFrom := func(month time.Month, n int) (days []string) {
		for day := range n {
			days = append(days, time.Date(2028, month, 1+day, 0, 0, 0, 0, time.UTC).Format(time.DateOnly))
		}
		return days
	}
	testkit.Check(t, f.confirmYear(2028, daysFrom(time.January, crdt.MaxRecords)...))
	testkit.Check(t, f.confirmYear(2028, daysFrom(time.May, crdt.MaxRecords)...))
	testkit.Equal(t, "the days", f.confirmedDays(), daysFrom(time.May, crdt.MaxRecords))
	testkit.Refused(t, "one day more", f.confirmYear(2028, daysFrom(time.May, crdt.MaxRecords+1)...), node.Invalid)
}
