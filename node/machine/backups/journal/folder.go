package journal

import (
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"
	"strconv"

	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/internal/drivefs"
	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/sealed"
)

const (
	format       = 1
	folderPrefix = "journal-"
	// batchBytes is the size at which a batch ends, and maxBatch the largest that is read.
	batchBytes, maxBatch = 4 << 20, 16 << 20
)

var batchName = lazyregexp.New(`^[0-9]{10}-[0-9a-f]{8}$`)

// folder is the journal of one set of backups. It has a directory for the time after each backup, called a day here.
type folder struct {
	dir  string
	id   string // of the set, in hexadecimal
	keys keyring.Keys
	own  bool // this server adds to the set
}

func folderIn(set string, keys keyring.Keys, own bool) folder {
	id := hex.EncodeToString(keys.StoreID[:])
	return folder{dir: filepath.Join(set, folderPrefix+id), id: id, keys: keys, own: own}
}

// batch is the content of one file.
type batch struct {
	_        struct{} `cbor:",toarray"`
	Format   uint
	MadeMS   int64
	Items    []item
	Segments [][]byte
	Chains   [][]byte
}

// file is where a batch lies. Names sort in the order of writing, through all days.
type file struct {
	day  uint64
	name string
}

// numberOf returns the number with which a batch's name begins, or 0 for an empty name.
func numberOf(name string) uint64 {
	number, _ := strconv.ParseUint(name[:min(len(name), 10)], 10, 64) // Only names that match batchName get here.
	return number
}

func (f folder) place() drivefs.Place { return drivefs.Place(filepath.Dir(f.dir)) }

func (f folder) dayDir(day uint64) string { return filepath.Join(f.dir, fmt.Sprintf("%06d", day)) }

func (f folder) days() (days []uint64, err error) {
	entries, err := f.place().ReadDir(f.dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	for _, entry := range entries {
		if day, err := strconv.ParseUint(entry.Name(), 10, 64); err == nil && entry.IsDir() {
			days = append(days, day)
		}
	}
	slices.Sort(days)
	return days, err
}

// filesFrom returns the batches whose names don't sort before from, in order. It lists only the days that it must.
func (f folder) filesFrom(from string) (files []file, err error) {
	days, err := f.days()
	for _, day := range slices.Backward(days) {
		entries, err := f.place().ReadDir(f.dayDir(day))
		if err != nil {
			return nil, err
		}
		var found []file
		reached := false
		for _, entry := range entries {
			if name := entry.Name(); batchName.MatchString(name) {
				if reached = reached || name <= from; name >= from {
					found = append(found, file{day, name})
				}
			}
		}
		if files = append(found, files...); reached {
			break
		}
	}
	return files, err
}

func (f folder) writeBatch(at file, b *batch) error {
	plain, err := wire.Marshal(b)
	if err != nil {
		return err
	}
	return f.write(at, plain)
}

// readBatch returns an error with the code node.Damaged if the file's content is of no use.
func (f folder) readBatch(at file) (*batch, error) {
	plain, err := f.read(at)
	if err != nil {
		return nil, err
	}
	b := &batch{}
	if err := wire.Unmarshal(plain, maxBatch, b); err != nil || b.Format != format {
		return nil, errUnreadable(at)
	}
	return b, nil
}

func errUnreadable(at file) error {
	return node.Errorf(node.Damaged, "Tệp %s trong bản sao lưu bị hỏng, hoặc do chương trình mới hơn ghi.",
		"the file %s in the backups is damaged, or was written by a newer program", at.name)
}

// attachmentName is keyed, so that it doesn't show whether the journal has a known document.
func (f folder) attachmentName(h attach.Hash) string {
	name := f.keys.Derive("attachment " + h.String())
	return "a" + hex.EncodeToString(name[:16])
}

func (f folder) write(at file, plain []byte) error {
	content, err := sealed.Seal(f.keys, "journal 1 "+at.name, plain)
	if err != nil {
		return err
	}
	if err := f.place().WriteFile(filepath.Join(f.dayDir(at.day), at.name), content); err != nil {
		return node.Errorf(node.Unavailable,
			"Không ghi được vào nơi sao lưu. Hãy xem ổ có đầy hoặc bị khóa ghi không: %w",
			"the place for backups can't be written; see whether the drive is full or read-only: %w", err)
	}
	return nil
}

func (f folder) read(at file) ([]byte, error) {
	content, err := f.place().ReadFile(filepath.Join(f.dayDir(at.day), at.name))
	if err != nil {
		return nil, err
	}
	plain, err := sealed.Open(f.keys, "journal 1 "+at.name, content)
	if err != nil {
		return nil, errUnreadable(at)
	}
	return plain, nil
}

// dropBefore removes the days before one.
func (f folder) dropBefore(first uint64) error {
	days, err := f.days()
	for _, day := range days {
		if day < first {
			err = errors.Join(err, f.place().RemoveAll(f.dayDir(day)))
		}
	}
	return err
}
