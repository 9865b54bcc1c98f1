package protection

import (
	"bytes"
	"crypto/ed25519"
	"crypto/rand"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

type memory struct{ stored []byte }

func (m *memory) LoadOfficers() ([]byte, error) { return m.stored, nil }
func (m *memory) StoreOfficers(b []byte) error  { m.stored = b; return nil }

// machine is a protected key file whose Keeper follows real accounts.
type machine struct {
	t        *testing.T
	dir      string
	sheet    string
	auth     *auth.Auth
	keeper   *Keeper
	province ed25519.PublicKey
}

var hoa, mai = auth.Officer{ID: "hoa", Name: "Nông Thị Hoa"}, auth.Officer{ID: "mai", Name: "Lò Thị Mai"}

func newMachine(t *testing.T) *machine {
	m := &machine{t: t, dir: t.TempDir(), sheet: testkit.Must(keyring.NewSheet(rand.Reader))}
	ring := testkit.Must(keyring.Create(m.dir, testkit.Must(keyring.SheetSecret(m.sheet)), "", rand.Reader))
	m.auth = testkit.Must(auth.New(&memory{}, testkit.Now, rand.Reader))
	m.keeper = NewKeeper(KeeperConfig{
		Dir: m.dir, Key: ring.Secret(), Stamps: m.auth.PasswordStamps, Rand: rand.Reader, Log: testkit.Log,
		Province: func() ed25519.PublicKey { return m.province },
	})
	m.auth.Observer = m.keeper
	m.auth.Enforce(auth.Policy{Idle: time.Hour})
	testkit.Check(t, m.auth.Follow([]auth.Officer{hoa, mai}))
	return m
}

func (m *machine) useCode(officer string) *auth.Session {
	session, _, err := m.auth.SignInByCode("test", testkit.Must(m.auth.NewCode(officer)))
	testkit.Check(m.t, err)
	return session
}

func (m *machine) wantUnlocks(want bool, r UnlockRequest) {
	m.t.Helper()
	if err := NewGate(m.dir, testkit.Now).Unlock(r); (err == nil) != want {
		m.t.Errorf("%+v: %v; want it to unlock: %v", r, err, want)
	}
}

// wantRemoval runs the pass that a lost password must have asked for.
func (m *machine) wantRemoval(lose func()) {
	m.t.Helper()
	select {
	case <-m.keeper.wake:
	default:
	}
	if lose(); len(m.keeper.wake) == 0 {
		m.t.Fatal("the loop wasn't woken")
	}
	testkit.Check(m.t, m.keeper.RemoveStale())
}

func TestSlotsFollowPasswords(t *testing.T) {
	m := newMachine(t)
	first, second, other := "mùa lúa chín vàng", "đồi chè xanh ngát", "suối trong đầu bản"
	session := m.useCode(hoa.ID)
	testkit.Check(t, m.auth.SetPassword(t.Context(), session, first, ""))
	m.wantUnlocks(true, UnlockRequest{Password: first})

	testkit.Check(t, m.auth.SetPassword(t.Context(), session, second, first))
	m.wantUnlocks(false, UnlockRequest{Password: first})
	testkit.Check(t, m.auth.SetPassword(t.Context(), m.useCode(mai.ID), other, ""))
	if file := testkit.Must(os.ReadFile(filepath.Join(m.dir, keyring.FileName))); bytes.Contains(file, []byte("officer hoa")) ||
		bytes.Contains(file, []byte(hoa.Name)) {
		t.Error("the key file names an officer")
	}

	m.wantRemoval(func() { testkit.Check(t, m.auth.Follow([]auth.Officer{hoa})) })
	m.wantUnlocks(false, UnlockRequest{Password: other})
	m.wantUnlocks(true, UnlockRequest{Password: second})

	m.wantRemoval(func() { m.useCode(hoa.ID) })
	m.wantUnlocks(false, UnlockRequest{Password: second})
	m.wantUnlocks(true, UnlockRequest{Code: m.sheet})
}

func TestOnlyAdministratorsUnlockAServer(t *testing.T) {
	m, pack, password := newMachine(t), testkit.Pack(t), "mùa lúa chín vàng"
	collided := true // That alone gives no slot.
	cfg := Config{
		Dir: m.dir, LoadedPack: pack,
		Auth:     func() *auth.Auth { return m.auth },
		Collided: func(string) bool { return collided },
	}
	m.keeper.cfg.Stamps = func() map[string]string { return cfg.unlockingStamps(identity.RoleHub) }
	become := func(role string) {
		testkit.Check(t, m.auth.Follow([]auth.Officer{{ID: hoa.ID, Name: hoa.Name, Roles: []string{role}}}))
	}
	become("tinh-xem")
	testkit.Check(t, m.auth.SetPassword(t.Context(), m.useCode(hoa.ID), password, ""))
	m.wantUnlocks(false, UnlockRequest{Password: password})

	become("tinh-quan-tri")
	_, _, err := m.auth.SignInByPassword(t.Context(), "test", hoa.ID, password)
	testkit.Check(t, err)
	m.wantUnlocks(true, UnlockRequest{Password: password})

	m.wantRemoval(func() { become("tinh-xem") })
	m.wantUnlocks(true, UnlockRequest{Password: password}) // Only the collision has taken her role.
	become("tinh-quan-tri")
	collided = false

	m.wantRemoval(func() { become("tinh-giam-sat") })
	m.wantUnlocks(false, UnlockRequest{Password: password})
}

func TestAnOfficerWhoSeesOnlyFiguresUnlocksNoMachine(t *testing.T) {
	m, password := newMachine(t), "mùa lúa chín vàng"
	cfg := Config{
		Dir: m.dir, LoadedPack: testkit.Pack(t),
		Auth:     func() *auth.Auth { return m.auth },
		Collided: func(string) bool { return false },
	}
	m.keeper.cfg.Stamps = func() map[string]string { return cfg.unlockingStamps(identity.RoleBox) }
	become := func(roles ...string) {
		testkit.Check(t, m.auth.Follow([]auth.Officer{{ID: hoa.ID, Name: hoa.Name, Roles: roles}}))
	}
	become("dang-mat-tran")
	testkit.Check(t, m.auth.SetPassword(t.Context(), m.useCode(hoa.ID), password, ""))
	m.wantUnlocks(false, UnlockRequest{Password: password})

	become("dang-mat-tran", "lanh-dao")
	_, _, err := m.auth.SignInByPassword(t.Context(), "test", hoa.ID, password)
	testkit.Check(t, err)
	m.wantUnlocks(true, UnlockRequest{Password: password})

	m.wantRemoval(func() { become("dang-mat-tran") })
	m.wantUnlocks(false, UnlockRequest{Password: password})
}

func TestAPasswordFromBeforeTheConversionGetsItsSlotAtSignIn(t *testing.T) {
	m, password := newMachine(t), "mùa lúa chín vàng"
	m.auth.Observer = nil
	testkit.Check(t, m.auth.SetPassword(t.Context(), m.useCode(hoa.ID), password, ""))
	m.auth.Observer = m.keeper
	if _, _, err := m.auth.SignInByPassword(t.Context(), "test", hoa.ID, "a wrong guess"); err == nil {
		t.Fatal("a wrong password signs in")
	}
	if slots := officerSlots(testkit.Must(keyring.Read(m.dir))); len(slots) > 0 {
		t.Fatal("a wrong password was given a slot")
	}
	_, _, err := m.auth.SignInByPassword(t.Context(), "test", hoa.ID, password)
	testkit.Check(t, err)
	m.wantUnlocks(true, UnlockRequest{Password: password})
}

func TestTheThirteenthOfficerWaitsForAFreeSlot(t *testing.T) {
	m, stamps := newMachine(t), map[string]string{}
	m.keeper.cfg.Stamps = func() map[string]string { return stamps }
	for i := range MaxOfficers + 1 {
		stamps[fmt.Sprint(i)] = fmt.Sprint(i)
		m.keeper.PasswordEntered(fmt.Sprint(i), fmt.Sprint("password ", i))
	}
	if slots := officerSlots(testkit.Must(keyring.Read(m.dir))); len(slots) != MaxOfficers || slots[MaxOfficers-1] != "11" {
		t.Fatalf("the slots are %v", slots)
	}
	delete(stamps, "0")
	m.keeper.PasswordEntered("12", "password 12")
	m.wantUnlocks(true, UnlockRequest{Password: "password 12"})
}

func TestTheProvincesAnswerIsSpentByRenewal(t *testing.T) {
	m := newMachine(t)
	testkit.Check(t, m.keeper.FollowProvince())
	if request := testkit.Must(keyring.EscrowRequest(m.dir)); request != "" {
		t.Fatal("an office without a province has a request")
	}
	public, private, _ := ed25519.GenerateKey(rand.Reader)
	m.province = public
	testkit.Check(t, m.keeper.FollowProvince())
	answer, _, err := keyring.AnswerEscrow(private, testkit.Must(keyring.EscrowRequest(m.dir)))
	testkit.Check(t, err)
	testkit.Check(t, m.keeper.escrow(public, false)) // as at the next start
	m.wantUnlocks(true, UnlockRequest{Code: answer})
	testkit.Check(t, m.keeper.escrow(public, true))
	m.wantUnlocks(false, UnlockRequest{Code: answer})
}

func TestTheGateSlowsGuessesButNotTheSheet(t *testing.T) {
	m, now := newMachine(t), testkit.Now()
	gate := NewGate(m.dir, func() time.Time { return now })
	guess := func(want node.Code) {
		t.Helper()
		if err := gate.Unlock(UnlockRequest{Password: "a guess"}); node.CodeOf(err) != want {
			t.Fatalf("%v; want %v", err, want)
		}
	}
	for range freeTries {
		guess(node.Unauthenticated)
	}
	guess(node.RateLimited)
	now = now.Add(pause)
	guess(node.Unauthenticated)
	guess(node.RateLimited)
	if len(gate.Opened()) > 0 {
		t.Fatal("a guess has opened the gate")
	}
	testkit.Check(t, gate.Unlock(UnlockRequest{Code: m.sheet}))
	testkit.Must(keyring.ReadOnly(m.dir, <-gate.Opened()...))
}

func TestASheetMustBeTypedBack(t *testing.T) {
	code, other := testkit.Must(keyring.NewSheet(rand.Reader)), testkit.Must(keyring.NewSheet(rand.Reader))
	for _, typed := range []string{"", other, code[1:]} {
		if _, err := SheetSecret(RecoverySheet{Code: code, Typed: typed}); node.CodeOf(err) != node.Invalid {
			t.Errorf("%q: %v", typed, err)
		}
	}
}
