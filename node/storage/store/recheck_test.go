package store

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"
)

func TestScrubFindsATableThatWasDamagedWhileTheStoreRuns(t *testing.T) {
	dir := t.TempDir()
	deepStore(t, dir)
	s := open(t, dir)
	if found := scrub(t, s).Damage; len(found) > 0 {
		t.Fatalf("a sound store has the damage %v", found)
	}
	name := itemsTable(t, dir)
	content, readErr := os.ReadFile(name)
	file, openErr := os.OpenFile(name, os.O_WRONLY, 0)
	if err := errors.Join(readErr, openErr); err != nil {
		t.Fatal(err)
	}
	last := len(content) - 1 // Badger reads a table's end only when it opens.
	_, err := file.WriteAt([]byte{^content[last]}, int64(last))
	if err := errors.Join(err, file.Close()); err != nil {
		t.Fatal(err)
	}
	found := scrub(t, s).Damage
	if !slices.ContainsFunc(found, func(d Damage) bool { return d.Place == filepath.Base(name) }) || !s.ReadOnly() {
		t.Errorf("the damage is %v, and read-only is %v", found, s.ReadOnly())
	}
}

func TestScrubTakesNoCompactedTableForDamage(t *testing.T) {
	dir := t.TempDir()
	deepStore(t, dir)
	s := open(t, dir)
	scrub(t, s)
	name, dropped := itemsTable(t, dir), false
	done, err := s.Scrub(t.Context(), func(uint64) {
		if !dropped {
			dropped = true
			if err := dbOf(s.db).DropPrefix(metaKey("item")); err != nil { // This compacts every table with such a key.
				t.Fatal(err)
			}
		}
	})
	if _, gone := os.Stat(name); gone == nil {
		t.Fatal("the table wasn't compacted")
	}
	if err != nil || len(done.Damage) > 0 {
		t.Errorf("the damage is %v, and the error %v", done.Damage, err)
	}
}
