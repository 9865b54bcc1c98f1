package handout

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/office/imports/communes"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

const twoHouses = "Xã,Chủ hộ,Thôn,Số người\nBảo Lâm,Nông Văn Mẫu,Nà Pồng,4\nBảo Lâm,Vàng A Mẫu,Nà Pồng,5\n"

func file(name string) string { return string(testkit.Must(os.ReadFile("testdata/" + name + ".xlsx"))) }

func (f *fixture) payments() (sums []string) {
	for _, r := range f.province.All(payments) {
		sums = append(sums, fmt.Sprint(r.Values["tinh_dien_tich"], " ha ", r.Values["tinh_so_tien"]))
	}
	slices.Sort(sums)
	return sums
}

func TestSquareMetresAreHandedOutAsHectaresAndAFurtherColumnDoublesNothing(t *testing.T) {
	f := newFixture(t)
	d := testkit.Must(f.try(payments, file("square-metres-as-hectares"), true))
	testkit.Equal(t, "note", d.Notes[0].EN, "row 2, 3 (Diện tích (m2)): converted from the file's unit to the register's")
	testkit.Must(f.try(payments, file("handout-again-with-a-column"), true))
	testkit.Equal(t, "records", f.payments(), "[1,5 ha 1500000 2 ha 2500000]")
}

func TestThePreviewWarnsOfAnAmountThatWasTypedInDong(t *testing.T) {
	d := testkit.Must(newFixture(t).try(payments, file("handout-doubted-amount"), false))
	if notes := fmt.Sprint(d.Notes); !strings.Contains(notes, "4 (Số tiền): multiplied by the heading's unit, but") {
		t.Errorf("the notes are %s", notes)
	}
}

func TestAListInAnotherShapeIsRecognisedEvenAfterEditsAndDeletions(t *testing.T) {
	for name, again := range map[string]string{
		"a further column": strings.NewReplacer("người", "người,Đã xem", ",4", ",4,x", ",5", ",5,x").Replace(twoHouses),
		"a column less":    "Xã,Chủ hộ,Số người\nBảo Lâm,Nông Văn Mẫu,4\nBảo Lâm,Vàng A Mẫu,5\n",
		"another order":    "Số người,Thôn,Chủ hộ,Mã xã\n5,Nà Pồng,Vàng A Mẫu,01290\n4,Nà Pồng,Nông Văn Mẫu,01290\n",
		"another spelling": strings.ReplaceAll(twoHouses, "Bảo Lâm", "Xã Bảo Lâm"),
	} {
		f := newFixture(t)
		office := f.handOutTo(twoHouses)
		office.Edit(houses, recordOf(office, "Nông Văn Mẫu"), map[string]any{owner: "Nông Văn Sửa", people: int64(9)})
		office.Write(engine.Change{Collection: houses, Record: new(recordOf(office, "Vàng A Mẫu")), Delete: true})
		f.world.Sync(f.province, office)
		testkit.Equal(t, name, f.send(again).Communes, "[{01290 Xã Bảo Lâm 0 2 0}]")
		testkit.Equal(t, name, owners(f.province), "[Nông Văn Sửa 9]")
	}
}

func TestAChangedRowWaitsUntilAPersonCallsItNew(t *testing.T) {
	f := newFixture(t)
	f.send(twoHouses)
	changed := strings.Replace(twoHouses, "Vàng A Mẫu,Nà Pồng,5", "VÀNG A MẪU,Nà Pồng,6", 1)
	d := f.send(changed)
	testkit.Equal(t, "held back", []any{d.Similar, d.Omitted[0].Rows, d.Omitted[0].Reason}, []any{1, "[3]", resembles})
	testkit.Equal(t, "records", owners(f.province), "[Nông Văn Mẫu 4 Vàng A Mẫu 5]")
	for range 2 {
		list := communes.CommuneList{Content: []byte(changed), Send: true, Similar: true}
		testkit.Must(f.Distribute(t.Context(), "Long", houses, list))
		testkit.Equal(t, "records", len(owners(f.province)), 3)
	}
}

func TestANamesakeBesideTheKnownRowIsNew(t *testing.T) {
	f := newFixture(t)
	f.send(twoHouses)
	d := f.send(strings.Replace(twoHouses, "người\n", "người\nBảo Lâm,Vàng A Mẫu,Khuổi Vin,2\n", 1))
	testkit.Equal(t, "shares", d.Communes, "[{01290 Xã Bảo Lâm 1 2 0}]")
}

func TestARowThatTheCommuneHasTypedItselfIsNotSent(t *testing.T) {
	f := newFixture(t)
	office := f.world.Box(baoLam)
	office.Create(houses, map[string]any{owner: "Vàng A Mẫu", "tinh_thon": "Nà Pồng", people: int64(5)})
	f.world.Sync(f.province, office)
	testkit.Equal(t, "shares", f.send(twoHouses).Communes, "[{01290 Xã Bảo Lâm 1 1 0}]")
}

func TestARowThatFitsAnErasedRecordWaits(t *testing.T) {
	f := newFixture(t)
	c, _ := f.world.Pack.Collection(houses)
	held := engine.Held{Values: map[string]any{people: int64(5)}, Erased: []string{owner}}
	d := testkit.Must(f.newDivision(houses))
	testkit.Check(t, d.read(t.Context(), f.world.Pack, communes.CommuneList{Content: []byte(twoHouses)}, f.Now()))
	m := testkit.Must(f.match(c, testkit.CommuneScope, d.rows[baoLam], []engine.HandoutRecord{{Held: held}}))
	testkit.Equal(t, "verdicts", []verdict{m.rows[0].verdict, m.rows[1].verdict}, []verdict{missing, erased})
}

func TestNamesakesAreRecognisedOneByOneInAListThatHasLostAColumn(t *testing.T) {
	f := newFixture(t)
	f.send("Xã,Chủ hộ,Thôn,Số người\nBảo Lâm,Vàng A Mẫu,Nà Pồng,4\nBảo Lâm,Vàng A Mẫu,Nà Ca,5\n")
	d := f.send("Xã,Chủ hộ,Số người\nBảo Lâm,Vàng A Mẫu,6\nBảo Lâm,Vàng A Mẫu,5\nBảo Lâm,Vàng A Mẫu,4\n")
	testkit.Equal(t, "shares", d.Communes, "[{01290 Xã Bảo Lâm 1 2 0}]")
}
