package main

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"
)

// TestThePageIsOfItsSources says when `go install` would give an old page. The page
// changes more often than its archive should, so this is a notice and no failure.
func TestThePageIsOfItsSources(t *testing.T) {
	ui := filepath.Join("..", "..")
	now, err := digest(os.DirFS(ui))
	if err != nil {
		t.Fatal(err)
	}
	kept, err := keptDigest(ui)
	if err != nil {
		t.Fatalf("the repository has no page for `go install`: run `make page` and commit %s: %v", archive, err)
	}
	if kept != now {
		t.Skipf("the page that `go install` gives is older than its sources: when they are done, run `make page` and commit %s", archive)
	}
}

func TestDigestIsOfWhatTheBuildReads(t *testing.T) {
	ui := fstest.MapFS{"src/main.tsx": {Data: []byte("a")}, "index.html": {}, "node_modules/x/src/a.ts": {}}
	before, _ := digest(ui)
	for name, changes := range map[string]bool{
		"src/app/App.tsx": true, "public/mark.svg": true, "package-lock.json": true,
		"src/app/App.test.tsx": false, "src/testkit/setup.ts": false, "README.md": false, "dist/index.html": false, "node_modules/x/b.ts": false,
	} {
		ui[name] = &fstest.MapFile{Data: []byte("b")}
		if after, err := digest(ui); err != nil || (after != before) != changes {
			t.Errorf("a new %s changes the digest: %t, %v", name, after != before, err)
		}
		delete(ui, name)
	}
}

func TestKeepRenewsOnlyWhatIsOld(t *testing.T) {
	ui := t.TempDir()
	write := func(name, text string) {
		t.Helper()
		if err := os.MkdirAll(filepath.Dir(filepath.Join(ui, name)), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(ui, name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	kept := func() []byte {
		t.Helper()
		if _, err := keep(ui); err != nil {
			t.Fatal(err)
		}
		b, err := os.ReadFile(filepath.Join(ui, archive))
		if err != nil {
			t.Fatal(err)
		}
		return b
	}
	write("src/main.tsx", "one")
	if _, err := keep(ui); err == nil {
		t.Error("a page that isn't built was kept")
	}
	write("dist/index.html", "one")
	first := kept()
	write("dist/index.html", "built by another compiler")
	if !bytes.Equal(kept(), first) {
		t.Error("the archive changed though the sources didn't")
	}
	write("src/main.tsx", "two")
	if bytes.Equal(kept(), first) {
		t.Error("the archive is of the sources before")
	}
}
