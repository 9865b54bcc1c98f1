package update

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
)

// Shelf is the directory in which a machine keeps downloaded updates and the programs built from them. It is safe for
// concurrent use. Of a launcher and its program, only one writes at a time.
type Shelf struct {
	dir  directory
	disk disk
	now  func() time.Time
	mu   sync.Mutex // held while anything is written
}

// OpenShelf returns the shelf in dir without touching the disk. The directory is created with its first file.
func OpenShelf(dir string, now func() time.Time) *Shelf {
	return &Shelf{dir: directory(dir), disk: directory(dir), now: now}
}

const unfinished = "new"

// put writes a file atomically. The caller holds mu.
func (s *Shelf) put(name string, write func(io.Writer) error) error {
	if err := unlessAbsent(s.disk.Remove(unfinished)); err != nil {
		return err
	}
	f, err := s.disk.Create(unfinished)
	if err != nil {
		return err
	}
	w := bufio.NewWriterSize(io.NewOffsetWriter(f, 0), 64<<10)
	if err = write(w); err == nil {
		err = errors.Join(w.Flush(), f.Sync())
	}
	if err = errors.Join(err, f.Close()); err != nil {
		return errors.Join(err, s.disk.Remove(unfinished))
	}
	if err := s.disk.Rename(unfinished, name); err != nil {
		return err
	}
	return s.disk.Sync()
}

// Put atomically stores a small file whose name ends in ".json".
func (s *Shelf) Put(name string, b []byte) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.putBytes(name, b)
}

func (s *Shelf) putBytes(name string, b []byte) error {
	return s.put(name, func(w io.Writer) error { _, err := w.Write(b); return err })
}

// Get reads a file stored by Put, or returns nil if there is none.
func (s *Shelf) Get(name string) ([]byte, error) {
	f, err := s.disk.Open(name)
	if err != nil {
		return nil, unlessAbsent(err)
	}
	b, err := io.ReadAll(io.NewSectionReader(f, 0, 2*MaxSigned))
	return b, errors.Join(err, f.Close())
}

// Names returns the names of all files in the shelf's directory.
func (s *Shelf) Names() ([]string, error) { return s.disk.Names() }

// coming returns the file name of an unfinished download, which includes its durable length. Anything that a power cut
// left beyond that length is overwritten.
func coming(p Part, have int64) string { return fmt.Sprintf("%v.%d", p.Hash, have) }

// Have returns how many bytes of a part are stored.
func (s *Shelf) Have(p Part) (int64, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.have(p)
}

func (s *Shelf) have(p Part) (have int64, err error) {
	names, err := s.disk.Names()
	if slices.Contains(names, p.Hash.String()) {
		return p.Size, err
	}
	for _, name := range names {
		if digits, ok := strings.CutPrefix(name, p.Hash.String()+"."); ok {
			if n, err := strconv.ParseInt(digits, 10, 64); err == nil && n < p.Size {
				have = max(have, n)
			}
		}
	}
	return have, err
}

// ErrPlace means that a piece doesn't directly follow the stored bytes, or goes past the part's end.
var ErrPlace = errors.New("a piece that doesn't follow the one before")

// Append stores the next piece of a part, and reports whether the part is complete. After the last piece it checks the
// hash, and removes the part if that differs.
func (s *Shelf) Append(p Part, offset int64, b []byte) (whole bool, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	have, err := s.have(p)
	end := offset + int64(len(b))
	switch {
	case err != nil || have == p.Size:
		return err == nil, err
	case offset != have || end > p.Size:
		return false, ErrPlace
	}
	name := coming(p, have)
	f, err := s.disk.Create(name)
	if err != nil {
		return false, err
	}
	_, err = f.WriteAt(b, offset)
	if err = errors.Join(err, f.Sync(), f.Close()); err != nil {
		return false, err
	}
	if end < p.Size {
		return false, s.disk.Rename(name, coming(p, end))
	}
	if err := s.holds(name, p.Hash); err != nil {
		return false, errors.Join(err, s.disk.Remove(name))
	}
	return true, s.disk.Rename(name, p.Hash.String())
}

// holds checks that a file has the expected hash.
func (s *Shelf) holds(name string, want Hash) error {
	f, err := s.disk.Open(name)
	if err != nil {
		return err
	}
	h, err := hashOf(f)
	if err = errors.Join(err, f.Close()); err == nil && h != want {
		return ErrContent
	}
	return err
}

// Piece returns up to most bytes of a part from offset, or none unless the part is complete. At offset 0 it checks the
// hash, and removes a damaged part so that it is downloaded again.
func (s *Shelf) Piece(p Part, offset int64, most int) ([]byte, error) {
	if offset < 0 || offset >= p.Size {
		return nil, nil
	}
	if offset == 0 {
		if err := s.checked(p); err != nil {
			return nil, unlessAbsent(err)
		}
	}
	f, err := s.disk.Open(p.Hash.String())
	if err != nil {
		return nil, unlessAbsent(err)
	}
	b, err := io.ReadAll(io.NewSectionReader(f, offset, min(int64(most), p.Size-offset)))
	return b, errors.Join(err, f.Close())
}

// checked verifies a part. It returns fs.ErrNotExist if the part is missing, or was damaged and is now removed.
func (s *Shelf) checked(p Part) error {
	err := s.holds(p.Hash.String(), p.Hash)
	if errors.Is(err, ErrContent) {
		return errors.Join(fs.ErrNotExist, s.disk.Remove(p.Hash.String()))
	}
	return err
}

// Sweep removes all parts except the given ones, and all programs except the previous, the running and the next.
func (s *Shelf) Sweep(parts []Part) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	state, err := s.State()
	if err != nil {
		return err
	}
	kept := map[string]bool{}
	for _, p := range parts {
		kept[p.Hash.String()] = true
	}
	for _, p := range []*Program{state.Former, state.Running, state.Next} {
		if p != nil && (p == state.Next || !state.Image) { // the other images lie in slots
			kept[p.name()] = true
		}
	}
	names, err := s.disk.Names()
	for _, name := range names {
		stem, _, _ := strings.Cut(name, ".")
		ours := strings.HasPrefix(name, programPrefix) || name == unfinished || new(Hash).UnmarshalText([]byte(stem)) == nil
		if ours && !kept[name] && !kept[stem] {
			err = errors.Join(err, s.disk.Remove(name))
		}
	}
	return err
}
