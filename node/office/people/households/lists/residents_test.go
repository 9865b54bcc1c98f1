package lists

import (
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/demo/sample/sampletest"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

const (
	heading = "Họ và tên|Quan hệ|Ngày sinh|Số CCCD|Thôn\n"
	inDong  = `Lò Văn Inh|Chủ hộ|1950||Đông
Vi Thị Lả|Vợ|1952||Đông
Lò Thị Ón|Con|25/03/1990|099190000001|Đông
`
	inNaCa = `Giàng A Sử|Chủ hộ|14/05/1964||Nà Ca
Sùng Thị Chở|Vợ|1966||Nà Ca
`
	first = heading + inDong + inNaCa
)

// later returns the first list as of a later day, with some of its texts replaced.
func later(replacements ...string) ListUpload {
	return list("2026-12-20", strings.NewReplacer(replacements...).Replace(first)+"Tổng cộng||||")
}

func withFirstList(t *testing.T) *office {
	o := newOffice(t)
	o.take(list("2026-12-01", first))
	return o
}

func TestSameListTwiceWritesNothing(t *testing.T) {
	t.Parallel()
	o := withFirstList(t)
	before := o.Position()
	again := o.take(list("2026-12-01", first))
	testkit.Equal(t, "saves, unchanged, source", []any{again.Saves, again.Counts.Unchanged, again.Source},
		[]any{0, 5, "Công an xã"})
	testkit.Equal(t, "position in the log", o.Position(), before)
}

func TestNewerListShowsWhoIsNewGoneOrChanged(t *testing.T) {
	t.Parallel()
	o := withFirstList(t)
	daughter := o.resident("Lò Thị Ón")
	newer := later(
		"Vi Thị Lả|Vợ|1952||Đông\n", "", "Lò Thị Ón|Con|25/03/1990|099190000001|Đông\n", "", "1950|", "09/01/1950|",
		"1966||Nà Ca\n", "1966||Nà Ca\nLò Thị Ón|Con dâu|1990|099190000001|Nà Ca\nGiàng A Dế|Cháu|2026||Nà Ca\n")
	before := o.describe()
	o.look(newer)
	testkit.Equal(t, "residents after a preview", o.describe(), before)
	o.expect(o.take(newer), "changed Lò Văn Inh", "gone Vi Thị Lả", "changed Lò Thị Ón", "new Giàng A Dế")

	moved, gone := o.resident("Lò Thị Ón"), o.resident("Vi Thị Lả")
	testkit.Equal(t, "who moved", []any{moved.ID, moved.Born, moved.Household},
		[]any{daughter.ID, daughter.Born, o.resident("Giàng A Sử").Household})
	testkit.Equal(t, "who is gone", []any{gone.Status, gone.Since}, []any{households.Unlisted, "2026-12-20"})
	stored := testkit.Must(households.NewestCopy(o.Node, households.ResidentList))
	testkit.Equal(t, "copy", []any{stored.Date, stored.People, stored.New, stored.Changed, stored.Gone},
		[]any{"2026-12-20", 5, 1, 2, 1})

	o.take(list("2026-12-25", first+"Cộng||||"))
	testkit.Equal(t, "who is listed again", o.resident("Vi Thị Lả").Status, households.Present)
}

func TestNamesakesInOtherHouseholdsAreOtherPeople(t *testing.T) {
	t.Parallel()
	o := withFirstList(t)
	o.expect(o.take(later("Vi Thị Lả|Vợ|1952||Đông\n", "", "Giàng A Sử|",
		"Cà Văn Xôm|Chủ hộ|1951||Đông\nVi Thị Lả|Vợ|1952||Đông\nGiàng A Sử|")),
		"gone Vi Thị Lả", "new Cà Văn Xôm", "new Vi Thị Lả")
}

func TestHouseholdOutlivesItsHead(t *testing.T) {
	t.Parallel()
	o := withFirstList(t)
	home := o.resident("Vi Thị Lả").Household
	o.expect(o.take(later("Lò Văn Inh|Chủ hộ|1950||Đông\n", "", "Lả|Vợ", "Lả|Chủ hộ")),
		"gone Lò Văn Inh", "changed Vi Thị Lả")
	stored := testkit.Must(o.Get(t.Context(), households.Households, home))
	testkit.Equal(t, "head", stored.Values["ChuHo"], "Vi Thị Lả")
}

func TestPartialListsMakeNobodyGone(t *testing.T) {
	t.Parallel()
	o := withFirstList(t)
	o.expect(o.take(list("2026-12-10", heading+inNaCa)))
	o.expect(o.look(later("Lả|Vợ|1952", "Lả|Vợ|195x")), "refused Vi Thị Lả")

	many := heading + "Cà Văn Xôm|Chủ hộ|1951||Đông\n"
	for year := 1970; year < 1976; year++ {
		many += fmt.Sprintf("Cà Văn Hặc|Con|%d||Đông\n", year)
	}
	partial := list("2026-12-11", many)
	partial.Choices.Absent = absentStay
	testkit.Equal(t, "gone if the officer says that it is partial", o.take(partial).Counts.Gone, 0)
	most := later()
	preview := o.look(most)
	testkit.Equal(t, "gone and notes if most of a hamlet is missing", []int{preview.Counts.Gone, len(preview.Notes)},
		[]int{0, 1})
	most.Choices.Absent = absentGone
	testkit.Equal(t, "gone if the officer insists", o.look(most).Counts.Gone, 7)
}

func TestOlderListChangesOnlyHamletsWithoutANewerOne(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	o.take(list("2026-12-20", heading+inNaCa))
	o.expect(o.take(list("2026-12-01", first)),
		"new Lò Văn Inh", "new Vi Thị Lả", "new Lò Thị Ón", "refused Giàng A Sử", "refused Sùng Thị Chở")
	_, err := o.Import(t.Context(), "an", list("2026-11-01", heading+inDong))
	testkit.Refused(t, "an older list", err, node.Invalid)
}

func TestOfficersCorrectionsStayUnlessSheTakesTheList(t *testing.T) {
	t.Parallel()
	o := withFirstList(t)
	id := o.resident("Vi Thị Lả").ID
	o.Edit(households.Residents, id, map[string]any{"HoTen": "Vi Thị Lan"})
	o.expect(o.take(list("2026-12-01", first)), "held Vi Thị Lả")
	newer := later("1952||", "1952|099152000002|")
	o.expect(o.take(newer), "held Vi Thị Lả", "changed Vi Thị Lả")
	testkit.Equal(t, "number", o.resident("Vi Thị Lan").Number, "099152000002")

	newer.Choices.Take = []string{o.look(newer).Lines[0].Take}
	o.take(newer)
	testkit.Equal(t, "ID", o.resident("Vi Thị Lả").ID, id)
}

func TestListBringsBackNobodyWhoDiedLeftOrWasDeleted(t *testing.T) {
	t.Parallel()
	o := withFirstList(t)
	o.Edit(households.Residents, o.resident("Lò Văn Inh").ID, map[string]any{"TinhTrang": "died"})
	o.Edit(households.Residents, o.resident("Lò Thị Ón").ID, map[string]any{"TinhTrang": "left"})
	o.Write(engine.Change{Collection: households.Residents, Record: new(o.resident("Sùng Thị Chở").ID), Delete: true})
	newer := later()
	preview := o.take(newer)
	o.expect(preview, "held Lò Văn Inh", "held Lò Thị Ón", "held Sùng Thị Chở")
	testkit.Equal(t, "residents", len(o.residents()), 4)
	testkit.Equal(t, "who left", o.resident("Lò Thị Ón").Status, households.Left)

	for _, line := range preview.Lines {
		newer.Choices.Take = append(newer.Choices.Take, line.Take)
	}
	o.take(newer)
	for name, want := range map[string]households.Status{
		"Lò Văn Inh": households.Died, "Lò Thị Ón": households.Present, "Sùng Thị Chở": households.Present,
	} {
		testkit.Equal(t, name, o.resident(name).Status, want)
	}
}

func TestListBringsBackNobodyWhoWasErased(t *testing.T) {
	t.Parallel()
	o := withFirstList(t)
	id := o.resident("Vi Thị Lả").ID
	order, err := o.ErasureOf(t.Context(), "1", households.Residents, id, "HoTen", "NamSinh", "Ho", "QuanHe")
	testkit.Check(t, err)
	testkit.Check(t, o.Erase(order))
	o.expect(o.take(list("2026-12-01", first)), "refused")
	o.expect(o.take(later("1966||Nà Ca\n", "1966||Nà Ca\nGiàng A Dế|Con|1990||Nà Ca\n")),
		"held Vi Thị Lả", "new Giàng A Dế")
	testkit.Equal(t, "residents", len(o.residents()), 5)
}

func TestAnErasedResidentIsPresentUntilANewerListCoversHerHamlet(t *testing.T) {
	t.Parallel()
	o := withFirstList(t)
	id := o.resident("Vi Thị Lả").ID
	order := testkit.Must(o.ErasureOf(t.Context(), "1", households.Residents, id, "HoTen", "NamSinh", "Ho", "QuanHe"))
	testkit.Check(t, o.Erase(order))
	elsewhere := list("2026-12-02", "Họ và tên|Quan hệ|Năm sinh|Thôn\nLý A Páo|Chủ hộ|1950|Nà Ca")
	for _, step := range []struct {
		name   string
		upload ListUpload
		want   households.Status
	}{
		{"the same list", list("2026-12-01", first), households.Present},
		{"another hamlet's", elsewhere, households.Present},
		{"a newer list", later("1966||Nà Ca\n", "1966||Nà Ca\nGiàng A Dế|Con|1990||Nà Ca\n"), households.Unlisted},
	} {
		o.take(step.upload)
		v := testkit.Must(o.Node.Get(t.Context(), households.Residents, id))
		if got := households.ResidentOf(id, v.Values).Status; got != step.want {
			t.Errorf("after %s she is %s, want %s", step.name, got, step.want)
		}
	}
}

func TestMergedPersonIsListedIfEitherRecordIs(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	o.take(list("2026-12-01", first+"Sùng Thị Chởi|Vợ|1966||Nà Ca"))
	kept := duplicates.Resident(o.resident("Sùng Thị Chởi").ID)
	other := duplicates.Resident(o.resident("Sùng Thị Chở").ID)
	testkit.Check(t, o.Duplicates.Merge(t.Context(), auth.Officer{ID: "an", Name: "An"}, kept, other))
	o.expect(o.look(later("1966||Nà Ca\n", "1966||Nà Ca\nSùng Thị Chởi|Vợ|1966||Nà Ca\n")))
	o.expect(o.look(later()))
	o.expect(o.take(later("Sùng Thị Chở|Vợ|1966||Nà Ca\n", "")), "gone Sùng Thị Chởi")
	for _, name := range []string{"Sùng Thị Chở", "Sùng Thị Chởi"} {
		testkit.Equal(t, name, o.resident(name).Status, households.Unlisted)
	}
}

func TestImportIsRefusedIfThePreviewIsOutOfDate(t *testing.T) {
	t.Parallel()
	o := withFirstList(t)
	newer := later("Vi Thị Lả|Vợ|1952||Đông\n", "")
	newer.Expect = o.look(newer).Plan
	o.Edit(households.Residents, o.resident("Lò Văn Inh").ID, map[string]any{"TinhTrang": "died"})
	_, err := o.Import(t.Context(), "an", newer)
	testkit.Refused(t, "import", err, node.Conflict)
}

func TestInterruptedImportEndsLikeAWholeOneOnAnotherMachine(t *testing.T) {
	t.Parallel()
	c, world := smallCommune(), testkit.NewWorld(t)
	box, laptop := officeOn(t, world.Box("00001"), c.Hamlets...), officeOn(t, world.Laptop("00001"), c.Hamlets...)
	upload := workbook(t, func(w io.Writer) error { return sampletest.WriteHouseholds(w, c, sampletest.Numbered) })
	box.take(upload)

	laptop.step = 23
	progress := testkit.Must(laptop.Import(t.Context(), "binh", upload))
	testkit.Equal(t, "progress", progress, ListProgress{Saved: 23, Remaining: 24 + 112 - 23})
	unfinished := testkit.Must(households.NewestCopy(laptop.Node, households.ResidentList))
	testkit.Equal(t, "an unfinished copy", unfinished.Source, "")
	upload.Source, upload.Choices.Date = "Trưởng thôn", "2026-12-02"
	laptop.take(upload)
	testkit.Equal(t, "new", testkit.Must(households.NewestCopy(laptop.Node, households.ResidentList)).New, 112)

	want := box.describe()
	world.Sync(box.Node, laptop.Node)
	for _, o := range []*office{box, laptop} {
		testkit.Equal(t, "residents", o.describe(), want)
		testkit.Equal(t, "households and copies",
			[]int{len(o.All(households.Households)), len(o.All(households.Copies))}, []int{24, 1})
		testkit.Equal(t, "what waits in the inbox", testkit.Must(o.Waiting(10)), engine.Waiting{})
	}
}
