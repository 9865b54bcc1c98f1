package reports

import (
	"bytes"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

// newFlood returns a commune's two machines, which the centre has asked about a flood.
func newFlood(t *testing.T) (l *land, a, b *site, id string) {
	l = newLand(t, 2)
	return l, l.communes[0][0], l.communes[0][1], l.askFromCentre("flood", l.ago(5))
}

// allShow syncs, approves the total, and compares the cells at each level.
func (l *land) allShow(id, cells string) {
	l.Helper()
	l.settle()
	l.approve(id)
	for _, s := range append([]*site{l.province, l.centre}, l.communes[0]...) {
		s.shows(id, cells)
	}
}

func TestListsOfTwoHamletsAreRecountedOnce(t *testing.T) {
	l, a, b, id := newFlood(t)
	for head, m := range map[string]*site{"Lò Văn Hòa": a, "Vàng A Chu": b} {
		m.list(id, head, "Chet", 1)
		m.send(id, "")
		l.Push(m.node, l.province.node)
	}
	l.province.shows(id, "D8=1 to 2")
	l.province.acknowledgeAll()
	l.allShow(id, "D8=2|D11=2")
	testkit.Equal(t, "alerts", l.province.alerts(), "2 dead | = 2 dead, 0 missing")
	testkit.Equal(t, "answers", len(a.page(id).Sendings), 3)
	testkit.Equal(t, "questions", a.questions(), 0)
	testkit.Equal(t, "marked as combined", l.centre.page(id).Communes[0].Merged, false)
	testkit.Equal(t, "a name travels", strings.Contains(fmt.Sprint(a.node.All(answersCollection)), "Hòa"), false)
}

func TestNothingIsRecountedBeforeAnOfficerHasSentTheList(t *testing.T) {
	_, a, _, id := newFlood(t)
	a.send(id, "D9=2")
	a.list(id, "Lò Văn Hòa", "Chet", 1)
	testkit.Equal(t, "recounted", a.recounts(), false)
	testkit.Equal(t, "she is told", a.page(id).Disaster.Unreported, true)
}

func TestADisputedRowIsARangeUntilItIsSettled(t *testing.T) {
	l, a, b, id := newFlood(t)
	entry := a.list(id, "Lò Văn Hòa", "Chet", 0)
	a.send(id, "")
	l.settle()
	a.correct(entry, "Chet", 2)
	b.correct(entry, "Chet", 1)
	l.allShow(id, "D8=1 to 2")
	testkit.Equal(t, "the released field", cellTexts(l.centre.page(id).Blocks)["D8"], "2")
	testkit.Equal(t, "the list is named", a.page(id).Ranges[0].List, true)
	for _, s := range []*site{a, l.province, l.centre} {
		file := testkit.Must(excelize.OpenReader(bytes.NewReader(testkit.Must(s.page(id).Workbook()))))
		style := testkit.Must(file.GetStyle(testkit.Must(file.GetCellStyle(stock.Sheet, "D8"))))
		testkit.Equal(t, "the cell's format", *style.CustomNumFmt, `[=2]"1 đến 2";General`)
		testkit.Equal(t, "the sheet", testkit.Must(file.GetRows("Chưa chốt"))[1][2:], "[2 1 đến 2]")
	}
	a.correct(entry, "Chet", 1)
	l.allShow(id, "D8=1 to 2") // Only a person lowers it.
	b.sendList(id)
	l.allShow(id, "D8=1")
}

func TestAListedMissingPersonWhoIsFoundDeadCountsOnce(t *testing.T) {
	l, a, _, id := newFlood(t)
	found, alive := a.list(id, "Lò Văn Hòa", "MatTich", 1), a.list(id, "Vàng A Chu", "MatTich", 1)
	a.send(id, "")
	l.allShow(id, "D9=2")
	a.node.Edit("damages", found, map[string]any{"Chet": int64(1), "MatTich": int64(0)})
	l.allShow(id, "D8=1|D9=1")
	a.correct(alive, "MatTich", 0)
	l.allShow(id, "D8=1|D9=0 to 1") // Only a person says that fewer are lost.
}

func TestARowThatWasEditedAndDeletedIsARange(t *testing.T) {
	l, a, b, id := newFlood(t)
	a.list(id, "Vàng A Chu", "Chet", 1)
	entry := a.list(id, "Lò Văn Hòa", "Chet", 0)
	a.send(id, "")
	l.settle()
	a.node.Write(engine.Change{Collection: "damages", Record: &entry, Delete: true})
	b.correct(entry, "Chet", 1)
	l.allShow(id, "D8=1 to 2")
	a.node.Write(engine.Change{Collection: "damages", Record: &entry, Restore: true})
	l.allShow(id, "D8=2")
}

func TestAHouseWithTwoGradesCountsOnceAndTheCentreIsWarned(t *testing.T) {
	l, a, b, id := newFlood(t)
	for grade, m := range map[string]*site{"3": a, "5": b} {
		m.list(id, "Lò Văn Hòa", "Nha", grade)
		m.send(id, "")
		l.Push(m.node, l.province.node)
	}
	l.approve(id)
	testkit.Equal(t, "marked before the recount", l.centre.page(id).Communes[0].Merged, true)
	l.allShow(id, "D11=1|D15=0 to 1|D17=0 to 1")
	texts := cellTexts(l.centre.page(id).Blocks)
	testkit.Equal(t, "the released fields", texts["D15"]+" "+texts["D17"], "1 0")
}

func TestAnAnswerThatOvertakesItsListIsNotLoweredAndHidesNoFurtherDeath(t *testing.T) {
	l, a, b, id := newFlood(t)
	a.list(id, "Lò Văn Hòa", "Chet", 3)
	a.send(id, "")
	entry := b.list(id, "Vàng A Chu", "Chet", 0)
	l.pushUrgent(a, b, a.scope)
	testkit.Equal(t, "recounted", b.recounts(), false)
	b.correct(entry, "Chet", 1)
	testkit.Equal(t, "recounted after a death", []bool{b.recounts(), b.recounts()}, "[true false]")
	for range 2 {
		b.sendList(id)
		b.shows(id, "D8=3 to 4")
	}
	l.allShow(id, "D8=4")
}

func TestAPartialListNeverLowersAQuickTotal(t *testing.T) {
	l, a, b, id := newFlood(t)
	a.send(id, "D8=3|D11=40")
	l.settle()
	for head, m := range map[string]*site{"Lò Văn Hòa": a, "Vàng A Chu": b} {
		m.list(id, head, "Chet", 2)
		m.sendList(id)
		m.shows(id, "D8=3|D11=40")
	}
	l.allShow(id, "D8=4 to 7|D11=40") // Nobody has said that the three are among the four.
	testkit.Check(t, a.Type(t.Context(), id, nil, testkit.Must(form.ParseRef("D8"))))
	a.send(id, "")
	l.allShow(id, "D8=4")
}

func TestTakingTheListReplacesNothingThatIsTypedAfterwards(t *testing.T) {
	l, a, b, id := newFlood(t)
	a.list(id, "Lò Văn Hòa", "Chet", 1)
	testkit.Check(t, a.TakeList(t.Context(), id))
	b.send(id, "D8=5")
	l.settle()
	a.send(id, "")
	testkit.Equal(t, "the least", a.dead(id).Low, 5)
}

func TestAClosedReportIsNotRecounted(t *testing.T) {
	for _, final := range []bool{false, true} {
		t.Run(fmt.Sprint("by its last answer: ", final), func(t *testing.T) {
			l, a, b, id := newFlood(t)
			a.list(id, "Lò Văn Hòa", "Chet", 1)
			testkit.Check(t, a.Send(t.Context(), "Hoa", id, a.page(id).Version, final))
			testkit.Check(t, l.province.Close(t.Context(), "Lan", id, !final))
			b.list(id, "Vàng A Chu", "Chet", 1)
			l.allShow(id, "D8=1")
			testkit.Equal(t, "questions", a.questions(), 1)
			a.sendList(id)
			l.allShow(id, "D8=2")
		})
	}
}

func TestOnlyCasualtiesAreRecountedWithoutAPause(t *testing.T) {
	l, a, _, id := newFlood(t)
	recounted := func(head, field string) bool {
		a.list(id, head, field, 1)
		return a.recounts()
	}
	recounted("Một", "GiaSuc")
	a.send(id, "")
	got := []bool{
		recounted("Hai", "GiaSuc"), recounted("Ba", "GiaSuc"), recounted("Tư", "Chet"), recounted("Năm", "GiaSuc"),
	}
	testkit.Equal(t, "recounts", got, "[true false true false]")
	testkit.Equal(t, "the next try", testkit.Must(a.Recount(t.Context())), time.Minute)
	l.Advance(-400 * 24 * time.Hour) // A clock that is set back holds nothing up.
	l.allShow(id, "D24=4")
}

func TestCasualtiesTypedApartAreARangeUntilOneIsTyped(t *testing.T) {
	for _, c := range []struct{ before, a, b, want string }{
		{"", "1", "1", "1 to 2"}, {"", "2", "1", "1 to 3"}, {"2", "3", "3", "3 to 4"},
		{"2", "1", "1", "0 to 1"}, {"2", "3", "1", "1 to 3"}, {"", "0", "0", "0"},
	} {
		t.Run(fmt.Sprint(c), func(t *testing.T) {
			l, a, b, id := newFlood(t)
			a.send(id, "D9="+c.before)
			l.settle()
			a.send(id, "D9="+c.a)
			b.send(id, "D9="+c.b)
			l.settle()
			a.send(id, "C34=Xuồng")
			l.allShow(id, "D9="+c.want)
			b.send(id, "D9="+c.a)
			l.allShow(id, "D9="+c.a)
		})
	}
}

func TestADraftThatWasOvertakenByAnEqualNumberIsNoAgreement(t *testing.T) {
	l, a, b, id := newFlood(t)
	b.enter(id, "D10=1")
	a.send(id, "D10=1")
	l.settle()
	b.shows(id, "D10=1 to 2")
	b.send(id, "")
	l.allShow(id, "D10=1 to 2")
	testkit.Equal(t, "questions", a.questions(), 1)
}

func TestTheLastReleaseSettlesOnlyWhatItShowsAsADifference(t *testing.T) {
	l, a, b, id := newFlood(t)
	first := a.sendAsReleased(l.ago(5), 1, "D8=1;2", "D8=x;x")
	second := b.sendAsReleased(l.ago(5), 1, "D8=1;1", "D8=x;x")
	l.allShow(id, "D8=1 to 2;1 to 3")
	a.sendAsReleased(l.ago(5), 2, "D8=1;2", "", first, second)
	l.allShow(id, "D8=1 to 2;2")
}

func TestANumberTypedOverAWrongListFollowsItOnceItIsCorrected(t *testing.T) {
	l, a, _, id := newFlood(t)
	entry := a.list(id, "Lò Văn Hòa", "Chet", 2)
	a.send(id, "D8=1")
	l.allShow(id, "D8=1")
	a.correct(entry, "Chet", 1)
	l.settle()
	a.list(id, "Vàng A Chu", "Chet", 1)
	l.allShow(id, "D8=2")
}
