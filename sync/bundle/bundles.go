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
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/replica"
)

// Exchange produces and consumes the one-way sync sessions that bundles contain. A *replica.Replica implements it.
type Exchange interface {
	// Write returns the messages with what the recipients lack, without recording that they were sent.
	Write(context.Context, replica.Order) (*replica.Written, error)
	// Carry records that w is durably on a drive, in transit to the recipients.
	Carry(to []crdt.Device, w *replica.Written) error
	// Carried returns how many entries are in transit to a device and not yet confirmed.
	Carried(to crdt.Device) (uint64, error)
	// Take imports what a device wrote, which is durable when it returns. A *reconcile.Refusal means that the bundle
	// was refused; any other error is a failure of this node.
	Take(context.Context, replica.Carrying) (replica.Took, error)
}

// Config holds the device's certificate, its keys and the replica with which Bundles reads and writes USB drives.
type Config struct {
	Certificate []byte
	Key         *ecdh.PrivateKey    // decrypts bundles; nil if the certificate has no such key
	Sign        func([]byte) []byte // with the seal key
	Directory   *identity.Directory
	Exchange    Exchange
	Waiting     string // directory for parts that depend on missing ones; empty to keep none
}

// Bundles runs a node's imports from and exports to USB drives, one at a time.
type Bundles struct {
	cfg  Config
	own  crdt.Device
	name namer

	mu sync.Mutex // held while a drive is in use
}

// ErrNoKey means that a certificate predates bundles, and has no key to encrypt them to.
var ErrNoKey = errors.New("the certificate names no key for bundles")

// New returns a node's Bundles, after verifying its certificate.
func New(cfg Config) (*Bundles, error) {
	own, err := cfg.Directory.Verify(cfg.Certificate)
	if err != nil {
		return nil, fmt.Errorf("bundles: own certificate: %w", err)
	}
	return &Bundles{cfg: cfg, own: own.Device, name: newNamer(cfg.Sign([]byte("vungxa bundle names 1")))}, nil
}

// Both is the result of Swap: what was imported from the drive, and what was exported for each recipient.
type Both struct {
	Imported
	Exported map[crdt.Device]Exported
	Failed   map[crdt.Device]error // why the export for a recipient failed
}

// Swap imports the drive's bundles for this device. It then exports a reply to each sender, and a bundle for each
// device in to. It stops at the first failure of this node; a full or write-protected drive is reported per recipient.
// With after, it exports only what didn't fit on the previous drive.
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
	slices.SortFunc(to, func(a, b crdt.Device) int { return bytes.Compare(a[:], b[:]) })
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

// removeArrived removes this device's bundles that are known to have arrived, last part first like removeFrom. A bundle
// without entries never counts as in transit, so it is removed only if an export for its recipients has just succeeded
// without rewriting it.
func (b *Bundles) removeArrived(s *Stick, out *Both) error {
	var ours []*File
	for i := range out.Files {
		if out.Files[i].State == Ours {
			ours = append(ours, &out.Files[i])
		}
	}
	slices.SortFunc(ours, func(a, b *File) int { return cmp.Compare(b.Part, a.Part) })
	for _, f := range ours {
		arrived, err := b.arrived(f, out)
		if err != nil {
			return err
		}
		if !arrived {
			continue
		}
		if err := s.Remove(f.Name); err == nil { // the drive may be read-only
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
