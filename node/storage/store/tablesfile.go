package store

import (
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/internal/atomicfile"
	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/sealed"
)

// The tables file is what the store knows of Badger's other files and of its own damage. It is sealed
// (node/storage/sealed), because the keys of a table's first and last row can be personal. It is brought up to date
// before the heads file mentions a change of the MANIFEST.
//
// A short file is rewritten each time. The changes of a long one are appended to a log beside it, so that a flush costs
// the same however many tables there are. The file is rewritten when the log has grown longer than it, and when the
// store is opened or closed.

// tablesLogSuffix is appended to the name of the tables file to name the log of its changes.
const tablesLogSuffix = ".log"

// logTablesFrom is the number of tables from which changes are appended. Only tests change it.
var logTablesFrom = 256

// tablesFile is the content of the tables file, with its log applied.
type tablesFile struct {
	_        struct{} `cbor:",toarray"`
	Number   uint64   // counts how often it was changed
	Registry []byte   // a copy of Badger's KEYREGISTRY, which never changes
	Manifest prefix   // the MANIFEST that names the tables
	Tables   []tableMark
	Damage   []storedDamage
}

// tablesChange is an incremental update of the tables file, appended to its log: the tables removed and added.
type tablesChange struct {
	_        struct{} `cbor:",toarray"`
	Number   uint64
	Manifest prefix
	Removed  []uint64 // sorted ids of tables, which go before the added ones come
	Added    []tableMark
	Damage   []storedDamage // the whole list
}

// with returns a new list of tables: the given ones without c.Removed, followed by c.Added.
func (c tablesChange) with(tables []tableMark) []tableMark {
	after := make([]tableMark, 0, len(tables)+len(c.Added))
	for _, mark := range tables {
		if _, removed := slices.BinarySearch(c.Removed, mark.ID); !removed {
			after = append(after, mark)
		}
	}
	return append(after, c.Added...)
}

func (t tablesFile) byID() map[uint64]tableMark {
	m := map[uint64]tableMark{}
	for _, mark := range t.Tables {
		m[mark.ID] = mark
	}
	return m
}

// decodeOwn decodes what this store has written and authenticated. Unlike a peer's message, its lists of tables and
// logs may have any length.
func decodeOwn(b []byte, into any) error {
	if ownFilesErr != nil {
		return ownFilesErr
	}
	return ownFiles.Unmarshal(b, into)
}

var ownFiles, ownFilesErr = cbor.DecOptions{MaxArrayElements: math.MaxInt32}.DecMode()

// readTables reads the tables file, and its log up to the first item that is torn or doesn't belong there. If that
// leaves out a change that the heads file names, the number of the result is too low, which counts as damage.
func readTables(name string, keys keyring.Keys) (t tablesFile, err error) {
	file, err := os.ReadFile(name)
	if err != nil {
		return t, err
	}
	if err := unseal(keys, purposeTables, file, &t); err != nil {
		return t, err
	}
	log, _ := os.ReadFile(name + tablesLogSuffix) // An unreadable log is like an empty one.
	for purpose := logPurpose(file); len(log) >= 4; {
		end := 4 + int64(binary.BigEndian.Uint32(log)) // A torn length would overflow an int of 32 bits.
		var c tablesChange
		if end > int64(len(log)) || unseal(keys, purpose, log[4:end], &c) != nil || c.Number != t.Number+1 {
			break
		}
		t.Number, t.Manifest, t.Tables, t.Damage = c.Number, c.Manifest, c.with(t.Tables), c.Damage
		log = log[end:]
	}
	return t, nil
}

// logPurpose returns the encryption label for the items of the tables file's log. It ties them to the content of that
// file, so that a log which a crash has left behind is ignored.
func logPurpose(file []byte) string {
	return fmt.Sprintf("%s after %x", purposeTables, sha256.Sum256(file))
}

func unseal(keys keyring.Keys, purpose string, item []byte, into any) error {
	plain, err := sealed.Open(keys, purpose, item)
	if err != nil {
		return err
	}
	return decodeOwn(plain, into)
}

func seal(keys keyring.Keys, purpose string, content any) ([]byte, error) {
	plain, err := wire.Marshal(content)
	if err != nil {
		return nil, err
	}
	return sealed.Seal(keys, purpose, plain)
}

// errTablesLater reports that the disk has no room for the tables file just now.
var errTablesLater = errors.New("no room for the tables file")

// tablesWriter writes the tables file and its log.
type tablesWriter struct {
	name    string
	keys    keyring.Keys
	replace func(name string, b []byte) error

	purpose string // of the log's items; empty if the file must be rewritten next
	fileLen int
	logLen  int
}

// write stores t durably. Unless change is nil, it is what distinguishes t from the content that was written last.
func (w *tablesWriter) write(t tablesFile, change *tablesChange) error {
	if change != nil && len(t.Tables) >= logTablesFrom && w.purpose != "" && w.logLen < w.fileLen {
		if w.append(*change) == nil {
			return nil
		}
		// Rewriting can take room from the ballast, and reports whatever else is wrong with the disk.
	}
	return w.rewrite(t)
}

func (w *tablesWriter) append(change tablesChange) error {
	item, err := seal(w.keys, w.purpose, change)
	if err != nil {
		return err
	}
	f, err := osfile.OpenFile(w.name+tablesLogSuffix, os.O_WRONLY|os.O_CREATE, 0o600)
	if err != nil {
		return err
	}
	n, err := f.WriteAt(append(binary.BigEndian.AppendUint32(nil, uint32(len(item))), item...), int64(w.logLen))
	if err = errors.Join(err, f.Sync(), f.Close()); err == nil && w.logLen == 0 {
		err = atomicfile.SyncDir(filepath.Dir(w.name))
	}
	w.logLen += n
	return err
}

func (w *tablesWriter) rewrite(t tablesFile) error {
	w.purpose = ""
	file, err := seal(w.keys, purposeTables, t)
	if err != nil {
		return err
	}
	if err = w.replace(w.name, file); DiskFull(err) {
		return fmt.Errorf("%w: %w", errTablesLater, err)
	}
	if err != nil {
		return err
	}
	w.purpose, w.fileLen, w.logLen = logPurpose(file), len(file), 0
	if err := osfile.Remove(w.name + tablesLogSuffix); err != nil {
		return ignore(err, fs.ErrNotExist)
	}
	return atomicfile.SyncDir(filepath.Dir(w.name)) // The log may hold keys that were erased since.
}
