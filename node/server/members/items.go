package members

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/hub"
	"github.com/vungxa/vungxa/sync/identity"
)

// A shared item is a local item that all members hold alike. The part that owns a kind declares it as a part.Item.

const (
	kindCertificate = "certificate"
	kindMembers     = "members"
	nameRoster      = "roster"
)

// releasedKinds are the kinds that a released program may have written, in the order of its snapshots. Every server
// knows them, even if none of its parts owns one, because a member stops at a kind that it doesn't know. Certificates
// come first, since later items are signed by the devices that they certify. A new kind isn't added here: it follows
// these, in the order of the parts.
var releasedKinds = []string{
	kindCertificate, ledger.KindGroup, kindMembers, "decided", "watch", "expected",
	"invitation", "submit", "token", "release",
}

// Share writes a local item on every member. When it returns, the item is durable, and the engine's Local reads it.
// Some part must declare the kind.
func (c *Cluster) Share(ctx context.Context, kind, name string, value []byte) error {
	if !c.Clustered() {
		return c.cfg.Unfiltered.StoreLocal(kind, name, value)
	}
	raft := c.cfg.Raft()
	if raft == nil {
		return ErrNotRunning
	}
	return Explain(raft.Share(ctx, hub.Item{Kind: kind, Name: name, Value: value}))
}

// Swap is like [Cluster.Share], but fails if another member has changed the item, so that it is no longer old.
func (c *Cluster) Swap(ctx context.Context, kind, name string, old, value []byte) error {
	if raft := c.cfg.Raft(); raft != nil && c.Clustered() {
		return Explain(raft.Swap(ctx, hub.Item{Kind: kind, Name: name, Value: value}, old))
	}
	return c.Share(ctx, kind, name, value)
}

// SharingEngine is an engine whose local items and certificates are written on every member.
type SharingEngine struct {
	*engine.Engine
	cluster *Cluster
}

// SharingEngine returns the node's engine as a [SharingEngine].
func (c *Cluster) SharingEngine() SharingEngine { return SharingEngine{c.cfg.Unfiltered, c} }

// StoreLocal calls [Cluster.Share].
func (s SharingEngine) StoreLocal(kind, name string, value []byte) error {
	return s.cluster.Share(context.Background(), kind, name, value)
}

// StoreCertificate makes a device known to every member, before Raft brings them its entries.
func (s SharingEngine) StoreCertificate(cert []byte) error {
	if s.cluster.Clustered() {
		if held, err := s.Local(kindCertificate, certificateName(cert)); err != nil || held != nil {
			return err
		}
	}
	return s.StoreLocal(kindCertificate, certificateName(cert), cert)
}

// Trust verifies a certificate and keeps it for good, on every member.
func (c *Cluster) Trust(cert []byte) error {
	if err := c.self.Directory.CheckTakeover(cert); err != nil {
		return err
	}
	if err := c.self.Directory.Learn(cert); err != nil {
		return err
	}
	return c.SharingEngine().StoreCertificate(cert)
}

// GroupChanged receives when Raft has brought a group certificate. Only one loop may wait on it.
func (c *Cluster) GroupChanged() <-chan struct{} { return c.groupChanged }

func certificateName(cert []byte) string {
	sum := sha256.Sum256(cert)
	return hex.EncodeToString(sum[:])
}

// applyCertificate stores a certificate, unless it is one that would stop the next start.
func (c *Cluster) applyCertificate(item hub.Item, _ func() error) error {
	cert := item.Value
	err := c.self.Directory.Learn(cert)
	switch {
	case err != nil && !errors.Is(err, identity.ErrAuthority) && !errors.Is(err, identity.ErrCut):
		c.cfg.Log.Warn("another member has accepted a certificate that isn't trusted here", "error", err)
		return nil
	case identity.IsGroup(cert):
		defer c.groupChanged.Notify()
		return c.cfg.Unfiltered.StoreGroup(cert)
	}
	return c.cfg.Unfiltered.StoreCertificate(cert)
}

// itemStore implements hub.Items. Raft calls it while the node is still being opened.
type itemStore struct {
	*Cluster
	declared []part.Item
}

func (c *Cluster) newItemStore(declared []part.Item) itemStore {
	kinds := slices.Clone(releasedKinds)
	for _, item := range declared {
		if !slices.Contains(kinds, item.Kind) {
			kinds = append(kinds, item.Kind)
		}
	}
	c.kinds = kinds
	return itemStore{Cluster: c, declared: declared}
}

func (s itemStore) Item(kind, name string) ([]byte, error) { return s.cfg.Unfiltered.Local(kind, name) }

func (s itemStore) Knows(kind string) bool { return slices.Contains(s.kinds, kind) }

// PutItem lets the kind's owner apply and store an item. After a crash in between, Raft repeats both.
func (s itemStore) PutItem(item hub.Item) error {
	keep := func() error { return s.cfg.Unfiltered.StoreLocal(item.Kind, item.Name, item.Value) }
	for _, owner := range s.declared {
		if owner.Kind == item.Kind && owner.Apply != nil {
			return markReadOnly(owner.Apply(item, keep))
		}
	}
	return markReadOnly(keep())
}

// Items yields the items of a snapshot. It yields none if there has never been a second member, so that such a snapshot
// stays readable for programs from before clustering.
func (s itemStore) Items(yield func(hub.Item) error) error {
	roster, err := s.Item(kindMembers, nameRoster)
	if err != nil || roster == nil {
		return markHole(err)
	}
	all := s.certificatesInFiles()
	for _, kind := range s.kinds {
		err := s.cfg.Store.View(func(tx *store.Tx) error {
			return tx.Locals(kind, func(name string, value []byte) error {
				all = append(all, hub.Item{Kind: kind, Name: name, Value: bytes.Clone(value)})
				return nil
			})
		})
		if err != nil {
			return markHole(err)
		}
	}
	for _, item := range all {
		if len(item.Value) > hub.MaxItem {
			return fmt.Errorf("%w: the item %s/%s is too large to be shared", hub.ErrHole, item.Kind, item.Name)
		}
		if err := yield(item); err != nil {
			return err
		}
	}
	return nil
}

// certificatesInFiles returns the certificates that may be missing from the store. Authorities come first, before what
// they have signed. Servers follow, because the logs of former members remain.
func (s itemStore) certificatesInFiles() (items []hub.Item) {
	directory := s.self.Directory
	certs := slices.Clone(directory.Authorities())
	for _, claims := range directory.All() {
		if cert, ok := directory.Certificate(claims.Device); ok && claims.Role == identity.RoleHub {
			certs = append(certs, cert)
		}
	}
	for _, cert := range certs {
		items = append(items, hub.Item{Kind: kindCertificate, Name: certificateName(cert), Value: cert})
	}
	return items
}
