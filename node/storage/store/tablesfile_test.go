package store

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"testing"
)

func manyTables(n int) (t tablesFile) {
	for id := range uint64(n) {
		t.Tables = append(t.Tables, tableMark{
			ID: id, Sum: make([]byte, macSize), First: []byte("a"), Last: []byte("z"),
		})
	}
	return t
}

// compact replaces the oldest table by a new one, and writes that.
func compact(t *testing.T, w *tablesWriter, file *tablesFile) {
	t.Helper()
	added := file.Tables[len(file.Tables)-1]
	added.ID++
	file.Number++
	change := tablesChange{Number: file.Number, Removed: []uint64{file.Tables[0].ID}, Added: []tableMark{added}}
	file.Tables = change.with(file.Tables)
	if err := w.write(*file, &change); err != nil {
		t.Fatal(err)
	}
}

func TestAFlushWritesTheSameHoweverManyTablesThereAre(t *testing.T) {
	for _, n := range []int{logTablesFrom, 70_000} {
		rewrites := 0
		w := &tablesWriter{name: filepath.Join(t.TempDir(), fileTables), keys: testKeys}
		w.replace = func(name string, b []byte) error { rewrites++; return replaceFile(name, b) }
		file := manyTables(n)
		for range 5 {
			compact(t, w, &file)
		}
		if rewrites != 1 || w.logLen > 4*120 {
			t.Errorf("%d tables: %d rewrites and %d bytes for 4 changes; want 1 and at most 480", n, rewrites, w.logLen)
		}
		read, err := readTables(w.name, testKeys)
		if err != nil || read.Number != file.Number || !reflect.DeepEqual(read.Tables, file.Tables) {
			t.Errorf("%d tables: read number %d with %d tables, %v", n, read.Number, len(read.Tables), err)
		}
	}
}

func TestTheLogOfTheTablesFileCountsOnlyAsFarAsItIsWhole(t *testing.T) {
	w := &tablesWriter{name: filepath.Join(t.TempDir(), fileTables), keys: testKeys, replace: replaceFile}
	file := manyTables(logTablesFrom)
	for range 4 {
		compact(t, w, &file)
	}
	log, err := os.ReadFile(w.name + tablesLogSuffix)
	if err != nil {
		t.Fatal(err)
	}
	numberWith := func(what string, log []byte, want uint64) {
		t.Helper()
		if err := os.WriteFile(w.name+tablesLogSuffix, log, 0o600); err != nil {
			t.Fatal(err)
		}
		if read, err := readTables(w.name, testKeys); err != nil || read.Number != want {
			t.Errorf("%s: number %d, %v; want %d", what, read.Number, err, want)
		}
	}
	flipped := bytes.Clone(log)
	flipped[len(log)/2] ^= 1
	numberWith("torn", log[:len(log)-1], 3)
	numberWith("a flipped bit", flipped, 2)
	numberWith("the first item missing", log[len(log)/3:], 1)
	file.Number = 1
	if err := w.rewrite(file); err != nil {
		t.Fatal(err)
	}
	numberWith("left from another file", log, 1)

	for w.logLen < w.fileLen {
		compact(t, w, &file)
	}
	if compact(t, w, &file); exists(w.name + tablesLogSuffix) {
		t.Error("the log stays although it is longer than the file")
	}
}

// The store follows Badger by the ends of the MANIFEST and of the log, and must arrive where a full reading does.
func TestAKilledStoreWithALogOfItsTablesIsWhole(t *testing.T) {
	defer func(n int) { logTablesFrom = n }(logTablesFrom)
	logTablesFrom = 0
	work, killed := filepath.Join(t.TempDir(), "work"), filepath.Join(t.TempDir(), "killed")
	s := open(t, work)
	s.unread.Store(newUnread(nil, nil)) // That stops the compactors, so that the copy below is of one moment.
	for i := 0; s.tablesOut.logLen == 0 || len(s.tables.Tables) < 2; i++ {
		update(t, s, func(tx *Tx) error { return tx.PutMeta(fmt.Sprint("item ", i), make([]byte, 400_000)) })
	}
	copyDir(t, work, killed)
	if again := open(t, killed); len(again.Damage()) > 0 {
		t.Errorf("damage after a kill: %v", again.Damage())
	}
	if err := s.Close(); err != nil || exists(s.path(fileTables+tablesLogSuffix)) {
		t.Errorf("closed: %v; want no error and no log", err)
	}
}
