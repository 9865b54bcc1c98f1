package provincejoin

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"log/slog"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/join"
	"github.com/vungxa/vungxa/sync/replica"
)

const (
	baoLam  = "01290" // a commune of Cao Bằng
	caoBang = "Tỉnh Cao Bằng"
)

// memoryItems keeps the items of an office or a province.
type memoryItems map[string][]byte

func (m memoryItems) Local(kind, name string) ([]byte, error)      { return m[kind+"/"+name], nil }
func (m memoryItems) StoreLocal(kind, name string, b []byte) error { return m.Put(kind+"/"+name, b) }
func (m memoryItems) Put(name string, b []byte) error              { m[name] = b; return nil }

func (m memoryItems) Each(f func(string, []byte) error) error {
	for name, b := range m {
		if err := f(name, b); err != nil {
			return err
		}
	}
	return nil
}

// testProvince applies a province's real rules, in memory. It claims the communes of Cao Bằng, whatever its name.
type testProvince struct {
	*invitations.Desk
	key ed25519.PrivateKey
}

func newProvince(name string) testProvince {
	key, keys := testkit.Must(identity.NewKey(rand.Reader)), testkit.Must(identity.NewKeys(rand.Reader))
	p, communes, _ := places.FindProvince("04")
	p.Name = name
	claims := identity.Claims{
		Issuer: name, Name: "Máy chủ tỉnh", ID: [16]byte{1}, Role: identity.RoleHub,
		Scopes: []crdt.Scope{"c/" + baoLam, "p/04"},
	}
	keys.Certify(&claims)
	return testProvince{key: key, Desk: &invitations.Desk{
		Practice: true,
		Province: p, Communes: communes, Root: identity.Public(key), Hub: [][]byte{testkit.Must(identity.Issue(key, claims))},
		Peers: func() []invitations.Peer {
			return []invitations.Peer{{Device: keys.Device().String(), Address: "127.0.0.1:8740"}}
		},
		Items: memoryItems{}, Believe: testkit.Must(identity.New(identity.Public(key))).Learn, Now: time.Now, Rand: rand.Reader,
	}}
}

func (p testProvince) unsealed() testProvince { testkit.Must(p.Open(p.key)); return p }

func (p testProvince) letter() string {
	return testkit.Must(p.Invite("Lò Thị Mẫu", []string{baoLam}, 30))[0].Typed("127.0.0.1")
}

// testOffice is a founded office whose requests go straight to a testProvince.
type testOffice struct {
	*Joiner
	province  testProvince
	failure   error // of the network
	requests  []time.Time
	connected []replica.Peer
}

func newOffice(t *testing.T, p testProvince) *testOffice {
	dir := filepath.Join(t.TempDir(), "office")
	testkit.Must(founding.Office(t.Context(), founding.Config{Dir: dir, Rand: rand.Reader},
		founding.OfficeRequest{Commune: baoLam, Officer: "Nông Thị Hoa", HTTP: "127.0.0.1:0", Practice: true}))
	self := testkit.SelfIn(dir)
	o := &testOffice{province: p}
	o.start(Config{
		Dir: dir, Self: self, Items: memoryItems{}, Trust: self.Directory.Learn,
		Connect: func(peer replica.Peer) error { o.connected = append(o.connected, peer); return nil },
		Zone:    time.UTC, Now: time.Now, Rand: rand.Reader,
	})
	return o
}

func (o *testOffice) start(cfg Config) {
	o.Joiner = New(cfg)
	o.exchange = func(_ context.Context, address string, _ join.Code, request []byte) ([]byte, error) {
		if strings.HasPrefix(address, "https://") { // This province has no reverse proxy.
			return nil, join.ErrUnreachable
		}
		if o.requests = append(o.requests, time.Now()); o.failure != nil {
			return nil, o.failure
		}
		answer, _, err := o.province.Answer(request)
		return answer, err
	}
}

// runLoopFor runs the loop for a length of virtual time.
func (o *testOffice) runLoopFor(t *testing.T, d time.Duration) {
	ctx, stop := context.WithTimeout(t.Context(), d)
	defer stop()
	runner := loop.Runner{Log: slog.New(slog.DiscardHandler), Now: time.Now}
	testkit.Check(t, runner.Run(ctx, o.Loop()))
}

func TestParseLetter(t *testing.T) {
	code := testkit.Must(join.NewCode(rand.Reader, join.Long, func([4]byte) bool { return false }))
	for typed, want := range map[string]string{
		"tinh.example/" + code:                     "tinh.example:8741",
		" https://tinh.example:9000/" + code + " ": "tinh.example:9000",
		"[::1]/" + strings.ToLower(code):           "[::1]:8741",
		code:                                       "",
		"/" + code:                                 "",
		"tinh.example/2222-2222":                   "",
	} {
		address, _, err := ParseLetter(typed)
		if address != want || (want == "") != (node.CodeOf(err) == node.Invalid) {
			t.Errorf("ParseLetter(%q) = %q, %v; want %q", typed, address, err, want)
		}
	}
}

func TestOfficeTrustsNothingUntilAPersonConfirmsTheName(t *testing.T) {
	o := newOffice(t, newProvince(caoBang).unsealed())
	state := testkit.Must(o.Join(t.Context(), o.province.letter()))
	if state.Offer != caoBang || state.Province != "" || o.connected != nil {
		t.Fatalf("before the confirmation: %+v, connected to %v", state, o.connected)
	}
	if _, err := o.EnterProvince("Tỉnh Lào Cai"); node.CodeOf(err) != node.Conflict {
		t.Errorf("confirming another name: %v", err)
	}
	state = testkit.Must(o.EnterProvince(caoBang))
	if state.Province != caoBang || state.SinceMS != nil || len(o.connected) != 1 {
		t.Errorf("after the confirmation: %+v, connected to %v", state, o.connected)
	}
	if self := testkit.SelfIn(o.cfg.Dir); ProvinceName(self) != caoBang || len(self.Config.Peers) != 1 {
		t.Errorf("the directory knows the province %q and the peers %v", ProvinceName(self), self.Config.Peers)
	}
}

func TestOfficeRefusesAProvinceThatIsNotItsOwn(t *testing.T) {
	o := newOffice(t, newProvince("Tỉnh Lào Cai").unsealed())
	_, err := o.Do(t.Context(), Request{Code: o.province.letter(), Yes: true})
	if state := testkit.Must(o.Joining()); node.CodeOf(err) != node.Forbidden || state.Province != "" || state.SinceMS != nil {
		t.Errorf("got %v, and then %+v", err, state)
	}
}

func TestOfficeRefusesASecondKeyWithItsProvincesName(t *testing.T) {
	o := newOffice(t, newProvince(caoBang).unsealed())
	testkit.Must(o.Do(t.Context(), Request{Code: o.province.letter(), Yes: true}))
	o.province = newProvince(caoBang).unsealed()
	_, err := o.Do(t.Context(), Request{Code: o.province.letter(), Yes: true})
	if node.CodeOf(err) != node.Conflict || len(o.connected) != 1 {
		t.Errorf("got %v, connected to %v", err, o.connected)
	}
}

func TestOnlyTheMachineWithTheOfficeKeyMayAsk(t *testing.T) {
	o := newOffice(t, newProvince(caoBang))
	o.cfg.Self.Keys.Office = nil
	if _, err := o.Join(t.Context(), o.province.letter()); node.CodeOf(err) != node.Forbidden || o.requests != nil {
		t.Errorf("got %v after %d requests", err, len(o.requests))
	}
}

func TestWaitingRequestIsRetriedWithBackoffAndSurvivesARestart(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newOffice(t, newProvince(caoBang))
		o.failure = join.ErrUnreachable
		testkit.Must(o.Do(t.Context(), Request{Code: o.province.letter(), Yes: true}))
		o.start(o.cfg)
		o.runLoopFor(t, 16*time.Minute)
		var waits []int
		for i := 1; i < len(o.requests); i++ {
			waits = append(waits, int(o.requests[i].Sub(o.requests[i-1]).Seconds()))
		}
		if want := []int{5, 10, 20, 40, 80, 160, 300, 300}; !slices.Equal(waits, want) {
			t.Errorf("waited %v seconds; want %v", waits, want)
		}

		o.failure, o.requests = nil, nil
		o.province.unsealed()
		o.runLoopFor(t, time.Hour)
		if state := testkit.Must(o.Joining()); state.Province != caoBang || len(o.requests) != 1 {
			t.Errorf("%+v after %d more requests; want to have joined after one", state, len(o.requests))
		}
	})
}

func TestNewCodeWakesAnIdleLoop(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newOffice(t, newProvince(caoBang))
		time.AfterFunc(time.Hour, func() { testkit.Must(o.Join(t.Context(), o.province.letter())) })
		o.runLoopFor(t, time.Hour+retryMin+time.Second)
		if len(o.requests) != 2 || o.requests[1].Sub(o.requests[0]) != retryMin {
			t.Errorf("requests at %v; want the person's and one retry", o.requests)
		}
	})
}

func TestLateRefusalIsKeptAndEndsTheRetriesUnlessItMayBeAWiFiPortal(t *testing.T) {
	for failure, wantRequests := range map[error]int{join.ErrUnknown: 2, join.ErrNotJoined: 3} {
		o := newOffice(t, newProvince(caoBang))
		testkit.Must(o.Join(t.Context(), o.province.letter())) // It waits for the province's key.
		o.failure = failure
		refusal := o.Retry(t.Context())
		why, _ := testkit.Must(o.Joining()).Why.Get()
		if refusal == nil || why.EN != node.Reason(refusal).EN {
			t.Errorf("%v: got %v, and the page says %q", failure, refusal, why.EN)
		}
		if err := o.Retry(t.Context()); len(o.requests) != wantRequests {
			t.Errorf("%v: %d requests (%v); want %d", failure, len(o.requests), err, wantRequests)
		}
	}
}

func TestOfficeJoinsByDriveWithoutTheNetwork(t *testing.T) {
	o, drive := newOffice(t, newProvince(caoBang)), t.TempDir()
	if _, err := o.JoinByStick(t.Context(), drive); node.CodeOf(err) != node.Conflict {
		t.Errorf("without a code: %v", err)
	}
	testkit.Must(o.Do(t.Context(), Request{Code: o.province.letter(), Stick: drive}))
	if communes := CommunesOn(drive, o.province.Desk); !slices.Equal(communes, []string{"Xã Bảo Lâm"}) {
		t.Errorf("the drive has requests of %v", communes)
	}
	for _, wantAnswers := range []int{0, 1} { // with the province's key sealed, and then unsealed
		var report Certifying
		err := AnswerRequests(t.TempDir(), o.province.Desk, []usbdrive.StickPlace{{Path: drive}}, &report)
		if err != nil || report.Answers != wantAnswers || len(RequestsOn(drive)) != 1-wantAnswers {
			t.Fatalf("%+v, %v; want %d answers in place of requests", report, err, wantAnswers)
		}
		o.province.unsealed()
	}
	state := testkit.Must(o.Do(t.Context(), Request{Stick: drive, Yes: true}))
	if state.Province != caoBang || o.requests != nil {
		t.Errorf("%+v after %d requests over the network", state, len(o.requests))
	}
}

func TestClockWarningAllowsForADrivesJourney(t *testing.T) {
	o := newOffice(t, newProvince(caoBang))
	for _, c := range []struct {
		ahead         time.Duration
		onDrive, warn bool
	}{
		{48 * time.Hour, false, true},
		{48 * time.Hour, true, false},
		{-48 * time.Hour, true, true},
		{time.Hour, false, false},
	} {
		testkit.Check(t, o.compareClocks(time.Now().Add(-c.ahead), c.onDrive))
		if _, warned := testkit.Must(o.Joining()).Clock.Get(); warned != c.warn {
			t.Errorf("%+v: warned is %v", c, warned)
		}
	}
}
