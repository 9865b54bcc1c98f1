package monitor

import (
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// resolve enters petitions that were received over the last hours, and have ended since.
func (p *attended) resolve(n int, more values) (ids []crdt.RecordID) {
	for i := range n {
		at := p.Now().Add(-time.Duration(i) * 3 * time.Minute)
		v := values{"NgayTiepNhan": at.Add(-time.Hour).UnixMilli(), "NgayGiaiQuyet": at.UnixMilli(), "TrangThai": "resolved"}
		maps.Copy(v, more)
		ids = append(ids, p.petition(v))
	}
	return ids
}

func (p *attended) sendDigest(rows string) {
	v := values{"Tu": p.Now().UnixMilli(), "Den": p.Now().UnixMilli(), "NoiDung": rows}
	testkit.Must(p.box.Save(p.t.Context(), engine.Save{
		Officer: "vungxa", Class: crdt.ClassBulk, Keeper: access.Keeper,
		Changes: []engine.Change{{Collection: access.Digests, Values: v}},
	}))
	p.sync()
}

// withAPast has ended 25 petitions in each of five weeks. It is now Monday, 28 December.
func withAPast(t *testing.T) *attended {
	p := newAttended(t)
	p.world.Advance(5 * time.Hour)
	for range 5 {
		p.resolve(25, nil)
		p.sendDigest("sign-in;lan;0x9\nsign-in-failed;lan;0x2")
		p.syncAfter(7 * day)
	}
	p.want("with an even past")
	return p
}

func TestAnUnusualShareGivesOneLineUntilItIsSeen(t *testing.T) {
	p := withAPast(t)
	p.resolve(12, nil)
	refused := p.resolve(30, values{"TrangThai": "refused"})
	p.sync()
	f, _ := p.Pack().CodeLists[statusList(p)].Item("refused")
	text := func(n, of int) string {
		return fmt.Sprintf("Petitions, ended as “%s”: %d of %d (28/12–03/01), usually 0", f.Label.EN, n, of)
	}
	p.want("with 30 refusals among 42", text(30, 42))
	item := p.office().Attention[0]
	p.wantOpened(refused)
	p.box.Edit("petitions", refused[0], values{"TrangThai": "resolved"})
	p.sync()
	p.want("after one was corrected", text(29, 42))
	p.start()
	p.want("after a restart", text(29, 42))

	testkit.Check(t, p.markSeen(seesAll, "Lan", p.office(), item.ID, item.Value))
	p.resolve(2, values{"TrangThai": "refused"})
	p.sync()
	p.want("once it is seen, and with two more")
	p.syncAfter(7 * day)
	p.want("a week later")
}

func TestALineSaysThatItsTroubleGoesOn(t *testing.T) {
	p := withAPast(t)
	for _, refused := range []int{0, 0, 30, 20} {
		p.resolve(max(5, 25-refused), nil)
		p.resolve(refused, values{"TrangThai": "refused"})
		p.syncAfter(7 * day)
	}
	const want = ": 30 of 35 (11/01–17/01), usually 0. The week of 18/01 was still unusual"
	if list := p.office().Attention; len(list) != 1 || !strings.HasSuffix(list[0].Text.EN, want) {
		t.Fatalf("the list is %+v, want one line that ends in %q", list, want)
	}
}

func statusList(p *attended) string {
	c, _ := p.Pack().Collection("petitions")
	f, _ := c.Field(c.StatusField)
	return f.List
}

func TestACountIsTooLowOnlyInDaysThatTheDataCover(t *testing.T) {
	p := withAPast(t)
	p.world.Advance(14 * day)
	p.want("while the office is offline")
	p.sync()
	if list := p.office().Attention; len(list) != 1 || !strings.HasPrefix(list[0].Text.EN, "Petitions, ") ||
		!strings.Contains(list[0].Text.EN, ": 0 (") {
		t.Fatalf("after a sync that brought nothing, the list is %+v", list)
	}
	p.machine.Last.Unsent, p.machine.Last.Saves = 50, 1000
	p.want("while saves are known to be missing")
}

func TestFailuresAndExportsAreNamedToWhoMayReadTheAccessLog(t *testing.T) {
	p := withAPast(t)
	id := p.petition(values{"HanChe": true}).String()
	p.sendDigest("refused;lan;0x40;petitions;;restricted\nopen;lan;0x40;petitions;" + id +
		"\nexport;lan;0x40;petitions;" + id)
	p.want("with events about a restricted record")
	p.sendDigest("sign-in-failed;lan;0x25 3x15")
	// It had two in each of five weeks, and none in the three before.
	p.want("with 40 wrong passwords", "Failed to sign in: 40 (28/12–03/01), usually 1")
	o := p.office()
	if list := string(testkit.Must(json.Marshal(o.Attention))); strings.Contains(list, "lan\"") {
		t.Errorf("the list names the officer: %s", list)
	}
	offices := []officestatus.Office{o}
	if (reader{records: true, deleted: true}).filter(offices); len(offices[0].Attention) > 0 {
		t.Errorf("somebody who may not read the log sees %+v", offices[0].Attention)
	}
}

func TestRestrictedRecordsAreInNoCount(t *testing.T) {
	p := withAPast(t)
	before := p.office()
	p.resolve(60, values{"TrangThai": "refused", "HanChe": true})
	p.sync()
	if after := p.office(); !reflect.DeepEqual(after.Attention, before.Attention) {
		t.Errorf("the list is %+v, and was %+v", after.Attention, before.Attention)
	}

	p = newAttended(t)
	assign := func(n int, more values) {
		for range n {
			now := p.Now().UnixMilli()
			v := values{"NoiDung": "Xác minh", "NgayGiao": now, "TrangThai": "done", "NgayXong": now}
			maps.Copy(v, more)
			p.box.Create("tasks", v)
		}
		p.sync()
	}
	for range 5 {
		assign(2, nil)
		p.syncAfter(7 * day)
	}
	origin := p.petition(nil)
	assign(40, values{"TuPhanAnh": origin.String()})
	if kinds := kindsOf(p.office()); !slices.Equal(kinds, []trouble.Code{trouble.UnusualWork}) {
		t.Fatalf("with 40 tasks the list has %v", kinds)
	}
	p.box.Edit("petitions", origin, values{"HanChe": true})
	p.sync()
	p.want("once their petition is restricted")
}

func TestDeletionsGiveOneLineHoweverTheyAreSpread(t *testing.T) {
	p := withAPast(t)
	for range 3 {
		p.deletePetitions(8, nil)
		p.world.Advance(day)
	}
	p.want("with eight on each of three days",
		"Petitions, deleted while open: 24 (28/12–03/01), usually 0")
	p.deletePetitions(20, nil)
	p.want("with a day that has its own line", "20 open records were deleted in one day")
}

func TestAPageLeavesALargeSyncToTheLoop(t *testing.T) {
	p := withAPast(t)
	p.resolve(mostReadForAPage+1, nil)
	p.sync()
	var o officestatus.Office
	if reads := p.server.Reads(func() { o = p.office() }); !o.AttentionIncomplete || len(o.Attention) > 0 {
		t.Errorf("after %d reads the office is %+v, want its list marked as incomplete", reads, o)
	}
	testkit.Check(t, p.countingLoop().Run(t.Context()))
	if o = p.office(); o.AttentionIncomplete || !slices.Contains(kindsOf(o), trouble.UnusualWork) {
		t.Errorf("after the loop the office is %+v", o)
	}
}

// BenchmarkTheListsOf120Communes measures what the province's page does after a record has changed, which makes it
// judge all communes again. Each has 20 weeks of work.
func BenchmarkTheListsOf120Communes(b *testing.B) {
	w, pack := testkit.NewWorld(b), testkit.Pack(b)
	var codes []string
	for i := range 120 {
		codes = append(codes, fmt.Sprintf("%05d", 1000+i))
	}
	server, facts := w.Province(codes...), Facts{Now: w.Now().In(pack.Zone())}
	var box *testkit.Node
	for i, code := range codes {
		box = w.Box(code)
		var made []engine.Change
		work := sample.Workload{Since: w.Now().Add(-140 * day), Dossiers: float64(1 + i%5), Petitions: 0.5, Late: 0.1}
		for _, r := range work.Records(uint64(i), w.Now(), pack) {
			made = append(made, engine.Change{Collection: r.Collection, Values: r.Values})
		}
		for some := range slices.Chunk(made, 20) {
			testkit.Must(box.Save(b.Context(), engine.Save{Officer: "lan", Class: crdt.ClassRecords, Changes: some}))
		}
		w.Push(box, server)
		machine := Machine{Device: box.ID, Role: "box", Direct: true}
		machine.Touch(w.Now())
		facts.Communes = append(facts.Communes, Commune{Code: code, JoinedMS: 1, Machines: []Machine{machine}})
	}
	env := part.Env{Unfiltered: server.Engine, Now: w.Now, Pack: func() *schema.Pack { return pack }}
	a := &Attention{Env: env, Level: level.Province, Store: server.Engine}
	monitor := New(Config{Store: a.Store, Facts: func() (Facts, error) { return facts, nil }, Now: w.Now})
	began := time.Now()
	testkit.Check(b, a.countingLoop().Run(b.Context()))
	b.Logf("the loop counted %d records in %v", a.usual.counts.revision, time.Since(began))
	for b.Loop() {
		b.StopTimer()
		box.Create("petitions", values{"NoiDung": "Sạt lở"})
		w.Push(box, server)
		b.StartTimer()
		testkit.Check(b, a.Add(b.Context(), facts, testkit.Must(monitor.Offices()).Offices))
	}
}
