package backups

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestPlacesAreOnOtherDisksWithKnownDrivesFirst(t *testing.T) {
	home := t.TempDir()
	partition, fresh, known := t.TempDir(), t.TempDir(), t.TempDir()
	check(t, os.Mkdir(filepath.Join(known, dailyFolder), 0o700))
	sameDisk := func(a, b string) bool { return a == home && b == partition }
	got := Places(filepath.Join(home, "not", "made"),
		[]usbdrive.StickPlace{{Path: partition}, {Path: fresh}, {Path: known}}, sameDisk)
	if want := []usbdrive.StickPlace{{Path: known}, {Path: fresh}}; !slices.Equal(got, want) {
		t.Errorf("got %v; want %v", got, want)
	}
}

func TestBeginRefusesTheDatasOwnDiskAndLogsOnlyWhatItTakes(t *testing.T) {
	p := newPC(t)
	same, drive := filepath.Join(t.TempDir(), "same-disk"), t.TempDir()
	check(t, os.Mkdir(same, 0o700))
	wantCause(t, p.Begin(t.Context(), "Nông Thị Hoa", same), "same disk")
	check(t, p.Begin(t.Context(), "Nông Thị Hoa", drive))
	if d := p.destination(); d.Path != drive || !slices.Equal(p.audited, []string{"+ " + drive}) {
		t.Errorf("the destination is %+v, and the audit log has %q", d, p.audited)
	}
}

func TestAFullDriveIsRefusedBeforeTheOfficeIsFounded(t *testing.T) {
	dir, drive := filepath.Join(t.TempDir(), "office"), t.TempDir()
	otherDisk := func(a, b string) bool { return false }
	check(t, CheckPlace(dir, drive, otherDisk))
	for cause, obstacle := range map[string]*node.Text{"is full": &driveFull, "write-protected": &driveReadOnly} {
		wantCause(t, checkNewPlace(dir, drive, otherDisk, func(string) *node.Text { return obstacle }), cause)
	}
}

func TestOnlyAMachineWithABackupWaitsAfterItsStart(t *testing.T) {
	p := newPC(t)
	testkit.Must(p.choose(t.TempDir()))
	equal(t, "the wait without a backup", p.Part().Loops[0].Delay, "0s")
	p.after(0)
	equal(t, "the wait with one", p.Part().Loops[0].Delay, "2m0s")
}
