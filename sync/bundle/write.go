package bundle

import (
	"bytes"
	"context"
	"crypto/ecdh"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/order"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
	"github.com/vungxa/vungxa/sync/replica"
)

// Order says what to write, and for whom.
type Order struct {
	To []crdt.Device // all of them can read all of it: only scopes that all share are in it
	// After goes on where what is on its way ends: what had no room on the last stick.
	After  bool
	Reply  bool             // what is written answers something, so it goes even if no entry is in it
	Part   int              // bytes of a part at most; 0: MaxFile
	Heads  bool             // say also what is held here
	Answer reconcile.Answer // to what the only reader wrote
}

// Exported says what was written.
type Exported struct {
	Files   []string
	Bytes   int64
	Entries uint64 // that the readers aren't known to hold
	Whole   int    // attachments, to their end
	More    bool   // there was no room for all
}

// Export writes what the readers lack, in parts, as far as there is room. Parts that the
// answer names are durable, even if it comes with an error.
func (b *Bundles) Export(ctx context.Context, s *Stick, o Order) (Exported, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.export(ctx, s, o)
}

func (b *Bundles) export(ctx context.Context, s *Stick, o Order) (out Exported, err error) {
	keys, err := b.readers(&o)
	if err != nil {
		return out, err
	}
	part := uint64(0)
	for o.After && s.Has(b.name.name(o.To, part)) {
		part++ // what an earlier stick's rest is stays there
	}
	order := replica.Order{To: o.To, After: o.After, Heads: o.Heads, Answer: o.Answer}
	for {
		order.Room = b.room(s, o, len(keys))
		w, err := b.cfg.Exchange.Write(ctx, order)
		if err != nil {
			return out, fmt.Errorf("write a bundle: %w", err)
		}
		if w.Items == 0 || order.From == nil && o.ended(w) || repeats(order, w) {
			out.More = w.Full
			break
		}
		err = b.writePart(s, o.To, keys, part, w, &out)
		if errors.Is(err, ErrFull) {
			out.More = true
			break
		}
		if err != nil {
			return out, err
		}
		part++
		if !w.Full {
			break
		}
		order.From, order.Heads, order.Answer, order.Counter, order.Enclosed = w.Sent, false, reconcile.Answer{}, w.Counter, w.Enclosed
	}
	if len(out.Files) == 0 && out.More {
		return out, ErrFull
	}
	if o.After || out.More {
		return out, nil
	}
	return out, b.removeFrom(s, o.To, part)
}

// ended says whether there is nothing to continue with: the last stick had room for
// everything, and nothing is new.
func (o *Order) ended(w *replica.Written) bool {
	return o.After && !o.Reply && !w.Unfinished && w.Entries == 0
}

// repeats says whether the next item doesn't fit: another part would contain only what
// goes into every part.
func repeats(order replica.Order, w *replica.Written) bool {
	return order.From != nil && w.Full && maps.Equal(w.Sent, order.From) && slices.Equal(w.Enclosed, order.Enclosed)
}

// room is how many bytes of messages a part may have.
func (b *Bundles) room(s *Stick, o Order, readers int) int {
	most := int64(MaxFile)
	if o.Part > 0 {
		most = min(most, int64(o.Part))
	}
	most = min(most, s.Free()-answerRoom)
	return max(0, int(most)-Overhead(readers)-len(b.cfg.Certificate)-identity.MaxScopes)
}

// readers sorts the readers, and returns their keys.
func (b *Bundles) readers(o *Order) (keys []*ecdh.PublicKey, err error) {
	o.To = order.Sorted(slices.Values(o.To), func(a, b crdt.Device) int { return bytes.Compare(a[:], b[:]) })
	o.To = slices.Compact(o.To)
	if len(o.To) == 0 || len(o.To) > MaxReaders {
		return nil, fmt.Errorf("a bundle for %d devices; at least 1 and at most %d", len(o.To), MaxReaders)
	}
	for _, d := range o.To {
		c, known := b.cfg.Directory.ByDevice(d)
		switch {
		case !known:
			return nil, fmt.Errorf("device %s: %w: none is known here", d, identity.ErrCertificate)
		case c.HPKEKey == nil:
			return nil, fmt.Errorf("device %s: %w", d, ErrNoKey)
		}
		keys = append(keys, c.HPKEKey)
	}
	return keys, nil
}

func (b *Bundles) writePart(s *Stick, to []crdt.Device, keys []*ecdh.PublicKey, part uint64, w *replica.Written, out *Exported) error {
	c := Content{By: b.own, Counter: w.Counter, Part: part, Last: !w.Full, Entries: w.Entries, Scopes: w.Scopes, Messages: w.Messages}
	if !w.Known {
		c.Certificate = b.cfg.Certificate
	}
	sealed, err := Seal(&c, keys, b.cfg.Sign)
	if err != nil {
		return err
	}
	name := b.name.name(to, part)
	if err := s.Write(name, sealed); err != nil {
		return err
	}
	out.Files, out.Bytes, out.Entries = append(out.Files, name), out.Bytes+int64(len(sealed)), out.Entries+w.Entries
	out.Whole += w.Whole
	if err := b.cfg.Exchange.Carry(to, w); err != nil {
		return fmt.Errorf("note what the stick carries: %w", err)
	}
	return nil
}

// removeFrom removes older parts that a complete new bundle replaces, the last first, so
// that a stick that is pulled out meanwhile is left with parts that follow each other.
func (b *Bundles) removeFrom(s *Stick, to []crdt.Device, part uint64) error {
	if part == 0 {
		return nil // nothing was written: what is there may be under way
	}
	end := part
	for s.Has(b.name.name(to, end)) {
		end++
	}
	for ; end > part; end-- {
		if err := s.Remove(b.name.name(to, end-1)); err != nil {
			return fmt.Errorf("remove an older part: %w", err)
		}
	}
	return nil
}
