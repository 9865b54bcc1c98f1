package bundle

import (
	"bytes"
	"cmp"
	"context"
	"crypto/ecdh"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/order"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/replica"
)

// Exchange writes and takes half sessions; a *replica.Replica does.
type Exchange interface {
	// Write writes down what readers lack, and remembers nothing of it.
	Write(context.Context, replica.Order) (*replica.Written, error)
	// Carry remembers what was written: it is durable on what carries it.
	Carry(to []crdt.Device, w *replica.Written) error
	// Carried is how many entries are on their way to a device, not known to be there.
	Carried(to crdt.Device) (uint64, error)
	// Take takes in what a device wrote; it is durable when this returns. A
	// *reconcile.Refusal says why it isn't taken; any other error is this node's own.
	Take(context.Context, replica.Carrying) (replica.Took, error)
}

// Config is what Bundles needs.
type Config struct {
	Certificate []byte
	Key         *ecdh.PrivateKey    // opens bundles; nil: the certificate names none
	Sign        func([]byte) []byte // with the seal key
	Directory   *identity.Directory
	Exchange    Exchange
	Waiting     string // a directory for parts that rest on what hasn't come; "": none
}

// Bundles is what a node does with sticks, one at a time.
type Bundles struct {
	cfg  Config
	own  crdt.Device
	name namer

	mu sync.Mutex // held while a stick is worked on
}

// ErrNoKey says that a certificate was issued before there were bundles.
var ErrNoKey = errors.New("the certificate names no key for bundles")

// New makes the bundles of a node.
func New(cfg Config) (*Bundles, error) {
	own, err := cfg.Directory.Verify(cfg.Certificate)
	if err != nil {
		return nil, fmt.Errorf("bundles: own certificate: %w", err)
	}
	return &Bundles{cfg: cfg, own: own.Device, name: newNamer(cfg.Sign([]byte("vungxa bundle names 1")))}, nil
}

// Both is the result of one press of the button: what the stick brought, and what was
// written on it for each reader.
type Both struct {
	Imported
	Exported map[crdt.Device]Exported
	Failed   map[crdt.Device]error // why nothing was written for a reader
}

// Swap takes in what is for this device. Then it writes one bundle for each device that
// sent something, with the answer, and for each device of to, with what it lacks. It stops at
// the first failure of this node; a full or write-protected stick is reported for each
// reader. With after, it writes what didn't fit on the last stick.
func (b *Bundles) Swap(ctx context.Context, s *Stick, to []crdt.Device, after bool) (out Both, err error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	out.Exported, out.Failed = map[crdt.Device]Exported{}, map[crdt.Device]error{}
	if out.Imported, err = b.imports(ctx, s); err != nil {
		return out, err
	}
	for d := range out.Answers {
		if !slices.Contains(to, d) {
			to = append(to, d)
		}
	}
	order.Sort(to, func(a, b crdt.Device) int { return bytes.Compare(a[:], b[:]) })
	for _, d := range slices.Compact(to) {
		if err := ctx.Err(); err != nil {
			return out, err
		}
		answer, reply := out.Answers[d]
		done, err := b.export(ctx, s, Order{To: []crdt.Device{d}, After: after, Reply: reply, Answer: answer})
		out.Exported[d] = done
		if err != nil {
			out.Failed[d] = err
		}
	}
	if after {
		return out, nil
	}
	return out, b.removeArrived(s, &out)
}

// removeArrived removes bundles of this device that are known to have arrived, the last
// part first, as removeFrom does. A bundle without entries never counts as carried, so it
// is kept unless something was just written for its readers and there was nothing to say
// in it.
func (b *Bundles) removeArrived(s *Stick, out *Both) error {
	var ours []*File
	for i := range out.Files {
		if out.Files[i].State == Ours {
			ours = append(ours, &out.Files[i])
		}
	}
	order.Sort(ours, func(a, b *File) int { return cmp.Compare(b.Part, a.Part) })
	for _, f := range ours {
		arrived, err := b.arrived(f, out)
		if err != nil {
			return err
		}
		if !arrived {
			continue
		}
		if err := s.Remove(f.Name); err == nil { // a stick may be for reading only
			f.State = Arrived
		}
	}
	return nil
}

func (b *Bundles) arrived(f *File, out *Both) (bool, error) {
	for _, d := range f.To {
		e, asked := out.Exported[d]
		if !asked || out.Failed[d] != nil || e.More || slices.Contains(e.Files, strings.ToUpper(f.Name)) {
			return false, nil
		}
		if under, err := b.cfg.Exchange.Carried(d); err != nil || under > 0 {
			return false, err
		}
	}
	return true, nil
}
