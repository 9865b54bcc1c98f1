//go:build linux && integration

package systemtest

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

// Each testdata/protected/VERSION.tar.gz is a protected province as a released program left it: a server, an office
// with an encrypted complaint and an erased dossier, the office's backup, and the secrets that open them. All of its
// data and keys are invented. A release writes its own, once:
//
//	go test -tags integration ./node/testkit/systemtest -run TestReleasedProtectedProvinces -write-protected VERSION
var writeProtected = flag.String("write-protected", "", "make testdata/protected/THIS.tar.gz, which must not exist")

const (
	erasedCitizen = "Hoàng Thị Đã Xóa"
	complaintText = "Cán bộ địa chính đòi thêm tiền"
	// The server's address is signed, so it stays. These ports lie below those that Linux hands out itself.
	protectedLock, protectedServer = "127.0.0.1:28745", "127.0.0.1:28746"
)

// protectedProvince is a stored province in one directory. Its exported fields are stored with it.
type protectedProvince struct {
	ServerSheet, ServerKey, OfficeSheet string
	Dossier, Complaint, Unsent          string

	t              *testing.T
	dir            string
	server, office *guarded
}

func TestReleasedProtectedProvinces(t *testing.T) {
	useShippedProgram(t)
	var lock net.Listener
	eventually(t, "the end of another run of this test", func() (err error) {
		lock, err = net.Listen("tcp", protectedLock)
		return err
	})
	defer lock.Close()
	if *writeProtected != "" {
		t.Run("write", func(t *testing.T) {
			newProtectedProvince(t).write("testdata/protected/" + *writeProtected + ".tar.gz")
		})
	}
	archives, err := filepath.Glob("testdata/protected/*.tar.gz")
	if err != nil || len(archives) == 0 {
		t.Fatal(archives, err)
	}
	for _, archive := range archives {
		t.Run(filepath.Base(archive), func(t *testing.T) {
			p := newProtectedProvince(t)
			tar(t, "-xzf", archive, "-C", p.dir)
			text, err := os.ReadFile(filepath.Join(p.dir, "facts.json"))
			testkit.Check(t, errors.Join(err, json.Unmarshal(text, p)))
			p.opensWhole()
			p.syncs()
			p.restores()
		})
	}
}

func newProtectedProvince(t *testing.T) *protectedProvince {
	dir := t.TempDir()
	return &protectedProvince{
		t: t, dir: dir,
		server: &guarded{t: t, dir: filepath.Join(dir, "server")},
		office: &guarded{t: t, dir: filepath.Join(dir, "office")},
	}
}

func (p *protectedProvince) backup() string { return filepath.Join(p.dir, "backup") }

func (p *protectedProvince) dump(g *guarded) string {
	dumped := given(p.t, g.sheet+"\n", "dump", "--dir", g.dir, "--password-stdin")
	dumped.says(p.t, 0, "")
	return dumped.out.String()
}

// opensWhole compares every record with the released program's dump, and opens each store with its sheet.
func (p *protectedProvince) opensWhole() {
	p.server.sheet, p.office.sheet = p.ServerSheet, p.OfficeSheet
	for _, g := range []*guarded{p.server, p.office} {
		dumped := p.dump(g)
		wantSameRecords(p.t, g.dir, dumped, g.dir+said)
		if strings.Contains(dumped, erasedCitizen) {
			p.t.Errorf("%s has the erased name", g.dir)
		}
		given(p.t, "", "verify", "--dir", g.dir).says(p.t, 1, "")
		given(p.t, g.sheet+"\n", "verify", "--dir", g.dir, "--password-stdin").says(p.t, 0, "")
	}
	given(p.t, p.OfficeSheet+"\n", "verify", "--backup", p.backup(), "--password-stdin").says(p.t, 0, "")
}

// syncs starts the server with its credential and the office with a password.
func (p *protectedProvince) syncs() {
	startWithCredential(p.t, p.server.dir, p.ServerKey)
	p.office.startLocked()
	p.office.unlock(hoasPassword)
	confirmTime(p.t, p.server.dir, p.ServerSheet)
	confirmTime(p.t, p.office.dir, hoasPassword)
	p.shows(p.office)
	awaitErasure(p.t, p.office.page)
	p.office.process.stop(p.t, syscall.SIGTERM)
}

// restores replaces the office with its backup, which gets back from the province what was saved after it.
func (p *protectedProvince) restores() {
	restored := &guarded{t: p.t, dir: filepath.Join(p.dir, "restored")}
	given(p.t, p.OfficeSheet+"\n", "restore", "--from", p.backup(), "--dir", restored.dir, "--password-stdin").
		says(p.t, 0, "Restored")
	restored.startLocked()
	wantStatus(p.t, http.StatusUnauthorized, restored.page.ask("POST", "unlock", values{"code": p.ServerSheet}, nil))
	testkit.Check(p.t, restored.page.ask("POST", "unlock", values{"code": p.OfficeSheet}, nil))
	restored.signIn(hoasPassword)
	p.shows(restored)
}

func (p *protectedProvince) shows(g *guarded) {
	g.place().has(p.t, record{ID: p.Dossier})
	eventually(p.t, "the encrypted complaint", func() error {
		complaint, err := g.page.get("petitions", p.Complaint)
		if err == nil && complaint.Values["NoiDung"] != complaintText {
			err = fmt.Errorf("it has %v", complaint.Values)
		}
		return err
	})
	eventually(p.t, "a receipt for the unsent petition", func() error { return g.place().received(p.Unsent) })
}

// awaitErasure waits until all machines have confirmed an office's latest order to erase.
func awaitErasure(t *testing.T, office *page) {
	eventually(t, "the server's receipt for the erasure", func() error {
		var overview struct{ Orders []struct{ Waiting []values } }
		err := office.ask("GET", "erasures", nil, &overview)
		if err == nil && (len(overview.Orders) == 0 || len(overview.Orders[0].Waiting) > 0) {
			err = fmt.Errorf("the orders are %+v", overview.Orders)
		}
		return err
	})
}

// write has this program make the province.
func (p *protectedProvince) write(archive string) {
	t := p.t
	if !isAbsent(archive) {
		t.Fatalf("%s exists, and is never made again", archive)
	}
	server := p.found()
	p.fill()
	server.process.stop(t, syscall.SIGTERM)
	secrets := protectByCommand(t, server.dir, hoasPassword)
	p.ServerSheet, p.ServerKey, p.OfficeSheet = secrets.Code, secrets.Key, p.office.sheet
	p.server.sheet = secrets.Code

	p.office.process.stop(t, syscall.SIGTERM)
	given(t, hoasPassword+"\n", "backup", "--dir", p.office.dir, "--to", p.backup(), "--password-stdin").says(t, 0, "")
	p.office.process = nil
	p.office.startLocked()
	p.office.unlock(hoasPassword)
	unsent, err := p.office.page.create("petitions", values{"NoiDung": unsentPetition})
	testkit.Check(t, err)
	p.Unsent = unsent.ID
	p.office.process.stop(t, syscall.SIGTERM)

	for _, g := range []*guarded{p.server, p.office} {
		testkit.Check(t, os.WriteFile(g.dir+said, []byte(p.dump(g)), 0o600))
	}
	text, err := json.Marshal(p)
	testkit.Check(t, errors.Join(err, os.WriteFile(filepath.Join(p.dir, "facts.json"), text, 0o600)))
	testkit.Check(t, os.MkdirAll(filepath.Dir(archive), 0o755))
	tar(t, "-czSf", archive, "--exclude=ballast", "--exclude=lock", "--owner=0", "--group=0", "-C", p.dir, ".")
}

// found starts a server, and has an office join it that the wizard has founded protected.
func (p *protectedProvince) found() *place {
	t, server := p.t, &place{name: "server", dir: p.server.dir}
	told(t, hoasPassword+"\n"+passphrase+"\n", "province", "new", "--dir", server.dir, "--province", smallProvince,
		"--machine", "Máy chủ", "--admin", "Nông Thị Hoa", "--password-stdin", "--listen", protectedServer)
	testkit.MakeUnprotected(t, server.dir)
	server.begun(t)
	told(t, passphrase+"\n", "province", "certify", "--dir", server.dir, "--password-stdin")

	ask := p.office.wizard()
	officer := values{"name": "Nông Thị Hoa", "password": hoasPassword}
	founding := values{"commune": smallCommunes[0], "officer": officer, "sheet": p.office.printSheet()}
	testkit.Check(t, ask("POST", "setup", founding, nil))
	p.office.signIn(hoasPassword)
	given(t, hoasPassword+"\n", "join", server.invited(t, smallCommunes[0]), "--yes", "--dir", p.office.dir).
		says(t, 0, "has joined")
	server.invited(t, smallCommunes[1]) // an invitation that nobody has used
	p.office.signIn(hoasPassword)
	return server
}

func (p *protectedProvince) fill() {
	t, office := p.t, p.office.place()
	var marking struct {
		Offices []struct{ Machines []struct{ Device string } }
	}
	testkit.Check(t, office.page.ask("GET", "restricted", nil, &marking))
	mark := values{"marked": true, "password": hoasPassword}
	testkit.Check(t, office.page.ask("PUT", "restricted/machines/"+marking.Offices[0].Machines[0].Device, mark, nil))
	complaint, err := office.page.create("petitions", values{"NoiDung": complaintText, "HanChe": true})
	testkit.Check(t, err)
	p.Dossier, p.Complaint = office.dossier(t, "Nông Văn Mẫu").ID, complaint.ID

	erased := office.dossier(t, erasedCitizen)
	order := values{"records": []string{"dossiers/" + erased.ID}}
	var plan struct{ Mark any }
	testkit.Check(t, office.page.ask("POST", "erasures/plan", order, &plan))
	order["mark"], order["reason"], order["password"] = plan.Mark, "theo đơn đề nghị", hoasPassword
	testkit.Check(t, office.page.ask("POST", "erasures", order, nil))
	awaitErasure(p.t, p.office.page)
	eventually(t, "a receipt for the complaint", func() error { return office.received(p.Complaint) })
}
