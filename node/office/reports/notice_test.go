package reports

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestTheCentreIsToldFromTheClickUntilTheStop(t *testing.T) {
	l := newLand(t, 1, 1)
	a, b := l.communes[0][0], l.communes[1][0]
	id := a.begin("flood", l.ago(1))
	a.send(id, "D9=1|F9=ông Mẫu|C4=Mẫu|C34=Xuồng cho ông Mẫu|D10=912345678")
	b.send(b.begin("flood", l.ago(1)), "D8=6")
	l.settle()
	testkit.Equal(t, "at the province", l.province.alerts(), "1 missing, asks for help | 6 dead | = 6 dead, 1 missing")
	testkit.Equal(t, "before the click", len(testkit.Must(l.centre.List())), 0)
	l.tell(id, true)
	testkit.Equal(t, "after it", l.centre.alerts(), "6 dead, 1 missing | = 6 dead, 1 missing")
	for _, typed := range []string{"Mẫu", "912345678"} {
		testkit.Equal(t, typed, strings.Contains(fmt.Sprint(l.centre.node.All(notices.Name())), typed), false)
	}
	testkit.Equal(t, "a total is due", l.centre.page(id).Report.Missing, 0)

	l.centre.acknowledgeAll()
	a.send(id, "D9=0;2")
	l.settle()
	testkit.Equal(t, "better news", l.centre.alerts(), "= 6 dead, 0 missing, 2 injured")
	testkit.Equal(t, "acknowledged", testkit.Must(l.totals.Notice(id)).Acknowledged, true)
	a.send(id, "D8=1;0;0")
	l.settle()
	testkit.Equal(t, "worse news", l.centre.alerts(), "7 dead, 0 missing | = 7 dead, 0 missing")

	l.centre.acknowledgeAll()
	l.tell(id, false)
	saves := l.uplink.Revision(notices.Name())
	a.send(id, "D8=2")
	l.settle()
	testkit.Equal(t, "saves after the stop", l.uplink.Revision(notices.Name()), saves)
	testkit.Equal(t, "marked as stopped", len(l.centre.page(id).Disaster.Stale), 1)
	testkit.Check(t, l.centre.Close(t.Context(), "Bộ", id, true))
	testkit.Equal(t, "once it is closed", l.centre.alerts(), "= 0 dead, 0 missing")
}

func TestAnApprovedTotalIsNeverAddedToANotice(t *testing.T) {
	l, a, _, id := newFlood(t)
	a.send(id, "D8=3")
	l.allShow(id, "D8=3")
	testkit.Equal(t, "a total alone", l.centre.alerts(), "3 dead, 0 missing | = 3 dead, 0 missing")
	l.tell(id, true)
	a.send(id, "D8=2")
	l.settle()
	testkit.Equal(t, "a newer notice", l.centre.dead(id), "{2 2 2}")
	l.tell(id, false)
	a.send(id, "D8=5")
	l.allShow(id, "D8=5")
	testkit.Equal(t, "a total after the stop", l.centre.dead(id), "{5 5 5}")
}

func TestAnEarlierReleasesTotalAlertsOnlyInAnOpenReport(t *testing.T) {
	l, _, _, id := newFlood(t)
	total := answers.Create(answers.write(id, 1, provinceTotal{sums: "D8=3;0"})...)
	testkit.Check(t, answers.Save(t.Context(), l.uplink, "Tỉnh Thử", total))
	l.sendUp()
	testkit.Equal(t, "open", l.centre.alerts(), "3 dead, 0 missing | = 3 dead, 0 missing")
	testkit.Check(t, l.centre.Close(t.Context(), "Bộ", id, true))
	testkit.Equal(t, "closed", l.centre.alerts(), "= 0 dead, 0 missing")
}

func TestATotalWhoseReportWasMovedIsNotAddedToTheOtherDisaster(t *testing.T) {
	l := newLand(t, 1, 1)
	hail, flood := l.askFromCentre("hail", l.ago(200)), l.askFromCentre("flood", l.ago(1))
	l.communes[0][0].send(hail, "D8=6")
	l.communes[1][0].send(flood, "D8=7")
	l.settle()
	l.approve(hail)
	l.province.file(hail, "move", "00001", flood)
	l.tell(flood, true)
	l.centre.acknowledgeAll()
	testkit.Equal(t, "with the old total", l.centre.alerts(), "= 13 to 19 dead, 0 missing")
	l.approve(hail)
	testkit.Equal(t, "with an empty one", l.centre.alerts(), "= 13 dead, 0 missing")
}

func TestAMergeRaisesNoAlarmForTheSameNumbersButWordsDo(t *testing.T) {
	l := newLand(t, 1, 1)
	own := l.communes[0][0].begin("flood", l.ago(2))
	l.communes[0][0].send(own, "D8=1")
	asked := l.askFromCentre("flood", l.ago(1))
	l.tell(own, true)
	l.centre.acknowledgeAll()
	l.province.file(asked, "merge", "", own)
	l.sendUp()
	testkit.Equal(t, "after the merge", l.centre.alerts(), "= 1 dead, 0 missing")
	l.communes[1][0].send(asked, "D8=nhiều người")
	l.settle()
	testkit.Equal(t, "after words", l.centre.alerts(), "at least 1 dead, 0 missing | = at least 1 dead, 0 missing")
}

func TestNoticesFollowMergesAtBothLevels(t *testing.T) {
	l := newLand(t, 1, 1)
	a, b := l.communes[0][0], l.communes[1][0]
	x, y := a.begin("flood", l.ago(2)), b.begin("flood", l.ago(1))
	a.send(x, "D8=6")
	b.send(y, "D8=7")
	l.settle()
	l.tell(x, true)
	l.tell(y, true)
	for _, s := range []*site{l.centre, l.province} {
		s.file(x, "merge", "", y)
		l.sendUp()
		testkit.Equal(t, "merged", []any{l.centre.dead(x), len(testkit.Must(l.centre.List()))}, "[{13 13 13} 1]")
		s.file(x, "undo", "", y)
		l.sendUp()
		testkit.Equal(t, "undone", []any{l.centre.dead(x), l.centre.dead(y)}, "[{6 6 6} {7 7 7}]")
	}
}

func TestTwoTotalsOfOneProvinceAreARangeUntilItMergesThemToo(t *testing.T) {
	l := newLand(t, 1, 1)
	x, y := l.askFromCentre("flood", l.ago(2)), l.askFromCentre("flood", l.ago(1))
	for i, id := range []string{x, y} {
		l.communes[i][0].send(id, "D8=3")
		l.settle()
		l.approve(id)
	}
	l.centre.file(x, "merge", "", y)
	l.centre.shows(x, "D8=3 to 6")
	l.province.file(y, "merge", "", x)
	l.approve(y)
	l.centre.shows(x, "D8=6")
	testkit.Equal(t, "the toll", l.centre.dead(x), "{6 6 6}")
}

func TestARestoredProvinceSendsNoOlderNumberAndKeepsItsDecision(t *testing.T) {
	l, a, _, id := newFlood(t)
	a.send(id, "D8=1")
	l.settle()
	restore := l.province.node.Backup()
	a.send(id, "D8=4")
	l.settle()
	l.tell(id, true)
	l.province.node = restore()
	l.province.Engine, l.province.SaveIn = l.province.node, l.province.node.SaveIn
	l.sendUp()
	testkit.Equal(t, "before the commune has synced", l.centre.dead(id), "{4 4 4}")
	a.send(id, "D8=5")
	l.settle()
	testkit.Equal(t, "afterwards", l.centre.dead(id), "{5 5 5}")
}

func TestAStoppedNoticeStaysExactUntilItLosesAReport(t *testing.T) {
	l := newLand(t, 1, 1)
	hail, flood := l.askFromCentre("hail", l.ago(60)), l.askFromCentre("flood", l.ago(1))
	l.communes[0][0].send(hail, "D8=7")
	l.communes[1][0].send(flood, "D8=5")
	l.settle()
	l.tell(hail, true)
	l.tell(flood, true)
	l.tell(hail, false)
	l.centre.acknowledgeAll()
	testkit.Equal(t, "after the stop", l.centre.alerts(), "= 12 dead, 0 missing")
	l.province.file(hail, "move", "00001", flood)
	l.sendUp()
	testkit.Equal(t, "after a move", []any{l.centre.dead(hail), l.centre.dead(flood)}, "[{7 0 7} {12 12 12}]")
}

func TestANoticeFromAFormOnLivestockClaimsNoDead(t *testing.T) {
	const head = "THIỆT HẠI\n!TT|Chỉ tiêu|Đơn vị tính|Số lượng\n|1|Trâu bò chết|con|\n"
	for sketch, want := range map[string]string{
		head + "|2|Gia cầm chết|con|":    "the form doesn't ask about the dead or missing",
		head + "|2|Số người chết|người|": "0 dead",
	} {
		t.Run(want, func(t *testing.T) {
			l := newLand(t, 1)
			a, day := l.communes[0][0], l.ago(1).Format(time.DateOnly)
			order := Order{
				Template: testkit.Must(stock.Bytes(sketch)), Title: "Vật nuôi", From: day, To: day, Disaster: true,
				Due: l.Now().AddDate(0, 0, 2), Communes: []crdt.Scope{a.scope},
			}
			testkit.Must(l.province.Request(t.Context(), "Lan", order))
			l.settle()
			a.send(order.ID(), "D3=40;0")
			l.settle()
			l.tell(order.ID(), true)
			if got := testkit.Must(l.totals.Notice(order.ID())).Sent.EN; got != want {
				t.Errorf("the province has sent %q", got)
			}
			if got := l.centre.alerts(); got != want+" | = "+want {
				t.Errorf("the centre reads %q", got)
			}
		})
	}
}
