package attach

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"

	"github.com/vungxa/vungxa/node/storage/sealed"
)

// maxSound bounds the cache of attachments that were verified.
const maxSound = 4096

// Opening a file costs as much as decrypting several pieces, so Piece reads aheadBytes at once, for up to maxAhead
// transfers. It keeps no file open instead, because Windows couldn't erase that.
const (
	aheadBytes = 4 * chunkBytes
	maxAhead   = 8
)

// readAhead is content that Piece has read and not yet returned.
type readAhead struct {
	name          name
	offset, total uint64
	content       []byte
}

// Piece returns up to most bytes of an attachment from an offset, and its total size. The whole attachment is verified
// the first time that this process reads it. Errors are those of Open.
func (s *Store) Piece(h Hash, offset uint64, most int) (b []byte, total uint64, err error) {
	r := s.takeAhead(s.name(h), offset)
	if r.content == nil || len(r.content) < most && offset+uint64(len(r.content)) < r.total {
		if r.content, r.total, err = s.verifiedPiece(h, r.name, offset, max(most, aheadBytes)); err != nil {
			return nil, 0, err
		}
	}
	most = min(most, len(r.content))
	b, r.content, r.offset = r.content[:most:most], r.content[most:], offset+uint64(most)
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(r.content) > 0 && s.sound[r.name] { // It may have been erased meanwhile.
		s.ahead = append(slices.Delete(s.ahead, 0, max(0, len(s.ahead)+1-maxAhead)), r)
	}
	if _, unsent := s.unsent[r.name]; unsent && r.offset >= r.total {
		delete(s.unsent, r.name)
		select {
		case s.sent <- struct{}{}:
		default:
		}
	}
	return b, r.total, nil
}

// Unsent returns the attachments that Put has brought to this machine since the store was opened, and whose end Piece
// hasn't returned yet. No peer says which files it has, so nothing more is known of that.
func (s *Store) Unsent() []Hash {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Collect(maps.Values(s.unsent))
}

// Sent returns a channel on which one reader learns that Unsent has become shorter.
func (s *Store) Sent() <-chan struct{} { return s.sent }

// noteUnsent is called before a file is installed. No peer asks for an empty one.
func (s *Store) noteUnsent(h Hash) error {
	here, err := s.HasLocal(h)
	if err == nil && !here && h != sha256.Sum256(nil) {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.unsent[s.name(h)] = h
	}
	return err
}

// takeAhead removes and returns what was read ahead at an offset, which may be nothing.
func (s *Store) takeAhead(n name, offset uint64) readAhead {
	s.mu.Lock()
	defer s.mu.Unlock()
	for i, r := range s.ahead {
		if r.name == n && r.offset == offset {
			s.ahead = slices.Delete(s.ahead, i, i+1)
			return r
		}
	}
	return readAhead{name: n}
}

// dropAhead forgets what was read ahead of an attachment. The caller holds mu.
func (s *Store) dropAhead(n name) {
	s.ahead = slices.DeleteFunc(s.ahead, func(r readAhead) bool { return r.name == n })
}

func (s *Store) verifiedPiece(h Hash, n name, offset uint64, most int) ([]byte, uint64, error) {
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
