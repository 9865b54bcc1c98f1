package mergers

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/exports"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/search"
	"github.com/vungxa/vungxa/node/testkit"
)

// Three communes of one province.
var a, b, c = func() (_, _, _ places.Commune) {
	_, all, _ := places.FindProvince("04")
	return all[3], all[4], all[5]
}()

const today, tomorrow = "2026-11-23", "2026-11-24"

// site is a node with the feature, and with a pack that is put together as a running node's is.
type site struct {
	*testkit.Node
	*Service
	t *testing.T
}

func newSite(t *testing.T, w *testkit.World, n *testkit.Node, province *Province) site {
	pack := func() *schema.Pack {
		base := testkit.Pack(t)
		day := w.Now().In(base.Zone()).Format(time.DateOnly)
		if province == nil {
			base = base.WithItems(testkit.Must(workflow.Items(n, base, day)))
		}
		return testkit.Must(AddTo(base, n, day, province != nil))
	}
	cfg := Config{
		Env:      part.Env{Unfiltered: n.Engine, Pack: pack, Audit: (&audit.Log{Engine: n.Engine}).Note, Now: w.Now},
		Province: province,
	}
	if province != nil {
		cfg.Scope = testkit.ProvinceScope
	}
	return site{n, New(cfg), t}
}

func newProvince(t *testing.T, w *testkit.World) site {
	n := w.Province(a.Code, b.Code, c.Code)
	communes := []places.Commune{a, b, c}
	return newSite(t, w, n, &Province{Communes: communes, SaveIn: n.SaveIn})
}

func newOffice(t *testing.T, w *testkit.World, commune places.Commune, hamlets ...string) site {
	office := newSite(t, w, w.Box(commune.Code), nil)
	for _, name := range hamlets {
		office.Create("hamlets", map[string]any{"Ten": name})
	}
	return office
}

// decide saves a decision and returns its ID.
func (s site) decide(from, into, name string, merged ...string) string {
	s.t.Helper()
	before := testkit.Must(s.List()).Decisions
	after, err := s.Add(s.t.Context(), "hoa", MergerDraft{From: from, Into: into, Name: name, Merged: merged})
	testkit.Check(s.t, err)
	return after.Decisions[slices.IndexFunc(after.Decisions, func(d MergerDecision) bool {
		return !slices.ContainsFunc(before, func(old MergerDecision) bool { return old.ID == d.ID })
	})].ID
}

// settle saves petitions of this month in a hamlet, some of them settled on time and the others late.
func (s site) settle(hamlet string, onTime, late int) {
	day := func(n int) int64 { return testkit.Start.AddDate(0, 0, n).UnixMilli() }
	kpi := petitions(s.t).KPI
	for i := range onTime + late {
		due := day(-1)
		if i >= onTime {
			due = day(-5)
		}
		s.Create("petitions", map[string]any{
			"NoiDung": "Đèn đường hỏng", "Thon": hamlet, kpi.Received: day(-9), kpi.Due: due, kpi.Resolved: day(-2),
		})
	}
}

func petitions(t *testing.T) *schema.Collection {
	collection, _ := testkit.Pack(t).Collection("petitions")
	return collection
}

func (s site) desk() *overview.Desk {
	var machines []overview.Machine
	for _, commune := range []places.Commune{a, b, c} {
		machines = append(machines, overview.Machine{Commune: commune.Code, Connected: true})
	}
	return testkit.Must(overview.Open(s.Engine, s.cfg.Pack(), machines))
}

// byCommune returns each commune's received petitions and its share of punctual ones.
func (s site) byCommune() (rows []string) {
	desk := s.desk()
	ids := []string{"petitions.received", "petitions.on_time"}
	for _, o := range testkit.Must(desk.Offices(s.t.Context(), desk.Clock.Today().Month(), ids)) {
		rows = append(rows, fmt.Sprint(o.Name, " ", *o.Values[0].Value, " ", *o.Values[1].Value))
	}
	return rows
}

func (s site) byHamlet(commune string) (rows []string) {
	desk := s.desk()
	q := testkit.Must(desk.Query(overview.Question{By: "hamlet", Commune: commune}))
	for _, part := range testkit.Must(desk.Explain(s.t.Context(), q, "petitions.received")).Split {
		rows = append(rows, fmt.Sprint(part.Label.VI, " ", *part.Now.Value))
	}
	return rows
}

func (s site) count(q engine.Query) int {
	q.Collection, q.Limit = "petitions", 1
	testkit.Check(s.t, s.AwaitIndex(s.t.Context()))
	return testkit.Must(s.Search(s.t.Context(), q.WithPredecessors(s.cfg.Pack()))).Total
}

func TestDeclarationsMatchThePack(t *testing.T) {
	for _, declared := range []fields.Collection{
		communeChanges.Collection, hamletChanges.Collection, periods.Collection,
	} {
		testkit.Check(t, declared.Check(testkit.Pack(t)))
	}
}

func TestCommunesAddUpUnderTheirSuccessor(t *testing.T) {
	w := testkit.NewWorld(t)
	province := newProvince(t, w)
	for commune, n := range map[places.Commune][2]int{a: {1, 0}, b: {1, 2}, c: {0, 1}} {
		office := newOffice(t, w, commune)
		office.settle("Thôn 1", n[0], n[1])
		w.Sync(office.Node, province.Node)
	}
	apart := province.byCommune()
	draft := MergerDraft{From: today, Merged: []string{a.Code}, Into: b.Code, Name: "Xã Mới"}
	preview := testkit.Must(province.Preview(t.Context(), draft, true))
	testkit.Equal(t, "the preview's result",
		fmt.Sprint(preview.Rows[2].Name, *preview.Rows[2].Values[0].Value), "Xã Mới4")
	testkit.Equal(t, "after the preview", province.byCommune(), apart)

	first := province.decide(today, b.Code, "Xã Mới", a.Code)
	second := province.decide(tomorrow, c.Code, "", b.Code)
	// 2 of 4 were on time. The mean of 100 % and 33 % would be 67 %.
	testkit.Equal(t, "today", province.byCommune(), []string{"Xã Mới 4 50", c.Name + " 1 0"})
	testkit.Equal(t, "its hamlets", province.byHamlet(b.Code), []string{"Thôn 1 3", "Thôn 1 (" + a.Name + " cũ) 1"})
	testkit.Equal(t, "its list", province.count(engine.Query{Scope: downlink.ScopeOf(b.Code)}), 4)
	earlier := testkit.Must(province.desk().Query(overview.Question{Period: "2025", Commune: b.Code}))
	testkit.Equal(t, "mergers noted for last year", len(province.desk().Reach(earlier).Mergers), 1)

	w.Advance(24 * time.Hour)
	testkit.Equal(t, "tomorrow", province.byCommune(), []string{c.Name + " 5 40"})
	cover, _, _ := province.desk().Cover()
	testkit.Equal(t, "communes heard and merged", []int{cover.Heard, cover.Merged}, []int{1, 2})

	testkit.Must(province.Withdraw(t.Context(), "hoa", first))
	testkit.Must(province.Withdraw(t.Context(), "hoa", second))
	testkit.Equal(t, "after taking both back", province.byCommune(), apart)
}

func TestOfficePrintsItsNewNameFromThatDay(t *testing.T) {
	w := testkit.NewWorld(t)
	province, office := newProvince(t, w), newOffice(t, w, a)
	office.Create("office", map[string]any{"TenCoQuan": strings.ToUpper("UBND " + a.Name)})
	printed := func() string {
		desk := reception.Desk{Engine: office.Engine, Pack: office.cfg.Pack, Now: w.Now, Commune: a.Name}
		return testkit.Must(desk.Office())["name"]
	}
	id := province.decide(tomorrow, b.Code, "Xã Mới", a.Code)
	w.Sync(province.Node, office.Node)
	testkit.Equal(t, "the day before", printed(), strings.ToUpper("UBND "+a.Name))
	w.Advance(24 * time.Hour)
	testkit.Equal(t, "on the day, without another sync", printed(), "UBND XÃ MỚI")
	testkit.Must(province.Withdraw(t.Context(), "hoa", id))
	w.Sync(province.Node, office.Node)
	testkit.Equal(t, "after the withdrawal", printed(), strings.ToUpper("UBND "+a.Name))
}

func TestWithdrawnDecisionKeepsItsWordsWhenItIsMadeAgain(t *testing.T) {
	w := testkit.NewWorld(t)
	province := newProvince(t, w)
	first := province.decide(today, b.Code, "Xã Mới", a.Code)
	withdrawn := testkit.Must(province.Withdraw(t.Context(), "hoa", first)).Decisions[0]
	w.Advance(time.Minute)
	draft := MergerDraft{From: today, Merged: []string{a.Code}, Into: b.Code, Name: "Xã Mới"}
	decisions := testkit.Must(province.Add(t.Context(), "hoa", draft)).Decisions
	testkit.Equal(t, "the withdrawn decision", decisions[1], withdrawn)
}

func TestPublishFinishesAnInterruptedAttempt(t *testing.T) {
	province := newProvince(t, testkit.NewWorld(t))
	province.decide(today, b.Code, "", a.Code)
	province.FailAfter(2) // the decision, and one commune
	_, err := province.Add(t.Context(), "hoa", MergerDraft{From: "2027-01-01", Merged: []string{b.Code}, Into: c.Code})
	if err == nil {
		t.Fatal("the attempt wasn't interrupted")
	}
	province.FailAfter(-1)
	testkit.Check(t, province.Publish(t.Context()))
	var rows []string
	for _, p := range province.All(PeriodCollection) {
		rows = append(rows, fmt.Sprintln(p.Scope, p.Values["TuNgay"], p.Values["DenNgay"], p.Values["MaXa"]))
	}
	slices.Sort(rows)
	testkit.Equal(t, "the mapping", rows, []string{
		fmt.Sprintln("c/"+a.Code, today, "2026-12-31", b.Code),
		fmt.Sprintln("c/"+a.Code, "2027-01-01", nil, c.Code),
		fmt.Sprintln("c/"+b.Code, "2027-01-01", nil, c.Code),
	})
}

func TestBadDraftsAreRefused(t *testing.T) {
	province := newProvince(t, testkit.NewWorld(t))
	province.decide(tomorrow, b.Code, "", a.Code)
	for what, draft := range map[string]MergerDraft{
		"a cycle":                 {From: tomorrow, Merged: []string{b.Code}, Into: a.Code},
		"a cycle, dated earlier":  {From: today, Merged: []string{b.Code}, Into: a.Code},
		"into itself":             {From: today, Merged: []string{c.Code}, Into: c.Code},
		"another province's":      {From: today, Merged: []string{"00004"}, Into: c.Code},
		"no change":               {From: today, Into: c.Code, Name: " " + c.Name},
		"another commune's name":  {From: today, Into: c.Code, Name: strings.ToLower(b.Name)},
		"a name that is too long": {From: today, Into: c.Code, Name: strings.Repeat("x", 65)},
		"a mistyped year":         {From: "2062-01-01", Into: c.Code, Name: "Xã Mới"},
	} {
		_, err := province.Add(t.Context(), "hoa", draft)
		testkit.Refused(t, what, err, node.Invalid)
	}
	testkit.Equal(t, "decisions", len(province.All(communeCollection)), 1)
}

func TestHamletsAddUpUnderTheirSuccessor(t *testing.T) {
	w := testkit.NewWorld(t)
	province, office := newProvince(t, w), newOffice(t, w, a, "Nà Pù", "Bản Mỏ")
	office.settle("Nà Pù", 1, 0)
	office.settle("Bản Mỏ", 2, 0)
	office.decide(today, "Bản Mỏ", "Đoàn Kết", "Nà Pù")
	w.Sync(office.Node, province.Node)
	inSuccessor := engine.Query{
		Scope: downlink.ScopeOf(a.Code), Filters: []engine.Filter{{Field: "Thon", Op: search.Equal, Value: "Bản Mỏ"}},
	}
	for _, s := range []site{office, province} {
		testkit.Equal(t, "figures", s.byHamlet(a.Code), []string{"Đoàn Kết 3"})
		testkit.Equal(t, "the list", s.count(inSuccessor), 3)
	}
	retired, _ := office.cfg.Pack().CodeLists[schema.HamletList].Item("Nà Pù")
	testkit.Equal(t, "the retired hamlet", fmt.Sprint(retired.Label.VI, retired.Ended), "Nà Pùtrue")

	var file bytes.Buffer
	list := exports.List{
		Pack: office.cfg.Pack(), Collection: petitions(t), Columns: []string{"Thon"}, Format: sheet.CSV,
	}
	testkit.Must(list.Write(t.Context(), office.Engine, &file, func(int, int) error { return nil }))
	if !regexp.MustCompile(`Nà Pù,\w+,Đoàn Kết`).Match(file.Bytes()) {
		t.Errorf("the export lacks the old hamlet beside its successor:\n%s", &file)
	}
}

func TestNameTypedIntoTheRegisterReplacesADecidedOne(t *testing.T) {
	office := newOffice(t, testkit.NewWorld(t), a, "Nà Pù")
	office.decide(today, "Nà Pù", "Đoàn Kêt")
	office.Edit("hamlets", office.All("hamlets")[0].ID, map[string]any{"Ten": "Đoàn Kết", "Ma": "Nà Pù"})
	testkit.Equal(t, "hamlets", testkit.Must(office.List()).Units,
		[]MergerUnit{{Code: "Nà Pù", Name: "Đoàn Kết"}})
}

func TestMachinesAgreeAfterEachStoredHalfOfACycle(t *testing.T) {
	w := testkit.NewWorld(t)
	box, laptop := newOffice(t, w, a, "Nà Pù", "Bản Mỏ"), newSite(t, w, w.Laptop(a.Code), nil)
	w.Sync(box.Node, laptop.Node)
	box.decide(today, "Bản Mỏ", "", "Nà Pù")
	laptop.decide(today, "Nà Pù", "", "Bản Mỏ")
	w.Sync(box.Node, laptop.Node)
	listed := testkit.Must(box.List())
	testkit.Equal(t, "the laptop's list", testkit.Must(laptop.List()), listed)
	testkit.Equal(t, "states", []string{listed.Decisions[0].State, listed.Decisions[1].State},
		[]string{"skipped", "in_force"})
}

func TestOfficeCannotMergeCommunes(t *testing.T) {
	w := testkit.NewWorld(t)
	province, impostor := newProvince(t, w), w.Impostor(a.Code)
	log, out := communeChanges, downlink.NewOutbox(communeChanges, "")
	out.Add(downlink.ScopeOf(a.Code), log.Create(log.From.Set(today), log.Merged.Set([]string{b.Code}),
		log.Into.Set(c.Code)))
	testkit.Check(t, out.Send(t.Context(), impostor.SaveIn))
	w.Push(impostor, province.Node)
	testkit.Equal(t, "records that arrived", len(province.All(communeCollection)), 1)
	testkit.Equal(t, "decisions", len(testkit.Must(province.List()).Decisions), 0)
	testkit.Equal(t, "merged communes", province.cfg.Pack().Successors.Communes.MergedCount(), 0)
}
