package api

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/office/dossiers/reception/receptionapi"
)

// setHours saves a morning's hours for some weekdays.
func setHours(b *tab, since, from string, weekdays ...string) {
	values := map[string]any{"TuNgay": since, "Thu": weekdays, "SangTu": from, "SangDen": "11:00"}
	b.ask("POST", "/api/v0/collections/office_hours/records", map[string]any{"values": values}).is(201)
}

func workingWeeksOf(t *testing.T, b *tab) string {
	t.Helper()
	var answer struct{ Weeks []receptionapi.OfficeWeek }
	if err := json.Unmarshal(b.ask("GET", "/api/v0/office/calendar", nil).is(200).raw, &answer); err != nil {
		t.Fatal(err)
	}
	return fmt.Sprint(answer.Weeks)
}

func TestCalendarListsCurrentAndComingHours(t *testing.T) {
	b := newOffice(t).signIn("lan")
	const usual = "{[1 2 3 4 5] [{7:30 11:30} {13:30 17:00}]}"
	if got, want := workingWeeksOf(t, b), "[{ ["+usual+"]}]"; got != want {
		t.Errorf("a new office works %s; want %s", got, want)
	}
	setHours(b, "2026-11-01", "08:00", "6")
	setHours(b, "2027-04-01", "07:00", "5", "6")
	want := "[{2026-11-01 [" + usual + " {[6] [{8:00 11:00}]}]} " +
		"{2027-04-01 [{[1 2 3 4] [{7:30 11:30} {13:30 17:00}]} {[5 6] [{7:00 11:00}]}]}]"
	if got := workingWeeksOf(t, b); got != want {
		t.Errorf("got %s; want %s", got, want)
	}
}

func TestCalendarListsClosedDaysByHoursAndDaysOff(t *testing.T) {
	b := newOffice(t).signIn("lan")
	setHours(b, "2026-12-10", "08:00", "6")
	b.put("office_days", fieldValues{"Ngay": "2026-12-15", "Ten": "Lễ hội"})
	b.put("office_days", fieldValues{"Ngay": "2026-12-20", "Ten": "Làm bù", "LamViec": true})
	var answer struct{ Closed []string }
	b.ask("GET", "/api/v0/office/calendar?year=2026", nil).is(200).read(&answer)
	got := slices.DeleteFunc(answer.Closed, func(day string) bool { return day < "2026-12" })
	if want := []string{"2026-12-05", "2026-12-06", "2026-12-13", "2026-12-15", "2026-12-27"}; !slices.Equal(got, want) {
		t.Errorf("closed in December: got %v, want %v", got, want)
	}
}

func TestLatestHoursOfOneDayApply(t *testing.T) {
	o := newOffice(t)
	b := o.signIn("lan")
	for minute := 10; minute < 20; minute++ {
		o.pass(time.Second)
		setHours(b, "2026-11-01", fmt.Sprintf("07:%d", minute), "1", "2", "3", "4", "5")
		want := fmt.Sprintf("[{2026-11-01 [{[1 2 3 4 5] [{7:%d 11:00}]}]}]", minute)
		if got := workingWeeksOf(t, b); got != want {
			t.Fatalf("got %s; want %s", got, want)
		}
	}
}
