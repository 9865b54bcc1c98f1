package bundle

import (
	"cmp"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base32"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math"
	"os"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/drivefs"
	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/internal/osfile"
)

// Stick is a directory of bundles, usually the root of a USB drive. It reads only regular files at the top level that
// have a bundle's name or magic number, and writes only under fixed names.
//
// If the drive stops answering, its methods fail after a deadline, and it has to be opened again.
type Stick struct {
	root    *os.Root
	stalled atomic.Bool
}

// Limits on a drive's contents.
const (
	maxNames = 1 << 16 // in the directory
	maxFiles = 4096    // bundles that are looked at
	maxLooks = 4096    // files with other names that are checked, in case a bundle was renamed
	// answerRoom is left free, so that the receipt has room on the way back.
	answerRoom = 64 << 10
)

// Patterns for the file names of finished and unfinished bundles: they fit FAT's 8.3 format and reveal nothing.
var (
	isWhole   = lazyregexp.New(`^(?i)VX[A-Z2-7]{6}\.VXB$`)
	isPartial = lazyregexp.New(`^(?i)VX[A-Z2-7]{6}\.TMP$`)
)

const (
	endWhole   = ".VXB"
	endPartial = ".TMP"
)

// Errors of writing to a drive.
var (
	// ErrFull means that the drive has no room for a whole part.
	ErrFull = errors.New("no room on the USB drive")
	// ErrReadOnly means that the drive is write-protected, or belongs to another user.
	ErrReadOnly = errors.New("the USB drive can't be written on")
)

// ErrNotDirectory means that the path given to OpenStick names a file.
var ErrNotDirectory = errors.New("not a directory")

// OpenStick opens a directory of bundles, such as the root of a USB drive.
func OpenStick(dir string) (*Stick, error) {
	root, err := drivefs.Get(drivefs.Place(dir), func(drivefs.Step) (*os.Root, error) {
		if info, err := os.Stat(dir); err == nil && !info.IsDir() {
			return nil, ErrNotDirectory
		}
		return os.OpenRoot(dir)
	})
	if err != nil {
		return nil, fmt.Errorf("open the USB drive: %w", err)
	}
	return &Stick{root: root}, nil
}

// Close closes the directory.
func (s *Stick) Close() error { return drivefs.Place(s.root.Name()).Close(s.root) }

// onDrive runs an operation with a deadline. After one has missed it, all fail, because the caller may have taken a
// file for absent.
func onDrive[T any](s *Stick, run func(drivefs.Step) (T, error)) (result T, err error) {
	if s.stalled.Load() {
		return result, drivefs.ErrStalled
	}
	if result, err = drivefs.Get(drivefs.Place(s.root.Name()), run); errors.Is(err, drivefs.ErrStalled) {
		s.stalled.Store(true)
	}
	return result, err
}

// Free returns the free space on the drive, in bytes.
func (s *Stick) Free() int64 {
	free, err := onDrive(s, func(drivefs.Step) (int64, error) { return s.free(), nil })
	if err != nil {
		return math.MaxInt64 // The write will say what is wrong.
	}
	return free
}

// Found is a file on a USB drive that may be a bundle, because it has a bundle's name or magic number.
type Found struct {
	Name      string
	Size      int64
	Modified  time.Time
	Partial   bool // still being written, or left over from an interrupted write
	Irregular bool // a directory, link or device
}

// List returns the drive's files that have a bundle's name or magic number, ordered by name.
func (s *Stick) List() ([]Found, error) { return onDrive(s, s.list) }

func (s *Stick) list(step drivefs.Step) (all []Found, err error) {
	d, err := s.root.Open(".")
	if err != nil {
		return nil, fmt.Errorf("read the USB drive: %w", err)
	}
	defer func() { err = errors.Join(err, d.Close()) }()
	entries, err := step.ReadDir(d, maxNames)
	if err != nil {
		return nil, fmt.Errorf("read the USB drive: %w", err)
	}
	looks := 0
	for _, e := range entries {
		if err := step(); err != nil {
			return nil, err
		}
		partial := isPartial.MatchString(e.Name())
		named := partial || isWhole.MatchString(e.Name())
		if len(all) == maxFiles || !named && (!e.Type().IsRegular() || looks == maxLooks) {
			continue
		}
		f := Found{Name: e.Name(), Partial: partial}
		info, err := s.root.Lstat(e.Name())
		if err != nil {
			continue // removed meanwhile
		}
		f.Size, f.Modified, f.Irregular = info.Size(), info.ModTime(), !info.Mode().IsRegular()
		if !named {
			looks++
			if !s.begins(e.Name(), info) {
				continue
			}
		}
		all = append(all, f)
	}
	return all, nil
}

// begins reports whether a file starts with a bundle's magic number.
func (s *Stick) begins(name string, info fs.FileInfo) bool {
	if info.Size() < int64(len(magic)) || info.Size() > MaxFile {
		return false
	}
	f, err := s.open(name, info)
	if err != nil {
		return false // unreadable files with other names are ignored
	}
	b := make([]byte, len(magic))
	_, err = io.ReadFull(f, b)
	return errors.Join(err, f.Close()) == nil && string(b) == magic
}

var errIrregular = errors.New("not a regular file")

// Read reads a whole file. It returns ErrFormat if the file is too large for a bundle.
func (s *Stick) Read(name string) ([]byte, error) {
	return onDrive(s, func(step drivefs.Step) ([]byte, error) { return s.read(name, step) })
}

func (s *Stick) read(name string, step drivefs.Step) (b []byte, err error) {
	before, err := s.root.Lstat(name)
	if err != nil {
		return nil, err
	}
	if !before.Mode().IsRegular() {
		return nil, fmt.Errorf("%s: %w", name, errIrregular)
	}
	if before.Size() > MaxFile {
		return nil, fmt.Errorf("%w: %d bytes", ErrFormat, before.Size())
	}
	f, err := s.open(name, before)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	b, err = step.ReadAll(io.LimitReader(f, MaxFile+1), before.Size())
	if len(b) > MaxFile {
		return nil, ErrFormat
	}
	return b, err
}

// open opens a regular file for reading, and fails if it is no longer the file that an earlier Lstat described as seen.
func (s *Stick) open(name string, seen fs.FileInfo) (*os.File, error) {
	if !seen.Mode().IsRegular() {
		return nil, fmt.Errorf("%s: %w", name, errIrregular)
	}
	f, err := s.root.OpenFile(name, os.O_RDONLY|noFollow, 0)
	if err != nil {
		return nil, err
	}
	if now, err := f.Stat(); err != nil || !now.Mode().IsRegular() || !os.SameFile(seen, now) {
		return nil, errors.Join(err, fmt.Errorf("%s: %w", name, errIrregular), f.Close())
	}
	return f, nil
}

// Write writes a file. When it returns, the file is whole and durable, or there is none
// under this name. Without enough room the error is ErrFull.
func (s *Stick) Write(name string, b []byte) error {
	b = slices.Clone(b)
	_, err := onDrive(s, func(step drivefs.Step) (any, error) { return nil, s.write(name, b, step) })
	return err
}

func (s *Stick) write(name string, b []byte, step drivefs.Step) error {
	beside := strings.TrimSuffix(name, endWhole) + endPartial
	if err := cmp.Or(ignoreGone(s.root.Remove(beside)), step()); err != nil {
		return s.trouble(err)
	}
	f, err := s.root.OpenFile(beside, os.O_WRONLY|os.O_CREATE|os.O_EXCL|noFollow, 0o600)
	if err != nil {
		return s.trouble(err)
	}
	if err = errors.Join(step.Write(f, b), f.Close(), step()); err == nil {
		err = osfile.Retry(func() error { return s.root.Rename(beside, name) })
	}
	if err == nil {
		err = errors.Join(osfile.Retry(func() error { return s.syncRenamed(name) }), step(), s.sync())
	}
	if err != nil {
		return errors.Join(s.trouble(err), ignoreGone(s.root.Remove(beside)))
	}
	return nil
}

// syncRenamed syncs a file again after a rename, because on FAT Linux gives the new name no content until then.
func (s *Stick) syncRenamed(name string) error {
	f, err := s.root.OpenFile(name, os.O_WRONLY|noFollow, 0)
	if err != nil {
		return err
	}
	return errors.Join(f.Sync(), f.Close())
}

func (s *Stick) trouble(err error) error {
	switch {
	case isFull(err):
		return fmt.Errorf("%w: %w", ErrFull, err)
	case isReadOnly(err):
		return fmt.Errorf("%w: %w", ErrReadOnly, err)
	}
	return fmt.Errorf("write on the USB drive: %w", err)
}

func ignoreGone(err error) error {
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

// Remove deletes a file.
func (s *Stick) Remove(name string) error {
	_, err := onDrive(s, func(drivefs.Step) (any, error) {
		return nil, errors.Join(ignoreGone(s.root.Remove(name)), s.sync())
	})
	return err
}

// Has reports whether the directory has an entry with this name.
func (s *Stick) Has(name string) bool {
	_, err := onDrive(s, func(drivefs.Step) (fs.FileInfo, error) { return s.root.Lstat(name) })
	return err == nil
}

// namer names the parts that a device writes for its readers. A part always gets the same
// name, so that a newer bundle replaces an older one, and the name tells others nothing.
type namer struct{ key []byte }

func newNamer(secret []byte) namer {
	h := hmac.New(sha256.New, secret)
	h.Write([]byte("vungxa bundle names 1"))
	return namer{h.Sum(nil)}
}

// name returns the file name of a part for these readers, which must be sorted.
func (n namer) name(readers []crdt.Device, part uint64) string {
	h := hmac.New(sha256.New, n.key)
	for _, r := range readers {
		h.Write(r[:])
	}
	h.Write(binary.BigEndian.AppendUint64(nil, part))
	return nameOf(h.Sum(nil))
}

func nameOf(hash []byte) string {
	return "VX" + base32.StdEncoding.EncodeToString(hash[:5])[:6] + endWhole
}
