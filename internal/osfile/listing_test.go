package osfile

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
)

func TestDirectoryIsNotAPattern(t *testing.T) {
	root := t.TempDir()
	for _, name := range []string{"Dữ liệu [xã]", "Dữ liệu x", "unclosed ["} {
		dir := filepath.Join(root, name)
		if err := os.Mkdir(dir, 0o700); err != nil {
			t.Fatal(err)
		}
		for _, file := range []string{"b.cose", "a.cose", "[a].new-1", "a.new-1"} {
			if err := os.WriteFile(filepath.Join(dir, file), nil, 0o600); err != nil {
				t.Fatal(err)
			}
		}
		want := []string{filepath.Join(dir, "a.cose"), filepath.Join(dir, "b.cose")}
		if got, err := Match(dir, "*.cose"); err != nil || !slices.Equal(got, want) {
			t.Errorf("Match: %q, %v; want %q", got, err, want)
		}
		want = []string{filepath.Join(dir, "[a].new-1")}
		if got, err := WithPrefix(filepath.Join(dir, "[a].new-")); err != nil || !slices.Equal(got, want) {
			t.Errorf("WithPrefix: %q, %v; want %q", got, err, want)
		}
	}
}

func TestOnlyAMissingDirectoryIsEmpty(t *testing.T) {
	if got, err := Match(filepath.Join(t.TempDir(), "missing"), "*"); got != nil || err != nil {
		t.Errorf("a missing directory: %q, %v", got, err)
	}
	if _, err := Match("invalid\x00name", "*"); err == nil {
		t.Error("a directory that can't be opened passes for an empty one")
	}
	if _, err := Match(t.TempDir(), "["); err == nil {
		t.Error("a malformed pattern is accepted")
	}
}
