//go:build linux && integration

package systemtest

import (
	"encoding/json"
	"fmt"
	"net/http"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestAClerkFoundsAnOfficeAndMarksTheLeadersPCAsItJoins(t *testing.T) {
	t.Parallel()
	main := &guarded{t: t, dir: filepath.Join(t.TempDir(), "main")}
	ask, officer := main.wizard(), values{"name": "Nông Thị Hoa", "password": hoasPassword}
	testkit.Check(t, ask("POST", "setup", values{
		"commune": "01290", "officer": officer, "post": "Văn thư", "sheet": main.printSheet(), "shared": true,
	}, nil))
	main.signIn(hoasPassword)
	main.startLocked()
	main.unlock(hoasPassword)
	awaitAnswer(t, main.page, "protection/checklist", "done:true id:founder")
	awaitAnswer(t, main.page, "protection/checklist", "done:false id:leader optional:true")
	leader := values{"name": "Vừ Thị Lan", "roles": []string{"lanh-dao"}}
	testkit.Check(t, main.page.ask("POST", "office/officers", leader, nil))
	awaitAnswer(t, main.page, "protection/checklist", "done:true id:leader")

	wantStatus(t, http.StatusConflict, main.page.ask("POST", "office/invitation", nil, nil))
	wrong := values{"choice": "both", "password": lansOwnPassword}
	wantStatus(t, http.StatusUnprocessableEntity, main.page.ask("PUT", "restricted/choice", wrong, nil))
	testkit.Check(t, main.page.ask("PUT", "restricted/choice", values{"choice": "both", "password": hoasPassword}, nil))
	pc := &guarded{t: t, dir: filepath.Join(t.TempDir(), "pc")}
	joinAsChosen(t, main.page, pc.wizard(), "Máy số 2")
	var joined struct{ Device string }
	testkit.Check(t, main.page.ask("GET", "office/invitation", nil, &joined))
	if _, machines := marks(t, main.page); !slices.Contains(machines, markedMachine{joined.Device, false, true}) {
		t.Fatalf("the machines are %+v; want the new one marked", machines)
	}
	var code struct{ Code string }
	testkit.Check(t, main.page.ask("POST", "office/officers/"+lan+"/code", values{"device": joined.Device}, &code))
	lansPage := pc.asLan(values{"code": code.Code})
	testkit.Check(t, lansPage.ask("PUT", "session/password", values{"password": lansOwnPassword}, nil))
	awaitAnswer(t, lansPage, "restricted/records/any", "encrypts:true")
	pc.startLocked()
	testkit.Check(t, pc.page.ask("POST", "unlock", values{"password": lansOwnPassword}, nil))
}

func TestAnEarlierDenouncersNameNeverReachesAPCThatIsInvitedInATerminal(t *testing.T) {
	t.Parallel()
	const denouncer = "Quagga"
	main := foundShared(t)
	complaint := testkit.Must(main.page.create("letters",
		values{"Loai": "denunciation", "NguoiGui": "Lê Thị " + denouncer, "NoiDung": "Thu tiền sai"}))
	files := "collections/letters/records/" + complaint.ID + "/files"
	testkit.Check(t, main.page.ask("POST", files+"?name="+denouncer+".txt", denouncer, nil))

	// The released manual's answers choose nothing.
	given(t, hoasPassword+"\ncó\n", "invite", "--dir", main.dir, "--lang", "en").says(t, 1, "--complaints main")
	awaitAnswer(t, main.page, "restricted", "encrypts:false")

	invite := testkit.Must(beginWith(hoasPassword+"\ncó\n", "invite", "--json", "--complaints", "main",
		"--dir", main.dir))
	t.Cleanup(invite.kill)
	var told struct {
		Code      string
		Addresses []string
	}
	testkit.Check(t, invite.tell(&told))
	pc := &guarded{t: t, dir: filepath.Join(t.TempDir(), "pc")}
	given(t, "có\n", "new", "--dir", pc.dir, "--join", told.Code, "--address", told.Addresses[0],
		"--machine", "Máy số 2").says(t, 0, "")
	var joined struct{ Slip struct{ Code string } }
	invite.says(t, 0, `"state":"joined"`)
	for line := range strings.Lines(invite.out.String()) {
		testkit.Check(t, json.Unmarshal([]byte(line), &joined))
	}
	pc.startLocked()
	pc.unlock(joined.Slip.Code)
	testkit.Check(t, pc.page.ask("PUT", "session/password", values{"password": hoasSharedPassword}, nil))
	awaitAnswer(t, pc.page, "collections/letters/records/"+complaint.ID, "locked:true")

	dump := given(t, hoasSharedPassword+"\n", "dump", "--dir", pc.dir)
	if dump.says(t, 0, complaint.ID); strings.Contains(dump.out.String(), denouncer) {
		t.Error("the PC's dump names the denouncer")
	}
	awaitAnswer(t, main.page, "collections/letters/records/"+complaint.ID, denouncer)
}

func TestALeaderUnlocksThePCThatWasChosenForComplaintsInATerminal(t *testing.T) {
	t.Parallel()
	main := foundShared(t)
	invite := testkit.Must(beginWith(hoasPassword+"\n2\ncó\n", "invite", "--dir", main.dir, "--lang", "en"))
	t.Cleanup(invite.kill)
	pc := &guarded{t: t, dir: filepath.Join(t.TempDir(), "pc")}
	given(t, "có\n", "new", "--dir", pc.dir, "--join", awaitPrinted(t, invite, `code: +(\S+)`),
		"--address", awaitPrinted(t, invite, `address: +([^\s,]+)`), "--machine", "Máy lãnh đạo").says(t, 0, "")
	invite.says(t, 0, "vungxa signin --elsewhere")

	pc.startLocked()
	slip := values{"officer": hoa, "password": awaitPrinted(t, invite, `first time with: (\S+)`)}
	testkit.Check(t, pc.page.ask("POST", "unlock", slip, nil))
	var link struct{ Codes []struct{ Code string } }
	testkit.Check(t, given(t, hoasPassword+"\n", "signin", "--elsewhere", "--officer", lan, "--json",
		"--dir", main.dir).tell(&link))
	lansPage := pc.asLan(values{"code": link.Codes[0].Code})
	testkit.Check(t, lansPage.ask("PUT", "session/password", values{"password": lansOwnPassword}, nil))
	complaint := testkit.Must(main.page.create("petitions", values{"NoiDung": complaintText, "HanChe": true}))
	awaitAnswer(t, lansPage, "collections/petitions/records/"+complaint.ID, complaintText)
	pc.startLocked()
	testkit.Check(t, pc.page.ask("POST", "unlock", values{"password": lansOwnPassword}, nil))
}

// awaitPrinted waits until a command has printed a match of a pattern, and returns its group.
func awaitPrinted(t *testing.T, p *process, pattern string) string {
	t.Helper()
	var match []string
	eventually(t, pattern, func() error {
		if match = regexp.MustCompile(pattern).FindStringSubmatch(p.out.String()); match == nil {
			return fmt.Errorf("it has printed %q and %q", p.out.String(), p.err.String())
		}
		return nil
	})
	return match[1]
}
