package keyring

import (
	"bytes"
	"crypto/ed25519"
	"crypto/rand"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
)

func sure[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// exampleSheet is the code of the bytes 00, 01, ... 0f, as in FORMAT.md.
const exampleSheet = "000014-006697-013380-020063-026746-033429-040112-046795"

func TestASheetIsReadDespiteTypingHabits(t *testing.T) {
	drawn := sure(NewSheet(bytes.NewReader([]byte{0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15})))
	if drawn != exampleSheet {
		t.Fatalf("the code is %s", drawn)
	}
	want := sure(SheetSecret(exampleSheet))
	for _, habit := range [][]string{{"-", ""}, {"-", " .\n"}, {"-", "–"}, {"0", "o", "1", "l"}, {"1", "I", "3", "３"}} {
		got, err := SheetSecret(" " + strings.NewReplacer(habit...).Replace(exampleSheet))
		if err != nil || got != want {
			t.Errorf("typed with %q: %v", habit, err)
		}
	}
}

func TestEveryWrongDigitAndSwapNamesItsGroup(t *testing.T) {
	code := strings.ReplaceAll(sure(NewSheet(rand.Reader)), "-", "")
	refused := func(at int, typed string) {
		_, err := SheetSecret(typed)
		group := "group " + string(rune('1'+at/groupDigits))
		if typed != code && (err == nil || !strings.Contains(node.Reason(err).EN, group)) {
			t.Errorf("%s in place of %s: %v", typed, code, err)
		}
	}
	for i := range code {
		for digit := '0'; digit <= '9'; digit++ {
			refused(i, code[:i]+string(digit)+code[i+1:])
		}
		if (i+1)%groupDigits != 0 {
			refused(i, code[:i]+code[i+1:i+2]+code[i:i+1]+code[i+2:])
		}
	}
	refused(0, code[6:12]+code[:6]+code[12:])
	for _, typed := range []string{"", code[1:], code + "1", "x" + code} {
		if _, err := SheetSecret(typed); node.CodeOf(err) != node.Invalid {
			t.Errorf("%q: %v", typed, err)
		}
	}
}

// recoverable returns a key file with a key beside the data, a sheet and a slot for a province.
func recoverable(t *testing.T) (dir string, ring *Ring, province ed25519.PrivateKey) {
	dir = t.TempDir()
	ring = sure(Create(dir, BesideSecret(), "", rand.Reader))
	public, province, _ := ed25519.GenerateKey(rand.Reader)
	sure(ring.Add(sure(SheetSecret(exampleSheet)), ""))
	sure(ring.Add(sure(EscrowTo(public, Subject{1})), ""))
	return dir, ring, province
}

func protectRing(t *testing.T, ring *Ring) {
	t.Helper()
	sure(ring.BeginProtected())
	if err := ring.Settle(true); err != nil {
		t.Fatal(err)
	}
}

func TestTheSheetAndTheProvinceGetANewDataKeyWithoutTheirSecrets(t *testing.T) {
	dir, ring, province := recoverable(t)
	old, oldSecret := ring.Keys(), ring.Secret()
	protectRing(t, ring)
	if _, err := ReadOnly(dir, oldSecret); node.CodeOf(err) != node.Unauthenticated || ring.Keys() == old {
		t.Fatalf("the old data key, or no secret at all, opens the file: %v", err)
	}
	answer, machine, err := AnswerEscrow(province, sure(EscrowRequest(dir)))
	if err != nil || machine != (Subject{1}) {
		t.Fatal(machine, err)
	}
	for name, secrets := range map[string][]Secret{
		"the sheet":    sure(RecoverySecrets(exampleSheet)),
		"the province": sure(RecoverySecrets(answer)),
		"a handed key": sure(Handed(sure(Hand([]Secret{ring.Secret()})))),
	} {
		if opened, err := ReadOnly(dir, secrets...); err != nil || opened.Keys() != ring.Keys() {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestOtherCodesOpenNothing(t *testing.T) {
	dir, ring, province := recoverable(t)
	protectRing(t, ring)
	request := sure(EscrowRequest(dir))
	_, stranger, _ := ed25519.GenerateKey(rand.Reader)
	foreign, _, _ := AnswerEscrow(stranger, request)
	renamed := sure(parseDigits(request, subjectSize+pointSize))
	renamed[0]++ // A thief names an innocent machine in his request.
	misnamed, _, _ := AnswerEscrow(province, formatDigits(renamed))
	for _, code := range []string{sure(NewSheet(rand.Reader)), foreign, misnamed} {
		if _, err := ReadOnly(dir, sure(RecoverySecrets(code))...); node.CodeOf(err) != node.Unauthenticated {
			t.Errorf("%s: %v", code, err)
		}
	}
	if public, ok := ring.Recipient(2); !ok || sure(ring.SlotOf(public)) != 0 {
		t.Error("a sheet's public half is missing, or opens its slot")
	}
}

func TestASlotAddedWithoutTheDataKeyIsDroppedByARotation(t *testing.T) {
	dir, ring, _ := recoverable(t)
	forger := sure(Open(dir, rand.Reader))
	forger.keys[1] = Keys{StoreID: ring.Keys().StoreID, Data: [KeySize]byte{1}}
	forged := sure(SheetSecret(sure(NewSheet(rand.Reader))))
	sure(forger.Add(forged, ""))
	protectRing(t, sure(Open(dir, rand.Reader)))
	if _, err := ReadOnly(dir, forged); node.CodeOf(err) != node.Unauthenticated {
		t.Errorf("the forged slot was given the new key: %v", err)
	}
}

func TestAKeyFileThatNeedsNoSecretIsNotCopied(t *testing.T) {
	dir, ring, _ := recoverable(t)
	to := t.TempDir()
	if err := Copy(dir, to); err == nil || len(sure(os.ReadDir(to))) > 0 {
		t.Fatalf("it was copied: %v", err)
	}
	protectRing(t, ring)
	if err := Copy(dir, to); err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(sure(os.ReadFile(filepath.Join(dir, FileName))), sure(os.ReadFile(filepath.Join(to, FileName)))) {
		t.Error("the copy differs")
	}
}
