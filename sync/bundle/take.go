package bundle

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/reconcile"
	"github.com/vungxa/vungxa/sync/replica"
)

// Limits on the parts that are kept until an earlier part arrives.
const (
	maxWaiting      = 64
	maxWaitingBytes = 128 << 20
)

// Imported is the result of importing from a drive.
type Imported struct {
	Files             []File
	Entries, Receipts int
	// Answers holds the reply that is owed to each sender whose bundles were imported.
	Answers map[crdt.Device]reconcile.Answer
}

// Import imports all bundles for this device, from the drive and from the kept parts, and changes nothing on the drive.
// It may be repeated. An error means that this node failed; what was imported before it is durable.
func (b *Bundles) Import(ctx context.Context, s *Stick) (Imported, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.imports(ctx, s)
}

// source is a bundle file to import, with the directory that holds it: the USB drive, or the one for waiting parts.
type source struct {
	*File
	on *Stick
}

func (b *Bundles) imports(ctx context.Context, s *Stick) (out Imported, err error) {
	if b.cfg.Key == nil {
		return out, fmt.Errorf("import: own certificate: %w", ErrNoKey)
	}
	out.Answers = map[crdt.Device]reconcile.Answer{}
	if out.Files, err = b.inspect(s); err != nil {
		return out, err
	}
	kept, err := b.openWaiting()
	if err != nil {
		return out, err
	}
	var waiting []File
	if kept != nil {
		defer func() { err = errors.Join(err, kept.Close()) }()
		if waiting, err = b.inspect(kept); err != nil {
			return out, err
		}
	}
	var all []source
	for i := range waiting {
		all = append(all, source{&waiting[i], kept})
	}
	for i := range out.Files {
		all = append(all, source{&out.Files[i], s})
	}
	if err := b.takeAll(ctx, all, &out); err != nil {
		return out, err
	}
	return out, b.keepWaiting(s, kept, &out, waiting)
}

// takeAll imports files in the order in which they were written. It retries waiting parts while it makes progress.
func (b *Bundles) takeAll(ctx context.Context, all []source, out *Imported) error {
	all = slices.DeleteFunc(all, func(f source) bool { return f.State != Ready })
	slices.SortStableFunc(all, func(a, b source) int {
		return cmp.Or(bytes.Compare(a.By[:], b.By[:]), cmp.Compare(a.Counter, b.Counter), cmp.Compare(a.Part, b.Part))
	})
	for again := true; again; {
		again = false
		for _, f := range all {
			if f.State != Ready && f.State != Waiting {
				continue
			}
			took, err := b.take(ctx, f)
			if err != nil {
				return err
			}
			out.Entries, out.Receipts = out.Entries+took.Entries, out.Receipts+took.Receipts
			again = again || took.Entries+took.Receipts+took.Pieces > 0
		}
		again = again && slices.ContainsFunc(all, func(f source) bool { return f.State == Waiting })
	}
	for _, f := range all {
		if f.State != Refused {
			out.Answers[f.By] = out.Answers[f.By].Join(f.Took.Answer)
		}
	}
	return nil
}

func (b *Bundles) take(ctx context.Context, f source) (replica.Took, error) {
	c := b.look(f.on, f.File) // read and verify it again, in case it has changed
	if c == nil {
		return replica.Took{}, nil
	}
	took, err := b.cfg.Exchange.Take(ctx, replica.Carrying{By: c.By, Certificate: c.Certificate, Counter: c.Counter, Readers: f.Readers, Scopes: c.Scopes, Messages: c.Messages})
	var refusal *reconcile.Refusal
	switch {
	case errors.As(err, &refusal) && refusal.Code != reconcile.Unavailable:
		f.State, f.Refusal = Refused, refusal
	case err != nil:
		return took, fmt.Errorf("take a bundle of device %s in: %w", c.By, err)
	case took.Answer.Lacking():
		f.State = Waiting
	default:
		f.State = Taken
	}
	f.Took.Entries, f.Took.Receipts, f.Took.Answer = f.Took.Entries+took.Entries, f.Took.Receipts+took.Receipts, took.Answer
	return took, nil
}

func (b *Bundles) openWaiting() (*Stick, error) {
	if b.cfg.Waiting == "" {
		return nil, nil
	}
	if err := os.MkdirAll(b.cfg.Waiting, 0o700); err != nil {
		return nil, fmt.Errorf("make the directory for parts that wait: %w", err)
	}
	return OpenStick(b.cfg.Waiting)
}

// keepWaiting stores the parts that depend on something missing, and removes those that no longer do. A kept part that
// can't be read stays and is reported, and is rewritten when a drive brings it again.
func (b *Bundles) keepWaiting(s, kept *Stick, out *Imported, waiting []File) error {
	if kept == nil {
		return nil
	}
	n, size := 0, int64(0)
	brought, stuck := len(out.Files), map[string]bool{}
	for _, f := range waiting {
		if f.State == Unread {
			f.State, stuck[f.Name] = Stuck, true
			out.Files = append(out.Files, f)
		} else if f.State != Waiting {
			if err := kept.Remove(f.Name); err != nil {
				return err
			}
			continue
		}
		n, size = n+1, size+f.Size
	}
	for i := range brought {
		f := &out.Files[i]
		if f.State != Waiting {
			continue
		}
		raw, err := s.Read(f.Name)
		if err != nil {
			f.State = Unread
			continue
		}
		hash := sha256.Sum256(raw)
		name := nameOf(hash[:])
		if kept.Has(name) && !stuck[name] {
			continue
		}
		if n++; n > maxWaiting || size+f.Size > maxWaitingBytes {
			f.State = NoRoom
			continue
		}
		size += f.Size
		if err := kept.Write(name, raw); err != nil {
			return fmt.Errorf("keep a part for later: %w", err)
		}
	}
	return nil
}
