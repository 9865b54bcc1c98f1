package overview_test

import (
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/internal/testsize"
	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/views/figures"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/fleet"
)

const land, births, landSector = "1.012796", "1.001193", "Đất đai"

var lateNovember = time.Date(2026, 11, 28, 3, 0, 0, 0, time.UTC)

// region is an engine with the records of one commune or more, which are all in touch.
type region struct {
	*testkit.Node
	world    *testkit.World
	t        testing.TB
	machines []overview.Machine
	contacts map[string]overview.Contact
}

func codeOf(commune int) string { return fmt.Sprintf("%05d", commune+1) }

func newRegion(t testing.TB, communes int, now time.Time) *region {
	r := &region{t: t, world: testkit.NewWorld(t), contacts: map[string]overview.Contact{}}
	var codes []string
	for i := range communes {
		codes = append(codes, codeOf(i))
		r.machines = append(r.machines, overview.Machine{Commune: codeOf(i), Connected: true})
		r.contacts[codeOf(i)] = overview.Contact{State: fleet.Well, LastMS: new(now.UnixMilli())}
	}
	if r.world.Advance(now.Sub(testkit.Start)); communes > 1 {
		r.Node = r.world.Province(codes...)
	} else {
		r.Node = r.world.Box(codes[0])
	}
	return r
}

func (r *region) save(commune int, changes []engine.Change) {
	box := r.Node
	if len(r.contacts) > 1 {
		box = r.world.Box(codeOf(commune))
		defer r.world.Push(box, r.Node)
	}
	for some := range slices.Chunk(changes, 20) {
		testkit.Must(box.Save(r.t.Context(), engine.Save{Officer: "thu", Class: crdt.ClassRecords, Changes: some}))
	}
}

// work saves some finished dossiers for each month up to November. late says how many of each month's were late.
func (r *region) work(commune int, procedure string, monthly int, late ...int) {
	var changes []engine.Change
	for month, n := range late {
		for i := range monthly {
			at := lateNovember.AddDate(0, month+1-len(late), -3-i%24).UnixMilli()
			ended := at + hourMS
			if i < n {
				ended += 48 * hourMS
			}
			changes = append(changes, engine.Change{Collection: "dossiers", Values: map[string]any{
				"MaTTHC": procedure, "ChuHoSo": "Người Mẫu", "GiaoCho": "officer-" + procedure, "TrangThaiHoSo": "9",
				"Thon": fmt.Sprint("Thôn ", i%12), "NgayTiepNhan": at, "NgayHenTra": at + 2*hourMS,
				"NgayKetThucXuLy": ended,
			}})
		}
	}
	r.save(commune, changes)
}

func (r *region) desk() *overview.Desk {
	r.Figures().Wait()
	desk := testkit.Must(overview.Open(r, testkit.Pack(r.t), r.machines))
	if len(r.contacts) > 1 {
		desk.Contacts = r.contacts
	}
	return desk
}

func (r *region) findings() overview.Findings { return testkit.Must(r.desk().Findings(r.t.Context())) }

func (r *region) onTime(ask overview.Question) overview.Explanation {
	desk := r.desk()
	return testkit.Must(desk.Explain(r.t.Context(), testkit.Must(desk.Query(ask)), "dossiers.on_time"))
}

// worsened returns the keys of the parts that findings call worse.
func worsened(all overview.Findings) (keys []string) {
	for _, f := range all.Findings {
		if f.Worse && f.Only != nil {
			keys = append(keys, f.Only.Key)
		} else if f.Worse && f.Part != nil {
			keys = append(keys, f.Part.Key)
		}
	}
	return keys
}

func TestAnOfficeFindsTheSectorButNamesNoOfficer(t *testing.T) {
	r := newRegion(t, 1, lateNovember)
	r.work(0, births, 40, 4, 5, 3, 4, 6)
	if quiet := r.findings(); len(quiet.Findings) != 0 || quiet.Judged == 0 {
		t.Errorf("ordinary noise gives %+v", quiet)
	}
	testkit.Equal(t, "with few cases", r.onTime(overview.Question{}).Change.Wider.From, "2026-09-01")

	r.work(0, land, 30, 2, 3, 2, 3, 24)
	testkit.Equal(t, "findings", worsened(r.findings()), []string{landSector})
	testkit.Equal(t, "procedures", r.findings().Findings[0].Procedures, []string{land})
	sector := r.onTime(overview.Question{By: "sector", Key: landSector})
	testkit.Equal(t, "procedures on the sector's page", sector.Procedures, []string{land})
	testkit.Equal(t, "direction", r.onTime(overview.Question{}).Card.Usual.Direction, -1)
	if b := r.onTime(overview.Question{By: "officer"}).Change; b.Named != nil || len(b.Parts) != 2 {
		t.Errorf("by officer: %+v", b)
	}
	q, listed := testkit.Must(r.desk().Query(overview.Question{By: "sector", Key: landSector})), 0
	testkit.Check(t, r.Figures().Hits(t.Context(), q, "dossiers.on_time", func(figures.Hit) bool {
		listed++
		return true
	}))
	testkit.Equal(t, "the sector's late records", listed, 24)

	r.machines = append(r.machines, overview.Machine{Commune: codeOf(0), Unsent: new(9)})
	e := r.onTime(overview.Question{})
	testkit.Equal(t, "with unsent saves", e.Card.Usual.Verdict+" "+e.Change.Verdict, "incomplete incomplete")
	testkit.Equal(t, "findings with unsent saves", len(r.findings().Findings), 0)
}

func TestAPartIsFoundThatTheWholeHidesAlsoEarlyInTheNextMonth(t *testing.T) {
	for days, period := range map[int]overview.Period{
		3: {From: "2026-11-02", To: "2026-12-01"}, 6: {From: "2026-11-05", To: "2026-12-04"},
	} {
		r := newRegion(t, 1, lateNovember.AddDate(0, 0, days))
		r.work(0, births, 60, 20, 50, 15, 55, 15) // Its swing is larger, but usual.
		r.work(0, land, 20, 0, 1, 0, 0, 12)
		found := r.findings()
		testkit.Equal(t, "period", found.Period, period)
		testkit.Equal(t, "the whole", r.onTime(overview.Question{Period: "2026-11"}).Card.Usual.Verdict, "usual")
		testkit.Equal(t, "findings on "+period.To, worsened(found), []string{landSector})
	}
}

func TestAProvinceJudgesASplitOfMoreThanAQuarterOnlyFromSums(t *testing.T) {
	r := newRegion(t, 2, lateNovember)
	r.work(0, births, 4, slices.Repeat([]int{1}, 14)...)
	for period, isLong := range map[string]bool{"2026-Q3": false, "2026-H2": true, "2026": true} {
		for by, untested := range map[string]bool{"sector": false, "department": isLong} {
			b := r.onTime(overview.Question{Period: period, By: by}).Change
			if (b.Verdict == "untested") != untested || len(b.Parts) != 1 {
				t.Errorf("%s by %s: %+v", period, by, b)
			}
		}
	}
}

func TestNoPartIsNamedInUnderAWeek(t *testing.T) {
	r := newRegion(t, 1, lateNovember)
	r.work(0, births, 24, 24, 24, 24)
	r.work(0, land, 96, 96)
	for period, want := range map[string]string{"2026-11-02..2026-11-07": "few", "2026-11-02..2026-11-08": "named"} {
		q := testkit.Must(r.desk().Query(overview.Question{Period: period, By: "sector"}))
		testkit.Equal(t, period, testkit.Must(r.desk().Explain(t.Context(), q, "dossiers.late")).Change.Verdict, want)
	}
}

func TestASmallOfficeIsJudgedOnThreeMonths(t *testing.T) {
	r := newRegion(t, 1, lateNovember)
	r.work(0, births, 10, append(slices.Repeat([]int{1}, 12), 7, 7, 7)...)
	testkit.Equal(t, "one month", r.onTime(overview.Question{}).Card.Usual.Verdict, "few")
	testkit.Equal(t, "period", r.findings().Findings[0].Period.From, "2026-09-01")
}

func TestAProvinceNamesOnlyCompleteCommunes(t *testing.T) {
	r := newRegion(t, 3, lateNovember)
	r.work(0, births, 30, 3, 2, 4, 3, 4)
	r.work(1, land, 30, 3, 2, 4, 3, 22)
	r.work(2, births, 30, 3, 2, 4, 3, 30)
	r.contacts[codeOf(2)] = overview.Contact{State: fleet.Silent, LastMS: new(lateNovember.UnixMilli() - 48*hourMS)}
	testkit.Equal(t, "findings", worsened(r.findings()), []string{codeOf(1)})
	e := r.onTime(overview.Question{})
	testkit.Equal(t, "named", e.Change.Named.Label.VI, overview.CommuneName(codeOf(1)))
	testkit.Equal(t, "the largest part is incomplete", e.Change.Parts[0].Incomplete, true)
	testkit.Equal(t, "left out", e.Card.Usual.LeftOut, 1)
	testkit.Equal(t, "sector", r.onTime(overview.Question{By: "sector"}).Change.Named.Key, landSector)
}

func TestTheCentreNamesAProvinceFromItsSumsUnlessTheyAreOld(t *testing.T) {
	now := func() time.Time { return lateNovember }
	up := testkit.Engine(t, testkit.Key("centre"), engine.Config{Scopes: []crdt.Scope{"n", "c/04", "c/08"}, Now: now})
	var provinces []overview.Machine
	for code, late := range map[string][]int{"04": {90, 110, 100, 95, 400}, "08": {90, 110, 100, 95, 105}} {
		scope := crdt.Scope("c/" + code)
		uplink := testkit.Engine(t, testkit.Key(code), engine.Config{Scopes: []crdt.Scope{scope}, Now: now})
		sums, _ := testkit.Pack(t).Collection(figures.Sums)
		save := engine.Save{Officer: "thu", Class: crdt.ClassRecords, Keeper: sums.KeptBy}
		for i, n := range late {
			save.Changes = append(save.Changes, engine.Change{Collection: sums.ID, Values: map[string]any{
				"Ngay": fmt.Sprintf("2026-%02d-15", 7+i),
				"So":   []string{fmt.Sprintf("dossiers.received=1000 dossiers.in_time=%d dossiers.late=%d", 1000-n, n)},
			}})
		}
		testkit.Must(uplink.Save(t.Context(), save))
		for log, head := range testkit.Must(uplink.Heads(scope)) {
			testkit.Check(t, up.Ingest(t.Context(), []*wire.Segment{testkit.Must(uplink.Segment(log, 0, head.Seq))}))
		}
		provinces = append(provinces, overview.Machine{Commune: code, Cover: &overview.Cover{Heard: 50}})
	}
	up.Figures().Wait()
	for ageMS, want := range map[int64][]string{hourMS: {"04"}, 72 * hourMS: nil} {
		for _, p := range provinces {
			p.Cover.AsOfMS = lateNovember.UnixMilli() - ageMS
		}
		desk := testkit.Must(overview.Open(up, testkit.Pack(t), provinces))
		testkit.Equal(t, "findings", worsened(testkit.Must(desk.Findings(t.Context()))), want)
		count := testkit.Must(desk.Explain(t.Context(), testkit.Must(desk.Query(overview.Question{})), "dossiers.late"))
		if count.Card.Usual != nil || count.Change.Named != nil {
			t.Errorf("the centre judges a count: %+v, %+v", count.Card.Usual, count.Change)
		}
	}
}

func TestACommuneThatJoinsIsNoChange(t *testing.T) {
	r := newRegion(t, 2, lateNovember)
	r.work(0, births, 30, 3, 2, 4, 3, 4)
	r.work(1, births, 30, 30)
	testkit.Equal(t, "verdict", r.onTime(overview.Question{}).Card.Usual.Verdict, "short")
}

func TestEveryFiguresPartsAddUpToItsChange(t *testing.T) {
	o := newOffice(t)
	for range 300 {
		o.now.Add(12 * hourMS)
		o.happen()
	}
	desk, split := o.desk(), 0
	for i, f := range o.pack.Figures {
		by := []string{"sector", "kind", "hamlet", "department", "officer"}[i%5]
		e := testkit.Must(desk.Explain(t.Context(), testkit.Must(desk.Query(overview.Question{By: by})), f.ID))
		if testkit.Must(json.Marshal(e)); e.Change == nil {
			continue
		}
		split++
		sum, want := 0.0, *e.Card.Now.Value-*e.Card.Before.Value
		for _, p := range e.Change.Parts {
			sum += p.Change
		}
		if math.Abs(sum-want)+math.Abs(e.Change.Total-want) > 1e-9*max(1, math.Abs(want)) {
			t.Errorf("%s by %s: the parts add up to %v of %v, want %v", f.ID, by, sum, e.Change.Total, want)
		}
	}
	if split < 30 {
		t.Errorf("only %d figures were split", split)
	}
}

func TestTheToursBacklogIsFoundOnAnyDay(t *testing.T) {
	testsize.FullOnly(t)
	for _, day := range []string{"2026-12-31", "2027-01-01", "2027-02-10", "2027-05-11", "2027-09-11", "2028-02-20"} {
		now := testkit.Must(time.Parse(time.DateOnly, day))
		var changes []engine.Change
		for _, r := range sample.DirectedOffice(1, now, now.AddDate(0, 0, -30), testkit.Pack(t), "c/00001") {
			if slices.Contains(registers, r.Collection) {
				changes = append(changes, engine.Change{Collection: r.Collection, Values: r.Values})
			}
		}
		r := newRegion(t, 1, now)
		if r.save(0, changes); !slices.Contains(worsened(r.findings()), landSector) {
			t.Errorf("%s: %s", day, testkit.Must(json.Marshal(r.findings())))
		}
	}
}

// BenchmarkFindings has 100,800 dossiers of 15 months, in one office, or half as many in a province.
func BenchmarkFindings(b *testing.B) {
	for _, communes := range []int{1, 168} {
		b.Run(fmt.Sprint("communes=", communes), func(b *testing.B) {
			r, monthly := newRegion(b, communes, lateNovember), 40/min(communes, 2)
			for i := range 168 {
				procedure, late := fmt.Sprint("9.", i), slices.Repeat([]int{4, 6, 5}, 5)
				if i < 5 {
					procedure, late[14] = land, 30
				}
				r.work(i%communes, procedure, monthly, late...)
			}
			for b.Loop() {
				if len(r.findings().Findings) == 0 {
					b.Fatal("the planted fault wasn't found")
				}
			}
		})
	}
}
