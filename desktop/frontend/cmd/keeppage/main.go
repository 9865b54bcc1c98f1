// Command keeppage copies the built page into prebuilt/. That folder is committed so that `go install`, which doesn't
// run npm, still produces a program with its page. Files that a build leaves as they were, such as the fonts and
// pdf.js, add nothing to the repository's history.
//
// With -state it only prints whether the copy is "current" or "outdated". `make run` uses a current one.
package main

import (
	"crypto/sha256"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"log"
	"os"
	"path/filepath"
	"regexp"
)

const (
	pageFolder = "desktop/frontend"
	keptFolder = "prebuilt"
	digestFile = ".sources" // in keptFolder: a digest of the sources that it was built from
)

func main() {
	log.SetFlags(0)
	onlyState := flag.Bool("state", false, "only print whether the copy is current or outdated")
	if flag.Parse(); flag.NArg() != 1 {
		log.Fatal("usage: keeppage [-state] FOLDER: the folder of the page's sources, with its build in dist/")
	}
	if *onlyState {
		state, err := stateOf(flag.Arg(0))
		if err != nil {
			log.Fatal("compare the committed page with its sources: ", err)
		}
		fmt.Println(state)
		return
	}
	if err := keep(flag.Arg(0)); err != nil {
		log.Fatal("keep the built page: ", err)
	}
	fmt.Printf("%s/ has the current page: commit it\n", keptFolder)
}

// stateOf returns "current" if the committed copy in the folder ui was built from today's sources, or else "outdated".
func stateOf(ui string) (string, error) {
	now, errSources := digest(repositoryOf(ui))
	kept, errKept := os.ReadFile(filepath.Join(ui, keptFolder, digestFile))
	if err := errors.Join(errSources, errKept); err != nil || string(kept) != now {
		return "outdated", err
	}
	return "current", nil
}

// keep replaces the committed copy in the folder ui with the build.
func keep(ui string) error {
	now, err := digest(repositoryOf(ui))
	if err != nil {
		return err
	}
	dist, kept := os.DirFS(filepath.Join(ui, "dist")), filepath.Join(ui, keptFolder)
	if _, err := fs.Stat(dist, "index.html"); err != nil {
		return errors.New("dist/ has no index.html: build the page first, with npm run build")
	}
	if err := errors.Join(os.RemoveAll(kept), os.CopyFS(kept, dist)); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(kept, digestFile), []byte(now), 0o644)
}

// sources are the files and folders that a build reads, from the top of the repository. The page carries the manual.
var sources = []string{
	pageFolder + "/src", pageFolder + "/public", pageFolder + "/index.html", pageFolder + "/package-lock.json",
	pageFolder + "/tsconfig.json", pageFolder + "/vite.config.ts",
	"docs/README*.md", "docs/known-issues*.md", "docs/*/*.md", "deploy/guides/*.md",
	"node/packs/procedures/data/english.json",
}

var tests = regexp.MustCompile(`/src/testkit/|\.test\.tsx?$`)

// repositoryOf returns the repository that has the page's sources in the folder ui.
func repositoryOf(ui string) fs.FS { return os.DirFS(filepath.Join(ui, "..", "..")) }

// digest tells two states of the sources apart.
func digest(repository fs.FS) (string, error) {
	sum := sha256.New()
	add := func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || tests.MatchString(name) {
			return err
		}
		b, err := fs.ReadFile(repository, name)
		fmt.Fprintf(sum, "%s %d\n%s", name, len(b), b)
		return err
	}
	for _, pattern := range sources {
		matches, err := fs.Glob(repository, pattern)
		if err != nil {
			return "", err
		}
		for _, match := range matches {
			if err := fs.WalkDir(repository, match, add); err != nil {
				return "", err
			}
		}
	}
	return fmt.Sprintf("%x\n", sum.Sum(nil)), nil
}
