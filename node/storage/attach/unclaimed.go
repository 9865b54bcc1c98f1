package attach

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
)

// A server has too many attachments to compare them all with its records every day. Those that arrive by syncing are
// referred to already, so only those of Put can be unused. With Options.TrackPuts, each leaves an empty marker file.

// dirUnclaimed is the directory of the marker files of attachments that nothing is yet known to refer to.
const dirUnclaimed = "unclaimed"

func (s *Store) markUnclaimed(n name) error {
	if !s.trackPuts {
		return nil
	}
	dir := filepath.Join(s.dir, dirUnclaimed)
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dir, hex.EncodeToString(n[:])), nil, 0o600)
}

// CollectUnclaimed is like Collect, but looks only at the attachments that were put with Options.TrackPuts and not yet
// found to be referred to. It holds writers while it decides about one, so that no reference appears meanwhile.
func (s *Store) CollectUnclaimed(
	ctx context.Context, writers sync.Locker, referenced func(Hash) (bool, error),
) (done Collected, err error) {
	dir := filepath.Join(s.dir, dirUnclaimed)
	markers, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return done, fmt.Errorf("list the new attachments: %w", err)
	}
	for _, marker := range markers {
		n := nameOf(marker.Name())
		settled := true // A file that is gone or damaged needs no marker.
		if h, unreadable := s.readNamed(s.path(n), n); unreadable == nil {
			writers.Lock()
			settled, err = s.settle(h, referenced, &done)
			writers.Unlock()
			if err != nil {
				return done, err
			}
		}
		if settled {
			if err := os.Remove(filepath.Join(dir, marker.Name())); err != nil {
				return done, err
			}
		}
		if err := ctx.Err(); err != nil {
			return done, err
		}
	}
	return done, nil
}

// settle removes an attachment unless it is referred to or pinned, and counts it in done. It returns false if the
// attachment is only pinned, and so must be checked again later.
func (s *Store) settle(h Hash, referenced func(Hash) (bool, error), done *Collected) (bool, error) {
	used, err := referenced(h)
	if err != nil {
		return false, err
	}
	n := s.name(h)
	s.mu.Lock()
	defer s.mu.Unlock()
	if _, pinned := s.pinned[n]; used || pinned {
		done.Kept++
		return used, nil
	}
	if info, err := os.Lstat(s.path(n)); err == nil {
		done.Removed, done.Bytes = done.Removed+1, done.Bytes+info.Size()
	}
	return true, s.remove(n)
}
