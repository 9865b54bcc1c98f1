package blocklist

import (
	"crypto/ed25519"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

var (
	admin = auth.Officer{ID: "lan", Name: "Lò Thị Mẫu"}
)

type machine struct {
	*List
	t            *testing.T
	id           crdt.Device
	disconnected []crdt.Device
}

func newMachine(t *testing.T, self *datadir.Self) *machine {
	e := testkit.EngineOf(t, self).Engine
	m := &machine{t: t, id: self.Claims.Device}
	var err error
	m.List, err = Open(Config{
		Env: part.Env{Unfiltered: e, Audit: (&audit.Log{Engine: e}).Note, Now: testkit.Now}, Self: self,
		Province:   func() string { return "" },
		Disconnect: func(c identity.Claims) { m.disconnected = append(m.disconnected, c.Device) },
	})
	testkit.Check(t, err)
	return m
}

// newOffice returns an office's key, the main machine that holds it, and two laptops.
func newOffice(t *testing.T) (key *testkit.Authority, main, other, lost *machine) {
	key = testkit.NewAuthority(t)
	add := func(name string) *machine {
		return newMachine(t, key.Certify(name, identity.RoleLaptop, testkit.CommuneScope))
	}
	main, other, lost = add("Main"), add("Other"), add("Lost")
	main.cfg.Self.Keys.Office = key.Key
	return key, main, other, lost
}

// pull gives a machine all entries of another, and lets it follow the blocks among them.
func (m *machine) pull(from *machine) {
	m.t.Helper()
	heads, err := from.cfg.Unfiltered.Heads(testkit.CommuneScope)
	testkit.Check(m.t, err)
	for log, head := range heads {
		segment, err := from.cfg.Unfiltered.Segment(log, 0, head.Seq)
		testkit.Check(m.t, err)
		testkit.Check(m.t, m.cfg.Unfiltered.Ingest(m.t.Context(), []*wire.Segment{segment}))
	}
	testkit.Check(m.t, m.Follow(m.t.Context()))
}

func (m *machine) block(other *machine) error {
	_, err := m.Block(m.t.Context(), admin, other.id.String(), "mất ở bến xe")
	return err
}

func TestBlockReachesTheOtherMachinesAndSurvivesARestart(t *testing.T) {
	_, main, other, lost := newOffice(t)
	testkit.Check(t, main.block(lost))
	other.pull(main)
	for _, m := range []*machine{main, other} {
		restarted, err := Open(m.cfg)
		testkit.Check(t, err)
		if !restarted.IsBlocked(lost.id) || restarted.IsBlocked(other.id) || len(m.disconnected) != 1 {
			t.Errorf("%s blocks %v, and has disconnected %v", m.cfg.Self.Claims.Name, *m.blocks.Load(), m.disconnected)
		}
	}
	events, err := (&audit.Log{Engine: other.cfg.Unfiltered}).List()
	if err != nil || len(events) != 1 || events[0].Kind != audit.Block || events[0].By != admin.Name {
		t.Errorf("the audit log has %+v, %v", events, err)
	}
}

func TestDeletingTheRecordLiftsNoBlock(t *testing.T) {
	key, main, _, lost := newOffice(t)
	testkit.Check(t, main.block(lost))
	lost.pull(main) // as if a machine with an older program had passed the record on
	var record crdt.RecordID
	testkit.Check(t, lost.cfg.Unfiltered.EachPlaced(Collection, func(p engine.Placed) error {
		record = p.ID
		return nil
	}))
	_, err := lost.cfg.Unfiltered.Save(t.Context(), engine.Save{
		Officer: "x", Class: crdt.ClassRecords, Keeper: Collection,
		Changes: []engine.Change{{Collection: Collection, Record: &record, Delete: true}},
	})
	testkit.Check(t, err)
	main.pull(lost)
	newcomer := newMachine(t, key.Certify("New", identity.RoleLaptop, testkit.CommuneScope))
	newcomer.pull(main)
	if !main.IsBlocked(lost.id) || !newcomer.IsBlocked(lost.id) {
		t.Errorf("blocked at the main machine: %v; at a new one: %v",
			main.IsBlocked(lost.id), newcomer.IsBlocked(lost.id))
	}
}

func TestLostLaptopCannotBlockTheOthers(t *testing.T) {
	_, main, other, lost := newOffice(t)
	if err := lost.block(main); node.CodeOf(err) != node.Conflict {
		t.Errorf("without the office's key: %v", err)
	}
	for _, key := range []ed25519.PrivateKey{lost.cfg.Self.Keys.Seal, testkit.NewAuthority(t).Key} {
		signed, err := identity.IssueBlock(key, identity.Block{Scope: testkit.CommuneScope, Device: main.id, AtMS: 1})
		testkit.Check(t, err)
		testkit.Check(t, lost.save(t.Context(), "x", signed))
	}
	if other.pull(lost); other.IsBlocked(main.id) {
		t.Error("a block that the office's key didn't sign is obeyed")
	}
}

func TestBlockRefusesWhatCannotBeBlocked(t *testing.T) {
	key, main, other, lost := newOffice(t)
	testkit.Check(t, main.block(lost))
	server := key.Certify("Server", identity.RoleHub, testkit.CommuneScope).Claims.Device
	neighbour := key.Certify("Neighbour", identity.RoleBox, "c/99999").Claims.Device
	for device, want := range map[string]node.Code{
		main.id.String(): node.Conflict, lost.id.String(): node.Conflict, server.String(): node.Conflict,
		neighbour.String(): node.Conflict, crdt.Device{1}.String(): node.NotFound, "x": node.NotFound,
	} {
		if _, err := main.Block(t.Context(), admin, device, "mất"); node.CodeOf(err) != want {
			t.Errorf("%s: got %v, want %s", device, err, want)
		}
	}
	if _, err := main.Block(t.Context(), admin, other.id.String(), " "); node.CodeOf(err) != node.Invalid {
		t.Errorf("without a reason: %v", err)
	}
	main.cfg.Province = func() string { return "Tỉnh Cao Bằng" }
	if err := main.block(other); node.CodeOf(err) != node.Conflict || len(*main.blocks.Load()) != 1 {
		t.Errorf("in a province: %v", err)
	}
}

// The province finds who blocked a machine, and why, by the device in the audit event.
func TestAuditEventHasTheDeviceInItsUsualSpelling(t *testing.T) {
	_, main, _, lost := newOffice(t)
	_, err := main.Block(t.Context(), admin, strings.ToUpper(lost.id.String()), "mất")
	testkit.Check(t, err)
	events, err := (&audit.Log{Engine: main.cfg.Unfiltered}).List()
	if err != nil || len(events) != 1 || events[0].Device != lost.id.String() {
		t.Errorf("got %+v, %v", events, err)
	}
}
