//go:build !unix

package protection

import "io/fs"

func isUnlinked(fs.FileInfo) bool { return false }
