package store

import (
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"testing"

	"github.com/vungxa/vungxa/node"
)

func contentsOfFiles(t *testing.T, dir string) map[string]string {
	contents := map[string]string{}
	err := filepath.WalkDir(dir, func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		b, err := os.ReadFile(name)
		contents[name] = string(b)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return contents
}

func TestCopyIsReadableRefusesWritesAndLeavesNothingBehind(t *testing.T) {
	dir, temp := t.TempDir(), t.TempDir()
	t.Setenv("TMPDIR", temp)
	t.Setenv("TMP", temp)
	original := open(t, dir)
	update(t, original, func(tx *Tx) error { return tx.PutMeta("saved", []byte("before")) })
	if err := original.Close(); err != nil {
		t.Fatal(err)
	}
	before := contentsOfFiles(t, dir)
	for _, killed := range []bool{true, false} {
		s, remove, err := OpenCopy(dir, testOptions())
		if err != nil {
			t.Fatal(err)
		}
		if o := dbOf(s.db).Opts(); o.NumCompactors != 0 || o.CompactL0OnClose {
			t.Error("the copy runs compactions")
		}
		err = s.Update(func(tx *Tx) error { return tx.PutMeta("saved", []byte("after")) })
		if node.CodeOf(err) != node.ReadOnly {
			t.Errorf("a write: %v; want node.ReadOnly", err)
		}
		var saved []byte
		err = s.View(func(tx *Tx) (err error) { saved, err = tx.Meta("saved"); return err })
		if err = errors.Join(err, s.Close()); !killed {
			err = errors.Join(err, remove())
		}
		if err != nil || string(saved) != "before" {
			t.Errorf("the copy has %q: %v", saved, err)
		}
	}
	if left, err := os.ReadDir(temp); err != nil || len(left) > 0 {
		t.Errorf("the temporary directory still has %v: %v", left, err)
	}
	if !maps.Equal(contentsOfFiles(t, dir), before) {
		t.Error("the original has changed")
	}
}
