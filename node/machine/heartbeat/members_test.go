package heartbeat_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/machine/heartbeat"
	"github.com/vungxa/vungxa/sync/fleet"
	"github.com/vungxa/vungxa/sync/identity"
)

// exchange lets members pull from each other until they have nothing more to say.
func exchange(t *testing.T, members ...*heartbeat.Keeper) {
	t.Helper()
	for range 4 {
		said := false
		for _, k := range members {
			for _, other := range members {
				err := k.Pull(func(request []byte) ([]byte, error) {
					answer, err := other.Answer(request)
					said = said || string(answer) != "{}"
					return answer, err
				})
				if err != nil {
					t.Fatal(err)
				}
			}
		}
		if !said {
			return
		}
	}
	t.Fatal("the members never agree")
}

// knows encodes all that a member knows of a machine.
func knows(t *testing.T, k *heartbeat.Keeper, d crdt.Device) string {
	t.Helper()
	beats, err := k.Beats(d)
	b, encoding := json.Marshal([]any{k.Machines()[d], beats, k.ProvinceHours()})
	if err := errors.Join(err, encoding); err != nil {
		t.Fatal(err)
	}
	return string(b)
}

func TestNewMemberLearnsOfAnOfflineMachine(t *testing.T) {
	v := newValley(t)
	box, boxID := v.open(1, identity.RoleBox)
	first, firstID := v.open(8, identity.RoleHub)
	for range 5 {
		v.beats(box, 1)
		v.meet(box, boxID, first, firstID)
		first.Touch(firstID)
	}
	if err := first.NoteCheckpoint(boxID, "c/03646", crdt.Cite{Epoch: 1, Index: 7}); err != nil {
		t.Fatal(err)
	}
	want := knows(t, first, boxID)
	v.now = v.now.AddDate(0, 0, 10)
	added, _ := v.open(9, identity.RoleHub)
	exchange(t, added, first)
	for _, k := range []*heartbeat.Keeper{first, added} {
		if got := knows(t, k, boxID); got != want {
			t.Errorf("a member knows\n%s\nwant\n%s", got, want)
		}
	}
}

// The machine reaches the new member first, and sends it its whole past again, late.
func TestMembersKeepTheFirstCopyOfEachHeartbeat(t *testing.T) {
	v := newValley(t)
	box, boxID := v.open(1, identity.RoleBox)
	first, firstID := v.open(8, identity.RoleHub)
	for _, version := range []string{"v1.0.0", "v1.1.0"} {
		v.now = v.now.Add(time.Hour)
		if _, err := box.Beat(fleet.Beat{Version: version}); err != nil {
			t.Fatal(err)
		}
		v.meet(box, boxID, first, firstID)
	}
	updated := v.now.UnixMilli()
	v.now = v.now.AddDate(0, 0, 3)
	if _, err := box.Beat(fleet.Beat{Version: "v1.1.0", Unsent: 4}); err != nil {
		t.Fatal(err)
	}
	added, addedID := v.open(9, identity.RoleHub)
	v.meet(box, boxID, added, addedID)
	exchange(t, first, added)
	if a, b := knows(t, first, boxID), knows(t, added, boxID); a != b {
		t.Errorf("the members differ:\n%s\n%s", a, b)
	}
	if m := added.Machines()[boxID]; m.UpdatedMS != updated || m.Last.Unsent != 4 || m.TouchMS != v.now.UnixMilli() {
		t.Errorf("the record lacks what one of them knew: %+v", m)
	}
	beats, err := added.Beats(boxID)
	if err != nil || len(beats) != 3 || beats[0].Late() || beats[1].Late() {
		t.Errorf("the heartbeats: %+v, %v; want three that came on time", beats, err)
	}
}

func TestMembersConvergeWhileAMachineMovesBetweenThem(t *testing.T) {
	v := newValley(t)
	box, boxID := v.open(1, identity.RoleBox)
	var members [3]*heartbeat.Keeper
	var ids [3]crdt.Device
	for i := range members {
		members[i], ids[i] = v.open(byte(7+i), identity.RoleHub)
	}
	for n := range 12 {
		v.beats(box, 1+n%2)
		v.meet(box, boxID, members[n%3], ids[n%3])
		members[n%3].Touch(ids[n%3])
		if n%5 == 0 {
			exchange(t, members[0], members[1])
		}
	}
	exchange(t, members[:]...)
	for _, k := range members {
		if knows(t, k, boxID) != knows(t, members[0], boxID) || v.held(k, boxID) != 18 {
			t.Errorf("a member knows %s", knows(t, k, boxID))
		}
	}
}

func TestPullIgnoresContactsInTheFuture(t *testing.T) {
	v := newValley(t)
	_, boxID := v.open(1, identity.RoleBox)
	right, _ := v.open(8, identity.RoleHub)
	wrong, _ := v.open(9, identity.RoleHub)
	right.Touch(boxID)
	wrong.TouchedAt(boxID, v.now.AddDate(10, 0, 0))
	want := knows(t, right, boxID)
	if err := right.Pull(wrong.Answer); err != nil || knows(t, right, boxID) != want {
		t.Errorf("after a pull from a member with a wrong clock: %s, %v", knows(t, right, boxID), err)
	}
}

func TestPullContinuesAfterOneMachineFails(t *testing.T) {
	v := newValley(t)
	_, one := v.open(1, identity.RoleBox)
	_, two := v.open(2, identity.RoleBox)
	first, _ := v.open(8, identity.RoleHub)
	first.Touch(one)
	first.Touch(two)
	added, _ := v.open(9, identity.RoleHub)
	damaged, failed := errors.New("damaged"), false
	err := added.Pull(func(request []byte) ([]byte, error) {
		if !failed && bytes.Contains(request, []byte(`"device"`)) {
			failed = true
			return nil, damaged
		}
		return first.Answer(request)
	})
	if got := added.LastContacts(); !errors.Is(err, damaged) || len(got) != 1 {
		t.Errorf("the new member knows the contacts %v, with the error %v; want one, and the failure", got, err)
	}
}
