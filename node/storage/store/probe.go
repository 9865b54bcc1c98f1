package store

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"slices"
	"strings"

	"github.com/dgraph-io/badger/v4"

	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
)

// Badger reacts to much damage with a panic, often in its own goroutine, where it can't be recovered. So a suspect
// store is first opened in a child process, and opened here only if that succeeds. The child gets the key through a
// pipe, never in an argument or the environment. The pipe stays open meanwhile: if it closes the parent is gone, and
// the child must exit so as not to keep the store locked.

// probeAsked is the environment variable that tells a child process to test-open a suspect store.
const probeAsked = "VUNGXA_STORE_PROBE"

// hooked is set once this program has called Probe. Otherwise a child process would run the normal program.
var hooked bool

// Probe must be called first by every program that opens stores, and by TestMain. If this process was started to
// test-open a suspect store, Probe does that and returns true and the exit code.
func Probe() (code int, asked bool) {
	hooked = true
	if os.Getenv(probeAsked) == "" {
		return 0, false
	}
	err := tryFor(os.Stdin)
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1, true
	}
	return 0, true
}

// tryFor test-opens the store that the parent asks for, and gives up if the parent's pipe closes.
func tryFor(asker io.Reader) error {
	b, err := readOrder(asker)
	if err != nil {
		return err
	}
	tried, gone := make(chan error, 1), make(chan struct{})
	go func() { tried <- try(b) }()
	go func() {
		_, _ = io.Copy(io.Discard, asker) // nothing more is said
		close(gone)
	}()
	select {
	case err := <-tried:
		return err
	case <-gone:
		return errors.New("the program that had the store tried has ended")
	}
}

// order is the request to test-open a store. The child process reads it from stdin, after a 4-byte big-endian length.
type order struct {
	_         struct{} `cbor:",toarray"`
	Directory string   // Badger's
	Key       []byte   // Badger's; empty: none
	ReadOnly  bool     // no compaction
	Without   Rules
	Memory    uint64 // Options.ServerMemory
}

func readOrder(r io.Reader) ([]byte, error) {
	var size [4]byte
	if _, err := io.ReadFull(r, size[:]); err != nil {
		return nil, err
	}
	b := make([]byte, min(binary.BigEndian.Uint32(size[:]), 1<<16))
	_, err := io.ReadFull(r, b)
	return b, err
}

// try opens the store that an encoded request names and reads all of it, to see whether Badger survives that.
func try(b []byte) error {
	var o order
	if err := wire.Unmarshal(b, 1<<16, &o); err != nil {
		return err
	}
	opts := badgerOptions(o.Directory, o.Key, Options{Without: o.Without, ServerMemory: o.Memory})
	var named manifest
	if o.ReadOnly { // That includes every store with a damaged table. Without compaction, no table may go missing.
		opts = opts.WithNumCompactors(0)
		var err error
		if named, _, err = readManifest(o.Directory, 0); ignore(err, errManifest, fs.ErrNotExist) != nil {
			return err
		}
	}
	db, err := openAnyway(opts)
	if err != nil {
		return err
	}
	return errors.Join(requireTables(db, named), touch(db), db.Close())
}

// requireTables fails unless Badger has opened every table that a MANIFEST names. A goroutine that panics over a table
// first reports it as done, so Badger goes on without the table, and may finish before the panic ends the process.
func requireTables(db *badger.DB, named manifest) error {
	missing := maps.Clone(named.live)
	for _, opened := range db.Tables() {
		delete(missing, opened.ID)
	}
	if len(missing) > 0 {
		return fmt.Errorf("the tables %v could not be opened", slices.Sorted(maps.Keys(missing)))
	}
	return nil
}

// touch reads every key and value of a Badger database, so that any damage that crashes Badger does so now.
func touch(db *badger.DB) error {
	return db.View(func(txn *badger.Txn) error {
		it := txn.NewIterator(badger.IteratorOptions{})
		defer it.Close()
		for it.Rewind(); it.Valid(); it.Next() {
			if err := it.Item().Value(func([]byte) error { return nil }); err != nil {
				return err
			}
		}
		return nil
	})
}

// probe test-opens the store in a child process.
func (s *Store) probe() error {
	if !hooked {
		return nil // a copy would do something else; Open recovers what it can
	}
	program, err := os.Executable()
	if err != nil {
		return fmt.Errorf("find the program: %w", err)
	}
	in, err := wire.Marshal(order{
		Directory: s.gen, Key: s.badgerKey(), ReadOnly: s.distrusted() || s.space.full || s.opts.frozen,
		Without: s.opts.Without, Memory: s.opts.ServerMemory,
	})
	if err != nil {
		return err
	}
	copy := exec.Command(program)
	copy.Env = append(os.Environ(), probeAsked+"=1", "GOTRACEBACK=none")
	out, err := runAsking(copy, in)
	var exit *exec.ExitError
	if errors.As(err, &exit) {
		e := node.Errorf(node.Damaged,
			"Kho dữ liệu %s hỏng đến mức không mở được. Hãy chạy `vungxa repair`, hoặc khôi phục từ bản sao lưu vào thư mục mới (`vungxa restore`).",
			"the store %s is too damaged to be opened; run `vungxa repair`, or restore a backup to a new directory (`vungxa restore`)", s.dir)
		e.Err = errors.New(firstLine(out)) // for the log: a person can't do anything with it
		return e
	}
	return err
}

// runAsking runs the child process with its request, and returns its output.
func runAsking(copy *exec.Cmd, order []byte) ([]byte, error) {
	var said bytes.Buffer
	copy.Stdout, copy.Stderr = &said, &said
	asking, err := copy.StdinPipe()
	if err != nil {
		return nil, err
	}
	if err := copy.Start(); err != nil {
		return nil, err
	}
	// If the child doesn't read the whole request, its own error is the more useful one.
	_, _ = asking.Write(append(binary.BigEndian.AppendUint32(nil, uint32(len(order))), order...))
	err = copy.Wait() // which closes the pipe
	return said.Bytes(), err
}

func firstLine(b []byte) string {
	line, _, _ := strings.Cut(strings.TrimSpace(string(b)), "\n")
	return line
}
