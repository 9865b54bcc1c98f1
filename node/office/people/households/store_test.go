package households

import (
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

const commune = "03646"

func save(t *testing.T, to Saver, changes ...engine.Change) []ID {
	t.Helper()
	ids, err := Save(t.Context(), to, testkit.Pack(t), "nhung", changes...)
	testkit.Check(t, err)
	return ids
}

func residentsOf(t *testing.T, from Reader) (all []Resident) {
	t.Helper()
	testkit.Check(t, EachResident(from, func(r Resident) { all = append(all, r) }))
	return all
}

func TestEveryFieldIsReadAsItWasWritten(t *testing.T) {
	box := testkit.NewWorld(t).Box(commune)
	list := Copy{
		Kind: ResidentList, Source: "Công an xã", Date: "2026-11-01", ImportedMS: 5, ImportedBy: "nhung",
		Households: 1, People: 2, New: 3, Changed: 4, Gone: 5,
	}
	home := Household{Head: "Nông Văn Pảo", Number: "7", Hamlet: "Nà Mẫu", Address: "Đầu cầu", Note: "a", Copy: ID{1}}
	person := Resident{
		Name: "Nông Văn Pảo", Born: "1952", Sex: Male, Number: "004052000001", Household: ID{2}, Relation: RelationHead,
		Hamlet: "Nà Mẫu", Ethnicity: "02", Phone: "0900000001", Status: Died, Since: "2026-10-01", Note: "b",
		Copy: ID{1}, Dossier: ID{3},
	}
	review := Review{Household: ID{2}, Year: 2026, Class: NearPoor, Basis: "QĐ 1", Copy: ID{1}}
	payment := Payment{
		Name: "Nông Văn Pảo", Born: "1952-01-09", Sex: Male, Number: "004052000001", Hamlet: "Nà Mẫu", PayeeNumber: "9",
		Kind: Pension, Amount: 400_000, From: "2020-01-01", Until: "2026-10-31", Note: "c", Copy: ID{1},
		Resident: ID{4}, NotResident: []ID{{5}, {6}},
	}
	ids := save(t, box, Create("", list), Create("", home), Create("", person), Create("", review), Create("", payment))
	list.ID, home.ID, person.ID, review.ID, payment.ID = ids[0], ids[1], ids[2], ids[3], ids[4]

	var got []Record
	testkit.Check(t, EachCopy(box, func(r Copy) { got = append(got, r) }))
	testkit.Check(t, EachHousehold(box, func(r Household) { got = append(got, r) }))
	testkit.Check(t, EachResident(box, func(r Resident) { got = append(got, r) }))
	testkit.Check(t, EachReview(box, func(r Review) { got = append(got, r) }))
	testkit.Check(t, each(box, Payments, func(id ID, v map[string]any) { got = append(got, PaymentOf(id, v)) }))
	testkit.Equal(t, "the records", got, []Record{list, home, person, review, payment})
}

func TestTwoMachinesThatImportOneListGetOneSetOfRecords(t *testing.T) {
	world := testkit.NewWorld(t)
	box, laptop := world.Box(commune), world.Laptop(commune)
	long := strings.Repeat("ữ", 500) // A batch of such rows has to be divided.
	var rows []engine.Change
	for row := range batchSize + 1 {
		rows = append(rows, Create(RowKey("digest", row), Resident{Name: "Người " + strconv.Itoa(row), Note: long}))
	}
	ids := save(t, box, rows...)
	save(t, laptop, rows...)
	world.Sync(box, laptop)

	testkit.Equal(t, "residents", len(residentsOf(t, laptop)), len(rows))
	scope := box.All(Residents)[0].Scope
	testkit.Equal(t, "the last ID", ids[batchSize], IDOf(scope, Residents, RowKey("digest", batchSize)))
}

func TestUpdateKeepsAnotherMachinesEdit(t *testing.T) {
	world := testkit.NewWorld(t)
	box, laptop := world.Box(commune), world.Laptop(commune)
	save(t, box, Create("", Resident{Name: "Sùng Thị Chở", Born: "1957"}))
	world.Sync(box, laptop)
	before := residentsOf(t, box)[0]
	dated, moved := before, before
	dated.Born, moved.Status = "1957-01-21", Left
	save(t, box, Update(before, dated))
	save(t, laptop, Update(before, moved))
	world.Sync(box, laptop)

	dated.Status = Left
	testkit.Equal(t, "the resident", residentsOf(t, box), []Resident{dated})
}

func TestAYearsReviewLeavesOtherYearsAlone(t *testing.T) {
	world := testkit.NewWorld(t)
	box, home := world.Box(commune), ID{1}
	for _, r := range []Review{{Year: 2025, Class: Poor}, {Year: 2026, Class: Poor}, {Year: 2026, Class: NotPoor}} {
		r.Household = home
		save(t, box, Create(ReviewKey(home, r.Year), r))
	}
	world.Advance(time.Minute)
	save(t, box, Create("", Review{Household: home, Year: 2026, Class: NearPoor})) // as the register's own form does

	classes := map[int]Class{}
	testkit.Check(t, EachReview(box, func(r Review) { classes[r.Year] = r.Class }))
	testkit.Equal(t, "classes", classes, map[int]Class{2025: Poor, 2026: NearPoor})
}

func TestNewestCopyIgnoresUnfinishedImportsAndOtherKinds(t *testing.T) {
	box := testkit.NewWorld(t).Box(commune)
	ids := save(t, box,
		Create("", Copy{Kind: ResidentList, Source: "a", Date: "2026-06-01", ImportedMS: 9}),
		Create("", Copy{Kind: ResidentList, Source: "b", Date: "2026-09-01", ImportedMS: 1}),
		Create("", Copy{Kind: ResidentList, Source: "c", Date: "2026-11-01"}),
		Create("", Copy{Kind: PaymentList, Source: "d", Date: "2026-11-01", ImportedMS: 1}))
	testkit.Equal(t, "the newest", testkit.Must(NewestCopy(box, ResidentList)).ID, ids[1])
}

func TestSaveRefusesABirthThatIsNoDate(t *testing.T) {
	box := testkit.NewWorld(t).Box(commune)
	for _, born := range []Born{"52", "1952-13-40", "khoảng 1950"} {
		change := Create("", Resident{Name: "Lý Văn Khìn", Born: born})
		_, err := Save(t.Context(), box, testkit.Pack(t), "nhung", change)
		testkit.Refused(t, string(born), err, node.Invalid)
	}
}

func TestPaidForCountsWholeMonths(t *testing.T) {
	p := Payment{From: "2026-07-20", Until: "2026-12-01"}
	for month, want := range map[string]bool{"2026-06": false, "2026-07": true, "2026-12": true, "2027-01": false} {
		testkit.Equal(t, month, p.PaidFor(month), want)
	}
	testkit.Equal(t, "without dates", Payment{}.PaidFor("2027-01"), true)
}
