package officejoin

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/machine/accounts/passwords"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/join"
)

type noOfficers struct{}

func (noOfficers) LoadOfficers() ([]byte, error) { return nil, nil }
func (noOfficers) StoreOfficers([]byte) error    { return nil }

// newSharingInviter returns the main machine of an office that shares its access, and the key of its sheet.
func newSharingInviter(t *testing.T) (*Inviter, *memoryStore, keyring.OfficeKey) {
	v, store := newInviter(t)
	sheet := testkit.Must(keyring.SheetSecret(testkit.Must(keyring.NewSheet(rand.Reader))))
	key := testkit.Must(keyring.OfficeKeyOf(sheet))
	accounts := testkit.Must(auth.New(noOfficers{}, time.Now, rand.Reader))
	shared := passwords.New(passwords.Config{Self: v.cfg.Self, Auth: func() *auth.Auth { return accounts }})
	v.cfg.Self.Config.Protected = true
	v.cfg.Sheet = func() (keyring.OfficeKey, string, bool) { return key, "2026-12-27", true }
	v.cfg.Credentials = func(_ context.Context, officer string) ([]byte, *FirstSlip, error) {
		return testkit.Must(shared.Handover()), &FirstSlip{Officer: officer, Code: "SLIP"}, nil
	}
	return v, store, key
}

func shownCode() (string, join.Code) {
	text := testkit.Must(join.NewCheckedCode(rand.Reader))
	return text, testkit.Must(join.ParseCode(text))
}

// wantSharing checks that a newcomer is protected by its office's sheet alone.
func wantSharing(t *testing.T, n *Newcomer, want keyring.OfficeKey) *datadir.Self {
	t.Helper()
	ring := testkit.Must(keyring.ReadOnly(n.Dir, Secrets(n)...))
	self := testkit.Must(datadir.ReadSelf(n.Dir, ring.Keys()))
	if key, _ := ring.OfficeKey(); key != want || !self.Config.Protected || len(ring.Protection().Slots) != 1 {
		t.Errorf("protected: %v, with the slots %v", self.Config.Protected, ring.Protection().Slots)
	}
	return self
}

func TestMachineWhoseCodeIsTypedJoinsProtectedWithItsNameAndDigit(t *testing.T) {
	v, store, key := newSharingInviter(t)
	n := newNewcomer(t.TempDir())
	text, code := shownCode()
	_, stranger := shownCode()
	stranger.ID = code.ID
	address := testkit.Must(v.Add(t.Context(), officer, NewMachine{text, " Máy một cửa "})).Addresses[0]
	for range join.Tries + 1 {
		if CallInviter(t.Context(), n, stranger, address) != nil {
			t.Fatal("a machine with another code gets through")
		}
	}
	call := CallInviter(t.Context(), n, code, address)
	testkit.Check(t, errors.Join(call.Join(t.Context()), call.Close()))
	self, state := wantSharing(t, n, key), outcome(v)
	if self.Claims.Name != "Máy một cửa" || store.digits[state.Device] != 2 ||
		!state.Shared || state.Slip.Officer != officer {
		t.Errorf("it is called %q, and the inviter says %+v", self.Claims.Name, state)
	}
}

func TestAddRefusesAMistypedCodeAndAnOfficeWithoutOneSheet(t *testing.T) {
	v, store := newInviter(t)
	text, _ := shownCode()
	_, err := v.Add(t.Context(), officer, NewMachine{text[1:], "Máy hai"})
	testkit.Refused(t, "a mistyped code", err, node.Invalid)
	_, err = v.Add(t.Context(), officer, NewMachine{text, " "})
	testkit.Refused(t, "no name", err, node.Invalid)
	v.cfg.Self.Config.Protected = true
	_, err = v.Add(t.Context(), officer, NewMachine{text, "Máy hai"})
	testkit.Refused(t, "a protected office with a sheet for each machine", err, node.Conflict)
	testkit.Equal(t, "the audit log", store.audited, "[]")
}

func TestMachineWithAWrongClockIsNotAdmittedByItsCode(t *testing.T) {
	v, store := newInviter(t)
	n := newNewcomer(t.TempDir())
	n.cfg.AsksForDate = true
	n.cfg.Now = func() time.Time { return time.Now().Add(-2 * clockTolerance) }
	text, code := shownCode()
	address := testkit.Must(v.Add(t.Context(), officer, NewMachine{text, "Máy hai"})).Addresses[0]
	call := CallInviter(t.Context(), n, code, address)
	testkit.Refused(t, "joining", call.Join(t.Context()), node.Invalid)
	testkit.Check(t, call.Close())
	testkit.Equal(t, "the certificates", len(store.certificates), 0)

	n.cfg.Now = time.Now
	call = CallInviter(t.Context(), n, code, address)
	testkit.Check(t, errors.Join(call.Join(t.Context()), call.Close()))
	if testkit.SelfIn(n.Dir).Config.Protected || outcome(v).Shared {
		t.Error("the PC of an unprotected office is protected")
	}
}

func TestMachineWithADeadBatteryJoinsIfItWillAskForTheDate(t *testing.T) {
	v, store := newInviter(t)
	n := newNewcomer(t.TempDir())
	n.cfg.AsksForDate = true
	n.cfg.Now = func() time.Time { return time.Date(2009, 1, 1, 0, 0, 0, 0, time.UTC) }
	text, code := shownCode()
	address := testkit.Must(v.Add(t.Context(), officer, NewMachine{text, "Máy hai"})).Addresses[0]
	call := CallInviter(t.Context(), n, code, address)
	testkit.Check(t, errors.Join(call.Join(t.Context()), call.Close()))
	testkit.Equal(t, "the certificates", len(store.certificates), 1)
}

func TestWordsAndDrivesNeedNoSheetInAnOfficeThatShares(t *testing.T) {
	v, _, key := newSharingInviter(t)
	n := newNewcomer(t.TempDir())
	testkit.Must(n.Join(t.Context(), invite(t, v), verdicts(t, v, true, true)))
	wantSharing(t, n, key)

	n, drive := newNewcomer(t.TempDir()), t.TempDir()
	code, _, err := n.ByStick(t.Context(), drive, "Máy ba")
	testkit.Must(v.InviteByStick(t.Context(), officer, StickInvite{Path: drive, Code: testkit.Must(code, err)}))
	if bytes.Contains(testkit.Must(os.ReadFile(filepath.Join(drive, answerFile(n.sent.File)))), key[:]) {
		t.Error("the office's access lies on the drive unencrypted")
	}
	_, _, err = n.ByStick(t.Context(), drive, "")
	testkit.Check(t, err)
	wantSharing(t, n, key)
}

func TestReleasedNewcomerIsAskedForASheetByAnOfficeThatShares(t *testing.T) {
	v, _, _ := newSharingInviter(t)
	v.cfg.Self.Config.Practice = false
	request := invite(t, v)
	conn := testkit.Must(join.Dial(t.Context(), request.Address, testkit.Must(join.ParseCode(request.Code))))
	defer conn.Close()
	var welcome join.Welcome
	var answer join.MachineAnswer
	testkit.Check(t, errors.Join(
		conn.Send(testkit.Must(join.NewMachineRequest(newNewcomer(t.TempDir()).keys, request.Machine))),
		conn.Receive(&welcome), conn.Send(join.Agreed{Same: true}), v.AgreeWords(true), conn.Receive(&answer),
	))
	if welcome.Office.Format != join.ProtectedFormat || answer.Office.Format != join.ProtectedFormat ||
		len(answer.Others) != 1 {
		t.Errorf("it is sent the format %d, with %d certificates", answer.Office.Format, len(answer.Others))
	}
}
