package attach

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"sync"
)

// A file that fails a whole read counts as absent from then on, so that it comes back as a vanished one does. Its bytes
// stay in place until a sound copy replaces them, or they are erased or collected.

// dirDamaged has an empty marker file for each damaged attachment.
const dirDamaged = "damaged"

// damageList is the set of attachments whose last whole read has failed.
type damageList struct {
	dir string

	mu     sync.Mutex // guards what follows, and the markers
	names  map[name]bool
	notify func() // may be nil
}

func (l *damageList) load(storeDir string) error {
	l.dir, l.names = filepath.Join(storeDir, dirDamaged), map[name]bool{}
	markers, err := os.ReadDir(l.dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("list the damaged attachments: %w", err)
	}
	for _, marker := range markers {
		l.names[nameOf(marker.Name())] = true
	}
	return nil
}

// set notes whether a file is damaged. If its marker can't be written, the note holds until the program ends.
func (l *damageList) set(n name, damaged bool) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.names[n] == damaged {
		return nil
	}
	marker := filepath.Join(l.dir, hex.EncodeToString(n[:]))
	if !damaged {
		delete(l.names, n)
		return os.RemoveAll(marker)
	}
	if l.names[n] = true; l.notify != nil {
		l.notify()
	}
	if err := os.MkdirAll(l.dir, 0o700); err != nil {
		return err
	}
	return os.WriteFile(marker, nil, 0o600)
}

func (l *damageList) has(n name) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.names[n]
}

// noteRead records the outcome of a whole read, and returns its error.
func (l *damageList) noteRead(n name, err error) error {
	if failed := l.set(n, err != nil && !errors.Is(err, fs.ErrNotExist)); failed != nil {
		return errors.Join(err, failed)
	}
	return err
}

// IsDamaged reports whether the last whole read of an attachment's file has failed.
func (s *Store) IsDamaged(h Hash) bool { return s.damage.has(s.name(h)) }

// OnDamage has notify called whenever a file turns out to be damaged, and at once if some are known to be. It must
// neither block nor use the store.
func (s *Store) OnDamage(notify func()) {
	s.damage.mu.Lock()
	defer s.damage.mu.Unlock()
	if s.damage.notify = notify; len(s.damage.names) > 0 {
		notify()
	}
}

// RereadDamaged reads the damaged files again, since one may have been put back by hand, or only locked for a while.
func (s *Store) RereadDamaged(ctx context.Context) error {
	s.damage.mu.Lock()
	names := slices.Collect(maps.Keys(s.damage.names))
	s.damage.mu.Unlock()
	for _, n := range names {
		if err := ctx.Err(); err != nil {
			return err
		}
		if _, err := s.readNamed(s.path(n), n); err != nil && !s.damage.has(n) && !errors.Is(err, fs.ErrNotExist) {
			return err // The file is sound, but its marker stays.
		}
	}
	return nil
}
