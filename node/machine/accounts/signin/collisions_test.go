package signin

import (
	"crypto/rand"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/accounts/tokens"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

const (
	collided, administrator, clerk = "ha-thi-thuy", "Hà Thị Thủy", "Hà Thị Thúy"
	password                       = "mùa gặt ở bản Lĩnh"
)

// machine is one of an office's machines, which sync only when a test says so.
type machine struct {
	*Service
	t *testing.T
}

// newMachines returns a main machine and a PC that both know the administrator Lan. She has no password yet.
func newMachines(t *testing.T, protected bool) (main, pc machine) {
	authority, pack := testkit.NewAuthority(t), testkit.Pack(t)
	open := func(name string, role identity.Role, now time.Time) machine {
		self := authority.Certify(name, role, testkit.CommuneScope)
		self.Config.Protected = protected
		e := testkit.EngineOf(t, self)
		s := New(Config{
			Env: part.Env{
				Unfiltered: e.Engine,
				Pack:       func() *schema.Pack { return pack },
				Audit:      (&audit.Log{Engine: e}).Note,
				Now:        func() time.Time { return now },
				Rand:       rand.Reader,
			},
			Self:     self,
			OrLater:  func(write func() error) error { return write() },
			IsMarked: func(crdt.Device) bool { return false },
			Notices: notices.New(notices.Config{
				Env: part.Env{Unfiltered: e.Engine, Now: testkit.Now}, Store: e.Store,
				IsLeader: func(string) bool { return false },
			}),
		})
		testkit.Check(t, s.open())
		return machine{s, t}
	}
	main = open("main", identity.RoleBox, testkit.Start)
	pc = open("PC", identity.RoleLaptop, testkit.Start.AddDate(-1, 0, 0)) // Its clock is wrong.
	main.add("Lan", "quan-tri")
	meet(main, pc)
	return main, pc
}

func meet(a, b machine) {
	a.push(b)
	b.push(a)
}

func (m machine) push(other machine) {
	from, to := m.cfg.Unfiltered, other.cfg.Unfiltered
	held := testkit.Must(to.Heads(testkit.CommuneScope))
	for log, head := range testkit.Must(from.Heads(testkit.CommuneScope)) {
		for seq := held[log].Seq; seq < head.Seq; {
			segment := testkit.Must(from.Segment(log, seq, head.Seq))
			testkit.Check(m.t, to.Ingest(m.t.Context(), []*wire.Segment{segment}))
			seq = segment.Last()
		}
	}
	testkit.Check(m.t, other.Office.Follow())
}

func (m machine) add(name string, roles ...string) {
	testkit.Must(m.Office.Add(m.t.Context(), "Lan", officers.Officer{Name: name, Roles: roles}))
}

func (m machine) setPassword(handle string) *auth.Session {
	session, _, err := m.Auth.SignInByCode("127.0.0.1", testkit.Must(m.Auth.NewCode(handle)))
	testkit.Check(m.t, err)
	testkit.Check(m.t, m.Auth.SetPassword(m.t.Context(), session, password, ""))
	return session
}

// collide adds the administrator on one machine and the clerk on another, and returns their sessions.
func collide(a, b machine) (ofAdministrator, ofClerk *auth.Session) {
	a.add(administrator, "quan-tri", "mot-cua")
	b.add(clerk, "mot-cua")
	return a.setPassword(collided), b.setPassword(collided)
}

func (m machine) wantRoles(session *auth.Session, want string) {
	m.t.Helper()
	testkit.Equal(m.t, "the session lives", m.Auth.Live(session), true)
	testkit.Equal(m.t, "roles", strings.Join(m.Auth.Officer(session).Roles, " "), want)
}

func TestCollidedNameHasOnlyTheCommonRoles(t *testing.T) {
	for _, swap := range []bool{false, true} {
		a, b := newMachines(t, false)
		if swap {
			a, b = b, a
		}
		first, second := collide(a, b)
		meet(a, b)
		a.wantRoles(first, "mot-cua")
		b.wantRoles(second, "mot-cua")
		testkit.Equal(t, "collided", []bool{a.Collided(collided), a.Collided("lan")}, []bool{true, false})
	}
}

var lan = route.Caller{Officer: auth.Officer{ID: "lan", Name: "Lan", Roles: []string{"quan-tri"}}}

func (m machine) account(handle string) officers.Officer { return testkit.Must(m.Office.Find(handle)) }

func (m machine) disable(handle string) error {
	f := m.account(handle)
	f.Left = "2020-01-01"
	_, err := m.Office.ChangeAs(m.t.Context(), lan.Officer, f)
	return err
}

// decision returns the request that the page would send.
func (m machine) decision(separate bool) *settleInput {
	in := &settleInput{ID: collided, Body: CollisionDecision{Separate: separate}}
	for _, person := range testkit.Must(m.collisions(m.t.Context(), lan, nil)).Collisions[0].People {
		if in.Body.Seen = append(in.Body.Seen, person.Fingerprint); person.Name == administrator {
			in.Body.Self = person.Fingerprint
		}
	}
	return in
}

func (m machine) decide(separate bool) []string {
	return testkit.Must(m.settle(m.t.Context(), lan, m.decision(separate))).Officers
}

// staff describes who may sign in, apart from Lan.
func (m machine) staff() string {
	var all []string
	for _, o := range m.Auth.Officers() {
		if o.ID != "lan" {
			all = append(all, fmt.Sprint(o.Name, slices.Sorted(slices.Values(o.Roles)), o.PasswordSet))
		}
	}
	slices.Sort(all)
	return strings.Join(all, "; ")
}

const separated = clerk + "[mot-cua] false; " + administrator + "[mot-cua quan-tri] false"

func TestSeparationEndsAllCredentialsWhateverThePCDecided(t *testing.T) {
	for name, meanwhile := range map[string]func(machine){
		"nothing":    func(machine) {},
		"two people": func(pc machine) { pc.decide(true) },
		"one person": func(pc machine) { pc.decide(false) },
	} {
		t.Run(name, func(t *testing.T) {
			main, pc := newMachines(t, false)
			first, second := collide(main, pc)
			meet(main, pc)
			handles := main.decide(true)
			meanwhile(pc)
			meet(main, pc)
			for m, session := range map[machine]*auth.Session{main: first, pc: second} {
				testkit.Equal(t, "staff", m.staff(), separated)
				testkit.Equal(t, "former name", m.account(handles[1]).Former, []string{collided})
				testkit.Equal(t, "the session lives", m.Auth.Live(session), false)
				testkit.Equal(t, "the token ends", testkit.Must(m.MakerDisabled(tokens.Token{ByID: collided})), true)
				testkit.Refused(t, "changing the retired account", m.disable(collided), node.Conflict)
			}
		})
	}
}

func TestDisablingFollowsThePersonThroughASeparation(t *testing.T) {
	main, pc := newMachines(t, false)
	collide(main, pc)
	pc.push(main)
	main.decide(true)
	testkit.Check(t, pc.disable(collided))
	meet(main, pc)
	testkit.Equal(t, "staff", pc.staff(), administrator+"[mot-cua quan-tri] false")
}

func TestOnePersonAddedTwiceRaisesNoQuestion(t *testing.T) {
	main, pc := newMachines(t, false)
	main.add(clerk, "lanh-dao")
	pc.add(clerk, "lanh-dao")
	session := pc.setPassword(collided)
	meet(main, pc)
	pc.wantRoles(session, "lanh-dao")
	outdated := main.decision(true)
	change(t, main.Service, collided, clerk, "", "quan-tri")
	meet(main, pc)
	pc.wantRoles(session, "quan-tri")
	_, err := main.settle(t.Context(), lan, outdated)
	testkit.Refused(t, "a decision about other roles", err, node.Conflict)
	testkit.Equal(t, "accounts of namesakes after all", len(main.decide(true)), 2)
}

func TestMainMachineKeepsItsLastAdministrator(t *testing.T) {
	main, pc := newMachines(t, true)
	first, second := collide(main, pc)
	meet(main, pc)
	main.wantRoles(first, "mot-cua quan-tri")
	pc.wantRoles(second, "mot-cua")
	main.cfg.Previous = main.Auth
	testkit.Check(t, main.open())
	main.wantRoles(first, "mot-cua quan-tri")
	atConsole := testkit.Must(main.Office.Console(t.Context(), collided))
	testkit.Equal(t, "her roles in a recovery", atConsole.Roles, []string{"mot-cua", "quan-tri"})
	_, err := main.Office.NewCode(t.Context(), "Lan", collided, "")
	testkit.Refused(t, "a code that could reach the clerk", err, node.Conflict)
	_, err = pc.settle(t.Context(), lan, pc.decision(true))
	testkit.Refused(t, "separating her on a PC", err, node.Conflict)

	herself, nameless := route.Caller{Officer: main.Auth.Officer(first)}, main.decision(true)
	nameless.Body.Self = ""
	_, err = main.settle(t.Context(), herself, nameless)
	testkit.Refused(t, "not saying who she is", err, node.Invalid)
	code := testkit.Must(main.settle(t.Context(), herself, main.decision(true))).Code
	meet(main, pc)
	main.wantRoles(first, "")
	pc.wantRoles(second, "")
	testkit.Equal(t, "passwords that unlock the PC", len(pc.Auth.PasswordStamps()), 1)

	next, _, err := main.Auth.SignInByCode("127.0.0.1", code)
	testkit.Check(t, err)
	testkit.Equal(t, "her new account", next.Officer.Name, administrator)
	testkit.Equal(t, "whom her full name means", main.Auth.HandleOf(administrator), next.Officer.ID)
	testkit.Check(t, main.Auth.SetPassword(t.Context(), next, password, ""))
	testkit.Check(t, main.Office.Follow())
	testkit.Equal(t, "the old password", main.Auth.PasswordStamps()[collided], "")
}

func TestStoredCollisionNeverLeavesTheClerkAsLastAdministrator(t *testing.T) {
	main, pc := newMachines(t, false)
	_, ofClerk := collide(pc, main)
	pc.editAsLastRelease("Lan", "lan", map[string]any{"NgayThoi": "2020-01-01"})
	meet(main, pc)
	asLastRelease := []auth.Officer{{ID: collided, Name: administrator, Roles: []string{"quan-tri"}}}
	testkit.Check(t, main.Auth.Follow(asLastRelease))
	main.cfg.Previous = main.Auth
	testkit.Check(t, main.open())
	main.wantRoles(ofClerk, "mot-cua")
	onHerPC := testkit.Must(pc.Office.Console(t.Context(), ""))
	testkit.Equal(t, "the console of the administrator's PC", onHerPC.Roles, []string{"mot-cua", "quan-tri"})
	testkit.Equal(t, "the main console", testkit.Must(main.Office.Console(t.Context(), "")).Name, administrator)
	testkit.Equal(t, "staff", main.staff(), separated)
}

func TestCollisionWithSomebodyWhoLeftKeepsThePasswordAndNoRole(t *testing.T) {
	main, pc := newMachines(t, true)
	_, ofClerk := collide(main, pc)
	testkit.Check(t, main.disable(collided))
	meet(main, pc)
	pc.wantRoles(ofClerk, "")
	testkit.Equal(t, "staff where she was disabled", main.staff(), "")
	seen := testkit.Must(pc.collisions(t.Context(), route.Caller{Officer: pc.Auth.Officer(ofClerk)}, nil))
	testkit.Equal(t, "what she is told", seen.Collisions, []NameCollision{{collided, true, false, []CollidedOfficer{}}})
}
