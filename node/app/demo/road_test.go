//go:build ondemand

package demo

import (
	"crypto/rand"
	"flag"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/machine/updates"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/server/roadmap"
	"github.com/vungxa/vungxa/node/server/roadmap/waves"
)

var travellers = flag.Int("roadmap", 60, "communes of the province; with -v it prints who was reached by day")

// A good release reaches nearly all, a bad one stops by itself and says why, and a phase follows.
func TestRoadmapsStory(t *testing.T) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	dir, now := t.TempDir(), time.Date(2026, 12, 23, 10, 0, 0, 0, time.UTC)
	file, err := os.ReadFile("../../../deploy/roadmap/roadmap.yaml")
	must(err)
	o := Order{Seed: 1, Now: now, Communes: *travellers, Roadmap: file}
	clock := now.AddDate(0, 0, -daysKnown)
	opts := daemon.Options{Now: func() time.Time { return clock }, Rand: rand.Reader, Log: slog.New(slog.DiscardHandler), Roadmap: file}
	home, err := homeOf(o.Communes)
	must(err)
	must(provision(dir, home, Nodes[founder:], daemon.Options{Rand: rand.Reader}))
	must(joinProvince(t.Context(), dir, home, opts))
	must(settle(t.Context(), dir, home, o, opts))
	clock = now
	d, err := daemon.OpenSticks(filepath.Join(dir, Nodes[0].Name), opts)
	must(err)
	defer d.Close()
	d.Engine().Figures().Wait()
	page, err := d.Roadmap().Read(t.Context())
	must(err)
	for _, r := range page.Rollouts {
		t.Logf("%s %s: %s; %d communes in %+v\nreached by day, all and hard: %v", r.Kind, r.Title, r.State, len(r.Recipients), r.Waves, r.Days)
		for _, e := range r.Story {
			t.Log("  day", (e.AtMS-r.Story[0].AtMS)/(24*60*60*1000), e.What, e.Wave, e.Commune, e.Count, e.Of, e.Why, e.Traits)
		}
	}
	if len(page.Rollouts) != 3 {
		t.Fatalf("%d rollouts", len(page.Rollouts))
	}
	phase, bad, good := page.Rollouts[0], page.Rollouts[1], page.Rollouts[2]
	count := func(r roadmap.RolloutShown, states ...string) int {
		return len(r.Communes(func(c waves.Recipient) bool { return slices.Contains(states, c.State) }))
	}
	if good.State != waves.Done || count(good, waves.Took, waves.Well) != o.Communes-1 {
		t.Errorf("the good release is %s in %d offices", good.State, count(good, waves.Took, waves.Well))
	}
	stop := slices.IndexFunc(bad.Story, func(e waves.RolloutEvent) bool { return e.What == waves.Stopped && e.By == "" })
	if stop < 0 || bad.State != waves.Back || bad.Open == len(bad.Waves) || count(bad, waves.Took, waves.Well) > 0 || count(bad, waves.Returned) == 0 {
		t.Fatalf("the bad release: %+v", bad.Rollout)
	}
	if why := bad.Story[stop]; why.Why != "start" || why.Count > 1 && !slices.Contains(why.Traits, "memory:1") {
		t.Errorf("it stopped for %+v", why)
	}
	noHourIsLost(t, d)
	for _, c := range page.Communes {
		if at := slices.IndexFunc(phase.Recipients, func(to waves.Recipient) bool { return to.Code == c.Code }); at >= 0 {
			if want := map[bool]int{true: 3, false: 2}[phase.Offered(phase.Recipients[at])]; c.Phase != want {
				t.Errorf("%s is in phase %d, not %d", c.Name, c.Phase, want)
			}
		}
	}
	if count(phase, waves.Well) == 0 {
		t.Error("no office is well in its new phase:", phase.Recipients)
	}
}

// Offers arrive in office hours, but every program is tried outside them. Only taking the bad
// release back restarts a machine at work, and that once.
func noHourIsLost(t *testing.T, d *daemon.Daemon) {
	calendar, errCalendar := (&reception.Desk{Engine: d.Engine(), Pack: d.Pack}).Calendar()
	outcomes, err := d.Roadmap().Releases.Outcomes("")
	if err != nil || errCalendar != nil {
		t.Fatal(err, errCalendar)
	}
	ends := map[updates.State]int{}
	for _, o := range outcomes {
		for _, m := range o.Machines {
			at := time.UnixMilli(m.AtMS)
			if ends[m.State]++; (m.State == updates.Running || m.State == updates.Failed) && calendar.Works(at, 0) {
				t.Errorf("%s has tried %s in office hours, at %v", o.Commune, o.Version, at)
			}
		}
	}
	t.Log("the machines' last words:", ends)
}
