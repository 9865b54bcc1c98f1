//go:build unix

package backups

import (
	"errors"

	"golang.org/x/sys/unix"
)

// isReadOnly reports whether a directory is known to be on a read-only drive.
func isReadOnly(dir string) bool { return errors.Is(unix.Access(dir, unix.W_OK), unix.EROFS) }
