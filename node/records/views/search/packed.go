package search

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"iter"
	"math/bits"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Thousands of records share a word, or a value of a filter. Such rows are stored packed:
// each record has a slot, a number counted up within its collection, and the row without
// its id (the term) has one bit for each slot. That takes a bit instead of some 40 bytes,
// and conditions are combined without reading any id.
//
// These items of the index hold it all. Numbers take four bytes.
const (
	itemSlots = "slots/" // collection -> how many slots were given
	itemSlot  = "slot/"  // collection 0 id -> the record's slot, for ever
	itemIDs   = "ids/"   // collection 0 page -> the id in each slot; zero while it isn't shown
	itemBits  = "bits/"  // term block -> count of leading zero bytes (1), the bytes up to the last bit

	pageSlots  = 128
	blockSlots = 2048
	idBytes    = len(crdt.RecordID{})
)

// packing is the version of the bitmap format. It goes into the digests of packed parts, so other indexes are rebuilt.
const packing = "packed 1"

// isPacked reports whether index rows with this prefix are stored as bitmaps. Those of words that begin with a digit
// are not, since most belong to one record. Their beginnings are.
func isPacked(row []byte) bool {
	_, rest, _ := bytes.Cut(row, []byte{0})
	if len(rest) < 2 {
		return false
	}
	kind := rest[0]
	if kind == indexSort {
		return len(rest) > 5 && rest[5] == sortEmpty // after the kind and the field
	}
	return kind == indexEqual || kind == indexScope || kind == indexDigits || kind == indexToken && rest[1] > '9'
}

// packedDigits is how many of a number's first digits have bitmaps. Nearly all telephone numbers of a commune share
// two of them, and its identity numbers three.
const packedDigits = 3

func beginsWithDigit(word string) bool { return word != "" && word[0] <= '9' }

func termOf(row []byte) []byte { return row[:len(row)-idBytes] }

func number(n uint32) []byte { return binary.BigEndian.AppendUint32(nil, n) }

func slotName(h Hit) string { return itemSlot + h.Collection + "\x00" + string(h.ID[:]) }

func pageName(collection string, slot uint32) string {
	return itemIDs + collection + "\x00" + string(number(slot/pageSlots))
}

func blockName(term []byte, slot uint32) string {
	return itemBits + string(term) + string(number(slot/blockSlots))
}

// readNumber reads a named 32-bit value of the index. It returns false if there is none.
func readNumber(tx *store.Tx, name string) (uint32, bool, error) {
	b, err := tx.IndexItem(name)
	if err != nil || b == nil {
		return 0, false, err
	}
	if len(b) != 4 {
		return 0, false, fmt.Errorf("a number of the index has %d bytes; want 4", len(b))
	}
	return binary.BigEndian.Uint32(b), true, nil
}

// bitmap has a bit for each slot, the lowest bit of a byte first.
type bitmap []byte

// add sets the bits of a stored block that begins at a slot.
func (m bitmap) add(first uint32, stored []byte) error {
	if len(stored) == 0 {
		return nil
	}
	at := int(first/8) + int(stored[0])
	if at+len(stored)-1 > len(m) {
		return fmt.Errorf("the index has bits beyond its %d slots", 8*len(m))
	}
	for i, b := range stored[1:] {
		m[at+i] |= b
	}
	return nil
}

// stored encodes a block of the bitmap for storing, without its leading and trailing zeros; nil if no bit is set.
func (m bitmap) stored() []byte {
	rest := bytes.TrimLeft(m, "\x00")
	if len(rest) == 0 {
		return nil
	}
	return append([]byte{byte(len(m) - len(rest))}, bytes.TrimRight(rest, "\x00")...)
}

func (m bitmap) has(slot uint32) bool { return m[slot/8]&(1<<(slot%8)) != 0 }

func (m bitmap) set(slot uint32, on bool) {
	if m.has(slot) != on {
		m[slot/8] ^= 1 << (slot % 8)
	}
}

func (m bitmap) count() (n int) {
	for _, b := range m {
		n += bits.OnesCount8(b)
	}
	return n
}

// slots yields the positions of the set bits, in ascending order.
func (m bitmap) slots() iter.Seq[uint32] {
	return func(yield func(uint32) bool) {
		for i, b := range m {
			for ; b != 0; b &= b - 1 {
				if !yield(uint32(8*i + bits.TrailingZeros8(b))) {
					return
				}
			}
		}
	}
}

func readBlock(tx *store.Tx, name string) (bitmap, error) {
	stored, err := tx.IndexItem(name)
	if err != nil {
		return nil, err
	}
	m := make(bitmap, blockSlots/8)
	return m, m.add(0, stored)
}

// eachBlock calls f with the stored blocks of all terms that begin with prefix.
func eachBlock(tx *store.Tx, prefix []byte, f func(term []byte, first uint32, stored []byte) error) error {
	return tx.IndexItems(itemBits+string(prefix), func(name, stored []byte) error {
		end := len(name) - 4
		return f(name[len(itemBits):end], binary.BigEndian.Uint32(name[end:])*blockSlots, stored)
	})
}

// idIn returns the record id for a bitmap slot from a stored page of ids, or zero if the slot has none.
func idIn(page []byte, slot uint32) (id crdt.RecordID) {
	copy(id[:], page[min(len(page), int(slot%pageSlots)*idBytes):])
	return id
}

// inSlot returns the record in a slot, or zero if that isn't shown.
func (s *search) inSlot(slot uint32) (crdt.RecordID, error) {
	page, err := s.tx.IndexItem(pageName(s.c.ID, slot))
	return idIn(page, slot), err
}

// bitmapOf returns the slots of the records that lie in all of some packed bands.
func (s *search) bitmapOf(bands []band) (all bitmap, err error) {
	slots, _, err := readNumber(s.tx, itemSlots+s.c.ID)
	if err != nil {
		return nil, err
	}
	for _, r := range bands {
		m := make(bitmap, (slots+7)/8)
		add := func(_ []byte, first uint32, stored []byte) error { return m.add(first, stored) }
		if err := eachBlock(s.tx, r.prefix, add); err != nil {
			return nil, err
		}
		for i := range all {
			m[i] &= all[i]
		}
		all = m
	}
	return all, nil
}

// packed finds the records that are in all of some index ranges stored as bitmaps. If more than half are, it lists the
// rest in the result's others instead.
func (s *search) packed(bands []band) (*found, error) {
	all, err := s.bitmapOf(bands)
	if err != nil {
		return nil, err
	}
	if all.count() <= 8*len(all)/2 {
		return s.inSlots(all)
	}
	for i := range all {
		all[i] = ^all[i]
	}
	others, err := s.inSlots(all)
	return &found{others: others}, err
}

// having returns the ids of all records in an index range. Unlike search.all, it never returns the complement.
func (s *search) having(r band) ([]crdt.RecordID, error) {
	if err := s.current(r.prefix); err != nil {
		return nil, err
	}
	if !isPacked(r.prefix) {
		r.every = nil
		ids, _, err := s.all([]band{r})
		return ids, err
	}
	m, err := s.bitmapOf([]band{r})
	if err != nil {
		return nil, err
	}
	f, err := s.inSlots(m)
	if err != nil {
		return nil, err
	}
	return f.ids, nil
}

// inSlots returns the ids of the visible records whose bits are set in m. For many, one walk over all pages of ids is
// quicker than looking each up.
func (s *search) inSlots(m bitmap) (*found, error) {
	f := &found{ids: make([]crdt.RecordID, 0, m.count()), done: true}
	take := func(page []byte, slot uint32) {
		if id := idIn(page, slot); id != (crdt.RecordID{}) {
			f.ids = append(f.ids, id)
		}
	}
	if pages := 8 * len(m) / pageSlots; cap(f.ids) > pages/3 {
		return f, s.tx.IndexItems(itemIDs+s.c.ID+"\x00", func(name, page []byte) error {
			rest := m[min(len(m), int(binary.BigEndian.Uint32(name[len(name)-4:]))*pageSlots/8):]
			for slot := range rest[:min(len(rest), pageSlots/8)].slots() {
				take(page, slot)
			}
			return nil
		})
	}
	for slot := range m.slots() {
		page, err := s.tx.IndexItem(pageName(s.c.ID, slot))
		if err != nil {
			return nil, err
		}
		take(page, slot)
	}
	return f, nil
}
