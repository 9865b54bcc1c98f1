package reports

import (
	"fmt"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestHailAndFloodStayApartUntilAPersonFilesThem(t *testing.T) {
	l := newLand(t, 1, 1, 1)
	first, second, third := l.communes[0][0], l.communes[1][0], l.communes[2][0]
	hail, own := first.begin("hail", l.ago(70)), second.begin("flood", l.ago(4))
	first.send(hail, "D8=2")
	second.send(own, "D8=6")
	flood := l.askFromCentre("flood", l.ago(1))
	third.send(flood, "D8=7")
	l.settle()
	testkit.Equal(t, "proposals", len(l.province.page(flood).Disaster.Near), 2)
	l.province.file(flood, "merge", "", own)
	l.province.file(flood, "separate", "", hail)
	l.approve(flood)
	l.centre.shows(flood, "D8=13")
	l.province.shows(hail, "D8=2")
	testkit.Equal(t, "proposals afterwards", len(l.province.page(flood).Disaster.Near), 0)

	l.settle()
	testkit.Equal(t, "the commune's reports", len(testkit.Must(second.List())), 1)
	second.send(flood, "D8=8")
	l.settle()
	l.province.shows(own, "D8=15")
	l.province.file(flood, "undo", "", own)
	l.province.shows(flood, "D8=7 to 15") // Nobody knows which of the two her update was about.
	l.province.shows(own, "D8=0 to 8")
}

func TestAMovedReportTakesItsListAndLaterAnswersAlong(t *testing.T) {
	l := newLand(t, 1, 1)
	wrong, right := l.communes[0][0], l.communes[1][0]
	hail := l.askFromCentre("hail", l.ago(200))
	flood := right.begin("flood", l.ago(1))
	right.send(hail, "D8=1")
	wrong.list(hail, "Lò Văn Hòa", "Chet", 6)
	wrong.send(hail, "")
	l.settle()
	l.province.file(hail, "move", "00001", flood)
	l.settle()
	wrong.list(flood, "Vàng A Chu", "Chet", 1)
	l.settle()
	l.province.shows(hail, "D8=1")
	l.province.shows(flood, "D8=7")
	testkit.Equal(t, "the commune's title", wrong.page(hail).Report.Title, right.page(flood).Report.Title)

	late := wrong.begin("hail", l.ago(199))
	l.settle()
	l.province.file(hail, "merge", "", late)
	wrong.send(late, "D10=4")
	l.settle()
	l.province.shows(hail, "D8=1|D10=4")
	wrong.shows(flood, "D8=7|D10=")

	l.province.file(flood, "undo", "00001", hail)
	l.province.shows(hail, "D8=8")
	own := l.province.file(hail, "move", "00002")
	l.province.shows(own, "D8=1")
	l.province.file(own, "move", "00002", hail)
	l.province.shows(hail, "D8=8")
}

func TestTwoMachinesThatBeganTheirOwnAreAskedAndMayMergeBothWays(t *testing.T) {
	l := newLand(t, 2)
	a, b := l.communes[0][0], l.communes[0][1]
	x, y := a.begin("storm", l.ago(2)), b.begin("storm", l.ago(1))
	a.list(x, "Lò Văn Hòa", "Chet", 1)
	b.list(y, "Vàng A Chu", "Chet", 1)
	a.send(x, "")
	b.send(y, "")
	l.settle()
	testkit.Equal(t, "alerts", l.province.alerts(), "1 dead | 1 dead | = 1 to 2 dead, 0 missing")
	testkit.Equal(t, "questions", a.questions(), 1)
	a.file(x, "merge", "", y)
	b.file(y, "merge", "", x)
	l.settle()
	testkit.Equal(t, "alerts after the merge", l.province.alerts(), "2 dead | = 2 dead, 0 missing")
	a.file(x, "undo", "", y)
	l.settle()
	testkit.Equal(t, "alerts after the undo", l.province.alerts(), "1 dead | 1 dead | = 2 dead, 0 missing")
}

func TestWhatWasTypedDuringAWrongMergeIsARangeInBothDisasters(t *testing.T) {
	l := newLand(t, 1)
	a := l.communes[0][0]
	hail, flood := a.begin("hail", l.ago(50)), a.begin("flood", l.ago(1))
	a.send(hail, "D8=1|D15=4")
	a.send(flood, "D8=6")
	a.file(hail, "merge", "", flood)
	a.send(hail, "D8=9")
	a.file(hail, "undo", "", flood)
	a.shows(hail, "D8=0 to 9|D15=4")
	a.shows(flood, "D8=0 to 9|D15=")
	a.send(hail, "D8=1")
	a.send(flood, "D8=8")
	l.settle()
	l.province.shows(hail, "D8=1")
	l.province.shows(flood, "D8=8")
}

func TestAnotherKindForTheSameMinuteIsAnotherDisaster(t *testing.T) {
	l := newLand(t, 1)
	a := l.communes[0][0]
	hail := a.begin("hail", l.ago(1))
	same := []bool{a.begin("", l.ago(1)) == hail, a.begin("flood", l.ago(1)) == hail}
	testkit.Equal(t, "the same without a kind, and as a flood", same, "[true false]")
	testkit.Equal(t, "proposals", len(a.page(hail).Disaster.Near), 0)
	a.shows(hail, "C4=mưa đá")
}

func TestRunningTotalsOfTheLastReleaseCountOnceUnderTwoIDs(t *testing.T) {
	l := newLand(t, 1)
	a := l.communes[0][0]
	a.sendAsReleased(l.ago(2), 0, "", "")
	first := a.sendAsReleased(l.ago(2), 1, "D8=1", "D8=x")
	asked := l.askFromCentre("flood", l.ago(9)) // That release goes on under the earlier ID.
	a.sendAsReleased(l.ago(1), 0, "", "")
	a.sendAsReleased(l.ago(9), 2, "D8=2", "D8=x", first)
	l.settle()
	testkit.Equal(t, "reports", len(testkit.Must(l.province.List())), 1)
	l.province.shows(asked, "D8=2")
}

func TestWhatTheLastReleaseClosedStaysOneQuietReport(t *testing.T) {
	l := newLand(t, 1, 1)
	r := l.province.event(l.ago(30).UTC().Format(eventID))
	out := r.outbox("Lan")
	for i, hours := range []int{30, 2} {
		m := l.communes[i][0]
		m.sendAsReleased(l.ago(hours), 0, "", "")
		m.sendAsReleased(l.ago(hours), 1, "D8=3", "D8=x")
		out.Add(m.scope, r.request(1, requests.Closed.Set(true)))
	}
	l.settle()
	testkit.Equal(t, "reports before the closing", len(testkit.Must(l.province.List())), 2)
	l.province.acknowledgeAll()
	testkit.Check(t, out.Send(t.Context(), l.province.SaveIn))
	all := testkit.Must(l.province.List())
	testkit.Equal(t, "reports, closed", []any{len(all), all[0].Closed}, "[1 true]")
	testkit.Equal(t, "alerts", l.province.alerts(), "= 0 dead, 0 missing")
	testkit.Check(t, l.province.Close(t.Context(), "Lan", r.id, false))
	l.province.shows(r.id, "D8=6")
}

func TestACommunesMergeEndsInTheRequestedDisaster(t *testing.T) {
	l := newLand(t, 1, 1)
	a := l.communes[0][0]
	own := a.begin("flood", l.ago(9))
	a.send(own, "D8=6")
	asked := l.askFromCentre("flood", l.ago(1))
	a.file(own, "merge", "", asked)
	a.list(asked, "Lò Văn Hòa", "MatTich", 1)
	l.settle()
	l.province.shows(asked, "D8=6")
	a.file(asked, "undo", "", own)
	a.shows(asked, "D9=0 to 1") // The household may belong to either.
}

func TestAMoveCarriesNeitherAConsentNorAClosing(t *testing.T) {
	l := newLand(t, 1, 1, 1)
	asked := l.askFromCentre("flood", l.ago(1))
	hail, own := l.communes[1][0].begin("hail", l.ago(200)), l.communes[2][0].begin("flood", l.ago(400))
	for i, id := range []string{asked, hail, own} {
		l.communes[i][0].send(id, fmt.Sprint("D8=", 1<<i))
	}
	l.settle()
	l.tell(asked, true)
	testkit.Check(t, l.province.Close(t.Context(), "Lan", asked, true))
	l.province.file(asked, "move", "00001", hail)
	l.province.file(own, "merge", "", asked)
	l.sendUp()
	testkit.Equal(t, "at the centre", l.centre.alerts(), "4 dead, 0 missing | = 4 dead, 0 missing")
	testkit.Equal(t, "the hail is closed", l.province.page(hail).Report.Closed, false)
}

func TestTheLastReleaseKeepsAnsweringARequestUnderItsOwnEarlierID(t *testing.T) {
	l := newLand(t, 1, 1)
	a, asked := l.communes[0][0], l.askFromCentre("flood", l.ago(1))
	first := a.sendAsReleased(l.ago(1), 1, "D8=6", "D8=x")
	a.sendAsReleased(l.ago(5), 0, "", "")
	a.sendAsReleased(l.ago(5), 2, "D8=7", "D8=x", first)
	l.settle()
	l.province.shows(asked, "D8=7")
}

func TestAReportThatWasClosedBeforeThereWereAlarmsRaisesNone(t *testing.T) {
	l := newLand(t, 1)
	a, r := l.communes[0][0], l.province.event(l.ago(30).UTC().Format(eventID))
	send := func(number int64, cells string) {
		change := Answer(r.id, number, testkit.Must(form.Decode(cells)))
		testkit.Check(t, answers.Save(t.Context(), a.node, "Hoa", change))
		l.Advance(time.Hour)
		l.settle()
	}
	send(1, "D8=3")
	out := r.outbox("Lan")
	out.Add(a.scope, r.request(1, requests.Closed.Set(true)))
	testkit.Check(t, out.Send(t.Context(), l.province.SaveIn))
	testkit.Equal(t, "alerts", l.province.alerts(), "= 0 dead, 0 missing")
	l.Advance(time.Hour)
	send(2, "D8=4")
	testkit.Equal(t, "after later news", l.province.alerts(), "4 dead | = 4 dead, 0 missing")
}

func TestTheLastReleasesOneReportOnTwoDisastersIsARangeInBoth(t *testing.T) {
	l := newLand(t, 1, 1)
	old, hail := l.communes[0][0], l.ago(60).UTC().Format(eventID)
	old.sendAsReleased(l.ago(60), 0, "", "")
	first := old.sendAsReleased(l.ago(60), 1, "D8=1", "D8=x")
	flood := l.askFromCentre("flood", l.ago(1))
	l.province.file(flood, "separate", "", hail)
	l.Advance(time.Hour)
	old.sendAsReleased(l.ago(60), 2, "D8=7", "D8=x", first)
	l.communes[1][0].send(flood, "D8=5")
	l.settle()
	l.approve(flood)
	l.centre.shows(flood, "D8=5 to 12")
	const mixed = "0 to 7 dead, perhaps of another disaster"
	testkit.Equal(t, "alerts", l.province.alerts(), mixed+" | 5 dead | "+mixed+" | = 12 dead, 0 missing")

	l.province.file(flood, "move", "00001", hail) // The province can say that all are of one.
	l.province.shows(hail, "D8=7")
	l.province.file(hail, "undo", "", flood)
	old.send(hail, "D8=1") // Or the commune is updated, and tells them apart.
	old.send(flood, "D8=6")
	l.settle()
	l.province.shows(hail, "D8=1")
	l.province.shows(flood, "D8=11")
}
