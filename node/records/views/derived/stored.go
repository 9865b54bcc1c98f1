package derived

import (
	"bytes"
	"crypto/rand"
	"crypto/sha256"
	"fmt"
	"os"
	"slices"
	"strconv"
	"sync"

	"github.com/fxamacker/cbor/v2"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/storage/store"
)

// The results are stored at a clean shutdown, in pieces that each fit in a transaction. Each piece begins with a digest
// of the store's position and of what has computed the results, so a start ignores the pieces after any change that
// the cache hasn't seen. That includes the saves of a release which doesn't know them.
const (
	storedKind = "view"
	pieceBytes = 256 << 10
	// unusedMS is for how long a result is stored although nobody asks for it.
	unusedMS = 90 * 24 * 3_600_000
)

type storedEntry struct {
	_        struct{} `cbor:",toarray"`
	Key      string
	Value    []byte
	Sources  []Source
	UsedMS   int64
	Followed bool
	Changed  []crdt.RecordID
}

func pieceName(i int) string { return "derived/" + strconv.Itoa(i) }

// Open resumes the stored results if they still hold. definition stands for all of the pack that they may depend on.
// The caller blocks writers.
func Open(of views.Source, definition []byte) (*Cache, error) {
	c := &Cache{results: &results{
		of: of, definition: definition, entries: map[string]*entry{}, readers: map[Source][]*entry{},
		fields: map[string][]string{}, readings: map[*reading]bool{},
	}}
	var stored []byte
	err := of.Store.View(func(tx *store.Tx) error {
		mark, err := c.mark(tx)
		for i := 0; err == nil; i++ {
			var piece []byte
			if piece, err = tx.Local(storedKind, pieceName(i)); !bytes.HasPrefix(piece, mark) {
				break
			}
			stored = append(stored, piece[len(mark):]...)
		}
		return err
	})
	if err != nil && node.CodeOf(err) != node.Damaged {
		return nil, fmt.Errorf("resume what was derived from the records: %w", err)
	}
	// A shutdown may have been cut short between two pieces, and left those of an earlier one behind them.
	if len(stored) < sha256.Size || sha256.Sum256(stored[sha256.Size:]) != [sha256.Size]byte(stored) {
		return c, nil
	}
	for rest := stored[sha256.Size:]; len(rest) > 0; {
		var s storedEntry
		if rest, err = cbor.UnmarshalFirst(rest, &s); err != nil {
			return nil, fmt.Errorf("decode what was derived from the records: %w", err)
		}
		e := &entry{key: s.Key, encoded: s.Value, sources: s.Sources, usedMS: s.UsedMS}
		if s.Followed {
			e.changed = map[crdt.RecordID]bool{}
		}
		for _, id := range s.Changed {
			e.changed[id] = true
		}
		c.add(e)
	}
	return c, nil
}

func (c *Cache) mark(tx *store.Tx) ([]byte, error) {
	position, err := views.Position(tx)
	sum := sha256.Sum256(fmt.Appendf(slices.Clone(c.definition), " %d %s", position, program()))
	return sum[:], err
}

// program identifies the running program by its file, since two releases can have the same build information. It looks
// once, before an update can replace the file. Without a file, no other process resumes the results.
var program = sync.OnceValue(func() string {
	var file os.FileInfo
	path, err := os.Executable()
	if err == nil {
		file, err = os.Stat(path)
	}
	if err != nil {
		return rand.Text()
	}
	return fmt.Sprint(file.Size(), file.ModTime().UnixNano())
})

// Forget deletes the stored results. They may have a person's data, so an erasure calls it before it purges the store.
func Forget(s *store.Store) error {
	return (&Cache{results: &results{of: views.Source{Store: s}}}).write(nil)
}

// valueOf returns an entry's result, or nil if it can't be decoded and has to be read again.
func valueOf[T any](e *entry) *T {
	if e.value == nil {
		decoded := new(T)
		if cbor.Unmarshal(e.encoded, decoded) != nil {
			return nil
		}
		e.value, e.encoded = decoded, nil
	}
	value, _ := e.value.(*T)
	return value
}

func (c *Cache) encode() ([]byte, error) {
	oldestMS := c.of.NowMS() - unusedMS
	c.mu.Lock()
	defer c.mu.Unlock()
	var all []byte
	for _, e := range c.entries {
		if e.usedMS < oldestMS {
			continue
		}
		s := storedEntry{
			Key: e.key, Value: e.encoded, Sources: e.sources, UsedMS: e.usedMS,
			Followed: e.changed != nil, Changed: InOrder(e.changed),
		}
		var err error
		if e.value != nil {
			if s.Value, err = cbor.Marshal(e.value); err != nil {
				return nil, err
			}
		}
		encoded, err := cbor.Marshal(s)
		if err != nil {
			return nil, err
		}
		all = append(all, encoded...)
	}
	if all == nil {
		return nil, nil
	}
	sum := sha256.Sum256(all)
	return append(sum[:], all...), nil
}

// Close stores the results for the next start. The caller blocks writers.
func (c *Cache) Close() error {
	if c == nil || c.of.Store.ReadOnly() {
		return nil
	}
	all, err := c.encode()
	if err == nil {
		err = c.write(slices.Collect(slices.Chunk(all, pieceBytes)))
	}
	if err != nil {
		return fmt.Errorf("keep what was derived from the records: %w", err)
	}
	return nil
}

// write replaces the stored pieces. It writes nothing if there were and are none.
func (c *Cache) write(pieces [][]byte) error {
	for i := 0; ; i++ {
		var mark, old []byte
		err := c.of.Store.View(func(tx *store.Tx) (err error) {
			if mark, err = c.mark(tx); err == nil && i >= len(pieces) {
				old, err = tx.Local(storedKind, pieceName(i))
			}
			return err
		})
		if node.CodeOf(err) == node.Damaged { // The store has noted it, and a repair drops all pieces.
			return nil
		}
		if err != nil || i >= len(pieces) && old == nil {
			return err
		}
		err = c.of.Store.Update(func(tx *store.Tx) error {
			if i >= len(pieces) {
				return tx.DeleteLocal(storedKind, pieceName(i))
			}
			return tx.PutLocal(storedKind, pieceName(i), slices.Concat(mark, pieces[i]))
		})
		if err != nil {
			return err
		}
	}
}
