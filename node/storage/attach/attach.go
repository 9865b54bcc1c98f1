// Package attach stores attachments: content-addressed files that records refer to. Each one is a separate encrypted
// file (node/storage/sealed) outside the logs and the database. Neither its name nor its bytes on disk reveal its
// content. FORMAT.md specifies these files.
//
//	Put      stream -> hash and encrypt -> incoming/ -> fsync -> rename -> fsync the directory
//	Open     reads the whole file and checks its hash before returning the first byte
//	Append   stores a chunk from another device; the last chunk completes the file as Put does
//	Collect  removes files that nothing refers to, unless they were just put
//	Erase    removes a file as the law requires, even if records refer to it
//
// A record refers to an attachment through a field whose value holds a Reference. Put must come before the save that
// refers to the file. Files put since the program started are never collected, so an open form loses nothing; a file
// that was never referred to is removed after the next start. The package doesn't validate content. Its callers must
// check file types, picture sizes and scripts.
package attach

import (
	"bytes"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"hash"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"syscall"

	"github.com/vungxa/vungxa/internal/atomicfile"
	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/sealed"
)

// MaxBytes is the default limit for an attachment's size.
const MaxBytes = 50 << 20

const (
	purposeNames  = "attachment names 1"
	purposeFile   = "attachment 1"
	dirIncoming   = "incoming"
	copyBuffer    = 64 << 10
	nameBytes     = 16
	referenceSize = 32 + 4
)

// Hash identifies an attachment: the SHA-256 of its content.
type Hash [sha256.Size]byte

func (h Hash) String() string { return hex.EncodeToString(h[:]) }

// Options of OpenStore.
type Options struct {
	Keys     keyring.Keys
	MaxBytes int64 // the largest attachment; 0: MaxBytes
	// TrackPuts lets CollectUnclaimed find what was put, without a walk over all attachments.
	TrackPuts bool
}

// Store holds one node's encrypted attachments. It is safe for concurrent use.
type Store struct {
	dir     string
	keys    keyring.Keys
	nameKey [32]byte
	max     int64

	trackPuts bool
	remote    Remote // nil if there is none
	damage    damageList

	mu     sync.Mutex // guards pinned, and that nothing is pinned while it is removed
	pinned map[name]struct{}
	sound  map[name]bool // read whole in this run; guarded by mu
	ahead  []readAhead   // the oldest first; guarded by mu
	unsent map[name]Hash // see Unsent; guarded by mu
	sent   chan struct{} // see Sent

	staging  sync.Mutex // guards partial/ and what follows
	partials map[name]partial
	touches  uint64
	resumed  bool // Begun has looked at what an earlier run left
}

// name is an attachment's file name: a keyed hash, which reveals nothing without the key.
type name [nameBytes]byte

// OpenStore opens the attachments in a directory, and removes what a crash left half written. It creates nothing: a
// missing directory is empty until the first Put. A directory may be open only once at a time, which the data
// directory's lock ensures.
func OpenStore(dir string, opts Options) (*Store, error) {
	if err := opts.Keys.Check(); err != nil {
		return nil, err
	}
	s := &Store{
		dir: dir, keys: opts.Keys, nameKey: opts.Keys.Derive(purposeNames), max: opts.MaxBytes, pinned: map[name]struct{}{},
		sound: map[name]bool{}, partials: map[name]partial{}, trackPuts: opts.TrackPuts,
		unsent: map[name]Hash{}, sent: make(chan struct{}, 1),
	}
	if s.max == 0 {
		s.max = MaxBytes
	}
	err := os.RemoveAll(filepath.Join(dir, dirIncoming))
	if err != nil && !osfile.IsError(err, syscall.EROFS) { // A read-only disk can still be backed up.
		return nil, fmt.Errorf("open the attachments: %w", err)
	}
	if err := s.damage.load(dir); err != nil {
		return nil, err
	}
	return s, nil
}

// make durably creates the directories that Put needs.
func (s *Store) make() error {
	if err := os.MkdirAll(filepath.Join(s.dir, dirIncoming), 0o700); err != nil {
		return err
	}
	return errors.Join(atomicfile.SyncDir(s.dir), atomicfile.SyncDir(filepath.Dir(filepath.Clean(s.dir))))
}

func (s *Store) name(h Hash) (n name) {
	mac := hmac.New(sha256.New, s.nameKey[:])
	mac.Write(h[:])
	copy(n[:], mac.Sum(nil))
	return n
}

// FileOf returns an attachment's file name on disk, as it appears in a Finding.
func (s *Store) FileOf(h Hash) string { return filepath.Base(s.path(s.name(h))) }

func (s *Store) path(n name) string {
	x := hex.EncodeToString(n[:])
	return filepath.Join(s.dir, x[:2], x)
}

// Put durably stores the content of r and returns its hash and size. Identical content is stored once. The error is
// node.TooLarge if it exceeds the store's limit.
func (s *Store) Put(ctx context.Context, r io.Reader) (h Hash, size int64, err error) {
	h, size, err = s.receive(ctx, r, func(h Hash) error {
		s.pin(h)
		return errors.Join(s.noteUnsent(h), s.markUnclaimed(s.name(h)))
	})
	if refusal, ok := errors.AsType[*fs.PathError](err); ok && strings.HasPrefix(refusal.Path, filepath.Clean(s.dir)) {
		return h, 0, node.Errorf(node.Unavailable,
			"Ổ đĩa đã đầy hoặc bị lỗi nên chưa lưu được tệp (%w). Hãy báo người quản trị, rồi đính kèm lại.",
			"the disk is full or faulty, so the file wasn't stored (%w); tell the administrator, and attach it again",
			refusal.Err)
	}
	return h, size, err
}

func (s *Store) pin(h Hash) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.pinned[s.name(h)] = struct{}{}
}

// receive stores content in the directory, if accept returns nil for its hash.
func (s *Store) receive(ctx context.Context, r io.Reader, accept func(Hash) error) (h Hash, size int64, err error) {
	if err := s.make(); err != nil {
		return h, 0, fmt.Errorf("take in an attachment: %w", err)
	}
	f, err := os.CreateTemp(filepath.Join(s.dir, dirIncoming), "*")
	if err != nil {
		return h, 0, fmt.Errorf("take in an attachment: %w", err)
	}
	defer func() {
		if rmErr := os.Remove(f.Name()); rmErr != nil && !errors.Is(rmErr, fs.ErrNotExist) {
			err = errors.Join(err, rmErr)
		}
	}()
	h, size, err = s.write(ctx, f, r)
	if err = errors.Join(err, f.Close()); err != nil {
		return h, 0, fmt.Errorf("take in an attachment: %w", err)
	}
	if err := accept(h); err != nil {
		return h, 0, err
	}
	n := s.name(h)
	if _, err := s.readNamed(s.path(n), n); err == nil {
		return h, size, nil // it is here, and sound
	}
	return h, size, s.install(f.Name(), n)
}

// write encrypts the content of r into f, syncs it, and returns the content's hash and size.
func (s *Store) write(ctx context.Context, f *os.File, r io.Reader) (h Hash, size int64, err error) {
	w, err := sealed.NewWriter(f, s.keys, purposeFile)
	if err != nil {
		return h, 0, err
	}
	sum := sha256.New()
	limited := &io.LimitedReader{R: reader{ctx, r}, N: s.max + 1}
	size, err = io.CopyBuffer(struct{ io.Writer }{io.MultiWriter(sum, w)}, limited, make([]byte, copyBuffer))
	if err != nil {
		return h, 0, err
	}
	if size > s.max {
		return h, 0, node.Errorf(node.TooLarge, "Tệp đính kèm quá lớn (tối đa %d MiB).", "the attachment is too large (at most %d MiB)", s.max>>20)
	}
	if err := errors.Join(w.Close(), f.Sync()); err != nil {
		return h, 0, err
	}
	return Hash(sum.Sum(nil)), size, nil
}

// reader is an io.Reader that fails once its context is done.
type reader struct {
	ctx context.Context
	r   io.Reader
}

func (r reader) Read(p []byte) (int, error) {
	if err := r.ctx.Err(); err != nil {
		return 0, err
	}
	return r.r.Read(p)
}

// install moves a completely written temporary file to its attachment's path.
func (s *Store) install(from string, n name) error {
	to := s.path(n)
	if err := os.MkdirAll(filepath.Dir(to), 0o700); err != nil {
		return fmt.Errorf("keep an attachment: %w", err)
	}
	if err := osfile.Rename(from, to); err != nil {
		return fmt.Errorf("keep an attachment: %w", err)
	}
	if err := errors.Join(atomicfile.SyncDir(filepath.Dir(to)), atomicfile.SyncDir(s.dir)); err != nil {
		return fmt.Errorf("keep an attachment: %w", err)
	}
	return s.damage.set(n, false)
}

// Pin protects a stored attachment from collection until the program ends; call it before saving a reference to it. The
// error is node.NotFound or node.Damaged if there is no usable attachment.
func (s *Store) Pin(h Hash) error {
	s.pin(h)
	return s.check(h)
}

// File is an attachment that is being read.
type File struct {
	io.Reader
	Size int64 // in bytes
	file *os.File
}

// Close closes the attachment's file.
func (f *File) Close() error { return f.file.Close() }

// Open returns a reader for an attachment, after verifying all of it against its hash, so that no damaged bytes are
// returned. The error is node.NotFound if it isn't here, and node.Damaged if it is corrupt.
func (s *Store) Open(h Hash) (*File, error) {
	f, err := s.openLocal(h)
	if err != nil && s.remote != nil {
		if failed := s.fetch(h); failed == nil {
			f, err = s.openLocal(h)
		} else if errors.Is(err, fs.ErrNotExist) || node.CodeOf(failed) != node.NotFound {
			return nil, failed
		}
	}
	if errors.Is(err, fs.ErrNotExist) {
		return nil, node.Errorf(node.NotFound, "Tệp đính kèm này chưa có trên máy này.", "this attachment is not on this device")
	}
	return f, err
}

// openLocal opens the directory's copy of an attachment, and notes whether it is damaged.
func (s *Store) openLocal(h Hash) (*File, error) {
	f, err := s.openVerified(h)
	if err = s.damage.noteRead(s.name(h), err); err != nil && f != nil {
		return nil, errors.Join(err, f.Close())
	}
	return f, err
}

func (s *Store) openVerified(h Hash) (*File, error) {
	f, err := os.Open(s.path(s.name(h)))
	if err != nil {
		return nil, fmt.Errorf("open an attachment: %w", err)
	}
	got, size, err := s.read(f)
	if err == nil && got != h {
		err = errOther
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("read an attachment: %w", err), f.Close())
	}
	if _, err := f.Seek(0, io.SeekStart); err != nil {
		return nil, errors.Join(err, f.Close())
	}
	plain, err := sealed.NewReader(f, s.keys, purposeFile)
	if err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return &File{Reader: plain, Size: size, file: f}, nil
}

// readNamed reads a whole file, checks that its content matches its name, and returns the content's hash.
func (s *Store) readNamed(path string, n name) (h Hash, err error) {
	defer func() { err = s.damage.noteRead(n, err) }()
	f, err := os.Open(path)
	if err != nil {
		return h, err
	}
	if h, _, err = s.read(f); err == nil && s.name(h) != n {
		err = errOther
	}
	return h, errors.Join(err, f.Close())
}

// errOther reports a file that decrypts correctly but has another attachment's content.
var errOther = damaged(errors.New("it is another file's content"))

// read reads a whole file and returns its content's hash and size.
func (s *Store) read(f *os.File) (h Hash, size int64, err error) {
	plain, err := sealed.NewReader(f, s.keys, purposeFile)
	if err != nil {
		return h, 0, err
	}
	var sum hash.Hash = sha256.New()
	size, err = io.CopyBuffer(struct{ io.Writer }{sum}, plain, make([]byte, copyBuffer))
	return Hash(sum.Sum(nil)), size, err
}

func (s *Store) check(h Hash) error {
	f, err := s.Open(h)
	if err != nil {
		return err
	}
	return f.Close()
}

func damaged(err error) error {
	return node.Errorf(node.Damaged,
		"Tệp đính kèm bị hỏng: %w. Hãy lấy lại từ máy khác hoặc từ bản sao lưu.",
		"the attachment is damaged: %w; get it back from another device or a backup", err)
}

// Erase durably removes an attachment and any partial copy, even if records refer to it. A missing one is no error.
// Whatever remains in the disk's blocks is encrypted.
func (s *Store) Erase(h Hash) error {
	n := s.name(h)
	s.staging.Lock()
	err := s.dropPartial(n)
	if failed := atomicfile.SyncDir(filepath.Join(s.dir, dirPartial)); !errors.Is(failed, fs.ErrNotExist) {
		err = errors.Join(err, failed)
	}
	s.staging.Unlock()
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.pinned, n)
	return errors.Join(err, s.remove(n))
}

func (s *Store) remove(n name) error {
	delete(s.sound, n)
	delete(s.unsent, n)
	s.dropAhead(n)
	if err := s.damage.set(n, false); err != nil {
		return fmt.Errorf("remove an attachment: %w", err)
	}
	err := os.Remove(s.path(n))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("remove an attachment: %w", err)
	}
	return atomicfile.SyncDir(filepath.Dir(s.path(n)))
}

// referenceHead begins the canonical CBOR value by which a field refers to an attachment: a byte string of "vxa1" and
// the hash. That value may also be an item of an array.
var referenceHead = []byte{0x58, referenceSize, 'v', 'x', 'a', '1'}

// References returns the attachments that an encoded value refers to, whatever pack or program wrote it. It may return
// false positives, but never misses one.
func References(value []byte) []Hash {
	var found []Hash
	for {
		i := bytes.Index(value, referenceHead)
		if i < 0 || len(value)-i-len(referenceHead) < len(Hash{}) {
			return found
		}
		value = value[i+len(referenceHead):]
		found = append(found, Hash(value[:len(Hash{})]))
	}
}

// ParseHash parses an attachment's hash from hexadecimal, as Hash.String writes it.
func ParseHash(s string) (h Hash, ok bool) {
	n, err := hex.Decode(h[:], []byte(s[:min(len(s), 2*len(h))]))
	return h, err == nil && n == len(h) && len(s) == 2*len(h)
}
