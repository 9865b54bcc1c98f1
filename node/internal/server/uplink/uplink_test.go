package uplink

import (
	"context"
	"crypto/rand"
	"errors"
	"os"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/acts"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/home"
	"github.com/vungxa/vungxa/node/internal/feature/part/parttest"
	"github.com/vungxa/vungxa/node/internal/feature/payload"
	"github.com/vungxa/vungxa/node/internal/joining/provincejoin"
	"github.com/vungxa/vungxa/node/internal/machine/cmdguard"
	"github.com/vungxa/vungxa/node/internal/peers/checkpoints"
	"github.com/vungxa/vungxa/node/internal/personal/erasures"
	"github.com/vungxa/vungxa/node/internal/testkit"
	"github.com/vungxa/vungxa/node/members"
	"github.com/vungxa/vungxa/node/overview"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/places"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/store/keyring"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/join"
)

// scriptedNode has a real engine, and plays the centre's side of joining. `make centre` tests the real exchange.
type scriptedNode struct {
	engine     *engine.Engine
	state      payload.JoiningState
	connection Connection
	runs       int
	refusal    error // of every request to join
}

func (n *scriptedNode) Engine() *engine.Engine { return n.engine }
func (n *scriptedNode) Erasures() *erasures.Service {
	pack, _ := packs.Commune() // The engine was opened with it.
	return erasures.New(erasures.Config{Engine: n.Engine(), Pack: pack})
}

func (n *scriptedNode) Joiner() Joiner           { return n }
func (n *scriptedNode) Connection() Connection   { return n.connection }
func (n *scriptedNode) Changed() <-chan struct{} { return nil }
func (n *scriptedNode) Run(context.Context) error {
	n.runs++
	return errors.New("the store is damaged")
}
func (n *scriptedNode) Close() error                           { return nil }
func (n *scriptedNode) Joining() (payload.JoiningState, error) { return n.state, nil }
func (n *scriptedNode) StopJoining() error                     { n.state.SinceMS = nil; return nil }
func (n *scriptedNode) accept()                                { n.state = payload.JoiningState{Province: places.Country.Name} }

func (n *scriptedNode) Do(_ context.Context, r provincejoin.Request) (payload.JoiningState, error) {
	if r.Code != "" {
		n.state.SinceMS = new(int64)
	}
	return n.state, n.refusal
}

type fixture struct {
	*testing.T
	*Uplink
	inner   *scriptedNode
	other   string // the device of the province's second server
	reports map[string]*members.Report
}

func newFixture(t *testing.T) *fixture {
	authority := testkit.NewAuthority(t)
	self := authority.Certify("Server", identity.RoleHub, testkit.ProvinceScope)
	self.Config.Province = &home.Commune{Code: testkit.ProvinceCode, Name: "Tỉnh Cao Bằng"}
	other := authority.Certify("Second", identity.RoleHub, testkit.ProvinceScope).Claims.Device
	e := testkit.EngineOf(t, self)
	inner := testkit.EngineOf(t, authority.Certify("Uplink", identity.RoleBox, "c/"+testkit.ProvinceCode))
	f := &fixture{T: t, inner: &scriptedNode{engine: inner.Engine}, other: other.String()}
	f.Uplink = New(Config{
		Dir: t.TempDir(), Self: self, Engine: e.Engine, Audit: &acts.Log{Engine: e},
		Rand: rand.Reader, Now: testkit.Now,
		Pack:          func() *schema.Pack { return testkit.Pack(t) },
		Open:          func(string, keyring.Secret) (Node, error) { return f.inner, nil },
		Machines:      func() ([]overview.Machine, error) { return nil, nil },
		IsOtherMember: func(device crdt.Device) bool { return device == other },
		Reports:       func() map[string]*members.Report { return f.reports },
		DeviceName:    func(crdt.Device) string { return "Tỉnh ủy 2" },
	})
	return f
}

func (f *fixture) enterCode() {
	f.Helper()
	_, err := f.Join(f.Context(), "127.0.0.1/"+strings.Repeat("A", join.Long))
	testkit.Check(f.T, err)
}

// sends makes one pass of sending, and reports whether the node has the figures afterwards.
func (f *fixture) sends() bool {
	f.Helper()
	f.cfg.Engine.Figures().Wait()
	n := f.current.Load()
	testkit.Check(f.T, f.send(f.Context(), n))
	list, err := n.post.List()
	testkit.Check(f.T, err)
	return list.FiguresMS != 0
}

func (f *fixture) holds() bool {
	holder, err := f.Holder()
	testkit.Check(f.T, err)
	return holder == f.cfg.Self.Claims.Device.String()
}

func (f *fixture) moveTo(device string) {
	joined := acts.Act{Kind: acts.Join, About: places.Country.Name, Device: device}
	testkit.Check(f.T, f.cfg.Audit.Note(f.Context(), joined))
}

func TestOnlyAWellFormedCodeCreatesTheNode(t *testing.T) {
	f := newFixture(t)
	if state, err := f.Joining(); err != nil || !state.Can {
		t.Errorf("before any code: %+v, %v", state, err)
	}
	for _, r := range []provincejoin.Request{{Code: "mistyped"}, {Stick: t.TempDir()}} {
		if _, err := f.Do(t.Context(), r); err == nil {
			t.Errorf("%+v is accepted", r)
		}
	}
	if _, err := os.Stat(f.dir()); !errors.Is(err, os.ErrNotExist) {
		t.Fatalf("the node's directory exists: %v", err)
	}
	f.enterCode()
	if present, err := f.Present(); err != nil || !present || len(f.start) == 0 {
		t.Errorf("after a code, present is %v, %v, with %d signals to start", present, err, len(f.start))
	}
}

func TestNothingIsSentUntilTheCentreAcceptsTheCode(t *testing.T) {
	f := newFixture(t)
	f.enterCode()
	if _, err := f.SendToCentre(t.Context(), "Lan", payload.SendOrder{}); !errors.Is(err, errNotJoined) || f.sends() {
		t.Fatalf("while the code waits: %v", err)
	}
	f.inner.accept()
	first, second := f.sends(), f.sends() // The second pass must not record the joining again.
	if !first || !second || !f.holds() {
		t.Error("the server that has joined doesn't send")
	}
	if events, err := f.cfg.Audit.List(); err != nil || len(events) != 1 {
		t.Errorf("the audit log has %+v, %v", events, err)
	}
}

func TestSendCommandIsAuditedUnderItsOperator(t *testing.T) {
	f, pack := newFixture(t), testkit.Must(packs.Commune(fstest.MapFS{})) // With an overlay, it is not the shared one.
	petitions, _ := pack.Collection("petitions")
	petitions.CentreWhen = nil // A new petition can be sent at once.
	f.cfg.Pack = func() *schema.Pack { return pack }
	box := testkit.NewAuthority(t).Certify("Box", identity.RoleBox, testkit.ProvinceScope)
	testkit.Check(t, f.cfg.Engine.Ingest(t.Context(), testkit.Petition(t, box)))
	f.enterCode()
	f.inner.accept()
	f.sends()
	ctx := cmdguard.WithOperator(t.Context(), cmdguard.Operator{ID: "thu", Name: "Trần Văn Thử"})
	request := payload.SendOrder{Marks: []string{testkit.Must(f.ForCentre()).Waiting[0].Mark}}
	testkit.Must(parttest.RunWith[payload.SentUp](ctx, t, f.Part(), "centre-send", request))
	var actors []string
	for _, event := range testkit.Must(f.cfg.Audit.List()) {
		if event.Kind == acts.Export {
			actors = append(actors, event.By)
		}
	}
	testkit.Equal(t, "the actors", actors, []string{"Trần Văn Thử"})
}

func TestFormerHolderSendsOnlyAfterANewCodeIsAccepted(t *testing.T) {
	f := newFixture(t)
	f.enterCode()
	f.inner.accept()
	testkit.Check(t, f.recordHolder(t.Context(), f.inner))
	f.moveTo(f.other)
	if f.sends() {
		t.Fatal("two servers send")
	}
	f.enterCode()
	testkit.Check(t, f.StopJoining())
	if f.sends() || f.holds() {
		t.Fatal("an abandoned code has moved the uplink")
	}
	f.enterCode()
	f.inner.accept()
	if !f.sends() || !f.holds() {
		t.Error("an accepted code hasn't moved the uplink")
	}
}

func TestOutageIsReportedWhenTheHolderIsSilentOrHasLostItsNode(t *testing.T) {
	f := newFixture(t)
	for _, c := range []struct {
		holder  string
		reports map[string]*members.Report
		advice  string
		outage  bool
	}{
		{f.other, nil, "from the member Tỉnh ủy 2.", false},
		{f.other, map[string]*members.Report{f.other: {Envoy: true}}, "from the member Tỉnh ủy 2.", false},
		{f.other, map[string]*members.Report{}, "while Tỉnh ủy 2 doesn't answer", true},
		{f.other, map[string]*members.Report{f.other: {}}, "was lost", true},
		{crdt.Device{1}.String(), nil, "was lost", true},           // It is no longer a member.
		{f.cfg.Self.Claims.Device.String(), nil, "was lost", true}, // This server was restored from a backup.
	} {
		f.moveTo(c.holder)
		f.reports = c.reports
		outage, errOutage := f.Outage()
		_, err := f.ForCentre()
		if errOutage != nil || (outage != nil) != c.outage || err == nil || !strings.Contains(err.Error(), c.advice) {
			t.Errorf("%+v: the outage is %v, %v, and the list says %v", c, outage, errOutage, err)
		}
	}
}

func TestRejectedNodeIsReportedWithItsDirectory(t *testing.T) {
	f := newFixture(t)
	f.enterCode()
	f.inner.accept()
	for connection, rejected := range map[Connection]bool{
		{}: false, {Refused: true, Connected: true}: false, {Refused: true}: true, {Revoked: true}: true,
	} {
		f.inner.connection = connection
		_, err := f.Joining()
		if (err != nil) != rejected || rejected && !strings.Contains(node.Reason(err).VI, f.dir()) {
			t.Errorf("%+v: got %v", connection, err)
		}
	}
}

func TestRevokedNodeGetsTheAdviceForAProvinceAndNotThatForAnOffice(t *testing.T) {
	f := newFixture(t)
	f.enterCode()
	f.inner.accept()
	f.inner.refusal = checkpoints.ErrRevoked
	_, err := f.Joining()
	if err == nil || !strings.Contains(err.Error(), "join again") || strings.Contains(err.Error(), "vungxa rescue") {
		t.Errorf("got %v", err)
	}
}

func TestFailedNodeIsReportedAndNotRunAgain(t *testing.T) {
	f := newFixture(t)
	testkit.Check(t, f.runNode(t.Context()))
	f.enterCode()
	for range 2 {
		if err := f.runNode(t.Context()); err == nil || f.inner.runs != 1 {
			t.Errorf("got %v after %d runs", err, f.inner.runs)
		}
	}
}

func TestBusyProvinceSlowsDownAfterABurstAndRecovers(t *testing.T) {
	var p pacer
	now := testkit.Now()
	send := func() time.Duration {
		pause := p.pause(now)
		now = now.Add(pause)
		p.sent()
		return pause
	}
	for i := range sendBurst {
		if pause := send(); pause > sendDelay {
			t.Fatalf("sending %d of the burst waits %v", i, pause)
		}
	}
	began := now
	for range 100 {
		send()
	}
	if took := now.Sub(began); took < 97*sendEvery || took > 100*sendEvery {
		t.Errorf("100 more took %v", took)
	}
	if now = now.Add(time.Hour); send() != sendDelay {
		t.Error("a quiet hour doesn't end the slowdown")
	}
}
