//go:build integration

package demo

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"testing/fstest"
	"time"

	"github.com/vungxa/vungxa/internal/testsize"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/machine/maintenance"
	"github.com/vungxa/vungxa/node/office/directives"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/office/people/hamletforms"
	"github.com/vungxa/vungxa/node/office/people/handouts"
	"github.com/vungxa/vungxa/node/office/people/households/listing"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/scores"
	"github.com/vungxa/vungxa/node/server/centre/progress"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestTourIsRightOnAnyDay(t *testing.T) {
	testsize.FullOnly(t)
	maintenance.ShareProcess() // as the command that runs the tour does
	for _, day := range []struct{ name, now, lastMonth, thisMonth string }{
		{"New Year while it is December in UTC", "2027-01-01T00:30:00+07:00", "2026-12", "2027-01"},
		{"first working morning of a year", "2027-01-04T07:45:00+07:00", "2026-12", "2027-01"},
		{"Sunday of Tet", "2027-02-07T10:00:00+07:00", "2027-01", "2027-02"},
		{"last evening of a month in 2029", "2029-03-31T23:30:00+07:00", "2029-02", "2029-03"},
	} {
		t.Run(day.name, func(t *testing.T) {
			s := runTour(t, testkit.Must(time.Parse(time.RFC3339, day.now)).UTC())
			chairman, province, centre := s.signIn(asChairman), s.signIn(atProvince), s.signIn(atCentre)
			checkDesk(t, s.signIn(atBox))
			checkHamletForms(t, s.signIn(atLaptop))
			checkHouseholds(t, s.signIn(atBox))
			checkHandout(t, s.signIn(atBox))
			checkSentReport(t, chairman)
			checkCards(t, chairman, "morning")
			checkCards(t, province, "province")
			checkRanking(t, province)
			checkFinding(t, chairman, "Đất đai")
			checkFinding(t, province, commune.Code)
			checkBaseline(t, centre)
			checkCountry(t, centre)
			checkNoReserves(t, s.dir)

			last := get[scores.ScoreRow](t, chairman, "scores/"+day.lastMonth+"/dia-chinh")
			if last.Status != "confirmed" || last.Outdated || last.Finished == 0 {
				t.Errorf("last month's sheet is %+v, want it confirmed, with finished work", last)
			}
			this := get[scores.ScoreRow](t, chairman, "scores/"+day.thisMonth+"/dia-chinh")
			testkit.Equal(t, "this month's sheet", this.Status, "open")

			// The first round comes after five minutes. At the centre it could only fail.
			testkit.Equal(t, "rounds at the province", hasLoop(t, province, "rollout.round"), true)
			testkit.Equal(t, "rounds at the centre", hasLoop(t, centre, "rollout.round"), false)
		})
	}
}

// failingLog fails a test for each line that is written to it.
type failingLog struct{ *testing.T }

func (t failingLog) Write(line []byte) (int, error) {
	t.Errorf("the demo logged %s", line)
	return len(line), nil
}

// runTour makes the tour and runs its nodes, with a clock that begins at start. Any warning fails the test.
func runTour(t *testing.T, start time.Time) *script {
	dir, began := t.TempDir(), time.Now()
	roadmap := testkit.Must(os.ReadFile("../../../deploy/roadmap/roadmap.yaml"))
	opts := daemon.Options{
		Now: func() time.Time { return start.Add(time.Since(began)) }, Rand: rand.Reader,
		Log: slog.New(slog.NewTextHandler(failingLog{t}, &slog.HandlerOptions{Level: slog.LevelWarn})),
		UI:  fstest.MapFS{}, Roadmap: roadmap, NoReserves: true,
	}
	order := Order{Seed: 1, Now: start, Phases: roadmap, Tour: true}
	tour := testkit.Must(OpenTour(dir, opts))
	testkit.Check(t, tour.Start(t.Context(), order, "127.0.0.1:0", func(nodes []Node) error {
		if nodes[0].Name == Centre.Name {
			checkOpensBeforeCentre(t, tour)
		}
		for _, n := range nodes {
			d, err := daemon.New(filepath.Join(dir, n.Name), opts)
			testkit.Check(t, err)
			stopped := make(chan error, 1)
			go func() { stopped <- d.Run(t.Context()) }()
			t.Cleanup(func() {
				testkit.Check(t, <-stopped)
				testkit.Check(t, d.Close())
			})
		}
		return nil
	}))
	checkLinks(t, tour)
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	t.Cleanup(cancel)
	return &script{ctx: ctx, dir: dir}
}

func get[T any](t *testing.T, s *session, path string) (answer T) {
	t.Helper()
	testkit.Check(t, s.err)
	_, err := s.send("GET "+path, "", &answer)
	testkit.Check(t, err)
	return answer
}

func checkDesk(t *testing.T, clerk *session) {
	counts := map[string]int{}
	for _, heap := range get[struct{ Heaps []reception.Figure }](t, clerk, "today").Heaps {
		counts[heap.ID] = heap.Count
	}
	if counts["overdue"] != 2 || counts["papers"] == 0 || counts["ready"] == 0 || counts["official"] == 0 {
		t.Errorf("the clerk's first page counts %v, want two overdue and some of each other kind", counts)
	}
}

// checkHamletForms checks that the phone's forms wait at the office, with answers that their registers take.
func checkHamletForms(t *testing.T, clerk *session) {
	hasAll := func(list hamletforms.HamletFormList) bool { return list.Total == 3 }
	list := repeat(clerk, hasAll, "POST hamlet-forms/search", `{"state": "waiting"}`)
	testkit.Check(t, clerk.err)
	photos := 0
	for _, form := range list.Forms {
		if photos += len(form.Photos) + form.Coming; form.Unfit > 0 {
			t.Errorf("the register doesn't take %d answers of %+v", form.Unfit, form)
		}
	}
	if photos != 1 {
		t.Errorf("the forms have %d photos, want 1", photos)
	}
}

// checkHouseholds checks that the hamlets, from which reports count, have the households and people of the list.
func checkHouseholds(t *testing.T, clerk *session) {
	var listed struct{ Tally listing.Tally }
	var hamlets struct {
		Items []struct{ Values struct{ SoHo, SoKhau int } }
	}
	_, err := clerk.send("POST collections/households/search", `{"derived": true}`, &listed)
	testkit.Check(t, err)
	_, err = clerk.send("POST collections/hamlets/search", `{}`, &hamlets)
	testkit.Check(t, err)
	homes, people := 0, 0
	for _, hamlet := range hamlets.Items {
		homes, people = homes+hamlet.Values.SoHo, people+hamlet.Values.SoKhau
	}
	if homes != listed.Tally.Found || people != listed.Tally.People {
		t.Errorf("the hamlets have %d households and %d people, and the list has %+v", homes, people, listed.Tally)
	}
}

// checkSentReport checks that the office's sent report agrees with its registers.
func checkSentReport(t *testing.T, s *session) {
	all := get[[]reports.Report](t, s, "reports")
	sent := slices.IndexFunc(all, func(r reports.Report) bool { return r.SentMS > 0 })
	if sent < 0 {
		t.Fatalf("no report was sent: %+v", all)
	}
	if page := get[reports.ReportPage](t, s, "reports/"+all[sent].ID); page.CountedOtherwise || page.Later != nil {
		t.Errorf("the sent report differs in %v; counted otherwise: %t", page.Later, page.CountedOtherwise)
	}
}

func checkCards(t *testing.T, s *session, set string) {
	for _, card := range get[overview.Board](t, s, "overview/sets/"+set+"?period=recent").Cards {
		if card.Now.Value == nil || *card.Now.Value == 0 {
			t.Errorf("%s in the set %s is empty (%s)", card.ID, set, card.Now.State)
		}
	}
}

func checkRanking(t *testing.T, province *session) {
	all := get[[]overview.Office](t, province, "overview/communes?figures=dossiers.punctual&period=recent")
	valued := slices.DeleteFunc(all, func(o overview.Office) bool { return o.Values[0].Value == nil })
	if len(valued) < TourCommunes*3/4 {
		t.Errorf("only %d of %d communes have a value", len(valued), TourCommunes)
	}
	// The tour's silent communes stand apart.
	ranked := slices.DeleteFunc(valued, func(o overview.Office) bool { return o.Standings[0].Apart != "" })
	t.Logf("%d communes are ranked", len(ranked))
	if len(ranked) < TourCommunes/3 {
		t.Errorf("only %d of %d communes have a place in the ranking", len(ranked), TourCommunes)
	}
}

func checkFinding(t *testing.T, s *session, key string) {
	all := get[overview.Findings](t, s, "overview/findings")
	if !slices.ContainsFunc(all.Findings, func(f overview.Finding) bool {
		return f.Worse && (f.Only != nil && f.Only.Key == key || f.Part != nil && f.Part.Key == key)
	}) {
		t.Errorf("no finding names %s: %+v", key, all)
	}
}

// checkBaseline checks that the centre had all provinces' figures when it issued its directive.
func checkBaseline(t *testing.T, centre *session) {
	d := get[struct{ Directives []directives.Directive }](t, centre, "directives?limit=1").Directives[0]
	testkit.Equal(t, "provinces with figures", d.Reach.Cover.Provinces, 1+len(otherProvinces))
	recorded, before := d.Effects[0].Baseline, d.Effects[0].Directed.Before.Value
	if recorded == nil || before == nil {
		t.Fatalf("the centre's directive has no baseline: %+v", d.Effects[0])
	}
	testkit.Equal(t, "the recorded baseline", *recorded, *before)
}

// checkCountry checks that the centre ranks every province, finds region III catching up, and measures its directive.
func checkCountry(t *testing.T, centre *session) {
	provinces := get[[]overview.Office](t, centre, "overview/communes?figures=dossiers.punctual&period=recent")
	isApart := func(o overview.Office) bool { return o.Standings[0].Apart != "" }
	if len(provinces) != 1+len(otherProvinces) || slices.ContainsFunc(provinces, isApart) {
		t.Errorf("not all provinces are ranked: %s", testkit.Must(json.Marshal(provinces)))
	}
	if gap := get[progress.RoadmapProgress](t, centre, "province/progress").Total.Gap; gap.Verdict != "closing" {
		t.Errorf("region III's gap is %q, want it closing: %s", gap.Verdict, testkit.Must(json.Marshal(gap.Figure)))
	}
	d := get[struct{ Directives []directives.Directive }](t, centre, "directives?limit=1").Directives[0]
	if e := d.Effects[0].Directed; d.Early || e.Few || *e.After.Value < *e.Before.Value+5 {
		t.Errorf("the directive has no clear effect (early: %t): %s", d.Early, testkit.Must(json.Marshal(e)))
	}
}

func checkNoReserves(t *testing.T, dir string) {
	testkit.Check(t, filepath.WalkDir(dir, func(name string, file fs.DirEntry, err error) error {
		if err != nil { // A running node has just removed it.
			return nil
		}
		if info, err := file.Info(); file.Name() == "ballast" ||
			err == nil && filepath.Ext(name) == ".wal" && info.Size() > 4<<20 {
			t.Errorf("the tour keeps a reserve in %s", name)
		}
		return nil
	}))
}

func hasLoop(t *testing.T, s *session, name string) bool {
	loops := get[maintenance.LoopStatuses](t, s, "node/loops").Loops
	return slices.ContainsFunc(loops, func(l maintenance.LoopStatus) bool { return l.Name == name })
}

func checkHandout(t *testing.T, officer *session) {
	all := get[handouts.Handouts](t, officer, "handouts").Items
	if len(all) != 1 || all[0].Totals.Paid == 0 || all[0].Totals.Unpaid == 0 {
		t.Errorf("got %+v, want one hand-out that is partly paid", all)
	}
}
