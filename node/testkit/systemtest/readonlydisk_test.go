//go:build linux && integration

package systemtest

import (
	"archive/zip"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

// readOnlyNode is a stopped node whose disk is mounted read-only.
type readOnlyNode struct {
	t         *testing.T
	disk, dir string
	temp      string // the commands' temporary directory
	password  string // empty unless the node is protected
}

func turnReadOnly(t *testing.T, disk, dir, password string) *readOnlyNode {
	testkit.Check(t, syscall.Mount("", disk, "", syscall.MS_REMOUNT|syscall.MS_RDONLY, ""))
	return &readOnlyNode{t: t, disk: disk, dir: dir, temp: t.TempDir(), password: password}
}

// command runs a command on the node, which must leave nothing in its temporary directory.
func (n *readOnlyNode) command(args ...string) *process {
	n.t.Helper()
	if args = append(args, "--dir", n.dir, "--lang", "en"); n.password != "" {
		args = append(args, "--password-stdin")
	}
	cmd := exec.Command("env", append([]string{"TMPDIR=" + n.temp, testkit.Must(program())}, args...)...)
	p := testkit.Must(start(cmd, n.password+"\n"))
	n.t.Cleanup(p.kill)
	p.code(n.t)
	if left, _ := filepath.Glob(filepath.Join(n.temp, "*")); len(left) > 0 {
		n.t.Errorf("%s has left %v", args[0], left)
	}
	return p
}

// wantReadable checks that every command that only reads finds a citizen's dossier, and returns a new backup.
func (n *readOnlyNode) wantReadable(citizen string) (backups string) {
	t, out := n.t, n.t.TempDir()
	n.command("run").says(t, 1, "First back up to another disk")
	n.command("repair").says(t, 1, "First back up to another disk")
	n.command("doctor").says(t, 1, "First back up to another disk")
	n.command("verify").says(t, 0, "Everything is as it was written")
	n.command("dump", "--collection", "dossiers").says(t, 0, citizen)

	list := filepath.Join(out, "dossiers.csv")
	n.command("export", "--collection", "dossiers", "--search", citizen, list).says(t, 0, "1 rows were written")
	if rows, err := os.ReadFile(list); !strings.Contains(string(rows), citizen) {
		t.Errorf("the list lacks the dossier: %v\n%s", err, rows)
	}
	archive := filepath.Join(out, "all.zip")
	n.command("rescue", "--all", archive).says(t, 0, "were written to")
	files := testkit.Must(zip.OpenReader(archive))
	if !slices.ContainsFunc(files.File, func(f *zip.File) bool { return strings.Contains(f.Name, "dossiers") }) {
		t.Error("the archive has no dossiers")
	}
	testkit.Check(t, files.Close())
	backups = filepath.Join(out, "backups")
	n.command("backup", "--to", backups).says(t, 0, "Backed up")
	return backups
}

// wantRestored restores a backup, and checks that it has exactly the entries that the node's own disk has.
func (n *readOnlyNode) wantRestored(backups string, flags ...string) {
	t, restored := n.t, *n
	restored.dir = filepath.Join(t.TempDir(), "restored")
	before := n.command("dump", "--log").out.String()
	restored.command(append([]string{"restore", "--from", backups}, flags...)...).says(t, 0, "Restored")
	restored.command("verify").says(t, 0, "Everything is as it was written")
	testkit.Check(t, syscall.Mount("", n.disk, "", syscall.MS_REMOUNT, ""))
	for _, at := range []*readOnlyNode{n, &restored} {
		if entries := at.command("dump", "--log").out.String(); entries != before || entries == "" {
			t.Errorf("%s has the entries\n%s\nand the read-only disk had\n%s", at.dir, entries, before)
		}
	}
}

func TestKilledOfficeIsBackedUpAndRescuedFromAReadOnlyDisk(t *testing.T) {
	t.Parallel()
	disk := smallDisk(t, "400m")
	office := founded(t, disk, "office", "01290")
	files := "collections/dossiers/records/" + office.dossier(t, "Nông Văn Mẫu").ID + "/files?name=don.txt"
	testkit.Check(t, office.page.ask("POST", files, "Đơn đề nghị", nil))
	office.kill()
	n := turnReadOnly(t, disk, office.dir, "")
	backups := n.wantReadable("Nông Văn Mẫu")
	n.command("rescue", "--all", filepath.Join(t.TempDir(), "all.zip")).says(t, 0, "attachments (1)")

	stuck := *n
	stuck.temp = filepath.Join(disk, "office", "certificates", "none")
	stuck.command("backup", "--to", backups).says(t, 1, "set TMPDIR")
	n.wantRestored(backups, "--keys", office.dir)
}

// The directory has been moved, as when a disk is put into another machine, so the node wants a new incarnation.
func TestProtectedOfficeOnAReadOnlyDiskStillWantsItsPassword(t *testing.T) {
	t.Parallel()
	disk, g := smallDisk(t, "400m"), foundProtected(t)
	g.place().dossier(t, "Nông Văn Mẫu")
	g.process.kill()
	run(t, "mv", g.dir, disk)
	n := turnReadOnly(t, disk, filepath.Join(disk, filepath.Base(g.dir)), "a thief's guess")
	n.command("backup", "--to", filepath.Join(t.TempDir(), "backups")).says(t, 1, "password is wrong")
	n.password = hoasPassword
	n.wantRestored(n.wantReadable("Nông Văn Mẫu"))
}

func TestKilledProvinceIsBackedUpAndRescuedFromAReadOnlyDisk(t *testing.T) {
	t.Parallel()
	disk := smallDisk(t, "600m")
	province := &place{name: "province", dir: filepath.Join(disk, "province")}
	told(t, "mật khẩu quản trị\n"+passphrase+"\n", "province", "new", "--practice", "--dir", province.dir,
		"--province", "04", "--admin", "Lò Thị Mẫu", "--password-stdin", "--listen", ownAddress())
	province.begun(t)
	office := founded(t, t.TempDir(), "office", "01290")
	told(t, passphrase+"\n", "province", "certify", "--dir", province.dir, "--password-stdin")
	command(t, "join", province.invited(t, "01290"), "--yes", "--dir", office.dir).says(t, 0, "")
	province.has(t, office.dossier(t, "Nông Văn Mẫu"))
	province.kill()
	n := turnReadOnly(t, disk, province.dir, "")
	n.wantRestored(n.wantReadable("Nông Văn Mẫu"), "--keys", province.dir)
}
