package watch

import (
	"testing"
	"time"
)

func TestContactDaysCoverTwoWeeksInOfficeTime(t *testing.T) {
	zone := time.FixedZone("", 7*3600)
	at := func(day, hour int) time.Time { return time.Date(2026, 11, day, hour, 0, 0, 0, zone) }
	now := at(20, 6) // still the 19th in UTC
	for _, c := range []struct {
		name      string
		joined    time.Time
		contacts  []time.Time
		connected bool
		want      string
	}{
		{name: "never heard", joined: at(1, 9), want: "00000000000000"},
		{name: "first and last hours of a day", joined: at(1, 9),
			contacts: []time.Time{at(6, 23), at(7, 0), at(18, 23), at(20, 0)}, want: "10000000000101"},
		{name: "joined lately", joined: at(17, 23), contacts: []time.Time{at(18, 8)}, want: "----------0100"},
		{name: "connected since yesterday", joined: at(1, 9),
			contacts: []time.Time{at(19, 23)}, connected: true, want: "00000000000011"},
	} {
		t.Run(c.name, func(t *testing.T) {
			box := Machine{Role: "box", Connected: c.connected}
			for _, contact := range c.contacts {
				box.Touched.Mark(contact)
			}
			s := survey{Facts: Facts{Now: now}}
			o := s.office(Commune{JoinedMS: c.joined.UnixMilli(), Machines: []Machine{box}}, expected{})
			if o.ContactDays != c.want {
				t.Errorf("contact days are %s; want %s", o.ContactDays, c.want)
			}
		})
	}
}
