package keyring

import (
	"crypto/rand"
	"errors"
	"testing"
)

var pcSubject = Subject{1, 2, 3}

// officePC returns an office's sheet, and the key file of a PC that has only a slot for it.
func officePC(t *testing.T) (code string, sheet Secret, ring *Ring) {
	code = sure(NewSheet(rand.Reader))
	sheet = sure(SheetSecret(code))
	return code, sheet, sure(Create(t.TempDir(), sure(OfficeKeyOf(sheet)).For(pcSubject), "", rand.Reader))
}

func answerTo(t *testing.T, sheet Secret, request string) []Secret {
	t.Helper()
	answer, _, err := AnswerOffice(sheet, request)
	if err != nil {
		t.Fatal(err)
	}
	return sure(RecoverySecrets(answer))
}

func TestOfficeSlotOpensWithTheAnswerAndNeverWithTheSheet(t *testing.T) {
	code, sheet, ring := officePC(t)
	if _, err := ReadOnly(ring.dir, sure(RecoverySecrets(code))...); !errors.Is(err, errNotOfficeCode) {
		t.Errorf("the sheet itself: %v", err)
	}
	opened, err := ReadOnly(ring.dir, answerTo(t, sheet, sure(OfficeRequest(ring.dir)))...)
	if err != nil || opened.Keys() != ring.Keys() {
		t.Errorf("the answer: %v", err)
	}
	if p := ring.Protection(); !p.HasSheet() || p.Class != ClassPassword || sure(EscrowRequest(ring.dir)) != "" {
		t.Errorf("the protection is %+v", p)
	}
}

func TestOfficeAnswerUnderAnotherMachinesNameOpensNothing(t *testing.T) {
	_, sheet, ring := officePC(t)
	request := sure(parseDigits(sure(OfficeRequest(ring.dir)), subjectSize+pointSize))
	request[0]++
	if _, err := ReadOnly(ring.dir, answerTo(t, sheet, formatDigits(request))...); err == nil {
		t.Error("the answer opens the machine whose ephemeral key was borrowed")
	}
}

func TestMainMachinesOfficeSlotIsNeverAnswered(t *testing.T) {
	_, former, ring := officePC(t)
	_, sheet, _ := officePC(t)
	for _, s := range []Secret{former, sheet} {
		if err := ring.SetOfficeSheet(s, "2026-12-27"); err != nil {
			t.Fatal(err)
		}
	}
	if key, _ := ring.OfficeKey(); key != sure(OfficeKeyOf(sheet)) || len(ring.Protection().Slots) != 2 {
		t.Errorf("the slots are %v", ring.Protection().Slots)
	}
	if sure(ring.SlotOf(sheet)) == 0 || sure(ring.SlotOf(former)) != 0 || sure(OfficeRequest(ring.dir)) != "" {
		t.Error("only the new sheet may open the main machine, which has no request")
	}
	slot := recipientOf(ring.file.slots[1].Params)
	if _, _, err := AnswerOffice(sheet, formatDigits(append(slot.subject[:], slot.ephemeral[:]...))); err == nil {
		t.Error("a request that was read from the main machine's disk is answered")
	}
	public, _ := ring.Recipient(1)
	if _, err := OfficeKeyOf(public); err == nil {
		t.Error("a key is derived from a sheet that nobody has typed")
	}
}

func TestOfficeSlotOutlastsARotationWithAnotherRequest(t *testing.T) {
	_, sheet, ring := officePC(t)
	before := answerTo(t, sheet, sure(OfficeRequest(ring.dir)))
	if dropped := sure(ring.Begin()); dropped != nil || ring.Settle(true) != nil {
		t.Fatalf("the rotation drops %v", dropped)
	}
	if _, err := ReadOnly(ring.dir, before...); err == nil {
		t.Error("the earlier answer opens the new data key")
	}
	if sure(ReadOnly(ring.dir, answerTo(t, sheet, sure(OfficeRequest(ring.dir)))...)).Keys() != ring.Keys() {
		t.Error("the new answer gives another key")
	}
}

func TestRestoredKeyFileOpensWithTheCodeThatOpenedTheBackup(t *testing.T) {
	_, sheet, backup := officePC(t)
	typed := answerTo(t, sheet, sure(OfficeRequest(backup.dir)))
	code, ok := backup.ByOfficeCode(typed...)
	if _, wrong := backup.ByOfficeCode(sheet); !ok || wrong {
		t.Fatalf("the code is recognised: %v; the sheet: %v", ok, wrong)
	}
	restored := sure(Create(t.TempDir(), code, "", rand.Reader))
	if key, _ := sure(ReadOnly(restored.dir, typed...)).OfficeKey(); key != sure(OfficeKeyOf(sheet)) {
		t.Error("the restored machine isn't recovered by the office's sheet")
	}
}
