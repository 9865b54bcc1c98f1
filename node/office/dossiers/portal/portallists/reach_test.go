package portallists_test

import (
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestListsFallShortAtEitherEndOfAPeriod(t *testing.T) {
	box, pack := testkit.NewWorld(t).Box("03646"), testkit.Pack(t)
	at := func(day string) time.Time { return testkit.Must(time.ParseInLocation(time.DateOnly, day, pack.Zone())) }
	for _, s := range []portallists.System{
		{ID: "a", Name: "Cổng", FromMS: at("2026-11-14").UnixMilli(), UntilMS: at("2026-12-20").UnixMilli()},
		{ID: "b", Name: "Cũ", Ended: true},
	} {
		testkit.Check(t, portallists.SaveSystem(t.Context(), box, "Lan", s))
	}
	const begins, ends = "The lists from Cổng begin only on 14/11/2026.", "The lists from Cổng reach only to 20/12/2026."
	for name, c := range map[string]struct {
		today, from, to string
		shown, fixed    []string
	}{
		"exactly the reach":    {"2027-01-08", "2026-11-14", "2026-12-20", nil, nil},
		"a missing beginning":  {"2027-01-08", "2026-11-01", "2026-11-30", []string{begins}, []string{begins}},
		"both ends":            {"2027-01-08", "2026-01-01", "2026-12-31", []string{begins, ends}, []string{begins, ends}},
		"a day short":          {"2026-12-22", "2026-12-01", "2026-12-21", []string{ends}, []string{ends}},
		"running, a week old":  {"2026-12-27", "2026-12-01", "2026-12-31", nil, []string{ends}},
		"running, a day older": {"2026-12-28", "2026-12-01", "2026-12-31", []string{ends}, []string{ends}},
		"still to come":        {"2026-12-30", "2027-01-01", "2027-01-31", nil, []string{ends}},
	} {
		reach := testkit.Must(portallists.ReadReach(box, pack, at(c.today)))
		check := func(what string, short []portallists.ShortSource, want []string) {
			var got []string
			for _, s := range short {
				got = append(got, s.Says.EN)
			}
			if !slices.Equal(got, want) {
				t.Errorf("%s, %s: got %q, want %q", name, what, got, want)
			}
		}
		check("shown", reach.Short(c.from, c.to), c.shown)
		check("fixed", reach.ShortOnceFixed(c.from, c.to), c.fixed)
		petitions, _ := pack.Collection("petitions")
		check("petitions", reach.Of(nil, petitions).Short(c.from, c.to), nil)
	}
}
