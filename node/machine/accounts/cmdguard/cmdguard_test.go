package cmdguard

import (
	"context"
	"crypto/rand"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/testkit"
)

const password, sheet = "con trâu đi trước", "the sheet's code"

type memory struct{ stored []byte }

func (m *memory) LoadOfficers() ([]byte, error) { return m.stored, nil }
func (m *memory) StoreOfficers(b []byte) error  { m.stored = b; return nil }

// machine is a protected machine whose administrator is Lan.
type machine struct {
	*Guard
	*testkit.World
	accounts *auth.Auth
	log      []string
}

func newMachine(t *testing.T) *machine {
	m := &machine{World: testkit.NewWorld(t)}
	m.accounts = testkit.Must(auth.New(&memory{}, m.Now, rand.Reader))
	testkit.Check(t, m.accounts.Follow([]auth.Officer{{ID: "lan", Name: "Lan", Roles: []string{"quan-tri"}}}))
	session, _, err := m.accounts.SignInByCode("here", testkit.Must(m.accounts.NewCode("lan")))
	testkit.Check(t, err)
	testkit.Check(t, m.accounts.SetPassword(t.Context(), session, password, ""))
	m.accounts.Enforce(auth.Policy{Idle: time.Minute})
	m.Guard = New(Config{
		Auth: func() *auth.Auth { return m.accounts }, Pack: testkit.Pack(t), Now: m.Now, Rand: rand.Reader,
		IsRecoveryCode: func(typed string) bool { return typed == sheet },
		Record: func(ctx context.Context, kind, job string) error {
			m.log = append(m.log, kind+" "+job+" by "+OperatorOf(ctx).Name)
			return nil
		},
		Notify: func(context.Context, notices.Notice) error { m.log = append(m.log, "notice"); return nil },
	})
	return m
}

func request(job, password string) Request {
	return Request{Job: job, Credentials: Credentials{Password: password}}
}

func TestAGrantEndsWhenItIsIdleOrItsAdministratorLosesTheRole(t *testing.T) {
	m := newMachine(t)
	grant := testkit.Must(m.issueGrant(t.Context(), request("import", password))).Grant
	for _, job := range []string{"code-lists", "import"} {
		m.Advance(grantIdle)
		if _, name, err := m.Authorize(t.Context(), job, grant); err != nil || name != "Lan" {
			t.Fatalf("%s runs as %q, %v", job, name, err)
		}
	}
	m.Advance(grantIdle + time.Second)
	_, _, err := m.Authorize(t.Context(), "import", grant)
	testkit.Refused(t, "an idle grant", err, node.Forbidden)

	grant = testkit.Must(m.issueGrant(t.Context(), request("import", password))).Grant
	testkit.Check(t, m.accounts.Follow([]auth.Officer{{ID: "lan", Name: "Lan", Roles: []string{"mot-cua"}}}))
	_, _, err = m.Authorize(t.Context(), "import", grant)
	testkit.Refused(t, "the grant of a former administrator", err, node.Forbidden)
}

func TestAJobIsGuardedUnlessItIsListedAsOpen(t *testing.T) {
	m := newMachine(t)
	_, _, err := m.Authorize(t.Context(), "a-job-of-a-later-release", "")
	testkit.Refused(t, "a new job", err, node.Forbidden)
	_, _, err = m.Authorize(t.Context(), "verify", "")
	testkit.Check(t, err)
}

func TestGuessingDoesNotLockOutTheRecoverySheet(t *testing.T) {
	m := newMachine(t)
	unlocked := request("dump", "a clerk's password")
	unlocked.Unlocked = true
	testkit.Equal(t, "after a clerk unlocked", testkit.Must(m.Admit(t.Context(), unlocked)).Needs, NeedsPassword)
	for _, want := range []node.Code{node.Forbidden, node.Forbidden, node.RateLimited} {
		_, err := m.Admit(t.Context(), request("dump", "a guess"))
		testkit.Refused(t, "a guess", err, want)
	}
	testkit.Must(m.Admit(t.Context(), request("dump", sheet)))
	testkit.Equal(t, "the log", m.log,
		[]string{"command-refused dump by ", "command-refused dump by ", "command dump by tờ khôi phục", "notice"})
}

func TestACodeFromTheMainMachineAdmitsOnlyARescueOrARepair(t *testing.T) {
	for _, job := range []string{"rescue", "repair", "signin", "token", "keys", "backup"} {
		m := newMachine(t)
		m.cfg.IsOfficeCode = func(typed string) bool { return typed == "the code" }
		_, err := m.Admit(t.Context(), request(job, "the code"))
		testkit.Equal(t, job+" is admitted", err == nil, job == "rescue" || job == "repair")
	}
}

func TestGrantOutlastsAReopeningForItsOwnCommand(t *testing.T) {
	m := newMachine(t)
	grant := testkit.Must(m.issueGrant(t.Context(), request("import", password))).Grant
	next := New(m.cfg)
	next.TakeGrants(m.Guard)
	_, name, err := next.Authorize(t.Context(), "import", grant)
	testkit.Check(t, err)
	testkit.Equal(t, "who runs it", name, "Lan")
	_, _, err = next.Authorize(t.Context(), "dump", grant)
	testkit.Refused(t, "another command", err, node.Forbidden)
}
