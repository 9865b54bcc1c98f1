package attach

import (
	"context"
	"errors"
	"io/fs"
	"path/filepath"
)

// Each calls f with the hash of every attachment in the directory, and report with each damaged one. It reads every
// file in full to compute its hash.
func (s *Store) Each(ctx context.Context, f func(Hash) error, report func(Finding)) error {
	return s.walk(ctx, func(path string, n name, _ int64) error {
		h, err := s.readNamed(path, n)
		if errors.Is(err, fs.ErrNotExist) {
			return nil // It was erased, or has moved to the remote.
		} else if err != nil {
			report(Finding{Kind: Damaged, File: filepath.Base(path), Err: err})
			return nil
		}
		return f(h)
	}, func(string) {})
}
