package store

import (
	"path/filepath"
	"strings"
	"testing"
)

func TestProbeFailsIfBadgerHasLeftATableOut(t *testing.T) {
	dir := t.TempDir()
	fillStore(t, dir)
	generation, key := filepath.Join(dir, firstGen), testKeys.Derive(purposeBadger)
	named, _, err := readManifest(generation, 0)
	if err != nil || len(named.live) == 0 {
		t.Fatalf("the MANIFEST names %d tables, with the error %v", len(named.live), err)
	}
	db, err := openAnyway(badgerOptions(generation, key[:], Options{}).WithNumCompactors(0))
	if err != nil {
		t.Fatal(err)
	}
	if err := requireTables(db, named); err != nil {
		t.Errorf("a sound store was refused: %v", err)
	}
	named.live[99] = manifestTable{}
	if err := requireTables(db, named); err == nil || !strings.Contains(err.Error(), "[99]") {
		t.Errorf("a missing table gave %v; want an error that names it", err)
	}
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
}
