// Command keeppage packs the built page into page.zip. That file is committed so that `go install`, which doesn't run
// npm, still produces a program with its page.
//
// The archive's comment is a digest of the sources that the page was built from. The file is rewritten only when they
// change, which keeps the repository's history small.
package main

import (
	"archive/zip"
	"bytes"
	"compress/flate"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log"
	"os"
	"path"
	"path/filepath"
	"regexp"
)

const archive = "page.zip"

func main() {
	log.SetFlags(0)
	if len(os.Args) != 2 {
		log.Fatal("usage: keeppage FOLDER: the folder of the page's sources, with its build in dist/")
	}
	said, err := keep(os.Args[1])
	if err != nil {
		log.Fatal("keep the built page: ", err)
	}
	fmt.Println(said)
}

// keep renews the archive in the folder ui, unless it holds today's page.
func keep(ui string) (string, error) {
	now, err := digest(os.DirFS(ui))
	if err != nil {
		return "", err
	}
	if kept, err := keptDigest(ui); err == nil && kept == now {
		return archive + " holds the page of these sources already", nil
	}
	b, err := pack(os.DirFS(filepath.Join(ui, "dist")), now)
	if err != nil {
		return "", err
	}
	return fmt.Sprintf("%s is new, %d bytes: commit it", archive, len(b)), os.WriteFile(filepath.Join(ui, archive), b, 0o644)
}

// keptDigest is that of the sources which the archive was built from.
func keptDigest(ui string) (string, error) {
	r, err := zip.OpenReader(filepath.Join(ui, archive))
	if err != nil {
		return "", err
	}
	return r.Comment, r.Close()
}

// sources are the files that a build depends on; tests are not among them.
var (
	sources = regexp.MustCompile(`^(src/.+|public/.+|index\.html|package-lock\.json|tsconfig\.json|vite\.config\.ts)$`)
	tests   = regexp.MustCompile(`^src/testkit/|\.test\.tsx?$`)
)

// digest tells two states of the sources apart.
func digest(ui fs.FS) (string, error) {
	sum := sha256.New()
	err := fs.WalkDir(ui, ".", func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case name == "node_modules" || name == "dist":
			return fs.SkipDir
		case d.IsDir() || !sources.MatchString(name) || tests.MatchString(name):
			return nil
		}
		b, err := fs.ReadFile(ui, name)
		fmt.Fprintf(sum, "%s %d\n%s", name, len(b), b)
		return err
	})
	return fmt.Sprintf("sources %x", sum.Sum(nil)), err
}

// pack makes the same archive of the same files, whenever and wherever it runs. Fonts
// are stored as they are: git then recognizes them in the next archive.
func pack(dist fs.FS, comment string) ([]byte, error) {
	if _, err := fs.Stat(dist, "index.html"); err != nil {
		return nil, errors.New("dist/ has no index.html: build the page first, with npm run build")
	}
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	w.RegisterCompressor(zip.Deflate, func(out io.Writer) (io.WriteCloser, error) { return flate.NewWriter(out, flate.BestCompression) })
	err := fs.WalkDir(dist, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || d.Name() == ".gitkeep" {
			return err
		}
		header := zip.FileHeader{Name: name, Method: zip.Deflate}
		if path.Ext(name) == ".woff2" {
			header.Method = zip.Store
		}
		to, err := w.CreateHeader(&header)
		if err != nil {
			return err
		}
		file, err := fs.ReadFile(dist, name)
		if err != nil {
			return err
		}
		_, err = to.Write(file)
		return err
	})
	err = errors.Join(err, w.SetComment(comment), w.Close())
	return b.Bytes(), err
}
