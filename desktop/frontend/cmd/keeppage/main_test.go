package main

import (
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"
)

// TestThePageIsOfItsSources says when `go install` would give an old page. The page
// changes more often than its committed copy should, so this is a notice and no failure.
func TestThePageIsOfItsSources(t *testing.T) {
	ui := filepath.Join("..", "..")
	now, err := digest(os.DirFS(ui))
	if err != nil {
		t.Fatal(err)
	}
	kept, err := os.ReadFile(filepath.Join(ui, keptFolder, digestFile))
	if err != nil {
		t.Fatalf("the repository has no page for `go install`: run `make page`: %v", err)
	}
	if string(kept) != now {
		t.Skip("the page that `go install` gives is older than its sources: when they are done, run `make page`")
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

func TestKeepReplacesTheCopyOnlyWithABuild(t *testing.T) {
	ui := t.TempDir()
	exists := func(name string) bool {
		_, err := os.Stat(filepath.Join(ui, keptFolder, name))
		return err == nil
	}
	if err := os.CopyFS(ui, fstest.MapFS{keptFolder + "/old.js": {}}); err != nil {
		t.Fatal(err)
	}
	if keep(ui) == nil || !exists("old.js") {
		t.Error("the copy was replaced without a build")
	}
	if err := os.CopyFS(ui, fstest.MapFS{"dist/index.html": {}, "dist/assets/new.js": {}}); err != nil {
		t.Fatal(err)
	}
	if err := keep(ui); err != nil || exists("old.js") || !exists("assets/new.js") || !exists(digestFile) {
		t.Errorf("the copy isn't the build: %v", err)
	}
}
