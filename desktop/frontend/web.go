// Package frontend provides the built web UI as a file system.
//
// The UI is one React application in src/, which Vite builds into dist/. The build output isn't committed, so in a
// fresh clone dist/ holds only .gitkeep. If the UI wasn't built, as with `go install`, it is served from the committed
// copy in prebuilt/, which `make page` regenerates.
package frontend

import (
	"compress/gzip"
	"embed"
	"errors"
	"io"
	"io/fs"
)

// IndexFile is the page that every address outside /api/ answers with when no
// file of that name exists.
const IndexFile = "index.html"

//go:embed all:dist
var dist embed.FS

// Files returns the UI's build with dist/ as its root. Files under assets/
// carry a content hash in their name and never change; every other file may.
func Files() fs.FS { return newest(folder(dist, "dist"), folder(kept, "prebuilt")) }

func folder(files fs.FS, name string) fs.FS {
	sub, err := fs.Sub(files, name)
	if err != nil {
		panic(err) // fs.Sub refuses only a malformed path, and ours are constants.
	}
	return sub
}

// newest returns the build if there is one, and otherwise the committed copy.
func newest(built, committed fs.FS) fs.FS {
	if _, err := fs.Stat(built, IndexFile); err == nil {
		return unpacked{built}
	}
	return unpacked{committed}
}

// unpacked shows a file NAME.gz as NAME. The build compresses its larger texts, to keep the program small.
type unpacked struct{ fs.FS }

func (u unpacked) Open(name string) (fs.File, error) {
	packed, err := u.FS.Open(name + ".gz")
	if err != nil {
		return u.FS.Open(name)
	}
	content, err := gzip.NewReader(packed)
	if err != nil {
		return nil, errors.Join(err, packed.Close())
	}
	return unpackedFile{packed, content}, nil
}

// unpackedFile reads a compressed file's content. Its Stat describes the compressed file.
type unpackedFile struct {
	fs.File
	content io.Reader
}

func (f unpackedFile) Read(p []byte) (int, error) { return f.content.Read(p) }
