//go:build linux && integration

package systemtest

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

// hang makes every attempt to read a file block in the kernel, as on a dead network share. A named pipe does that
// without root or FUSE.
func hang(t *testing.T, file string) (answer func()) {
	testkit.Check(t, errors.Join(
		os.Link(file, file+".real"), syscall.Mkfifo(file+".pipe", 0o600), os.Rename(file+".pipe", file)))
	return func() {
		pipe := testkit.Must(os.OpenFile(file, os.O_RDWR, 0))
		testkit.Check(t, errors.Join(os.Rename(file+".real", file), pipe.Close()))
	}
}

func TestAServerGoesOnWhileItsBackupDriveHangs(t *testing.T) {
	t.Parallel()
	d := newWorkingDay(t)
	d.server.begun(t)
	key := filepath.Join(t.TempDir(), "key")
	d.must(os.WriteFile(key, []byte(d.backUp(d.server)), 0o600))
	set := filepath.Dir(d.journals()[0])
	answer := hang(t, filepath.Join(set, "set.key"))

	d.do("POST", "office/officers", leaver)
	testkit.Equal(t, "the exit code", d.server.process.stop(t, syscall.SIGTERM), 0)
	d.must(d.server.run())
	for _, name := range []string{"status", "doctor"} {
		said := strings.Join(strings.Fields(command(t, name, "--dir", d.server.dir).out.String()), " ")
		if !strings.Contains(said, "Ổ sao lưu không trả lời") {
			t.Errorf("%s says: %s", name, said)
		}
	}
	d.do("POST", "office/officers", values{"name": "Giàng Thị Mới", "roles": leaver["roles"]})

	answer()
	eventually(t, "the drive is connected", func() error {
		if state := fmt.Sprint(d.do("GET", "office/backup/daily", nil)); !strings.Contains(state, "connected:true") {
			return errors.New(state)
		}
		return nil
	})
	d.halt(d.server)
	d.server.dir = filepath.Join(t.TempDir(), "restored")
	told(t, "", "restore", "--from", set, "--dir", d.server.dir, "--identity", key)
	d.server.begun(t)
	var list any
	d.must(d.server.page.ask("GET", "office/officers", nil, &list))
	officers := fmt.Sprint(list)
	if !strings.Contains(officers, "Vàng A Mẫu") || !strings.Contains(officers, "Giàng Thị Mới") {
		t.Errorf("the backups lack what was decided while they hung: %s", officers)
	}
}
