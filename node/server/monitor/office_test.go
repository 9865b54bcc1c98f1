package monitor

import (
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/fleet"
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

func TestEachMachineHasItsOwnContactDays(t *testing.T) {
	p := newProvince(t, always)
	p.cfg.Beats = func(crdt.Device) ([]fleet.Heard, error) { return nil, nil }
	laptop := Machine{Device: crdt.Device{9, 9}, Role: "laptop"}
	laptop.Touched.Mark(p.Now.AddDate(0, 0, -11))
	p.Communes[0].Machines = append(p.Communes[0].Machines, laptop)
	p.pass(2)
	history, err := p.Office(code(0))
	p.must(err)
	var got []string
	for _, m := range history.Machines {
		got = append(got, m.ContactDays)
	}
	if want := []string{"11111111111111", "00100000000000"}; !slices.Equal(got, want) {
		t.Errorf("the machines' contact days are %q; want %q", got, want)
	}
}

func TestPhoneIsTheOfficesOwnUnlessTheProvinceEnteredOne(t *testing.T) {
	for _, c := range []struct{ name, own, entered, want string }{
		{"neither", "", "", ""},
		{"the office's own", "0000 111", "", "0000 111"},
		{"both", "0000 111", "0000 222", "0000 222"},
		{"only spaces entered", "0000 111", " ", "0000 111"},
	} {
		t.Run(c.name, func(t *testing.T) {
			var said expected
			said.Phone = c.entered
			o := new(survey).office(Commune{Phone: c.own}, said)
			if o.Phone != c.want || o.Expected.Phone != c.entered {
				t.Errorf("phone %q, entered %q; want %q and %q", o.Phone, o.Expected.Phone, c.want, c.entered)
			}
		})
	}
}
