package lists

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/people/benefits"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestCorrectionsSurviveTheSameImportOnOtherMachines(t *testing.T) {
	t.Parallel()
	world := testkit.NewWorld(t)
	a := officeOn(t, world.Box("00001"))
	before, after := officeOn(t, world.Laptop("00001")), officeOn(t, world.Laptop("00001"))
	before.take(list("2026-12-01", first))
	world.Advance(time.Hour)
	a.take(list("2026-12-01", first))
	a.Edit(households.Residents, a.resident("Lò Thị Ón").ID, map[string]any{"HoTen": "Lò Thị Én", "QuanHe": "Cháu"})
	a.Write(engine.Change{Collection: households.Residents, Record: new(a.resident("Vi Thị Lả").ID), Delete: true})
	world.Advance(time.Hour)
	after.take(list("2026-12-01", first))
	want := a.describe()

	world.Sync(a.Node, before.Node)
	world.Sync(before.Node, after.Node)
	world.Sync(a.Node, after.Node)
	for _, o := range []*office{a, before, after} {
		testkit.Equal(t, "the residents", o.describe(), want)
		testkit.Equal(t, "the inbox", testkit.Must(o.Waiting(10)), engine.Waiting{})
		testkit.Equal(t, "saves of a further import", o.look(list("2026-12-01", first)).Saves, 0)
		testkit.Check(t, o.Verify(t.Context(), func(f engine.Finding) { t.Errorf("inconsistent store: %+v", f) }))
	}
}

// The police and the hamlets' heads list the same people in their own ways. Each has somebody whom the other lacks.
const (
	ofPolice = first + "Giàng A Páo|Con|2001||Nà Ca\n"
	ofHeads  = heading + `Giàng A Sử|Chủ hộ|1964||Nà Ca
Sung Thi Cho|Vợ|1966||Nà Ca
Lò Văn Inh|Chủ hộ|1950||Đông
Vi Thị Lả|Vợ|1952||Đông
Lò Thị Ón|Con|1990|099190000001|Đông
Lò Văn Bé|Cháu|2026||Đông
`
)

// importApart returns two machines that have each imported a list, and then synced. The second list is the newer one.
func importApart(t *testing.T, older, newer string) (a, b *office, sync func()) {
	t.Parallel()
	world := testkit.NewWorld(t)
	a, b = officeOn(t, world.Box("00001")), officeOn(t, world.Laptop("00001"))
	a.take(list("2026-12-01", older))
	b.take(list("2026-12-10", newer))
	sync = func() { world.Sync(a.Node, b.Node) }
	sync()
	return a, b, sync
}

func (o *office) questions() []findings.Finding {
	return testkit.Must(findings.All(o.t.Context(), o.Part().Findings))
}

// wantQuestions compares the kinds of the inbox's questions.
func (o *office) wantQuestions(want ...string) []findings.Finding {
	o.t.Helper()
	all, kinds := o.questions(), []string(nil)
	for _, f := range all {
		kinds = append(kinds, f.Kind)
	}
	if !slices.Equal(kinds, want) {
		o.t.Fatalf("the inbox asks %q, want %q: %+v", kinds, want, all)
	}
	return all
}

func (o *office) answer(f findings.Finding, choice string) error {
	caller := route.Caller{
		Officer: auth.Officer{ID: "an", Name: "An"}, Need: func(context.Context, schema.Right) error { return nil },
	}
	return findings.Settle(o.t.Context(), caller, o.questions(), f.ID(), choice)
}

type tally struct{ households, people, proposed int }

// wantTally compares what the page of households shows.
func (o *office) wantTally(want tally) {
	o.t.Helper()
	found := testkit.Must(benefits.New(benefits.Config{Env: o.Env, Duplicates: o.Duplicates}).Findings(o.t.Context()))
	if got := (tally{found.Households, found.People, len(found.Findings)}); got != want {
		o.t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestListsThatWereImportedApartAreOneQuestion(t *testing.T) {
	a, b, sync := importApart(t, ofPolice, ofHeads)
	a.wantTally(tally{4, 12, 4}) // Inh is 76, and Lả will be 75 next month.
	asked := a.wantQuestions("lists_apart")[0]
	if other := b.wantQuestions("lists_apart")[0]; other.ID() != asked.ID() {
		t.Errorf("the machines ask %q and %q", asked.Question.EN, other.Question.EN)
	}
	testkit.Check(t, errors.Join(a.answer(asked, "same"), b.answer(asked, "same")))
	sync()
	for _, o := range []*office{a, b} {
		o.wantQuestions()
		o.wantTally(tally{2, 7, 2})
		if waiting, groups := testkit.Must(o.Waiting(10)), testkit.Must(o.Duplicates.Groups()); groups.Questions != nil ||
			!reflect.DeepEqual(waiting, engine.Waiting{}) {
			t.Errorf("equal answers leave %+v and %+v", waiting, groups.Questions)
		}
	}

	a.expect(a.take(list("2026-12-10", ofHeads)), "gone Giàng A Páo")

	// Later lists mean the households that were kept, even if they resemble the other list more.
	a.take(list("2026-12-20", ofPolice+"Giàng Thị Mỷ|Cháu|2026||Nà Ca\n"))
	a.expect(a.take(list("2026-12-20", "Chủ hộ|Năm sinh|Thôn|Phân loại\nLò Văn Inh|1950|Đông|Hộ nghèo")), "new Lò Văn Inh")
	a.wantQuestions()
	a.wantTally(tally{2, 7, 2})
}

func TestAHeadWhomTheListsPutInDifferentHamletsIsAskedAbout(t *testing.T) {
	a, _, _ := importApart(t, heading+"Vi Thị Bảy|Chủ hộ|1942||Đông\n", heading+"Vi Thị Bảy|Chủ hộ|1942||Nà Ca\n")
	testkit.Check(t, a.answer(a.wantQuestions("resident_twice")[0], "same"))
	a.wantTally(tally{1, 1, 1})
}

func TestAListThatBothMachinesImportedAfterDifferentOnesIsAskedAbout(t *testing.T) {
	for _, boxIsFirst := range []bool{true, false} {
		world := testkit.NewWorld(t)
		a, b := officeOn(t, world.Box("00001")), officeOn(t, world.Laptop("00001"))
		a.take(list("2026-12-01", first))
		order := []*office{a, b}
		if !boxIsFirst {
			slices.Reverse(order)
		}
		for _, o := range order {
			world.Advance(time.Hour)
			o.take(list("2026-12-10", strings.Replace(first, "|Con|", "|Cháu|", 1)))
		}
		world.Sync(a.Node, b.Node)
		for range 2 {
			if asked := a.questions(); len(asked) > 0 {
				testkit.Check(t, a.answer(asked[0], "same"))
			}
		}
		a.wantQuestions()
		a.wantTally(tally{2, 5, 2})
	}
}

// Both are over 70 and under 75, so they are proposed only while their household is poor.
const (
	underHusband = heading + "Lò Văn Inh|Chủ hộ|02/03/1954||Đông\nVi Thị Lả|Vợ|04/05/1955||Đông\n"
	underWife    = heading + "Vi Thị Lả|Chủ hộ|04/05/1955||Đông\nLò Văn Inh|Chồng|02/03/1954||Đông\n"
	poorHusband  = "Chủ hộ|Ngày sinh|Thôn|Phân loại\nLò Văn Inh|02/03/1954|Đông|Hộ nghèo"
)

func TestAMergedHouseholdKeepsItsPovertyClass(t *testing.T) {
	inInbox := func(o *office) { testkit.Check(o.t, o.answer(o.questions()[0], "same")) }
	byHand := func(o *office) { // as Compare and merge does
		for _, name := range []string{"Lò Văn Inh", "Vi Thị Lả"} {
			both := slices.DeleteFunc(o.residents(), func(r households.Resident) bool { return r.Name != name })
			if both[0].Copy != testkit.Must(households.NewestCopy(o.Node, households.ResidentList)).ID {
				slices.Reverse(both)
			}
			testkit.Check(o.t, o.Duplicates.Merge(o.t.Context(), auth.Officer{ID: "an"},
				duplicates.Resident(both[0].ID), duplicates.Resident(both[1].ID)))
		}
	}
	const child = "Lò Văn Bé|Cháu|2020||Đông\n"
	for name, c := range map[string]struct {
		newer string
		merge func(*office)
		want  tally
	}{
		"one head":     {underHusband + child, inInbox, tally{1, 3, 2}},
		"another head": {underWife, inInbox, tally{1, 2, 2}},
		"by hand":      {underWife, byHand, tally{1, 2, 2}},
		"in another's household": {heading + "Lò Văn Sơn|Chủ hộ|1980||Đông\n" +
			"Lò Văn Inh|Bố|02/03/1954||Đông\nVi Thị Lả|Mẹ|04/05/1955||Đông", inInbox, tally{1, 3, 0}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			world := testkit.NewWorld(t)
			a, b := officeOn(t, world.Box("00001")), officeOn(t, world.Laptop("00001"))
			a.take(list("2026-12-01", underHusband))
			poor := households.Review{Household: a.resident("Vi Thị Lả").Household, Year: 2026, Class: households.Poor}
			b.take(list("2026-12-10", c.newer))
			world.Sync(a.Node, b.Node)
			c.merge(b)
			a.Write(households.Create("", poor))
			world.Sync(a.Node, b.Node) // The class was recorded on a machine that didn't know of the merge.
			a.wantTally(c.want)
			b.wantTally(c.want)
			if c.want.proposed > 0 {
				b.expect(b.look(list("2026-12-20", poorHusband)))
				for _, d := range testkit.Must(b.Duplicates.Groups()).Decisions() {
					testkit.Check(t, b.Duplicates.Undo(t.Context(), auth.Officer{ID: "an"}, d.ID))
				}
				b.wantTally(tally{2, c.want.people + 2, 2}) // Only the old household is poor.
			}
		})
	}
}

func TestAWidowKeepsHerClassOnceNobodyIsLeftInTheOldHousehold(t *testing.T) {
	world := testkit.NewWorld(t)
	a, b := officeOn(t, world.Box("00001")), officeOn(t, world.Laptop("00001"))
	a.take(list("2026-12-01", underHusband))
	a.take(list("2026-12-02", poorHusband))
	b.take(list("2026-12-10", heading+"Vi Thị Lả|Chủ hộ|04/05/1955||Đông"))
	world.Sync(a.Node, b.Node)
	testkit.Check(t, a.answer(a.questions()[0], "same"))
	a.wantTally(tally{2, 2, 1}) // She may have moved out.
	a.Edit(households.Residents, a.resident("Lò Văn Inh").ID, map[string]any{households.FieldStatus: "died"})
	a.wantTally(tally{1, 1, 1})
}

func TestASonWithHisOwnHouseholdTakesNoClassFromHisParentsEmptyOne(t *testing.T) {
	world := testkit.NewWorld(t)
	a, b := officeOn(t, world.Box("00001")), officeOn(t, world.Laptop("00001"))
	a.take(list("2026-12-01", heading+"Lò Văn Inh|Chủ hộ|02/03/1954||Đông\nLò Văn Sơn|Con|06/07/1980||Đông"))
	a.take(list("2026-12-02", poorHusband))
	b.take(list("2026-12-10", heading+"Lò Văn Sơn|Chủ hộ|06/07/1980||Đông"))
	world.Sync(a.Node, b.Node)
	testkit.Check(t, a.answer(a.questions()[0], "same"))
	father := a.resident("Lò Văn Inh")
	a.Edit(households.Residents, father.ID, map[string]any{households.FieldStatus: "died"})
	if testkit.Must(a.Duplicates.Groups()).Home(father.Household) != father.Household {
		t.Error("the father's poverty reviews count for the son's household")
	}
}

func TestADifferenceBetweenListsIsAskedAboutByItself(t *testing.T) {
	const on = "Lò Thị Ón|Con|25/03/1990|099190000001|Đông"
	for name, c := range map[string]struct {
		row   string
		merge error
	}{
		"another number":           {"Lò Thị Ón|Con|25/03/1990|099190000002|Đông", duplicates.ErrNumbers},
		"another name, one number": {"Lò Thị Én|Con|1990|099190000001|Đông", nil},
		"another name, no number":  {"Lò Ón|Con|1990||Đông", nil},
		"another birth":            {"Lò Thị Ón|Con|1991||Đông", nil},
		"another day, one number":  {"Lò Thị Ón|Con|26/03/1990|099190000001|Đông", nil},
		"another hamlet":           {"Lò Thị Ón|Chủ hộ|25/03/1990||Nà Ca", nil},
		"another household":        {"Lò Thị Ón|Chủ hộ|1990||Đông", nil},
	} {
		t.Run(name, func(t *testing.T) {
			a, _, _ := importApart(t, first, strings.Replace(first, on, c.row, 1))
			testkit.Check(t, a.answer(a.wantQuestions("lists_apart", "resident_twice")[0], "same"))
			asked := a.wantQuestions("resident_twice")[0]
			if err := a.answer(asked, "same"); !errors.Is(err, c.merge) {
				t.Errorf("merging gives %v, want %v", err, c.merge)
			} else if err != nil {
				testkit.Check(t, a.answer(asked, "different"))
			}
			a.wantQuestions()
		})
	}
}

func TestNamesakesOfListsApartAreMergedWithinTheirHouseholds(t *testing.T) {
	const namesakes = heading + inDong + "Lò Văn Inh|Chủ hộ|1950||Đông\nHà Thị Sen|Vợ|1960||Đông\n"
	a, _, _ := importApart(t, namesakes, namesakes+inNaCa)
	testkit.Check(t, a.answer(a.wantQuestions("lists_apart")[0], "same"))
	a.wantQuestions()
	a.wantTally(tally{3, 7, 3})
}

func TestListsOfOtherPeopleOrInTurnRaiseNoQuestion(t *testing.T) {
	a, b, sync := importApart(t, heading+inDong, heading+inNaCa+"Lò Văn Inh|Con|1950||Nà Ca")
	a.wantQuestions()
	b.take(list("2026-12-20", ofHeads))
	sync()
	a.wantQuestions()
}

func TestOppositeAnswersAboutAResidentAreAskedAgain(t *testing.T) {
	a, b, sync := importApart(t, heading+inDong, heading+"Lò Văn Inh|Chủ hộ|1950||Đông")
	asked := a.wantQuestions("resident_twice")[0]
	testkit.Check(t, errors.Join(a.answer(asked, "same"), b.answer(asked, "different")))
	sync()
	testkit.Check(t, b.answer(b.wantQuestions("resident_twice")[0], "same"))
	sync()
	a.wantQuestions()
	a.wantTally(tally{1, 3, 2})
}

func TestOneAnswerMergesMorePeopleThanOneSaveHolds(t *testing.T) {
	rows := heading
	for year := 1960; year < 2000; year++ {
		rows += fmt.Sprintf("Lò Văn Inh|Chủ hộ|%d||Đông\n", year)
	}
	a, _, _ := importApart(t, rows, rows+inNaCa)
	testkit.Check(t, a.answer(a.wantQuestions("lists_apart")[0], "same"))
	a.wantQuestions()
	a.wantTally(tally{41, 42, 0})
}

func TestAHeadWhoseBirthWasCorrectedIsStillAskedAbout(t *testing.T) {
	a, _, _ := importApart(t, heading+"Lò Văn Inh|Chủ hộ|1950||Đông", heading+"Lò Văn Inh|Chủ hộ|1951||Đông")
	older := a.wantQuestions("resident_twice")[0].Records[1]
	a.Edit(households.Residents, older.ID, map[string]any{"NamSinh": int64(1940)})
	a.wantQuestions("resident_twice")
}

func TestTheInboxReadsOnlyTheResidentWhoHasChanged(t *testing.T) {
	var others strings.Builder
	for i := range 40 {
		fmt.Fprintf(&others, "Hà Văn %c%c|Chủ hộ|%d||Đông\n", 'A'+i/8, 'a'+i%8, 1940+i)
	}
	a, _, _ := importApart(t, ofPolice+others.String(), ofHeads)
	a.questions()
	a.Write(engine.Change{Collection: households.Residents, Record: new(a.resident("Hà Văn Aa").ID), Delete: true})
	a.Edit(households.Residents, a.resident("Hà Văn Ab").ID, map[string]any{"HoTen": "Lò Văn Bé", "NamSinh": int64(2026)})
	var kept []findings.Finding
	reads := a.Reads(func() { kept = a.questions() })
	fresh := &office{Service: &Service{Env: a.Env, Duplicates: a.Duplicates}, t: t}
	var want []findings.Finding
	if all := a.Reads(func() { want = fresh.questions() }); reads > all-80 {
		t.Errorf("the inbox takes %d reads after two saves, and %d at first", reads, all)
	}
	if !slices.EqualFunc(kept, want, func(a, b findings.Finding) bool { return a.ID() == b.ID() }) {
		t.Errorf("it asks %+v, want %+v", kept, want)
	}
}

func TestTheInboxRemembersWhichMachinesCreatedTheDoubles(t *testing.T) {
	const doubles = 40
	rows := heading
	for year := 1960; year < 1960+doubles; year++ {
		rows += fmt.Sprintf("Lò Văn Inh|Chủ hộ|%d||Đông\n", year)
	}
	a, _, _ := importApart(t, rows, rows+inNaCa)
	a.wantQuestions("lists_apart")
	a.Create(households.Residents, map[string]any{"HoTen": "Ma Thị Mới", "NamSinh": int64(2026)})
	if reads := a.Reads(func() { a.wantQuestions("lists_apart") }); reads >= doubles {
		t.Errorf("the inbox takes %d reads after one save, with %d doubles", reads, doubles)
	}
}

func TestAMemberWhomTheListsPutInDifferentHamletsIsAskedAbout(t *testing.T) {
	const her = "Vi Thị Bảy|Mẹ|1942||"
	a, _, _ := importApart(t, heading+inDong+her+"Đông\n"+inNaCa, heading+inDong+inNaCa+her+"Nà Ca\n")
	testkit.Check(t, a.answer(a.wantQuestions("lists_apart", "resident_twice")[0], "same"))
	testkit.Check(t, a.answer(a.wantQuestions("resident_twice")[0], "same"))
	a.wantQuestions()
	a.wantTally(tally{2, 6, 3})
}

func TestACoupleWhomTheListsPutInDifferentHamletsUnderDifferentHeadsIsAskedAbout(t *testing.T) {
	a, _, _ := importApart(t, heading+"Lò Văn Inh|Chủ hộ|1950||Đông\nVi Thị Lả|Vợ|1952||Đông\n",
		heading+"Vi Thị Lả|Chủ hộ|1952||Nà Ca\nLò Văn Inh|Chồng|1950||Nà Ca\n")
	a.wantQuestions("resident_twice", "resident_twice")
}

func TestSpousesWhoAreKeptFromDifferentListsHaveOneHousehold(t *testing.T) {
	for name, keepsHeads := range map[string]bool{"as heads": true, "as spouses": false} {
		t.Run(name, func(t *testing.T) {
			a, b, sync := importApart(t, underHusband, underWife)
			for _, name := range []string{"Lò Văn Inh", "Vi Thị Lả"} {
				both := slices.DeleteFunc(a.residents(), func(r households.Resident) bool { return r.Name != name })
				if (both[0].Relation == households.RelationHead) != keepsHeads {
					slices.Reverse(both)
				}
				testkit.Check(t, a.Duplicates.Merge(t.Context(), auth.Officer{ID: "an"},
					duplicates.Resident(both[0].ID), duplicates.Resident(both[1].ID)))
			}
			sync()
			a.wantTally(tally{1, 2, 0})
			b.take(list("2026-12-20", poorHusband))
			b.take(list("2026-12-21", underWife))
			b.wantTally(tally{1, 2, 2})
		})
	}
}
