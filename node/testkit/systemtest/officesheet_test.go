//go:build linux && integration

package systemtest

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
)

const hoasSharedPassword = "nước suối chảy qua bản"

// addByCode starts a new PC, and types its code on the main machine. It returns the slip that the dialog shows.
func addByCode(t *testing.T, main *page, name string) (g *guarded, slip string) {
	g = &guarded{t: t, dir: filepath.Join(t.TempDir(), "pc")}
	return g, joinByCode(t, main, g.wizard(), name)
}

// joinByCode does the same for a PC whose wizard is open, and which ask calls.
func joinByCode(t *testing.T, main *page, ask func(method, path string, body, answer any) error, name string) string {
	chooseMain(t, main, hoasPassword)
	return joinAsChosen(t, main, ask, name)
}

// chooseMain makes the main machine the one for complaints, if the office is asked for one.
func chooseMain(t *testing.T, main *page, password string) {
	var marking struct {
		MustChoose bool `json:"must_choose"`
	}
	if testkit.Check(t, main.ask("GET", "restricted", nil, &marking)); marking.MustChoose {
		testkit.Check(t, main.ask("PUT", "restricted/choice", values{"choice": "main", "password": password}, nil))
	}
}

func joinAsChosen(t *testing.T, main *page, ask func(method, path string, body, answer any) error, name string) string {
	var shown struct{ Code string }
	testkit.Check(t, ask("POST", "setup/join/code", values{}, &shown))
	var invitation struct {
		State     string
		Addresses []string
		Slip      struct{ Code string }
	}
	await := func(state, method, path string, body any) {
		eventually(t, "an invitation that is "+state, func() error {
			err := main.ask(method, path, body, &invitation)
			if err == nil && invitation.State != state {
				err = fmt.Errorf("it is %+v", invitation)
			}
			return err
		})
	}
	await("waiting", "POST", "office/invitation/code", values{"code": shown.Code, "machine": name})
	testkit.Check(t, ask("POST", "setup/join/code", values{"address": invitation.Addresses[0]}, nil))
	await("joined", "GET", "office/invitation", nil)
	return invitation.Slip.Code
}

// awaitSheet waits until the main machine knows that so many PCs take its present sheet.
func awaitSheet(t *testing.T, main *page, want int) {
	t.Helper()
	eventually(t, "the PCs to take the sheet", func() error {
		var state struct{ Machines []struct{ Current bool } }
		err, got := main.ask("GET", "protection/office-sheet", nil, &state), 0
		for _, machine := range state.Machines {
			if machine.Current {
				got++
			}
		}
		if err == nil && got != want {
			err = fmt.Errorf("%d do", got)
		}
		return err
	})
}

func (g *guarded) codeFor(machine string) string {
	g.t.Helper()
	var answer struct{ Code string }
	request := values{"machine": machine, "sheet": g.sheet, "password": hoasPassword}
	testkit.Check(g.t, g.page.ask("POST", "protection/office-sheet/code", request, &answer))
	return answer.Code
}

func TestASecondPCJoinsByItsCodeAndIsRecoveredWithTheOfficesSheet(t *testing.T) {
	t.Parallel()
	main := &guarded{t: t, dir: filepath.Join(t.TempDir(), "main")}
	ask, officer := main.wizard(), values{"name": "Nông Thị Hoa", "password": hoasPassword}
	founding := values{"commune": "01290", "officer": officer, "sheet": main.printSheet(), "shared": true}
	testkit.Check(t, ask("POST", "setup", founding, nil))
	main.signIn(hoasPassword)
	dossier := main.place().dossier(t, "Nông Văn Mẫu")

	pc, slip := addByCode(t, main.page, "Máy số 2")
	pc.signIn(slip)
	testkit.Check(t, pc.page.ask("PUT", "session/password", values{"password": hoasSharedPassword}, nil))
	wantProtection(t, pc.page, true)
	pc.place().has(t, dossier)
	awaitSheet(t, main.page, 1)

	// The PC would see a sheet that is typed into the main machine's page there.
	var visited struct{ URL string }
	testkit.Check(t, pc.page.ask("POST", "visits", values{"to": "Máy chính"}, &visited))
	visitor := &guarded{t: t, page: pageAt(visited.URL)}
	visitor.signIn(hoasPassword)
	change := values{"password": hoasPassword, "sheet": visitor.printSheet()}
	wantStatus(t, http.StatusForbidden, visitor.page.ask("PUT", "protection/sheet", change, nil))
	wantStatus(t, http.StatusForbidden, visitor.page.ask("POST", "recovery", values{"code": main.sheet}, nil))

	backups := filepath.Join(t.TempDir(), "backups")
	given(t, hoasSharedPassword+"\n", "backup", "--dir", pc.dir, "--to", backups).says(t, 0, "Backed up")
	pc.startLocked()
	code := main.codeFor("Máy số 2")
	wantStatus(t, http.StatusUnauthorized, pc.page.ask("POST", "unlock", values{"code": main.sheet}, nil))
	testkit.Check(t, pc.page.ask("POST", "unlock", values{"code": code}, nil))
	pc.signIn(hoasSharedPassword)
	eventually(t, "the code to be spent", func() error {
		if main.codeFor("Máy số 2") == code {
			return errors.New("the main machine still gives the same")
		}
		return nil
	})

	// A code that still opens the PC lets nobody into an account.
	code = main.codeFor("Máy số 2")
	wantStatus(t, http.StatusForbidden, pc.page.ask("POST", "recovery", values{"code": code}, nil))
	given(t, code+"\n", "signin", "--dir", pc.dir).says(t, 1, "never the office's recovery sheet")
	given(t, "\n", "signin", "--dir", main.dir).says(t, 1, "or the recovery sheet's code")
	given(t, "", "keys", "list", "--dir", pc.dir).says(t, 0, "shared passwords and slips")
	pc.process.stop(t, syscall.SIGTERM)

	// The backup has an earlier request than the PC, and shows it.
	request := testkit.Must(keyring.OfficeRequest(backups))
	given(t, code+"\n", "verify", "--backup", backups, "--password-stdin").says(t, 1, request)
	var answer struct{ Code string }
	testkit.Check(t, given(t, hoasPassword+"\n"+main.sheet+"\n",
		"sheet", "code", "--machine", "máy số 2", "--request", request, "--dir", main.dir, "--json").tell(&answer))
	given(t, answer.Code+"\n", "verify", "--backup", backups, "--password-stdin").says(t, 0, "")
	for _, secret := range []values{{"code": answer.Code}, {"password": hoasSharedPassword}} {
		restored := &guarded{t: t, dir: filepath.Join(t.TempDir(), "restored")}
		for _, typed := range secret {
			given(t, fmt.Sprintln(typed), "restore", "--from", backups, "--dir", restored.dir, "--password-stdin").
				says(t, 0, "Restored")
		}
		restored.startLocked()
		testkit.Check(t, restored.page.ask("POST", "unlock", secret, nil))
		restored.signIn(hoasSharedPassword)
		restored.place().has(t, dossier)
		if testkit.Must(keyring.OfficeRequest(restored.dir)) == "" {
			t.Error("the office's sheet doesn't recover the restored PC")
		}
		restored.process.stop(t, syscall.SIGTERM)
	}
}

// newSheetByCommand runs `vungxa sheet new`, and types the sheet back.
func (g *guarded) newSheetByCommand() {
	cmd := exec.CommandContext(g.t.Context(), testkit.Must(program()), "sheet", "new", "--dir", g.dir, "--json")
	cmd.Stderr = g.t.Output()
	in, out := testkit.Must(cmd.StdinPipe()), testkit.Must(cmd.StdoutPipe())
	testkit.Check(g.t, cmd.Start())
	var printed serverSecrets
	testkit.Must(io.WriteString(in, hoasPassword+"\n"))
	testkit.Check(g.t, json.NewDecoder(bufio.NewReader(out)).Decode(&printed))
	testkit.Must(io.WriteString(in, printed.Code+"\n"))
	testkit.Check(g.t, cmd.Wait())
	g.sheet = printed.Code
}

// signInByLink signs the administrator in at an unprotected machine, and gives her a password there.
func (g *guarded) signInByLink(password string) {
	eventually(g.t, "a sign-in link", func() (err error) {
		var link struct {
			SignIn string `json:"sign_in"`
		}
		if err = given(g.t, "", "signin", "--json", "--dir", g.dir).tell(&link); err == nil {
			g.page, err = signIn(link.SignIn)
		}
		return err
	})
	testkit.Check(g.t, g.page.ask("PUT", "session/password", values{"password": password}, nil))
}

func TestAnOfficeMovesToOneSheetAndKeepsItsOwnSheetsAndPasswords(t *testing.T) {
	t.Parallel()
	main := &guarded{t: t, dir: filepath.Join(t.TempDir(), "main")}
	main.foundForPractice()
	main.signIn(hoasPassword)
	unprotected, _ := addByCode(t, main.page, "Máy cũ")
	unprotected.signInByLink(hoasSharedPassword)
	own := values{"password": hoasPassword, "sheet": main.printSheet()}
	testkit.Check(t, main.page.ask("POST", "protection", own, nil))
	wantProtection(t, main.page, true)
	withoutSheet := values{"password": hoasSharedPassword}
	wantStatus(t, http.StatusUnprocessableEntity, unprotected.page.ask("POST", "protection", withoutSheet, nil))
	pc := joinOffice(t, main.page, true)
	eventually(t, "the office's officers at the PC", func() error {
		return pc.page.ask("POST", "recovery", values{"code": pc.sheet}, nil)
	})
	pc.recoverBy(pc.sheet, hoasSharedPassword)

	change := values{"password": hoasPassword, "sheet": main.printSheet(), "shared": true}
	wantStatus(t, http.StatusConflict, pc.page.ask("PUT", "protection/sheet", change, nil))
	testkit.Check(t, main.page.ask("PUT", "protection/sheet", change, nil))
	awaitSheet(t, main.page, 1)
	eventually(t, "protection without a sheet", func() error {
		return unprotected.page.ask("POST", "protection", withoutSheet, nil)
	})
	awaitSheet(t, main.page, 2)
	for _, secret := range []values{{"code": pc.sheet}, {"password": hoasSharedPassword}} {
		pc.startLocked()
		testkit.Check(t, pc.page.ask("POST", "unlock", secret, nil))
		pc.signIn(hoasSharedPassword)
	}
	unprotected.startLocked()
	unprotected.unlock(hoasSharedPassword)

	former := main.sheet
	main.newSheetByCommand()
	awaitSheet(t, main.page, 2)
	unprotected.startLocked()
	testkit.Check(t, unprotected.page.ask("POST", "unlock", values{"code": main.codeFor("Máy cũ")}, nil))
	main.startLocked()
	wantStatus(t, http.StatusUnauthorized, main.page.ask("POST", "unlock", values{"code": former}, nil))
	main.recoverBy(main.sheet, hoasPassword+" rộ")
}
