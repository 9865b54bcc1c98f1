package review

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/feature/visible/visibletest"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

const commune, number1, number2, phone = "03646", "099190000001", "099190000002", "0900000001"

var check, equal = testkit.Check, testkit.Equal

type office struct {
	*Service
	t     *testing.T
	world *testkit.World
	box   *testkit.Node
}

func newOffice(t *testing.T) *office {
	t.Parallel()
	world := testkit.NewWorld(t)
	return officeOn(t, world, world.Box(commune))
}

func officeOn(t *testing.T, world *testkit.World, box *testkit.Node) *office {
	pack := func() *schema.Pack { return testkit.Pack(t) }
	return &office{New(Config{
		Env: part.Env{Unfiltered: box.Engine, Pack: pack}, Index: duplicates.New(box.Engine, pack),
	}), t, world, box}
}

// add saves a record with fields and values in pairs.
func (o *office) add(collection string, values map[string]any, more ...any) string {
	for pair := range slices.Chunk(more, 2) {
		values[pair[0].(string)] = pair[1]
	}
	o.world.Advance(time.Minute)
	return collection + "/" + o.box.Create(collection, values).String()
}

func (o *office) resident(name string, more ...any) string {
	return o.add(duplicates.Residents, map[string]any{"HoTen": name}, more...)
}

func (o *office) dossier(name string, more ...any) string {
	return o.add("dossiers", map[string]any{
		"ChuHoSo": name, "MaTTHC": "1.001193", "TrangThaiHoSo": "2", "NgayTiepNhan": o.world.Now().UnixMilli(),
	}, more...)
}

// without is the engine for an officer from whom some records are kept, each named by its reference or its collection.
type without struct {
	*engine.Engine
	hidden []string
}

func (w without) hides(collection string, id crdt.RecordID) bool {
	return slices.Contains(w.hidden, collection) || slices.Contains(w.hidden, collection+"/"+id.String())
}

func (w without) Get(ctx context.Context, collection string, id crdt.RecordID) (*engine.View, error) {
	if w.hides(collection, id) {
		return nil, node.Errorf(node.NotFound, "ẩn", "hidden")
	}
	return w.Engine.Get(ctx, collection, id)
}

func (w without) Search(ctx context.Context, q engine.Query) (engine.Page, error) {
	page, err := w.Engine.Search(ctx, q)
	page.Items = slices.DeleteFunc(page.Items, func(v *engine.View) bool { return w.hides(v.Collection, v.ID) })
	return page, err
}

func (o *office) officer(hidden ...string) route.Caller {
	return route.Caller{
		Officer: auth.Officer{ID: "nhung", Name: "Hà Thị Nhung"},
		Records: visibletest.All(without{o.box.Engine, hidden}),
		Need: func(_ context.Context, right schema.Right) error {
			if slices.Contains(hidden, string(right)) {
				return node.Errorf(node.Forbidden, "không", "no")
			}
			return nil
		},
	}
}

func (o *office) pairs(hidden ...string) (reasons []string) {
	for _, p := range testkit.Must(o.Pairs(o.t.Context(), o.officer(hidden...), &PairsRequest{})).Pairs {
		reasons = append(reasons, p.Reason.EN)
	}
	return reasons
}

func (o *office) decide(verdict DuplicateVerdict, hidden ...string) error {
	o.world.Advance(time.Minute)
	_, err := o.Decide(o.t.Context(), o.officer(hidden...), &DecideRequest{verdict})
	return err
}

func (o *office) decisions(of string, hidden ...string) []DuplicateDecision {
	return testkit.Must(o.Decisions(o.t.Context(), o.officer(hidden...), &DecisionsRequest{of})).Decisions
}

func (o *office) undo(id string, hidden ...string) error {
	_, err := o.Undo(o.t.Context(), o.officer(hidden...), &UndoRequest{id})
	return err
}

func (o *office) desk(hidden ...string) *reception.Desk {
	return &reception.Desk{Engine: without{o.box.Engine, hidden}, Pack: o.cfg.Pack, Merges: o.cfg.Index}
}

// page returns what a person's page shows: her name and number, and how many records she has.
func (o *office) page(of string, hidden ...string) string {
	ref, _ := duplicates.ParseRef(of)
	stored := testkit.Must(o.box.Get(o.t.Context(), ref.Collection, ref.ID))
	p, views, err := o.desk(hidden...).PersonOf(o.t.Context(), stored)
	check(o.t, err)
	return fmt.Sprintf("%s, %s, %d", p.Name, p.Number, len(views))
}

func TestApplicantsAreMergedAndSeparatedAgain(t *testing.T) {
	o := newOffice(t)
	first := o.dossier("Vàng Thị Mỷ", "MaDoiTuong", number1, "NgaySinh", "1998-05-20", "SoDienThoai", phone)
	o.dossier("Vàng Thị Mỷ", "SoDienThoai", phone)
	equal(t, "pairs of one whom reception knows", o.pairs(), []string(nil))
	second := o.dossier("Vàng Thị Mỹ", "NgaySinh", "1998-05-20", "SoDienThoai", "0900000002")
	proposal := []string{"Same date of birth, names differ only in accents"}
	suggested := func() int { return len(testkit.Must(o.desk().People(t.Context(), "vang thi my", 10))) }
	equal(t, "before", []any{o.pairs(), suggested(), o.page(second)}, []any{proposal, 2, "Vàng Thị Mỹ, , 1"})

	check(t, o.decide(DuplicateVerdict{Same: true, Kept: first, Other: second}))
	later := o.dossier("Vàng Thị Mỹ", "SoDienThoai", "0900000002")
	equal(t, "merged", []any{len(o.pairs()), suggested(), o.page(later)}, []any{0, 1, "Vàng Thị Mỷ, " + number1 + ", 4"})

	check(t, o.undo(o.decisions(later)[0].ID))
	equal(t, "undone", []any{o.pairs(), suggested(), o.page(second)}, []any{proposal, 2, "Vàng Thị Mỹ, , 2"})

	check(t, o.decide(DuplicateVerdict{Kept: first, Other: later}))
	o.dossier("Vàng Thị Mỹ", "NgaySinh", "1998-05-20", "SoDienThoai", "0900000002", "DiaChi", "Thôn Đông")
	equal(t, "pairs after they were kept apart", len(o.pairs()), 0)
	err := o.decide(DuplicateVerdict{Same: true, Kept: first, Other: second})
	equal(t, "a merge by another dossier is refused", errors.Is(err, duplicates.ErrKeptApart), true)
}

func TestMergingByHandWarnsOrRefuses(t *testing.T) {
	o := newOffice(t)
	living := o.resident("Lý Văn Khìn", "NamSinh", int64(1941), "SoDinhDanh", number1)
	dead := o.resident("Lý Văn Khìn", "NamSinh", int64(1941), "TinhTrang", "died")
	o.dossier("Lý Văn Khìn", "MaDoiTuong", number2, "SoDienThoai", phone)
	for what, other := range map[string]string{
		"a son":                           o.resident("Lý Văn Khìn", "NamSinh", int64(1970)),
		"another number in other records": o.dossier("Lý Văn Khìn", "SoDienThoai", phone),
		"herself":                         living,
	} {
		verdict := DuplicateVerdict{Same: true, Kept: living, Other: other, Checked: true}
		testkit.Refused(t, what, o.decide(verdict), node.Conflict)
	}
	testkit.Refused(t, "nonsense", o.decide(DuplicateVerdict{Kept: living, Other: "officers/x"}), node.NotFound)

	c := testkit.Must(o.Compare(t.Context(), o.officer(), &CompareRequest{living, dead}))
	differing := slices.DeleteFunc(c.Facts, func(f DuplicateFact) bool { return !f.Differs })
	equal(t, "warnings", len(c.Warnings), 2)
	equal(t, "differences", []any{len(differing), differing[0].B.EN}, []any{1, "Has died"})
	equal(t, "a resident's page has no namesake's dossiers", o.page(dead), "Lý Văn Khìn, , 0")
	verdict := DuplicateVerdict{Same: true, Kept: living, Other: dead}
	equal(t, "unchecked", o.decide(verdict), errUnchecked)
	verdict.Checked = true
	check(t, o.decide(verdict))
	merged := testkit.Must(o.MergedResidents(t.Context(), o.officer(), nil))
	equal(t, "the marked record", merged.IDs, []string{strings.TrimPrefix(dead, "residents/")})
}

func TestHiddenRecordsDontShowThroughPairs(t *testing.T) {
	o := newOffice(t)
	const residents = duplicates.Residents // also the name of the right
	resident := o.resident("Giàng A Sử", "NgaySinh", "1964-03-07", "SoDinhDanh", number1)
	applicant := o.dossier("Giàng A Sứ", "NgaySinh", "1964-03-07", "SoDienThoai", phone)
	equal(t, "pairs", []int{len(o.pairs()), len(o.pairs(residents)), len(o.pairs(applicant))}, []int{1, 0, 0})
	ofResidents := testkit.Must(o.Pairs(t.Context(), o.officer(), &PairsRequest{Residents: true}))
	equal(t, "pairs of two residents", ofResidents.Total, 0)
	verdict := DuplicateVerdict{Same: true, Kept: applicant, Other: resident}
	testkit.Refused(t, "a merge without the right", o.decide(verdict, residents), node.NotFound)

	check(t, o.decide(verdict))
	equal(t, "her page with the right", o.page(applicant), "Giàng A Sử, "+number1+", 1")
	equal(t, "the resident's page", o.page(resident), o.page(applicant))
	equal(t, "her page without", o.page(applicant, residents), "Giàng A Sứ, , 1")
	equal(t, "decisions without", len(o.decisions("", residents))+len(o.decisions(applicant, residents)), 0)
	testkit.Refused(t, "undoing without", o.undo(o.decisions("")[0].ID, residents), node.NotFound)
	_, err := o.MergedResidents(t.Context(), o.officer(residents), nil)
	testkit.Refused(t, "merged residents without", err, node.Forbidden)

	other := o.dossier("Giàng A Sứ", "MaDoiTuong", "099064000002")
	c := testkit.Must(o.Compare(t.Context(), o.officer(residents), &CompareRequest{applicant, other}))
	equal(t, "the refusal without", *c.Refusal, errNotAllSeen.Message)
	if text := fmt.Sprint(c); strings.Contains(text, number1) || strings.Contains(text, residents) {
		t.Errorf("the comparison tells of the resident: %s", text)
	}
}

func TestRestrictedRecordsAreInNoPair(t *testing.T) {
	o := newOffice(t)
	resident := o.resident("Giàng A Sử", "SoDienThoai", phone)
	petitions, _ := testkit.Pack(t).Collection("petitions")
	petition := o.add("petitions", map[string]any{
		"NguoiGui": "Giàng A Sử", "SoDienThoai": phone, "NoiDung": "Đường hỏng",
		petitions.KPI.Received: o.world.Now().UnixMilli(),
	})
	equal(t, "pairs while it is open", len(o.pairs()), 1)
	ref, _ := duplicates.ParseRef(petition)
	o.box.Edit(ref.Collection, ref.ID, map[string]any{petitions.Secret.Flag: true})
	equal(t, "pairs once it is restricted", len(o.pairs()), 0)
	verdict := DuplicateVerdict{Same: true, Kept: resident, Other: petition}
	testkit.Refused(t, "a merge", o.decide(verdict), node.NotFound)
}

func TestDisputesComeFirstAndCanBeAnswered(t *testing.T) {
	o := newOffice(t)
	laptop := officeOn(t, o.world, o.world.Laptop(commune))
	a, b := o.dossier("Vàng Thị Mỷ", "MaDoiTuong", number1), o.dossier("Vàng Thị Mỷỷ", "MaDoiTuong", number1)
	c, d := o.resident("Giàng A Sử", "SoDinhDanh", number2), o.resident("Giàng A Sử", "SoDinhDanh", number2)
	o.dossier("Giàng A Sử", "MaDoiTuong", number2) // matches both, which doesn't make them one
	equal(t, "pairs", len(o.pairs()), 2)
	o.world.Sync(o.box, laptop.box)
	check(t, o.decide(DuplicateVerdict{Same: true, Kept: a, Other: b}))
	check(t, o.decide(DuplicateVerdict{Same: true, Kept: c, Other: d}))
	check(t, laptop.decide(DuplicateVerdict{Same: true, Kept: b, Other: a}))
	check(t, laptop.decide(DuplicateVerdict{Kept: c, Other: d}))
	o.world.Sync(o.box, laptop.box)
	disputes := []string{doubts[duplicates.DoubtVerdict].reason.EN, doubts[duplicates.DoubtKept].reason.EN}
	equal(t, "disputes", [][]string{o.pairs(), laptop.pairs()}, [][]string{disputes, disputes})

	check(t, o.decide(DuplicateVerdict{Same: true, Kept: b, Other: a}))
	check(t, o.decide(DuplicateVerdict{Same: true, Kept: d, Other: c}))
	equal(t, "answered", []any{len(o.pairs()), o.page(a)}, []any{0, "Vàng Thị Mỷỷ, " + number1 + ", 2"})
}

func TestMemoryIsReleasedWhileNobodyAsks(t *testing.T) {
	o := newOffice(t)
	o.resident("Giàng A Sử", "SoDinhDanh", number1)
	o.pairs()
	release := o.Part().Loops[0].Run
	check(t, release(t.Context()))
	equal(t, "held after a pause", o.everybody.registers != nil, true)
	check(t, release(t.Context()))
	equal(t, "held after a second one", o.everybody.registers != nil, false)
	o.resident("Giàng A Sử", "SoDinhDanh", number1)
	equal(t, "pairs afterwards", len(o.pairs()), 1)
}

// BenchmarkPairs reports what the pairs of 14,000 residents cost at first, after one edit, and in memory at rest.
func BenchmarkPairs(b *testing.B) {
	box, pack := testkit.NewWorld(b).Box(commune), testkit.Pack(b)
	generated := sample.NewCommune(sample.Options{Seed: 1001, Today: testkit.Start})
	testkit.Must(households.Save(b.Context(), box, pack, "nhung", generated.Changes("c/"+commune)...))
	edited, groups := generated.People[0].ID("c/"+commune), &duplicates.Groups{}
	heapBytes := func() int64 {
		var stats runtime.MemStats
		runtime.GC()
		runtime.GC()
		runtime.ReadMemStats(&stats)
		return int64(stats.HeapAlloc)
	}
	f, start := &finder{}, time.Now()
	testkit.Must(f.candidates(b.Context(), box.Engine, pack, groups))
	first := time.Since(start)
	for i := 0; b.Loop(); i++ {
		box.Edit(duplicates.Residents, edited, map[string]any{"SoDienThoai": fmt.Sprint(900_000_000 + i)})
		testkit.Must(f.candidates(b.Context(), box.Engine, pack, groups))
	}
	held := heapBytes()
	f.registers, f.found = nil, nil
	b.ReportMetric(float64(held-heapBytes())/1e6, "MB-at-rest")
	b.ReportMetric(float64(first.Milliseconds()), "ms-at-first")
	runtime.KeepAlive(f)
}
