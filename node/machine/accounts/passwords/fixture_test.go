package passwords

import (
	"context"
	"crypto/rand"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

const (
	local                = "127.0.0.1"
	first, second, third = "mùa gặt ở bản Lĩnh", "suối Nậm Pồn cạn nước", "đèo Cò Chạy nhiều sương"
)

var (
	hoa   = auth.Officer{ID: "hoa", Name: "Lò Thị Hòa", Roles: []string{"quan-tri"}}
	lan   = auth.Officer{ID: "lan", Name: "Vừ Thị Lan", Roles: []string{"mot-cua"}}
	thang = auth.Officer{ID: "thang", Name: "Thắng", Roles: []string{"lanh-dao"}}
)

// office has real engines, accounts and key files, and no network: its machines sync when a test says so.
type office struct {
	t         *testing.T
	authority *testkit.Authority
	now       time.Time
	officers  []auth.Officer
	marked    map[crdt.Device]bool
	lost      map[crdt.Device]bool
}

type machine struct {
	*Service
	office   *office
	engine   *engine.Bare
	accounts *auth.Auth
	stored   []byte // the accounts
	dir      string
	ring     *keyring.Ring
	onTrial  bool
}

func (m *machine) LoadOfficers() ([]byte, error)   { return m.stored, nil }
func (m *machine) StoreOfficers(b []byte) error    { m.stored = b; return nil }
func (m *machine) SharedKeys() ([][32]byte, error) { return m.ring.SharedKeys(), nil }

func (m *machine) Share(holders []keyring.Holder, _ []string) (bool, error) {
	if m.onTrial {
		return false, nil
	}
	return true, m.ring.Share(holders, func(keyring.Slot) bool { return false })
}

// newOffice returns an office that shares its access, with its main machine and two PCs.
func newOffice(t *testing.T) (o *office, main, a, b *machine) {
	t.Parallel()
	o = &office{
		t: t, authority: testkit.NewAuthority(t), now: testkit.Start, officers: []auth.Officer{hoa, lan, thang},
		marked: map[crdt.Device]bool{}, lost: map[crdt.Device]bool{},
	}
	return o, o.add("main", identity.RoleBox), o.add("PC a", identity.RoleLaptop), o.add("PC b", identity.RoleLaptop)
}

func (o *office) add(name string, role identity.Role) *machine {
	self, now := o.authority.Certify(name, role, scope), func() time.Time { return o.now }
	self.Directory.ObeyBlocks(func(device crdt.Device) bool { return o.lost[device] })
	m := &machine{office: o, engine: testkit.EngineOf(o.t, self), dir: o.t.TempDir()}
	key := testkit.Must(keyring.KeySecret(keyring.KeyFile, testkit.Must(keyring.NewKeyText(rand.Reader))))
	m.ring = testkit.Must(keyring.Create(m.dir, key, "", rand.Reader))
	m.start(Config{
		Env: part.Env{
			Unfiltered: m.engine.Engine, Now: now, Rand: rand.Reader,
			Audit: func(context.Context, audit.Act) error { return nil },
		},
		Self: self, LoadedPack: testkit.Pack(o.t),
		Auth:     func() *auth.Auth { return m.accounts },
		KeyFile:  func() KeyFile { return m },
		Shares:   func() bool { return true },
		IsMarked: func(device crdt.Device) bool { return o.marked[device] },
		Notices: notices.New(notices.Config{
			Env: part.Env{Unfiltered: m.engine.Engine, Scope: scope, Now: now}, Store: m.engine.Store,
			IsLeader: func(officer string) bool { return officer == thang.ID },
		}),
	})
	return m
}

func (m *machine) start(cfg Config) {
	m.accounts = testkit.Must(auth.New(m, cfg.Now, rand.Reader))
	m.accounts.Enforce(auth.Policy{Idle: time.Hour})
	check(m.office.t, m.accounts.Follow(m.office.officers))
	m.Service = New(cfg)
	check(m.office.t, m.open())
}

func (m *machine) runLoops() {
	m.office.t.Helper()
	check(m.office.t, m.accounts.Follow(m.office.officers))
	check(m.office.t, m.Follow(m.office.t.Context()))
}

func (m *machine) push(to *machine) {
	held := testkit.Must(to.engine.Heads(scope))
	for log, head := range testkit.Must(m.engine.Heads(scope)) {
		for seq := held[log].Seq; seq < head.Seq; {
			segment := testkit.Must(m.engine.Segment(log, seq, head.Seq))
			check(m.office.t, to.engine.Ingest(m.office.t.Context(), []*wire.Segment{segment}))
			seq = segment.Last()
		}
	}
}

// meet lets machines sync, run their loops, and sync what those have written.
func meet(all ...*machine) {
	for range 3 {
		for _, m := range all {
			m.runLoops()
			for _, other := range all {
				m.push(other)
			}
		}
	}
}

func (m *machine) slipFor(o auth.Officer) string {
	return testkit.Must(m.NewSlips(m.office.t.Context(), hoa, []string{o.ID}))[0].Code
}

// signIn first lets the delay after earlier failures pass.
func (m *machine) signIn(source string, o auth.Officer, password string) (*auth.Session, error) {
	m.office.now = m.office.now.Add(time.Minute)
	session, _, err := m.accounts.SignInByPassword(m.office.t.Context(), source, o.Name, password)
	return session, err
}

// change signs an officer in with her slip or password, and sets a new one.
func (m *machine) change(o auth.Officer, old, next string) *auth.Session {
	m.office.t.Helper()
	session, err := m.signIn(local, o, old)
	check(m.office.t, err)
	check(m.office.t, m.accounts.SetPassword(m.office.t.Context(), session, next, old))
	return session
}

// setOwn gives an officer a password of this machine alone.
func (m *machine) setOwn(o auth.Officer, password string) error {
	session, _, err := m.accounts.SignInByCode(local, testkit.Must(m.accounts.NewCode(o.ID)))
	check(m.office.t, err)
	return m.accounts.SetPassword(m.office.t.Context(), session, password, "")
}

// What a password does at a machine.
const nothing, signsIn, unlocks, both = "nothing", "signs in", "unlocks", "signs in and unlocks"

func (m *machine) want(o auth.Officer, password, want string) {
	m.office.t.Helper()
	_, refusal := m.signIn(local, o, password)
	_, locked := keyring.ReadOnly(m.dir, keyring.TypedPassword(password).Of(o.ID))
	got := map[[2]bool]string{{}: nothing, {true, false}: signsIn, {false, true}: unlocks, {true, true}: both}
	equal(m.office.t, password+" at "+m.cfg.Self.Claims.Name, got[[2]bool{refusal == nil, locked == nil}], want)
}

func (m *machine) stateFor(o auth.Officer) SharedPasswordsState {
	return testkit.Must(m.state(m.office.t.Context(), route.Caller{Officer: o}, nil))
}

func (o *office) disable(officer auth.Officer) {
	o.officers = slices.DeleteFunc(o.officers, func(other auth.Officer) bool { return other.ID == officer.ID })
}
