// Package checkpointsync is how every node follows its province's checkpoints.
//
// A checkpoint is the province's signed statement of how far it holds each log of a scope, and of which devices it has
// revoked. Package server/province makes them. They reach a node in a sync session, on a USB drive or, between the
// members of a province, through Raft. A [Follower] stores them, answers whether a device is revoked, and
// disconnects devices that are. [Notices] is how a revoked device itself learns of it.
package checkpointsync

import (
	"context"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/savetime"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// disconnectDelay is how long a device that has just been revoked stays connected, so that it learns why.
const disconnectDelay = time.Second

// RevokedReason explains why there is no connection to a revoked machine.
var RevokedReason = node.Text{
	VI: "Tỉnh đã cắt máy này, nên không máy nào nhận nó nữa.",
	EN: "The province has revoked this machine, so nobody takes anything from it.",
}

// Follower obeys the checkpoints of a node's scopes. It implements replica.Checkpoints.
type Follower struct {
	Self   *datadir.Self
	Engine *engine.Engine
	// Disconnect ends all connections to a revoked device. It is called in a goroutine of its own.
	Disconnect func(identity.Claims)
	// Closing is closed when the node stops. It cancels disconnections that are still waiting.
	Closing <-chan struct{}
}

// IsRevoked reports whether the checkpoints that this node holds revoke a device.
func (f *Follower) IsRevoked(device crdt.Device) bool {
	return slices.ContainsFunc(f.Self.Config.Scopes, func(scope crdt.Scope) bool { return f.revokedIn(scope, device) })
}

func (f *Follower) revokedIn(scope crdt.Scope, device crdt.Device) bool {
	_, revoked := f.Engine.Authority(scope).Cut(crdt.LogID{Device: device, Scope: scope})
	return revoked
}

// RevokedAtMS returns when a device was revoked in one of its own scopes, or zero if this node knows of no revocation.
func (f *Follower) RevokedAtMS(c identity.Claims) int64 {
	for _, scope := range c.Scopes {
		if f.revokedIn(scope, c.Device) {
			return max(f.Engine.Authority(scope).CutAtMS(c.Device), 1)
		}
	}
	return 0
}

// IsNamed reports whether a checkpoint that this node holds names a log of a device.
func (f *Follower) IsNamed(device crdt.Device) bool {
	return slices.ContainsFunc(f.Self.Config.Scopes, func(scope crdt.Scope) bool {
		return f.Engine.Authority(scope).Names(device)
	})
}

// Believe stores checkpoints whose signatures have been verified, and disconnects the devices that they revoke.
func (f *Follower) Believe(_ context.Context, verified reconcile.Believe) error {
	if err := f.Engine.Believe(verified); err != nil {
		return err
	}
	for _, checkpoint := range verified.Checkpoints {
		for _, cut := range checkpoint.Cuts {
			if claims, known := f.Self.Directory.ByDevice(cut.Subject.Device); known {
				go f.disconnectSoon(claims)
			}
		}
	}
	return nil
}

func (f *Follower) disconnectSoon(c identity.Claims) {
	select {
	case <-time.After(disconnectDelay):
		f.Disconnect(c)
	case <-f.Closing:
	}
}

// Newest identifies the newest checkpoint that this node holds of a scope.
func (f *Follower) Newest(scope crdt.Scope) (reconcile.Checkpoint, error) {
	return f.Engine.Newest(scope)
}

// Chain returns the checkpoints that follow the given one, in at most maxBytes, or nil if there are none.
func (f *Follower) Chain(scope crdt.Scope, after reconcile.Named, maxBytes int) (*identity.Chain, error) {
	group, known := f.Self.Directory.Group(scope)
	if !known {
		return nil, nil
	}
	return f.Engine.Chain(&group, scope, after, maxBytes)
}

// StoreGroup stores the verified certificate of the group that signs checkpoints.
func (f *Follower) StoreGroup(cert []byte) error { return f.Engine.StoreGroup(cert) }

// RevocationEvent finds who revoked a device, when and why, which a checkpoint doesn't say. It returns the zero Act if
// the events of the audit log don't include that one.
func RevocationEvent(events []audit.Act, device crdt.Device) audit.Act {
	for _, event := range events {
		if event.Kind == audit.Cut && event.Device == device.String() {
			return event
		}
	}
	return audit.Act{}
}

// RevocationTime returns when a device was revoked, given the time of the checkpoint and the audit event. Checkpoints
// stay in the future after a server's clock has leapt, and the event then has the right time.
func RevocationTime(signedMS int64, event audit.Act) int64 {
	if event.AtMS != 0 && signedMS > savetime.Horizon(event.AtMS) {
		return event.AtMS
	}
	return signedMS
}
