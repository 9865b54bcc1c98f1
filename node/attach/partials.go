package attach

import (
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/vungxa/vungxa/node/store/durable"
	"github.com/vungxa/vungxa/node/store/sealed"
)

// part returns the progress of a partial attachment. It first truncates a piece torn by a crash, and also the final
// piece if the attachment wasn't assembled, which then happens when that piece is sent again.
func (s *Store) part(n name) (partial, error) {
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
	if err = errors.Join(err, f.Sync(), f.Close()); err != nil {
		return partial{}, fmt.Errorf("look for pieces of an attachment: %w", err)
	}
	s.partials[n] = p.partial
	return p.partial, nil
}

// room makes room for another partial attachment by evicting the least recently used.
func (s *Store) room() error {
	files, err := os.ReadDir(filepath.Join(s.dir, dirPartial))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("list the pieces of attachments: %w", err)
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
	return durable.SyncDir(filepath.Join(s.dir, dirPartial))
}

// HasLocal reports whether a whole attachment is in the directory, and not known to be damaged. It doesn't read it.
func (s *Store) HasLocal(h Hash) (bool, error) {
	n := s.name(h)
	_, err := os.Lstat(s.path(n))
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	if err != nil {
		return false, fmt.Errorf("look for an attachment: %w", err)
	}
	return !s.damage.has(n), nil
}

// maxSound bounds the cache of attachments that were verified.
const maxSound = 4096

// Piece returns up to most bytes of an attachment from an offset, and its total size. The whole attachment is verified
// the first time that this process reads it. Errors are those of Open.
func (s *Store) Piece(h Hash, offset uint64, most int) ([]byte, uint64, error) {
	n := s.name(h)
	s.mu.Lock()
	known := s.sound[n]
	s.mu.Unlock()
	if !known || s.damage.has(n) {
		if err := s.check(h); err != nil {
			return nil, 0, err
		}
	}
	b, total, err := s.piece(n, offset, most)
	if err != nil { // It has vanished or was damaged since it was checked. The remote may have it.
		if err = s.check(h); err == nil {
			b, total, err = s.piece(n, offset, most)
		}
	}
	if err != nil {
		return nil, 0, fmt.Errorf("read an attachment: %w", err)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.sound) >= maxSound {
		clear(s.sound)
	}
	s.sound[n] = true
	return b, total, nil
}

func (s *Store) piece(n name, offset uint64, most int) (b []byte, total uint64, err error) {
	f, err := os.Open(s.path(n))
	if err != nil {
		return nil, 0, err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	info, err := f.Stat()
	if err != nil {
		return nil, 0, err
	}
	r, size, err := sealed.NewReaderAt(f, info.Size(), s.keys, purposeFile)
	if err != nil {
		return nil, 0, err
	}
	total = uint64(size)
	if offset >= total {
		return nil, total, nil
	}
	b = make([]byte, min(uint64(most), total-offset))
	_, err = r.ReadAt(b, int64(offset))
	if errors.Is(err, io.EOF) {
		err = nil
	}
	return b, total, err
}
