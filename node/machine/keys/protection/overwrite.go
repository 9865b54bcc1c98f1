package protection

import (
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"slices"

	"github.com/vungxa/vungxa/node/storage/keyring"
)

// keyFiles holds on to each version of the key file during a conversion, so that it can be overwritten afterwards. All
// versions but the last contain the old key in the clear. In the disk's free blocks, they would open the old store,
// which lies there too.
type keyFiles struct {
	dir  string
	held []*os.File
}

// OverwriteKeysAfter calls remove, and then fills with zeros the key file that it has removed from a directory, if any.
func OverwriteKeysAfter(dir string, remove func() error) error {
	former := keyFiles{dir: dir}
	former.hold()
	return errors.Join(remove(), former.overwrite())
}

// hold opens the current version. Windows can't replace a file that is open, so there it does nothing.
func (k *keyFiles) hold() {
	if runtime.GOOS == "windows" {
		return
	}
	for _, name := range []string{keyring.FileName, keyring.CopyName} {
		if f, err := os.OpenFile(filepath.Join(k.dir, name), os.O_WRONLY, 0); err == nil { // One copy may be missing.
			k.held = append(k.held, f)
		}
	}
}

// overwrite fills the versions that have been replaced with zeros, and closes all of them.
func (k *keyFiles) overwrite() (err error) {
	for _, f := range k.held {
		info, statErr := f.Stat()
		if statErr == nil && isUnlinked(info) {
			_, statErr = f.WriteAt(slices.Repeat([]byte{0}, int(info.Size())), 0)
			statErr = errors.Join(statErr, f.Sync())
		}
		err = errors.Join(err, statErr, f.Close())
	}
	return err
}
