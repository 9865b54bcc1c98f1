package sample

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/packs"
)

func TestTheToursDeskIsOrdinaryAtAnyTime(t *testing.T) {
	pack, err := packs.Commune()
	if err != nil {
		t.Fatal(err)
	}
	// Each time comes with the closings before and after it, as a calendar has them.
	for name, times := range map[string][3]string{
		"New Year's Day":   {"2027-01-01 23:00", "2026-12-31 17:00", "2027-01-04 17:00"},
		"before opening":   {"2027-01-04 06:00", "2026-12-31 17:00", "2027-01-04 17:00"},
		"a working day":    {"2027-03-17 10:00", "2027-03-16 17:00", "2027-03-17 17:00"},
		"its last minute":  {"2027-03-17 16:59", "2027-03-16 17:00", "2027-03-17 17:00"},
		"its evening":      {"2027-03-17 17:01", "2027-03-17 17:00", "2027-03-18 17:00"},
		"a long weekend":   {"2027-05-02 09:00", "2027-04-29 17:00", "2027-05-03 17:00"},
		"the National Day": {"2027-09-02 12:00", "2027-08-31 17:00", "2027-09-03 17:00"},
	} {
		const layout = "2006-01-02 15:04"
		now, err := time.ParseInLocation(layout, times[0], pack.Zone())
		if err != nil {
			t.Fatal(err)
		}
		dueAt, overdue, waiting := map[string]int{}, 0, 0
		for _, r := range DirectedOffice(1, now, now.AddDate(0, 0, -30), pack, "c/1") {
			c, _ := pack.Collection(r.Collection)
			if wrong := c.Validate(r.Values, true); len(wrong) > 0 || r.At.After(now) {
				t.Fatalf("%s: a record of %s is saved at %v with the faults %v", name, c.ID, r.At, wrong)
			}
			if c.KPI == nil || c.Done(r.Values) {
				continue
			}
			if r.Values["TrangThaiHoSo"] == "5" {
				waiting++
			}
			if due, has := r.Values[c.KPI.Due].(int64); has {
				dueAt[time.UnixMilli(due).In(pack.Zone()).Format(layout)]++
				if due < now.UnixMilli() {
					overdue++
				}
			}
		}
		if overdue != 2 || dueAt[times[1]] != 2 || dueAt[times[2]] < 3 || waiting < 2 || waiting > 6 {
			t.Errorf("%s: %d are overdue and %d wait for papers; the deadlines are %v", name, overdue, waiting, dueAt)
		}
	}
}
