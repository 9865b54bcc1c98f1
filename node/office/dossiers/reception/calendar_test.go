package reception

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// beforeTet is the Friday before the proposed days off of Tết 2028, which are 24 to 28 January.
var beforeTet = time.Date(2028, 1, 21, 9, 0, 0, 0, deadline.Vietnam)

// deskWithDaysOff returns a desk whose province has sent days off with a rule's content.
func deskWithDaysOff(t *testing.T, content string, days ...string) *Desk {
	records := settings{}
	for _, day := range days {
		records["province_rules"] = append(records["province_rules"], rule("office_days", day, "", content))
	}
	return &Desk{
		Engine: records, Pack: func() *schema.Pack { return testkit.Pack(t) },
		Now: func() time.Time { return beforeTet },
	}
}

const singleDay, confirmedDay = `{"Ten":"Mưa lũ"}`, `{"Ten":"Tết","CaNam":true}`

func TestDueDatesCountWithProposedDaysUntilTheYearIsConfirmed(t *testing.T) {
	for name, c := range map[string]struct {
		desk        *Desk
		day         string
		provisional bool
	}{
		"the proposal":              {deskWithDaysOff(t, ""), "31/01", true},
		"the proposal and one more": {deskWithDaysOff(t, singleDay, "2028-01-31"), "01/02", true},
		"a confirmed year":          {deskWithDaysOff(t, confirmedDay, "2028-01-25", "2028-01-26"), "24/01", false},
	} {
		term := deadline.Term{Amount: 1, Unit: deadline.WorkingDays}
		answer := testkit.Must(deadline.Compute(term, beforeTet, testkit.Must(c.desk.Calendar())))
		if got := answer.At.Format("02/01"); got != c.day || answer.Provisional != c.provisional {
			t.Errorf("%s: due on %s, provisional %v", name, got, answer.Provisional)
		}
	}
}

func TestASlipMarksADateInAnUnconfirmedYear(t *testing.T) {
	dossiers, _ := testkit.Pack(t).Collection("dossiers")
	values := map[string]any{
		dossiers.KPI.Received: beforeTet.UnixMilli(), dossiers.KPI.Due: beforeTet.AddDate(0, 0, 10).UnixMilli(),
	}
	marked := testkit.Must(deskWithDaysOff(t, "").Slip(dossiers, values, "receipt", "Hoa"))
	testkit.Equal(t, "the date", marked.Values["due"], "09:00 ngày 31/01/2028 (tạm tính, chờ lịch nghỉ năm 2028)")

	confirmed := deskWithDaysOff(t, confirmedDay, "2028-01-26")
	plain := testkit.Must(confirmed.Slip(dossiers, values, "receipt", "Hoa"))
	testkit.Equal(t, "the confirmed date", plain.Values["due"], "09:00 ngày 31/01/2028")

	record := &engine.View{Collection: dossiers.ID, Values: values}
	testkit.Equal(t, "outdated by the confirmation", testkit.Must(confirmed.Outdated(record, marked)), false)
	values[dossiers.KPI.Due] = beforeTet.AddDate(0, 0, 11).UnixMilli()
	testkit.Equal(t, "outdated by a new date", testkit.Must(confirmed.Outdated(record, marked)), true)
}

func TestOnlyAConfirmedDayThatWasNotProposedMovesADate(t *testing.T) {
	dossiers, _ := testkit.Pack(t).Collection("dossiers")
	desk := deskWithDaysOff(t, confirmedDay,
		"2028-01-24", "2028-01-25", "2028-01-26", "2028-01-27", "2028-01-28", "2028-01-31")
	calendar := testkit.Must(desk.Calendar())
	at := func(day, hour int) time.Time { return time.Date(2028, 1, day, hour, 0, 0, 0, deadline.Vietnam) }
	values := map[string]any{
		dossiers.KPI.Received: beforeTet.UnixMilli(), dossiers.KPI.Due: at(32, 17).UnixMilli(),
		dossiers.Clock.Term: "2 ngày làm việc",
	}
	for day, want := range map[int]int64{26: 0, 31: at(33, 17).UnixMilli()} {
		until := testkit.Must(redate(dossiers, values, at(day, 0), calendar, desk.withoutOwnDaysOff(calendar)))
		testkit.Equal(t, "the new date", until, want)
	}
}
