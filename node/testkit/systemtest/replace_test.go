//go:build linux && integration

package systemtest

import (
	"archive/zip"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/vungxa/vungxa/node/server/alarms"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/linetest"
)

// These tests follow the page's guide to replacing a machine, with the commands behind its steps.

// pilot is a province and an office with a main machine and a PC. The PC is alone at one end of an Ethernet, so it
// can't reach the province.
type pilot struct {
	*testing.T
	lan               *linetest.LAN
	province, box, pc *place
	backups, key      string
	admits            bool
}

func newPilot(t *testing.T) *pilot { return startPilot(t, false) }

// startPilot gives the province an admission key if admits is set.
func startPilot(t *testing.T, admits bool) *pilot {
	t.Parallel()
	lan, err := linetest.NewLAN()
	if errors.Is(err, linetest.ErrMissing) {
		t.Skipf("SKIPPED: %v", err)
	}
	testkit.Check(t, err)
	t.Cleanup(func() { testkit.Check(t, lan.Close()) })
	p := &pilot{T: t, lan: lan, backups: filepath.Join(t.TempDir(), "backups"), key: filepath.Join(t.TempDir(), "key")}
	p.admits = admits
	p.province, p.pc = p.place("province", lan.A), p.place("pc", lan.B)
	p.command(p.province, "mật khẩu quản trị\n"+passphrase+"\n", "province", "new", "--practice",
		"--province", smallProvince,
		"--admin", "Lò Thị Mẫu", "--password-stdin", "--listen", "127.0.0.1:0").says(t, 0, "")
	if admits {
		p.command(p.province, passphrase+"\n", "province", "admission", "on").says(t, 0, "")
	}
	p.province.begun(t)
	p.box = p.foundAndJoin("box")

	invite := p.command(p.box, "có\n", "invite", "--json")
	var told struct{ Code string }
	testkit.Check(t, invite.tell(&told))
	p.command(p.pc, "có\n", "new", "--join", told.Code, "--machine", "Máy hai").says(t, 0, "")
	invite.says(t, 0, `"state":"joined"`)
	p.startPC()
	p.pcReachesProvince()
	return p
}

func (p *pilot) place(name string, end *linetest.End) *place {
	made := &place{name: name, dir: filepath.Join(p.TempDir(), name), end: end}
	p.Cleanup(func() {
		if made.kill(); p.Failed() && made.process != nil {
			p.Logf("%s said at last: %s", name, tail(made.process.err.String(), 2<<10))
		}
	})
	return made
}

func (p *pilot) command(on *place, input string, args ...string) *process {
	p.Helper()
	return at(p.T, on.end, input, append(args, "--dir", on.dir, "--lang", "en")...)
}

// foundAndJoin founds the office on a new main machine, and joins the province with a new letter.
func (p *pilot) foundAndJoin(name string) *place {
	p.Helper()
	box := p.place(name, p.lan.A)
	p.command(box, "một mật khẩu\n", "new", "--practice", "--commune", smallCommunes[0], "--officer", "Nông Thị Mẫu",
		"--password-stdin").says(p.T, 0, "")
	box.begun(p.T)
	letter := filepath.Join(p.TempDir(), "letter.html")
	p.command(p.province, "", "province", "invite", smallCommunes[0], "--to", letter).says(p.T, 0, "")
	code := typed.FindSubmatch(testkit.Must(os.ReadFile(letter)))
	p.command(box, "", "join", string(code[1])+string(code[2]), "--yes").says(p.T, 0, "")
	if p.admits && p.box == nil {
		p.command(box, "", "join").says(p.T, 0, "has joined")
		return box
	}
	certify := p.command(p.province, passphrase+"\n", "province", "certify", "--password-stdin")
	if certify.says(p.T, 0, ""); p.box == nil { // Later the province's key is still open.
		certify.says(p.T, 0, smallCommunes[0])
	}
	p.command(box, "", "join").says(p.T, 0, "has joined")
	return box
}

func (p *pilot) startPC() {
	p.pc.process = p.command(p.pc, "", "run", "--json")
	eventually(p.T, "an officer at the PC", func() (err error) {
		signIn := p.command(p.pc, "", "signin", "--json")
		var link struct {
			SignIn string `json:"sign_in"`
		}
		if signIn.code(p.T) != 0 || json.Unmarshal([]byte(signIn.out.String()), &link) != nil {
			return errors.New(signIn.err.String())
		}
		p.pc.page, err = signInBy(p.pc.loopback(), link.SignIn)
		return err
	})
}

func (p *pilot) petition(on *place, text string) string {
	p.Helper()
	return testkit.Must(on.page.create("petitions", values{"NoiDung": text})).ID
}

func (p *pilot) arrives(on *place, id string) {
	p.Helper()
	eventually(p.T, "a petition at "+on.name, func() error {
		_, err := on.page.get("petitions", id)
		return err
	})
}

// pcReachesProvince shows that the office works: the PC saves, and gets the province's receipt.
func (p *pilot) pcReachesProvince() {
	p.Helper()
	id := p.petition(p.pc, "ở máy hai")
	eventually(p.T, "the province's receipt at the PC", func() error { return p.pc.received(id) })
}

func (p *pilot) backUp() {
	p.command(p.box, "", "backup", "--to", p.backups, "--new-recovery", p.key).says(p.T, 0, "")
}

func (p *pilot) restore(on *place, more ...string) *process {
	return p.command(on, "", append([]string{"restore", "--from", p.backups, "--identity", p.key}, more...)...)
}

func (p *pilot) revoke(box *place) {
	device := testkit.Must(datadir.ReadDevice(box.dir))
	p.command(p.province, "", "revoke", device.String(), "--reason", "thay máy").says(p.T, 0, "")
}

// rescueInto takes the unsent petitions out of one machine, and imports them on another.
func (p *pilot) rescueInto(from, to *place) {
	p.Helper()
	file, workbook := filepath.Join(p.TempDir(), "work.zip"), filepath.Join(p.TempDir(), "petitions.xlsx")
	p.command(from, "", "rescue", file).says(p.T, 0, "")
	archive := testkit.Must(zip.OpenReader(file))
	defer archive.Close()
	testkit.Check(p.T, os.WriteFile(workbook, testkit.Must(fs.ReadFile(archive, "petitions.xlsx")), 0o600))
	p.command(to, "", "import", "--collection", "petitions", workbook).says(p.T, 0, "")
}

func (p *pilot) provinceHasOnce(text string) {
	p.Helper()
	eventually(p.T, text+" at the province", func() error {
		all, err := p.province.page.all("petitions")
		if n := strings.Count(fmt.Sprint(all), text); err == nil && n != 1 {
			err = fmt.Errorf("it is there %d times", n)
		}
		return err
	})
}

func TestStolenMainMachineIsReplaced(t *testing.T) {
	p := newPilot(t)
	p.pc.kill()
	p.province.kill()
	p.petition(p.box, "chỉ còn trong bản sao lưu")
	p.backUp()
	p.box.kill()
	p.province.begun(t)
	p.startPC()

	p.revoke(p.box)
	p.command(p.province, "", "province", "list").says(t, 0, "revoked and not yet replaced")
	spare := p.place("spare", p.lan.A)
	p.restore(spare).says(t, 1, "the province has revoked the machine in this backup")
	if _, err := datadir.ReadConfig(spare.dir); err == nil {
		t.Fatal("the refused restore has left a node")
	}

	box := p.foundAndJoin("new box")
	p.pcReachesProvince()
	p.restore(spare, "--for-rescue").says(t, 0, "vungxa rescue")
	p.rescueInto(spare, box)
	p.provinceHasOnce("chỉ còn trong bản sao lưu")
}

func TestBrokenMainMachineIsReplacedWithAndWithoutABackup(t *testing.T) {
	p := newPilot(t)
	p.backUp()
	p.box.kill()
	restored := p.place("restored", p.lan.A)
	done := p.restore(restored)
	if done.says(t, 0, "Restored"); strings.Contains(done.err.String(), "couldn't be") {
		t.Errorf("the province wasn't asked: %s", done.err.String())
	}
	config := testkit.Must(datadir.ReadConfig(restored.dir))
	config.Sync = "0.0.0.0:8810" // The PC knows only the old address.
	testkit.Check(t, config.Write(restored.dir))
	restored.begun(t)
	p.pcReachesProvince()

	p.province.kill()
	onlyOnPC := p.petition(restored, "chỉ còn ở máy hai")
	p.arrives(p.pc, onlyOnPC)
	restored.kill()
	p.province.begun(t)
	p.foundAndJoin("new box")
	p.arrives(p.province, onlyOnPC)
	p.revoke(restored)
	p.pcReachesProvince()
	p.provinceHasOnce("chỉ còn ở máy hai")
}

// An office that can't ask its province restores a revoked machine. The first USB drive that comes back stops it.
func TestRevokedMachineThatWasRestoredOfflineIsStoppedAndRescued(t *testing.T) {
	p := newPilot(t)
	p.backUp()
	p.box.kill()
	p.pc.kill()
	p.revoke(p.box)
	trapped, drive := p.place("trapped", p.lan.B), t.TempDir()
	done := p.restore(trapped)
	if done.says(t, 0, "Restored"); !strings.Contains(done.err.String(), "couldn't be asked") {
		t.Errorf("there is no warning: %s", done.err.String())
	}
	trapped.begun(t)
	p.petition(trapped, "lưu trên máy đã bị cắt")
	p.command(trapped, "", "bundle", "export", "--to", drive).code(t)
	imported := p.command(p.province, "", "bundle", "import", "--from", drive)
	imported.says(t, 3, "is revoked, so its unsent work isn't accepted. Take this drive back")
	if strings.Contains(imported.out.String(), "nothing new") {
		t.Errorf("the province treats the machine as any other: %s", imported.out.String())
	}
	p.command(trapped, "", "bundle", "import", "--from", drive).says(t, 1, "has revoked this machine")
	p.command(trapped, "", "join").says(t, 1, "has revoked this machine")
	if _, err := trapped.page.create("petitions", values{"NoiDung": "nữa"}); err == nil {
		t.Error("the machine still takes work")
	}
	p.rescueInto(trapped, p.foundAndJoin("new box"))
	p.provinceHasOnce("lưu trên máy đã bị cắt")
}

func TestLostMajorityIsAnAlarmWithoutALeader(t *testing.T) {
	t.Parallel()
	var heard atomic.Bool
	hook := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var body struct{ Alarms []alarms.Alarm }
		if json.NewDecoder(r.Body).Decode(&body) == nil && len(body.Alarms) == 1 && body.Alarms[0].Kind == "majority" {
			heard.Store(true)
		}
	}))
	defer hook.Close()
	c := newCluster(t, 0, t.TempDir)
	channels := alarms.Channels{Security: "starttls", Webhook: hook.URL}
	c.must(c.members[0].page.ask(http.MethodPut, "/province/alarms", channels, nil))
	c.add(c.members[0])
	c.members[0].kill()
	eventually(t, "the alarm of the member that is left", func() error {
		if !heard.Load() {
			return errors.New("nothing was sent")
		}
		return nil
	})
}
