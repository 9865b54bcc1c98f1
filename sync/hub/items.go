package hub

import (
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"

	"github.com/vungxa/vungxa/crdt/wire"
)

// Item is something that all members hold alike and that is in no log: an invitation, say.
type Item struct {
	_          struct{} `cbor:",toarray"`
	Kind, Name string
	Value      []byte
}

// MaxItem is the size of an item in bytes: a snapshot has it in the place of a segment.
const MaxItem = 200 << 10

// Items is where they are kept. Errors are as those of Store.
type Items interface {
	// Item is a value; nil where there is none.
	Item(kind, name string) ([]byte, error)
	// Knows says whether Items gives those of a kind. One that doesn't is a later program's, and ends the
	// hub (ErrCommand): whoever is filled from this member's snapshot would lack it.
	Knows(kind string) bool
	// PutItem makes one durable. It may be repeated.
	PutItem(Item) error
	// Items calls yield with all of them.
	Items(yield func(Item) error) error
}

// change is the command that writes an item.
type change struct {
	_      struct{} `cbor:",toarray"`
	Format uint
	Kind   uint
	Item   Item
	Over   []byte // SHA-256 of the value that it replaces; empty: any
}

// decodeChange is nil for another command.
func decodeChange(b []byte) *change {
	const head = 0x84 // an array of four: segments aren't decoded twice
	c := &change{}
	if len(b) == 0 || b[0] != head || wire.Unmarshal(b, MaxCommand, c) != nil || c.Format != wire.Format || c.Kind != kindItem {
		return nil
	}
	return c
}

// Share writes an item on every member. It returns as Propose does.
func (h *Hub) Share(ctx context.Context, i Item) error { return h.change(ctx, i, []byte{}) }

// Swap is Share where the item still has the value that was read; else its error wraps ErrChanged.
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

// write applies a change. One that is repeated counts as written.
func (f *fsm) write(c *change) (written bool, err error) {
	if len(c.Over) > 0 {
		held, err := f.items.Item(c.Item.Kind, c.Item.Name)
		if sum := sha256.Sum256(held); err != nil || !bytes.Equal(sum[:], c.Over) {
			return bytes.Equal(held, c.Item.Value), err
		}
	}
	return true, f.items.PutItem(c.Item)
}

// kept is an item as a snapshot has it.
func (i Item) kept() ([]byte, error) {
	i.Value = append([]byte{}, i.Value...)
	b, err := wire.Marshal(i)
	return append([]byte{0}, b...), err
}

// keptItem is nil for a segment.
func keptItem(b []byte) *Item {
	i := &Item{}
	if len(b) == 0 || b[0] != 0 || wire.Unmarshal(b[1:], wire.MaxSegment, i) != nil {
		return nil
	}
	return i
}
