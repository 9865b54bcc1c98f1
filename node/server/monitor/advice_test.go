package monitor

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/fleet"
)

// advised is a province with one office, which is well.
type advised struct {
	*Attention
	t           *testing.T
	world       *testkit.World
	server, box *testkit.Node
	office      officestatus.Office
	machine     Machine
	daysOff     map[string]bool
	phaseSince  string // empty if its phase expects no entries
}

func newAdvised(t *testing.T) *advised {
	w := testkit.NewWorld(t)
	p := &advised{t: t, world: w, server: w.Province(testkit.Commune), box: w.Box(testkit.Commune)}
	p.office = officestatus.Office{Code: testkit.Commune, State: "well", Machines: 1}
	p.machine.Role = "box"
	p.Attention = &Attention{
		Env:   part.Env{Unfiltered: p.server.Engine, Now: w.Now, Pack: func() *schema.Pack { return testkit.Pack(t) }},
		Level: level.Province,
		ExpectingEntries: func() (map[string]string, error) {
			return map[string]string{testkit.Commune: p.phaseSince}, nil
		},
	}
	return p
}

// List returns the advice as its route does.
func (p *advised) List(ctx context.Context) (ProvinceAdvice, error) {
	communes := []Commune{{Code: testkit.Commune, Machines: []Machine{p.machine}}}
	facts := Facts{Now: p.Now().In(deadline.Vietnam), DaysOff: p.daysOff, Communes: communes}
	offices := []officestatus.Office{p.office}
	if err := p.Add(ctx, facts, offices); err != nil {
		return ProvinceAdvice{}, err
	}
	return p.adviceOf(offices)
}

// callOn moves to the morning of a day on which the office is in touch.
func (p *advised) callOn(day string) {
	morning := testkit.Must(time.ParseInLocation(time.DateOnly, day, deadline.Vietnam)).Add(6 * time.Hour)
	p.world.Advance(morning.Sub(p.Now()))
	p.office.LastMS = new(morning.UnixMilli())
}

func (p *advised) want(when string, want ...string) {
	p.t.Helper()
	p.world.Push(p.box, p.server)
	p.server.Figures().Wait()
	var kinds []string
	for _, item := range testkit.Must(p.List(p.t.Context())).Items {
		kinds = append(kinds, item.Kind)
	}
	testkit.Equal(p.t, when, kinds, want)
}

func (p *advised) receive() {
	p.box.Create("petitions", map[string]any{"NoiDung": "Đường hỏng", "NgayTiepNhan": p.Now().UnixMilli()})
}

func TestAnOfficeIsUnusedOnlyAfterTenWorkingDaysThatAreKnownToBeEmpty(t *testing.T) {
	p := newAdvised(t)
	p.phaseSince = "2027-01-04"
	p.callOn("2027-03-01") // a Monday
	p.want("it has never entered anything", "unused")
	p.receive()
	p.want("on the day of an entry")
	p.callOn("2027-03-15")
	p.want("on the tenth working day")
	p.callOn("2027-03-16")
	p.want("after it", "unused")

	before := *p
	for excuse, change := range map[string]func(){
		"a holiday":                func() { p.daysOff = map[string]bool{"2027-03-08": true} },
		"a phase without entries":  func() { p.phaseSince = "" },
		"a new phase":              func() { p.phaseSince = "2027-03-02" },
		"it is silent":             func() { p.office.State = "explained" },
		"it last called on Friday": func() { p.office.LastMS = new(p.Now().AddDate(0, 0, -4).UnixMilli()) },
		"saves are under way":      func() { p.office.Unsent = 1 },
		"a PC is unheard":          func() { p.office.Needs = []officestatus.OfficeNeed{{Kind: "unheard"}} },
		"it is revoked":            func() { p.office.Machines = 0 },
	} {
		change()
		p.want(excuse)
		*p = before
	}
	p.receive()
	p.want("after the next entry")
}

func TestARealOfficeWithoutABackupIsNamedFromItsFirstHeartbeat(t *testing.T) {
	p := newAdvised(t)
	p.callOn("2027-03-01")
	p.office.BackupWarning, p.machine.Last.Readiness = officestatus.BackupNone, fleet.Unready
	p.want("on its first day", "no-backup", "unready")
	p.office.Needs = []officestatus.OfficeNeed{{Kind: "no-backup"}}
	p.want("once that has become a need", "unready")
	p.office.Needs, p.Practice = nil, true
	p.want("at a practice province", "unready")
}

func TestOnlyAnOfficesOwnWorkShowsThatItIsInUse(t *testing.T) {
	p := newAdvised(t)
	p.phaseSince = "2027-01-04"
	p.callOn("2027-03-01")
	now := p.Now().UnixMilli()
	circular := engine.Change{Collection: "documents", Key: "circular", Values: map[string]any{
		"TrichYeu": "Về việc trực Tết", "NgayDen": now,
	}}
	testkit.Must(p.server.SaveIn(t.Context(), []engine.Save{{
		Officer: "lan", Class: crdt.ClassRecords, Keeper: engine.KeeperDelivery, Scope: "c/" + testkit.Commune,
		Changes: []engine.Change{circular},
	}}))
	p.want("after the province has sent it a document", "unused")
	p.box.Create("signatures", map[string]any{
		"NguoiYeuCau": "Lò Văn Mẫu", "GiayTo": "Giấy ủy quyền", "NgayChungThuc": now, "Phi": int64(10000),
	})
	p.want("after it has attested a signature")
}

func TestOtherAdviceIsGivenWhileTheFiguresAreCounted(t *testing.T) {
	p := newAdvised(t)
	p.phaseSince, p.machine.Last.Readiness = "2027-01-04", fleet.Unready
	p.callOn("2027-03-01")
	for range 100 { // Counting these takes longer than advising.
		p.receive()
	}
	p.want("before the count", "unready")
	for range 5 {
		p.server.Figures().Renew()
		advice, err := p.List(t.Context())
		p.server.Figures().Wait()
		testkit.Check(t, err)
		testkit.Equal(t, "pieces of advice", len(advice.Items), 1)
	}
}

func TestStaffAreCountedOnlyForAnOfficeThatSendsNoItems(t *testing.T) {
	p := newAdvised(t)
	p.callOn("2027-03-01")
	p.want("before any officer's record has come")
	add := func(handle, role, left string) {
		values := map[string]any{"TenDangNhap": handle, "HoTen": handle, "VaiTro": []string{role}, "NgayThoi": left}
		testkit.Must(p.box.Save(t.Context(), engine.Save{
			Officer: "lan", Class: crdt.ClassRecords, Keeper: "officers",
			Changes: []engine.Change{{Collection: "officers", Values: values}},
		}))
	}
	add("lan", "quan-tri", "2027-03-03")
	add("thang", "lanh-dao", "2027-03-04")
	add("mai", "mot-cua", "2030-01-01")
	p.want("with one and a clerk", "sole-admin")
	add("hoa", "quan-tri", "2027-03-02")
	p.want("with two")
	p.callOn("2027-03-02")
	p.want("after one has left", "sole-admin")
	p.callOn("2027-03-03")
	p.want("after both have left", "no-admin")
	p.callOn("2027-03-04")
	p.want("after the leader has left", "no-admin", "no-leader")
	p.machine.Last.OpenItems = uint64(trouble.ItemsOf(trouble.MarkedLost))
	p.want("once the office sends items", "marked-lost")
	p.machine.Last.OpenItems = uint64(trouble.ItemsOf())
	p.want("once none is open")
}

func TestOnlyAnOfficeThatSaysSoIsUnready(t *testing.T) {
	p := newAdvised(t)
	p.want("with release 1.0.0")
	p.machine.Last.Readiness = fleet.Unready
	p.want("with an open checklist", "unready")
	p.machine.Last.Readiness = fleet.Ready
	p.want("once it is done")
}

func TestDaysOffAreATroubleFromOctoberUntilTheyAreConfirmed(t *testing.T) {
	p := newAdvised(t)
	book := rules.Book{
		Engine: p.server, Pack: p.Pack(), SaveIn: p.server.SaveIn, Now: p.Now,
		Communes: []places.Commune{{Code: testkit.Commune}},
	}
	confirm := func(year int) {
		t.Helper()
		p.want("before the confirmation", "days-off")
		testkit.Equal(t, "the text", testkit.Must(p.List(t.Context())).Items[0].Text.EN,
			fmt.Sprintf("The days off of %d aren't confirmed", year))
		days := []rules.YearDay{{Day: fmt.Sprint(year, "-01-01"), Name: "Tết Dương lịch"}}
		testkit.Check(t, book.ConfirmYear(t.Context(), "Lan", year, days, "Thông báo 1"))
		p.want("after the confirmation")
	}
	p.callOn("2035-09-30")
	confirm(2035)
	p.callOn("2035-10-01")
	confirm(2036)
}
