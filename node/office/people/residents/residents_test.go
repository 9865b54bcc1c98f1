package residents

import (
	"fmt"
	"maps"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places/succession"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/visible"
	"github.com/vungxa/vungxa/node/feature/visible/visibletest"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/schema/lineage"
	"github.com/vungxa/vungxa/node/testkit"
)

const (
	commune = "01290"
	pao     = "Nông Văn Pảo"
	my      = "Vàng Thị Mỷ"
	// The identity numbers of the first Pảo, of his namesake, and of Mỷ.
	paosNumber, namesakesNumber, mysNumber = "004052000001", "004060000002", "004198000003"
)

var (
	check, equal, refused = testkit.Check, testkit.Equal, testkit.Refused
	nhung                 = auth.Officer{ID: "nhung", Name: "Hà Thị Nhung"}
)

type values = map[string]any

// machine is one machine of an office.
type machine struct {
	*Service
	*testkit.Node
	t    *testing.T
	pack schema.Pack
}

func machineOn(t *testing.T, world *testkit.World, n *testkit.Node) *machine {
	m := &machine{Node: n, t: t, pack: *testkit.Pack(t)}
	pack := func() *schema.Pack { return &m.pack }
	m.Service = New(Config{
		Env:    part.Env{Unfiltered: n.Engine, Pack: pack, Scope: "c/" + commune, Now: world.Now},
		Merges: duplicates.New(n.Engine, pack),
	})
	return m
}

// office has a list of 1 November with two households: Pảo's with his daughter-in-law Mỷ, and his namesake's.
type office struct {
	*machine
	world                              *testkit.World
	home, otherHome, pao, namesake, my households.ID
}

func newOffice(t *testing.T) *office {
	t.Parallel()
	o := &office{world: testkit.NewWorld(t)}
	o.machine = machineOn(t, o.world, o.world.Box(commune))
	list := o.add(households.Copy{Kind: households.ResidentList, Source: "Công an xã", Date: "2026-11-01", ImportedMS: 1})
	o.home = o.add(households.Household{Head: pao, Hamlet: "Nà Mẫu"})
	o.otherHome = o.add(households.Household{Head: pao, Hamlet: "Nà Ca"})
	o.pao = o.add(households.Resident{
		Name: pao, Born: "1952", Number: paosNumber, Household: o.home, Relation: households.RelationHead,
		Hamlet: "Nà Mẫu", Copy: list,
	})
	o.my = o.add(households.Resident{
		Name: my, Born: "1998-03-02", Number: mysNumber, Household: o.home, Relation: "Con dâu", Hamlet: "Nà Mẫu",
		Copy: list,
	})
	o.namesake = o.add(households.Resident{
		Name: pao, Born: "1960", Number: namesakesNumber, Household: o.otherHome, Hamlet: "Nà Ca", Copy: list,
	})
	return o
}

func (m *machine) add(r households.Record) households.ID {
	return testkit.Must(households.Save(m.t.Context(), m.Node, &m.pack, nhung.ID, households.Create("", r)))[0]
}

func (m *machine) resident(id households.ID) households.Resident {
	return households.ResidentOf(id, testkit.Must(m.Get(m.t.Context(), households.Residents, id)).Values)
}

// finished saves a finished dossier.
func (o *office) finished(procedure string, answers values) string {
	all := values{
		"ChuHoSo": "Lý Văn Khai", "MaTTHC": procedure, "TrangThaiHoSo": "9", "NgayKetThucXuLy": o.world.Now().UnixMilli(),
	}
	maps.Copy(all, answers)
	return o.Create(dossiers, all).String()
}

func (m *machine) all() *visible.Records { return visibletest.All(m.Node) }

func (m *machine) events() []LifeEvent {
	return testkit.Must(m.Events(m.t.Context(), m.all(), "")).Events
}

func (m *machine) decide(dossier string, verdict Verdict, candidate households.ID) error {
	return m.Decide(m.t.Context(), m.all(), nhung, dossier, LifeEventDecision{verdict, candidate.String()})
}

func born(cards []ResidentCard) (all []string) {
	for _, card := range cards {
		all = append(all, card.Born)
	}
	return all
}

func TestFindOffersTheLivingByNameYearOrNumber(t *testing.T) {
	o := newOffice(t)
	o.add(households.Resident{Name: pao, Born: "1931", Status: households.Died})
	find := func(words string) []ResidentCard {
		return testkit.Must(o.Find(t.Context(), o.all(), words, false)).Residents
	}
	equal(t, "by name", len(find("van pao")), 2)
	equal(t, "with the dead", len(testkit.Must(o.Find(t.Context(), o.all(), "van pao", true)).Residents), 3)
	equal(t, "with the year", born(find("pao 1960")), []string{"1960"})
	equal(t, "by a number with a year in it", born(find("004 198 000 003")), []string{"1998-03-02"})
	equal(t, "by a year alone", len(find("1960")), 0)

	merger := succession.Change{From: "2026-01-01", Merged: []string{"Nà Mẫu"}, Into: "Nà Ca"}
	named := func(code string) string { return code }
	o.pack.Successors.Hamlets = succession.On("2026-11-23", []succession.Change{merger}, named)
	card := find(my)[0]
	equal(t, "her head and her hamlet today", []string{card.Head, card.Hamlet}, []string{pao, "Nà Ca"})
}

func TestADossierLeadsToAHouseholdOnlyByNumberAndNameOrByAMerge(t *testing.T) {
	o := newOffice(t)
	householdOf := func(applicant values, number string) HouseholdView {
		dossier := o.finished("2.000815", applicant)
		return testkit.Must(o.Household(t.Context(), o.all(), dossiers, dossier, HouseholdSearch{Number: number}))
	}
	equal(t, "by a name", householdOf(values{"ChuHoSo": my}, "").ID, "")
	equal(t, "by another person's number", householdOf(values{"ChuHoSo": my, "MaDoiTuong": paosNumber}, "").ID, "")
	equal(t, "by the number in her other records", householdOf(values{"ChuHoSo": my}, mysNumber).ID, o.home)
	view := householdOf(values{"ChuHoSo": my, "MaDoiTuong": mysNumber}, "")
	equal(t, "the members", born(view.Members), []string{"1952", "1998-03-02"})
	equal(t, "herself", view.Person.ID, o.my)

	dossier := o.Create(dossiers, values{"ChuHoSo": "Nông Văn Pao", "MaTTHC": "2.000815"})
	applicant := duplicates.Ref{Collection: dossiers, ID: dossier}
	check(t, o.cfg.Merges.Merge(t.Context(), nhung, duplicates.Resident(o.namesake), applicant))
	view = testkit.Must(o.Household(t.Context(), o.all(), dossiers, dossier.String(), HouseholdSearch{}))
	equal(t, "by a merge", view.ID, o.otherHome)
}

func TestEthnicityIsGivenOnlyToWhoeverAsksForIt(t *testing.T) {
	o := newOffice(t)
	son := o.add(households.Resident{
		Name: "Nông Văn Sín", Born: "1999", Sex: households.Male, Ethnicity: "07", Phone: "0900000001", Household: o.home,
	})
	member := func(asked HouseholdSearch) ResidentCard {
		return testkit.Must(o.Household(t.Context(), o.all(), households.Residents, son.String(), asked)).Members[2]
	}
	found := testkit.Must(o.Find(t.Context(), o.all(), "sin", false)).Residents[0]
	equal(t, "in a search", []string{found.Sex, found.Phone, found.Ethnicity}, []string{households.Male, "0900000001", ""})
	equal(t, "in the household", member(HouseholdSearch{}).Ethnicity, "")
	equal(t, "when asked for", member(HouseholdSearch{WithEthnicity: true}).Ethnicity, "07")
}

func TestAHouseholdShowsEachYearsClassAndWhichResultWasReplaced(t *testing.T) {
	o := newOffice(t)
	for _, r := range []households.Review{
		{Year: 2026, Class: households.Poor}, {Year: 2026, Class: households.NotPoor}, {Year: 2025, Class: households.Poor},
	} {
		r.Household = o.home
		o.add(r)
		o.world.Advance(time.Minute)
	}
	var got []string
	view := testkit.Must(o.Household(t.Context(), o.all(), households.Households, o.home.String(), HouseholdSearch{}))
	for _, r := range view.Reviews {
		got = append(got, fmt.Sprintln(r.Year, r.Class, r.Replaced))
	}
	equal(t, "reviews", got, []string{"2026 not_poor false\n", "2026 poor true\n", "2025 poor false\n"})
}

func TestADeathIsSureOnlyByNumberAndName(t *testing.T) {
	o := newOffice(t)
	for what, c := range map[string]struct {
		name, number string
		sure         bool
		candidates   int
	}{
		"number and name":          {pao, paosNumber, true, 1},
		"a name that one has":      {my, "", false, 1},
		"a name that two have":     {pao, "", false, 2},
		"another person's number":  {"Hoàng Thị Nhì", paosNumber, false, 1},
		"a number that nobody has": {pao, "004052000009", false, 0},
	} {
		answers := values{"TenNguoiMat": c.name, "NgayMat": "2026-11-20"}
		if c.number != "" {
			answers["SoDinhDanhNguoiMat"] = c.number
		}
		event := testkit.Must(o.Events(t.Context(), o.all(), o.finished(deathProcedure, answers))).Events[0]
		equal(t, what, []any{event.Sure, len(event.Candidates)}, []any{c.sure, c.candidates})
	}
	unknown := testkit.Must(o.Events(t.Context(), o.all(), households.ID{1}.String()))
	equal(t, "the proposals of a dossier that isn't here", len(unknown.Events), 0)
	equal(t, "his status before any decision", o.resident(o.pao).Status, households.Present)
}

func TestADeathIsAcceptedForACandidateAndTakenBackExactly(t *testing.T) {
	o := newOffice(t)
	o.Edit(households.Residents, o.pao, values{"TinhTrang": "left", "TuNgay": "2026-05-01"})
	before := o.resident(o.pao)
	dossier := o.finished(deathProcedure, values{"TenNguoiMat": pao, "NgayMat": "2026-11-20"})
	refused(t, "someone who isn't a candidate", o.decide(dossier, Accepted, o.my), node.Invalid)
	refused(t, "taking back nothing", o.decide(dossier, Open, o.pao), node.Conflict)

	check(t, o.decide(dossier, Accepted, o.pao))
	equal(t, "he", []any{o.resident(o.pao).Status, o.resident(o.pao).Since}, []any{households.Died, "2026-11-20"})
	equal(t, "his namesake", o.resident(o.namesake).Status, households.Present)
	equal(t, "who decided", o.events()[0].DecidedBy, nhung.Name)
	refused(t, "a second acceptance", o.decide(dossier, Accepted, o.namesake), node.Conflict)

	check(t, o.decide(dossier, Open, households.ID{}))
	equal(t, "he, afterwards", o.resident(o.pao), before)
	check(t, o.decide(dossier, Dismissed, households.ID{}))
	o.world.Advance((shownDays + 1) * 24 * time.Hour)
	equal(t, "the list a month later", len(o.events()), 0)
	check(t, o.decide(dossier, Open, households.ID{}))
	equal(t, "the proposal", o.events()[0].Verdict, Open)
}

func TestTakingBackADeathRestoresEveryoneWhomMachinesChose(t *testing.T) {
	o := newOffice(t)
	laptop := machineOn(t, o.world, o.world.Laptop(commune))
	dossier := o.finished(deathProcedure, values{"TenNguoiMat": pao, "NgayMat": "2026-11-20"})
	o.world.Sync(o.Node, laptop.Node)
	check(t, o.decide(dossier, Accepted, o.pao))
	check(t, laptop.decide(dossier, Accepted, o.namesake))
	o.world.Sync(o.Node, laptop.Node)
	equal(t, "those who are shown as chosen", len(o.events()[0].Candidates), 2)

	check(t, o.decide(dossier, Open, households.ID{}))
	equal(t, "both", []any{o.resident(o.pao).Status, o.resident(o.namesake).Status}, []any{"present", "present"})
}

func TestTwoMachinesThatAcceptOneBirthAddOneChild(t *testing.T) {
	o := newOffice(t)
	laptop := machineOn(t, o.world, o.world.Laptop(commune))
	dossier := o.finished(birthProcedure, values{
		"TenTre": "Nông Thị Bé", "NgaySinhTre": "2026-11-10", "GioiTinhTre": "nu", "TenMe": my, "SoDinhDanhMe": mysNumber,
		"TenCha": pao,
	})
	o.world.Sync(o.Node, laptop.Node)
	event := o.events()[0]
	equal(t, "the mother is sure", []any{event.Sure, born(event.Candidates)}, []any{true, []string{"1998-03-02"}})
	check(t, o.decide(dossier, Accepted, o.my))
	check(t, laptop.decide(dossier, Accepted, o.my))
	o.world.Sync(o.Node, laptop.Node)
	members := func() []ResidentCard {
		return testkit.Must(o.Household(t.Context(), o.all(), households.Households, o.home.String(),
			HouseholdSearch{})).Members
	}
	equal(t, "the members", born(members()), []string{"1952", "1998-03-02", "2026-11-10"})
	equal(t, "the child", []string{members()[2].Relation, members()[2].ID}, []string{"Cháu", o.events()[0].Resident})

	check(t, o.decide(dossier, Open, households.ID{}))
	equal(t, "members after taking it back", len(members()), 2)
	check(t, o.decide(dossier, Accepted, o.my))
	equal(t, "members after accepting again", len(members()), 3)
}

func TestNothingIsProposedThatIsUnfinishedOldOrInTheCopy(t *testing.T) {
	o := newOffice(t)
	o.add(households.Resident{Name: "Nông Thị Bé", Born: "2026-10-10"})
	o.finished(birthProcedure, values{"TenTre": "Nông Thị Bé", "NgaySinhTre": "2026-10-10"})
	lastYear := testkit.Start.AddDate(-1, 0, 0).UnixMilli()
	o.finished(birthProcedure, values{"TenTre": "Lý Văn Cũ", "NgayKetThucXuLy": lastYear})
	o.finished(deathProcedure, values{"TenNguoiMat": pao, "TrangThaiHoSo": "7"})
	o.finished(deathProcedure, values{"TenNguoiMat": "Hoàng Thị Nhì", "NgayMat": "2026-10-01"})
	o.finished(deathProcedure, nil)
	o.Edit(households.Residents, o.my, values{"TinhTrang": "died"})
	o.finished(deathProcedure, values{"TenNguoiMat": my, "SoDinhDanhNguoiMat": mysNumber, "NgayMat": "2026-11-20"})
	equal(t, "proposals", o.events(), []LifeEvent{})
}

func TestHamletsCountsFollowTheCopy(t *testing.T) {
	o := newOffice(t)
	for _, name := range []string{"Nà Mẫu", "Nà Ca", "Đông"} {
		o.Create(hamlets, values{"Ten": name, fieldHouseholds: int64(50), fieldPeople: int64(200)})
	}
	o.add(households.Resident{Name: "Lý Văn Thêm", Hamlet: "Đông"}) // No list covers that hamlet.
	want := func(what, counts string) {
		t.Helper()
		check(t, o.Count(t.Context()))
		got := values{}
		for _, h := range o.All(hamlets) {
			got[fields.Text("Ten").Get(h.Values)] = []any{h.Values[fieldHouseholds], h.Values[fieldPeople]}
		}
		equal(t, what, got, counts)
	}
	want("at first", "map[Nà Ca:[1 1] Nà Mẫu:[1 2] Đông:[50 200]]")

	twice := o.add(households.Resident{Name: my, Household: o.otherHome, Hamlet: "Nà Ca"})
	want("with a further member", "map[Nà Ca:[1 2] Nà Mẫu:[1 2] Đông:[50 200]]")
	check(t, o.cfg.Merges.Merge(t.Context(), nhung, duplicates.Resident(o.my), duplicates.Resident(twice)))
	o.Edit(households.Residents, o.namesake, values{"TinhTrang": "died"})
	o.Write(engine.Change{Collection: households.Residents, Record: &o.pao, Delete: true})
	want("after a merge, a death and a deletion", "map[Nà Ca:[0 0] Nà Mẫu:[1 1] Đông:[50 200]]")
}

func TestAMergedResidentLivesWhereHerPresentRecordSays(t *testing.T) {
	o := newOffice(t)
	hamlet := o.Create(hamlets, values{"Ten": "Nà Ca"})
	o.Edit(households.Residents, o.my, values{"TinhTrang": "unlisted"})
	moved := o.add(households.Resident{Name: my, Born: "1998", Household: o.otherHome, Hamlet: "Nà Ca"})
	check(t, o.cfg.Merges.Merge(t.Context(), nhung, duplicates.Resident(o.my), duplicates.Resident(moved)))

	found := testkit.Must(o.Find(t.Context(), o.all(), my, false)).Residents
	equal(t, "at reception", []any{len(found), found[0].Number, found[0].Status, found[0].Hamlet},
		[]any{1, mysNumber, "present", "Nà Ca"})
	view := testkit.Must(o.Household(t.Context(), o.all(), households.Households, o.otherHome.String(),
		HouseholdSearch{}))
	equal(t, "her new household", born(view.Members), []string{"1960", "1998"})
	check(t, o.Count(t.Context()))
	equal(t, "its hamlet's people", testkit.Must(o.Get(t.Context(), hamlets, hamlet)).Values[fieldPeople], 2)
}

func TestADeathStaysWithItsIdentityNumberWhenAWrongMergeIsUndone(t *testing.T) {
	o := newOffice(t)
	living := o.add(households.Resident{Name: pao, Born: "1952"})
	check(t, o.cfg.Merges.Merge(t.Context(), nhung, duplicates.Resident(living), duplicates.Resident(o.pao)))
	dossier := o.finished(deathProcedure, values{"TenNguoiMat": pao, "SoDinhDanhNguoiMat": paosNumber})
	check(t, o.decide(dossier, Accepted, living))
	found := testkit.Must(o.Find(t.Context(), o.all(), "pao 1952", false))
	equal(t, "found while they are one", len(found.Residents), 0)
	equal(t, "the records", []any{o.resident(living).Status, o.resident(o.pao).Status}, []any{"present", "died"})
}

func TestBirthsAndDeathsUnderNewCodesAreProposedOnceTheRuleArrives(t *testing.T) {
	o := newOffice(t)
	o.finished(deathProcedure, values{"TenNguoiMat": pao, "SoDinhDanhNguoiMat": namesakesNumber})
	o.finished("9.1", values{"TenTre": "Nông Văn Bé", "TenMe": my, "SoDinhDanhMe": mysNumber})
	died := o.finished("9.2", values{"TenNguoiMat": pao, "SoDinhDanhNguoiMat": paosNumber, "NgayMat": "2026-11-20"})
	equal(t, "proposals without the rule", len(o.events()), 1)
	o.pack.Successors.Procedures = lineage.New([]lineage.Link{
		{Old: birthProcedure, New: "9.1"}, {Old: deathProcedure, New: "9.2"},
	})
	equal(t, "proposals with it", len(o.events()), 3)
	check(t, o.decide(died, Accepted, o.pao))
	equal(t, "his status", o.resident(o.pao).Status, households.Died)
}

func TestAMergedHouseholdShowsTheMembersAndReviewsOfBoth(t *testing.T) {
	o := newOffice(t)
	o.add(households.Review{Household: o.home, Year: 2026, Class: households.Poor})
	home := o.add(households.Household{Head: pao, Hamlet: "Nà Mẫu"})
	kept := o.add(households.Resident{
		Name: pao, Born: "1952", Household: home, Relation: households.RelationHead, Hamlet: "Nà Mẫu",
	})
	hamlet := o.Create(hamlets, values{"Ten": "Nà Mẫu"})
	check(t, o.cfg.Merges.Merge(t.Context(), nhung, duplicates.Resident(kept), duplicates.Resident(o.pao)))
	for _, id := range []households.ID{home, o.home} {
		view := testkit.Must(o.Household(t.Context(), o.all(), households.Households, id.String(), HouseholdSearch{}))
		if view.ID != home.String() || len(view.Members) != 2 || len(view.Reviews) != 1 {
			t.Errorf("got %+v, want the kept household with two members and a review", view)
		}
	}
	check(t, o.Count(t.Context()))
	if got := testkit.Must(o.Get(t.Context(), hamlets, hamlet)).Values[fieldHouseholds]; got != int64(1) {
		t.Errorf("the hamlet has %v households, want 1", got)
	}
}
