package demo

import (
	"crypto/rand"
	"errors"
	"flag"
	"log/slog"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/vungxa/vungxa/internal/testsize"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/server/requests"
	"github.com/vungxa/vungxa/node/testkit"
)

var communes = flag.Int("communes", 20, "of the province that is made")

// A province of many communes has each kind of trouble, and none of its offices is there twice.
func TestNeighbours(t *testing.T) {
	testsize.FullOnly(t)
	dir := t.TempDir()
	now := time.Date(2026, 12, 23, 10, 0, 0, 0, time.UTC)
	phases, err := os.ReadFile("../../../deploy/roadmap/roadmap.yaml")
	if err != nil {
		t.Fatal(err)
	}
	o := Order{Seed: 1, Now: now, Communes: *communes, Phases: phases}
	opts := daemon.Options{Now: func() time.Time { return now }, Rand: rand.Reader, Log: slog.New(slog.DiscardHandler)}
	home, err := homeOf(o.Communes)
	if err == nil {
		err = provision(dir, home, Nodes[founder:], daemon.Options{Rand: rand.Reader})
	}
	if err == nil {
		err = joinProvince(t.Context(), dir, home, opts)
	}
	began := time.Now()
	if err == nil {
		err = settle(t.Context(), dir, home, o, opts)
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Log("the neighbours took", time.Since(began))
	opts.Roadmap = phases
	past, err := daemon.OpenPast(t.Context(), filepath.Join(dir, Nodes[0].Name), Passphrase, opts)
	if err != nil {
		t.Fatal(err)
	}
	all, err := past.Watch().Offices()
	if err := errors.Join(err, past.Close()); err != nil {
		t.Fatal(err)
	}
	d, err := daemon.OpenSticks(filepath.Join(dir, Nodes[0].Name), opts)
	if err != nil {
		t.Fatal(err)
	}
	defer d.Close()
	seen := map[string]int{}
	for _, office := range all.Offices {
		seen[office.State]++
		for _, need := range office.Needs {
			seen[need.Kind]++
		}
	}
	for _, s := range all.Silences {
		seen["by "+s.Cause] += len(s.Communes)
	}
	t.Log(seen)
	if len(all.Offices) != o.Communes {
		t.Errorf("%d offices", len(all.Offices))
	}
	for _, kind := range []string{"well", "silent", "new", "disk", "clock", "power", "backup", "lost", "version", "by power", "by notice"} {
		if seen[kind] == 0 {
			t.Errorf("no office is or has %q", kind)
		}
	}
	if seen["unheard"] > 0 {
		t.Errorf("%d healthy machines count as unheard", seen["unheard"])
	}
	checkPhases(t, d)
	checkFigures(t, d, o.Communes)
	checkReplies(t, d, now)
	if _, err := homeOf(169); err == nil {
		t.Error("there is a province of 169 communes")
	}
}

func checkPhases(t *testing.T, d *daemon.Daemon) {
	d.Engine().Figures().Wait()
	page, err := d.Roadmap().Read(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	inPhase := map[int]int{}
	for _, c := range page.Communes {
		inPhase[c.Phase]++
	}
	if len(inPhase) != len(page.Phases) {
		t.Errorf("the communes by phase are %v, want some in each of %d", inPhase, len(page.Phases))
	}
}

func checkFigures(t *testing.T, d *daemon.Daemon, communes int) {
	machines, err := d.Writers()
	if err != nil {
		t.Fatal(err)
	}
	desk, err := overview.Open(d.Engine(), d.Pack(), machines)
	if err != nil {
		t.Fatal(err)
	}
	offices, err := desk.Offices(t.Context(), desk.Clock.Today().Month(), []string{"dossiers.received"})
	if err != nil {
		t.Fatal(err)
	}
	busy := 0
	for _, o := range offices {
		if n := o.Values[0].Value; n != nil && *n >= 10 {
			busy++
		}
	}
	if busy < communes*2/3 {
		t.Errorf("only %d of %d communes have received ten dossiers this month", busy, communes)
	}
}

// Offices that have been in touch have the rule and have replied. The silent ones haven't.
func checkReplies(t *testing.T, d *daemon.Daemon, now time.Time) {
	sent, err := (&rules.Book{Pack: d.Pack(), Engine: d.Engine()}).List()
	if err != nil || len(sent) != 1 || len(sent[0].Applied) == 0 || len(sent[0].Queued) == 0 {
		t.Errorf("the rules are %+v (%v), want one that some communes follow", sent, err)
	}
	asked, err := requests.Reader{Records: d.Engine(), Pack: d.Pack(), Now: func() time.Time { return now }}.Asks("")
	if err != nil || len(asked) != 1 || asked[0].Counts["answered"] == 0 || !asked[0].Open {
		t.Errorf("the questions are %+v (%v), want one that some communes have answered", asked, err)
	}
}

// The default commune's province has 56 communes, so a larger demo borrows a commune of another.
func TestADemoOfALargerProvinceIsMadeWhole(t *testing.T) {
	testsize.FullOnly(t)
	dir, order := t.TempDir(), Order{Seed: 1, Now: time.Date(2026, 12, 23, 10, 0, 0, 0, time.UTC), Communes: 57}
	if home := testkit.Must(homeOf(order.Communes)); home == commune {
		t.Fatalf("%d communes fit in the default province", order.Communes)
	}
	testkit.Check(t, Make(t.Context(), dir, order, rand.Reader, testkit.Log))
	testkit.Check(t, Has(dir, order.Communes))
}
