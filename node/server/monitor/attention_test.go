package monitor

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/directives"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/server/alarms"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/fleet"
)

const day = 24 * time.Hour

var crashes = uint64(trouble.SetOf(trouble.Crashes))

var seesAll = reader{records: true, deleted: true, access: true}

type values = map[string]any

// attended is a province that watches one office, whose machine is well. A second commune has no office.
type attended struct {
	*Attention
	t           *testing.T
	world       *testkit.World
	server, box *testkit.Node
	monitor     *Watch
	machine     Machine
}

const otherCommune = "01291"

func newAttended(t *testing.T) *attended {
	w := testkit.NewWorld(t)
	p := &attended{t: t, world: w, server: w.Province(testkit.Commune, otherCommune), box: w.Box(testkit.Commune)}
	p.machine = Machine{Device: p.box.ID, Name: "Máy chính", Role: "box", Direct: true}
	p.start()
	p.sync()
	return p
}

// start begins with nothing but the server's store, as a restart or another member does.
func (p *attended) start() {
	pack := func() *schema.Pack { return testkit.Pack(p.t) }
	env := part.Env{Unfiltered: p.server.Engine, Now: p.world.Now, Pack: pack}
	p.Attention = &Attention{Env: env, Level: level.Province, Store: p.server.Engine}
	p.monitor = New(Config{Store: p.Store, Facts: p.facts, Now: p.Now, Attend: p.Add})
	testkit.Check(p.t, p.countingLoop().Run(p.t.Context()))
}

func (p *attended) facts() (Facts, error) {
	joinedMS := testkit.Start.AddDate(0, -1, 0).UnixMilli()
	return Facts{Now: p.Now().In(deadline.Vietnam), Communes: []Commune{{
		Code: testkit.Commune, Name: "Xã Mẫu", JoinedMS: joinedMS, Machines: []Machine{p.machine},
	}}}, nil
}

func (p *attended) sync() {
	p.world.Sync(p.box, p.server)
	p.machine.Touch(p.Now())
}

// syncAfter lets time pass, and then syncs.
func (p *attended) syncAfter(d time.Duration) {
	p.world.Advance(d)
	p.sync()
}

func (p *attended) say(beat fleet.Beat, direct bool) {
	beat.BackupDay = 1
	run := &fleet.Run{From: p.machine.Last.Number + 1, Beats: []fleet.Beat{beat}}
	p.machine.Machine, _ = p.machine.Take(run, p.Now(), direct)
}

func minuteOf(t time.Time) uint64 { return uint64(t.Unix() / 60) }

func (p *attended) office() officestatus.Office {
	p.t.Helper()
	offices := testkit.Must(p.monitor.Offices()).Offices
	testkit.Check(p.t, p.Add(p.t.Context(), testkit.Must(p.facts()), offices))
	return offices[0]
}

// want compares the texts of the list, without the needs.
func (p *attended) want(when string, want ...string) {
	p.t.Helper()
	var got []string
	for _, item := range p.office().Attention {
		if item.Need == nil {
			got = append(got, item.Text.EN)
		}
	}
	if !slices.Equal(got, want) {
		p.t.Fatalf("%s: the list has %q, want %q", when, got, want)
	}
}

// petition receives one that is due in eight hours.
func (p *attended) petition(more values) crdt.RecordID {
	v := values{
		"NoiDung": "Sạt lở ở Nà Tồng", "NgayTiepNhan": p.Now().UnixMilli(),
		"HanGiaiQuyet": p.Now().Add(8 * time.Hour).UnixMilli(),
	}
	maps.Copy(v, more)
	return p.box.Create("petitions", v)
}

func (p *attended) deletePetitions(n int, more values) (ids []crdt.RecordID) {
	for range n {
		id := p.petition(more)
		ids = append(ids, p.box.Write(engine.Change{Collection: "petitions", Record: &id, Delete: true}))
	}
	p.sync()
	return ids
}

func (p *attended) takeOff(days ...string) {
	for _, day := range days {
		p.box.Create("office_days", values{"Ngay": day, "Ten": "Nghỉ"})
	}
	p.sync()
}

// requestReport asks both communes for a report that is due in two days.
func (p *attended) requestReport() (*reports.Desk, string) {
	desk := &reports.Desk{Engine: p.server.Engine, Pack: p.Pack, Now: p.Now, SaveIn: p.server.SaveIn}
	return desk, testkit.Must(desk.Request(p.t.Context(), "Lan", reports.Order{
		Template: testkit.Must(stock.Monthly(2026, 11)), Title: "Tháng 11", From: "2026-10-15", To: "2026-11-14",
		Due: p.Now().Add(2 * day), Communes: []crdt.Scope{testkit.CommuneScope, "c/" + otherCommune},
	}))
}

func (p *attended) directivesAt(n *testkit.Node) *directives.Book {
	n.Figures().Wait()
	book := &directives.Book{Desk: testkit.Must(overview.Open(n.Engine, p.Pack(), nil)), Records: n.Engine, Officer: "Lan"}
	if n == p.server {
		book.SaveIn = n.SaveIn
	}
	return book
}

// direct issues a directive and delivers it.
func (p *attended) direct() string {
	defer p.sync()
	return p.issue()
}

// issue issues a directive that is due at the end of tomorrow, and returns the commune's copy.
func (p *attended) issue() string {
	return testkit.Must(p.directivesAt(p.server).Issue(p.t.Context(), directives.Draft{
		Text: "Trả lời sớm", Owner: "Chủ tịch", Deadline: p.Now().Add(day).In(deadline.Vietnam).Format(time.DateOnly),
		Units: []string{testkit.Commune}, Aims: []directives.Aim{{Figure: "petitions.on_time", Target: 95}},
	}))
}

// plantAll gives the office one of each kind of item that isn't a need or older advice.
func (p *attended) plantAll() {
	p.petition(values{"Khan": true})
	p.requestReport()
	p.direct()
	p.deletePetitions(10, nil)
	p.takeOff("2026-12-01", "2026-12-02", "2026-12-03", "2026-12-04")
	p.syncAfter(3 * day)
	p.say(fleet.Beat{AtMin: minuteOf(p.Now()), Codes: crashes}, true)
}

func kindsOf(o officestatus.Office) (kinds []trouble.Code) {
	for _, item := range o.Attention {
		kinds = append(kinds, trouble.Code(item.Kind))
	}
	return kinds
}

func TestUrgentWorkIsListedOnlyIfItWasOverdueAtTheLastSync(t *testing.T) {
	p := newAttended(t)
	id := p.petition(values{"Khan": true})
	p.petition(nil)
	p.sync()
	p.world.Advance(day)
	p.want("it may have been done since the last sync")

	p.sync()
	p.say(fleet.Beat{AtMin: minuteOf(testkit.Start.Add(time.Hour))}, false)
	p.want("a USB drive has come that was written before the deadline")

	p.syncAfter(time.Hour)
	p.want("after a sync", "Urgent work is overdue (records: 1)")
	if got, want := p.office().Attention[0].DueMS, testkit.Start.Add(8*time.Hour).UnixMilli(); got != want {
		t.Errorf("it was due at %d, want %d", got, want)
	}
	p.box.Edit("petitions", id, values{"TrangThai": "resolved", "NgayGiaiQuyet": p.Now().UnixMilli()})
	p.sync()
	p.want("once it is resolved")
}

func TestAReportIsListedFromItsDeadlineUntilItIsAnsweredOrClosed(t *testing.T) {
	p := newAttended(t)
	desk, id := p.requestReport()
	p.sync()
	p.world.Advance(3 * day)
	p.want("without a sync since the deadline")
	p.sync()
	const late = "The report “Tháng 11” isn't sent"
	p.want("after a sync", late)

	testkit.Check(t, desk.RemindCommune(t.Context(), "Lan", id, testkit.Commune))
	reminded := map[string]int64{}
	for _, owed := range testkit.Must(desk.Owed()) {
		reminded[owed.Commune] = owed.RemindedMS
	}
	want := map[string]int64{testkit.Commune: p.Now().UnixMilli(), otherCommune: 0}
	if item := p.office().Attention[0]; !maps.Equal(reminded, want) || item.RemindedMS == 0 || item.Subject != id {
		t.Errorf("the reminders are %v, want %v, and the item is %+v", reminded, want, item)
	}

	testkit.Check(t, desk.Close(t.Context(), "Lan", id, true))
	p.want("once it is closed")
	testkit.Check(t, desk.Close(t.Context(), "Lan", id, false))
	p.want("once it is asked for again", late)
	testkit.Must(p.box.Save(t.Context(), engine.Save{
		Officer: "lan", Class: crdt.ClassRecords, Keeper: reports.Keeper,
		Changes: []engine.Change{reports.Answer(id, 1, nil)},
	}))
	p.sync()
	p.want("once it is answered")
	testkit.Refused(t, "a reminder after the answer", desk.RemindCommune(t.Context(), "Lan", id, testkit.Commune),
		node.Invalid)
}

func TestACommuneWithUnacknowledgedDeathsIsListed(t *testing.T) {
	p, ctx := newAttended(t), t.Context()
	office := &reports.Desk{Engine: p.box, Pack: p.Pack, Now: p.Now}
	id := testkit.Must(office.BeginDisasterOf(ctx, "Hoa", "flood", p.Now(), nil))
	testkit.Check(t, office.Type(ctx, id, testkit.Must(form.Decode("D8=1"))))
	testkit.Check(t, office.Send(ctx, "Hoa", id, testkit.Must(office.Open(ctx, id, "", 0)).Version, false))
	p.sync()
	p.want("after the report", "Urgent news of a disaster isn’t acknowledged")

	province := &reports.Desk{Engine: p.server, Pack: p.Pack, Now: p.Now, SaveIn: p.server.SaveIn}
	news := testkit.Must(province.Emergencies(ctx))[0]
	testkit.Check(t, province.Acknowledge(ctx, "Lan", id, news.Commune, news.Answers))
	p.want("once it is acknowledged")
}

func TestAReportOrDirectiveIsNotOverdueBeforeItHasReachedTheOffice(t *testing.T) {
	p := newAttended(t)
	desk, id := p.requestReport()
	p.issue()
	p.world.Advance(3 * day)
	p.machine.Touch(p.Now())
	p.want("a USB drive has come from the office, and none has gone there")
	testkit.Check(t, desk.RemindCommune(t.Context(), "Lan", id, testkit.Commune))
	p.want("after a reminder that waits for the same drive")

	p.sync()
	testkit.Check(t, desk.RemindCommune(t.Context(), "Lan", id, testkit.Commune))
	p.start()
	p.want("when only the last reminder is still on its way",
		"The report “Tháng 11” isn't sent", "The directive “Trả lời sớm” isn't acknowledged")
}

func TestADirectiveIsListedAfterItsDeadlineWhileSomethingIsLeftToDo(t *testing.T) {
	p := newAttended(t)
	id := p.direct()
	p.syncAfter(day)
	p.want("on its last day")
	p.syncAfter(day)
	p.want("after it", "The directive “Trả lời sớm” isn't acknowledged")

	office := p.directivesAt(p.box)
	testkit.Check(t, office.Acknowledge(t.Context(), testkit.Must(office.Get(t.Context(), id))))
	p.sync()
	p.want("once it is acknowledged")
	task := func(restricted bool) crdt.RecordID {
		defer p.sync()
		return p.box.Create("tasks", values{
			"NoiDung": "Rà soát", "NgayGiao": p.Now().UnixMilli(), "TuChiDaoTinh": id, "HanChe": restricted,
		})
	}
	task(true)
	p.want("with a restricted task")
	first, _ := task(false), task(false)
	p.want("with two others", "The directive “Trả lời sớm” has open tasks (2)")
	p.box.Edit("tasks", first, values{"TrangThai": "done", "NgayXong": p.Now().UnixMilli()})
	p.sync()
	p.want("when one is done", "The directive “Trả lời sớm” has open tasks (1)")
	origin := p.petition(nil)
	p.box.Create("tasks", values{
		"NoiDung": "Xác minh", "NgayGiao": p.Now().UnixMilli(), "TuChiDaoTinh": id, "TuPhanAnh": origin.String(),
	})
	p.sync()
	p.want("with a task from a petition", "The directive “Trả lời sớm” has open tasks (2)")
	p.box.Edit("petitions", origin, values{"HanChe": true})
	p.sync()
	p.want("once that petition is restricted", "The directive “Trả lời sớm” has open tasks (1)")
	p.server.Restart()
	p.start()
	p.want("after a restart", "The directive “Trả lời sớm” has open tasks (1)")

	province := p.directivesAt(p.server)
	testkit.Check(t, province.Withdraw(t.Context(), testkit.Must(province.Get(t.Context(), id))))
	p.want("once it is withdrawn")
}

// A province passes the centre's directive on, and has no way to acknowledge it.
func TestTheCentreListsNoDirectiveAsUnacknowledged(t *testing.T) {
	p := newAttended(t)
	p.direct()
	p.syncAfter(3 * day)
	p.Level = level.Centre
	p.want("after the deadline")
}

func TestAProgramThatDiedThreeTimesIsListed(t *testing.T) {
	p := newAttended(t)
	p.say(fleet.Beat{AtMin: minuteOf(p.Now()), Codes: crashes, FilesWait: 1}, true)
	p.want("three times", "The program died three times or more in a day", "Files wait because of the data allowance")
	p.say(fleet.Beat{AtMin: minuteOf(p.Now())}, true)
	p.want("after a quiet day")
}

func TestTenOpenRecordsDeletedInADayAreStatedUntilTheyAreSeen(t *testing.T) {
	p := newAttended(t)
	p.deletePetitions(9, nil)
	p.deletePetitions(5, values{"TrangThai": "resolved", "NgayGiaiQuyet": p.Now().UnixMilli()})
	p.want("nine, and some finished ones")
	p.world.Advance(day)
	ids := p.deletePetitions(9, nil)
	p.want("nine on each of two days")
	p.deletePetitions(1, nil)
	const ten = "10 open records were deleted in one day"
	p.want("ten", ten)
	p.box.Write(engine.Change{Collection: "petitions", Record: &ids[0], Restore: true})
	p.sync()
	p.want("after one was restored")

	p.deletePetitions(1, nil)
	seen := p.office().Attention[0]
	p.deletePetitions(2, nil)
	testkit.Check(t, p.markSeen(seesAll, "Lan", p.office(), seen.ID, seen.Value))
	p.want("after a mark of fewer than there are by now", "12 open records were deleted in one day")
	testkit.Check(t, p.markSeen(seesAll, "Lan", p.office(), seen.ID, 1000))
	testkit.Check(t, p.markSeen(seesAll, "Mai", p.office(), seen.ID, 10))
	p.start()
	p.want("after two marks and a restart")
	p.deletePetitions(1, nil)
	p.want("after one more", "13 open records were deleted in one day")
	testkit.Check(t, p.markSeen(seesAll, "Lan", p.office(), seen.ID, 13))
	p.world.Advance(day)
	p.deletePetitions(10, nil)
	p.want("on another day", ten)
	p.syncAfter(91 * day)
	p.want("after three months")
}

func TestOnlyAnUnusualFactOfTheListCanBeMarkedAsSeen(t *testing.T) {
	p := newAttended(t)
	p.plantAll()
	o := p.office()
	testkit.Refused(t, "urgent work", p.markSeen(seesAll, "Lan", o, o.Attention[0].ID, 1), node.Invalid)
	testkit.Refused(t, "a day to come", p.markSeen(seesAll, "Lan", o, "many-deleted/2027-06-01", 99), node.NotFound)
}

func TestAMarkTellsNothingToWhoMayNotSeeItsFact(t *testing.T) {
	p := newAttended(t)
	p.deletePetitions(10, nil)
	id := p.office().Attention[0].ID
	testkit.Check(t, p.markSeen(seesAll, "Lan", p.office(), id, 10))
	testkit.Refused(t, "a guess of the count", p.markSeen(reader{records: true}, "Mai", p.office(), id, 10), node.NotFound)
}

func TestOverThreeDaysOffOfItsOwnInAMonthAreStated(t *testing.T) {
	p := newAttended(t)
	p.takeOff("2026-11-30", "2026-12-01", "2026-12-02", "2026-12-03", "2026-12-03", "2026-12-05", "2026-12-06")
	p.box.Create("office_days", values{"Ngay": "2026-12-07", "Ten": "Làm bù", "LamViec": true})
	p.takeOff("2027-02-05", "2027-02-08", "2027-02-09", "2027-02-10")
	p.want("three, a weekend, a day worked, and Tết")
	p.takeOff("2026-12-04")
	p.want("four", "The office has 4 days off of its own in 12/2026")
	item := p.office().Attention[0]
	testkit.Check(t, p.markSeen(seesAll, "Lan", p.office(), item.ID, item.Value))
	p.want("once they are seen")
	p.takeOff("2026-12-08")
	p.want("five", "The office has 5 days off of its own in 12/2026")
}

func TestRestrictedRecordsLeaveNoTrace(t *testing.T) {
	p := newAttended(t)
	p.petition(values{"Khan": true})
	p.deletePetitions(9, nil)
	p.syncAfter(9 * time.Hour)
	before := p.office()
	for _, restriction := range []values{{"HanChe": true}, {"LinhVuc": "conduct"}, {"VeCanBo": "thang"}} {
		restriction["Khan"], restriction["HanGiaiQuyet"] = true, testkit.Start.UnixMilli()
		p.petition(restriction)
		p.deletePetitions(10, restriction)
	}
	if after := p.office(); !reflect.DeepEqual(after, before) {
		t.Errorf("the office is %+v, and was %+v", after, before)
	}

	p.world.Advance(day)
	origin := p.petition(nil)
	for range 10 {
		id := p.box.Create("tasks", values{"NoiDung": "Xác minh", "NgayGiao": p.Now().UnixMilli(), "TuPhanAnh": origin.String()})
		p.box.Write(engine.Change{Collection: "tasks", Record: &id, Delete: true})
	}
	p.sync()
	const urgent = "Urgent work is overdue (records: 1)"
	p.want("with ten deleted tasks", urgent, "10 open records were deleted in one day")
	p.box.Edit("petitions", origin, values{"HanChe": true})
	p.sync()
	p.want("once their petition is restricted", urgent)
}

func TestEachRoleSeesOnlyWhatItMaySeeElsewhere(t *testing.T) {
	p := newAttended(t)
	p.plantAll()
	type codes = []trouble.Code
	work := codes{trouble.UrgentOverdue, trouble.Crashes, trouble.ReportOverdue, trouble.DirectiveOverdue}
	for name, c := range map[string]struct {
		role     string
		withheld schema.Right
		want     codes
	}{
		"with every right":        {"tinh-quan-tri", "", slices.Concat(work, codes{trouble.ManyDeleted, trouble.OwnDaysOff})},
		"without deleted records": {"tinh-quan-tri", schema.SeeDeleted, slices.Concat(work, codes{trouble.OwnDaysOff})},
		"who only manages":        {"quan-tri", "", codes{trouble.Crashes}},
	} {
		need := func(_ context.Context, right schema.Right) error {
			if right == c.withheld {
				return node.Errorf(node.Forbidden, "không", "no")
			}
			return nil
		}
		offices := []officestatus.Office{p.office()}
		p.readerOf(t.Context(), route.Caller{Officer: auth.Officer{Roles: []string{c.role}}, Need: need}).filter(offices)
		if got := kindsOf(offices[0]); !slices.Equal(got, c.want) {
			t.Errorf("an administrator %s sees %v, want %v", name, got, c.want)
		}
	}
}

// Coverage, waves and metrics read only the rest of an office's status.
func TestTheNewItemsChangeNothingButTheListAndNameNobody(t *testing.T) {
	p := newAttended(t)
	p.plantAll()
	o, plain := p.office(), testkit.Must(p.monitor.Offices()).Offices[0]
	list := string(testkit.Must(json.Marshal(o.Attention)))
	for _, private := range []string{"lan\"", "Lan", "Chủ tịch", "Sạt lở"} {
		if strings.Contains(list, private) {
			t.Errorf("the list has %q: %s", private, list)
		}
	}
	if o.Attention, plain.Attention = nil, nil; !reflect.DeepEqual(o, plain) || !o.Well || len(o.Needs) > 0 {
		t.Errorf("the office is %+v, want it well and as %+v", o, plain)
	}
}

func TestOfTheNewItemsOnlyUrgentWorkSendsAnAlarm(t *testing.T) {
	p := newAttended(t)
	received := make(chan alarms.Alarm, 20)
	hook := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var body struct{ Alarms []alarms.Alarm }
		if err := json.NewDecoder(r.Body).Decode(&body); err != nil {
			t.Error(err)
		}
		for _, alarm := range body.Alarms {
			received <- alarm
		}
	}))
	defer hook.Close()
	testkit.Check(t, p.monitor.Alarms.Set(alarms.Channels{Webhook: hook.URL}))
	wantAlarms := func(when string, want ...string) {
		t.Helper()
		testkit.Check(t, p.monitor.Loop().Run(t.Context()))
		var got []string
		for len(received) > 0 {
			got = append(got, (<-received).Text)
		}
		if !slices.Equal(got, want) {
			t.Fatalf("%s: the alarms are %q, want %q", when, got, want)
		}
	}
	p.plantAll()
	wantAlarms("with one of each", "Xã Mẫu: 1 việc khẩn đã quá hạn.")
	p.start()
	wantAlarms("after a restart")
	second := p.petition(values{"Khan": true})
	p.syncAfter(9 * time.Hour)
	wantAlarms("when another is overdue", "Xã Mẫu: 2 việc khẩn đã quá hạn.")
	p.box.Edit("petitions", second, values{"TrangThai": "resolved", "NgayGiaiQuyet": p.Now().UnixMilli()})
	p.sync()
	wantAlarms("when that is done")
	old := p.petition(values{"HanGiaiQuyet": testkit.Start.UnixMilli()})
	p.box.Edit("petitions", old, values{"Khan": true})
	p.sync()
	wantAlarms("when older work is marked as urgent", "Xã Mẫu: 2 việc khẩn đã quá hạn.")
	wantAlarms("in the next round")
	p.say(fleet.Beat{AtMin: minuteOf(p.Now()), Refused: 1}, true)
	wantAlarms("with a machine's trouble", "Xã Mẫu: "+trouble.Of(trouble.Refused).Clause(level.Province, "", 1).VI+".")
}

func TestAnUnreadableSourceLeavesTheOthersAndSaysSo(t *testing.T) {
	p := newAttended(t)
	p.plantAll()
	testkit.Check(t, p.Store.StoreLocal(KindWatch, seenName(testkit.Commune, "many-deleted/2026-11-23"), []byte("{")))
	offices := testkit.Must(p.monitor.Offices()).Offices
	err := p.Add(t.Context(), testkit.Must(p.facts()), offices)
	if o := offices[0]; err == nil || !o.AttentionIncomplete || kindsOf(o)[0] != trouble.UrgentOverdue {
		t.Errorf("got %v and %+v, want an error and an incomplete list with the urgent work", err, o)
	}
}

// The office enters its work, deletes what it has typed by mistake, clears out finished work each quarter, enters the
// public holidays itself, and closes for a festival or a storm now and then.
func TestAYearOfOrdinaryWorkRaisesNoUnusualFact(t *testing.T) {
	p, draw := newAttended(t), rand.New(rand.NewPCG(1, 1))
	for month := range 12 {
		since := p.Now()
		for week := range 4 {
			p.deletePetitions(draw.IntN(4), nil)
			if p.world.Advance(7*day + 15*time.Hour); week == 0 {
				for n := range draw.IntN(3) {
					p.takeOff(p.Now().AddDate(0, 0, n).Format(time.DateOnly))
				}
			}
		}
		var made, finished []engine.Change
		work := sample.Workload{Since: since, Dossiers: 3, Petitions: 0.5, Late: 0.1}
		for _, r := range work.Records(uint64(month), p.Now(), p.Pack()) {
			made = append(made, engine.Change{Collection: r.Collection, Values: r.Values})
		}
		var ids []crdt.RecordID
		for some := range slices.Chunk(made, 20) {
			save := engine.Save{Officer: "lan", Class: crdt.ClassRecords, Changes: some}
			ids = append(ids, testkit.Must(p.box.Save(t.Context(), save))...)
		}
		for i, change := range made {
			if c, _ := p.Pack().Collection(change.Collection); month%3 == 0 && change.Values[c.KPI.Resolved] != nil {
				finished = append(finished, engine.Change{Collection: c.ID, Record: &ids[i], Delete: true})
			}
		}
		for _, change := range finished {
			p.box.Write(change)
		}
		if month == 0 {
			p.takeOff("2027-01-01", "2027-02-05", "2027-02-08", "2027-02-09", "2027-02-10", "2027-04-30", "2027-09-02")
		}
		p.sync()
		for _, item := range p.office().Attention {
			if item.Step == string(trouble.Seen) {
				t.Errorf("in month %d: %s", month, item.Text.EN)
			}
		}
	}
}

func TestTheListsCostDoesNotGrowWithTheRecords(t *testing.T) {
	p := newAttended(t)
	p.plantAll()
	reads := func() (first, later int) {
		p.server.Figures().Wait()
		p.start()
		first = p.server.Reads(func() { p.office() })
		p.petition(nil)
		p.box.Create("tasks", values{"NoiDung": "Rà soát", "NgayGiao": p.Now().UnixMilli()})
		p.sync()
		return first, p.server.Reads(func() { p.office() })
	}
	reads()
	first, later := reads()
	for _, collection := range []string{"petitions", "tasks"} {
		for i := range 200 {
			p.box.Create(collection, values{"NoiDung": fmt.Sprint("Việc ", i)})
		}
	}
	p.sync()
	p.office() // It reads each new record once.
	if firstNow, laterNow := reads(); firstNow > first+10 || laterNow > later+10 {
		t.Errorf("it read %d and %d items, and with 400 more records %d and %d", first, later, firstNow, laterNow)
	}
}
