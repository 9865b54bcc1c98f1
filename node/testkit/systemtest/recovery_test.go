//go:build linux && integration

package systemtest

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

// backedUpOffice is an office at rest, and where its backups and their recovery key go.
type backedUpOffice struct {
	*testing.T
	dir, backups, key string
}

func newBackedUpOffice(t *testing.T, parent string) backedUpOffice {
	o := backedUpOffice{t, filepath.Join(parent, "office"), filepath.Join(parent, "backups"), filepath.Join(parent, "key")}
	told(t, "một mật khẩu\n", "new", "--practice", "--dir", o.dir, "--commune", "03388", "--officer", "Nông Thị Hoa",
		"--password-stdin")
	return o
}

func (o backedUpOffice) backUp() {
	args := []string{"backup", "--dir", o.dir, "--to", o.backups}
	if isAbsent(o.key) {
		args = append(args, "--new-recovery", o.key)
	}
	told(o.T, "", args...)
}

func (o backedUpOffice) restore(name string) string {
	dir := filepath.Join(filepath.Dir(o.dir), name)
	told(o.T, "", "restore", "--from", o.backups, "--identity", o.key, "--dir", dir)
	return dir
}

func (o backedUpOffice) verify() *process {
	return command(o.T, "verify", "--backup", o.backups, "--identity", o.key, "--lang", "en")
}

func TestBackupInADirectoryWithBracketsHasItsCertificates(t *testing.T) {
	t.Parallel()
	parent := filepath.Join(t.TempDir(), "Dữ liệu [xã]")
	o := newBackedUpOffice(t, parent)
	o.backUp()
	o.verify().says(t, 0, "Everything is as it was written")
	if isAbsent(filepath.Join(o.restore("restored"), datadir.CertificateFile(0))) {
		t.Error("the restored office lacks its office's certificate")
	}
	command(t, "dump", "--dir", parent, "--lang", "en").says(t, 1, "isn't a node but contains some")
}

func TestVerifyFindsABackupWithoutCertificates(t *testing.T) {
	t.Parallel()
	o := newBackedUpOffice(t, t.TempDir())
	certificates, away := filepath.Join(o.dir, datadir.DirCertificates), filepath.Join(t.TempDir(), "away")
	for _, move := range [][2]string{{certificates, away}, {away, certificates}} {
		testkit.Check(t, os.Rename(move[0], move[1]))
		o.backUp()
	}
	verified := o.verify()
	verified.says(t, 4, "000001: The backup lacks the node's certificates")
	if said := verified.out.String(); strings.Contains(said, "000002") {
		t.Errorf("the complete backup is reported too: %s", said)
	}
}

// A backup holds no index, so the first command after a restore finds it being built.
func TestCommandsWorkRightAfterARestore(t *testing.T) {
	t.Parallel()
	o, files := newBackedUpOffice(t, t.TempDir()), t.TempDir()
	rows := "NoiDung,NgayTiepNhan\n"
	for i := range 900 {
		rows += fmt.Sprintf("Mương cạn %d,2026-03-04\n", i)
	}
	list := filepath.Join(files, "list.csv")
	testkit.Check(t, os.WriteFile(list, []byte(rows), 0o600))
	told(t, "", "import", "--dir", o.dir, "--collection", "petitions", list)
	o.backUp()
	for i, c := range []struct {
		args []string
		says string
	}{
		{[]string{"export", "--collection", "petitions", filepath.Join(files, "out.csv")}, "900 rows were written"},
		{[]string{"kpi", "explain", "petitions.received", "--period", "2026-03"}, "2026-03-04  TẠM-"},
		{[]string{"import", "--collection", "petitions", list}, "unchanged 900"},
	} {
		command(t, append(c.args, "--dir", o.restore(fmt.Sprint("restored-", i)), "--lang", "en")...).says(t, 0, c.says)
	}
}

func TestThePaperResetsAForgottenPassphrase(t *testing.T) {
	t.Parallel()
	const chosen = "một câu mới dễ nhớ"
	for level, flags := range map[string][]string{"province": {"--province", smallProvince}, "centre": nil} {
		t.Run(level, func(t *testing.T) {
			dir, page := filepath.Join(t.TempDir(), level), filepath.Join(t.TempDir(), "key.html")
			run := func(input string, args ...string) *process {
				args = append([]string{level}, args...)
				p, err := beginWith(input+"\n", append(args, "--dir", dir, "--password-stdin", "--lang", "en")...)
				testkit.Check(t, err)
				t.Cleanup(p.kill)
				return p
			}
			found := []string{"new", "--practice", "--admin", "Lò Thị Mẫu", "--listen", "127.0.0.1:0"}
			run("mật khẩu quản trị\n"+passphrase, append(found, flags...)...).says(t, 0, "")
			run(passphrase, "key", "print", "--to", page).says(t, 0, "")
			html, err := os.ReadFile(page)
			testkit.Check(t, err)
			paper := ""
			for _, line := range regexp.MustCompile(`<li>(.*?)</li>`).FindAllStringSubmatch(string(html), -1) {
				paper += line[1] + "\n"
			}
			run(paper+chosen, "key", "enter").says(t, 0, "The "+level+"'s key is back")
			run(passphrase, "certify").says(t, 1, "vungxa "+level+" key enter")
			run(chosen, "certify").says(t, 0, "certified: 0")
		})
	}
}

func isAbsent(path string) bool {
	_, err := os.Stat(path)
	return err != nil
}
