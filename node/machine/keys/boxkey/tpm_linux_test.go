package boxkey

import (
	"bytes"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
)

// startTPM runs a software TPM whose memory is a directory. cutPower kills it without a shutdown.
func startTPM(t *testing.T, memory string) (socket string, cutPower func()) {
	if _, err := exec.LookPath("swtpm"); err != nil {
		t.Skip("NO TPM WAS TESTED: install swtpm (apt install swtpm)")
	}
	dir, err := os.MkdirTemp("", "tpm") // A socket's path has to be short.
	testkit.Check(t, err)
	socket = filepath.Join(dir, "socket")
	tpm := exec.Command("swtpm", "socket", "--tpm2", "--tpmstate", "dir="+memory,
		"--server", "type=unixio,path="+socket, "--flags", "not-need-init,startup-clear")
	testkit.Check(t, tpm.Start())
	cutPower = sync.OnceFunc(func() {
		testkit.Check(t, tpm.Process.Kill())
		_ = tpm.Wait() // It reports the kill.
		testkit.Check(t, os.RemoveAll(dir))
	})
	t.Cleanup(cutPower)
	for late := time.After(time.Minute); ; {
		if conn, err := net.Dial("unix", socket); err == nil {
			testkit.Check(t, conn.Close())
			return socket, cutPower
		}
		select {
		case <-time.After(10 * time.Millisecond):
		case <-late:
			t.Fatal("swtpm doesn't listen")
		}
	}
}

func TestTPMOpensTheBoxAfterManyPowerCuts(t *testing.T) {
	b, sheet := newBox(t)
	memory := t.TempDir()
	var cutPower func()
	b.TPM, cutPower = startTPM(t, memory)
	give(t, b, sheet, b.SealToTPM)
	for cut := range 5 { // A TPM locks other objects after three.
		cutPower()
		if b.TPM, cutPower = startTPM(t, memory); !startsAlone(b) {
			t.Fatalf("the box is locked after %d power cuts", cut+1)
		}
	}
	if got := item(t, b); !got.Done || !strings.Contains(got.Detail.EN, "a removed disk, not a stolen box") {
		t.Errorf("the checklist says %+v", got)
	}
	sealed, err := os.ReadFile(filepath.Join(b.Dir, sealedFile))
	if err != nil || bytes.Contains(sealed, []byte("vungxa-key")) {
		t.Errorf("the key is on the disk in the clear: %v", err)
	}
}

func TestRemovedDiskStaysLockedUntilTheSheetGivesItANewKey(t *testing.T) {
	b, sheet := newBox(t)
	absent := b.TPM
	b.TPM, _ = startTPM(t, t.TempDir())
	give(t, b, sheet, b.SealToTPM)
	another, _ := startTPM(t, t.TempDir())
	for _, b.TPM = range []string{absent, another} {
		if _, err := b.Secrets(); err == nil || startsAlone(b) || item(t, b).Done {
			t.Errorf("with the TPM %s, the disk isn't locked: %v", b.TPM, err)
		}
	}
	give(t, b, sheet, b.SealToTPM)
	if slots, err := keyring.Read(b.Dir); !startsAlone(b) || len(slots.Slots) != 2 {
		t.Errorf("in its new machine, the box has the slots %+v, %v", slots.Slots, err)
	}

	testkit.Check(t, os.WriteFile(filepath.Join(b.Dir, sealedFile), []byte{0, 9, 1}, 0o600))
	if _, err := b.Secrets(); err == nil {
		t.Error("a damaged sealed key is no error")
	}
}

func TestDriveTakesThePlaceOfTheTPM(t *testing.T) {
	b, sheet := newBox(t)
	b.TPM, _ = startTPM(t, t.TempDir())
	give(t, b, sheet, b.SealToTPM)
	drive := t.TempDir()
	b.Drives = drives(drive)
	give(t, b, sheet, func() (Key, error) { return b.WriteToDrive(drive) })
	b.Drives = drives()
	if _, err := b.unsealed(); err == nil || startsAlone(b) {
		t.Error("the TPM still opens a box whose key is on a drive")
	}
}
