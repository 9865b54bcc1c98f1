package lastseen

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/fleet"
	"github.com/vungxa/vungxa/sync/identity"
)

// office has real engines. Its machines and its province share one set of heartbeats.
type office struct {
	*testkit.World
	t                         *testing.T
	province, main, pc, spare *testkit.Node
	certified                 []identity.Claims
	heard                     map[crdt.Device]fleet.Machine
	lost                      crdt.Device
	awaited                   map[crdt.Device]int // files
}

func newOffice(t *testing.T) *office {
	w := testkit.NewWorld(t)
	o := &office{
		World: w, t: t, province: w.Province(testkit.Commune), main: w.Box(testkit.Commune),
		pc: w.Laptop(testkit.Commune), spare: w.Laptop(testkit.Commune), heard: map[crdt.Device]fleet.Machine{},
	}
	scopes := []crdt.Scope{testkit.CommuneScope}
	o.certified = []identity.Claims{
		{Device: o.province.ID, Name: "province", Role: identity.RoleHub, Scopes: scopes},
		{Device: o.main.ID, Name: "main", Role: identity.RoleBox, Scopes: scopes},
		{Device: o.pc.ID, Name: "pc", Role: identity.RoleLaptop, Scopes: scopes},
		{Device: o.spare.ID, Name: "spare", Role: identity.RoleLaptop, Scopes: scopes},
	}
	return o
}

func (o *office) at(n *testkit.Node) *Service {
	self := slices.IndexFunc(o.certified, func(c identity.Claims) bool { return c.Device == n.ID })
	return New(Config{
		Self: o.certified[self], Unfiltered: n, Now: o.Now,
		Certified:  func() []identity.Claims { return o.certified },
		IsLost:     func(c identity.Claims) bool { return c.Device == o.lost },
		Heartbeats: func() map[crdt.Device]fleet.Machine { return o.heard },
		Connected:  func() map[crdt.Device]bool { return nil },
		DaysOff:    func(string) (map[string]bool, error) { return nil, nil },

		AwaitedFiles: func(_ context.Context, from crdt.Device) (int, error) { return o.awaited[from], nil },
	})
}

// pass lets three weeks go by, in which some machines are heard daily.
func (o *office) pass(running ...*testkit.Node) {
	for range 21 {
		o.Advance(24 * time.Hour)
		for _, n := range running {
			m := o.heard[n.ID]
			m.Touch(o.Now())
			o.heard[n.ID] = m
		}
	}
}

func (o *office) setInUse(at *testkit.Node, inUse bool) error {
	return o.at(at).SetInUse(o.t.Context(), "lan", o.spare.ID.String(), inUse)
}

func (o *office) shows(at *testkit.Node, want ...string) {
	o.t.Helper()
	var got []string
	for _, m := range testkit.Must(o.at(at).Machines()) {
		if m.UnheardMS != 0 {
			got = append(got, m.Name+" unheard")
		}
		if m.NotInUse {
			got = append(got, m.Name+" not in use")
		}
	}
	if !slices.Equal(got, want) {
		o.t.Errorf("the machines are %q, want %q", got, want)
	}
}

func saveOn(n *testkit.Node) { n.Create("petitions", map[string]any{"NoiDung": "Cầu hỏng"}) }

func TestOfficeAndProvinceAgreeUntilTheMachineIsRevoked(t *testing.T) {
	o := newOffice(t)
	o.pass(o.main, o.pc)
	for _, at := range []*testkit.Node{o.main, o.pc, o.province} {
		o.shows(at, "spare unheard")
	}
	o.lost = o.spare.ID
	o.shows(o.province)
}

func TestSilentMainMachineIsTheOnlyNeed(t *testing.T) {
	o := newOffice(t)
	o.pass(o.main, o.pc, o.spare)
	o.pass(o.pc)
	o.shows(o.pc, "main unheard")
}

func TestPCDoesNotJudgeColleaguesBehindAnOlderMainMachine(t *testing.T) {
	o := newOffice(t)
	o.heard[o.main.ID] = fleet.Machine{Last: fleet.Heard{Number: 1, Beat: fleet.Beat{Version: "v1"}}}
	o.pass(o.main, o.pc)
	o.shows(o.pc)
	o.shows(o.province, "spare unheard")

	updated := o.heard[o.main.ID]
	updated.Last.Version, updated.Last.Generation = "v3", fleet.Generation // The PC's version needn't be the same.
	o.heard[o.main.ID] = updated
	o.shows(o.pc, "spare unheard")
}

func TestAuditLogNamesAMachineThatHasSentNothing(t *testing.T) {
	o := newOffice(t)
	o.certified = o.certified[:3]
	o.pass(o.main, o.pc)
	log := audit.Log{Engine: o.main}
	for _, device := range []string{o.spare.ID.String(), o.pc.ID.String(), "no device"} {
		testkit.Check(t, log.Note(t.Context(), audit.Act{Kind: audit.CertifyMachine, By: "lan", About: "new", Device: device}))
	}
	o.Sync(o.main, o.province)
	o.shows(o.province)
	o.pass(o.main, o.pc)
	o.shows(o.province, "new unheard")
	testkit.Check(t, o.setInUse(o.main, false))
	o.Sync(o.main, o.province)
	o.shows(o.province, "new not in use")
}

func TestMarkReachesTheProvinceAndEnds(t *testing.T) {
	o := newOffice(t)
	saveOn(o.spare)
	o.Sync(o.spare, o.main)
	o.pass(o.main, o.pc)
	for _, step := range []struct {
		inUse bool
		want  string
	}{{false, "spare not in use"}, {true, "spare unheard"}, {false, "spare not in use"}} {
		testkit.Check(t, o.setInUse(o.main, step.inUse))
		o.Sync(o.main, o.province)
		o.shows(o.province, step.want)
	}
	o.spare.Clock.Shift(-365 * 24 * time.Hour) // The save counts, although it seems older than the mark.
	saveOn(o.spare)
	o.Sync(o.spare, o.province)
	for _, m := range testkit.Must(o.at(o.province).Machines()) {
		testkit.Equal(t, m.Name+" isn't in use", m.NotInUse, false)
	}
}

func TestMarkHidesNoMissingSaves(t *testing.T) {
	o := newOffice(t)
	o.pass(o.main, o.pc)
	testkit.Check(t, o.setInUse(o.main, false))
	o.heard[o.spare.ID] = fleet.Machine{Last: fleet.Heard{Number: 1, Beat: fleet.Beat{Saves: 3}}}
	o.shows(o.main, "spare unheard")
	testkit.Refused(t, "a machine with missing saves", o.setInUse(o.main, false), node.Conflict)
}

func TestMarkWaitsForTheSavesThatItCounts(t *testing.T) {
	o := newOffice(t)
	saveOn(o.spare)
	o.Sync(o.spare, o.main)
	testkit.Check(t, o.setInUse(o.main, false))
	marks := testkit.Must(o.at(o.main).marks())
	for saves, want := range []bool{false, true, false} {
		m := &Machine{Device: o.spare.ID, Scope: testkit.CommuneScope, saves: uint64(saves)}
		testkit.Equal(t, "the mark holds", marks.cover(m), want)
	}
}

func TestTakingAMarkBackWinsOverMarkingApart(t *testing.T) {
	for _, mainTakesBack := range []bool{true, false} {
		o := newOffice(t)
		o.pass(o.main, o.pc)
		testkit.Check(t, o.setInUse(o.main, mainTakesBack))
		o.Advance(time.Hour)
		testkit.Check(t, o.setInUse(o.pc, !mainTakesBack))
		o.Sync(o.main, o.pc)
		o.shows(o.main, "spare unheard")
		o.shows(o.pc, "spare unheard")
		testkit.Check(t, o.setInUse(o.pc, false))
		o.Sync(o.main, o.pc)
		o.shows(o.main, "spare not in use")
	}
}

func TestOnlyAnotherPCCanBeMarked(t *testing.T) {
	o := newOffice(t)
	for device, code := range map[string]node.Code{
		o.main.ID.String(): node.Conflict, o.pc.ID.String(): node.Conflict,
		o.province.ID.String(): node.NotFound, "ffff": node.NotFound,
	} {
		testkit.Refused(t, device, o.at(o.pc).SetInUse(t.Context(), "lan", device, false), code)
	}
}

func TestAMachineIsPutAwayOnlyOnceItsFilesHaveArrived(t *testing.T) {
	o := newOffice(t)
	o.awaited = map[crdt.Device]int{o.spare.ID: 1, o.pc.ID: 1}
	testkit.Refused(t, "the mark", o.setInUse(o.main, false), node.Conflict)
	testkit.Check(t, o.setInUse(o.main, true))
	delete(o.awaited, o.spare.ID)
	testkit.Check(t, o.setInUse(o.main, false))
	o.shows(o.main, "spare not in use")
}
