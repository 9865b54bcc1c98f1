// Package backup writes and reads encrypted, incremental backups of a node, for example on a USB drive or on another
// machine's disk.
//
// A directory holds one [Set] of backups of one store. A backup is a sorted list of items (key-value pairs; files are
// items too). The list is split into parts of about 128 KiB by content-defined chunking, so a boundary depends only on
// the items near it. Each part is named by its content:
//
//	items -> split -> name (keyed BLAKE3) -> zstd -> XChaCha20-Poly1305 -> parts/ab/cdef...
//	names of all parts, in order -> manifest -> 000017.backup
//
// A later backup therefore writes only the parts that don't exist yet, and an interrupted one resumes where it stopped.
// Every backup is complete in itself, so there is no chain to preserve and old ones can expire. The manifest is written
// last, once all its parts are durable. It identifies the previous manifest by digest.
//
// Everything is encrypted with the set's random key. That key is stored in the file set.key, wrapped for the store's
// data key and for the recovery keys (age, X25519), and every manifest begins with a copy of it. A part that was
// modified, truncated, swapped or removed is detected, because its name is recomputed from its content.
//
// Values are backed up without the store's MACs, which a restore recomputes with the new store's keys. All numbers are
// big-endian or varints, so a backup can be restored on any machine. FORMAT.md specifies the format.
package backup

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"filippo.io/age"
	"github.com/gofrs/flock"
	"lukechampine.com/blake3"

	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/internal/agekey"
	"github.com/vungxa/vungxa/internal/atomicfile"
	"github.com/vungxa/vungxa/internal/drivefs"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/sealed"
)

// Format is the version of the backup format.
const Format = 1

// DailyFolder is made on each destination of daily backups. Backups by hand lie outside it, so rotation never removes
// one of those.
const DailyFolder = "vungxa-daily"

// Names of the files in a directory of backups.
const (
	fileKey     = "set.key"
	fileLock    = "lock"
	fileNew     = "new-" // the prefix that temporary files used to have
	dirParts    = "parts"
	dirJournal  = "journal-" // followed by the set's id
	endManifest = ".backup"
)

// purposeSet is the key-derivation label under which a store encrypts the key of its backups.
const purposeSet = "backup"

// maxKeyFile is the largest set.key that is read, in bytes. Each recipient takes 200.
const maxKeyFile = 64 << 10

// Digest is a BLAKE3 hash.
type Digest [32]byte

// Set is an open directory of backups.
type Set struct {
	dir        string
	keyFile    []byte // set.key as it is
	keyIsCopy  bool   // set.key didn't open, so keyFile is from a manifest
	keys       keyring.Keys
	recipients []string
	unlock     func() error
	pack       packer
	firstKeys  sync.Map // of parts, by their names
}

// setKey is the decrypted content of set.key: the ID, key and recovery recipients of a directory of backups.
type setKey struct {
	_          struct{} `cbor:",toarray"`
	Format     uint64
	ID         [16]byte
	Key        [32]byte
	Recipients []string // age1..., in order
}

// Writable opens a set for adding a backup, and creates it if necessary. keys must be those of the store that created
// it. New recovery recipients (age1...) are added to the existing ones. Only one process at a time can have a set open
// for writing.
func Writable(dir string, keys keyring.Keys, recipients []string, random io.Reader) (_ *Set, err error) {
	defer func() { err = explainStall(err) }()
	place := drivefs.Place(dir)
	if err = place.MakeDir(dir); err == nil {
		err = place.Do(func(drivefs.Step) error { return os.MkdirAll(filepath.Join(dir, dirParts), 0o700) })
	}
	if err != nil {
		return nil, explainWrite(fmt.Errorf("make the backup directory: %w", err))
	}
	s := &Set{dir: dir, pack: newPacker()}
	if err := s.lock(); err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, s.Close())
		}
	}()
	if err := s.clean(); err != nil {
		return nil, err
	}
	err = s.read(sealed.Own(keys, purposeSet))
	if errors.Is(err, fs.ErrNotExist) {
		err = s.draw(random)
	}
	if err != nil {
		return nil, err
	}
	return s, s.wrapFor(keys, recipients)
}

// Open opens a set to read it, with the store's own keys (Own) or a recovery key.
func Open(dir string, who ...age.Identity) (*Set, error) {
	s := &Set{dir: dir, unlock: func() error { return nil }, pack: newPacker()}
	err := s.read(who...)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, node.Errorf(node.NotFound, "Thư mục %s không có bản sao lưu nào của chương trình này.", "there is no backup of this program in %s", dir)
	}
	return s, explainStall(err)
}

// Exists reports whether a directory is a set of backups.
func Exists(dir string) bool {
	_, err := drivefs.Place(dir).Stat(filepath.Join(dir, dirParts))
	_, keyErr := drivefs.Place(dir).Stat(filepath.Join(dir, fileKey))
	return err == nil && keyErr == nil
}

// Own returns the age identity with which a store opens its own backups.
func Own(keys keyring.Keys) age.Identity { return sealed.Own(keys, purposeSet) }

// Close releases the set's lock.
func (s *Set) Close() error {
	s.pack.close()
	return s.unlock()
}

// ID returns the set's random identifier.
func (s *Set) ID() [16]byte { return s.keys.StoreID }

// JournalKeys returns the keys of the set's journal, which open nothing else of the set.
func (s *Set) JournalKeys() keyring.Keys {
	return keyring.Keys{StoreID: s.keys.StoreID, Data: s.derive("journal")}
}

// Recipients returns the public recovery keys (age1...) that the set is encrypted for, besides the store's key.
func (s *Set) Recipients() []string { return s.recipients }

func (s *Set) place() drivefs.Place { return drivefs.Place(s.dir) }

func (s *Set) lock() error {
	l, err := drivefs.Get(s.place(), func(drivefs.Step) (*flock.Flock, error) {
		l := flock.New(filepath.Join(s.dir, fileLock))
		_, err := l.TryLock()
		return l, err
	})
	if err != nil {
		return fmt.Errorf("lock the backup directory: %w", err)
	}
	if !l.Locked() {
		return node.Errorf(node.Unavailable, "Một lệnh sao lưu khác đang ghi vào %s. Hãy đợi nó xong.",
			"another backup is being written to %s; wait until it is done", s.dir)
	}
	s.unlock = func() error { return explainStall(s.place().Close(l)) }
	return nil
}

// clean removes the temporary files of an interrupted backup.
func (s *Set) clean() error {
	return s.place().Do(func(step drivefs.Step) error {
		return step.WalkDir(s.dir, func(name string, d fs.DirEntry, err error) error {
			if err == nil && d.IsDir() && name != s.dir && strings.HasPrefix(d.Name(), dirJournal) {
				return fs.SkipDir // It is written without the lock.
			}
			if err == nil && !d.IsDir() && (strings.HasPrefix(d.Name(), fileNew) || atomicfile.Unfinished(name)) {
				err = os.Remove(name)
			}
			return err
		})
	})
}

// explainStall tells the user what to do about a drive that doesn't answer, and leaves other errors as they are.
func explainStall(err error) error {
	if !errors.Is(err, drivefs.ErrStalled) {
		return err
	}
	return &node.Error{Code: node.Unavailable, Err: err, Message: node.Text{
		VI: "Ổ sao lưu không trả lời. Hãy rút ra cắm lại, hoặc kiểm tra ổ mạng.",
		EN: "the drive for backups doesn't answer; plug it in again, or check the network share",
	}}
}

// draw generates a new set's id and key.
func (s *Set) draw(random io.Reader) error {
	if _, err := io.ReadFull(random, s.keys.StoreID[:]); err != nil {
		return fmt.Errorf("draw the backup's key: %w", err)
	}
	if _, err := io.ReadFull(random, s.keys.Data[:]); err != nil {
		return fmt.Errorf("draw the backup's key: %w", err)
	}
	return nil
}

// read decrypts the set's key from set.key, or else from the newest manifest that has a copy which opens.
func (s *Set) read(who ...age.Identity) error {
	b, err := s.place().ReadFile(filepath.Join(s.dir, fileKey))
	if err == nil {
		err = s.open(b, who)
	}
	if err == nil || errors.Is(err, drivefs.ErrStalled) {
		return err
	}
	numbers, listErr := s.numbers()
	if listErr != nil {
		if errors.Is(listErr, drivefs.ErrStalled) {
			return listErr // The set must not be taken for a new one.
		}
		return errors.Join(err, listErr)
	}
	for _, n := range slices.Backward(numbers) {
		b, copyErr := s.keyCopy(n)
		if errors.Is(copyErr, drivefs.ErrStalled) {
			return copyErr
		}
		if copyErr == nil && s.open(b, who) == nil {
			s.keyIsCopy = true
			return nil
		}
	}
	if len(numbers) > 0 && errors.Is(err, fs.ErrNotExist) {
		return node.Errorf(node.Damaged, "Thư mục sao lưu %s mất tệp khóa, và không bản sao nào của nó mở được bằng khóa này. Hãy dùng khóa khôi phục, hoặc một bản chép khác của thư mục.",
			"the backup directory %s has lost its key file, and no copy of it opens with this key; use the recovery key, or another copy of the directory", s.dir)
	}
	return err
}

func (s *Set) open(b []byte, who []age.Identity) error {
	k, err := openKey(b, who)
	if err != nil {
		return err
	}
	s.keyFile, s.recipients = b, k.Recipients
	s.keys = keyring.Keys{StoreID: k.ID, Data: k.Key}
	return s.keys.Check()
}

func openKey(b []byte, who []age.Identity) (*setKey, error) {
	r, err := sealed.NewReaderFor(strings.NewReader(string(b)), who...)
	if err != nil {
		return nil, wrongKey(err)
	}
	plain, err := io.ReadAll(io.LimitReader(r, maxKeyFile))
	if err != nil {
		return nil, wrongKey(err)
	}
	k := &setKey{}
	if err := wire.Unmarshal(plain, maxKeyFile, k); err != nil {
		return nil, wrongKey(err)
	}
	if k.Format != Format {
		return nil, node.Errorf(node.Invalid, "Bản sao lưu có định dạng %d; chương trình này đọc định dạng %d. Hãy dùng phiên bản mới hơn.",
			"the backup has format %d and this program reads format %d; use a newer version of it", k.Format, Format)
	}
	return k, nil
}

// wrongKey returns the error for a key that doesn't open the set. The cause is kept only for the log.
func wrongKey(err error) error {
	return &node.Error{Code: node.Damaged, Err: err, Message: node.Text{
		VI: "Khóa này không mở được bộ sao lưu: bộ này của nút khác, khóa đã đổi từ đó, hoặc tệp khóa của nó hỏng. Để đọc nó, hãy dùng khóa khôi phục của nó; để sao lưu thêm, hãy chọn một thư mục khác.",
		EN: "this key does not open the backups: they belong to another node, the key has been changed since, or their key file is damaged. To read them use their recovery key; to back up, choose another directory",
	}}
}

// wrapFor encrypts set.key to the store's key and to all recovery recipients, unless it already is.
func (s *Set) wrapFor(keys keyring.Keys, more []string) error {
	all := slices.Compact(slices.Sorted(slices.Values(append(slices.Clone(s.recipients), more...))))
	current, err := s.place().ReadFile(filepath.Join(s.dir, fileKey))
	if err == nil && string(current) == string(s.keyFile) && slices.Equal(all, s.recipients) {
		return nil
	}
	extra := make([]age.Recipient, len(all))
	for i, text := range all {
		if extra[i], err = agekey.ParseRecipient(text); err != nil {
			return node.Errorf(node.Invalid, "Khóa khôi phục không đọc được (phải bắt đầu bằng age1): %w",
				"the recovery recipient can't be read (it begins with age1): %w", err)
		}
	}
	plain, err := wire.Marshal(setKey{Format: Format, ID: s.keys.StoreID, Key: s.keys.Data, Recipients: all})
	if err != nil {
		return err
	}
	var b strings.Builder
	w, err := sealed.NewWriter(&b, keys, purposeSet, extra...)
	if err != nil {
		return fmt.Errorf("wrap the backup's key: %w", err)
	}
	if _, err := w.Write(plain); err != nil {
		return fmt.Errorf("wrap the backup's key: %w", err)
	}
	if err := w.Close(); err != nil {
		return fmt.Errorf("wrap the backup's key: %w", err)
	}
	s.keyFile, s.keyIsCopy, s.recipients = []byte(b.String()), false, all
	return explainWrite(s.place().WriteFile(filepath.Join(s.dir, fileKey), s.keyFile))
}

// derive derives a subkey from the backup set's key for one purpose, such as naming parts.
func (s *Set) derive(purpose string) [32]byte { return s.keys.Derive("backup 1 " + purpose) }

func keyed(key [32]byte, b []byte) Digest {
	h := blake3.New(len(Digest{}), key[:])
	h.Write(b) // never fails
	return Digest(h.Sum(nil))
}
