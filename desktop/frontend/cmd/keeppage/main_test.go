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
	state, err := stateOf(filepath.Join("..", ".."))
	if err != nil {
		t.Fatalf("the repository has no page for `go install`: run `make page`: %v", err)
	}
	if state != "current" {
		t.Skip("the page that `go install` gives is older than its sources: when they are done, run `make page`")
	}
}

func TestDigestIsOfWhatTheBuildReads(t *testing.T) {
	const ui = pageFolder + "/"
	repository := fstest.MapFS{ui + "src/main.tsx": {Data: []byte("a")}, ui + "index.html": {}}
	before, err := digest(repository)
	if err != nil {
		t.Fatal(err)
	}
	for name, changes := range map[string]bool{
		ui + "src/app/App.tsx":                    true,
		ui + "public/mark.svg":                    true,
		ui + "package-lock.json":                  true,
		"docs/README.vi.md":                       true,
		"docs/officer/README.md":                  true,
		"deploy/guides/officer.md":                true,
		"node/packs/procedures/data/english.json": true,
		"docs/benchmarks.md":                      false,
		ui + "src/app/App.test.tsx":               false,
		ui + "src/testkit/setup.ts":               false,
		ui + "README.md":                          false,
		ui + "dist/index.html":                    false,
		ui + "node_modules/x/src/b.ts":            false,
	} {
		repository[name] = &fstest.MapFile{Data: []byte("b")}
		if after, err := digest(repository); err != nil || (after != before) != changes {
			t.Errorf("a new %s changes the digest: %t, %v", name, after != before, err)
		}
		delete(repository, name)
	}
}

func TestKeepReplacesTheCopyOnlyWithABuild(t *testing.T) {
	ui := filepath.Join(t.TempDir(), pageFolder)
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
