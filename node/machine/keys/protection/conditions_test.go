package protection

import (
	"crypto/rand"
	"reflect"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestProtectionWaitsOnlyForWhatWouldStopWork(t *testing.T) {
	clerk := auth.Officer{ID: "lan", Name: "Vừ Thị Lan", Roles: []string{"mot-cua"}}
	withPassword, withoutRoles := clerk, clerk
	withPassword.PasswordSet, withoutRoles.Roles = true, nil
	slip := func(works, has bool) func(auth.Officer) (bool, bool) {
		return func(auth.Officer) (bool, bool) { return works, has }
	}
	needs := func(bySlip bool) []OfficerWithoutAccess {
		return []OfficerWithoutAccess{{clerk.ID, clerk.Name, bySlip}}
	}
	older, one := &datadir.Config{}, []auth.Officer{clerk}
	for name, c := range map[string]struct {
		machine  Candidate
		officers []OfficerWithoutAccess
		keyOf    string
		says     []string
	}{
		"a password": {machine: Candidate{Config: older, Officers: []auth.Officer{withPassword}}},
		"no roles":   {machine: Candidate{Config: older, Officers: []auth.Officer{withoutRoles}}},
		"a slip":     {machine: Candidate{Config: older, Officers: one, Slip: slip(true, true)}},
		"neither": {
			machine:  Candidate{Config: older, Officers: one, Slip: slip(true, false)},
			officers: needs(true), says: []string{clerk.Name, "Print their slips"},
		},
		"a slip that won't work": {
			machine:  Candidate{Config: older, Officers: one, Slip: slip(false, true)},
			officers: needs(false), says: []string{clerk.Name, "sign-in codes"},
		},
		"a box with its key": {machine: Candidate{Config: older, Unattended: Box, HasKey: true}},
		"a box without it": {
			machine: Candidate{Config: older, Unattended: Box}, keyOf: Box, says: []string{"--key-drive"},
		},
		"a server that lacks both": {
			machine:  Candidate{Config: older, Unattended: Server, Officers: one},
			officers: needs(false), keyOf: Server, says: []string{clerk.Name, "stop the service"},
		},
		"a new node": {
			machine: Candidate{Config: &datadir.Config{AwaitsProtection: true}, Unattended: Box, Officers: one},
		},
		"a practice node": {machine: Candidate{Config: &datadir.Config{Practice: true}, Unattended: Box, Officers: one}},
	} {
		got := c.machine.Conditions()
		want := ProtectionConditions{Officers: append([]OfficerWithoutAccess{}, c.officers...), KeyOf: c.keyOf}
		if !reflect.DeepEqual(got, want) {
			t.Errorf("%s: got %+v, want %+v", name, got, want)
		}
		if err := got.Err(); (err == nil) != (c.says == nil) {
			t.Errorf("%s: the error is %v", name, err)
		}
		for _, words := range c.says {
			if said := node.Reason(got.Err()).EN; !strings.Contains(said, words) {
				t.Errorf("%s: %q lacks %q", name, said, words)
			}
		}
	}
}

func TestOnlyAKeyWithASlotStartsAMachine(t *testing.T) {
	ring := testkit.Must(keyring.Create(t.TempDir(), keyring.BesideSecret(), "", rand.Reader))
	key := testkit.Must(keyring.KeySecret(keyring.Environment, testkit.Must(keyring.NewKeyText(rand.Reader))))
	secrets := []keyring.Secret{keyring.BesideSecret(), key}
	if StartsWithKey(ring, secrets) {
		t.Error("a key without a slot counts")
	}
	testkit.Check(t, AddCredential(ring, key))
	if !StartsWithKey(ring, secrets) {
		t.Error("a key with a slot doesn't count")
	}
}
