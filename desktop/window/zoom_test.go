package main

import (
	"os"
	"path/filepath"
	"testing"
)

func TestTheNextWindowHasTheSameZoom(t *testing.T) {
	for _, c := range []struct {
		stored, message string
		want            float64
	}{
		{"120", "zoom in", 1.3},
		{"120", "zoom out", 1.1},
		{"120", "zoom reset", 1},
		{"120", "something else", 1.2},
		{"300", "zoom in", 3},
		{"50", "zoom out", 0.5},
		{"", "zoom in", 1.1},
		{"9000", "", 1},
	} {
		home := t.TempDir()
		if err := os.WriteFile(filepath.Join(home, "zoom"), []byte(c.stored), 0o600); err != nil {
			t.Fatal(err)
		}
		if err := loadZoom(home).step(c.message); err != nil {
			t.Fatal(err)
		}
		if got := loadZoom(home).factor(); got != c.want {
			t.Errorf("%q after %q: got %v, want %v", c.stored, c.message, got, c.want)
		}
	}
}

func TestZoomChangesEvenIfItCannotBeStored(t *testing.T) {
	z := loadZoom(filepath.Join(t.TempDir(), "missing"))
	if err := z.step("zoom in"); err == nil || z.factor() != 1.1 {
		t.Errorf("got %v and %v, want 1.1 and an error", z.factor(), err)
	}
}
