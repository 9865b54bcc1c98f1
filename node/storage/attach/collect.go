package attach

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
)

// Kind classifies a problem with an attachment's file.
type Kind string

// The problems that an attachment's file can have.
const (
	Damaged Kind = "damaged" // it can't be read, or isn't what its name says
	Missing Kind = "missing" // something points to it, and it isn't here
	Foreign Kind = "foreign" // not an attachment: something else put it here
)

// Finding is a problem with an attachment. File is its name on disk, which reveals nothing of its content. Hash is set
// if it is known.
type Finding struct {
	Kind Kind
	File string
	Hash *Hash
	Err  error
}

// Collected counts the attachments that a garbage collection kept and removed.
type Collected struct {
	Kept, Removed int
	Bytes         int64 // removed, on the disk
}

// Collect removes the attachments that referenced doesn't list, except those put or pinned since the store was opened.
// referenced must list everything that any record or stored entry refers to, so that nothing is removed that a peer has
// yet to fetch. If referenced fails nothing is removed, and for an empty store it isn't called.
func (s *Store) Collect(ctx context.Context, referenced func(func(Hash) error) error) (Collected, error) {
	if empty, err := s.empty(ctx); err != nil || empty {
		return Collected{}, err
	}
	keep := map[name]struct{}{}
	err := referenced(func(h Hash) error {
		keep[s.name(h)] = struct{}{}
		return ctx.Err()
	})
	if err != nil {
		return Collected{}, fmt.Errorf("find what points to attachments: %w", err)
	}
	var done Collected
	err = s.walk(ctx, func(path string, n name, size int64) error {
		if _, ok := keep[n]; ok {
			done.Kept++
			return nil
		}
		s.mu.Lock()
		defer s.mu.Unlock()
		if _, ok := s.pinned[n]; ok {
			done.Kept++
			return nil
		}
		if err := s.remove(n); err != nil {
			return err
		}
		done.Removed, done.Bytes = done.Removed+1, done.Bytes+size
		return nil
	}, func(string) {})
	return done, err
}

var errFound = errors.New("there is one")

func (s *Store) empty(ctx context.Context) (bool, error) {
	err := s.walk(ctx, func(string, name, int64) error { return errFound }, func(string) {})
	if errors.Is(err, errFound) {
		return false, nil
	}
	return err == nil, err
}

// Verify reads every attachment, and reports damaged and foreign files and those that referenced lists but that are
// missing. It returns how many it read.
func (s *Store) Verify(ctx context.Context, referenced func(func(Hash) error) error, report func(Finding)) (read int, err error) {
	told := map[name]struct{}{}
	err = s.walk(ctx, func(path string, n name, _ int64) error {
		read++
		if _, err := s.readNamed(path, n); err != nil && !errors.Is(err, fs.ErrNotExist) {
			told[n] = struct{}{}
			report(Finding{Kind: Damaged, File: filepath.Base(path), Err: err})
		}
		return nil
	}, func(path string) { report(Finding{Kind: Foreign, File: filepath.Base(path)}) })
	if err != nil {
		return read, err
	}
	return read, referenced(func(h Hash) error {
		n := s.name(h)
		if _, ok := told[n]; ok {
			return ctx.Err()
		}
		if held, err := s.Has(h); err != nil {
			return err
		} else if !held {
			told[n] = struct{}{}
			report(Finding{Kind: Missing, File: filepath.Base(s.path(n)), Hash: &h})
		}
		return ctx.Err()
	})
}

// walk calls f with every attachment's file and foreign with whatever else lies
// there. Links are not followed.
func (s *Store) walk(ctx context.Context, f func(path string, n name, size int64) error, foreign func(path string)) error {
	shelves, err := os.ReadDir(s.dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil // nothing was ever put
	}
	if err != nil {
		return fmt.Errorf("list the attachments: %w", err)
	}
	for _, shelf := range shelves {
		if slices.Contains([]string{dirIncoming, dirPartial, dirUnclaimed, dirDamaged}, shelf.Name()) {
			continue
		}
		dir := filepath.Join(s.dir, shelf.Name())
		if !shelf.IsDir() {
			foreign(dir)
			continue
		}
		files, err := os.ReadDir(dir)
		if err != nil {
			return fmt.Errorf("list the attachments: %w", err)
		}
		for _, file := range files {
			path := filepath.Join(dir, file.Name())
			n, ok := s.parse(path)
			if !ok || !file.Type().IsRegular() {
				foreign(path)
				continue
			}
			info, err := file.Info()
			if errors.Is(err, fs.ErrNotExist) {
				continue // It was removed meanwhile.
			} else if err != nil {
				return fmt.Errorf("list the attachments: %w", err)
			}
			if err := errors.Join(ctx.Err(), f(path, n, info.Size())); err != nil {
				return err
			}
		}
	}
	return nil
}

// parse returns the attachment name in a path, and reports whether the file is in the right directory for it.
func (s *Store) parse(path string) (n name, ok bool) {
	b, err := hex.DecodeString(filepath.Base(path))
	if err != nil || len(b) != len(n) {
		return n, false
	}
	copy(n[:], b)
	return n, s.path(n) == path
}
