package workorder

import (
	"cmp"
	"testing"
	"time"
)

func TestOrderChangesAtTheOfficesMidnights(t *testing.T) {
	zone := time.FixedZone("", 7*3600)
	due := func(text string) *int64 {
		at, err := time.ParseInLocation(time.DateTime, text, zone)
		if err != nil {
			t.Fatal(err)
		}
		return new(at.UnixMilli())
	}
	want := []Item{
		{Urgent: true, DueMS: due("2027-06-01 08:00:00")},
		{Urgent: true},
		{DueMS: due("2027-01-01 00:00:00")},
		{DueMS: due("2027-01-01 23:59:59")},
		{DueMS: due("2026-12-25 00:00:00")},
		{DueMS: due("2026-12-31 23:59:59")},
		{DueMS: due("2027-01-02 00:00:00")},
		{DueMS: due("2027-01-08 23:59:59")},
		{DueMS: due("2026-08-01 08:00:00")},
		{DueMS: due("2026-12-24 23:59:59")},
		{DueMS: due("2027-01-09 00:00:00")},
		{},
	}
	order := At(time.Date(2027, 1, 1, 0, 30, 0, 0, zone)) // In UTC it is still the day before.
	for i, a := range want {
		for j, b := range want {
			if got := order.Compare(a, b); got != cmp.Compare(i, j) {
				t.Errorf("comparing item %d with item %d gives %d", i, j, got)
			}
		}
	}
}
