package lists

import (
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

func (o *office) keptReviews() (all []households.Review) {
	testkit.Check(o.t, households.EachReview(o.Node, func(r households.Review) { all = append(all, r) }))
	return slices.DeleteFunc(all, func(r households.Review) bool { return r.Name == "" })
}

func poorList(date, rows string) ListUpload {
	return list(date, "Chủ hộ|Năm sinh|Thôn|Phân loại\n"+rows)
}

func TestUnmatchedRowIsKeptOnceUntilItFitsAHousehold(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	o.take(couple("2026-09-01", "Ngày chết", ""))
	poor := poorList("2026-12-01", "Cà Văn Xôm|1951|Đông|Nghèo")
	o.expect(o.take(poor), "unmatched Cà Văn Xôm")
	testkit.Equal(t, "saves of the same file", o.look(poor).Saves, 0)
	poor = poorList("2026-12-02", "Cà Văn Xôm|1951|Đông|Cận nghèo")
	o.take(poor)
	if kept := o.keptReviews(); len(kept) != 1 || kept[0].Class != households.NearPoor {
		t.Fatalf("kept rows: %v", kept)
	}

	o.take(list("2026-12-01", "Họ và tên|Năm sinh|Quan hệ|Thôn\nCà Văn Xôm|1951|Chủ hộ|Đông"))
	o.expect(o.take(poor), "new Cà Văn Xôm")
	testkit.Equal(t, "kept rows", len(o.keptReviews()), 0)
}

func TestUnmatchedRowKeepsTheNumberByWhichAnErasureFindsIt(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	o.take(couple("2026-09-01", "Ngày chết", ""))
	o.take(list("2026-12-01", "Chủ hộ|Số CCCD|Phân loại\nCà Văn Xôm|004051000002|Nghèo"))
	testkit.Equal(t, "number", o.keptReviews()[0].Number, "004051000002")
}

func TestDeletedUnmatchedRowDoesNotComeBack(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	o.take(couple("2026-09-01", "Ngày chết", ""))
	poor := poorList("2026-12-01", "Cà Văn Xôm|1951|Đông|Nghèo\nLò Văn Inh|1950|Đông|Nghèo")
	o.take(poor)
	o.Write(engine.Change{Collection: households.Reviews, Record: &o.keptReviews()[0].ID, Delete: true})
	o.expect(o.take(poor), "refused Cà Văn Xôm")
	testkit.Equal(t, "kept rows", len(o.keptReviews()), 0)
}

func TestUnmatchedRowOfADeletedResidentWaitsForATick(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	o.take(couple("2026-09-01", "Ngày chết", ""))
	o.Write(engine.Change{Collection: households.Residents, Record: new(o.resident("Lò Văn Inh").ID), Delete: true})
	o.expect(o.take(poorList("2026-12-01", "Lò Văn Inh|1950|Đông|Nghèo")), "held Lò Văn Inh")
	testkit.Equal(t, "kept rows", len(o.keptReviews()), 0)
}

func TestAnotherSpellingMatchesAndLeavesTheStoredName(t *testing.T) {
	t.Parallel()
	o := newOffice(t, "Thôn A Hu")
	const heading = "Họ và tên|Năm sinh|Quan hệ|Thôn\n"
	o.take(list("2026-09-01", heading+"Cơlâu Nâm|1953|Chủ hộ|A Hu\nH'Bia Niê|1955|Vợ|A Hu"))
	before := o.describe()
	o.expect(o.take(list("2026-12-01", heading+"Cơ‑lâu Nâm|1953|Chủ hộ|Ahu\nHʼ Bia Niê|1955|Vợ|Ahu")))
	testkit.Equal(t, "residents", o.describe(), before)
}

// withTwoPoorHouseholds returns an office in which Inh's and Xôm's households are poor.
func withTwoPoorHouseholds(t *testing.T) *office {
	o := newOffice(t)
	o.take(list("2026-09-01", `
Họ và tên|Năm sinh|Quan hệ|Thôn
Lò Văn Inh|1950|Chủ hộ|Đông
Lò Văn Pánh|1975|Con|Đông
Cà Văn Xôm|1951|Chủ hộ|Đông`))
	o.take(poorList("2026-12-01", "Lò Văn Inh|1950|Đông|Nghèo\nCà Văn Xôm|1951|Đông|Nghèo"))
	return o
}

func (o *office) classOfHouseholdOf(name string) (class households.Class) {
	home := o.resident(name).Household
	testkit.Check(o.t, households.EachReview(o.Node, func(r households.Review) {
		if r.Household == home {
			class = r.Class
		}
	}))
	return class
}

func TestHouseholdOfAnErasedHeadKeepsItsClass(t *testing.T) {
	t.Parallel()
	o := withTwoPoorHouseholds(t)
	head := o.resident("Lò Văn Inh")
	testkit.Check(t, o.Erase(testkit.Must(o.ErasureOf(t.Context(), "1", households.Residents, head.ID, "HoTen"))))
	order := testkit.Must(o.ErasureOf(t.Context(), "2", households.Households, head.Household, "ChuHo"))
	testkit.Check(t, o.Erase(order))
	preview := o.take(poorList("2026-12-02", "Lò Văn Inh|1950|Đông|Nghèo\nCà Văn Xôm|1951|Đông|Nghèo"))
	o.expect(preview, "held Lò Văn Inh", "held Lò Văn Pánh")
	testkit.Equal(t, "the son's class", o.classOfHouseholdOf("Lò Văn Pánh"), households.Poor)
}

func TestHouseholdKeepsItsClassWhileARowMayBeItsOwn(t *testing.T) {
	t.Parallel()
	o := withTwoPoorHouseholds(t)
	withRow := func(row string) ListUpload { return poorList("2026-12-02", "Cà Văn Xôm|1951|Đông|Nghèo\n"+row) }
	o.expect(o.look(withRow("Ama Pánh|31/02/1950|Đông|Nghèo")), "refused Ama Pánh", "held Lò Văn Inh")
	o.expect(o.look(withRow("Ama Pánh|1950|Nà Ca|Nghèo")), "unmatched Ama Pánh", "gone Lò Văn Inh")

	renamed := withRow("Ama Pánh|1950|Đông|Nghèo")
	o.expect(o.take(renamed), "unmatched Ama Pánh", "held Lò Văn Inh")
	testkit.Equal(t, "without a tick", o.classOfHouseholdOf("Lò Văn Inh"), households.Poor)
	renamed.Choices.Take = []string{o.resident("Lò Văn Inh").Household.String()}
	o.take(renamed)
	testkit.Equal(t, "with a tick", o.classOfHouseholdOf("Lò Văn Inh"), households.NotPoor)
}
