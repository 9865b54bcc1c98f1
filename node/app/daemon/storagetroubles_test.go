//go:build integration

package daemon_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

// corrupt flips a bit in the file of a scan, and returns its path in the data directory.
func (m *fleetMachine) corrupt(t *testing.T, scan attach.Hash) string {
	file := m.Attachments().FileOf(scan)
	testkit.Check(t, flip(filepath.Join(m.dir, "attachments"), file, 1))
	return "attachments/" + file[:2] + "/" + file
}

func TestACorruptedScanComesBackByItselfOrIsNamed(t *testing.T) {
	t.Parallel()
	f := newTroubledFleet(t)
	box := f.backedUpOffice()
	f.pass(11) // It is no longer new.
	for finder, find := range map[string]func(scan attach.Hash, place string){
		"a backup": func(attach.Hash, string) { f.pass(1) },
		"verify":   func(_ attach.Hash, place string) { wantFindings(t, box.Daemon, "attachments damaged "+place) },
		"a read": func(scan attach.Hash, _ string) {
			_, err := box.Attachments().Open(scan)
			testkit.Equal(t, "the read", node.CodeOf(err), node.Damaged)
		},
	} {
		_, scan := saveWithScan(t, box.Daemon, finder) // Only the province gets a copy.
		awaitTrue(t, "its receipt", box.AtProvince, scan)
		find(scan, box.corrupt(t, scan))
		awaitTrue(t, "the scan that "+finder+" found", box.Attachments().Has, scan)
		wantSound(t, box.Daemon)
		testkit.Check(t, box.DoDailyWork(t.Context())) // A backup that lacked it is repeated on the same day.
		page := signIn(t, box.Daemon)
		for _, check := range page.ask("POST", "node/doctor", nil)["checks"].([]any) {
			if c := check.(map[string]any); c["id"] == "backup" && c["result"] != "ok" {
				t.Errorf("after %s: %v", finder, c)
			}
		}
		f.wantNeeds(box, "")
	}

	// Sending finds these two. One is in a backup, and of the other there is no copy.
	box.switchOff()
	f.open(box)
	_, backedUp := saveWithScan(t, box.Daemon, "Lò Văn Một")
	backUp(t, box.Daemon, filepath.Join(t.TempDir(), "backups"))
	_, only := saveWithScan(t, box.Daemon, "Lò Văn Hai")
	box.corrupt(t, backedUp)
	box.corrupt(t, only)
	f.run(box)
	awaitTrue(t, "the scan from the backup", f.province.Attachments().Has, backedUp)
	f.wantNeeds(box, "files")

	putFile(t, box.Daemon, "Lò Văn Hai") // An officer attaches it again.
	signIn(t, box.Daemon).ask("POST", "node/lost-files/search", nil)
	f.wantNeeds(box, "")
}

// restartOn starts a machine again, on a disk that the test can fill.
func (f *troubledFleet) restartOn(m *fleetMachine, disk *fullDisk) {
	m.switchOff()
	opts := f.options()
	opts.Room = disk.room
	m.Daemon = testkit.Must(daemon.New(m.dir, opts))
	f.run(m)
}

func TestTheProvinceNamesADiskThatFillsSuddenly(t *testing.T) {
	t.Parallel()
	f := newTroubledFleet(t)
	box := f.backedUpOffice()
	pc := f.pc(box)
	f.pass(11) // It is no longer new.
	for _, m := range []*fleetMachine{pc, box} {
		disk := newFullDisk()
		f.restartOn(m, disk)
		f.wantNeeds(box, "")
		disk.full.Store(true)
		testkit.Equal(t, "the store", node.CodeOf(m.StoreOf().Tend()), node.ReadOnly)
		saveText(t, map[*fleetMachine]*fleetMachine{pc: box, box: pc}[m].Daemon, "Không nhận được")
		f.wantNeeds(box, "disk-full disk")

		f.restartOn(m, disk) // It has no session from now on, and has forgotten its last heartbeats.
		f.pass(1)
		f.wantNeeds(box, "disk-full disk")

		if disk.full.Store(false); m == box {
			f.restartOn(m, disk)
		} else {
			testkit.Check(t, m.WithRoom())
			m.MeasureNow() // It would do so within a minute.
			m.Redial()
		}
		f.wantNeeds(box, "")
	}
}

func TestTheProvinceNamesACopiedMainMachineButNotAMovedOne(t *testing.T) {
	t.Parallel()
	f := newTroubledFleet(t)
	box := f.backedUpOffice()
	f.pass(1)
	box.switchOff()
	twin := &fleetMachine{commune: box.commune, dir: filepath.Join(t.TempDir(), "copy")}
	testkit.Check(t, os.CopyFS(twin.dir, os.DirFS(box.dir)))
	config := testkit.Must(datadir.ReadConfig(twin.dir))
	config.Sync = nobodyThere(t)
	testkit.Check(t, config.Write(twin.dir))
	wantCopied := func(want bool) {
		t.Helper()
		patiently(t, "the province's needs", func() error {
			office, copied := testkit.Must(f.province.Office(box.commune)).Office, false
			for _, need := range office.Needs {
				copied = copied || need.Kind == "copied"
			}
			if copied == want {
				return nil
			}
			box.Redial()
			twin.Redial()
			return fmt.Errorf("they are %+v", office.Needs)
		})
	}
	for _, alone := range []*fleetMachine{box, twin, twin, twin} { // The copy takes over, with an older counter.
		f.start(alone)
		_, scan := saveWithScan(t, alone.Daemon, f.options().Now().String())
		awaitTrue(t, "a session", alone.AtProvince, scan)
		alone.switchOff()
	}
	wantCopied(false)

	f.start(box)
	f.start(twin)
	wantCopied(true)
	twin.switchOff()
	// The copy may just have displaced the box's session, and a heartbeat that is sent on that one is lost.
	_, scan := saveWithScan(t, box.Daemon, "alone again")
	patiently(t, "the box's own session", func() error {
		box.Redial()
		if arrived, err := box.AtProvince(scan); arrived || err != nil {
			return err
		}
		return errors.New("its scan hasn't arrived")
	})
	f.pass(1)
	wantCopied(false)
}
