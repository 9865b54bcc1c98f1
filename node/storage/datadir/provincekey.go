package datadir

import (
	"errors"
	"path/filepath"

	"github.com/vungxa/vungxa/internal/drivefs"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

// ProvinceKeyFolder is the folder of a province's key, in the hub's directory or on a USB drive. It holds a key file
// that a passphrase opens (package keyring), and FileProvinceKey, which is the province's key encrypted with it.
const (
	ProvinceKeyFolder = "province-key"
	FileProvinceKey   = "province-key.sealed"
)

// ProvinceKeyFiles returns the relative names of the files of a province's key in a directory, or none if the key is
// elsewhere. The key counts as present once the last file is. They are useless without the passphrase.
func ProvinceKeyFiles(dir string) (names []string) {
	if _, err := drivefs.Place(dir).Stat(filepath.Join(dir, ProvinceKeyFolder, FileProvinceKey)); !mayExist(err) {
		return nil
	}
	for _, name := range []string{keyring.FileName, keyring.CopyName, FileProvinceKey} {
		if _, err := drivefs.Place(dir).Stat(filepath.Join(dir, ProvinceKeyFolder, name)); mayExist(err) {
			names = append(names, filepath.Join(ProvinceKeyFolder, name))
		}
	}
	return names
}

// mayExist keeps the files of a drive that doesn't answer in the list, so that a copy fails rather than lacks them.
func mayExist(statErr error) bool { return statErr == nil || errors.Is(statErr, drivefs.ErrStalled) }
