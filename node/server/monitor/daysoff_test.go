package monitor

import (
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestAnOfficesOwnDaysHoldOnlyForIt(t *testing.T) {
	const closed, workedHoliday, holiday = "2026-12-01", "2027-01-01", "2026-09-02"
	p := newAttended(t)
	p.box.Create("office_days", values{"Ngay": workedHoliday, "Ten": "Trực", "LamViec": true})
	p.takeOff(closed)
	days := testkit.Must(ReadDaysOff(p.Env))
	for commune, want := range map[string][3]bool{
		testkit.Commune: {true, false, true}, otherCommune: {false, true, true}, "": {false, true, true},
	} {
		off := days.Of(commune)
		if got := [3]bool{off[closed], off[workedHoliday], off[holiday]}; got != want {
			t.Errorf("the days off of commune %q are %v, want %v", commune, got, want)
		}
	}
}
