package sources

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/packs"
)

func TestAnOpenDossierIsOverdueOnceThePeriodsLastDayHasEnded(t *testing.T) {
	pack := must(packs.Commune())
	dossiers := &register{}
	dossiers.collection, _ = pack.Collection("dossiers")
	dossiers.ByDay = true
	hour := func(h int) time.Time { return time.Date(2026, 12, 31, h, 0, 0, 0, pack.Zone()) }
	at := func(h int) *int64 { return new(hour(h).UnixMilli()) }
	for name, tc := range map[string]struct {
		due, resolved *int64
		until         int
		want          string
	}{
		"still open":              {at(10), nil, 24, late},
		"finished in January":     {at(10), at(34), 24, late},
		"finished on its day":     {at(10), at(15), 24, punctual},
		"counted during that day": {at(10), nil, 15, punctual},
		"due in January":          {at(34), nil, 24, punctual},
	} {
		c := counter{Plan: &Plan{pack: pack}, period: Period{hour(0), hour(tc.until)}}
		if got := c.timing(&Source{register: dossiers}, &record{due: tc.due, resolved: tc.resolved}); got != tc.want {
			t.Errorf("%s: got %s, want %s", name, got, tc.want)
		}
	}
}
