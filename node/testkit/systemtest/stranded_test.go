//go:build linux && integration

package systemtest

import (
	"archive/zip"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
)

const (
	lan                             = "vu-thi-lan"
	lansPassword, lansOwnPassword   = "đèo Cò Chạy nhiều sương", "suối Nậm Pồn cạn nước"
	passwordOfNewMain, bySheetRoute = "gió thổi qua đồi chè", "recovery/refounding"
)

// foundShared founds an office with one sheet, its administrator Hoa, and Lan, who is a leader.
func foundShared(t *testing.T) *guarded {
	main := &guarded{t: t, dir: filepath.Join(t.TempDir(), "main")}
	ask, officer := main.wizard(), values{"name": "Nông Thị Hoa", "password": hoasPassword}
	founding := values{"commune": "01290", "officer": officer, "sheet": main.printSheet(), "shared": true}
	testkit.Check(t, ask("POST", "setup", founding, nil))
	main.signIn(hoasPassword)
	leader := values{"name": "Vừ Thị Lan", "roles": []string{"lanh-dao"}}
	testkit.Check(t, main.page.ask("POST", "office/officers", leader, nil))
	return main
}

// addPC adds a PC and waits until it runs.
func addPC(t *testing.T, main *guarded, name string) *guarded {
	pc, _ := addByCode(t, main.page, name)
	awaitAnswer(t, pc.page, bySheetRoute, "locked:false")
	return pc
}

// asLan signs Lan in on a page of her own, with a password, a slip or a code.
func (g *guarded) asLan(secret values) *page {
	g.t.Helper()
	at := pageAt(g.page.url)
	eventually(g.t, "Lan's sign-in", func() error { return at.enter(secret) })
	return at
}

func withPassword(password string) values { return values{"officer": lan, "password": password} }

// giveLanASharedPassword has her use a slip on a PC, and returns her page there.
func giveLanASharedPassword(t *testing.T, main, pc *guarded) *page {
	var printed struct{ Slips []struct{ Code string } }
	testkit.Check(t, main.page.ask("POST", "office/slips", values{"officers": []string{lan}}, &printed))
	at := pc.asLan(withPassword(printed.Slips[0].Code))
	testkit.Check(t, at.ask("PUT", "session/password", values{"password": lansPassword}, nil))
	return at
}

// askToRefound types the office's sheet on a PC's page without a session, with a new sheet.
func (g *guarded) askToRefound(officeSheet string, loseRestricted bool) error {
	request := values{"office_sheet": officeSheet, "sheet": g.printSheet(), "lose_restricted": loseRestricted}
	return pageAt(g.page.url).ask("POST", bySheetRoute, request, nil)
}

// refoundBySheet founds the office again, and signs its administrator in.
func (g *guarded) refoundBySheet(officeSheet string, loseRestricted bool) {
	g.t.Helper()
	eventually(g.t, "the refounding", func() error { return g.askToRefound(officeSheet, loseRestricted) })
	g.recoverBy(g.sheet, passwordOfNewMain)
}

func (g *guarded) unlockBySheet(officeSheet string) error {
	return g.page.ask("POST", bySheetRoute+"/unlock", values{"office_sheet": officeSheet}, nil)
}

func (g *guarded) switchOff() {
	g.process.stop(g.t, syscall.SIGTERM)
	g.process = nil
}

// awaitAnswer waits until the answer of a route, as Go prints it, has a text.
func awaitAnswer(t *testing.T, at *page, path, want string) {
	t.Helper()
	eventually(t, want+" in "+path, func() error {
		var got map[string]any
		err := at.ask("GET", path, nil, &got)
		if err == nil && !strings.Contains(fmt.Sprint(got), want) {
			err = fmt.Errorf("it is %v", got)
		}
		return err
	})
}

func TestTheSheetFoundsAgainOnAMarkedPCThatNobodyCanUnlock(t *testing.T) {
	t.Parallel()
	main := foundShared(t)
	marked := addPC(t, main, "Máy lãnh đạo")
	ordinary := addPC(t, main, "Máy số 2")
	lansPage := giveLanASharedPassword(t, main, ordinary)
	awaitSheet(t, main.page, 2)
	former := main.sheet
	change := values{"password": hoasPassword, "sheet": main.printSheet()}
	testkit.Check(t, main.page.ask("PUT", "protection/sheet", change, nil))
	awaitSheet(t, main.page, 2)
	var sheets struct {
		Machines []struct{ Device, Name string }
	}
	testkit.Check(t, main.page.ask("GET", "protection/office-sheet", nil, &sheets))
	for _, m := range sheets.Machines {
		if m.Name == "Máy lãnh đạo" {
			mark := values{"marked": true, "password": hoasPassword}
			testkit.Check(t, main.page.ask("PUT", "restricted/machines/"+m.Device, mark, nil))
		}
	}
	complaint := testkit.Must(main.page.create("petitions",
		values{"NoiDung": complaintText, "HanChe": true, "PhoiHop": []string{lan}}))
	awaitAnswer(t, lansPage, "collections/petitions/records/"+complaint.ID, complaint.ID)
	awaitAnswer(t, main.page, "protection/holders", "name:Máy lãnh đạo unlocking:[]")
	strangers := testkit.Must(keyring.NewSheet(rand.Reader))

	// While the main machine answers, and on another machine's page, the sheet isn't taken.
	wantStatus(t, http.StatusConflict, marked.askToRefound(main.sheet, false))
	var visited struct{ URL string }
	testkit.Check(t, main.page.ask("POST", "visits", values{"to": "Máy lãnh đạo"}, &visited))
	visitor := &guarded{t: t, page: pageAt(visited.URL)}
	wantStatus(t, http.StatusForbidden, visitor.askToRefound(main.sheet, false))
	main.switchOff()

	// The PCs can't discover each other on the loopback.
	ordinary.switchOff()
	config, other := testkit.Must(datadir.ReadConfig(ordinary.dir)), testkit.Must(datadir.ReadPublic(marked.dir))
	config.Peers = append(config.Peers, datadir.Peer{Device: other.Claims.Device.String(), Address: other.Config.Sync})
	testkit.Check(t, config.Write(ordinary.dir))
	ordinary.startLocked()
	testkit.Check(t, ordinary.page.ask("POST", "unlock", values{"password": lansPassword}, nil))

	// An unmarked PC refuses while the marked one runs, and when that is off, until she accepts the loss.
	awaitAnswer(t, ordinary.page, bySheetRoute, "Máy lãnh đạo is still running")
	wantStatus(t, http.StatusConflict, ordinary.askToRefound(main.sheet, true))
	marked.startLocked()
	awaitAnswer(t, ordinary.page, bySheetRoute, "Máy lãnh đạo]")
	wantStatus(t, http.StatusConflict, ordinary.askToRefound(main.sheet, false))

	awaitAnswer(t, marked.page, bySheetRoute, "locked:true")
	for _, wrong := range []string{former, strangers} {
		wantStatus(t, http.StatusUnauthorized, marked.unlockBySheet(wrong))
	}
	testkit.Check(t, marked.unlockBySheet(main.sheet))
	awaitAnswer(t, marked.page, bySheetRoute, "locked:false")
	for _, wrong := range []string{former, strangers} {
		wantStatus(t, http.StatusUnauthorized, marked.askToRefound(wrong, false))
	}
	marked.refoundBySheet(main.sheet, false)
	read := testkit.Must(marked.page.get("petitions", complaint.ID))
	testkit.Equal(t, "the complaint", read.Values["NoiDung"], complaintText)

	// No administrator signs in on the other PC either, so the old sheet gives the code that rescues its work.
	ordinary.switchOff()
	var answer struct{ Code string }
	request := values{"machine": "Máy số 2", "sheet": main.sheet, "password": passwordOfNewMain}
	testkit.Check(t, marked.page.ask("POST", "protection/office-sheet/code", request, &answer))
	archive := filepath.Join(t.TempDir(), "rescued.zip")
	given(t, answer.Code+"\n", "rescue", archive, "--all", "--restricted", "--dir", ordinary.dir, "--password-stdin",
		"--lang", "en").says(t, 4, "can't decrypt some restricted records or files (1)")
	testkit.Check(t, testkit.Must(zip.OpenReader(archive)).Close())

	added := addPC(t, marked, "Máy số 3")
	lansPage = added.asLan(withPassword(lansPassword))
	awaitAnswer(t, lansPage, "notices", "was typed at Máy lãnh đạo")
	awaitAnswer(t, lansPage, "notices", "opens all old disks and backups")
	marked.startLocked()
	wantStatus(t, http.StatusConflict, marked.unlockBySheet(main.sheet))
	wantStatus(t, http.StatusUnauthorized, marked.page.ask("POST", "unlock", values{"code": main.sheet}, nil))
	marked.unlock(passwordOfNewMain)
}

// The marked main machine is dead, and two PCs found again without knowing of each other.
func TestTwoPCsThatBothFoundAgainStayApartAndOneIsRescuedIntoTheOther(t *testing.T) {
	t.Parallel()
	main := foundShared(t)
	_, machines := marks(t, main.page)
	mark := values{"marked": true, "password": hoasPassword}
	testkit.Check(t, main.page.ask("PUT", "restricted/machines/"+machines[0].Device, mark, nil))
	dossier := main.place().dossier(t, "Nông Văn Mẫu")
	first := addPC(t, main, "Máy số 2")
	second := addPC(t, main, "Máy số 3")
	awaitSheet(t, main.page, 2)
	giveLanASharedPassword(t, main, first)
	second.asLan(withPassword(lansPassword))
	main.switchOff()
	for _, pc := range []*guarded{first, second} {
		awaitAnswer(t, pc.page, bySheetRoute, "readers:[Máy chính]")
		wantStatus(t, http.StatusConflict, pc.askToRefound(main.sheet, false))
		pc.refoundBySheet(main.sheet, true)
		pc.place().has(t, dossier)
		awaitAnswer(t, pc.page, "notices", "can't read the earlier restricted records")
	}
	onlySecond := second.place().dossier(t, "Lý Văn Mẫu")
	chooseMain(t, first.page, passwordOfNewMain)
	added := addPC(t, first, "Máy số 4")
	added.asLan(withPassword(lansPassword))
	if _, err := first.page.get("dossiers", onlySecond.ID); err == nil {
		t.Error("the two offices sync")
	}
	second.switchOff()
	archive := filepath.Join(t.TempDir(), "rescued.zip")
	given(t, passwordOfNewMain+"\n", "rescue", archive, "--dir", second.dir, "--password-stdin").says(t, 0, "")
	workbook := testkit.Must(fs.ReadFile(testkit.Must(zip.OpenReader(archive)), "dossiers.xlsx"))
	file := filepath.Join(t.TempDir(), "dossiers.xlsx")
	testkit.Check(t, os.WriteFile(file, workbook, 0o600))
	given(t, passwordOfNewMain+"\n", "import", file, "--collection", "dossiers", "--dir", first.dir).says(t, 0, "")
	testkit.Equal(t, "the dossiers in the office that stays", testkit.Must(first.page.total("dossiers", values{})), 2)
	given(t, passwordOfNewMain+"\n", "verify", "--dir", first.dir).says(t, 0, "")
}

func TestTheOfficeIsToldWhileItDependsOnOnePerson(t *testing.T) {
	t.Parallel()
	main := foundShared(t)
	wantItem := func(at *page, id string, done bool) {
		t.Helper()
		eventually(t, "the item "+id, func() error {
			var list struct {
				Items []struct {
					ID   string
					Done bool
				}
			}
			err := at.ask("GET", "protection/checklist", nil, &list)
			if err == nil && !strings.Contains(fmt.Sprint(list), fmt.Sprintf("{%s %t}", id, done)) {
				err = fmt.Errorf("it is %v", list)
			}
			return err
		})
	}
	pc, slip := addByCode(t, main.page, "Máy số 2")
	giveLanASharedPassword(t, main, pc)
	awaitAnswer(t, main.page, "protection/holders", "name:Máy số 2 unlocking:["+lan+"]")
	wantItem(main.page, "second-machine", false)
	pc.signIn(slip)
	testkit.Check(t, pc.page.ask("PUT", "session/password", values{"password": hoasSharedPassword}, nil))
	wantItem(main.page, "second-machine", true)

	wantItem(pc.page, "two-holders", false) // Her shared password doesn't unlock the main machine.
	var code struct{ Code string }
	testkit.Check(t, main.page.ask("POST", "office/officers/"+lan+"/code", values{}, &code))
	lansPage := main.asLan(values{"code": code.Code})
	testkit.Check(t, lansPage.ask("PUT", "session/password", values{"password": lansOwnPassword}, nil))
	wantItem(pc.page, "two-holders", true)

	_, machines := marks(t, main.page)
	mark := values{"marked": true, "password": hoasPassword}
	wantItem(main.page, "restricted", false) // Only the main machine has the key.
	testkit.Check(t, main.page.ask("PUT", "restricted/machines/"+machines[1].Device, mark, nil))
	wantItem(main.page, "restricted", true)
}

func TestADisabledOfficerUnlocksAPCUntilItSyncsAndHerSavesArrive(t *testing.T) {
	t.Parallel()
	main := foundShared(t)
	pc := addPC(t, main, "Máy số 2")
	giveLanASharedPassword(t, main, pc)
	awaitAnswer(t, main.page, "protection/holders", "name:Máy số 2 unlocking:["+lan+"]")
	pc.switchOff()
	gone := values{"name": "Vừ Thị Lan", "roles": []string{"lanh-dao"}, "left": "2020-01-01"}
	testkit.Check(t, main.page.ask("PUT", "office/officers/"+lan, gone, nil))
	main.switchOff()

	unlock := func() error { return pc.page.ask("POST", "unlock", values{"password": lansPassword}, nil) }
	var lansPage *page
	for range 2 {
		pc.startLocked()
		testkit.Check(t, unlock())
		lansPage = pc.asLan(withPassword(lansPassword))
	}
	unsent := (&place{name: "PC", dir: pc.dir, page: lansPage}).dossier(t, "Lý Văn Mẫu")
	main.startLocked()
	main.unlock(hoasPassword)
	main.place().has(t, unsent)
	eventually(t, "the end of her slot", func() error {
		if _, err := keyring.ReadOnly(pc.dir, keyring.TypedPassword(lansPassword)); err == nil {
			return errors.New("it still opens")
		}
		return nil
	})
	pc.startLocked()
	wantStatus(t, http.StatusUnauthorized, unlock())
	testkit.Check(t, pc.page.ask("POST", "unlock", values{"code": main.codeFor("Máy số 2")}, nil))
}

func TestTheSheetFoundsNothingInAnOfficeThatHasAProvince(t *testing.T) {
	t.Parallel()
	province := &place{name: "province", dir: filepath.Join(t.TempDir(), "province")}
	foundUnprotectedProvince(t, province.dir, "04", ownAddress())
	province.begun(t)
	main := foundShared(t)
	pc := addPC(t, main, "Máy số 2")
	given(t, hoasPassword+"\n", "join", province.invited(t, "01290"), "--yes", "--dir", main.dir).says(t, 0, "")
	told(t, passphrase+"\n", "province", "certify", "--dir", province.dir, "--password-stdin")
	const refusal = "the office has joined its province"
	awaitAnswer(t, pc.page, bySheetRoute, refusal)
	main.switchOff()
	wantStatus(t, http.StatusConflict, pc.askToRefound(main.sheet, true))
	pc.startLocked()
	awaitAnswer(t, pc.page, bySheetRoute, refusal)
	wantStatus(t, http.StatusConflict, pc.unlockBySheet(main.sheet))
}
