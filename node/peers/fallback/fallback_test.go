package fallback

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/peers/connections"
	"github.com/vungxa/vungxa/node/peers/online"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/fleet"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
	"github.com/vungxa/vungxa/sync/replica"
)

var check, equal = testkit.Check, testkit.Equal

// office is a PC with a replica that doesn't run, so that a test says who is connected.
type office struct {
	*replica.Replica
	t                  *testing.T
	authority          *testkit.Authority
	server, main, self *datadir.Self
	engine             *engine.Bare
	publisher          *Publisher
	caller             *Caller

	published         []datadir.Peer // in the main machine's node.json
	connected         map[crdt.Device]bool
	elapsed           time.Duration
	now               time.Time
	lockedAt          string
	revoked, mainLost bool
	kicks, heartbeats int
}

func (o *office) Peers() []replica.State {
	all := o.Replica.Peers()
	for i := range all {
		all[i].Connected = o.connected[all[i].Device]
	}
	return all
}

func (o *office) Kick() { o.kicks++ }

// silent stands for the other asides of a session.
type silent struct{ replica.Asides }

func (silent) Talk(crdt.Device) replica.Talk { return silent{} }
func (silent) Next(bool) ([]byte, error)     { return nil, nil }
func (silent) Heard([]byte) error            { return nil }
func (silent) Close(bool)                    {}

func newOffice(t *testing.T) *office {
	a := testkit.NewAuthority(t)
	o := &office{
		t: t, authority: a, now: time.Date(2026, 11, 23, 12, 0, 0, 0, time.UTC), elapsed: 100 * time.Hour,
		server: a.Certify("server", identity.RoleHub, testkit.ProvinceScope, testkit.CommuneScope),
		main:   a.Certify("main", identity.RoleBox, testkit.CommuneScope),
		self:   a.Certify("pc", identity.RoleLaptop, testkit.CommuneScope),
	}
	o.engine = testkit.EngineOf(t, o.self)
	o.published = []datadir.Peer{
		{Device: o.self.Claims.Device.String(), Address: "pc:8790"},
		{Device: o.server.Claims.Device.String(), Address: "province:8740"},
	}
	o.publisher = &Publisher{
		Directory: o.main.Directory, Peers: func() ([]datadir.Peer, error) { return o.published, nil },
		Settings: connections.Settings{Items: testkit.EngineOf(t, o.main), Environment: http.ProxyURL(nil)},
		Revoked:  func() bool { return o.mainLost }, Speak: func() {},
		Link: func() *online.ProvinceLink { return &online.ProvinceLink{State: "down", SinceMS: 7} },
	}
	o.restart()
	return o
}

func (o *office) restart() {
	main := replica.Peer{Device: o.main.Claims.Device, PeerKey: o.main.Claims.PeerKey, Address: "main:8790"}
	o.Replica, o.connected = testkit.Replica(o.t, o.self, o.engine.Engine, main), map[crdt.Device]bool{}
	o.caller = NewCaller(Config{
		Self: o.self, Store: o.engine.Store, Engine: o.engine.Engine, Syncer: func() Syncer { return o },
		Revoked: func() bool { return o.revoked }, SendHeartbeat: func() { o.heartbeats++ },
		IsLocked: func(_ context.Context, address string, _ ed25519.PublicKey) bool { return address == o.lockedAt },
		Elapsed:  func() time.Duration { return o.elapsed }, Now: func() time.Time { return o.now }, Log: testkit.Log,
	})
	check(o.t, o.caller.open())
	o.pass(0)
}

func (o *office) pass(d time.Duration) {
	o.t.Helper()
	o.elapsed += d
	check(o.t, o.caller.look(o.t.Context()))
	check(o.t, o.caller.follow(o.t.Context()))
}

// word returns what the main machine says first in a session with a machine.
func (o *office) word(to *datadir.Self) []byte {
	check(o.t, o.publisher.publish(o.t.Context()))
	return testkit.Must(o.publisher.Asides(silent{}).Talk(to.Claims.Device).Next(false))
}

func (o *office) hear(from *datadir.Self, word []byte) {
	check(o.t, o.caller.Asides(silent{}).Talk(from.Claims.Device).Heard(word))
}

func (o *office) mainIsBack() {
	o.connected[o.main.Claims.Device] = true
	o.hear(o.main, o.word(o.self))
	o.pass(0)
}

func (o *office) mainGoes() {
	o.connected[o.main.Claims.Device] = false
	o.pass(0)
}

func (o *office) mainIsLongGone() {
	o.mainIsBack()
	o.mainGoes()
	o.pass(Delay)
}

// wantCalls checks where the PC calls servers, and what its page says. Both are empty while the main machine is there.
func (o *office) wantCalls(addresses, sending string) {
	o.t.Helper()
	var called []string
	for _, peer := range o.Peers() {
		if peer.Device != o.main.Claims.Device {
			called = append(called, peer.Address)
		}
	}
	says := ""
	if status := o.caller.Status(); status != nil {
		says = status.Sending
	}
	equal(o.t, "the calls and the page", []string{strings.Join(called, " "), says}, []string{addresses, sending})
}

func (o *office) save(class crdt.Class) {
	testkit.Must(o.engine.Save(o.t.Context(), engine.Save{Officer: "a", Class: class, Changes: []engine.Change{
		{Collection: "petitions", Values: map[string]any{"NoiDung": "Lũ quét"}},
	}}))
	o.pass(0)
}

func (o *office) confirm(by *datadir.Self) {
	receipt := &identity.Receipt{Signer: by.Claims.Device, Scope: testkit.CommuneScope}
	for log, head := range testkit.Must(o.engine.Heads(testkit.CommuneScope)) {
		receipt.Heads = append(receipt.Heads, identity.LogHead{Log: log, Head: head})
	}
	slices.SortFunc(receipt.Heads, func(a, b identity.LogHead) int { return a.Log.Compare(b.Log) })
	check(o.t, receipt.Sign(by.Sign))
	check(o.t, o.engine.StoreReceipt(receipt))
	o.pass(0)
}

func TestAPCCallsAfterFifteenMinutesAndUntilTheMainMachineIsBack(t *testing.T) {
	o := newOffice(t)
	o.mainIsBack()
	o.pass(8 * time.Hour)
	o.wantCalls("", "")
	o.elapsed += time.Hour // The loop sleeps while nothing changes.
	o.mainGoes()
	o.save(crdt.ClassRecords)
	o.pass(Delay - time.Second)
	o.wantCalls("", SendingWaiting)
	o.pass(time.Second)
	o.wantCalls("province:8740", SendingCalling)
	o.connected[o.server.Claims.Device] = true
	o.pass(0)
	o.wantCalls("province:8740", SendingDirect)
	o.mainIsBack()
	o.wantCalls("", "")
	equal(t, "the inherited settings", o.caller.Inherited() == nil, true)
	o.mainGoes()
	o.wantCalls("", SendingWaiting)
}

func TestAPCThatStartsAloneCountsElapsedTimeAndNotItsClock(t *testing.T) {
	o := newOffice(t)
	o.mainIsBack()
	o.restart()
	o.now = o.now.AddDate(1, 0, 0)
	o.pass(time.Minute)
	o.wantCalls("", SendingWaiting)
	o.now = o.now.AddDate(-18, 0, 0)
	o.pass(Delay - time.Minute)
	o.wantCalls("province:8740", SendingCalling)
}

func TestADisasterReportDoesNotWait(t *testing.T) {
	o := newOffice(t)
	o.mainIsBack()
	o.mainGoes()
	o.pass(time.Minute)
	o.save(crdt.ClassUrgent)
	o.wantCalls("province:8740", SendingCalling)
	o.confirm(o.server)
	o.wantCalls("province:8740", SendingCalling) // The province's acknowledgement is still to come.
	kicks := o.kicks
	o.save(crdt.ClassUrgent)
	o.pass(time.Second)
	equal(t, "calls out of turn for the second report", o.kicks-kicks, 1)

	o.restart()
	o.wantCalls("", SendingWaiting) // The main machine gets a moment to answer.
	o.pass(grace)
	o.wantCalls("province:8740", SendingCalling)
	o.confirm(o.server)
	o.restart()
	o.pass(time.Minute)
	o.wantCalls("", SendingWaiting)
}

func TestADisasterReportBypassesOnlyAMainMachineThatDoesNotConfirmIt(t *testing.T) {
	o := newOffice(t)
	o.mainIsBack()
	o.pass(time.Hour)
	o.save(crdt.ClassUrgent)
	o.wantCalls("", "")
	o.confirm(o.main)
	o.pass(time.Hour)
	o.wantCalls("", "")

	o.save(crdt.ClassUrgent) // The main machine has lost its power, and the connection doesn't show that yet.
	o.pass(grace)
	o.wantCalls("province:8740", SendingCalling)
	o.confirm(o.main)
	o.wantCalls("", "")
}

func TestAPCKeepsToTheMainMachinesWaysAndTerms(t *testing.T) {
	o := newOffice(t)
	o.published[1].Thin = "province:8750"
	o.published[1].Terms = &datadir.Terms{Hours: []string{"22:00-05:30"}, KiB: 64, RestMinutes: 30}
	o.mainIsLongGone()
	o.wantCalls("province:8740", SendingClosed)
	equal(t, "the terms", o.Peers()[1].Terms, replica.Terms{
		Hours:  []replica.Hours{{From: 22 * time.Hour, To: 330 * time.Minute}},
		Budget: reconcile.Allowance{Bytes: 64 << 10, Hard: 128 << 10}, Rest: 30 * time.Minute, RecordsOnly: true,
	})
	equal(t, "the thin link", o.caller.Calling()[0].Thin, "province:8750")
	o.now = o.now.Add(11 * time.Hour)
	o.pass(0)
	equal(t, "the page", *o.caller.Status(),
		MainMachine{Sending: SendingCalling, RecordsOnly: true, Hours: []string{"22:00-05:30"}})

	o.published[1].Address, o.published[1].Terms = "", nil
	o.mainIsLongGone()
	o.wantCalls("thin/province:8750", SendingCalling)
	equal(t, "the terms after a change", o.Peers()[1].Terms, replica.Terms{})
}

func TestAPublicationHasTheProxyWithoutItsUserAndPassword(t *testing.T) {
	for typed, want := range map[string]string{
		"http://hoa:secret@proxy:3128": "proxy:3128", "http://hoa:secret@127.0.0.1:3128": "",
	} {
		for _, fromEnvironment := range []bool{false, true} {
			o, proxy := newOffice(t), testkit.Must(url.Parse(typed))
			check(t, o.publisher.Settings.SetAddress("https://province"))
			if fromEnvironment {
				o.publisher.Settings.Environment = http.ProxyURL(proxy)
			} else {
				check(t, o.publisher.Settings.SetProxy(proxy))
			}
			if word := o.word(o.self); bytes.Contains(word, []byte("secret")) || bytes.Contains(word, []byte("hoa")) {
				t.Errorf("the publication is %q", word)
			}
			o.mainIsLongGone()
			equal(t, "the settings", *o.caller.Inherited(), connections.Inherited{Address: "https://province", Proxy: want})
		}
	}
}

func TestSomePCsCallNobody(t *testing.T) {
	for name, c := range map[string]struct {
		prepare func(*office)
		sending string
	}{
		"the main machine runs an earlier release": {func(*office) {}, SendingNone},
		"the office has no province": {func(o *office) {
			o.published = o.published[:1]
			o.mainIsBack()
		}, SendingNone},
		"the server's certificate is unknown": {func(o *office) {
			stranger := datadir.Peer{Device: crdt.Device{9}.String(), Address: "stranger:8740"}
			o.hear(o.main, testkit.Must(publication{Servers: []datadir.Peer{stranger}}.encode()))
		}, SendingNone},
		"another PC has published": {func(o *office) {
			o.hear(o.authority.Certify("other", identity.RoleLaptop, testkit.CommuneScope), o.word(o.self))
		}, SendingNone},
		"the PC is revoked": {func(o *office) { o.mainIsBack(); o.revoked = true }, SendingNone},
		"the PC has a server of its own": {func(o *office) {
			o.self.Config.Peers = []datadir.Peer{{Device: o.server.Claims.Device.String(), Address: "own:8740"}}
			o.restart()
			o.mainIsBack()
		}, SendingCalling},
		"the demo has disconnected it": {func(o *office) {
			o.mainIsBack()
			check(o.t, o.SetCut(o.main.Claims.Device, true))
		}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			o := newOffice(t)
			c.prepare(o)
			o.mainGoes()
			o.pass(Delay)
			o.wantCalls("", c.sending)
		})
	}
}

func TestARevokedMainMachineCountsAsAway(t *testing.T) {
	o := newOffice(t)
	o.mainLost = true
	o.mainIsBack()
	o.pass(Delay)
	o.wantCalls("province:8740", SendingCalling)

	o = newOffice(t)
	o.mainIsBack()
	o.self.Directory.ObeyBlocks(func(d crdt.Device) bool { return d == o.main.Claims.Device })
	check(t, o.SetCut(o.main.Claims.Device, true))
	o.mainGoes()
	o.pass(Delay)
	o.wantCalls("province:8740", SendingCalling)
}

func TestALockShowsAtOnceAndIsReportedWhenTheCallsAreDue(t *testing.T) {
	o := newOffice(t)
	want := func(shown, reported bool, heartbeats int) {
		t.Helper()
		status := o.caller.Status()
		equal(t, "shown, reported, heartbeats",
			[]any{status != nil && status.Locked, o.caller.ReportsLocked(), o.heartbeats},
			[]any{shown, reported, heartbeats})
	}
	o.mainIsBack()
	o.lockedAt = "main:8790"
	o.mainGoes()
	want(true, false, 0)
	o.pass(Delay)
	want(true, true, 1)
	o.lockedAt = "new-address:8790"
	o.pass(0)
	want(false, false, 2)
	o.caller.Found(o.main.Claims.PeerKey, "new-address:8790")
	o.pass(0)
	want(true, true, 3)
	o.mainIsBack()
	want(false, false, 4)
}

func TestOnlyPCsGetThePublicationAndEarlierReleasesIgnoreIt(t *testing.T) {
	o := newOffice(t)
	equal(t, "bytes for the province", len(o.word(o.server)), 0)
	talk := o.publisher.Asides(silent{}).Talk(o.self.Claims.Device)
	first := testkit.Must(talk.Next(false))
	check(t, o.publisher.publish(t.Context()))
	equal(t, "bytes while nothing has changed", len(testkit.Must(talk.Next(false))), 0)
	for range 20 {
		o.published = append(o.published, o.published[1])
	}
	check(t, o.publisher.publish(t.Context()))
	for _, word := range [][]byte{first, testkit.Must(talk.Next(false))} {
		said, err := fleet.Read(word, o.main.Claims.Device, o.self.Claims.Device)
		if p, ok := decode(word); said != nil || err != nil || !ok || len(p.Servers) == 0 {
			t.Errorf("%q reads as %v, %v", word, said, err)
		}
	}
}

func TestAMalformedPublicationLeavesTheLastOne(t *testing.T) {
	o := newOffice(t)
	o.mainIsBack()
	server := o.server.Claims.Device.String()
	for _, bad := range []publication{
		{Servers: []datadir.Peer{{Device: "x", Address: "a:1"}}},
		{Servers: []datadir.Peer{{Device: server, Address: "no port"}}},
		{Servers: []datadir.Peer{{Device: server, Thin: "https://a:443"}}},
		{Servers: []datadir.Peer{{Device: server, Address: "a:1", Terms: &datadir.Terms{Hours: []string{"night"}}}}},
		{Proxy: "hoa:secret@proxy:3128"},
	} {
		o.hear(o.main, testkit.Must(bad.encode()))
	}
	o.hear(o.main, []byte{0x82, 0x18, wordServers, 0x41, '{'})
	o.mainGoes()
	o.pass(Delay)
	o.wantCalls("province:8740", SendingCalling)
}

func TestAMainMachinesAllowanceMakesItsPCsLeaveFilesToIt(t *testing.T) {
	o := newOffice(t)
	o.published[1].Terms = &datadir.Terms{Hours: []string{"22:00-05:30"}}
	for _, allowance := range []int{500, 0} {
		o.publisher.AllowanceMB = func() int { return allowance }
		testkit.Check(t, o.publisher.publish(t.Context()))
		published, _ := decode(*o.publisher.word.Load())
		terms := o.caller.peerOf(published.Servers[0]).Terms
		testkit.Equal(t, "only records go", terms.RecordsOnly, allowance > 0)
		testkit.Equal(t, "its periods", len(terms.Hours), 1)
	}
}

func TestAPCHearsWhetherItsMainMachineIsOnlineAndForgetsItAtARestart(t *testing.T) {
	o := newOffice(t)
	o.mainIsBack()
	testkit.Equal(t, "the main machine's link", *o.caller.MainsLink(), online.ProvinceLink{State: "down", SinceMS: 7})
	o.restart()
	testkit.Equal(t, "after a restart", o.caller.MainsLink(), nil)
}
