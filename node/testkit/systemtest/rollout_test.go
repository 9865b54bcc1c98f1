//go:build linux && integration

package systemtest

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

const keepersPassword = "mùa lúa chín trên nương"

// answer runs a command in English with lines on its standard input.
func answer(t *testing.T, lines []string, args ...string) *process {
	t.Helper()
	p := testkit.Must(beginWith(strings.Join(lines, "\n")+"\n", append(args, "--lang", "en")...))
	t.Cleanup(p.kill)
	p.code(t)
	return p
}

func onDocument(t *testing.T, folder, id string) string {
	page := testkit.Must(os.ReadFile(filepath.Join(folder, "vungxa-safe.html")))
	return string(regexp.MustCompile(`id="` + id + `">(.*)</`).FindSubmatch(page)[1])
}

func TestGuidedSetupFoundsThePartysServer(t *testing.T) {
	t.Parallel()
	dir, papers := filepath.Join(t.TempDir(), "server"), t.TempDir()
	setup := func(organisation string) *process {
		return answer(t, []string{"ha noi", "Lò Thị Mẫu", keepersPassword, "127.0.0.1", ""}, "province", "setup",
			"--organisation", organisation, "--dir", dir, "--to", papers, "--listen", "127.0.0.1:0")
	}
	setup("club").says(t, 1, "choose party or front")
	setup("party").says(t, 0, "Founded the server")
	page := testkit.Must(os.ReadFile(filepath.Join(papers, "vungxa-safe.html")))
	if !strings.Contains(string(page), "Thành ủy Hà Nội") {
		t.Error("the document for the safe doesn't name the Party committee")
	}
	if got := testkit.Must(datadir.ReadConfig(dir)).Province.Code; got != "01/party" {
		t.Errorf("the server is that of %q", got)
	}
}

func TestGuidedSetupFoundsServerThatAdmitsByItself(t *testing.T) {
	t.Parallel()
	dir, papers, drive := filepath.Join(t.TempDir(), "server"), t.TempDir(), t.TempDir()
	backups := testkit.OtherDisk(t)
	answer(t, []string{"cao bang", "Lò Thị Mẫu", keepersPassword, "127.0.0.1", backups},
		"province", "setup", "--practice", "--dir", dir, "--to", papers, "--listen", "127.0.0.1:0").
		says(t, 0, "Backed up to")
	sheet, phrase := onDocument(t, papers, "sheet"), onDocument(t, papers, "passphrase")

	run := exec.Command("env", "CREDENTIALS_DIRECTORY="+papers, testkit.Must(program()),
		"run", "--dir", dir, "--listen", "127.0.0.1:0")
	server := testkit.Must(start(run, ""))
	t.Cleanup(server.kill)
	atServer := func(lines []string, args ...string) *process {
		return answer(t, append([]string{sheet}, lines...), append(args, "--dir", dir)...)
	}
	eventually(t, "the server, unlocked by its credential", func() error {
		if status := answer(t, nil, "province", "member", "status", "--dir", dir); status.code(t) != 0 {
			return errors.Join(errors.New(status.err.String()), server.running())
		}
		return nil
	})
	letter := func(commune string) string {
		file := filepath.Join(t.TempDir(), "letter.html")
		atServer(nil, "province", "invite", commune, "--to", file).says(t, 0, "")
		code := typed.FindSubmatch(testkit.Must(os.ReadFile(file)))
		return string(code[1]) + string(code[2])
	}
	join := func(office *place, args ...string) *process {
		return answer(t, nil, append([]string{"join", "--dir", office.dir}, args...)...)
	}

	join(founded(t, t.TempDir(), "near", "01290"), letter("01290"), "--yes").says(t, 0, "has joined")
	far := founded(t, t.TempDir(), "far", "01273")
	join(far, letter("01273"), "--stick", drive).says(t, 0, "")
	atServer([]string{""}, "province", "certify", "--stick", drive).says(t, 0, "answers written on USB drives: 1")
	join(far, "--stick", drive).says(t, 0, "")
	join(far, "--yes").says(t, 0, "has joined")

	join(founded(t, t.TempDir(), "again", "01290"), letter("01290"), "--yes").says(t, 0, "still has to certify")
	atServer([]string{phrase}, "province", "certify").says(t, 0, "(joins again)")
	atServer(nil, "audit").says(t, 0, "Phường Thục Phán (")
	atServer(nil, "province", "web", "--hamlet-phones", "on").says(t, 0, "Hamlets' phones: on")
	atServer(nil, "province", "web", "--page-name", "vungxa.example.org").says(t, 0, "vungxa.example.org")
	eventually(t, "the reopened server", func() error {
		if shown := atServer(nil, "province", "web"); !strings.Contains(shown.out.String(), "vungxa.example.org") {
			return fmt.Errorf("%s%s", shown.out.String(), shown.err.String())
		}
		return server.running()
	})

	server.stop(t, syscall.SIGTERM)
	restored := filepath.Join(t.TempDir(), "restored server")
	from := testkit.Must(filepath.Glob(filepath.Join(backups, "vungxa-daily", "*[^t]")))[0] // not the marker
	answer(t, []string{sheet}, "restore", "--from", from, "--dir", restored, "--password-stdin").says(t, 0, "")
	list := answer(t, []string{sheet}, "province", "list", "--dir", restored, "--json", "--password-stdin")
	if list.says(t, 0, `"address":"127.0.0.1`); strings.Contains(list.out.String(), `"admits"`) {
		t.Error("a backup has brought the admission key back")
	}
}

func TestGuidedSetupLeavesNothingAfterMistake(t *testing.T) {
	t.Parallel()
	for says, lines := range map[string][]string{
		"no province is":        {"nowhere"},
		"wasn't answered":       {"04", "Lò Thị Mẫu", keepersPassword},
		"at least":              {"04", "Lò Thị Mẫu", "short"},
		"isn't a server's":      {"04", "Lò Thị Mẫu", keepersPassword, "not an address"},
		"there is no directory": {"04", "Lò Thị Mẫu", keepersPassword, "example.org", filepath.Join(t.TempDir(), "none")},
		"on the same disk":      {"04", "Lò Thị Mẫu", keepersPassword, "example.org", t.TempDir()},
		"the machine's name is": {"04", "Lò Thị Mẫu", keepersPassword, "example.org", ""},
	} {
		folder := t.TempDir()
		answer(t, lines, "province", "setup", "--dir", filepath.Join(folder, "server"), "--to", folder,
			"--machine", strings.Repeat("x", 65)).says(t, 1, says)
		if left := testkit.Must(os.ReadDir(folder)); len(left) != 0 {
			t.Errorf("%s: %v is left", says, left)
		}
	}
}

// The restored main machine gets the PC's later saves from the province, which has only the admission key's word for
// the office. Its replacement needs the province's own.
func TestAdmittedOfficeIsRestoredAndReplaced(t *testing.T) {
	p := startPilot(t, true)
	p.backUp()
	later := p.petition(p.pc, "sau bản sao lưu")
	p.arrives(p.province, later)
	p.pc.kill()
	p.box.kill()
	p.box = p.place("restored", p.lan.A)
	p.restore(p.box).says(t, 0, "")
	p.box.begun(t)
	p.arrives(p.box, later)

	p.box.kill()
	p.revoke(p.box)
	p.box = p.foundAndJoin("replacement")
	p.arrives(p.box, later)
	p.startPC()
	p.pcReachesProvince()
}

func TestMembersSharePasswordsAndSignInWithoutMajority(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 0, t.TempDir)
	c.add(c.members[0])
	first, second := c.members[0], c.members[1]
	signsIn := func(at *place, password string) error {
		credentials := map[string]string{"officer": "lo-thi-mau", "password": password}
		return at.officer().ask("POST", "session", credentials, nil)
	}
	eventually(t, "her password at the new member", func() error { return signsIn(second, "mật khẩu quản trị") })
	first.kill()
	c.must(signsIn(second, "mật khẩu quản trị"))
}
