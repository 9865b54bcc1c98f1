package checkpointsync

import (
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// kindRevoked is the kind of the local item that holds the time of this machine's own revocation.
const kindRevoked = "revoked"

// ErrRevoked is why a machine that knows of its own revocation lets nobody in.
var ErrRevoked = node.Errorf(node.Forbidden,
	"Tỉnh đã cắt máy này vì được báo mất, nên không ai đăng nhập ở đây được nữa. Dữ liệu trên máy còn nguyên. "+
		"Hãy gọi người quản trị: lệnh vungxa rescue lấy ra những việc chưa gửi.",
	"the province has revoked this machine as lost, so nobody can sign in here any more; its data are intact. "+
		"Call the administrator: the command vungxa rescue takes out the work that wasn't sent")

var errNoNotice = errors.New("no checkpoint that revokes the device can be passed on")

// notice proves a revocation. sync/PROTOCOL.md specifies it.
type notice struct {
	_            struct{} `cbor:",toarray"`
	Certificates [][]byte // of the group that signs checkpoints, after those of the authorities that lead to it
	Chain        []byte   // from the checkpoint that revokes the device to one that the group has signed
}

// Notices tells revoked machines of their revocation, and verifies such a notice about this machine. It implements
// link.Notices.
//
// A revoked machine gets no sync session, so checkpoints don't reach it in the usual way. It doesn't apply the one in
// its notice either, because that would hide the unsent work which somebody may want to rescue.
type Notices struct {
	// Log is told of each notice that is given or taken. It may be replaced before the first use.
	Log *slog.Logger

	follower *Follower

	revoked context.Context
	revoke  context.CancelCauseFunc
	atMS    atomic.Int64 // of this machine's revocation; zero if none is known

	mu   sync.Mutex // guards made, and is held while a notice is made
	made map[noticeKey][]byte
}

type noticeKey struct {
	device     crdt.Device
	groupEpoch uint64
}

// NewNotices reads whether this machine already knows that it is revoked.
func NewNotices(f *Follower) (*Notices, error) {
	n := &Notices{Log: slog.New(slog.DiscardHandler), follower: f, made: map[noticeKey][]byte{}}
	n.revoked, n.revoke = context.WithCancelCause(context.Background())
	n.CheckHeld()
	stored, err := f.Engine.Local(kindRevoked, "own")
	if len(stored) > 0 {
		atMS, _ := strconv.ParseInt(string(stored), 10, 64) // The item counts even without a time.
		n.setRevoked(atMS)
	}
	if node.CodeOf(err) == node.Damaged {
		return n, nil // The next machine that refuses this one sends the notice again.
	}
	return n, err
}

// CheckRevoked returns [ErrRevoked] if a store's machine has accepted its notice. It needs no engine.
func CheckRevoked(s *store.Store) error {
	return s.View(func(tx *store.Tx) error {
		stored, err := tx.Local(kindRevoked, "own")
		if len(stored) > 0 {
			return ErrRevoked
		}
		return err
	})
}

// Revoked returns a context that ends, with the cause [ErrRevoked], when this machine has verified its revocation.
func (n *Notices) Revoked() context.Context { return n.revoked }

// RevokedAtMS returns when this machine was revoked, or zero if it knows of no revocation.
func (n *Notices) RevokedAtMS() int64 { return n.atMS.Load() }

// CheckHeld looks for this machine's revocation among the checkpoints that it holds.
func (n *Notices) CheckHeld() {
	if atMS := n.follower.RevokedAtMS(n.follower.Self.Claims); atMS != 0 {
		n.setRevoked(atMS)
	}
}

func (n *Notices) setRevoked(atMS int64) {
	n.atMS.Store(max(atMS, 1))
	n.revoke(ErrRevoked)
}

// Has reports whether a peer is revoked.
func (n *Notices) Has(peer ed25519.PublicKey) bool {
	_, revoked := n.follower.Self.Directory.RevokedPeer(peer)
	return revoked
}

// For returns the notice for a revoked peer.
func (n *Notices) For(peer ed25519.PublicKey) ([]byte, error) {
	directory := n.follower.Self.Directory
	claims, _ := directory.RevokedPeer(peer)
	i := slices.IndexFunc(claims.Scopes, func(s crdt.Scope) bool { return n.follower.revokedIn(s, claims.Device) })
	if i < 0 {
		return nil, errNoNotice
	}
	n.Log.Warn("a revoked machine has tried to sync, and is told of its revocation", "device", claims.Device)
	scope := claims.Scopes[i]
	group, _ := directory.Group(scope)
	key := noticeKey{claims.Device, group.Epoch}
	n.mu.Lock()
	defer n.mu.Unlock()
	if made, ok := n.made[key]; ok {
		return made, nil
	}
	chain, err := n.shortestChain(scope, claims.Device)
	if err != nil {
		return nil, err
	}
	certificate := directory.GroupCertificate(scope)
	way, err := directory.Way(certificate)
	if err != nil {
		return nil, err
	}
	made, err := wire.Marshal(notice{Certificates: append(way, certificate), Chain: chain})
	if err == nil {
		n.made[key] = made
	}
	return made, err
}

// shortestChain returns a signed chain that begins with a device's revocation. It is kept short because later
// checkpoints show how much the other machines have written since.
func (n *Notices) shortestChain(scope crdt.Scope, device crdt.Device) ([]byte, error) {
	since := n.follower.Engine.Authority(scope).CutSince(device)
	if since == (crdt.Cite{}) {
		return nil, errNoNotice
	}
	revocation, _, err := n.follower.Engine.Checkpoint(scope, since)
	if err != nil {
		return nil, err
	}
	before := reconcile.Named{Hash: reconcile.Hash(revocation.Prev[:16])}
	for room := 1024; room <= identity.MaxChain; room += room / 8 {
		chain, err := n.follower.Chain(scope, before, room)
		if err != nil {
			return nil, err
		}
		if chain != nil {
			return chain.Encode()
		}
	}
	return nil, errNoNotice
}

func revokes(device crdt.Device) func(*crdt.Checkpoint) bool {
	return func(c *crdt.Checkpoint) bool {
		return slices.ContainsFunc(c.Cuts, func(cut crdt.Cut) bool {
			return cut.Subject.Kind == crdt.SubjectDevice && cut.Subject.Device == device
		})
	}
}

// Accept verifies a notice. If the province has signed it and it is about this machine, the machine is revoked from
// now on, also after a restart. Any other notice is an error and revokes nothing.
func (n *Notices) Accept(encoded []byte) error {
	err := n.accept(encoded)
	if err != nil {
		n.Log.Warn("a notice of revocation can't be verified or stored", "error", err)
	} else {
		n.Log.Warn("the province has revoked this machine; nobody can sign in, and vungxa rescue saves unsent work")
	}
	return err
}

func (n *Notices) accept(encoded []byte) error {
	self := n.follower.Self
	var received notice
	if err := wire.Unmarshal(encoded, 2*identity.MaxChain, &received); err != nil {
		return fmt.Errorf("notice of revocation: %w", err)
	}
	for _, certificate := range received.Certificates {
		if self.Directory.CheckFrom(crdt.Device{}, certificate) == nil {
			_ = self.Directory.Learn(certificate) // If one that matters is refused, so is the chain.
		}
	}
	chain, err := identity.DecodeChain(received.Chain)
	if err != nil {
		return fmt.Errorf("notice of revocation: %w", err)
	}
	all, _, err := self.Directory.VerifyChain(chain)
	if err != nil {
		return fmt.Errorf("notice of revocation: %w", err)
	}
	i := slices.IndexFunc(all, revokes(self.Claims.Device))
	if i < 0 || !self.Claims.Covers(all[i].Scope) {
		return errors.New("the notice of revocation is not about this machine")
	}
	return n.Retire(all[i].TimeMS)
}

// Retire treats this machine as revoked from now on, also after a restart.
func (n *Notices) Retire(atMS int64) error {
	n.setRevoked(atMS)
	return n.follower.Engine.StoreLocal(kindRevoked, "own", strconv.AppendInt(nil, atMS, 10))
}

// Err returns [ErrRevoked] once this machine knows of its revocation, and nil before.
func (n *Notices) Err() error { return context.Cause(n.revoked) }
