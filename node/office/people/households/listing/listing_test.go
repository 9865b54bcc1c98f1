package listing

import (
	"encoding/json"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/people/benefits"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

const (
	scope          = "c/03646"
	homes, persons = households.Households, households.Residents
)

// office begins on 23 November 2026, when the review of 2025 is in force.
type office struct {
	Searcher
	testing.TB
	box    *testkit.Node
	world  *testkit.World
	merges *duplicates.Index
}

func newOffice(t testing.TB, hamlets ...string) *office {
	var items []schema.ListItem
	for _, name := range hamlets {
		items = append(items, schema.ListItem{List: "Thon", Item: schema.Item{Code: name, Label: node.Text{VI: name}}})
	}
	world, withHamlets := testkit.NewWorld(t), testkit.Pack(t).WithItems(items)
	box, pack := world.Box("03646"), func() *schema.Pack { return withHamlets }
	merges := duplicates.New(box.Engine, pack)
	env := part.Env{Unfiltered: box.Engine, Pack: pack, Now: world.Now}
	pensions := benefits.New(benefits.Config{Env: env, Duplicates: merges})
	return &office{Searcher{box.Engine, pack, pensions.Roll}, t, box, world, merges}
}

func (o *office) save(changes ...engine.Change) []households.ID {
	return testkit.Must(households.Save(o.Context(), o.box, o.Pack(), "Nhung", changes...))
}

func (o *office) add(r households.Record) households.ID { return o.save(households.Create("", r))[0] }

func (o *office) imported(kind households.CopyKind, hamlets string, groups ...string) households.ID {
	list := households.Create("", households.Copy{Kind: kind, Source: "Xã", Date: "2026-01-05", ImportedMS: 1})
	if list.Values[households.FieldCoveredHamlets] = hamlets; groups != nil {
		list.Values[households.FieldCoveredGroups] = groups
	}
	return o.save(list)[0]
}

// family adds a household whose first member is its head.
func (o *office) family(hamlet string, members ...households.Resident) (home households.ID, ids []households.ID) {
	home = o.add(households.Household{Head: members[0].Name, Hamlet: hamlet})
	members[0].Relation = households.RelationHead
	for _, p := range members {
		p.Household, p.Hamlet = home, hamlet
		ids = append(ids, o.add(p))
	}
	return home, ids
}

func is(field string, value any) engine.Filter {
	return engine.Filter{Field: field, Op: engine.Equal, Value: value}
}

func query(collection string, filters ...engine.Filter) engine.Query {
	return engine.Query{Collection: collection, Filters: filters, Limit: 50}
}

// all reads every page of a list.
func (o *office) all(q engine.Query) (found []*engine.View) {
	for {
		page := testkit.Must(o.Search(o.Context(), q))
		if found = append(found, page.Items...); page.Next == "" {
			return found
		}
		q.Cursor = page.Next
	}
}

func (o *office) wantNames(q engine.Query, want string) {
	o.Helper()
	var names []string
	for _, v := range o.all(q) {
		c, _ := o.Pack().Collection(q.Collection)
		names = append(names, fmt.Sprint(v.Values[c.TitleField]))
	}
	if got := strings.Join(names, " "); got != want {
		o.Errorf("%v by %q: got %q, want %q", q.Filters, q.SortField, got, want)
	}
}

func (o *office) wantCount(collection, hamlet string, c Condition, want int, wantWhole bool) {
	o.Helper()
	got, whole := Count(testkit.Must(o.Roll()), collection, hamlet, []Condition{c})
	if got.Found != want || whole != wantWhole {
		o.Errorf("%v in %q: got %d, whole %t; want %d, %t", c, hamlet, got.Found, whole, want, wantWhole)
	}
}

type resident = households.Resident

var poor = Condition{Field: Poverty, Codes: []string{"poor"}}

func TestAHamletThatNoListCoversIsUnknown(t *testing.T) {
	o := newOffice(t, "Hạ", "Trung", "Xa")
	o.imported(households.ResidentList, "Hạ\nTrung")
	an, _ := o.family("Hạ", resident{Name: "An"})
	o.family("Hạ", resident{Name: "Ba"})
	cam, _ := o.family("Trung", resident{Name: "Cam"})
	o.family("Trung", resident{Name: "Du"})
	o.wantCount(homes, "Hạ", poor, 0, false)

	o.imported(households.PovertyList, "Hạ", "2025/poor")
	o.add(households.Review{Household: an, Year: 2025, Class: households.Poor})
	o.add(households.Review{Household: cam, Year: 2025, Class: households.Poor}) // One typed result is no list.
	o.wantNames(query(homes, is(Poverty, "poor")), "An Cam")
	o.wantNames(query(homes, is(Poverty, "not_poor")), "Ba")
	o.wantNames(query(homes, engine.Filter{Field: Poverty, Op: engine.Missing}), "Du")
	want := Tally{Found: 2, People: 2, Unknown: 1, All: 4, Round: 2025, Unlisted: 1}
	if got := testkit.Must(o.Tally(query(homes, is(Poverty, "poor")))); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
	o.wantCount(homes, "Hạ", poor, 1, true)
	o.wantCount(homes, "Hạ", Condition{Field: Poverty, Codes: []string{"near_poor"}}, 0, false)
	o.wantCount(homes, "Trung", poor, 1, false)
	o.wantCount(homes, "Trung", Condition{Field: Poverty, Codes: poor.Codes, Not: true}, 0, false)
	o.wantCount(homes, "Xa", poor, 0, false)
	o.wantCount(homes, "", Condition{Field: Size, Codes: []string{"1-"}}, 4, false)
	o.wantCount(persons, "Hạ", Condition{Field: Paid, Codes: []string{"pension"}}, 0, false)

	o.add(households.Review{Name: "Ai Đó", Hamlet: "Hạ", Year: 2025, Class: households.Poor})
	o.wantCount(homes, "Hạ", poor, 1, false)
}

func TestPovertyAndAgeChangeWithTheDay(t *testing.T) {
	o := newOffice(t)
	home, _ := o.family("Hạ", resident{Name: "An", Born: "1946-12-01"}, resident{Name: "Ba", Born: "1946"})
	o.add(households.Review{Household: home, Year: 2025, Class: households.Poor})
	o.add(households.Review{Household: home, Year: 2026, Class: households.NearPoor})
	eighty := query(persons, engine.Filter{Field: Age, Op: engine.From, Value: int64(80)})
	o.wantNames(eighty, "Ba")
	o.wantNames(query(persons, is(Poverty, "poor")), "An Ba")
	o.world.Advance(8 * 24 * time.Hour)
	o.wantNames(eighty, "An Ba")
	o.wantNames(query(persons, is(Poverty, "poor")), "")
}

func TestOnlyThoseWhoLiveHereCountAndOnceEach(t *testing.T) {
	o := newOffice(t)
	home, ids := o.family("Hạ", resident{Name: "An", Born: "1950", Status: households.Died},
		resident{Name: "Ba"}, resident{Name: "Ba"}, resident{Name: "Cam", Status: households.Left}, resident{Name: "Du"})
	o.family("Hạ", resident{Name: "Em", Status: households.Left})
	o.family("Hạ", resident{Name: "Gia"})
	wantValues := func(want string) {
		t.Helper()
		values := Values(testkit.Must(o.Roll()), homes, home)
		if got := fmt.Sprint(values[Born], values[Size], values[Age]); got != want {
			t.Errorf("the head's birth, the size and his age are %s, want %s", got, want)
		}
	}
	wantValues("1950 3 <nil>")
	kept, other := duplicates.Resident(ids[1]), duplicates.Resident(ids[2])
	testkit.Check(t, o.merges.Merge(t.Context(), auth.Officer{ID: "n", Name: "Nhung"}, kept, other))
	wantValues("1950 2 <nil>")
	o.wantNames(query(persons, is(Size, int64(2))), "Ba Du")
	o.wantNames(query(homes, engine.Filter{Field: Size, Op: engine.To, Value: int64(1)}), "Gia")
	bySize := query(homes)
	bySize.SortField, bySize.Limit = Size, 1
	o.wantNames(bySize, "Em Gia An")
	if got, want := testkit.Must(o.Tally(query(homes))), (Tally{Found: 2, People: 3, All: 2}); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
	o.save(engine.Change{Collection: persons, Record: &ids[4], Delete: true})
	wantValues("1950 1 <nil>")
	o.save(engine.Change{Collection: persons, Record: &ids[3], Values: map[string]any{"TinhTrang": "present"}})
	wantValues("1950 2 <nil>")
}

func TestAPaymentThatMayBeANamesakesIsUnknown(t *testing.T) {
	o := newOffice(t, "Hạ")
	o.imported(households.ResidentList, "Hạ")
	o.imported(households.PaymentList, "Hạ", "pension")
	o.family("Hạ", resident{Name: "An", Number: "004050000001"}, resident{Name: "Ba"}, resident{Name: "Cam"})
	o.add(households.Payment{Name: "An", Number: "004050000001", Kind: households.Pension})
	o.add(households.Payment{Name: "Cam", Kind: households.Pension, Until: "2026-10-31"})
	pension := Condition{Field: Paid, Codes: []string{"pension"}}
	o.wantCount(persons, "Hạ", pension, 1, true)
	o.wantCount(persons, "Hạ", Condition{Field: Paid, Codes: []string{"merit"}}, 0, false)
	o.add(households.Payment{Name: "Ba", Kind: households.Pension})
	o.wantCount(persons, "Hạ", pension, 1, false)
	o.wantNames(query(persons, is(Paid, Unpaid)), "Cam")
	o.wantNames(query(homes, is(Paid, "pension")), "An")
}

func TestBadQueriesAreRefusedAndOthersSeeNothing(t *testing.T) {
	o := newOffice(t)
	o.family("Hạ", resident{Name: "An"})
	badCursor, badOrder := query(homes, is(Size, int64(1))), query(homes)
	badCursor.Cursor, badOrder.SortField = "-1.x", Paid
	for _, q := range []engine.Query{
		query(homes, is(Poverty, "rich")), query(homes, is(Size, int64(-1))), badCursor, badOrder,
		query(homes, engine.Filter{Field: Poverty, Op: engine.From, Value: "poor"}),
	} {
		if _, err := o.Search(t.Context(), q); node.CodeOf(err) != node.Invalid {
			t.Errorf("%+v: got %v", q, err)
		}
	}
	q := query(homes, is(Size, int64(1)))
	q.Viewer = &schema.Viewer{}
	if page := testkit.Must(o.Search(t.Context(), q)); page.Total != 0 || o.Derives(homes, q.Viewer) {
		t.Errorf("an officer without the right finds %d", page.Total)
	}
}

func generated(t testing.TB, size, people int) (*office, *sample.Commune) {
	c := sample.NewCommune(sample.Options{Seed: 1, Today: testkit.Start, Households: size, People: people})
	o := newOffice(t, c.Hamlets...)
	o.save(c.Changes(scope)...)
	return o, c
}

func TestThePoorAreThoseThatWereGenerated(t *testing.T) {
	o, c := generated(t, 200, 0)
	var want []string
	people := 0
	for _, h := range c.Households {
		isGone := func(p *sample.Person) bool { return !p.Died.IsZero() || !p.Left.IsZero() }
		if living := slices.DeleteFunc(slices.Clone(h.Members), isGone); h.Classes[1] != "" && len(living) > 0 {
			want, people = append(want, h.Code), people+len(living)
		}
	}
	q := query(homes, is(Poverty, "poor,near_poor"))
	var got []string
	for _, v := range o.all(q) {
		got = append(got, households.HouseholdOf(v.ID, v.Values).Number)
	}
	if slices.Sort(got); !slices.Equal(got, want) || len(got) <= q.Limit {
		t.Errorf("got %v, want %v", got, want)
	}
	if got := testkit.Must(o.Tally(q)); got.People != people || got.Unknown != 0 {
		t.Errorf("got %+v, want %d people", got, people)
	}
	o.wantCount(homes, "", Condition{Field: Poverty, Codes: []string{"poor", "near_poor"}}, len(want), true)
}

// BenchmarkList measures a page with its tally among 3,000 households and 12,000 people.
func BenchmarkList(b *testing.B) {
	o, c := generated(b, 3000, 12000)
	list := func(q engine.Query) {
		testkit.Must(o.Search(b.Context(), q))
		testkit.Must(o.Tally(q))
	}
	heapMiB := func() float64 {
		var stats runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&stats)
		return float64(stats.HeapAlloc) / (1 << 20)
	}
	needy, byAge := query(homes, is(Poverty, "poor,near_poor")), query(persons, is(Poverty, "poor"))
	byAge.SortField = Age
	before, began := heapMiB(), time.Now()
	list(needy)
	b.Logf("the first list takes %v, and keeps %.1f MiB", time.Since(began), heapMiB()-before)
	for name, q := range map[string]engine.Query{"households": needy, "people": byAge} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				list(q)
			}
		})
	}
	b.Run("after an edit", func(b *testing.B) {
		edited := c.People[0].ID(scope)
		for i := 0; b.Loop(); i++ {
			b.StopTimer()
			o.save(engine.Change{Collection: persons, Record: &edited, Values: map[string]any{"GhiChu": fmt.Sprint(i)}})
			b.StartTimer()
			list(needy)
		}
	})
}

func (o *office) wantTally(q engine.Query, want string) {
	o.Helper()
	if got := string(testkit.Must(json.Marshal(testkit.Must(o.Tally(q))))); !strings.HasSuffix(got, want+"}") {
		o.Errorf("%v: got %s, want it to end with %s", q.Filters, got, want)
	}
}

func TestAListSaysWhatNoListCovers(t *testing.T) {
	o := newOffice(t, "Hạ", "Xa")
	o.imported(households.ResidentList, "Hạ")
	o.imported(households.PovertyList, "Hạ", "2025/poor")
	o.family("Hạ", resident{Name: "An"})
	far := o.add(households.Household{Head: "Ba", Hamlet: "Xa"})
	o.add(households.Household{Head: "Cam", Hamlet: "Xa"})
	o.add(households.Review{Household: far, Year: 2025, Class: households.Poor})
	o.add(households.Review{Name: "Ai Đó", Hamlet: "Hạ", Year: 2025, Class: households.Poor})
	if values := Values(testkit.Must(o.Roll()), homes, far); values[Size] != nil || values[Paid] != nil {
		t.Errorf("a household whose people no list gives has %v", values)
	}
	isPoor := is(Poverty, "poor")
	o.wantNames(query(homes, isPoor), "Ba")
	o.wantTally(query(homes, isPoor, is(households.FieldHamlet, "Xa")), `"unknown":1,"all":3,"round":2025,"unlisted":1`)
	o.wantTally(query(homes, isPoor, is(households.FieldHamlet, "Hạ")), `"round":2025,"unplaced":1`)
	o.wantTally(query(persons, isPoor), `"round":2025,"unlisted":1,"unplaced":1`)
	o.wantTally(query(homes, is(households.FieldHamlet, "Hạ")), `"round":2025`)
}

func TestLastRoundsUnplacedRowCountsUntilANewerListCoversIt(t *testing.T) {
	for _, hamlet := range []string{"Xa", ""} {
		o := newOffice(t, "Hạ", "Xa")
		o.imported(households.ResidentList, "Hạ\nXa")
		o.imported(households.PovertyList, "Hạ", "2025/poor")
		o.imported(households.PovertyList, "Xa", "2024/poor")
		an, _ := o.family("Hạ", resident{Name: "An"})
		o.family("Xa", resident{Name: "Ba"})
		o.add(households.Review{Household: an, Year: 2025, Class: households.Poor})
		o.add(households.Review{Name: "Ai Đó", Hamlet: hamlet, Year: 2024, Class: households.Poor})
		o.wantCount(homes, "Xa", poor, 0, false)
		o.imported(households.PovertyList, "Xa", "2025/poor")
		o.wantCount(homes, "", poor, 1, true)
	}
}

func TestOnlyAWholeListWithoutHamletsIsKnownByItsRows(t *testing.T) {
	for hamlets, whole := range map[string]bool{"": false, "Xa": false, households.NoHamlet: true} {
		o := newOffice(t, "Hạ", "Xa")
		o.imported(households.ResidentList, "Hạ\nXa")
		an, _ := o.family("Hạ", resident{Name: "An"})
		o.family("Hạ", resident{Name: "Ba"})
		list := o.imported(households.PovertyList, hamlets, "2025/poor")
		o.add(households.Review{Household: an, Year: 2025, Class: households.Poor, Copy: list})
		o.wantCount(homes, "Hạ", poor, 1, whole)
	}
}

func TestADeadHeadGivesAHouseholdNoSex(t *testing.T) {
	o := newOffice(t)
	o.family("Hạ", resident{Name: "An", Sex: households.Male, Status: households.Died}, resident{Name: "Ba"})
	o.family("Hạ", resident{Name: "Cam", Sex: households.Male})
	o.wantNames(query(homes, is(Sex, households.Male)), "Cam")
}
