package store

import (
	"errors"
	"os"
	"runtime/debug"
	"testing"

	"github.com/dgraph-io/badger/v4/table"
)

func TestThisBuildFlushesCommits(t *testing.T) {
	if !flushes() {
		t.Error("this build lacks the patch for Windows; run the tests with `tools/scripts/go.sh test`")
	}
}

func TestABuildIsPatchedIfEachLibraryThatNeedsItIsReplaced(t *testing.T) {
	const (
		badger    = "dep\tgithub.com/dgraph-io/badger/v4\tv4.9.6\n"
		ristretto = "dep\tgithub.com/dgraph-io/ristretto/v2\tv2.2.0\n"
		patched   = "=>\t./bin/patched\t(devel)\t\n"
		linux     = "build\tGOOS=linux\n"
		windows   = "build\tGOOS=windows\n"
	)
	for recorded, want := range map[string]bool{
		badger + ristretto + linux:                       false,
		badger + patched + ristretto + linux:             true,
		badger + patched + ristretto + windows:           false,
		badger + ristretto + patched + windows:           false,
		badger + patched + ristretto + patched + windows: true,
	} {
		build, err := debug.ParseBuildInfo(recorded)
		if err != nil {
			t.Fatal(err)
		}
		if got := BuildIsPatched(build); got != want {
			t.Errorf("%q is patched: %v", recorded, got)
		}
	}
}

// beforeCompaction returns a store with the local values a and b in two levels, and the name of its next table.
func beforeCompaction(t *testing.T, opts Options) (s *Store, nextTable string) {
	dir := t.TempDir()
	s = open(t, dir)
	update(t, s, func(tx *Tx) error { return tx.PutLocal("noted", "a", []byte("saved")) })
	_, err := s.Purge()
	update(t, s, func(tx *Tx) error { return tx.PutLocal("noted", "b", []byte("saved")) })
	if err := errors.Join(err, s.Close()); err != nil {
		t.Fatal(err)
	}
	if s, err = Open(dir, opts); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
	var newest uint64
	for _, table := range dbOf(s.db).Tables() {
		newest = max(newest, table.ID)
	}
	return s, table.NewFilename(newest+1, s.gen)
}

func wantBothValues(t *testing.T, s *Store) {
	t.Helper()
	for _, name := range []string{"a", "b"} {
		update(t, s, func(tx *Tx) error {
			got, err := tx.Local("noted", name)
			if string(got) != "saved" {
				t.Errorf("%s is %q", name, got)
			}
			return err
		})
	}
}

func TestARefusedTableFailsItsCompactionAndLosesNothing(t *testing.T) {
	if !Patched() {
		t.Skip("it needs the patch of Badger: run the tests with `tools/scripts/go.sh test`")
	}
	s, nextTable := beforeCompaction(t, testOptions())
	if err := os.Mkdir(nextTable, 0o700); err != nil {
		t.Fatal(err)
	}
	if err := dbOf(s.db).Flatten(1); err == nil {
		t.Error("the compaction succeeded without its table")
	}
	wantBothValues(t, s)
	if err := errors.Join(os.Remove(nextTable), dbOf(s.db).Flatten(1)); err != nil {
		t.Errorf("the second compaction: %v", err)
	}
	wantBothValues(t, s)
}
