package uplink

import (
	"context"
	"slices"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/server/members"
)

// Earlier releases ran the uplink on one member only: the one at which the province had joined last, according to the
// audit log. That stays so until all members run a program that knows the shared credentials.

// migrate shares the credentials of that member's node. A node that a later invitation has superseded stays idle.
func (u *Uplink) migrate(ctx context.Context, n *openNode) error {
	sole, err := u.SoleMember()
	if err != nil || sole != u.cfg.Self.Claims.Device.String() {
		n.ready.Store(false)
		return err
	}
	u.updateReady(n)
	return u.publish(ctx, n)
}

// joinedAtCache saves reading the whole audit log for each question.
type joinedAtCache struct {
	sync.Mutex
	memo.Cache[uint64, string]
}

// SoleMember returns the device of the only member that has an uplink. It is empty once the members share the
// credentials, and if the province has never joined.
func (u *Uplink) SoleMember() (device string, err error) {
	if u == nil {
		return "", nil
	}
	if shared, _, err := u.shared(); err != nil || shared != nil {
		return "", err
	}
	u.joinedAt.Lock()
	defer u.joinedAt.Unlock()
	return u.joinedAt.Get(u.cfg.Unfiltered.Revision(audit.Collection), u.readJoinedAt)
}

func (u *Uplink) readJoinedAt() (device string, err error) {
	newestFirst, err := u.cfg.AuditLog.List()
	if err != nil {
		return "", err
	}
	for _, e := range newestFirst {
		// An office's machine can write any event, but only in its own scope.
		byProvince := e.Scope == u.cfg.Self.Config.Scopes[0]
		if byProvince && e.Kind == audit.Join && e.About == places.Country.Name && e.Device != "" {
			return e.Device, nil
		}
	}
	return "", nil
}

// unshared returns advice if the province has joined, but its only uplink isn't on this member. lost reports that no
// other member runs it either.
func (u *Uplink) unshared() (advice *node.Error, lost bool, err error) {
	sole, err := u.SoleMember()
	if err != nil || sole == "" {
		return nil, false, err
	}
	device, err := crdt.ParseDevice(sole)
	if err != nil {
		return nil, false, err
	}
	if present, err := u.present(); err != nil || present && device == u.cfg.Self.Claims.Device {
		return nil, false, err
	}
	reports := u.cfg.Members.Reports()
	isMember := slices.ContainsFunc(u.cfg.Members.Others(), func(p members.Peer) bool { return p.Device == device })
	if isMember && (reports == nil || reports[sole] != nil && reports[sole].Envoy) {
		return errOnlyAt(u.cfg.DeviceName(device)), false, nil
	}
	return errLostWith(u.cfg.DeviceName(device)), true, nil
}
