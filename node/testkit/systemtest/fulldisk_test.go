//go:build linux && integration

package systemtest

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/testkit"
)

// TestFullDiskOfTheBox fills the box's disk while box and laptop save, import and
// sync, with what a neighbour writes. The box goes on showing records and says what
// to do, starts again on the full disk, and goes on by itself when there is room;
// nothing that was acknowledged is gone.
func TestFullDiskOfTheBox(t *testing.T) {
	t.Parallel()
	disk, c := smallDisk(t, "400m"), newShippedCommune(t)
	run(t, "mv", c.box.dir, disk)
	c.box.dir = filepath.Join(disk, c.box.name)
	c.run()
	c.atWork(func() {
		c.received(10)
		neighbour := filepath.Join(disk, "neighbour")
		c.fillsDisk(neighbour)
		c.refusesToSave("on a full disk")
		if _, err := c.box.page.total("dossiers", values{}); err != nil {
			t.Errorf("the box shows nothing on a full disk: %v", err)
		}
		if err := c.box.process.running(); err != nil {
			t.Error(err)
		}
		c.box.kill()
		c.run(c.box)
		c.refusesToSave("after a start on a full disk")
		c.must(os.Remove(neighbour))
		eventually(t, "the box to save again", func() error {
			_, err := c.box.page.create("petitions", values{"NoiDung": "Ổ đĩa đã có chỗ"})
			return err
		})
	})
	c.stop()
	c.sameLogs()
}

// refusesToSave waits until the box refuses a save with the sentence for the
// officer.
func (c *commune) refusesToSave(when string) {
	c.t.Helper()
	eventually(c.t, "the sentence "+when, func() error {
		_, err := c.box.page.create("petitions", values{"NoiDung": "Ổ đĩa đầy"})
		if err == nil || !strings.Contains(err.Error(), "disk is almost full") {
			return fmt.Errorf("a save %s: %w", when, errors.Join(err, errors.New("want the sentence")))
		}
		return nil
	})
}

// smallDisk is a file system in memory.
func smallDisk(t *testing.T, size string) string {
	t.Helper()
	if os.Geteuid() != 0 {
		t.Skip("SKIPPED full disks: mounting a tmpfs needs root")
	}
	dir := t.TempDir()
	if err := syscall.Mount("tmpfs", dir, "tmpfs", 0, "size="+size); err != nil {
		t.Skipf("SKIPPED full disks: this machine mounts no tmpfs: %v", err)
	}
	t.Cleanup(func() {
		if err := syscall.Unmount(dir, syscall.MNT_DETACH); err != nil {
			t.Error(err)
		}
	})
	return dir
}

// fillsDisk writes a file until nothing is left: in pieces far smaller than low water,
// between which the box has tried a save and so has looked at its disk, until it
// refuses; then the rest at once.
func (c *commune) fillsDisk(name string) {
	c.t.Helper()
	f, err := os.Create(name)
	testkit.Check(c.t, err)
	piece := make([]byte, 16<<20)
	for full := false; !full; {
		if _, err := f.Write(piece); err != nil {
			c.t.Fatal("the box saves on a disk without room", err)
		}
		eventually(c.t, "an answer while the disk fills", func() error {
			_, err := c.box.page.create("petitions", values{"NoiDung": "Ổ đĩa đang đầy"})
			if full = err != nil && strings.Contains(err.Error(), "disk is almost full"); full {
				return nil
			}
			return err
		})
	}
	for err == nil {
		_, err = f.Write(piece)
	}
	if err = errors.Join(err, f.Close()); !errors.Is(err, syscall.ENOSPC) {
		c.t.Fatal(err)
	}
}

// TestFullDiskOfASingleServer checks that the server, its administrator's requests and an office all name the cause,
// and that all go on by themselves when there is room.
func TestFullDiskOfASingleServer(t *testing.T) {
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

	neighbour := filepath.Join(disk, "neighbour")
	var room syscall.Statfs_t
	testkit.Check(t, syscall.Statfs(disk, &room))
	run(t, "fallocate", "-l", fmt.Sprint(int64(room.Bavail)*room.Bsize-48<<20), neighbour)
	unsent := office.dossier(t, "Hoàng Thị Mẫu")
	direct := func() error {
		return province.page.ask("POST", "directives", values{
			"text": "Giảm hồ sơ quá hạn", "owner": "Văn phòng", "units": []string{},
			"deadline": time.Now().AddDate(0, 1, 0).Format(time.DateOnly),
			"aims":     []values{{"figure": "dossiers.on_time", "target": 95}},
		}, nil)
	}
	if err := direct(); err == nil || !strings.Contains(err.Error(), "full") {
		t.Errorf("sending a directive: %v", err)
	}
	command(t, "province", "member", "status", "--dir", province.dir, "--lang", "en").says(t, 0, "A full disk keeps")
	doctorNamesTheCause := func() error {
		var diagnosis json.RawMessage
		err := office.page.ask("POST", "node/doctor", nil, &diagnosis)
		if said := string(diagnosis); !strings.Contains(said, "is full, so it takes nothing") ||
			strings.Contains(said, "accepts this machine") {
			return errors.Join(err, errors.New(said))
		}
		return nil
	}
	eventually(t, "the office's doctor to name the cause", doctorNamesTheCause)

	// Without any room, the server can't even store the start of a session.
	rest := filepath.Join(disk, "rest")
	if err := os.WriteFile(rest, make([]byte, 64<<20), 0o600); !errors.Is(err, syscall.ENOSPC) {
		t.Fatalf("filling the disk: %v", err)
	}
	office.kill()
	office.begun(t)
	eventually(t, "a new connection to name the cause", doctorNamesTheCause)

	testkit.Check(t, errors.Join(os.Remove(neighbour), os.Remove(rest)))
	province.has(t, unsent)
	eventually(t, "the province to send again", direct)
}
