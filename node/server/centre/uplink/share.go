package uplink

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/node/server/members"
	"github.com/vungxa/vungxa/sync/identity"
)

// The shared item with the credentials from which every member creates its node. Backups and their journal have it.
const sharedKind, sharedName = "uplink", "credentials"

// shared returns the shared credentials and their encoding, or nil if there are none.
func (u *Uplink) shared() (*provincejoin.Credentials, []byte, error) {
	encoded, err := u.cfg.Unfiltered.Local(sharedKind, sharedName)
	if err != nil || len(encoded) == 0 {
		return nil, nil, err
	}
	credentials := &provincejoin.Credentials{}
	if err := json.Unmarshal(encoded, credentials); err != nil {
		return nil, nil, fmt.Errorf("read the uplink's credentials: %w", err)
	}
	return credentials, encoded, nil
}

func (u *Uplink) shareLoop() loop.Loop {
	return loop.Loop{
		Name: "uplink.share", Run: u.reconcile, Every: members.PollInterval, Backoff: loop.Backoff{Max: time.Minute},
		Wake: u.wakeShare, Changed: []func() <-chan struct{}{u.onceOpen(Node.Changed)},
	}
}

// reconcile brings this member's node and the shared credentials into agreement. A code that the centre has just
// accepted here decides, and otherwise the credentials do.
func (u *Uplink) reconcile(ctx context.Context) error {
	if u.cfg.Members.CheckServing() != nil {
		return nil
	}
	u.changing.Lock()
	defer u.changing.Unlock()
	n, err := u.keptNode()
	if err != nil {
		return err
	}
	var state provincejoin.JoiningState
	if n != nil {
		if state, err = n.Joiner().Joining(); err != nil {
			return err
		}
		if err := u.announce(ctx, n, state); err != nil {
			return err
		}
	}
	shared, encoded, err := u.shared()
	switch {
	case err != nil, shared == nil && state.Province == "":
		return err
	case shared == nil:
		return u.migrate(ctx, n)
	case n != nil && shared.OfficeKey.Equal(n.OfficeKey()):
	default:
		if state.SinceMS != nil { // Its code waits or was refused. It stays until the province joins at another member.
			n.ready.Store(false)
			replaces, err := n.Engine().Local(itemKind, itemReplaces)
			if err != nil || bytes.Equal(replaces, identity.Public(shared.OfficeKey)) {
				return err
			}
			state.SinceMS = nil
		}
		if n, err = u.replace(shared.OfficeKey); err != nil {
			return err
		}
	}
	u.updateReady(n)
	connection := n.Connection()
	switch {
	case connection.CaughtUp && u.sender() == nil:
		return u.refresh(ctx, n)
	case connection.Connected, state.SinceMS != nil, bytes.Equal(n.adopted, encoded):
		return nil
	}
	if err := markAnnounced(n); err != nil { // No code has been entered here.
		return err
	}
	if err := n.Joiner().Adopt(shared); err != nil {
		return err
	}
	n.adopted = encoded
	return nil
}

// announce tells the other members of a code that the centre has accepted, once.
func (u *Uplink) announce(ctx context.Context, n Node, state provincejoin.JoiningState) error {
	announced, err := n.Engine().Local(itemKind, itemRecorded)
	if err != nil || len(announced) > 0 || state.Province == "" || state.SinceMS != nil {
		return err
	}
	if err := u.publish(ctx, n); err != nil {
		return err
	}
	joined := audit.Act{Kind: audit.Join, About: places.Country.Name, Device: u.cfg.Self.Claims.Device.String()}
	if err := u.cfg.AuditLog.Note(ctx, joined); err != nil {
		return err
	}
	return markAnnounced(n)
}

func markAnnounced(n Node) error { return n.Engine().StoreLocal(itemKind, itemRecorded, []byte{1}) }

// publish shares a node's credentials. It does nothing while a member might stop at the item; migrate then repeats it.
func (u *Uplink) publish(ctx context.Context, n Node) error {
	if u.cfg.Members.CheckKnown(sharedKind) != nil {
		return nil
	}
	encoded, err := encodeCredentials(n)
	if encoded == nil {
		return err
	}
	return u.cfg.Members.Share(ctx, sharedKind, sharedName, encoded)
}

// refresh keeps the centre's members and addresses in the credentials up to date, for the nodes that are created later.
// It never overwrites a new key that another member has shared meanwhile.
func (u *Uplink) refresh(ctx context.Context, n Node) error {
	shared, before, err := u.shared()
	if err != nil || !shared.OfficeKey.Equal(n.OfficeKey()) {
		return err
	}
	encoded, err := encodeCredentials(n)
	if encoded == nil || bytes.Equal(encoded, before) {
		return err
	}
	return u.cfg.Members.Swap(ctx, sharedKind, sharedName, before, encoded)
}

func encodeCredentials(n Node) ([]byte, error) {
	credentials, err := n.Joiner().Credentials()
	if credentials == nil {
		return nil, err
	}
	return json.Marshal(credentials)
}
