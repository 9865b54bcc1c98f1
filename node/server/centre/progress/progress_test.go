package progress

import (
	"context"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/base/places/succession"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/server/roadmap"
	"github.com/vungxa/vungxa/node/testkit"
)

const day = 24 * time.Hour

// country is a centre that the provinces 04 and 96 have joined.
type country struct {
	*testkit.Node
	t      *testing.T
	world  *testkit.World
	centre *Centre
}

func (*country) Joined() ([]places.Commune, error) {
	return []places.Commune{{Code: "04", Name: "Tỉnh Cao Bằng"}, {Code: "96", Name: "Tỉnh Cà Mau"}}, nil
}

func newCountry(t *testing.T) *country {
	w, pack := testkit.NewWorld(t), testkit.Pack(t)
	file := testkit.Must(os.ReadFile("../../../../deploy/roadmap/roadmap.yaml"))
	c := &country{Node: w.Centre("04", "96"), t: t, world: w}
	c.centre = &Centre{Provinces: c, Config: Config{
		Pack: func() *schema.Pack { return pack }, Now: w.Now,
		Map: func() (*roadmap.Map, error) { return roadmap.Read(file, pack) },
	}}
	return c
}

func (c *country) read() RoadmapProgress { return testkit.Must(c.centre.Read(c.t.Context())) }

// The communes of each test province.
const hard, hardToo, easy, easyToo = "90001", "90002", "90003", "90004"

type testProvince struct {
	*Province
	country        *country
	server, uplink *testkit.Node
	road           roadmap.Roadmap
	offices        officestatus.ProvinceOffices
	regions        map[string]int
}

func (c *country) province(code string) *testProvince {
	p := &testProvince{
		country: c, server: c.world.Province(hard, hardToo, easy, easyToo), uplink: c.world.Box(code),
		road:    roadmap.Roadmap{Phases: testkit.Must(c.centre.Map()).Phases},
		regions: map[string]int{hard: 3, hardToo: 3, easy: 2, easyToo: 0},
	}
	p.Province = &Province{
		Config: c.centre.Config, Code: code, Figures: p.server.Figures,
		Roadmap: func(context.Context) (roadmap.Roadmap, error) { return p.road, nil },
		Offices: func() (officestatus.ProvinceOffices, error) { return p.offices, nil },
		Regions: func() (map[string]int, error) { return p.regions, nil },
		Uplink:  func() *engine.Engine { return p.uplink.Engine },
	}
	return p
}

func (p *testProvince) join(code, state string, phase int, lacks ...string) {
	c := &roadmap.CommunePhase{Code: code, Name: "Xã Mẫu", Phase: phase}
	for _, check := range lacks {
		c.Lacks = append(c.Lacks, roadmap.Lack{Check: check})
	}
	p.road.Communes = append(p.road.Communes, c)
	p.offices.Offices = append(p.offices.Offices, officestatus.Office{Code: code, State: state})
}

// resolve has a commune resolve petitions some days ago, each on time or not.
func (p *testProvince) resolve(commune string, daysAgo time.Duration, onTime ...bool) {
	w := p.country.world
	box, at := w.Box(commune), w.Now().Add(-daysAgo*day)
	for i, inTime := range onTime {
		due := at.Add(-2 * day)
		if inTime {
			due = at.Add(day)
		}
		box.Create("petitions", map[string]any{
			"MaPhanAnh": fmt.Sprint("PA-", int(daysAgo), "-", i), "NoiDung": "riêng tư", "TrangThai": "resolved",
			"NgayTiepNhan": at.Add(-3 * day).UnixMilli(), "HanGiaiQuyet": due.UnixMilli(), "NgayGiaiQuyet": at.UnixMilli(),
		})
	}
	w.Sync(box, p.server)
}

func (p *testProvince) send() {
	c := p.country
	testkit.Check(c.t, p.Send(c.t.Context(), p.uplink.Engine))
	c.world.Sync(p.uplink, c.Node)
}

func (p *testProvince) read() RoadmapProgress { return testkit.Must(p.Read(p.country.t.Context())) }

// onTime returns the share of work on time: before and now in region III, and then elsewhere.
func onTime(split *RegionSplit) string {
	f := split.Figures[len(split.Figures)-1]
	var words []string
	for _, a := range []overview.Amount{f.RegionIII.Before, f.RegionIII.Now, f.Others.Before, f.Others.Now} {
		if a.Value == nil {
			words = append(words, "-")
		} else {
			words = append(words, fmt.Sprint(*a.Value))
		}
	}
	return strings.Join(words, " ")
}

func TestCentreAddsCountsWithRegionIIIApart(t *testing.T) {
	c := newCountry(t)
	north, south := c.province("04"), c.province("96")
	north.join(hard, "explained", 1, "power", "backup")
	north.join(easy, "due", 3)
	north.join(easyToo, "new", 1) // It has never called.
	south.join(hard, "well", 2, "power")
	south.join(easy, "late", 4)
	north.send()
	south.send()
	total := c.read().Total
	testkit.Equal(t, "region III", total.RegionIII, CommuneCounts{
		Communes: 4, Joined: 2, Well: 1, Silent: 1, Phases: []int{1, 1, 0, 0},
		Lacks: map[string]int{"power": 2, "backup": 1},
	})
	testkit.Equal(t, "the others", total.Others,
		CommuneCounts{Communes: 4, Joined: 3, Well: 1, Phases: []int{1, 0, 1, 1}, Lacks: map[string]int{}})
}

func TestNationalShareComesFromSumsOfFreshReports(t *testing.T) {
	c := newCountry(t)
	north, south := c.province("04"), c.province("96")
	north.join(hard, "well", 1)
	south.join(hard, "well", 1)
	south.join(easy, "well", 1)
	north.resolve(hard, 31, true, false)
	north.resolve(hard, 30, true, true, true)
	north.resolve(hard, 0, false) // Today is in neither period.
	south.resolve(hard, 1, false)
	south.resolve(easy, 5, true)
	north.send()
	south.send()
	testkit.Equal(t, "on time", onTime(c.read().Total), "50 75 - 100")
	testkit.Equal(t, "a count where no commune has joined", c.read().Provinces[0].Split.Figures[0].Others.Now.State,
		"unknown")

	c.world.Advance(8 * day)
	south.send()
	testkit.Equal(t, "on time without the silent province", onTime(c.read().Total), "- 0 - 100")
	testkit.Equal(t, "joined", c.read().Total.RegionIII.Joined, 2)

	south.server.Clock.Shift(400 * day)
	south.send()
	testkit.Equal(t, "a report from the future is stale", c.read().Provinces[1].Stale, true)
}

func TestProvinceWithoutRegionIIISendsNoSumsForIt(t *testing.T) {
	p := newCountry(t).province("04")
	p.regions = map[string]int{easy: 0}
	p.resolve(easy, 5, true)
	testkit.Equal(t, "sums", len(testkit.Must(p.count(t.Context())).sums[regionIII].Now), 0)
}

func TestProvinceThatSendsNoReportIsNotZero(t *testing.T) {
	c := newCountry(t)
	testkit.Equal(t, "there is no total", c.read().Total == nil, true)
	c.province("04").send()
	testkit.Equal(t, "the other has no counts", c.read().Provinces[1].Split == nil, true)
}

func TestProvinceSeesWhatWasSent(t *testing.T) {
	c := newCountry(t)
	p := c.province("04")
	p.join(hard, "well", 2)
	p.resolve(hard, 5, true, false)
	preview := p.read()
	p.send()
	p.join(hardToo, "well", 1)
	shown, sent := map[string]int64{}, testkit.Must(readShared(c)).reports["04"].sums[regionIII].Now
	for _, f := range p.read().Provinces[0].Split.Figures[len(mainFigures(p.Pack())):] {
		shown[f.ID] = int64(*f.RegionIII.Now.Value)
	}
	testkit.Equal(t, "petitions", sent["petitions.received"], int64(2))
	testkit.Equal(t, "the sums", shown, sent)
	testkit.Equal(t, "previews", []bool{preview.Preview, p.read().Preview}, []bool{true, false})
	testkit.Equal(t, "the preview", preview.Total.RegionIII, c.read().Total.RegionIII)
	testkit.Equal(t, "before the next sending", p.read().Total.RegionIII, c.read().Total.RegionIII)
}

func TestReportIsSentOnceAndCountedOnce(t *testing.T) {
	c := newCountry(t)
	p := c.province("04")
	p.join(hard, "well", 1)
	p.send()
	position := p.uplink.Position()
	testkit.Check(t, p.Send(t.Context(), p.uplink.Engine))
	testkit.Equal(t, "the position without a change", p.uplink.Position(), position)

	// Another member takes over without having seen that report, and its clock is behind.
	p.uplink = c.world.Box("04")
	p.uplink.Clock.Shift(-time.Hour)
	p.join(hardToo, "well", 1)
	p.send()
	p.send()
	testkit.Equal(t, "joined", c.read().Total.RegionIII.Joined, 2)
}

func TestOwnRoadmapSendsNoWords(t *testing.T) {
	c := newCountry(t)
	p := c.province("04")
	p.road.Phases[0].Proof[1].AtMost = new(1) // This is no longer the national check "backup".
	p.road.Phases = append(p.road.Phases, roadmap.Phase{Proof: []roadmap.PhaseCheck{{ID: "ask-mr-kin"}}})
	p.join(hard, "well", 5, "ask-mr-kin", "backup", "power")
	p.resolve(hard, 5, true)
	p.send()
	got := c.read().Provinces[0]
	testkit.Equal(t, "it has its own roadmap", got.OwnRoadmap, true)
	testkit.Equal(t, "phases", got.Split.RegionIII.Phases, []int{0, 0, 0, 1})
	testkit.Equal(t, "lacks", got.Split.RegionIII.Lacks, map[string]int{ownCheck: 1, "power": 1})
	held := fmt.Sprint(c.All(reportRecords.Name())[0].Values)
	for _, never := range []string{"ask-mr-kin", hard, "Xã Mẫu", "riêng tư"} {
		testkit.Equal(t, "the centre has "+never, strings.Contains(held, never), false)
	}
}

func TestMergedCommunesCountOnceInTheirSuccessorsRegion(t *testing.T) {
	p, pack := newCountry(t).province("04"), *testkit.Pack(t)
	merger := succession.Change{ID: "1", From: "2020-01-01", Merged: []string{easy, easyToo}, Into: hard}
	pack.Successors.Communes = succession.On("2026-01-01", []succession.Change{merger}, overview.CommuneName)
	p.Pack = func() *schema.Pack { return &pack }
	p.join(easy, "well", 2)
	p.join(easyToo, "well", 2)
	p.resolve(easy, 5, true)
	got := p.read().Total
	testkit.Equal(t, "communes", []int{got.RegionIII.Communes, got.RegionIII.Joined, got.Others.Communes}, []int{2, 1, 0})
	testkit.Equal(t, "on time", onTime(got), "- 100 - -")
}

func TestAReportThatWasCountedOtherwiseIsMarked(t *testing.T) {
	c := newCountry(t)
	p := c.province("04")
	r := testkit.Must(p.count(t.Context()))
	for definitions, differs := range map[string]bool{r.counts.Definitions: false, "": true} { // 1.0.0 names none.
		r.counts.Definitions = definitions
		change := reportRecords.Put(reportKey, testkit.Must(r.encode())...)
		testkit.Check(t, reportRecords.Save(t.Context(), p.uplink, keeper, change))
		c.world.Sync(p.uplink, c.Node)
		testkit.Equal(t, "marked", c.read().Provinces[0].Differs, differs)
	}
}

func TestImpossibleReportIsNotCounted(t *testing.T) {
	c := newCountry(t)
	p := c.province("04")
	for name, spoil := range map[string]func(*report){
		"no day":                 func(r *report) { r.day = "soon" },
		"too many communes":      func(r *report) { r.counts.Groups[others].Communes = 55 },
		"more well than joined":  func(r *report) { r.counts.Groups[others].Well = 1 },
		"a negative count":       func(r *report) { r.counts.Groups[others].Lacks["power"] = -1 },
		"no phases":              func(r *report) { r.counts.Groups[others].Phases = nil },
		"a sum that can't exist": func(r *report) { r.sums[others].Now = map[string]int64{"dossiers.late": 1 << 62} },
	} {
		r := testkit.Must(p.count(t.Context()))
		spoil(r)
		change := reportRecords.Put(reportKey, testkit.Must(r.encode())...)
		testkit.Check(t, reportRecords.Save(t.Context(), p.uplink, keeper, change))
		c.world.Sync(p.uplink, c.Node)
		testkit.Equal(t, "a total with "+name, c.read().Total != nil, false)
	}
}

func TestTargetsReachChosenProvincesAndCanBeChangedAndWithdrawn(t *testing.T) {
	c := newCountry(t)
	north, south := c.province("04"), c.province("96")
	set := func(dates PhaseDates) []PhaseTarget {
		testkit.Check(t, c.centre.SetTarget(t.Context(), "Mẫu", TargetRequest{dates, []string{"04"}}))
		for _, target := range c.read().Provinces[0].Targets {
			testkit.Equal(t, "arrived before a sync", target.Arrived, false)
		}
		north.send()
		south.send()
		return north.read().Provinces[0].Targets
	}
	for _, dates := range []PhaseDates{{2, "2027-12-31", "2027-06-30"}, {2, "2028-03-31", ""}} {
		if got := set(dates); len(got) != 1 || got[0].PhaseDates != dates {
			t.Errorf("the province has %v, want %v", got, dates)
		}
		testkit.Equal(t, "at the centre", c.read().Provinces[0].Targets, []PhaseTarget{{dates, true}})
		testkit.Equal(t, "the other province's targets", len(south.read().Provinces[0].Targets), 0)
	}
	testkit.Equal(t, "targets after the withdrawal", len(set(PhaseDates{Phase: 2})), 0)
}

func TestBadTargetIsRefused(t *testing.T) {
	c := newCountry(t)
	for _, dates := range []PhaseDates{{0, "2027-01-01", ""}, {5, "", ""}, {1, "2027-02-30", ""}, {1, "", "0227-01-01"}} {
		testkit.Refused(t, fmt.Sprint(dates), c.centre.SetTarget(t.Context(), "Mẫu", TargetRequest{dates, nil}), node.Invalid)
	}
	err := c.centre.SetTarget(t.Context(), "Mẫu", TargetRequest{PhaseDates{1, "2027-01-01", ""}, []string{"04", "01"}})
	if err == nil || !strings.Contains(err.Error(), `no province with the code "01"`) {
		t.Errorf("a province that hasn't joined: %v", err)
	}
	testkit.Equal(t, "records", len(c.All(targetRecords.Name())), 0)
}
