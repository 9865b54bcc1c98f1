package keyholders

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

const scope = crdt.Scope("c/01290")

// office has real engines. Hoa is its administrator.
type office struct {
	t          *testing.T
	authority  *testkit.Authority
	officers   []officers.Officer
	withShared []string
	lost       map[crdt.Device]bool
	machines   []*machine
}

type machine struct {
	*Service
	t         *testing.T
	passwords protection.Passwords
}

func newOffice(t *testing.T) (o *office, main *machine) {
	o = &office{t: t, authority: testkit.NewAuthority(t), lost: map[crdt.Device]bool{}, officers: []officers.Officer{
		{ID: "hoa", Roles: []string{"quan-tri"}}, {ID: "lan", Roles: []string{"mot-cua"}},
	}}
	main = o.add("main", identity.RoleBox)
	main.setPasswords("hoa")
	return o, main
}

func (o *office) add(name string, role identity.Role) *machine {
	self, m := o.authority.Certify(name, role, scope), &machine{t: o.t}
	self.Config.Protected = true
	self.Directory.ObeyBlocks(func(device crdt.Device) bool { return o.lost[device] })
	m.Service = New(Config{
		Env: part.Env{Unfiltered: testkit.EngineOf(o.t, self).Engine}, Self: self,
		LoadedPack: testkit.Pack(o.t),
		Officers:   func() ([]officers.Officer, error) { return o.officers, nil },
		Passwords:  func() (protection.Passwords, error) { return m.passwords, nil },
		HasShared:  func(officer string) bool { return slices.Contains(o.withShared, officer) },
	})
	o.machines = append(o.machines, m)
	return m
}

func (m *machine) setPasswords(of ...string) {
	m.passwords = protection.Passwords{Own: of, Unlocking: of}
}

func (o *office) sync() {
	for _, from := range o.machines {
		if from.cfg.Self.Config.Protected {
			testkit.Check(o.t, from.Report(o.t.Context()))
		}
		for _, to := range o.machines {
			held := testkit.Must(to.cfg.Unfiltered.Heads(scope))
			for log, head := range testkit.Must(from.cfg.Unfiltered.Heads(scope)) {
				if held[log].Seq < head.Seq {
					segment := testkit.Must(from.cfg.Unfiltered.Segment(log, held[log].Seq, head.Seq))
					testkit.Check(o.t, to.cfg.Unfiltered.Ingest(o.t.Context(), []*wire.Segment{segment}))
				}
			}
		}
	}
}

func (m *machine) wantItems(want string) {
	m.t.Helper()
	done := map[string]bool{}
	for _, item := range testkit.Must(m.Checklist(m.t.Context())) {
		done[item.ID] = item.Done
	}
	testkit.Equal(m.t, "the checklist of "+m.cfg.Self.Claims.Name, done, "map["+want+"]")
}

func TestTheChecklistWaitsForTwoPeopleWhoStay(t *testing.T) {
	o, main := newOffice(t)
	main.wantItems("two-holders:false")
	main.passwords.Own = []string{"hoa", "lan"} // Her password has no slot.
	main.wantItems("two-holders:false")
	main.setPasswords("hoa", "lan")
	main.wantItems("two-holders:true")
	o.officers[1].Left = "2099-01-01"
	main.wantItems("two-holders:false")
}

func TestAPCKnowsTheMainMachinesHoldersOnlyFromItsReport(t *testing.T) {
	o, main := newOffice(t)
	pc := o.add("PC", identity.RoleLaptop)
	main.setPasswords("hoa", "lan")
	pc.wantItems("second-machine:false two-holders:false")
	o.sync()
	pc.wantItems("second-machine:false two-holders:true")
	main.setPasswords()
	o.sync()
	pc.wantItems("second-machine:false two-holders:false")
}

func TestASecondMachineCountsOnceAnAdministratorsPasswordWorksThere(t *testing.T) {
	o, main := newOffice(t)
	pc := o.add("PC", identity.RoleLaptop)
	for _, c := range []struct {
		own, withShared   []string
		takesShared, done bool
	}{
		{own: []string{"lan"}},
		{own: []string{"hoa"}, done: true},
		{withShared: []string{"hoa"}}, // It is marked.
		{withShared: []string{"lan"}, takesShared: true},
		{withShared: []string{"hoa"}, takesShared: true, done: true},
	} {
		pc.passwords, o.withShared = protection.Passwords{Own: c.own, Shared: c.takesShared}, c.withShared
		o.sync()
		main.wantItems(fmt.Sprintf("second-machine:%t two-holders:false", c.done))
	}
	o.add("spare", identity.RoleLaptop).cfg.Self.Config.Protected = false
	o.lost[pc.cfg.Self.Claims.Device] = true
	o.sync()
	main.wantItems("second-machine:false two-holders:false")
}

func TestAnOfficeWhoseOnlyPCIsMarkedIsToldAStepThatWorks(t *testing.T) {
	o, main := newOffice(t)
	marked := o.add("marked", identity.RoleLaptop)
	marked.setPasswords("lan")
	o.sync()
	if item := testkit.Must(main.Checklist(t.Context()))[1]; !strings.Contains(item.Detail.EN, "marked one counts") {
		t.Errorf("got %+v; want the step for a marked PC", item)
	}
	marked.setPasswords("lan", "hoa")
	o.sync()
	main.wantItems("second-machine:true two-holders:false")
}

func TestEveryMachineKnowsWhoUnlocksTheOthers(t *testing.T) {
	o, main := newOffice(t)
	o.add("marked", identity.RoleLaptop).setPasswords("lan")
	o.add("ordinary", identity.RoleLaptop).passwords.Shared = true
	o.withShared = []string{"hoa", "lan"}
	o.sync()
	unlocking := map[string][]string{}
	for _, m := range testkit.Must(main.Machines()) {
		unlocking[m.Name] = m.Unlocking
	}
	testkit.Equal(t, "who unlocks", unlocking, "map[main:[hoa] marked:[lan] ordinary:[hoa lan]]")
}

func TestAnUnchangedReportIsNotSavedAgainAfterARestart(t *testing.T) {
	o, main := newOffice(t)
	o.sync()
	before := main.cfg.Unfiltered.Revision(collection)
	main.Service = New(main.cfg)
	o.sync()
	testkit.Equal(t, "the revision", main.cfg.Unfiltered.Revision(collection), before)
}
