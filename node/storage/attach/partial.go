package attach

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/vungxa/vungxa/internal/atomicfile"
	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node/storage/sealed"
)

// What comes from another device in pieces lies in partial/ until it is whole: a file
// per content, of pieces that are sealed one by one, so that whatever a power cut leaves of them can be checked.
//
//	length (4 bytes, big endian) | sealed item: total (8 bytes, big endian) | bytes

const (
	dirPartial   = "partial"
	purposePiece = "attachment piece 1"
	pieceHead    = 8

	// MaxPiece is the longest piece, in bytes.
	MaxPiece = 64 << 10
	// MaxPartial is how many partially received attachments are kept at once.
	MaxPartial = 16
)

// Errors of Append.
var (
	// ErrPlace reports a piece that doesn't follow the stored ones.
	ErrPlace = errors.New("a piece of an attachment that doesn't follow the one before")
	// ErrContent reports that the complete attachment doesn't match its hash, or that its pieces gave different totals.
	// Nothing of it is kept.
	ErrContent = errors.New("what came is not the attachment that was asked for")
	// ErrLarge reports an attachment that exceeds the store's limit.
	ErrLarge = errors.New("the attachment is larger than this device takes")
)

// partial is the progress of a partially received attachment.
type partial struct {
	have, total uint64 // bytes received and expected
	touched     uint64 // the higher, the later
	hash        Hash
	unsynced    bool // A power cut may take some of it.
}

func (s *Store) partialPath(n name) string {
	return filepath.Join(s.dir, dirPartial, fmt.Sprintf("%x", n[:]))
}

// Have returns how many bytes of a partially received attachment are stored, and makes them durable.
func (s *Store) Have(h Hash) (uint64, error) {
	s.staging.Lock()
	defer s.staging.Unlock()
	n := s.name(h)
	p, err := s.part(h, n)
	if err != nil || !p.unsynced {
		return p.have, err
	}
	path := s.partialPath(n)
	if errors.Join(osfile.SyncFile(path), atomicfile.SyncDir(filepath.Dir(path)), atomicfile.SyncDir(s.dir)) != nil {
		return 0, s.dropPartial(n) // They have vanished or can't be relied on, so they have to come again.
	}
	p.unsynced = false
	s.partials[n] = p
	return p.have, nil
}

// Append stores the next piece of an attachment that is total bytes long. The piece outlasts the program at once, and a
// power cut once Have has counted it. With the last piece Append verifies the attachment against its hash, stores it
// durably as Put does, and reports whole. A piece that is already stored changes nothing.
func (s *Store) Append(h Hash, offset, total uint64, b []byte) (whole bool, err error) {
	s.staging.Lock()
	defer s.staging.Unlock()
	n := s.name(h)
	p, err := s.part(h, n)
	switch {
	case err != nil:
		return false, err
	case p.have > 0 && total != p.total: // one of them is wrong, and nothing more would fit
		return false, errors.Join(ErrContent, s.dropPartial(n))
	case total > uint64(s.max):
		return false, ErrLarge
	case len(b) == 0 || len(b) > MaxPiece || offset > total || uint64(len(b)) > total-offset:
		return false, ErrPlace
	case offset+uint64(len(b)) <= p.have:
		return false, nil
	case offset != p.have:
		return false, ErrPlace
	}
	if offset+uint64(len(b)) == total {
		delete(s.partials, n) // After a failure, the file says what is left.
		return true, s.complete(h, n, offset, b)
	}
	if offset == 0 {
		if err := s.room(); err != nil {
			return false, err
		}
	}
	if err := s.appendPiece(n, offset, total, b); err != nil {
		return false, fmt.Errorf("keep a piece of an attachment: %w", err)
	}
	s.touches++
	s.partials[n] = partial{have: offset + uint64(len(b)), total: total, touched: s.touches, hash: h, unsynced: true}
	return false, nil
}

func (s *Store) appendPiece(n name, offset, total uint64, b []byte) (err error) {
	item, err := sealed.Seal(s.keys, piecePurpose(n, offset), append(binary.BigEndian.AppendUint64(nil, total), b...))
	if err != nil {
		return err
	}
	if offset == 0 {
		if err := os.MkdirAll(filepath.Join(s.dir, dirPartial), 0o700); err != nil {
			return err
		}
	}
	f, err := os.OpenFile(s.partialPath(n), os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		delete(s.partials, n) // The directory may have vanished, with the earlier pieces.
		return err
	}
	_, err = f.Write(append(binary.BigEndian.AppendUint32(nil, uint32(len(item))), item...))
	if err = errors.Join(err, f.Close()); err != nil {
		delete(s.partials, n) // how much of it is there is to be found out
	}
	return err
}

func piecePurpose(n name, offset uint64) string {
	return fmt.Sprintf("%s %x %d", purposePiece, n[:], offset)
}

// complete assembles an attachment from its stored pieces and the last one, if they match its hash.
func (s *Store) complete(h Hash, n name, offset uint64, last []byte) (err error) {
	if err := s.make(); err != nil {
		return fmt.Errorf("keep an attachment: %w", err)
	}
	f, err := os.CreateTemp(filepath.Join(s.dir, dirIncoming), "*")
	if err != nil {
		return fmt.Errorf("keep an attachment: %w", err)
	}
	defer func() {
		if rmErr := os.Remove(f.Name()); rmErr != nil && !errors.Is(rmErr, fs.ErrNotExist) {
			err = errors.Join(err, rmErr)
		}
	}()
	got, err := s.gather(f, n, offset, last)
	if err = errors.Join(err, f.Close()); err != nil {
		return fmt.Errorf("keep an attachment: %w", err)
	}
	if got != h {
		return errors.Join(ErrContent, s.dropPartial(n))
	}
	s.mu.Lock()
	delete(s.sound, n)
	s.mu.Unlock()
	if err := s.install(f.Name(), n); err != nil {
		return err
	}
	return s.dropPartial(n)
}

func (s *Store) gather(to *os.File, n name, offset uint64, last []byte) (h Hash, err error) {
	if offset == 0 {
		h, _, err = s.write(context.Background(), to, bytes.NewReader(last))
		return h, err
	}
	from, err := os.Open(s.partialPath(n))
	if err != nil {
		return h, err
	}
	content := io.MultiReader(&pieces{store: s, name: n, file: from}, bytes.NewReader(last))
	h, _, err = s.write(context.Background(), to, content)
	return h, errors.Join(err, from.Close())
}

// pieces reads the stored pieces of a partially received attachment in order. It stops before an incomplete one.
type pieces struct {
	store *Store
	name  name
	file  io.Reader
	partial
	at   int64 // where the next one begins
	left []byte
}

func (p *pieces) Read(b []byte) (int, error) {
	if len(p.left) == 0 {
		if ok, err := p.next(); !ok {
			if err == nil {
				err = io.EOF
			}
			return 0, err
		}
	}
	n := copy(b, p.left)
	p.left = p.left[n:]
	return n, nil
}

// next reads a piece; false where there is no whole one.
func (p *pieces) next() (ok bool, err error) {
	var head [4]byte
	if _, err := io.ReadFull(p.file, head[:]); err != nil {
		return false, torn(err)
	}
	length := binary.BigEndian.Uint32(head[:])
	if length > MaxPiece+pieceHead+sealed.Overhead {
		return false, nil
	}
	item := make([]byte, length)
	if _, err := io.ReadFull(p.file, item); err != nil {
		return false, torn(err)
	}
	plain, err := sealed.Open(p.store.keys, piecePurpose(p.name, p.have), item)
	if err != nil || len(plain) <= pieceHead {
		return false, nil // it, and what comes behind it, is asked for again
	}
	p.left = plain[pieceHead:]
	p.total = binary.BigEndian.Uint64(plain)
	p.have += uint64(len(p.left))
	p.at += int64(len(head)) + int64(length)
	return true, nil
}

// torn returns err, or nil if it only means that the file ends early.
func torn(err error) error {
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		return nil
	}
	return err
}
