package hub

import (
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"

	"github.com/vungxa/vungxa/crdt/wire"
)

// Item is a named value that all members replicate outside the logs, such as an invitation.
type Item struct {
	_          struct{} `cbor:",toarray"`
	Kind, Name string
	Value      []byte
}

// MaxItem is the largest size of an item in bytes. It must fit where a snapshot has a segment.
const MaxItem = 200 << 10

// Items stores the shared items. Its errors have the same meaning as those of Store.
type Items interface {
	// Item returns an item's value, or nil if there is none.
	Item(kind, name string) ([]byte, error)
	// Knows reports whether Items yields the items of a kind. An unknown kind comes from a later version and stops the
	// hub with ErrCommand, because a member filled from this one's snapshot would lack it.
	Knows(kind string) bool
	// PutItem stores an item durably. It may be repeated.
	PutItem(Item) error
	// Items calls yield with all of them.
	Items(yield func(Item) error) error
}

// change is the Raft command that sets a shared item, either unconditionally or as a compare-and-swap.
type change struct {
	_      struct{} `cbor:",toarray"`
	Format uint
	Kind   uint
	Item   Item
	Over   []byte // SHA-256 of the value that it replaces; empty for any
}

// decodeChange decodes a Raft command that sets a shared item. It returns nil for any other command.
func decodeChange(b []byte) *change {
	const head = 0x84 // an array of four; checked first to avoid decoding segments twice
	c := &change{}
	if len(b) == 0 || b[0] != head || wire.Unmarshal(b, MaxCommand, c) != nil || c.Format != wire.Format || c.Kind != kindItem {
		return nil
	}
	return c
}

// Share sets a shared item's value on every member through Raft. It returns once that is durable here, like Propose.
func (h *Hub) Share(ctx context.Context, i Item) error { return h.change(ctx, i, []byte{}) }

// Swap sets a shared item on every member only if its value still equals read. Otherwise its error wraps ErrChanged.
func (h *Hub) Swap(ctx context.Context, i Item, read []byte) error {
	sum := sha256.Sum256(read)
	return h.change(ctx, i, sum[:])
}

func (h *Hub) change(ctx context.Context, i Item, over []byte) error {
	if size := len(i.Kind) + len(i.Name) + len(i.Value); size > MaxItem || h.fsm.items == nil {
		return fmt.Errorf("hub: no place for an item of kind %q with %d bytes; at most %d", i.Kind, size, MaxItem)
	}
	if err := h.fsm.knows(i); err != nil {
		return err
	}
	i.Value = append([]byte{}, i.Value...)
	b, err := wire.Marshal(change{Format: wire.Format, Kind: kindItem, Item: i, Over: over})
	if err == nil {
		_, err = h.commit(ctx, [][]byte{b}, false)
	}
	return err
}

func (f *fsm) knows(i Item) error {
	if !f.items.Knows(i.Kind) {
		return fmt.Errorf("%w: an item of kind %.32q", ErrCommand, i.Kind)
	}
	return nil
}

// write stores a shared item unless its compare-and-swap condition fails. A repeated change counts as written.
func (f *fsm) write(c *change) (written bool, err error) {
	if len(c.Over) > 0 {
		held, err := f.items.Item(c.Item.Kind, c.Item.Name)
		if sum := sha256.Sum256(held); err != nil || !bytes.Equal(sum[:], c.Over) {
			return bytes.Equal(held, c.Item.Value), err
		}
	}
	return true, f.items.PutItem(c.Item)
}

// kept encodes an item for a snapshot.
func (i Item) kept() ([]byte, error) {
	i.Value = append([]byte{}, i.Value...)
	b, err := wire.Marshal(i)
	return append([]byte{0}, b...), err
}

// keptItem decodes an item from a snapshot, or returns nil for a segment.
func keptItem(b []byte) *Item {
	i := &Item{}
	if len(b) == 0 || b[0] != 0 || wire.Unmarshal(b[1:], wire.MaxSegment, i) != nil {
		return nil
	}
	return i
}
