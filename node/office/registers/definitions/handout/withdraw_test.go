package handout

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

// handOutTo sends a list, and returns an office of Bảo Lâm that has received it.
func (f *fixture) handOutTo(list string) *testkit.Node {
	f.send(list)
	office := f.world.Box(baoLam)
	f.world.Sync(f.province, office)
	return office
}

// withdraw takes back the hand-out at an index, where 0 is the newest.
func (f *fixture) withdraw(i int) Handout {
	return testkit.Must(f.Withdraw(f.t.Context(), "Long", houses, testkit.Must(f.Handouts(houses))[i].SentMS))
}

// standing returns the rows, and the untouched, edited and withdrawn ones, of each hand-out.
func (f *fixture) standing() (all []string) {
	for _, h := range testkit.Must(f.Handouts(houses)) {
		all = append(all, fmt.Sprintf("%d=%d+%d+%d", h.Rows, h.Untouched, h.Edited, h.Withdrawn))
	}
	return all
}

func (f *fixture) keepEditedAt(n *testkit.Node) {
	saveIn := f.SaveIn
	if n != f.province {
		saveIn = nil
	}
	testkit.Check(f.t, KeepEdited(n.Engine, f.world.Pack, saveIn).Run(f.t.Context()))
}

func TestTakingBackRemovesOnlyThatHandOutsUntouchedRows(t *testing.T) {
	f := newFixture(t)
	office := f.handOutTo(list)
	f.send("Xã,Chủ hộ,Số người\nBảo Lâm,Hộ Sau,1\n") // at the same moment
	office.Edit(houses, recordOf(office, "Nông Văn Mẫu"), map[string]any{people: int64(9)})
	office.Create(houses, map[string]any{owner: "Hộ Của Xã", people: int64(2)})
	f.world.Sync(f.province, office)
	testkit.Equal(t, "before", f.standing(), "[1=1+0+0 3=2+1+0]")
	h := f.withdraw(1)
	f.withdraw(1)
	f.world.Sync(f.province, office)
	testkit.Equal(t, "answer", []any{h.Officer, h.Communes, h.Withdrawn}, "[Long 2 2]")
	testkit.Equal(t, "after", f.standing(), "[1=1+0+0 3=0+1+2]")
	for _, n := range []*testkit.Node{f.province, office} {
		testkit.Equal(t, "records", owners(n), "[Hộ Của Xã 2 Hộ Sau 1 Nông Văn Mẫu 9]")
	}
	testkit.Equal(t, "audit events", len(testkit.Must((&audit.Log{Engine: f.Unfiltered}).List())), 3)
	_, err := f.Withdraw(t.Context(), "Long", houses, 1)
	testkit.Refused(t, "an unknown hand-out", err, node.NotFound)
}

func TestARowStaysIfItsEditArrivesAfterItWasTakenBack(t *testing.T) {
	for _, restorer := range []string{"the province, for an older office", "the office", "both"} {
		f := newFixture(t)
		office := f.handOutTo(twoHouses)
		office.Edit(houses, recordOf(office, "Nông Văn Mẫu"), map[string]any{people: int64(9)})
		f.withdraw(0)
		f.world.Sync(f.province, office)
		testkit.Equal(t, "standing", f.standing(), "[2=0+1+1]")
		if restorer != "the office" {
			f.keepEditedAt(f.province)
		}
		if !strings.Contains(restorer, "province") {
			f.keepEditedAt(office)
			testkit.Equal(t, "before the next contact", owners(office), "[Nông Văn Mẫu 9]")
		}
		f.world.Sync(f.province, office)
		for _, n := range []*testkit.Node{f.province, office} {
			testkit.Equal(t, restorer, owners(n), "[Nông Văn Mẫu 9]")
			testkit.Equal(t, "the inbox", testkit.Must(n.Waiting(9)), engine.Waiting{})
			testkit.Equal(t, "hamlet", n.All(houses)[0].Values["tinh_thon"], "Nà Pồng")
		}
	}
}

func TestOfTheRowsThatAnOfficeHasImportedMeanwhileTheEditedOnesStay(t *testing.T) {
	f := newFixture(t)
	office := f.world.Box(baoLam)
	f.importAt(office, baoLam, houses, twoHouses)
	office.Edit(houses, recordOf(office, "Nông Văn Mẫu"), map[string]any{people: int64(9)})
	f.send(twoHouses)
	f.withdraw(0)
	f.world.Sync(f.province, office)
	f.keepEditedAt(f.province)
	f.world.Sync(f.province, office)
	for _, n := range []*testkit.Node{f.province, office} {
		testkit.Equal(t, "records", owners(n), "[Nông Văn Mẫu 9]")
	}
}

func TestARowThatAnOfficeHasDeletedStaysDeleted(t *testing.T) {
	f := newFixture(t)
	office, laptop := f.handOutTo(twoHouses), f.world.Box(baoLam)
	f.world.Sync(f.province, laptop)
	id := recordOf(office, "Nông Văn Mẫu")
	office.Write(engine.Change{Collection: houses, Record: &id, Delete: true})
	laptop.Edit(houses, id, map[string]any{people: int64(9)})
	f.withdraw(0)
	f.world.Sync(f.province, office)
	f.world.Sync(f.province, laptop)
	f.keepEditedAt(f.province)
	f.send(twoHouses)
	testkit.Equal(t, "records", owners(f.province), "[Vàng A Mẫu 5]")
	testkit.Equal(t, "questions for the office", testkit.Must(laptop.Waiting(9)).Edited, 1)
}

func TestAListIsCorrectedByTakingItBackAndSendingItAgain(t *testing.T) {
	f := newFixture(t)
	office := f.handOutTo(twoHouses)
	f.withdraw(0)
	corrected := strings.NewReplacer(",5", ",6", "Bảo Lâm", "01290").Replace(twoHouses)
	testkit.Equal(t, "shares", f.send(corrected).Communes, "[{01290 Xã Bảo Lâm 2 0 0}]")
	testkit.Equal(t, "standing", f.standing(), "[2=2+0+0 1=0+0+1]")
	testkit.Equal(t, "the first list again", f.send(twoHouses).Similar, 1)
	f.world.Sync(f.province, office)
	testkit.Equal(t, "records", owners(office), "[Nông Văn Mẫu 4 Vàng A Mẫu 6]")
	f.withdraw(0)
	f.send(twoHouses)
	f.world.Sync(f.province, office)
	testkit.Equal(t, "records", owners(office), "[Nông Văn Mẫu 4 Vàng A Mẫu 5]")
}

func TestTheEngineSparesARowWhoseEditArrivesWhileItIsTakenBack(t *testing.T) {
	f := newFixture(t)
	office := f.handOutTo(twoHouses)
	planned := testkit.Must(f.Handouts(houses))[0].untouched
	office.Edit(houses, recordOf(office, "Nông Văn Mẫu"), map[string]any{people: int64(9)})
	f.world.Sync(f.province, office)
	testkit.Check(t, f.save(planned))
	testkit.Equal(t, "records", owners(f.province), "[Nông Văn Mẫu 9]")
}

func TestAHandOutOfAnEarlierReleaseCanBeTakenBack(t *testing.T) {
	f := newFixture(t)
	for _, name := range []string{"Hộ Một", "Hộ Hai"} { // Its rows have no common time.
		testkit.Check(t, f.save(map[string][]engine.Change{
			baoLam: {{Collection: houses, Key: name, Values: map[string]any{owner: name}}},
		}))
		f.world.Advance(30 * time.Millisecond)
	}
	testkit.Equal(t, "withdrawn", f.withdraw(0).Withdrawn, 2)
}

func (f *fixture) save(changes map[string][]engine.Change) error {
	c, _ := f.world.Pack.Collection(houses)
	return f.Service.send(f.t.Context(), "Long", c, changes)
}
