package holidays

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/schema"
)

func communePack(t *testing.T) *schema.Pack {
	t.Helper()
	pack, err := packs.Commune()
	if err != nil {
		t.Fatal(err)
	}
	return pack
}

func TestLunarDatesAreVietnams(t *testing.T) {
	zone := communePack(t).Zone()
	newYears := []string{
		"1985-01-21", "2007-02-17", "2030-02-02", // China's came later in these years.
		"2021-02-12", "2022-02-01", "2023-01-22", "2024-02-10", "2025-01-29", "2026-02-17", "2027-02-06",
		"2028-01-26", "2029-02-13", "2031-01-23", "2032-02-11", "2033-01-31",
		"2034-02-19", // after a leap 11th month
	}
	for _, want := range newYears {
		if got := lunarDate(YearOf(want), 1, 1, zone).Format(time.DateOnly); got != want {
			t.Errorf("Tết is on %s; want %s", got, want)
		}
	}
	// 2023 had a leap second month.
	for _, want := range []string{"2022-04-10", "2023-04-29", "2024-04-18", "2025-04-07", "2026-04-26", "2027-04-16"} {
		if got := lunarDate(YearOf(want), 3, 10, zone).Format(time.DateOnly); got != want {
			t.Errorf("the Hùng Kings' day is on %s; want %s", got, want)
		}
	}
}

// weekdaysOff leaves out the days that the government exchanged, which follow from no rule.
func weekdaysOff(days []schema.Day, year int) (off []string) {
	for _, d := range days {
		day, _ := time.Parse(time.DateOnly, d.Day)
		if day.Year() == year && !d.Work && !isWeekend(day) && !strings.HasPrefix(d.Label.VI, "Hoán đổi") {
			off = append(off, d.Day)
		}
	}
	return off
}

func TestProposalsMatchTheAnnouncedYears(t *testing.T) {
	pack := communePack(t)
	for year := 2025; Announced(pack, year) || year == 2025; year++ {
		if got, want := weekdaysOff(Propose(pack, year), year), weekdaysOff(pack.Days, year); !slices.Equal(got, want) {
			t.Errorf("proposed %v; announced %v", got, want)
		}
	}
}

func TestDaysInLieuSkipOtherHolidays(t *testing.T) {
	// 1 January is a Saturday, 30 April a Sunday before Labour Day, and 2 September a Saturday.
	want := "01-03 01-24 01-25 01-26 01-27 01-28 04-04 05-01 05-02 09-01 09-04 11-24"
	got := strings.ReplaceAll(strings.Join(weekdaysOff(Propose(communePack(t), 2028), 2028), " "), "2028-", "")
	if got != want {
		t.Errorf("got %s; want %s", got, want)
	}
}

func TestEveryYearHasElevenWeekdaysOffAndCultureDay(t *testing.T) {
	pack := communePack(t)
	for year := 2028; year <= 2200; year++ {
		days := slices.DeleteFunc(weekdaysOff(Propose(pack, year), year), func(day string) bool {
			return strings.HasSuffix(day, "-11-24")
		})
		// The Hùng Kings' day can fall on 30 April.
		if len(days) != 11 && lunarDate(year, 3, 10, pack.Zone()).Format("01-02") != "04-30" {
			t.Errorf("%d has %v", year, days)
		}
	}
	if days := Propose(pack, 2020); len(days) > 0 {
		t.Errorf("a year before the law has %v", days)
	}
}
