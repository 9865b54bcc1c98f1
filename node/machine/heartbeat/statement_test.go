package heartbeat_test

import (
	"crypto/ed25519"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/machine/heartbeat"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/fleet"
	"github.com/vungxa/vungxa/sync/identity"
)

func TestAStatementCountsOnlyForItsChallengeAndItsTwoMachines(t *testing.T) {
	v := newValley(t)
	hub, hubID := v.open(1, identity.RoleHub)
	box, boxID := v.open(2, identity.RoleBox)
	pc, pcID := v.open(3, identity.RoleLaptop)
	challenge := hub.Challenge(boxID, [16]byte{1})
	testkit.Equal(t, "bytes before a measurement", len(testkit.Must(box.State(hubID, challenge))), 0)
	testkit.Must(box.Beat(fleet.Beat{Full: 100}))
	statement := testkit.Must(box.State(hubID, challenge))
	specified := slices.Concat([]byte("vungxa statement 1\x00"), boxID[:], hubID[:], challenge, statement[64:])
	testkit.Equal(t, "the signature", statement[:64], ed25519.Sign(v.keys[boxID], specified))
	for what, err := range map[string]error{
		"another connection": hub.TakeStatement(boxID, hub.Challenge(boxID, [16]byte{2}), statement),
		"another sender":     hub.TakeStatement(pcID, challenge, statement),
		"another reader":     pc.TakeStatement(boxID, challenge, statement),
		"half a signature":   hub.TakeStatement(boxID, challenge, statement[:32]),
	} {
		testkit.Equal(t, what+" is refused", err != nil, true)
	}
	testkit.Equal(t, "the answer to a short challenge", len(testkit.Must(box.State(hubID, challenge[:5]))), 0)
	testkit.Equal(t, "the challenge to a server", len(box.Challenge(hubID, [16]byte{})), 0)

	v.revoked = boxID
	testkit.Equal(t, "the challenge to a revoked machine", len(hub.Challenge(boxID, [16]byte{})), 0)
	testkit.Equal(t, "its statement is refused", hub.TakeStatement(boxID, challenge, statement) != nil, true)
	testkit.Equal(t, "contacts", len(hub.LastContacts()), 0)
	v.revoked = pcID
	testkit.Equal(t, "the answer to a revoked machine", len(testkit.Must(box.State(pcID, challenge))), 0)

	for range 3 {
		v.now, challenge = v.now.Add(time.Hour), hub.Challenge(boxID, [16]byte{3})
		testkit.Check(t, hub.TakeStatement(boxID, challenge, testkit.Must(box.State(hubID, challenge))))
		testkit.Equal(t, "the contact", hub.LastContacts()[boxID], v.now.UnixMilli())
		testkit.Equal(t, "the disk", hub.Machines()[boxID].Last.Full, 100)
		testkit.Equal(t, "heartbeats", v.held(hub, boxID), 1)
	}
}

func TestAHeartbeatWhoseNumberWasForgottenIsStillSuperseded(t *testing.T) {
	for _, lost := range []int{1, 3} {
		for _, byStatement := range []bool{false, true} {
			v := newValley(t)
			hub, hubID := v.open(1, identity.RoleHub)
			box, boxID := v.open(2, identity.RoleBox)
			restarted := v.reopen(boxID) // It knows nothing of the heartbeats that follow.
			v.beats(box, lost)
			v.meet(box, boxID, hub, hubID)
			testkit.Must(restarted.Beat(fleet.Beat{Full: 7}))
			if challenge := hub.Challenge(boxID, [16]byte{}); byStatement {
				testkit.Check(t, hub.TakeStatement(boxID, challenge, testkit.Must(restarted.State(hubID, challenge))))
			} else {
				v.meet(restarted, boxID, hub, hubID)
				pc, pcID := v.open(3, identity.RoleLaptop)
				testkit.Equal(t, "bytes before it has measured again", v.meet(restarted, boxID, pc, pcID), 0)
				testkit.Must(restarted.Beat(fleet.Beat{Full: 7}))
				v.meet(restarted, boxID, hub, hubID)
			}
			testkit.Equal(t, "the disk", hub.Machines()[boxID].Last.Full, 7)
		}
	}
}

func TestARefusedSessionIsATroubleUntilOneSucceedsOrNoneFollows(t *testing.T) {
	v := newValley(t)
	hub, hubID := v.open(1, identity.RoleHub)
	box, boxID := v.open(2, identity.RoleBox)
	for _, end := range []func(){func() { v.meet(box, boxID, hub, hubID) }, func() { v.beats(box, 1) }} {
		testkit.Must(box.State(hubID, hub.Challenge(boxID, [16]byte{})))
		testkit.Equal(t, "after the refusal", box.CannotStore(), true)
		end()
		testkit.Equal(t, "in the end", box.CannotStore(), false)
	}
}

func TestEveryMemberNamesACopyUntilTheMachineIsHeardAlone(t *testing.T) {
	v := newValley(t)
	first, firstID := v.open(1, identity.RoleHub)
	second, _ := v.open(2, identity.RoleHub)
	_, box := v.open(3, identity.RoleBox)
	wantSince := func(ms int64) {
		t.Helper()
		testkit.Check(t, first.Flush())
		testkit.Check(t, second.Pull(first.Answer))
		for _, k := range []*heartbeat.Keeper{first, second, v.reopen(firstID)} {
			testkit.Equal(t, "copied since", k.Machines()[box].Needs(v.now)[fleet.TroubleCopied], ms)
		}
	}
	second.Touch(box)
	began := v.now.UnixMilli()
	for range 4 {
		first.NoteCopy(box)
		v.now = v.now.Add(40 * time.Minute)
	}
	v.now = v.now.Add(12 * time.Hour) // Both are off for the night.
	wantSince(began)
	first.Touch(box)
	wantSince(0)
}
