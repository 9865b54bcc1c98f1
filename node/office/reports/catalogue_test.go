package reports

import (
	"reflect"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/testkit"
)

// checkAgainstWholeReading compares what a site shows with what it would show if it read all years.
func (s *site) checkAgainstWholeReading(when string) {
	s.t.Helper()
	// The wrapper offers neither the cache nor the index.
	whole := &Desk{Engine: struct{ Engine }{s.Engine}, Pack: s.Pack, Now: s.Now, SaveIn: s.SaveIn}
	compare := func(what string, read func(*Desk) any) {
		s.t.Helper()
		if got, want := read(s.Desk), read(whole); !reflect.DeepEqual(got, want) {
			s.t.Errorf("%s, %s: got %+v, want %+v", when, what, got, want)
		}
	}
	compare("list", func(d *Desk) any { return testkit.Must(d.List()) })
	compare("emergencies", func(d *Desk) any { return testkit.Must(d.Emergencies(s.t.Context())) })
	compare("casualties", func(d *Desk) any {
		return testkit.Must(d.Casualties(s.t.Context(), testkit.Must(d.Emergencies(s.t.Context()))))
	})
	for _, r := range testkit.Must(whole.List()) {
		compare(r.ID, func(d *Desk) any { return testkit.Must(d.Open(s.t.Context(), r.ID, "", 0)).Disaster })
	}
}

func TestGroupsShowWhatAllYearsWouldAfterMergesAndLateAnswers(t *testing.T) {
	l := newLand(t, 1, 1)
	first, second := l.communes[0][0], l.communes[1][0]
	check := func(when string) {
		t.Helper()
		for _, s := range []*site{l.province, first, second} {
			s.checkAgainstWholeReading(when)
		}
	}
	old, recent := l.askFromCentre("hail", l.ago(24*200)), l.askFromCentre("flood", l.ago(24*20))
	first.send(old, "D8=1")
	first.send(recent, "D8=2")
	l.settle()
	check("at first")
	l.province.acknowledgeAll()
	check("acknowledged")
	l.Advance(72 * time.Hour)
	check("three days later")
	second.send(old, "D8=4")
	l.settle()
	check("a late answer")
	l.province.file(recent, "merge", "", old)
	l.settle()
	check("merged over half a year")
	first.send(recent, "D8=9")
	l.province.file(recent, "undo", "", old)
	l.province.acknowledgeAll()
	check("undone")
	l.settle()
	check("an answer for both arrives afterwards")
	second.begin("storm", l.ago(24*201))
	l.settle()
	check("another begins near the old one")
}

func TestPastDisastersAreNotReadAgainAfterAStart(t *testing.T) {
	l := newLand(t, 1)
	p, commune := l.province, l.communes[0][0]
	current := l.askFromCentre("flood", l.ago(1))
	reads := func(past ...int) (count int) {
		for _, days := range past {
			commune.send(l.askFromCentre("hail", l.ago(24*days)), "D8=1")
		}
		l.settle()
		p.acknowledgeAll()
		l.Advance(72 * time.Hour)
		for range 2 {
			p.node.Restart()
			count = p.node.Reads(func() {
				testkit.Must(p.List())
				testkit.Must(p.Emergencies(t.Context()))
				testkit.Must(p.find(current))
			})
		}
		return count
	}
	if few, many := reads(30), reads(60, 90, 120, 150); few == 0 || many > few {
		t.Errorf("%d reads become %d", few, many)
	}
}
