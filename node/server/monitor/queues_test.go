package monitor

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/base/places/succession"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/queues"
	"github.com/vungxa/vungxa/node/machine/heartbeat/lastseen"
	"github.com/vungxa/vungxa/node/office/directives"
	"github.com/vungxa/vungxa/node/office/registers/inboxapi"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/fleet"
)

const week = 7 * day

// withQueues returns a province that counts the registers' queues, and those of some more sources.
func withQueues(t *testing.T, more ...queues.Source) *attended {
	p := newAttended(t)
	p.Queues = func() []queues.Source {
		return slices.Concat(workflow.ProvinceQueues(p.Env).Queues, directives.ProvinceQueue(p.Env).Queues, more)
	}
	return p
}

func (p *attended) wantBacklogs(when string, want ...string) {
	p.t.Helper()
	var got []string
	for _, item := range p.office().Attention {
		if kind := trouble.Code(item.Kind); kind == trouble.Backlog || kind == trouble.BacklogsUnreported {
			got = append(got, item.Text.EN)
		}
	}
	if !slices.Equal(got, want) {
		p.t.Fatalf("%s: the list has %q, want %q", when, got, want)
	}
}

func (p *attended) reporter(sources ...queues.Source) *queues.Reporter {
	works := func(day time.Time) bool { return lastseen.IsWorkingDay(day, nil) }
	return &queues.Reporter{
		Engine: p.box.Engine, Pack: p.Pack, Scope: downlink.ScopeOf(testkit.Commune),
		Sources: func() []queues.Source { return sources },
		Office: func() (queues.Office, bool, error) {
			return queues.Office{AsOf: p.Now().In(deadline.Vietnam), Works: works}, true, nil
		},
	}
}

// ferries is a queue that the province's code has never heard of. It has an item for each of the moments.
func ferries(since *[]time.Time) queues.Source {
	q := queues.Queue{ID: "ferries", Days: 5, Name: node.Text{VI: "Đò chưa kiểm tra", EN: "Unchecked ferries"}}
	return func(_ context.Context, add func(queues.Item)) error {
		for _, at := range *since {
			add(queues.Item{Queue: q, Scope: downlink.ScopeOf(testkit.Commune), SinceMS: at.UnixMilli()})
		}
		return nil
	}
}

func TestANewQueueIsNamedOnceItsOldestItemWasTooOldAtTheLastSync(t *testing.T) {
	var since []time.Time
	p := withQueues(t, ferries(&since))
	since = []time.Time{p.Now(), p.Now().Add(day), p.Now().Add(16 * day)}
	p.syncAfter(4 * day)
	p.wantBacklogs("within its term")
	p.world.Advance(14 * day)
	p.wantBacklogs("without a sync, since the work may be done")
	p.sync()
	p.wantBacklogs("after a sync", "Unchecked ferries for over 5 working days: 2, the oldest for 18 days")
	if o := p.office(); len(o.Needs) > 0 || (reader{}).sees(o.Attention[0]) {
		t.Errorf("a backlog is a need, or is shown to who may not read records: %+v", o)
	}
	since = nil
	p.wantBacklogs("when it is empty")
}

func TestWhatAMergedCommuneHasLeftWaitsAtItsSuccessor(t *testing.T) {
	p := withQueues(t, func(_ context.Context, add func(queues.Item)) error {
		q := queues.Queue{ID: "ferries", Days: 5, Name: node.Text{EN: "Unchecked ferries"}}
		add(queues.Item{Queue: q, Scope: downlink.ScopeOf(otherCommune), SinceMS: testkit.Start.UnixMilli()})
		return nil
	})
	p.syncAfter(2 * week)
	p.wantBacklogs("before the merger")
	pack, merger := *p.Pack(), succession.Change{Merged: []string{otherCommune}, Into: testkit.Commune}
	pack.Successors.Communes = succession.On("2026-01-01", []succession.Change{merger}, strings.ToUpper)
	p.Pack = func() *schema.Pack { return &pack }
	p.wantBacklogs("after it", "Unchecked ferries for over 5 working days: 1, the oldest for 14 days")
}

func TestDaysOffDoNotAgeAQueue(t *testing.T) {
	tet := map[string]bool{}
	for d := 4; d <= 12; d++ {
		tet[time.Date(2027, 2, d, 0, 0, 0, 0, time.UTC).Format(time.DateOnly)] = true
	}
	monday := time.Date(2027, 2, 15, 9, 0, 0, 0, deadline.Vietnam)
	office := queues.Office{AsOf: monday, Works: func(day time.Time) bool { return lastseen.IsWorkingDay(day, tet) }}
	want := time.Date(2027, 2, 1, 9, 0, 0, 0, deadline.Vietnam)
	if got := time.UnixMilli(office.Cutoff(queues.Queue{Days: 3}, monday.UnixMilli())); !got.Equal(want) {
		t.Errorf("three working days before the Monday after Tết are %v, want %v", got, want)
	}
}

func TestARecordIsInOneQueueAndARestrictedOneInNone(t *testing.T) {
	p := withQueues(t)
	held := p.petition(values{"CanBoXuLy": "Hoa"})
	p.petition(nil)
	p.petition(nil)
	p.petition(values{"HanChe": true})
	p.petition(values{"HanChe": true, "CanBoXuLy": "Hoa"})
	p.syncAfter(3 * week)
	p.wantBacklogs("after three weeks",
		"Petitions given to nobody for over 5 working days: 2, the oldest for 21 days",
		"Petitions overdue for over 10 working days: 1, the oldest for 21 days")
	p.box.Write(engine.Change{Collection: "petitions", Record: &held, Values: values{"HanChe": true}})
	p.sync()
	p.wantBacklogs("after one was restricted",
		"Petitions given to nobody for over 5 working days: 2, the oldest for 21 days")
}

func TestWorkThatIsGivenBackWaitsFromThen(t *testing.T) {
	p := withQueues(t)
	id := p.petition(values{"CanBoXuLy": "Hoa", "HanGiaiQuyet": p.Now().Add(20 * week).UnixMilli()})
	p.world.Advance(4 * week)
	p.box.Edit("petitions", id, values{"CanBoXuLy": nil})
	p.syncAfter(day)
	p.wantBacklogs("a day later")
	p.syncAfter(2 * week)
	p.wantBacklogs("two weeks on", "Petitions given to nobody for over 5 working days: 1, the oldest for 15 days")
}

func TestATaskOfARestrictedPetitionIsInNoQueue(t *testing.T) {
	p := withQueues(t)
	origin := p.petition(values{"CanBoXuLy": "Hoa", "HanGiaiQuyet": p.Now().Add(20 * week).UnixMilli()})
	p.box.Create("tasks", values{"NoiDung": "Xác minh", "NgayGiao": p.Now().UnixMilli(), "TuPhanAnh": origin.String()})
	p.syncAfter(2 * week)
	p.wantBacklogs("before", "Tasks given to nobody for over 5 working days: 1, the oldest for 14 days")
	p.box.Write(engine.Change{Collection: "petitions", Record: &origin, Values: values{"HanChe": true}})
	p.sync()
	p.wantBacklogs("after its origin was restricted")
}

func TestConflictsAreCountedByTheProvinceAndNotAgainByTheOffice(t *testing.T) {
	p := withQueues(t)
	pc := p.world.Laptop(testkit.Commune)
	var ids []crdt.RecordID
	for range 12 {
		ids = append(ids, p.petition(values{"CanBoXuLy": "Hoa", "HanGiaiQuyet": p.Now().Add(20 * week).UnixMilli()}))
	}
	p.world.Sync(p.box, pc)
	for _, id := range ids {
		p.box.Write(engine.Change{Collection: "petitions", Record: &id, Values: values{"NoiDung": "Sạt lở ở đầu thôn"}})
		pc.Write(engine.Change{Collection: "petitions", Record: &id, Values: values{"NoiDung": "Sạt lở ở cuối thôn"}})
	}
	gone := p.box.Create("meetings", values{"Ten": "Giao ban", "Ngay": "2027-01-04"})
	p.world.Sync(p.box, pc)
	p.box.Write(engine.Change{Collection: "meetings", Record: &gone, Delete: true})
	pc.Write(engine.Change{Collection: "meetings", Record: &gone, Values: values{"Ten": "Giao ban tuần"}})
	p.world.Sync(p.box, pc)
	p.world.Advance(2 * week)
	inbox := inboxapi.Queue(p.box.Engine, p.Pack(), downlink.ScopeOf(testkit.Commune), nil)
	testkit.Check(t, p.reporter(inbox).Report(t.Context()))
	p.sync()
	p.wantBacklogs("after two weeks",
		"Unsettled conflicts for over 5 working days: 12, the oldest for 14 days",
		"Open decisions in the inbox for over 5 working days: 1, the oldest for 14 days")
}

func TestAnOfficeReportsOnlyAChangeAndAtMostDaily(t *testing.T) {
	var since []time.Time
	p := withQueues(t)
	reporter := p.reporter(ferries(&since))
	report := func(when string, wantSave bool) {
		t.Helper()
		before := p.box.Engine.Revision(queues.Collection)
		testkit.Check(t, reporter.Report(t.Context()))
		if saved := p.box.Engine.Revision(queues.Collection) != before; saved != wantSave {
			t.Fatalf("%s: saved is %v, want %v", when, saved, wantSave)
		}
		p.sync()
	}
	since = []time.Time{p.Now(), p.Now()}
	report("while nothing is old", false)
	p.world.Advance(2 * week)
	report("when they are old", true)
	p.wantBacklogs("reported", "Unchecked ferries for over 5 working days: 2, the oldest for 14 days")
	since = since[:1]
	report("on the same day", false)
	p.world.Advance(day)
	report("on the next day", true)
	p.world.Advance(week)
	report("without a change", false)
	p.wantBacklogs("a week later", "Unchecked ferries for over 5 working days: 1, the oldest for 22 days")
	since = nil
	report("when it is empty", true)
	p.wantBacklogs("at the end")
}

func TestAReportMadeUnderAClockThatWasAheadNamesNothingAndBlocksNothing(t *testing.T) {
	p := withQueues(t)
	since := []time.Time{p.Now()}
	reporter := p.reporter(ferries(&since))
	right := reporter.Office
	reporter.Office = func() (queues.Office, bool, error) {
		office, _, err := right()
		office.AsOf = office.AsOf.AddDate(1, 0, 0)
		return office, true, err
	}
	testkit.Check(t, reporter.Report(t.Context()))
	p.syncAfter(time.Hour)
	p.wantBacklogs("by the province's clock")
	reporter.Office, since = right, []time.Time{p.Now().Add(-3 * week)}
	testkit.Check(t, reporter.Report(t.Context()))
	p.sync()
	p.wantBacklogs("once it is right", "Unchecked ferries for over 5 working days: 1, the oldest for 21 days")
}

func TestAnOfficeOfTheLastReleaseShowsAsNotReporting(t *testing.T) {
	p := withQueues(t)
	since := []time.Time{p.Now().Add(-3 * week)}
	testkit.Check(t, p.reporter(ferries(&since)).Report(t.Context()))
	p.sync()
	p.say(fleet.Beat{Generation: 3, AtMin: minuteOf(p.Now())}, true)
	p.wantBacklogs("on 1.3.0, also after going back to it", "The office doesn't report its backlogs")
	if needs := p.office().Needs; len(needs) > 0 {
		t.Errorf("that raises an alarm: %+v", needs)
	}
	p.say(fleet.Beat{Generation: fleet.Generation, AtMin: minuteOf(p.Now())}, true)
	p.wantBacklogs("updated", "Unchecked ferries for over 5 working days: 1, the oldest for 21 days")
}

func TestAFailingSourceHidesNoOtherAndIsNotTakenAsWell(t *testing.T) {
	p := withQueues(t)
	since, failure := []time.Time{p.Now().Add(-3 * week)}, errors.New("unreadable")
	reporter := p.reporter(func(context.Context, func(queues.Item)) error { return failure }, ferries(&since))
	if err := reporter.Report(t.Context()); !errors.Is(err, failure) {
		t.Errorf("the report returned %v", err)
	}
	p.sync()
	p.wantBacklogs("while it fails",
		"Unchecked ferries for over 5 working days: 1, the oldest for 21 days", "The office doesn't report its backlogs")
	failure = nil
	p.world.Advance(day)
	testkit.Check(t, reporter.Report(t.Context()))
	p.sync()
	p.wantBacklogs("afterwards", "Unchecked ferries for over 5 working days: 1, the oldest for 22 days")
}

func TestAFailingQueueKeepsNoAlarmOpen(t *testing.T) {
	failure := errors.New("unreadable")
	p := withQueues(t, func(context.Context, func(queues.Item)) error { return failure })
	id := p.petition(values{urgentField(p): true})
	for _, want := range []int{1, 0} {
		p.syncAfter(day)
		if err := p.monitor.raiseWork(t.Context(), testkit.Must(p.monitor.survey())); !errors.Is(err, failure) {
			t.Errorf("the round returned %v", err)
		}
		var open map[string]told
		if testkit.Check(t, p.monitor.load(KindWatch, nameTold, &open)); len(open) != want {
			t.Errorf("the open alarms are %v, want %d", open, want)
		}
		p.box.Edit("petitions", id, values{urgentField(p): false})
	}
}

func urgentField(p *attended) string {
	c, _ := p.Pack().Collection("petitions")
	return c.Working().Urgent
}

func TestAnOddReportHarmsNoList(t *testing.T) {
	entry := func(id, name string, days int) string {
		return fmt.Sprintf(`{"id":%q,"name":{"vi":%q,"en":%[2]q},"days":%d,"count":1,"since_ms":%d}`,
			id, name, days, testkit.Start.Add(-3*week).UnixMilli())
	}
	var many []string
	for i := range 80 {
		many = append(many, entry(fmt.Sprint(i), "a", 1))
	}
	for name, text := range map[string]string{
		"no JSON":       "{",
		"the same IDs":  "[" + entry("a", "a", 1) + "," + entry("a", "b", 1) + "]",
		"a long name":   "[" + entry("a", strings.Repeat("a ", 1500), 1) + "]",
		"a long ID":     "[" + entry(strings.Repeat("a", 1500), "a", 1) + "]",
		"negative days": "[" + entry("a", "a", -1) + "]",
		"huge days":     "[" + entry("a", "a", 1<<40) + "]",
		"many entries":  "[" + strings.Join(many, ",") + "]",
	} {
		p := withQueues(t)
		change := engine.Change{Collection: queues.Collection, Key: "backlogs", Values: values{"TonDong": text}}
		testkit.Must(p.box.Save(t.Context(), engine.Save{
			Officer: "vungxa", Class: crdt.ClassRecords, Keeper: "queues", Changes: []engine.Change{change},
		}))
		p.sync()
		offices := testkit.Must(p.monitor.Offices()).Offices
		err := p.Add(t.Context(), testkit.Must(p.facts()), offices)
		size := len(testkit.Must(json.Marshal(offices[0].Attention)))
		if kinds := kindsOf(offices[0]); err != nil || size > 25_000 || !slices.Contains(kinds, trouble.BacklogsUnreported) {
			t.Errorf("%s: the list has %d bytes and %v, with the error %v", name, size, kinds, err)
		}
	}
}

func TestUrgentWorkIsInAQueueUntilItHasItsOwnLine(t *testing.T) {
	p := withQueues(t)
	p.petition(values{urgentField(p): true, "HanGiaiQuyet": p.Now().Add(3 * week).UnixMilli()})
	p.syncAfter(2 * week)
	const waits = "Petitions given to nobody for over 5 working days: 1, the oldest for 14 days"
	p.wantBacklogs("before its deadline", waits)
	p.world.Advance(4 * week)
	p.wantBacklogs("without a sync", waits)
	p.sync()
	if kinds := kindsOf(p.office()); !slices.Equal(kinds, []trouble.Code{trouble.UrgentOverdue}) {
		t.Errorf("after its deadline the list has %v", kinds)
	}
}

// wantOpened checks the records that the first line opens.
func (p *attended) wantOpened(want []crdt.RecordID) {
	p.t.Helper()
	address := testkit.Must(url.Parse(p.office().Attention[0].Records))
	got := strings.Split(address.Query().Get("ids"), ".")
	isMissing := func(id crdt.RecordID) bool { return !slices.Contains(got, id.String()) }
	if address.Path != "/c/petitions" || len(got) != len(want) || slices.ContainsFunc(want, isMissing) {
		p.t.Errorf("it opens %v, want the petitions %v", address, want)
	}
}

func TestABacklogOpensJustItsRecords(t *testing.T) {
	p := withQueues(t)
	old := []crdt.RecordID{p.petition(nil), p.petition(nil)}
	p.petition(values{"HanChe": true})
	p.world.Advance(2 * week)
	p.petition(nil)
	p.sync()
	p.wantOpened(old)
}

func TestWorkThatIsLeftLyingGivesOneLine(t *testing.T) {
	p := withAPast(t)
	p.Queues = func() []queues.Source { return workflow.ProvinceQueues(p.Env).Queues }
	for range 5 {
		for range 10 {
			p.petition(values{"CanBoXuLy": "Hoa"})
		}
		p.resolve(20, nil)
		p.syncAfter(week)
	}
	if kinds := kindsOf(p.office()); !slices.Equal(kinds, []trouble.Code{trouble.Backlog}) {
		t.Errorf("the list is %+v", p.office().Attention)
	}
}

// BenchmarkBacklogs looks at 6,000 old petitions, as of 120 communes with 50 each, after one more save.
func BenchmarkBacklogs(b *testing.B) {
	w := testkit.NewWorld(b)
	box, pack := w.Box(testkit.Commune), testkit.Pack(b)
	petition := values{"NoiDung": "Sạt lở", "NgayTiepNhan": w.Now().UnixMilli(), "HanGiaiQuyet": w.Now().UnixMilli() + 1}
	for range 6000 {
		box.Create("petitions", petition)
	}
	w.Advance(4 * week)
	env := part.Env{Unfiltered: box.Engine, Now: w.Now, Pack: func() *schema.Pack { return pack }}
	office := queues.Office{AsOf: w.Now(), Works: func(time.Time) bool { return true }}
	look := func() {
		offices := map[crdt.Scope]queues.Office{downlink.ScopeOf(testkit.Commune): office}
		testkit.Must(queues.Old(b.Context(), box.Engine, pack, workflow.ProvinceQueues(env).Queues, offices))
	}
	began := time.Now()
	look()
	first := time.Since(began)
	for b.Loop() {
		box.Create("petitions", petition)
		look()
	}
	b.ReportMetric(first.Seconds(), "s/first")
}
