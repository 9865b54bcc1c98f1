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
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
	"github.com/vungxa/vungxa/sync/replica"
)

// Order is a request to export a bundle.
type Order struct {
	To []crdt.Device // the recipients; only scopes that they all share are exported
	// After continues from what is already in transit, to export what didn't fit on the previous drive.
	After  bool
	Reply  bool             // this is a reply, so write it even without entries
	Part   int              // largest part in bytes; 0 means MaxFile
	Heads  bool             // also state this node's heads
	Answer reconcile.Answer // the reply to the single recipient's bundle
}

// Exported is the result of an export.
type Exported struct {
	Files   []string
	Bytes   int64
	Entries uint64 // entries that the recipients aren't known to have
	Whole   int    // attachments that were written to their end
	More    bool   // not everything fitted
	// Withheld has the reasons for which entries were left out although there was room, each once.
	Withheld []reconcile.Text
}

// Export writes what the recipients lack, in parts, as far as there is room. The files in the result are durable, even
// if there is also an error.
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
		part++ // keep the parts that are already there
	}
	order := replica.Order{To: o.To, After: o.After, Heads: o.Heads, Answer: o.Answer}
	for {
		order.Room = b.room(s, o, len(keys))
		w, err := b.cfg.Exchange.Write(ctx, order)
		if err != nil {
			return out, fmt.Errorf("write a bundle: %w", err)
		}
		out.noteWithheld(w.Held)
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

// WhyNextTrip is the reason for leaving a long segment out. The reader may well take one, and not have said so yet.
var WhyNextTrip = reconcile.Text{
	VI: "Một số lần lưu phải chờ chuyến sau. Hãy cập nhật máy nhận nếu cần, cho máy đó đọc và ghi USB này, rồi mang " +
		"USB về đây ghi lại.",
	EN: "Some saves need another trip. Update the receiver if necessary, let it read and write this drive, and then " +
		"write the drive here again.",
}

func (e *Exported) noteWithheld(held map[crdt.LogID]reconcile.Held) {
	for _, log := range slices.SortedFunc(maps.Keys(held), crdt.LogID.Compare) {
		h := held[log]
		if h.Code == reconcile.TooLong {
			h.Reason = WhyNextTrip
		}
		if h.Withheld() && !slices.Contains(e.Withheld, h.Reason) {
			e.Withheld = append(e.Withheld, h.Reason)
		}
	}
}

// ended reports whether an export that continues a previous drive (After) can be skipped, because w has nothing new.
func (o *Order) ended(w *replica.Written) bool {
	return o.After && !o.Reply && !w.Unfinished && w.Entries == 0
}

// repeats reports whether part w is full yet got no further than the last one, so that the export must stop.
func repeats(order replica.Order, w *replica.Written) bool {
	return order.From != nil && w.Full && maps.Equal(w.Sent, order.From) && slices.Equal(w.Enclosed, order.Enclosed)
}

// room returns how many bytes of messages a part may have.
func (b *Bundles) room(s *Stick, o Order, readers int) int {
	most := int64(MaxFile)
	if o.Part > 0 {
		most = min(most, int64(o.Part))
	}
	most = min(most, s.Free()-answerRoom)
	// A body has a limit of its own, however few readers there are, and Seal refuses a larger one.
	const inBody = maxBody - bodyFrame - identity.MaxScopes*(crdt.MaxScope+reconcile.MessageFrame)
	return max(0, min(int(most)-Overhead(readers)-identity.MaxScopes, inBody)-len(b.cfg.Certificate))
}

// readers sorts and deduplicates the recipients in o.To, and returns the public keys to encrypt the bundle to.
func (b *Bundles) readers(o *Order) (keys []*ecdh.PublicKey, err error) {
	o.To = slices.SortedFunc(slices.Values(o.To), func(a, b crdt.Device) int { return bytes.Compare(a[:], b[:]) })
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
		return fmt.Errorf("note what the USB drive carries: %w", err)
	}
	return nil
}

// removeFrom removes the files for recipients to from number part on, left over from an older, longer bundle. It
// removes the last first, so that the parts stay consecutive if the drive is pulled out.
func (b *Bundles) removeFrom(s *Stick, to []crdt.Device, part uint64) error {
	if part == 0 {
		return nil // nothing was written, and the old parts may still be in transit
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
