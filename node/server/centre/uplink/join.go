package uplink

import (
	"context"
	"errors"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/peers/checkpointsync"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/sync/identity"
)

var errNoDrives = node.Errorf(node.Conflict,
	"Tỉnh kết nối với trung ương bằng đường truyền, không bằng USB.",
	"a province joins the centre over the network, not by USB drive")

// Do carries out a request of `vungxa join`. The first code creates the uplink's node.
func (u *Uplink) Do(ctx context.Context, r provincejoin.Request) (state provincejoin.JoiningState, err error) {
	if r.Stick != "" {
		return state, errNoDrives
	}
	if _, _, err := provincejoin.ParseLetter(r.Code); err != nil && r.Code != "" {
		return state, err // A mistyped code creates nothing.
	}
	if r.Code != "" || r.Into != "" {
		state, err = u.enter(ctx, r)
	} else {
		state, err = u.status(ctx, r)
	}
	if isRevocation(err) {
		return state, errRevoked
	}
	if state.Offer != "" {
		state.Why = jsontype.Reason(node.Errorf(node.Conflict,
			"Kết nối với %s? Số liệu của cả tỉnh sẽ tự gửi tới đó; "+
				"hồ sơ thì chỉ gửi khi quản trị viên đã xem danh sách.",
			"Join %s? The province's figures will go to it by themselves; "+
				"records only once an administrator has seen the list.", state.Offer))
	}
	return state, level.Centre.Select(err)
}

// isRevocation reports whether joining has failed because the node or its office key is revoked. The centre's refusal
// arrives as text.
func isRevocation(err error) bool {
	return errors.Is(err, checkpointsync.ErrRevoked) || err != nil && node.Reason(err) == invitations.ErrCut.Message
}

// enter passes a code or a confirmation to the node. After a revocation, the code gets a node with a new office key.
func (u *Uplink) enter(ctx context.Context, r provincejoin.Request) (state provincejoin.JoiningState, err error) {
	u.changing.Lock()
	defer u.changing.Unlock()
	defer u.wakeShare.Notify()
	n, err := u.keptNode()
	if err != nil || n == nil && r.Code == "" {
		return provincejoin.JoiningState{Can: true}, err
	}
	if n != nil {
		state, err = n.Joiner().Do(ctx, r)
	}
	if n == nil || r.Code != "" && (isRevocation(err) || err == nil && n.Connection().Revoked) {
		if n, err = u.replace(nil); err != nil {
			return state, err
		}
		state, err = n.Joiner().Do(ctx, r)
	}
	if err != nil {
		return state, err
	}
	shared, _, err := u.shared()
	if shared != nil {
		err = n.Engine().StoreLocal(itemKind, itemReplaces, identity.Public(shared.OfficeKey))
	}
	err = errors.Join(err, n.Engine().StoreLocal(itemKind, itemRecorded, []byte{}))
	if err != nil || u.cfg.Members.CheckServing() != nil { // The loop announces it once this member serves.
		return state, err
	}
	return state, u.announce(ctx, n, state)
}

// status returns how far the province has come.
func (u *Uplink) status(ctx context.Context, r provincejoin.Request) (state provincejoin.JoiningState, err error) {
	n, err := u.acquire()
	if n != nil {
		defer n.release()
		state, err = n.Joiner().Do(ctx, r)
	}
	if state.Can = true; err != nil || state.SinceMS != nil {
		return state, err
	}
	advice, _, err := u.unshared()
	switch {
	case err != nil:
		return state, err
	case advice != nil:
		return provincejoin.JoiningState{Can: true, Why: jsontype.Reason(advice)}, nil
	case n != nil:
		return state, u.rejected(n)
	}
	shared, _, err := u.shared()
	if shared != nil { // This member creates its node as soon as it serves.
		state.Province = places.Country.Name
	}
	return state, err
}

// Joining returns how far the province has come. A rejected province counts as not joined, so that the page offers to
// enter a new code.
func (u *Uplink) Joining() (provincejoin.JoiningState, error) {
	state, err := u.Do(context.Background(), provincejoin.Request{})
	if errors.Is(err, errRevoked) || errors.Is(err, errRefused) {
		return provincejoin.JoiningState{Can: true, Why: jsontype.Reason(err)}, nil
	}
	return state, err
}

// Join calls the centre with the code of its invitation.
func (u *Uplink) Join(ctx context.Context, code string) (provincejoin.JoiningState, error) {
	return u.Do(ctx, provincejoin.Request{Code: code})
}

// JoinByStick refuses, because a province joins only over a connection.
func (u *Uplink) JoinByStick(context.Context, string) (provincejoin.JoiningState, error) {
	return provincejoin.JoiningState{}, errNoDrives
}

// EnterProvince confirms the name of the centre that has answered.
func (u *Uplink) EnterProvince(name string) (provincejoin.JoiningState, error) {
	return u.Do(context.Background(), provincejoin.Request{Into: name})
}

// StopJoining forgets the code that is waiting.
func (u *Uplink) StopJoining() error {
	u.changing.Lock()
	defer u.changing.Unlock()
	n, err := u.keptNode()
	if n == nil {
		return err
	}
	joined, err := hasJoined(n)
	if joined { // An abandoned code must not be announced as accepted.
		err = errors.Join(err, markAnnounced(n))
	}
	return errors.Join(err, n.Joiner().StopJoining())
}

func hasJoined(n Node) (bool, error) {
	state, err := n.Joiner().Joining()
	return state.Province != "", err
}
