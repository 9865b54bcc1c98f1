package uplink

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/part/parttest"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/node/peers/checkpointsync"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/views/figures"
	"github.com/vungxa/vungxa/node/server/centre"
	"github.com/vungxa/vungxa/node/server/members"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestOnlyAWellFormedCodeCreatesTheNode(t *testing.T) {
	f := newFixture(t).first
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
	if present, err := f.present(); err != nil || !present || len(f.start) == 0 {
		t.Errorf("after a code, present is %v, %v, with %d signals to start", present, err, len(f.start))
	}
}

func TestNothingIsSentOrSharedUntilTheCentreAcceptsTheCode(t *testing.T) {
	f := newFixture(t)
	f.first.enterCode()
	f.wantSenders("while the code waits", false, false)
	_, err := f.first.SendToCentre(t.Context(), "Lan", SendOrder{})
	if !errors.Is(err, errNotJoined) || f.second.Records() != nil {
		t.Fatalf("while the code waits: %v", err)
	}
	f.first.inner.accept()
	for range 2 { // The second pass must not record the joining again.
		f.wantSenders("after joining", true, false)
	}
	testkit.Equal(t, "the audit events", len(testkit.Must(f.first.cfg.AuditLog.List())), 1)
}

func TestMembersShareTheOfficeKeyAndNoDeviceKey(t *testing.T) {
	f := newJoinedFixture(t)
	a, b := f.first.inner.self, f.second.inner.self
	if !a.Keys.Office.Equal(b.Keys.Office) || a.Keys.Seal.Equal(b.Keys.Seal) || a.Keys.Peer.Equal(b.Keys.Peer) {
		t.Error("the uplinks must have the same office key, and device keys of their own")
	}
	testkit.Equal(t, "the second uplink's name", b.Claims.Name, "Second")
}

func TestOnlyTheLeaderSendsAndOnlyAfterCatchingUp(t *testing.T) {
	f := newJoinedFixture(t)
	f.wantSenders("at first", true, false)
	f.leader, f.second.inner.connection = f.second, Connection{Connected: true}
	if f.second.sends() {
		t.Error("the new leader sends before its uplink has caught up")
	}
	f.second.inner.connection = online
	f.second.settle()
	f.wantSenders("afterwards", false, true)
	f.first.lagging, f.second.lagging = members.ErrNotServing, members.ErrNotServing
	f.wantSenders("without a majority", false, false)
}

func TestMemberStandsInForALeaderThatDoesNotReachTheCentre(t *testing.T) {
	f := newFixture(t)
	f.second.join()
	f.first.settle()
	f.first.inner.connection = Connection{Refused: true}
	f.wantSenders("while the leader is refused", false, true)
	if outage := testkit.Must(f.first.Outage()); outage != nil {
		t.Errorf("an outage is reported: %s", outage.EN)
	}
	f.first.inner.connection = online
	f.wantSenders("once it is admitted", true, false)
	f.first.inner.connection = Connection{}
	f.wantSenders("while its route is down", false, true)
}

func TestDisconnectedUplinkLearnsTheCentresAddressFromTheSender(t *testing.T) {
	f := newJoinedFixture(t)
	f.first.inner.address, f.second.inner.connection = "moved.example.org", Connection{}
	f.wantSenders("after the move", true, false)
	testkit.Equal(t, "the address", f.second.inner.address, "moved.example.org")
}

func TestApprovalAtAFollowerIsSentByTheLeaderAndAuditedUnderItsOperator(t *testing.T) {
	f := newJoinedFixture(t)
	f.addPetition()
	ctx := cmdguard.WithOperator(t.Context(), cmdguard.Operator{ID: "thu", Name: "Trần Văn Thử"})
	request := SendOrder{Marks: []string{testkit.Must(f.second.ForCentre()).Waiting[0].Mark}}
	for _, m := range []*member{f.second, f.first} { // Two administrators have the same list open.
		testkit.Must(parttest.RunWith[SentUp](ctx, t, m.Part(), "centre-send", request))
	}
	copies := []int{len(f.first.inner.records.All(centre.Records)), len(f.second.inner.records.All(centre.Records))}
	testkit.Equal(t, "the copies in each uplink", copies, []int{1, 0})
	var actors []string
	for _, event := range testkit.Must(f.first.cfg.AuditLog.List()) {
		if event.Kind == audit.Export {
			actors = append(actors, event.By)
		}
	}
	testkit.Equal(t, "the actors", actors, []string{"Trần Văn Thử"})

	f.first.inner.connection = Connection{Revoked: true}
	_, err := f.second.ForCentre()
	testkit.Equal(t, "the leader's refusal", node.Reason(err), errRevoked.Message)
}

func TestTwoSendersAroundAnElectionEndWithTheRightValuesAndNoQuestion(t *testing.T) {
	f := newJoinedFixture(t)
	f.addPetition()
	approval := SendOrder{Marks: []string{testkit.Must(f.first.ForCentre()).Waiting[0].Mark}}
	leadAndSend := func(m *member) {
		f.leader = m
		testkit.Must(m.SendToCentre(t.Context(), "Lan", approval))
		m.sends()
	}
	sums := func(n *testkit.Node) (days []string) {
		for _, day := range n.All(figures.Sums) {
			days = append(days, fmt.Sprint(day.Values))
		}
		return days
	}
	f.world.Advance(time.Minute) // The former leader's clock is ahead, so its outdated sums win the merge.
	leadAndSend(f.first)
	f.world.Advance(-time.Minute)
	f.addPetition()
	leadAndSend(f.second)
	outdated, want := sums(f.first.inner.records), sums(f.second.inner.records)
	f.syncUplinks()
	if slices.Equal(outdated, want) || !slices.Equal(sums(f.centre), outdated) {
		t.Fatalf("the writes haven't collided: %v, %v, %v", outdated, want, sums(f.centre))
	}

	testkit.Check(t, f.first.current.Load().post.Withdraw(t.Context())) // Both remove the surplus copy at once.
	f.wantSenders("after the election", false, true)
	f.syncUplinks()
	testkit.Equal(t, "the sums", sums(f.centre), want)
	testkit.Equal(t, "the copies", len(f.centre.All(centre.Records)), 1)
	for _, name := range []string{figures.Sums, "province_covers"} {
		for _, record := range f.centre.All(name) {
			view := testkit.Must(f.centre.Get(t.Context(), name, record.ID))
			testkit.Equal(t, "the conflicts in "+name, len(view.Conflicts), 0)
		}
	}
	for _, kind := range []engine.InboxKind{engine.InboxEdited, engine.InboxLate} {
		if items, _, err := f.centre.Inbox(t.Context(), kind, "", 10); err != nil || len(items) > 0 {
			t.Errorf("the centre's inbox has %+v, %v", items, err)
		}
	}
}

func TestSoleUplinkKeepsSendingBesideAnEarlierReleaseAndThenMigrates(t *testing.T) {
	f := newFixture(t)
	f.unknownKind = errors.New("a member runs an earlier release")
	f.first.join()
	f.second.join() // The later invitation supersedes the first member's uplink.
	superseded, sole := f.first.inner, f.second.inner
	f.wantSenders("before the migration", false, true)
	if _, err := f.first.ForCentre(); err == nil || !strings.Contains(err.Error(), "Only Tỉnh ủy 2 has an uplink") {
		t.Errorf("the list at the other member: %v", err)
	}
	for _, f.second.silent = range []bool{true, false} {
		testkit.Equal(t, "the outage", testkit.Must(f.first.Outage()) != nil, f.second.silent)
	}

	f.unknownKind = nil
	for range 2 {
		f.wantSenders("during the migration", false, true)
	}
	if f.second.inner != sole || !superseded.closed || !f.first.inner.OfficeKey().Equal(sole.OfficeKey()) {
		t.Fatal("the sole uplink must stay, and the superseded one must be replaced")
	}
	f.first.inner.connection = online
	f.wantSenders("after the migration", true, false)
}

func TestNewCodeKeepsTheOfficeKeyUnlessItIsRevoked(t *testing.T) {
	for name, revoke := range map[string]func(*scriptedNode){
		"not revoked":        nil,
		"told by a notice":   func(n *scriptedNode) { n.connection = Connection{Revoked: true} },
		"told in the answer": func(n *scriptedNode) { n.refusal = &node.Error{Message: invitations.ErrCut.Message} },
	} {
		f := newJoinedFixture(t)
		old := f.first.inner.OfficeKey()
		if revoke != nil {
			revoke(f.second.inner)
		}
		f.second.enterCode()
		f.second.settle() // The shared credentials must not replace a node whose code waits.
		f.second.inner.accept()
		f.second.settle()
		f.first.settle()
		key := f.first.inner.OfficeKey()
		if !key.Equal(f.second.inner.OfficeKey()) || key.Equal(old) != (revoke == nil) {
			t.Errorf("%s: the members have the wrong office keys", name)
		}
	}
}

func TestAbandonedCodeLeavesTheSharedKeyInUse(t *testing.T) {
	f := newFixture(t)
	f.second.enterCode()
	f.first.join()
	testkit.Check(t, f.second.StopJoining())
	f.second.settle()
	if !f.second.inner.OfficeKey().Equal(f.first.inner.OfficeKey()) {
		t.Error("the member has kept the key of its abandoned code")
	}
}

func TestWaitingCodeGivesWayWhenTheProvinceJoinsAtAnotherMember(t *testing.T) {
	f := newJoinedFixture(t)
	f.first.enterCode()
	f.first.inner.connection, f.second.inner.connection = Connection{}, Connection{Revoked: true}
	f.second.join()
	f.wantSenders("with the new key", false, true)
	if n := f.first.inner; !n.OfficeKey().Equal(f.second.inner.OfficeKey()) || n.state.Province == "" {
		t.Error("the member whose code waited hasn't adopted the new key")
	}
}

func TestRateLimitCountsOnlySavesAndSparesUrgentSenders(t *testing.T) {
	m, urgent := newJoinedFixture(t).first, 0
	m.OnSendUrgent(func(context.Context, *engine.Engine) error { urgent++; return nil })
	for range 3 {
		m.sends()
	}
	testkit.Equal(t, "the debt after one pass that saved", m.pace.debt, sendEvery)
	m.pace.debt = (sendBurst + 1) * sendEvery
	if m.sends() || urgent != 4 || m.sendLoop().Next() != sendEvery {
		t.Errorf("at the limit, the urgent sender has run %d times and the rest waits %v", urgent, m.postponed)
	}
}

func TestAnIdleSenderSendsAgainAfterAnHour(t *testing.T) {
	m := newJoinedFixture(t).first
	m.sends()
	testkit.Equal(t, "the wait", m.sendLoop().Next(), time.Hour)
}

func TestRejectedProvinceIsAlarmedAndOfferedToEnterANewCode(t *testing.T) {
	m := newFixture(t).first
	m.join()
	for connection, rejected := range map[Connection]bool{
		{}: false, {Refused: true, Connected: true}: false, {Refused: true}: true, {Revoked: true}: true,
	} {
		m.inner.connection = connection
		state, outage := testkit.Must(m.Joining()), testkit.Must(m.Outage())
		if _, explained := state.Why.Get(); explained != rejected || (outage != nil) != rejected || !state.Can {
			t.Errorf("%+v: got %+v and the outage %v", connection, state, outage)
		}
	}
	m.inner.refusal = checkpointsync.ErrRevoked // Its advice is for an office.
	if _, err := m.Do(t.Context(), provincejoin.Request{Refresh: true}); !errors.Is(err, errRevoked) {
		t.Errorf("got %v", err)
	}
}

func TestFailedNodeIsReportedAndNotRunAgain(t *testing.T) {
	f := newFixture(t).first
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
