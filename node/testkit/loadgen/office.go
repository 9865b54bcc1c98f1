package loadgen

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/link"
	"github.com/vungxa/vungxa/sync/replica"
	"github.com/vungxa/vungxa/sync/replica/memlog"
)

// segmentEntries keeps a segment of dossiers within the protocol's limit of bytes.
const segmentEntries = 128

// Office is a commune's box, with its log in memory. Only one goroutine may use it at a time.
type Office struct {
	number    int
	scope     crdt.Scope
	log       *memlog.Node
	authority []byte // the province's certificate of the office's key
	root      ed25519.PublicKey
	dossiers  *Dossiers
	now       func() time.Time

	clock crdt.Clock
	last  crdt.Pos    // of the newest save
	hub   crdt.Device // the member that it was last connected to
	stop  func()      // ends the connection; nil without one
}

// newOffice certifies a box as joining does: by an office's key, which the province's key certifies.
func newOffice(province ed25519.PrivateKey, commune string, dossiers *Dossiers, now func() time.Time) (*Office, error) {
	o := &Office{scope: crdt.Scope("c/" + commune), root: identity.Public(province), dossiers: dossiers, now: now}
	key := memlog.Key("office " + commune)
	var err error
	if o.log, err = memlog.New(key, "box "+commune, identity.RoleBox, o.scope); err != nil {
		return nil, err
	}
	o.log.SegmentEntries = segmentEntries
	o.authority, err = identity.IssueAuthority(province, identity.Authority{
		Issuer: "province", Name: o.log.Claims.Issuer, ID: o.log.Claims.ID, Key: identity.Public(key),
		Scopes: o.log.Claims.Scopes, Role: identity.AuthorityOffice,
	})
	if err != nil {
		return nil, err
	}
	if o.log.Directory, err = identity.New(o.root); err != nil {
		return nil, err
	}
	return o, errors.Join(o.log.Directory.Learn(o.authority), o.log.Directory.Learn(o.log.Certificate))
}

// Save creates n dossiers, each in a save of its own. They are sent as soon as the office is connected.
func (o *Office) Save(n int) error {
	for range n {
		var invalid error
		pos, err := o.log.SaveEntry(o.scope, crdt.ClassRecords, func(entry *crdt.Entry) {
			entry.Stamp = o.clock.Next(o.now().UnixMilli())
			invalid = o.dossiers.create(entry, o.dossiers.Values(o.number, int(entry.Seq)))
		})
		if err := errors.Join(invalid, err); err != nil {
			return err
		}
		o.last = pos
	}
	return nil
}

// AwaitReceipt waits until the office holds its member's receipt for all of its saves.
func (o *Office) AwaitReceipt(ctx context.Context) error {
	for o.last.Seq > 0 {
		changed := o.log.Changed()
		receipts, err := o.log.Receipts(o.scope)
		if err != nil {
			return err
		}
		for _, r := range receipts {
			if r.Signer == o.hub && r.Covers(crdt.Dot{Log: o.last.Log, Seq: o.last.Seq}) {
				return nil
			}
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return fmt.Errorf("%s has no receipt for save %d: %w", o.scope, o.last.Seq, ctx.Err())
		}
	}
	return nil
}

// Connect returns when the office has a sync session with a server. If that breaks, the office calls again.
func (o *Office) Connect(ctx context.Context, s *Server) error {
	if o.stop != nil {
		return nil
	}
	server, err := datadir.ReadPublic(s.Dir)
	if err != nil {
		return err
	}
	if err := o.log.Directory.Learn(server.Certificate); err != nil {
		return err
	}
	host, err := link.New(link.Config{
		Key: o.log.Keys.Peer, Allow: o.log.Directory.Allows, Log: slog.New(slog.DiscardHandler),
	})
	if err != nil {
		return err
	}
	o.hub = server.Claims.Device
	r, err := replica.New(replica.Config{
		Root: o.root, Certificate: o.log.Certificate, Directory: o.log.Directory, Scopes: o.log.Claims.Scopes,
		Peers: []replica.Peer{{Device: o.hub, PeerKey: server.Claims.PeerKey, Address: server.Config.Sync}},
		Log:   o.log, Ingest: o.log.Ingest, Sign: o.log.Sign, Checkpoints: o.log, Hear: noContacts{},
		Carrier: replica.Over(host), Now: o.now, Rand: rand.Reader, RetryMax: 2 * time.Second,
	})
	if err != nil {
		return errors.Join(err, host.Close())
	}
	running, cancel := context.WithCancel(context.WithoutCancel(ctx))
	ended := make(chan error, 1)
	go func() { ended <- errors.Join(r.Run(running), host.Close()) }()
	o.stop = func() { cancel(); <-ended }
	for changed := r.Changed(); !r.Peers()[0].Connected; changed = r.Changed() {
		select {
		case <-changed:
		case <-ctx.Done():
			return fmt.Errorf("%s isn't connected (%s): %w", o.scope, r.Peers()[0].Detail, ctx.Err())
		}
	}
	return nil
}

// Disconnect ends the office's connection, if it has one.
func (o *Office) Disconnect() {
	if o.stop != nil {
		o.stop()
		o.stop = nil
	}
}

// noContacts implements replica.Hear for an office that keeps no times of contact.
type noContacts struct{}

func (noContacts) Heard(crdt.Device, int64) {}
