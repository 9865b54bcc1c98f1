//go:build linux && integration

package systemtest

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

const passphrase = "một câu dài của tỉnh"

// ownAddress asks for any port on a loopback address that no other test uses, so it stays free while its node is down.
func ownAddress() string { return testkit.Loopback() + ":0" }

// told runs a command that reads lines, and fails unless it ends well.
func told(t *testing.T, input string, args ...string) {
	t.Helper()
	p, err := beginWith(input, args...)
	testkit.Check(t, err)
	t.Cleanup(p.kill)
	p.says(t, 0, "")
}

// foundUnprotectedProvince founds a real province as a release before 1.4.0 did. Real offices can join it, and its
// commands ask for no password.
func foundUnprotectedProvince(t *testing.T, dir, code, listen string) {
	t.Helper()
	told(t, "mật khẩu quản trị\n"+passphrase+"\n", "province", "new", "--practice", "--dir", dir, "--province", code,
		"--admin", "Lò Thị Mẫu", "--password-stdin", "--listen", listen)
	testkit.MakeUnprotected(t, dir)
}

// foundedUnprotected is like founded, for a real office as a release before 1.4.0 founded it.
func foundedUnprotected(t *testing.T, dir, name, commune string) *place {
	t.Helper()
	p := &place{name: name, dir: filepath.Join(dir, name)}
	told(t, hoasPassword+"\n", "new", "--dir", p.dir, "--commune", commune, "--officer", "Nông Thị Hoa", "--password-stdin")
	testkit.MakeUnprotected(t, p.dir)
	p.begun(t)
	return p
}

// founded is an office that was founded alone, and runs.
func founded(t *testing.T, dir, name, commune string) *place {
	t.Helper()
	p := &place{name: name, dir: filepath.Join(dir, name)}
	told(t, "một mật khẩu\n", "new", "--practice", "--dir", p.dir, "--commune", commune, "--officer", "Nông Thị Hoa",
		"--password-stdin")
	p.begun(t)
	return p
}

// begun runs a node at a port of its own.
func (p *place) begun(t *testing.T) {
	t.Helper()
	c, err := datadir.ReadConfig(p.dir)
	if err == nil {
		c.HTTP = "127.0.0.1:0"
		err = c.Write(p.dir)
	}
	if err == nil {
		err = p.run()
	}
	if err != nil {
		t.Fatalf("%s: %v", p.name, err)
	}
	t.Cleanup(p.kill)
}

// dossier saves one.
func (p *place) dossier(t *testing.T, of string) record {
	t.Helper()
	r, err := p.page.create("dossiers", values{"MaTTHC": "2.000815", "ChuHoSo": of, "TrangThaiHoSo": "2", "NgayTiepNhan": "2026-03-04T03:00:00Z"})
	testkit.Check(t, err)
	return r
}

// has waits until a dossier is at a node.
func (p *place) has(t *testing.T, r record) {
	t.Helper()
	eventually(t, "a dossier at "+p.name, func() error {
		_, err := p.page.get("dossiers", r.ID)
		return err
	})
}

// joined waits until an office is in its province.
func (p *place) joined(t *testing.T) {
	t.Helper()
	eventually(t, p.name+" in its province", func() error {
		var state struct {
			Province string `json:"province"`
		}
		err := p.page.ask("GET", "/office/province", nil, &state)
		if err == nil && state.Province != "Tỉnh Cao Bằng" {
			err = fmt.Errorf("it is in %q", state.Province)
		}
		return err
	})
}

var typed = regexp.MustCompile(`<b>([^<]+/)<br>([A-Z0-9-]+)</b>`)

// invited gives what stands on the letter of a commune.
func (p *place) invited(t *testing.T, commune string) string {
	t.Helper()
	to := filepath.Join(t.TempDir(), "letters.html")
	told(t, "", "province", "invite", commune, "--dir", p.dir, "--to", to)
	b, err := os.ReadFile(to)
	found := typed.FindSubmatch(b)
	if err != nil || found == nil {
		t.Fatalf("no letter for %s: %v", commune, err)
	}
	return string(found[1]) + string(found[2])
}

// TestProvince founds a province and two offices that have worked alone. One joins by the
// line, one by a stick; whoever comes with a wrong code hears what to do. Then a machine that
// held its office's key is lost, and the records come back to a new one.
func TestProvince(t *testing.T) {
	t.Parallel()
	dir, stick := t.TempDir(), t.TempDir()
	province := &place{name: "province", dir: filepath.Join(dir, "province")}
	told(t, "mật khẩu quản trị\n"+passphrase+"\n", "province", "new", "--practice", "--dir", province.dir, "--province",
		"04", "--admin", "Lò Thị Mẫu", "--password-stdin", "--listen", ownAddress())
	province.begun(t)
	near, far := founded(t, dir, "near", "01290"), founded(t, dir, "far", "01273")
	first, second := near.dossier(t, "Nông Văn Mẫu"), far.dossier(t, "Hoàng Thị Mẫu")
	code := province.invited(t, "01290")
	address, _, _ := strings.Cut(code, "/")
	for _, wrong := range []struct {
		name, code, says string
		at               *place
	}{
		{"another commune's", code, "This invitation is for Xã Bảo Lâm", far},
		{"nobody's", address + "/ZZZZ-ZZZZ-ZZZZ-ZZZZ-ZZZZ", "doesn't know this code", near},
		{"mistyped", code[:len(code)-4] + "ZZZZ", "The code is mistyped", near},
		{"half a code", code[:len(code)-5], "has 20 letters", near},
		{"no address", code[len(address)+1:], "Type the address before the slash", near},
		{"at the province", code, "This invitation is for Xã Bảo Lâm", province},
	} {
		t.Run(wrong.name, func(t *testing.T) {
			command(t, "join", wrong.code, "--dir", wrong.at.dir, "--lang", "en").says(t, 1, wrong.says)
		})
	}

	command(t, "join", code, "--yes", "--dir", near.dir, "--lang", "en").says(t, 0, "still has to certify it")
	told(t, passphrase+"\n", "province", "certify", "--dir", province.dir, "--password-stdin")
	command(t, "join", "--dir", near.dir, "--lang", "en").says(t, 0, "The office has joined")
	near.joined(t)
	province.has(t, first)
	command(t, "join", code, "--dir", near.dir, "--lang", "en").says(t, 0, "has joined")

	command(t, "join", province.invited(t, "01273"), "--stick", stick, "--dir", far.dir, "--lang", "en").says(t, 0, "The request is on the USB drive")
	told(t, passphrase+"\n", "province", "certify", "--dir", province.dir, "--stick", stick, "--password-stdin")
	command(t, "join", "--stick", stick, "--dir", far.dir, "--lang", "en").says(t, 0, "Join Tỉnh Cao Bằng? This office's records will go to it")
	command(t, "join", "--yes", "--dir", far.dir, "--lang", "en").says(t, 0, "has joined Tỉnh Cao Bằng")
	province.has(t, second)

	near.kill()
	again := founded(t, dir, "again", "01290")
	command(t, "join", code, "--dir", again.dir, "--lang", "en").says(t, 1, "Another office has used this invitation")
	command(t, "join", province.invited(t, "01290"), "--yes", "--dir", again.dir, "--lang", "en").says(t, 0, "has joined")
	again.has(t, first)
	third := again.dossier(t, "Lý Văn Mẫu")
	province.has(t, third)
	if err := errors.Join(province.process.running(), far.process.running(), again.process.running()); err != nil {
		t.Error(err)
	}
}

func carryDrive(t *testing.T, from, to *place, flags ...string) {
	drive := t.TempDir()
	told(t, "", append([]string{"bundle", "export", "--to", drive, "--dir", from.dir}, flags...)...)
	told(t, "", "bundle", "import", "--from", drive, "--dir", to.dir)
}
