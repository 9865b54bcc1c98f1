package attach

import (
	"bytes"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
)

// part returns the progress of a partial attachment. It first truncates a piece torn by a crash, and also the final
// piece if an earlier release has left one. The attachment is assembled when that piece is sent again.
func (s *Store) part(h Hash, n name) (partial, error) {
	if p, known := s.partials[n]; known {
		return p, nil
	}
	f, err := os.OpenFile(s.partialPath(n), os.O_RDWR, 0)
	if errors.Is(err, fs.ErrNotExist) {
		return partial{}, nil
	}
	if err != nil {
		return partial{}, fmt.Errorf("look for pieces of an attachment: %w", err)
	}
	p := &pieces{store: s, name: n, file: f}
	last := *p
	for ok := true; ok && err == nil; {
		before := *p
		if ok, err = p.next(); ok {
			last = before
		}
	}
	if p.have == p.total {
		*p = last
	}
	if err == nil {
		err = f.Truncate(p.at)
	}
	if err = errors.Join(err, f.Close()); err != nil {
		return partial{}, fmt.Errorf("look for pieces of an attachment: %w", err)
	}
	p.hash, p.unsynced = h, true
	s.partials[n] = p.partial
	return p.partial, nil
}

// Begun returns the attachments of which some pieces are here. A file's name doesn't reveal its hash, so if an earlier
// run has left pieces, the first call has wanted list the attachments that they may belong to.
func (s *Store) Begun(wanted func(each func(Hash)) error) (all []Hash, err error) {
	s.staging.Lock()
	defer s.staging.Unlock()
	if !s.resumed {
		err = s.resume(wanted)
		s.resumed = true // Pieces that aren't found now are still used when their attachment's turn comes.
	}
	for _, p := range s.partials {
		all = append(all, p.hash)
	}
	slices.SortFunc(all, func(a, b Hash) int { return bytes.Compare(a[:], b[:]) })
	return all, err
}

func (s *Store) resume(wanted func(each func(Hash)) error) error {
	files, err := s.partialFiles()
	if err != nil || len(files) == 0 {
		return err
	}
	left := map[name]bool{}
	for _, f := range files {
		left[nameOf(f.Name())] = true
	}
	failed := wanted(func(h Hash) {
		if n := s.name(h); left[n] && err == nil {
			_, err = s.part(h, n)
		}
	})
	return errors.Join(failed, err)
}

func (s *Store) partialFiles() ([]os.DirEntry, error) {
	files, err := os.ReadDir(filepath.Join(s.dir, dirPartial))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("list the pieces of attachments: %w", err)
	}
	return files, nil
}

// room makes room for another partial attachment by evicting the least recently used.
func (s *Store) room() error {
	files, err := s.partialFiles()
	if err != nil {
		return err
	}
	for len(files) >= MaxPartial {
		oldest := -1
		var age uint64
		for i, f := range files {
			if at := s.partials[nameOf(f.Name())].touched; oldest < 0 || at < age {
				oldest, age = i, at
			}
		}
		n := nameOf(files[oldest].Name())
		if err := os.RemoveAll(filepath.Join(s.dir, dirPartial, files[oldest].Name())); err != nil {
			return fmt.Errorf("remove pieces of an attachment: %w", err)
		}
		delete(s.partials, n)
		files = append(files[:oldest], files[oldest+1:]...)
	}
	return nil
}

// nameOf parses a file name, and returns the zero name if it is invalid.
func nameOf(file string) (n name) {
	if b, err := hex.DecodeString(file); err == nil && len(b) == len(n) {
		copy(n[:], b)
	}
	return n
}

// dropPartial removes the pieces of a partial attachment.
func (s *Store) dropPartial(n name) error {
	delete(s.partials, n)
	err := os.Remove(s.partialPath(n))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("remove pieces of an attachment: %w", err)
	}
	return nil
}

// HasLocal reports whether a whole attachment is in the directory, and not known to be damaged. It doesn't read it.
func (s *Store) HasLocal(h Hash) (bool, error) {
	_, here, err := s.Size(h)
	return here, err
}

// An attachment's file has a header, and then the content in chunks, each with a tag. These are their sizes in bytes.
const (
	headerBytes = 225
	chunkBytes  = 64 << 10
	tagBytes    = 16
)

// Size is like HasLocal, and also returns the content's size in bytes, which follows from the file's.
func (s *Store) Size(h Hash) (size int64, here bool, err error) {
	n := s.name(h)
	info, err := os.Lstat(s.path(n))
	if errors.Is(err, fs.ErrNotExist) {
		return 0, false, nil
	}
	if err != nil {
		return 0, false, fmt.Errorf("look for an attachment: %w", err)
	}
	body := info.Size() - headerBytes
	chunks := (body-1)/(chunkBytes+tagBytes) + 1
	return max(0, body-chunks*tagBytes), !s.damage.has(n), nil
}
