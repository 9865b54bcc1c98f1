package recovery_test

import (
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/backup"
	"github.com/vungxa/vungxa/node/testkit"
)

// saveLargeScans stores three petitions whose scans fill several parts of a backup each.
func (o *office) saveLargeScans() (all []attach.Hash) {
	random := rand.NewChaCha8([32]byte{1})
	for range 3 {
		scan := make([]byte, 700_000)
		testkit.Must(random.Read(scan))
		h, size, err := o.Attached.Put(o.t.Context(), strings.NewReader(string(scan)))
		check(o.t, err)
		file := schema.File{Hash: h, Size: size, Type: "image/png", Name: "scan.png"}
		values := map[string]any{"NoiDung": "large", "TepDinhKem": []string{file.Item()}}
		testkit.Must(o.Engine.Save(o.t.Context(), engine.Save{
			Officer: "hoa", Class: crdt.ClassRecords, Changes: []engine.Change{{Collection: "petitions", Values: values}},
		}))
		all = append(all, h)
	}
	return all
}

// partsOfScans returns the files of the parts that hold a large scan, and the file of the one that holds the records.
// It tells them apart by what the set's own check says without each.
func (o *office) partsOfScans() (scans []string, records string) {
	for _, part := range filesIn(o.t, filepath.Join(o.set, "parts")) {
		check(o.t, os.Rename(part, part+"-aside"))
		set := testkit.Must(backup.Open(o.set, o.recovery))
		testkit.Must(set.CheckAll(o.t.Context(), func(p backup.Problem) {
			if !p.OnlyAttachments {
				records = part
			} else if testkit.Must(os.Stat(part+"-aside")).Size() > 100_000 && !slices.Contains(scans, part) {
				scans = append(scans, part)
			}
		}))
		check(o.t, set.Close())
		check(o.t, os.Rename(part+"-aside", part))
	}
	return scans, records
}

func (o *office) soundScans() (all []attach.Hash) {
	note := func(h attach.Hash) error { all = append(all, h); return nil }
	check(o.t, o.Attached.Each(o.t.Context(), note, func(f attach.Finding) { o.t.Errorf("a scan is damaged: %v", f) }))
	return all
}

func TestRestoreLeavesOutOnlyTheScanOfADamagedPart(t *testing.T) {
	o := newOffice(t)
	large := o.saveLargeScans()
	o.backUp(0)
	parts, _ := o.partsOfScans()
	if len(parts) != 9 {
		t.Fatalf("three scans fill %d parts, want 9", len(parts))
	}
	for i, part := range parts {
		request, dir := o.restoreOrder(0), t.TempDir()
		request.From = copyOf(t, o.set)
		harm := []func(string) error{flip, truncate, os.Remove}[i%3]
		check(t, harm(filepath.Join(request.From, testkit.Must(filepath.Rel(o.set, part)))))
		testkit.Must(recovery.IsProtectedBackup(t.Context(), request))
		if r := testkit.Must(recovery.Restore(t.Context(), dir, request, options)); r.DamagedParts != 1 {
			t.Errorf("part %d: the restore counts %d damaged parts, want 1", i, r.DamagedParts)
		}
		restored := officeIn(t, dir).start()
		petitions, back := 0, 0
		check(t, restored.Engine.Each("petitions", func(map[string]any) error { petitions++; return nil }))
		for _, h := range restored.soundScans() {
			if slices.Contains(large, h) {
				back++
			} else if h != hashOf("first") {
				t.Errorf("part %d: a piece of a scan was stored as an attachment", i)
			}
		}
		if petitions != 4 || back != 2 {
			t.Errorf("part %d: %d petitions and %d large scans are back, want 4 and 2", i, petitions, back)
		}
		if got := slices.Compact(restored.findings()); !slices.Equal(got, []string{"attachments/missing"}) {
			t.Errorf("part %d: the restored node's findings are %v", i, got)
		}
		restored.stop()
	}
}

func (o *office) backupFindings() (all []string) {
	set := testkit.Must(backup.Open(o.set, o.recovery))
	defer func() { check(o.t, set.Close()) }()
	testkit.Must(recovery.VerifyBackups(o.t.Context(), set, func(f recovery.Finding) error {
		all = append(all, f.What.EN)
		return nil
	}))
	return all
}

func TestVerifySaysWhetherTheRecordsOfADamagedBackupCanBeRestored(t *testing.T) {
	const restorable = "the records can still be restored"
	o := newOffice(t)
	o.saveLargeScans()
	o.backUp(0)
	scans, records := o.partsOfScans()
	check(t, flip(scans[0]))
	if got := o.backupFindings(); len(got) != 1 || !strings.Contains(got[0], restorable) {
		t.Errorf("with a damaged scan the findings are %q", got)
	}
	check(t, flip(records))
	if got := o.backupFindings(); len(got) != 1 || strings.Contains(got[0], restorable) {
		t.Errorf("with damaged records too the findings are %q", got)
	}
	_, err := recovery.Restore(t.Context(), t.TempDir(), o.restoreOrder(0), options)
	wantError(t, err, node.Damaged, "of backup 1 is damaged")
}

func TestTheNextBackupMendsADamagedScanForAllBackups(t *testing.T) {
	o := newOffice(t)
	o.saveLargeScans()
	o.backUp(0)
	scans, _ := o.partsOfScans()
	check(t, flip(scans[0]))
	o.backUp(0)
	if got := o.backupFindings(); len(got) != 0 {
		t.Errorf("after the next backup the findings are %q", got)
	}
	if got := len(o.restored(1).soundScans()); got != 4 {
		t.Errorf("the first backup gives %d scans, want 4", got)
	}
}

func TestRepairTakesRecordsAndSoundScansFromABackupWithADamagedScan(t *testing.T) {
	o := newOffice(t)
	o.saveLargeScans()
	o.backUp(0)
	scans, _ := o.partsOfScans()
	check(t, flip(scans[0]))
	for _, file := range filesIn(t, o.path("attachments")) {
		if testkit.Must(os.Stat(file)).Size() > 100_000 {
			check(t, flip(file))
		}
	}
	r := testkit.Must(o.repair(t.Context(), recovery.RepairOrder{From: o.set}))
	if r.Backup != 1 || r.Attached != 2 {
		t.Errorf("the repair took backup %d and %d scans, want backup 1 and 2 scans", r.Backup, r.Attached)
	}
}
