package backup

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"syscall"

	"lukechampine.com/blake3"

	"github.com/vungxa/vungxa/internal/drivefs"
	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
)

// Items is a backup's source. It calls yield with a consistent snapshot of key-value pairs, keys strictly ascending.
// yield retains neither slice.
type Items func(yield func(key, value []byte) error) error

// Report holds the statistics of a backup that was just written.
type Report struct {
	Number    uint64 `json:"number"` // of the backup within its set
	MadeMS    int64  `json:"made_ms"`
	Items     uint64 `json:"items"`
	Bytes     uint64 `json:"bytes"`      // of all items, before they are packed
	Parts     int    `json:"parts"`      // that the backup consists of
	PartsNew  int    `json:"parts_new"`  // of them, written now
	BytesNew  uint64 `json:"bytes_new"`  // written now, sealed
	PartsLeft int    `json:"parts_left"` // found from an earlier backup, or from this one's interrupted try
}

// Add writes a backup of all items. The backup exists only once its manifest is written, at the very end, and earlier
// backups are untouched. After an error or a crash, another call reuses the parts already written. It verifies each
// existing part that it needs, and rewrites a bad one.
func (s *Set) Add(ctx context.Context, about About, items Items) (Report, error) {
	latest, err := s.newest()
	if err != nil {
		return Report{}, err
	}
	w := &writer{set: s, ctx: ctx, nameKey: s.derive("part name"), touched: map[string]bool{}}
	if err := items(w.item); err != nil {
		return Report{}, explainWrite(fmt.Errorf("back up: %w", err))
	}
	if err := w.end(); err != nil {
		return Report{}, explainWrite(fmt.Errorf("back up: %w", err))
	}
	if err := s.writeManifest(about, w, latest); err != nil {
		return Report{}, explainWrite(fmt.Errorf("back up: %w", err))
	}
	return w.report, nil
}

// The sizes, in bytes, at which a backup is split into parts. Past leastPart, a part ends where a key's hash is small
// relative to its item's size, which adds about meanPart on average. It always ends at mostPart. Readers don't depend
// on these values.
const (
	leastPart = 32 << 10
	meanPart  = 128 << 10
	mostPart  = 512 << 10
)

// writer splits items into parts and writes those that are missing.
type writer struct {
	set     *Set
	ctx     context.Context
	nameKey [32]byte
	touched map[string]bool // directories to make durable

	last   []byte // the key before
	plain  []byte // the part so far
	table  []byte // rows of the parts so far
	report Report
}

func (w *writer) item(key, value []byte) error {
	if w.last != nil && string(key) <= string(w.last) {
		return fmt.Errorf("items are out of order at item %d", w.report.Items)
	}
	if len(key) > maxItemKey || len(value) > maxItemValue {
		return fmt.Errorf("an item of %d and %d bytes; at most %d and %d", len(key), len(value), maxItemKey, maxItemValue)
	}
	w.last = append(w.last[:0], key...)
	before := len(w.plain)
	w.plain = appendItem(w.plain, key, value)
	w.report.Items++
	w.report.Bytes += uint64(len(key) + len(value))
	if w.cut(key, len(w.plain)-before) {
		return w.flush()
	}
	return nil
}

// cut reports whether the current part of the backup should end after the item with this key and size.
func (w *writer) cut(key []byte, size int) bool {
	if len(w.plain) < leastPart {
		return false
	}
	h := blake3.Sum256(key)
	return len(w.plain) >= mostPart || binary.BigEndian.Uint32(h[:])%meanPart < uint32(size)
}

func (w *writer) flush() error {
	if err := w.ctx.Err(); err != nil {
		return err
	}
	name := keyed(w.nameKey, w.plain)
	size, err := w.ensure(name)
	if err != nil {
		return err
	}
	w.table = part{name, uint32(len(w.plain)), size}.append(w.table)
	w.report.Parts++
	w.plain = w.plain[:0]
	return nil
}

// ensure writes the current part under name unless a good copy exists, and returns its file's size. It reads the copy
// even if an earlier manifest lists it, because it may be incomplete or corrupt.
func (w *writer) ensure(name Digest) (size uint32, err error) {
	file := w.set.partFile(name)
	w.touched[filepath.Dir(file)] = true // even if the part exists: an interrupted attempt may have left it
	if sealedPart, err := w.set.place().ReadFile(file); err == nil {
		if _, err := w.set.openPart(part{name: name, plain: uint32(len(w.plain))}, sealedPart); err == nil {
			w.report.PartsLeft++
			return uint32(len(sealedPart)), nil
		}
	}
	b, err := w.set.sealPart(name, w.plain)
	if err != nil {
		return 0, err
	}
	w.report.PartsNew++
	w.report.BytesNew += uint64(len(b))
	return uint32(len(b)), w.set.place().Put(file, b)
}

// end writes the backup's last part and syncs the directories, so that all its files survive a crash.
func (w *writer) end() error {
	if len(w.plain) > 0 {
		if err := w.flush(); err != nil {
			return err
		}
	}
	for dir := range w.touched {
		if err := w.set.place().SyncDir(dir); err != nil {
			return err
		}
	}
	return w.set.place().SyncDir(filepath.Join(w.set.dir, dirParts))
}

// explainWrite turns a disk error into a message for the user.
func explainWrite(err error) error {
	var failed *fs.PathError
	switch {
	case errors.Is(err, drivefs.ErrStalled):
		return explainStall(err)
	case osfile.IsError(err, syscall.ENOSPC):
		return node.Errorf(node.Unavailable,
			"Đĩa chứa bản sao lưu đã đầy: %w. Các bản sao lưu trước vẫn nguyên. Hãy dọn đĩa hoặc dùng đĩa lớn hơn rồi chạy lại: lệnh sẽ tiếp tục phần còn lại.",
			"the disk of the backup is full: %w; the earlier backups are whole. Make room or use a larger disk and run it again: it continues where it stopped", err)
	case errors.As(err, &failed) && node.CodeOf(err) == node.Internal:
		return node.Errorf(node.Unavailable,
			"Không ghi được bản sao lưu: %w. Các bản sao lưu trước vẫn nguyên. Hãy kiểm tra ổ đĩa rồi chạy lại.",
			"the backup can't be written: %w; the earlier backups are whole. Check the disk and run it again", err)
	}
	return err
}
