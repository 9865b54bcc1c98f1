package uplink

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"errors"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/server/members"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/join"
)

// scriptedNode has real keys and a real engine, and plays the centre's side of joining. The system tests named
// TestUplink have the real exchange.
type scriptedNode struct {
	records    *testkit.Node
	self       *datadir.Self
	pack       *schema.Pack
	state      provincejoin.JoiningState
	connection Connection
	address    string // of the centre
	runs       int
	closed     bool
	refusal    error // of every request to join
}

func (n *scriptedNode) Engine() *engine.Engine                      { return n.records.Engine }
func (n *scriptedNode) OfficeKey() ed25519.PrivateKey               { return n.self.Keys.Office }
func (n *scriptedNode) Joiner() Joiner                              { return n }
func (n *scriptedNode) Connection() Connection                      { return n.connection }
func (n *scriptedNode) Changed() <-chan struct{}                    { return nil }
func (n *scriptedNode) Close() error                                { n.closed = true; return nil }
func (n *scriptedNode) Joining() (provincejoin.JoiningState, error) { return n.state, nil }
func (n *scriptedNode) StopJoining() error                          { n.state.SinceMS = nil; return nil }

func (n *scriptedNode) Erasures() *erasures.Service {
	return erasures.New(erasures.Config{Env: part.Env{Unfiltered: n.Engine(), Now: testkit.Now}, LoadedPack: n.pack})
}

func (n *scriptedNode) Run(context.Context) error {
	n.runs++
	return errors.New("the store is damaged")
}

func (n *scriptedNode) Do(_ context.Context, r provincejoin.Request) (provincejoin.JoiningState, error) {
	if r.Code != "" && n.refusal == nil {
		n.state.SinceMS = new(int64)
	}
	return n.state, n.refusal
}

func (n *scriptedNode) Credentials() (*provincejoin.Credentials, error) {
	return &provincejoin.Credentials{OfficeKey: n.OfficeKey(), Address: n.address}, nil
}

func (n *scriptedNode) Adopt(c *provincejoin.Credentials) error {
	n.state.Province, n.address = places.Country.Name, c.Address
	return nil
}

var online = Connection{Connected: true, CaughtUp: true}

func (n *scriptedNode) accept() {
	n.state, n.connection = provincejoin.JoiningState{Province: places.Country.Name}, online
}

// fixture is a province of two members, of which the first leads. One engine stands for what Raft keeps alike on both.
type fixture struct {
	*testing.T
	world                 *testkit.World
	centre                *testkit.Node
	records               *engine.Bare
	first, second, leader *member
	unknownKind           error // set while a member runs an earlier release
}

// member is one of the province's servers. It implements Members.
type member struct {
	*Uplink
	f       *fixture
	inner   *scriptedNode
	silent  bool
	lagging error
	passes  int // in which its registered sender has run
}

func newFixture(t *testing.T) *fixture {
	f := &fixture{T: t, world: testkit.NewWorld(t)}
	f.centre = f.world.Centre(testkit.ProvinceCode)
	authority := testkit.NewAuthority(t)
	first := authority.Certify("First", identity.RoleHub, testkit.ProvinceScope)
	f.records = testkit.EngineOf(t, first)
	pack := testkit.Must(packs.Commune(fstest.MapFS{})) // With an overlay, it is not the shared one.
	petitions, _ := pack.Collection("petitions")
	petitions.CentreWhen = nil // A new petition can be sent at once.
	f.first = f.newMember(first, pack)
	f.second = f.newMember(authority.Certify("Second", identity.RoleHub, testkit.ProvinceScope), pack)
	f.leader = f.first
	return f
}

func (f *fixture) newMember(self *datadir.Self, pack *schema.Pack) *member {
	self.Config.Province = &datadir.Commune{Code: testkit.ProvinceCode, Name: "Tỉnh Cao Bằng"}
	m := &member{f: f}
	m.Uplink = New(Config{
		Env: part.Env{
			Unfiltered: f.records.Engine, Rand: rand.Reader, Now: testkit.Now,
			Pack: func() *schema.Pack { return pack },
		},
		Dir: f.TempDir(), Self: self, AuditLog: &audit.Log{Engine: f.records}, Members: m,
		Machines:   func() ([]overview.Machine, error) { return nil, nil },
		DeviceName: func(crdt.Device) string { return "Tỉnh ủy 2" },
		Open: func(dir string, secret keyring.Secret) (Node, error) {
			own, err := datadir.ReadSelf(dir, testkit.Must(keyring.Open(dir, rand.Reader, secret)).Keys())
			m.inner = &scriptedNode{records: f.world.Box(testkit.ProvinceCode), self: own, pack: pack}
			return m.inner, err
		},
	})
	m.OnSend(func(context.Context, *engine.Engine) error { m.passes++; return nil })
	return m
}

// newJoinedFixture returns a province whose members both have an uplink that has caught up.
func newJoinedFixture(t *testing.T) *fixture {
	f := newFixture(t)
	f.first.join()
	f.second.settle()
	f.second.inner.connection = online
	f.second.settle()
	return f
}

func (f *fixture) addPetition() {
	box := testkit.NewAuthority(f.T).Certify("Box", identity.RoleBox, testkit.ProvinceScope)
	testkit.Check(f.T, f.records.Ingest(f.Context(), testkit.Petition(f.T, box)))
}

// syncUplinks gives the centre and both uplinks the same entries. The centre carries out the erasures among them.
func (f *fixture) syncUplinks() {
	for _, m := range []*member{f.first, f.second, f.first} {
		f.world.Sync(m.inner.records, f.centre)
		atCentre := erasures.New(erasures.Config{
			Env: part.Env{Unfiltered: f.centre.Engine, Now: testkit.Now}, LoadedPack: m.inner.pack,
			Silent: true,
		})
		testkit.Check(f.T, atCentre.Apply(f.Context()))
	}
}

func (m *member) other() *member {
	if m == m.f.first {
		return m.f.second
	}
	return m.f.first
}

func (m *member) Leads() bool                   { return m.f.leader == m }
func (m *member) CheckServing() error           { return m.lagging }
func (m *member) CatchUp(context.Context) error { return m.lagging }
func (m *member) CheckKnown(string) error       { return m.f.unknownKind }
func (m *member) Others() []members.Peer {
	return []members.Peer{{Claims: m.other().cfg.Self.Claims}}
}

func (m *member) Share(_ context.Context, kind, name string, value []byte) error {
	return m.f.records.StoreLocal(kind, name, value)
}

func (m *member) Swap(ctx context.Context, kind, name string, _, value []byte) error {
	return m.Share(ctx, kind, name, value)
}

func (m *member) Call(ctx context.Context, _ members.Peer, _ string, request []byte) ([]byte, error) {
	return m.other().Answer(ctx, request)
}

func (m *member) Reports() map[string]*members.Report {
	other := m.other()
	if other.silent {
		return map[string]*members.Report{}
	}
	report := &members.Report{Leads: other.Leads(), Serves: other.lagging == nil}
	other.AddToReport(report)
	return map[string]*members.Report{other.cfg.Self.Claims.Device.String(): report}
}

func (m *member) enterCode() {
	m.f.Helper()
	_, err := m.Join(m.f.Context(), "127.0.0.1/"+strings.Repeat("A", join.Long))
	testkit.Check(m.f.T, err)
}

func (m *member) join() {
	m.enterCode()
	m.inner.accept()
	m.settle()
}

func (m *member) settle() {
	m.f.Helper()
	testkit.Check(m.f.T, m.reconcile(m.f.Context()))
}

// sends makes one pass of both loops, and reports whether this member has sent in it.
func (m *member) sends() bool {
	m.f.Helper()
	m.settle()
	m.f.records.Figures().Wait()
	before := m.passes
	testkit.Check(m.f.T, m.send(m.f.Context()))
	return m.passes > before
}

func (f *fixture) wantSenders(when string, first, second bool) {
	f.Helper()
	testkit.Equal(f.T, "who sends "+when, []bool{f.first.sends(), f.second.sends()}, []bool{first, second})
}
