package store

import "path/filepath"

// There reports whether a directory holds a store, of any format and even if damaged, or a replacement is ready for it.
// It changes nothing. Badger's files without CURRENT and heads don't count, since Open wouldn't recognize them.
func There(dir string) bool {
	dir = filepath.Clean(dir)
	return exists(filepath.Join(dir, fileCurrent)) || exists(filepath.Join(dir, fileHeads)) ||
		exists(filepath.Join(dir, "MANIFEST")) || exists(filepath.Join(dir+nextSuffix, fileReady))
}
