package recovery_test

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/internal/agekey"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestRestoreRefusesABadBackupAndMakesNoNode(t *testing.T) {
	o := newOffice(t)
	o.backUp(0)
	type order = recovery.RestoreOrder
	part := func(harm func(string) error) func(*order) error {
		_, records := o.partsOfScans()
		return func(r *order) error { return harm(filepath.Join(r.From, testkit.Must(filepath.Rel(o.set, records)))) }
	}
	manifest := func(harm func(string) error) func(*order) error {
		return func(r *order) error { return harm(manifestFile(r.From, 1)) }
	}
	for _, c := range []struct {
		name  string
		harm  func(*order) error
		code  node.Code
		cause string
	}{
		{"a damaged part", part(flip), node.Damaged, "of backup 1 is damaged"},
		{"a truncated part", part(truncate), node.Damaged, "of backup 1 is damaged"},
		{"a missing part", part(os.Remove), node.Damaged, "of backup 1 is missing"},
		{"a damaged manifest", manifest(flip), node.Damaged, "backup 1 is damaged"},
		{"a truncated manifest", manifest(truncate), node.Damaged, "backup 1 is damaged"},
		{"a missing manifest", manifest(os.Remove), node.NotFound, "no finished backup"},
		{"a missing drive", func(r *order) error { return os.RemoveAll(r.From) }, node.NotFound, "no backup"},
		{"an unknown number", func(r *order) error { r.Number = 2; return nil }, node.NotFound, "no backup 2"},
		{"a wrong key", func(r *order) (err error) {
			r.Who[0], err = agekey.Generate()
			return err
		}, node.Damaged, "this key does not open"},
		{"another authority", func(r *order) error {
			r.Authority = strings.Repeat("ab", 32)
			return nil
		}, node.Forbidden, "belongs to another system"},
	} {
		t.Run(c.name, func(t *testing.T) {
			request, dir := o.restoreOrder(0), t.TempDir()
			request.From = copyOf(t, o.set)
			check(t, c.harm(&request))
			_, err := recovery.Restore(t.Context(), dir, request, options)
			wantError(t, err, c.code, c.cause)
			equal(t, "the directory is a node", datadir.IsNode(dir), false)
			check(t, datadir.MayBegin(dir, datadir.FileRestoring))
		})
	}
}

func TestRestoreRefusesABackupThatAnotherDeviceSigned(t *testing.T) {
	o, dir := newOffice(t), t.TempDir()
	o.Self.Keys.Seal = testkit.Key("another device")
	o.backUp(0)
	_, err := recovery.Restore(t.Context(), dir, o.restoreOrder(0), options)
	wantError(t, err, node.Forbidden, "not signed by the device")
	equal(t, "the directory is a node", datadir.IsNode(dir), false)
}

func TestRestoreOverwritesNothing(t *testing.T) {
	o, documents := newOffice(t), t.TempDir()
	o.backUp(0)
	o.save("second")
	o.stop()
	_, err := recovery.Restore(t.Context(), o.Dir, o.restoreOrder(0), options)
	wantError(t, err, node.Conflict, "there is a node in")
	officeIn(t, o.Dir).start().wantPetitions("first", "second")

	letter := filepath.Join(documents, "letter.txt")
	check(t, os.WriteFile(letter, []byte("Kính gửi"), 0o600))
	_, err = recovery.Restore(t.Context(), documents, o.restoreOrder(0), options)
	wantError(t, err, node.Conflict, "is not empty")
	equal(t, "the letter", string(testkit.Must(os.ReadFile(letter))), "Kính gửi")
}

func TestAnInterruptedRestoreMakesNoNodeAndCanBeRepeated(t *testing.T) {
	o, dir := newOffice(t), t.TempDir()
	o.backUp(0)
	check(t, flip(filepath.Join(o.set, "set.key"))) // Each backup has a copy of it.
	request := o.restoreOrder(0)
	request.Authority = strings.ToUpper(o.Self.Config.Authority)
	equal(t, "the backup is protected", testkit.Must(recovery.IsProtectedBackup(t.Context(), request)), false)
	interrupt(t, func(ctx context.Context) error {
		_, err := recovery.Restore(ctx, dir, request, options)
		return err
	}, func() { equal(t, "the directory is a node", datadir.IsNode(dir), false) })

	restored := officeIn(t, dir).start()
	restored.wantPetitions("first")
	equal(t, "the findings", restored.findings(), "[]")
	equal(t, "the device", restored.Self.Claims.Device, o.Self.Claims.Device)
	equal(t, "the office's key", restored.Self.Keys.Office.Equal(o.Self.Keys.Office), true)
	equal(t, "the data key is the same", restored.Ring.Keys().Data == o.Ring.Keys().Data, false)
	equal(t, "the restore is unfinished", datadir.IsThere(dir, datadir.FileRestoring), false)
	check(t, restored.Store.View(func(tx *store.Tx) error {
		equal(t, "the epoch", testkit.Must(recovery.ReadEpoch(tx)), testkit.Start.Unix())
		return nil
	}))
}

func TestRestoreOfAnOlderBackupObeysLaterErasures(t *testing.T) {
	o := newOffice(t)
	id := o.save("to be erased")
	o.backUp(0)
	o.erase(id)
	o.save("later")
	o.backUp(0)

	restored := o.restored(1)
	restored.wantPetitions("first")
	equal(t, "the erased scan is there", testkit.Must(restored.Attached.Has(hashOf("to be erased"))), false)

	check(t, flip(manifestFile(o.set, 2)))
	dir := t.TempDir()
	_, err := recovery.Restore(t.Context(), dir, o.restoreOrder(1), options)
	wantError(t, err, node.Damaged, "which erasures by law were ordered after backup 1")
	equal(t, "the directory is a node", datadir.IsNode(dir), false)
}

func TestRestoreNamesTheDamagedNewestBackupsFileToMove(t *testing.T) {
	o := newOffice(t)
	o.backUp(0)
	shared := filesIn(t, filepath.Join(o.set, "parts"))
	o.save("later")
	o.backUp(0)
	for _, part := range filesIn(t, filepath.Join(o.set, "parts")) {
		if !slices.Contains(shared, part) {
			check(t, flip(part))
		}
	}
	_, err := recovery.Restore(t.Context(), t.TempDir(), o.restoreOrder(1), options)
	if err == nil {
		t.Fatal("the restore passed over erasures that it couldn't read")
	}
	for _, said := range []string{node.Reason(err).VI, node.Reason(err).EN} {
		if !strings.Contains(said, manifestFile(o.set, 2)) || strings.Contains(said, "--number") {
			t.Errorf("it says: %s", said)
		}
	}
	check(t, os.Rename(manifestFile(o.set, 2), filepath.Join(t.TempDir(), "moved")))
	o.restored(1).wantPetitions("first")
}
