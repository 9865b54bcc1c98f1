package store

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
)

// Opening a store writes to it, above all after a crash. So a store that must not be written, because of its disk or of
// this program, is read through a temporary copy of its files, which are encrypted and hold no key that opens them.

// errCopy keeps a copy from becoming a second writer of the node's logs. An entry that a backup took from the copy
// would have a number that the original gives to another entry.
var errCopy = node.Errorf(node.ReadOnly,
	"Kho đang được đọc qua một bản chép tạm, nên lúc này chỉ xem được.",
	"the store is open as a temporary copy, so it can only be read")

// OpenCopy opens a copy of the store in dir, which it makes in the system's temporary directory. It writes nothing to
// dir, where no other program may be working. The copy refuses writes as on a full disk, and runs no compaction.
// Call remove after Close.
func OpenCopy(dir string, opts Options) (s *Store, remove func() error, err error) {
	to, err := newCopyDir(dir)
	if err != nil {
		return nil, nil, cannotCopy(dir, err)
	}
	remove = func() error { return os.RemoveAll(to) }
	if err := copyFiles(dir, to); err != nil {
		return nil, nil, errors.Join(cannotCopy(dir, err), remove())
	}
	opts.Ballast, opts.frozen = -1, true
	if s, err = Open(to, opts); err != nil {
		return nil, nil, errors.Join(err, remove())
	}
	s.write.Lock()
	defer s.write.Unlock()
	s.isCopy = true
	return s, remove, nil
}

func cannotCopy(dir string, cause error) error {
	return node.Errorf(node.Unavailable,
		"Không ghi được vào kho %s nên phải đọc qua một bản chép tạm, mà không chép được vào %s: %w. "+
			"Nếu ở đó thiếu chỗ hoặc không ghi được, hãy đặt TMPDIR (Windows: TMP) là một thư mục trên ổ khác.",
		"the store %s can't be written, so it is read from a temporary copy, which can't be made in %s: %w; "+
			"if that place is full or read-only, set TMPDIR (on Windows, TMP) to a directory on another disk",
		dir, os.TempDir(), cause)
}

// newCopyDir creates a private directory for a copy of a store, and removes the copies that killed commands have left.
func newCopyDir(dir string) (string, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return "", err
	}
	sum := sha256.Sum256(fmt.Append(nil, os.Getuid(), dir))
	prefix := fmt.Sprintf("vungxa-store-%x-", sum[:8])
	left, err := osfile.WithPrefix(filepath.Join(os.TempDir(), prefix))
	for _, name := range left {
		err = errors.Join(err, os.RemoveAll(name))
	}
	if err != nil {
		return "", err
	}
	return os.MkdirTemp("", prefix)
}

// copyFiles copies what a store needs in order to open.
func copyFiles(from, to string) error {
	files := os.DirFS(from)
	return fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil || name == "." || name == fileBallast:
			return err
		case name == dirLost || name == "lost+found": // The store may have a disk of its own.
			return fs.SkipDir
		case entry.IsDir():
			return os.Mkdir(filepath.Join(to, name), 0o700)
		}
		return copySparse(filepath.Join(from, name), filepath.Join(to, name))
	})
}

// copySparse copies a file and leaves holes for its zeros, of which Badger's logs mostly consist after a crash.
func copySparse(from, to string) (err error) {
	source, err := os.Open(from)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, source.Close()) }()
	target, err := os.OpenFile(to, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, target.Close()) }()
	piece, zeros := make([]byte, 256<<10), make([]byte, 256<<10)
	for offset := int64(0); ; {
		n, err := source.Read(piece)
		if err == io.EOF {
			return target.Truncate(offset)
		}
		if err == nil && !bytes.Equal(piece[:n], zeros[:n]) {
			_, err = target.WriteAt(piece[:n], offset)
		}
		if err != nil {
			return err
		}
		offset += int64(n)
	}
}
