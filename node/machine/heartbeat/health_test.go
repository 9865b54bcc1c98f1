package heartbeat_test

import (
	"crypto/ed25519"
	"log/slog"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/machine/heartbeat"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/fleet"
	"github.com/vungxa/vungxa/sync/identity"
)

// valley is some machines at one time.
type valley struct {
	t    *testing.T
	now  time.Time
	keys map[crdt.Device]ed25519.PrivateKey
	role map[crdt.Device]identity.Role

	stores  map[crdt.Device]*store.Store
	revoked crdt.Device
}

func newValley(t *testing.T) *valley {
	return &valley{
		t, time.Date(2026, 11, 2, 8, 0, 0, 0, time.UTC), map[crdt.Device]ed25519.PrivateKey{},
		map[crdt.Device]identity.Role{}, map[crdt.Device]*store.Store{}, crdt.Device{},
	}
}

func (v *valley) open(n byte, role identity.Role) (*heartbeat.Keeper, crdt.Device) {
	v.t.Helper()
	d := crdt.Device{n}
	v.keys[d] = ed25519.NewKeyFromSeed(append(make([]byte, 31), n))
	v.role[d] = role
	v.stores[d] = testkit.Store(v.t, func() time.Time { return v.now })
	return v.reopen(d), d
}

// reopen reads a machine's store, as its next start does.
func (v *valley) reopen(d crdt.Device) *heartbeat.Keeper { return v.reopenWith(d, nil) }

func (v *valley) reopenWith(d crdt.Device, c *clock.Clock) *heartbeat.Keeper {
	v.t.Helper()
	k, err := heartbeat.Open(heartbeat.KeeperConfig{
		Own: d, Store: v.stores[d], Sign: func(m []byte) []byte { return ed25519.Sign(v.keys[d], m) },
		Now: c.Or(func() time.Time { return v.now }).Now, Clock: c, Log: slog.New(slog.DiscardHandler),
		Revoked: func(c identity.Claims) bool { return c.Device == v.revoked },
		Claims: func(d crdt.Device) (identity.Claims, bool) {
			key, ok := v.keys[d]
			if !ok {
				return identity.Claims{}, false
			}
			return identity.Claims{Device: d, Role: v.role[d], SealKey: identity.Public(key)}, true
		},
	})
	if err != nil {
		v.t.Fatal(err)
	}
	return k
}

// beats has a machine look at itself so many times, an hour apart, while it saves.
func (v *valley) beats(k *heartbeat.Keeper, n int) {
	v.t.Helper()
	for range n {
		v.now = v.now.Add(time.Hour)
		if _, err := k.Beat(fleet.Beat{Full: 40, Unsent: uint64(v.now.Hour()), Version: "v1.0.0"}); err != nil {
			v.t.Fatal(err)
		}
	}
}

// meet lets two machines say all that they have to, and counts the bytes.
func (v *valley) meet(a *heartbeat.Keeper, da crdt.Device, b *heartbeat.Keeper, db crdt.Device) (bytes int) {
	v.t.Helper()
	ta, tb := a.Talk(db), b.Talk(da)
	defer ta.Close(true)
	defer tb.Close(true)
	for quiet := 0; quiet < 2; {
		quiet++
		for _, side := range []struct {
			from, to interface {
				Next(bool) ([]byte, error)
				Heard([]byte) error
			}
		}{{ta, tb}, {tb, ta}} {
			word, err := side.from.Next(true)
			if err == nil && word != nil {
				quiet, bytes = 0, bytes+len(word)
				err = side.to.Heard(word)
			}
			if err != nil {
				v.t.Fatal(err)
			}
		}
	}
	return bytes
}

func (v *valley) held(at *heartbeat.Keeper, d crdt.Device) int {
	v.t.Helper()
	all, err := at.Beats(d)
	if err != nil {
		v.t.Fatal(err)
	}
	return len(all)
}

func TestAProvinceHearsOfAMachineAndOfItsPast(t *testing.T) {
	v := newValley(t)
	box, boxID := v.open(1, identity.RoleBox)
	hub, hubID := v.open(9, identity.RoleHub)
	v.beats(box, 1)
	first := v.meet(box, boxID, hub, hubID)
	if again := v.meet(box, boxID, hub, hubID); first == 0 || first > 160 || again != 0 {
		t.Errorf("the first contact took %d bytes, the one with nothing new %d", first, again)
	}
	v.beats(box, 200)
	bytes := v.meet(box, boxID, hub, hubID)
	m := hub.Machines()[boxID]
	if first, _ := m.Held.Gap(); v.held(hub, boxID) != 201 || first != 0 || m.Last.Number != 201 {
		t.Errorf("after 200 hours alone the province has %d beats", v.held(hub, boxID))
	}
	t.Logf("200 hours alone: %d bytes", bytes)
}

func TestAColleagueCarriesBeats(t *testing.T) {
	v := newValley(t)
	box, boxID := v.open(1, identity.RoleBox)
	laptop, laptopID := v.open(2, identity.RoleLaptop)
	hub, hubID := v.open(9, identity.RoleHub)
	v.beats(box, 3)
	v.meet(box, boxID, laptop, laptopID)
	v.meet(laptop, laptopID, hub, hubID)
	if m := hub.Machines()[boxID]; m.Last.Number != 3 || m.Last.Direct {
		t.Errorf("the province knows beat %d of the box", m.Last.Number)
	}
}

func TestRelayedHeartbeatCountsOnceItsCertificateArrives(t *testing.T) {
	v := newValley(t)
	box, boxID := v.open(1, identity.RoleBox)
	pc, pcID := v.open(2, identity.RoleLaptop)
	hub, hubID := v.open(9, identity.RoleHub)
	v.beats(pc, 1)
	v.meet(pc, pcID, box, boxID)
	atBox, atHub := box.Talk(hubID), hub.Talk(boxID)
	word, key := testkit.Must(atBox.Next(true)), v.keys[pcID]
	delete(v.keys, pcID)
	testkit.Check(t, atHub.Heard(word))
	testkit.Must(atHub.Next(true))
	testkit.Equal(t, "heartbeats without the certificate", v.held(hub, pcID), 0)
	v.keys[pcID] = key
	testkit.Must(atHub.Next(true))
	testkit.Equal(t, "heartbeats with it", v.held(hub, pcID), 1)
}

func TestOnlyTheMainMachineReportsToColleaguesWhileItReachesTheProvince(t *testing.T) {
	v := newValley(t)
	box, boxID := v.open(1, identity.RoleBox)
	laptop, laptopID := v.open(2, identity.RoleLaptop)
	other, otherID := v.open(3, identity.RoleLaptop)
	_, hubID := v.open(9, identity.RoleHub)
	v.beats(other, 1)
	v.meet(box, boxID, other, otherID)
	for _, k := range []*heartbeat.Keeper{box, laptop} {
		v.beats(k, 3)
		defer k.Talk(hubID).Close(false)
	}
	v.meet(box, boxID, laptop, laptopID)
	testkit.Equal(t, "the main machine's newest heartbeat", laptop.Machines()[boxID].Last.Number, 3)
	testkit.Equal(t, "the laptop's heartbeats", v.held(box, laptopID), 0)
	testkit.Equal(t, "another PC's heartbeats at the laptop", v.held(laptop, otherID), 1)
}

func TestOfficeRecordsWhenItRanAndHeardItsMachines(t *testing.T) {
	v := newValley(t)
	box, boxID := v.open(1, identity.RoleBox)
	pc, pcID := v.open(2, identity.RoleLaptop)
	added, addedID := v.open(3, identity.RoleLaptop)
	_, hubID := v.open(9, identity.RoleHub)
	v.beats(pc, 1)
	v.meet(box, boxID, pc, pcID)
	heard := v.now
	v.beats(box, 1)
	box.Touch(hubID)
	stored := v.reopen(boxID).Machines()
	testkit.Equal(t, "the PC's hour", stored[pcID].Touched.Has(heard), true)
	testkit.Equal(t, "its own hour", stored[boxID].Touched.Has(v.now), true)
	testkit.Equal(t, "contacts with the server", box.LastContacts()[hubID], 0)

	v.meet(box, boxID, added, addedID)
	testkit.Equal(t, "a contact by an old heartbeat, at a new PC", added.LastContacts()[pcID], 0)
	v.beats(pc, 1)
	v.meet(box, boxID, pc, pcID)
	v.meet(box, boxID, added, addedID)
	testkit.Equal(t, "a contact by the next one", added.LastContacts()[pcID], v.now.UnixMilli())
}

func TestColleaguesHeartbeatsGoBeforeALongPast(t *testing.T) {
	v := newValley(t)
	box, boxID := v.open(1, identity.RoleBox)
	pc, pcID := v.open(2, identity.RoleLaptop)
	hub, hubID := v.open(9, identity.RoleHub)
	v.beats(box, 200)
	v.beats(pc, 1)
	v.meet(box, boxID, pc, pcID)
	for _, word := range testkit.Must(box.Write(hubID, 2)) {
		testkit.Check(t, hub.Read(boxID, word))
	}
	testkit.Equal(t, "the PC's heartbeats from a full drive", v.held(hub, pcID), 1)
}

func TestARevokedMachinesRelayedHeartbeatIsNoContact(t *testing.T) {
	for _, revoked := range []bool{false, true} {
		v := newValley(t)
		box, boxID := v.open(1, identity.RoleBox)
		laptop, laptopID := v.open(2, identity.RoleLaptop)
		hub, hubID := v.open(9, identity.RoleHub)
		v.beats(laptop, 1)
		v.meet(box, boxID, laptop, laptopID)
		if revoked {
			v.revoked = laptopID
		}
		v.meet(box, boxID, hub, hubID)
		testkit.Equal(t, "the laptop was in touch", hub.LastContacts()[laptopID] != 0, !revoked)
	}
}

func TestAStickCarriesBeats(t *testing.T) {
	v := newValley(t)
	box, boxID := v.open(1, identity.RoleBox)
	hub, hubID := v.open(9, identity.RoleHub)
	v.beats(box, 30)
	words, err := box.Write(hubID, 16)
	for _, word := range words {
		if err == nil {
			err = hub.Read(boxID, word)
		}
	}
	if err != nil || v.held(hub, boxID) != 30 {
		t.Errorf("%d words brought %d beats, %v", len(words), v.held(hub, boxID), err)
	}
	back, err := hub.Write(boxID, 16)
	if err != nil || len(back) != 1 || box.Read(hubID, back[0]) != nil {
		t.Fatalf("%d words go back, %v", len(back), err)
	}
	if words, err := box.Write(hubID, 16); err != nil || len(words) != 0 {
		t.Errorf("the next stick says %d words again, %v", len(words), err)
	}
}

// A word that was lost shows as a gap below the next beat, and comes then.
func TestWhatWasLostComesWithTheNextBeat(t *testing.T) {
	v := newValley(t)
	box, boxID := v.open(1, identity.RoleBox)
	hub, hubID := v.open(9, identity.RoleHub)
	v.beats(box, 1)
	v.meet(box, boxID, hub, hubID)
	v.beats(box, 1)
	lost := box.Talk(hubID)
	if word, err := lost.Next(false); word == nil || err != nil {
		t.Fatalf("said %d bytes, %v", len(word), err)
	}
	lost.Close(true)
	if v.meet(box, boxID, hub, hubID) != 0 {
		t.Error("it was said again at once")
	}
	v.beats(box, 1)
	v.meet(box, boxID, hub, hubID)
	if v.held(hub, boxID) != 3 {
		t.Errorf("the province has %d of 3 beats", v.held(hub, boxID))
	}
}

func TestAStickIsAContactButTellsNothingOfTheClock(t *testing.T) {
	v := newValley(t)
	box, boxID := v.open(1, identity.RoleBox)
	hub, hubID := v.open(9, identity.RoleHub)
	v.beats(box, 1)
	words, err := box.Write(hubID, 8)
	if err != nil {
		t.Fatal(err)
	}
	v.now = v.now.Add(5 * time.Hour)
	if err := hub.Read(boxID, words[0]); err != nil {
		t.Fatal(err)
	}
	if m := hub.Machines()[boxID]; len(m.Troubles) > 0 || m.TouchMS != v.now.UnixMilli() {
		t.Errorf("after five hours on a motorbike: troubles %v, in touch at %d", m.Troubles, m.TouchMS)
	}
}

func TestALaterContactInTheSameHourIsKept(t *testing.T) {
	v := newValley(t)
	_, box := v.open(1, identity.RoleBox)
	province, provinceID := v.open(8, identity.RoleHub)
	for range 2 {
		v.now = v.now.Add(7 * time.Minute)
		province.Touch(box)
		if err := province.Flush(); err != nil {
			t.Fatal(err)
		}
	}
	if got := v.reopen(provinceID).LastContacts()[box]; got != v.now.UnixMilli() {
		t.Errorf("after reopening, the last contact is %v, want %v", time.UnixMilli(got).UTC(), v.now)
	}
}

func TestARestoredMachinesHeartbeatArrivesAlthoughItCrossesTheConfirmationOfItsNumber(t *testing.T) {
	v := newValley(t)
	box, boxID := v.open(1, identity.RoleBox)
	hub, hubID := v.open(9, identity.RoleHub)
	v.beats(box, 2)
	v.meet(box, boxID, hub, hubID)

	restored, _ := v.open(1, identity.RoleBox)
	v.beats(restored, 1)
	up, down := restored.Talk(hubID), hub.Talk(boxID)
	testkit.Check(t, down.Heard(testkit.Must(up.Next(true))))
	news := fleet.Beat{Full: 99}
	testkit.Must(restored.Beat(news)) // It takes the number 2, which the province is about to confirm.
	for range 3 {
		if answer := testkit.Must(down.Next(true)); answer != nil {
			testkit.Check(t, up.Heard(answer))
		}
		testkit.Must(restored.Beat(news))
		if message := testkit.Must(up.Next(true)); message != nil {
			testkit.Check(t, down.Heard(message))
		}
	}
	testkit.Equal(t, "how full the disk is", hub.Machines()[boxID].Last.Full, 99)
}

func TestAHeartbeatArrivesAlthoughItsNumberFillsAGapThatACopyHasLeft(t *testing.T) {
	v := newValley(t)
	box, boxID := v.open(1, identity.RoleBox)
	hub, hubID := v.open(9, identity.RoleHub)
	v.beats(box, 1)
	v.meet(box, boxID, hub, hubID)
	twin, _ := v.open(1, identity.RoleBox)
	v.beats(twin, 3)
	testkit.Check(t, hub.Talk(boxID).Heard(testkit.Must(twin.Talk(hubID).Next(true)))) // Number 2 stays missing.

	v.now = v.now.Add(24 * time.Hour)
	for range 2 { // The province's answer has the box measured again.
		testkit.Must(box.Beat(fleet.Beat{Full: 99}))
		v.meet(box, boxID, hub, hubID)
	}
	testkit.Equal(t, "how full the disk is", hub.Machines()[boxID].Last.Full, 99)
}
