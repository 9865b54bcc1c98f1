package store

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
)

// Generations says which generation of the records and of the index rows is in use.
// Another one is built beside it, step by step. The transaction that writes this item
// switches to it, and the old one is then removed, step by step. So whatever a crash
// interrupts, what is read is complete.
type Generations struct {
	_       struct{} `cbor:",toarray"`
	Records uint32
	Index   uint32 // 0: none was made yet
	Last    uint32 // the last number given; none is given twice
	Build   Build
	Drop    []uint32 // no longer read, and not yet removed
}

// Build is the progress of a new generation of the index, and perhaps the records, being written. Number 0 means none.
type Build struct {
	_      struct{} `cbor:",toarray"`
	Number uint32
	// Records says that records are loaded as well as index rows (a snapshot).
	// Such a build is not taken up again after a crash.
	Records bool
	// At is the last record whose rows are there, as Place gives it; nil at first.
	At   []byte
	Done uint64 // how many records that is
}

// Switched returns the state after the build has finished: the built generation is current, and those it replaces are
// to be dropped.
func (g Generations) Switched() Generations {
	if g.Index != 0 {
		g.Drop = append(g.Drop, g.Index)
	}
	g.Index = g.Build.Number
	if g.Build.Records {
		g.Drop = append(g.Drop, g.Records)
		g.Records = g.Build.Number
	}
	g.Build = Build{}
	return g
}

const metaGenerations = "generations"

// Generations returns which generations are current, being built and to be dropped.
func (t *Tx) Generations() (Generations, error) {
	if t.does.generations == nil {
		b, err := t.Meta(metaGenerations)
		if err != nil {
			return Generations{}, err
		}
		g, err := decodeGenerations(b)
		if err != nil {
			return g, err
		}
		t.does.generations = &g
	}
	g := *t.does.generations
	g.Drop, g.Build.At = slices.Clone(g.Drop), bytes.Clone(g.Build.At)
	return g, nil
}

func decodeGenerations(b []byte) (Generations, error) {
	g := Generations{Records: 1, Last: 1}
	if b == nil {
		return g, nil
	}
	if err := wire.Unmarshal(b, MaxValue, &g); err != nil {
		return g, fmt.Errorf("the item that says which generation is read: %w", err)
	}
	return g, nil
}

// PutGenerations stores the state of the generations. From then on the transaction uses the ones that g names, unless
// In overrides them.
func (t *Tx) PutGenerations(g Generations) error {
	b, err := wire.Marshal(g)
	if err != nil {
		return err
	}
	t.pair = nil
	return t.PutMeta(metaGenerations, b)
}

// pair holds the generation numbers of the records and of the index that a transaction uses.
type pair struct{ records, index uint32 }

// In returns the same transaction, but reading and writing other generations of the records and the index.
func (t *Tx) In(records, index uint32) *Tx {
	c := *t
	c.pair = &pair{records, index}
	return &c
}

func (t *Tx) generation() (pair, error) {
	if t.pair == nil {
		g, err := t.Generations()
		if err != nil {
			return pair{}, err
		}
		t.pair = &pair{g.Records, g.Index}
	}
	return *t.pair, nil
}

func (t *Tx) recordsKey(rest []byte) ([]byte, error) {
	p, err := t.generation()
	return slices.Concat(numberKey(keyRecord, p.records), rest), err
}

func (t *Tx) rowKey(rest []byte) ([]byte, error) {
	p, err := t.generation()
	k := append(make([]byte, 0, generationKey+len(rest)), keyIndex)
	return append(binary.BigEndian.AppendUint32(k, p.index), rest...), err
}

// generationKey is the length of the prefix, kind and generation number, of a record's or an index row's key.
const generationKey = 5

// Row builds an index row's key, without its generation, from a collection's name and the concatenated parts. The
// engine appends the id of the record that it points to.
func Row(collection string, parts ...[]byte) []byte {
	k := append([]byte(collection), 0)
	for _, p := range parts {
		k = append(k, p...)
	}
	return k
}

// CollectionOf returns the collection name at the start of an index row's key or a record's key (see Place).
func CollectionOf(row []byte) string {
	name, _, _ := bytes.Cut(row, []byte{0})
	return string(name)
}

// IDOf returns the record id at the end of an index row, or of a record's Place.
func IDOf(row []byte) (crdt.RecordID, error) {
	var id crdt.RecordID
	if len(row) < len(id) {
		return id, fmt.Errorf("index row of %d bytes", len(row))
	}
	return crdt.RecordID(row[len(row)-len(id):]), nil
}

// PutRow writes an index row.
func (t *Tx) PutRow(row []byte) error {
	k, err := t.rowKey(row)
	if err != nil {
		return err
	}
	return t.Put(k, []byte{})
}

// HasRow reports whether an index row is there.
func (t *Tx) HasRow(row []byte) (bool, error) {
	k, err := t.rowKey(row)
	if err != nil {
		return false, err
	}
	v, err := t.Get(k)
	return v != nil, err
}

// DeleteRow removes an index row.
func (t *Tx) DeleteRow(row []byte) error {
	k, err := t.rowKey(row)
	if err != nil {
		return err
	}
	return t.Delete(k)
}

// ScanRows is Scan over the current index. The keys in s and those passed to f are rows, without the generation prefix.
// Named items (see IndexItem) are included.
func (t *Tx) ScanRows(s Scan, f func(row []byte) (bool, error)) error {
	head, err := t.rowKey(nil)
	if err != nil {
		return err
	}
	for _, k := range []*[]byte{&s.Prefix, &s.From, &s.After} {
		if *k != nil || k == &s.Prefix {
			*k = append(bytes.Clone(head), *k...)
		}
	}
	return t.Scan(s, func(k, _ []byte) (bool, error) { return f(k[generationKey:]) })
}

// indexItems are the named values of the index that one transaction has written, by key. The next one changes most of
// them again, and Badger would look for each in every level.
type indexItems map[string][]byte

// IndexItem returns a named value that is stored and dropped with the index's generation, such as a count of records,
// or nil if there is none. The name must not be a collection's.
func (t *Tx) IndexItem(name string) ([]byte, error) {
	k, err := t.itemKey(name)
	if err != nil {
		return nil, err
	}
	if value, ok := t.does.lastItems[string(k)]; ok {
		return bytes.Clone(value), nil
	}
	return t.Get(k)
}

// PutIndexItem stores a named value with the index (see IndexItem); nil removes it.
func (t *Tx) PutIndexItem(name string, value []byte) error {
	k, err := t.itemKey(name)
	if err != nil {
		return err
	}
	if value == nil {
		return t.Delete(k)
	}
	if err := t.Put(k, value); err != nil {
		return err
	}
	if t.does.items == nil {
		t.does.items = make(indexItems, len(t.does.lastItems))
	}
	t.does.items[string(k)] = bytes.Clone(value)
	return nil
}

// IndexItems calls f with the items of the index whose names begin with prefix, in order.
// The name is f's only until it returns.
func (t *Tx) IndexItems(prefix string, f func(name, value []byte) error) error {
	k, err := t.itemKey(prefix)
	if err != nil {
		return err
	}
	return t.Scan(Scan{Prefix: k, Values: true}, func(key, value []byte) (bool, error) {
		return true, f(key[generationKey+1:], value)
	})
}

// itemKey returns the key of a named value of the index. It sorts before all rows: no collection's name is empty.
func (t *Tx) itemKey(name string) ([]byte, error) {
	return t.rowKey(append(make([]byte, 1, 128), name...)) // A usual name stays on the stack.
}

// IsItem reports whether a key from ScanRows is that of a named value (see IndexItem) rather than an index row.
func IsItem(row []byte) bool { return len(row) > 0 && row[0] == 0 }

// DropSome removes up to n keys of an unused generation, starting after the key that the previous call returned. It
// returns the last key removed, or nil when it is done. Keys that current generations use stay. Starting over has to
// skip all the keys already removed.
func (t *Tx) DropSome(number uint32, after []byte, n int) (last []byte, err error) {
	g, err := t.Generations()
	if err != nil {
		return nil, err
	}
	for _, part := range []struct {
		kind byte
		used bool
	}{{keyIndex, number == g.Index || number == g.Build.Number}, {keyRecord, number == g.Records || number == g.Build.Number}} {
		prefix := numberKey(part.kind, number)
		scan := Scan{Prefix: prefix}
		if bytes.HasPrefix(after, prefix) {
			scan.After = after
		}
		if part.used || part.kind == keyIndex && bytes.HasPrefix(after, numberKey(keyRecord, number)) {
			continue
		}
		keys, err := t.keys(scan, n)
		if err != nil {
			return nil, err
		}
		for _, k := range keys {
			if err := t.Delete(k); err != nil {
				return nil, err
			}
			if t.Full() > 0.9 { // the keys are long
				return k, nil
			}
		}
		if n -= len(keys); n <= 0 {
			return keys[len(keys)-1], nil
		}
	}
	g.Drop = slices.DeleteFunc(g.Drop, func(d uint32) bool { return d == number })
	return nil, t.PutGenerations(g)
}

// keys is the first n keys of a scan.
func (t *Tx) keys(scan Scan, n int) (keys [][]byte, err error) {
	err = t.Scan(scan, func(k, _ []byte) (bool, error) {
		keys = append(keys, bytes.Clone(k))
		return len(keys) < n, nil
	})
	return keys, err
}

// Held lists the generations of records and index rows that still have keys in the store.
func (t *Tx) Held() ([]uint32, error) {
	var held []uint32
	for _, kind := range []byte{keyRecord, keyIndex} {
		for from := uint32(0); ; {
			keys, err := t.first(kind, from)
			if err != nil {
				return nil, err
			}
			if keys == nil {
				break
			}
			n := binary.BigEndian.Uint32(keys[1:])
			held = append(held, n)
			if from = n + 1; from == 0 {
				break
			}
		}
	}
	slices.Sort(held)
	return slices.Compact(held), nil
}

// first returns the first key that begins with the byte kind and whose generation is at least from, or nil.
func (t *Tx) first(kind byte, from uint32) (key []byte, err error) {
	err = t.Scan(Scan{Prefix: []byte{kind}, From: numberKey(kind, from)}, func(k, _ []byte) (bool, error) {
		key = bytes.Clone(k)
		return false, nil
	})
	if len(key) > 0 && len(key) < generationKey {
		err = fmt.Errorf("a key of %d bytes", len(key))
	}
	return key, err
}

// GoOn advances a log to a head without storing the entries up to it, because a snapshot includes their effect. Stored
// entries below the head are swept later.
func (t *Tx) GoOn(l *Log, head crdt.Head, cite crdt.Cite) error {
	l.Head, l.Sealed, l.Dropped, l.Cite, l.Unsealed = head, head, head, cite, 0
	return t.putLog(l)
}

// Sweep deletes a leftover entry from the part of its log that compaction or a snapshot has dropped.
func (t *Tx) Sweep(l Log, seq uint64) error {
	if seq > l.Dropped.Seq {
		return fmt.Errorf("entry %d of log %v is not dropped", seq, l.ID)
	}
	return t.Delete(seqKey(keyEntry, l.number, seq))
}
