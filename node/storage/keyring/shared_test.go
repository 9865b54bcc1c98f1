package keyring

import (
	"crypto/rand"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node"
)

const sharedPassword = "mùa gặt ở Mường Pồn"

func noSpare(Slot) bool { return false }

func slipHolder(name string) (code string, holder Holder) {
	code, holder = must(NewSlipCode(rand.Reader)), Holder{Names: [2]string{name, "bà " + name}, IsSlip: true}
	copy(holder.Salt[:], name)
	holder.Key = KeysOfSlip(code, holder.Salt).Public()
	return code, holder
}

func passwordHolder() Holder {
	holder := Holder{Names: [2]string{"lan", "lo thi lan"}, Salt: [16]byte{1}}
	holder.Key = KeysOfPassword(sharedPassword, holder.Salt).Public()
	return holder
}

func sharingRing(t *testing.T, holders ...Holder) *Ring {
	t.Helper()
	ring := must(Create(t.TempDir(), testSecret(KeyFile, 1), "", rand.Reader))
	share(t, ring, holders...)
	return ring
}

func share(t *testing.T, ring *Ring, holders ...Holder) {
	t.Helper()
	if err := ring.Share(holders, noSpare); err != nil {
		t.Fatal(err)
	}
}

func opensWith(dir, password string) bool {
	_, err := ReadOnly(dir, TypedPassword(password))
	return err == nil
}

func onStep(t *testing.T, f func(string)) {
	step = f
	t.Cleanup(func() { step = func(string) {} })
}

func TestSharedPasswordAndSlipOpenAStoreWhereTheyWereNeverTyped(t *testing.T) {
	quickPasswords(t)
	slip := Holder{Names: [2]string{"hoa"}, IsSlip: true}
	slip.Key = KeysOfSlip("01AB-CDEF-GHJK-MNPQ", slip.Salt).Public()
	ring := sharingRing(t, passwordHolder(), slip)
	for _, typed := range []Secret{
		TypedPassword(sharedPassword), TypedPassword(sharedPassword).Of("lo thi lan"),
		TypedPassword("olab cdef ghjk mnpq").Of("hoa"),
	} {
		if opened, err := ReadOnly(ring.dir, typed); err != nil || opened.Keys() != ring.Keys() {
			t.Errorf("%q of %q: %v", typed.password, typed.name, err)
		}
	}
	if _, err := ReadOnly(ring.dir, TypedPassword("01AB-CDEF-GHJK-MNPR")); node.CodeOf(err) != node.Unauthenticated {
		t.Errorf("a wrong code gives %v", err)
	}
	if slot := must(ring.SlotOf(TypedPassword(sharedPassword))); slot != 2 {
		t.Errorf("the password opens slot %d", slot)
	}
	if err := ring.Replace(2, TypedPassword("chỉ một người biết")); node.CodeOf(err) != node.Conflict {
		t.Errorf("replacing everybody's slot with one password gives %v", err)
	}
}

func TestNameSavesTheHashesOfTwoHundredOfficers(t *testing.T) {
	quickPasswords(t)
	var holders []Holder
	for i := range 199 {
		_, holder := slipHolder(fmt.Sprint("can-bo-", i))
		holder.IsSlip = false
		holders = append(holders, holder)
	}
	ring, hashes := sharingRing(t, append(holders, passwordHolder())...), 0
	onStep(t, func(string) { hashes++ })
	for password, opens := range map[string]bool{sharedPassword: true, "không phải thế": false} {
		hashes = 0
		if _, err := ReadOnly(ring.dir, TypedPassword(password).Of("lan")); (err == nil) != opens || hashes > 5 {
			t.Errorf("%q: %v, after %d hashes", password, err, hashes)
		}
	}
}

func TestRemovedHolderOpensNothingWithTheOldFile(t *testing.T) {
	stays, first := slipHolder("hoa")
	leaves, second := slipHolder("minh")
	ring := sharingRing(t, first, second)
	old := must(os.ReadFile(filepath.Join(ring.dir, sharedFile)))
	share(t, ring, first)
	if err := os.WriteFile(filepath.Join(ring.dir, sharedFile), old, 0o600); err != nil {
		t.Fatal(err)
	}
	if opensWith(ring.dir, leaves) || !opensWith(ring.dir, stays) {
		t.Error("the old file counts, or hides the copy that fits")
	}
	share(t, ring)
	left := must(filepath.Glob(filepath.Join(ring.dir, sharedFile+"*")))
	if opensWith(ring.dir, stays) || ring.Protection().Has(Shared) || len(left) > 0 {
		t.Errorf("without holders there are %v and %v", ring.Protection().Slots, left)
	}
}

func TestSharingTheSameHoldersOnlyRepairsADamagedCopy(t *testing.T) {
	code, holder := slipHolder("hoa")
	ring := sharingRing(t, holder)
	revision := ring.file.revision
	for _, name := range []string{sharedFile, sharedCopy} {
		damaged := must(os.ReadFile(filepath.Join(ring.dir, name)))
		damaged[len(damaged)-checkSize-1] ^= 1
		if err := os.WriteFile(filepath.Join(ring.dir, name), damaged, 0o600); err != nil {
			t.Fatal(err)
		}
		if !opensWith(ring.dir, code) {
			t.Errorf("damage to %s locks the store", name)
		}
		share(t, ring, holder)
	}
	if ring.file.revision != revision {
		t.Error("the key file was written again")
	}
}

// cutsOf returns a copy of a directory as it was before each write of a change.
func cutsOf(t *testing.T, dir string, change func()) (cuts []string) {
	onStep(t, func(string) {
		cuts = append(cuts, t.TempDir())
		if err := os.CopyFS(cuts[len(cuts)-1], os.DirFS(dir)); err != nil {
			t.Fatal(err)
		}
	})
	change()
	step = func(string) {}
	return cuts
}

func TestTwoPowerCutsInARowLockNoHolderOut(t *testing.T) {
	code, holder := slipHolder("hoa")
	_, second := slipHolder("minh")
	_, third := slipHolder("thang")
	ring := sharingRing(t, holder)
	cuts := cutsOf(t, ring.dir, func() { share(t, ring, holder, second) })
	if len(cuts) < 4 {
		t.Fatalf("the change has %d steps", len(cuts))
	}
	for i, cut := range cuts {
		again := must(Open(cut, rand.Reader, TypedPassword(code)))
		for j, next := range cutsOf(t, cut, func() { share(t, again, holder, third) }) {
			if !opensWith(next, code) {
				t.Errorf("locked out after cuts at steps %d and %d", i, j)
			}
		}
	}
}

func TestSharedPasswordsSurviveAChangeOfTheDataKeyAndOpenBackups(t *testing.T) {
	code, holder := slipHolder("hoa")
	ring := sharingRing(t, holder)
	if dropped := must(ring.Begin(testSecret(KeyFile, 1))); len(dropped) > 0 {
		t.Fatalf("slots %v are dropped", dropped)
	}
	_, next, _ := must(ReadOnly(ring.dir, TypedPassword(code))).Rotating()
	if err := ring.Settle(true); err != nil {
		t.Fatal(err)
	}
	backups := t.TempDir()
	if err := Copy(ring.dir, backups); err != nil {
		t.Fatal(err)
	}
	for _, dir := range []string{ring.dir, backups} {
		if must(ReadOnly(dir, TypedPassword(code))).Keys() != next || next != ring.Keys() {
			t.Error("the slip doesn't give the new key")
		}
	}
}

func TestFullKeyFileGivesUpOnlyASpareSlot(t *testing.T) {
	code, holder := slipHolder("hoa")
	_, second := slipHolder("minh")
	ring := sharingRing(t)
	for n := byte(2); n <= SlotsMax; n++ {
		must(ring.Add(testSecret(KeyFile, n), ""))
	}
	if err := ring.Share([]Holder{holder}, noSpare); node.CodeOf(err) != node.Conflict {
		t.Fatalf("without a spare slot: %v", err)
	}
	if err := ring.Share([]Holder{holder}, func(s Slot) bool { return s.Number >= 9 }); err != nil {
		t.Fatal(err)
	}
	share(t, ring, holder, second) // A change needs no second slot.
	slots := ring.Protection().Slots
	if at := slices.IndexFunc(slots, func(s Slot) bool { return s.Is(Shared) }); len(slots) != SlotsMax || at != 8 {
		t.Errorf("the slots are %v", slots)
	}
	if !opensWith(ring.dir, code) {
		t.Error("the slip opens nothing")
	}
}
