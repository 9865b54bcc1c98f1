package uplink

import (
	"context"
	"errors"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/internal/base/level"
	"github.com/vungxa/vungxa/node/internal/feature/payload"
	"github.com/vungxa/vungxa/node/internal/joining/provincejoin"
	"github.com/vungxa/vungxa/node/internal/peers/checkpoints"
	"github.com/vungxa/vungxa/node/province"
)

var errNoDrives = node.Errorf(node.Conflict,
	"Tỉnh kết nối với trung ương bằng đường truyền, không bằng USB.",
	"a province joins the centre over the network, not by USB drive")

// Do carries out a request of `vungxa join`. The first code creates the uplink's node.
func (u *Uplink) Do(ctx context.Context, r provincejoin.Request) (state payload.JoiningState, err error) {
	if r.Stick != "" {
		return state, errNoDrives
	}
	if _, _, err := provincejoin.ParseLetter(r.Code); err != nil && r.Code != "" {
		return state, err // A mistyped code creates nothing.
	}
	state.Can = true
	n, err := u.node(r.Code != "")
	if err != nil {
		return state, err
	}
	if n != nil {
		state, err = u.forward(ctx, n, r)
	}
	if errors.Is(err, province.ErrCut) || errors.Is(err, checkpoints.ErrRevoked) {
		return state, u.unusable(errRevoked)
	}
	if err == nil && state.SinceMS == nil { // No code is waiting, so the user needs to hear of any other trouble.
		other, err := u.elsewhere()
		if other != nil {
			return payload.JoiningState{Can: true, Why: payload.Trouble(&node.Error{Message: other.advice})}, nil
		}
		if err == nil && n != nil && r.Code == "" { // A new code may mend a refusal.
			err = u.rejected(n)
		}
		if err != nil {
			return state, err
		}
	}
	if state.Offer != "" {
		state.Why = payload.Trouble(node.Errorf(node.Conflict,
			"Kết nối với %s? Số liệu của cả tỉnh sẽ tự gửi tới đó; "+
				"hồ sơ thì chỉ gửi khi quản trị viên đã xem danh sách.",
			"Join %s? The province's figures will go to it by themselves; "+
				"records only once an administrator has seen the list.", state.Offer))
	}
	return state, level.Centre.Select(err)
}

// forward passes a request to the node. Once the centre accepts a new code, this server holds the uplink.
func (u *Uplink) forward(ctx context.Context, n Node, r provincejoin.Request) (payload.JoiningState, error) {
	state, err := n.Joiner().Do(ctx, r)
	if err != nil || r.Code == "" && r.Into == "" {
		return state, err
	}
	if err := n.Engine().StoreLocal(itemKind, itemRecorded, []byte{}); err != nil {
		return state, err
	}
	return state, u.recordHolder(ctx, n)
}

// Joining returns how far the province has come.
func (u *Uplink) Joining() (payload.JoiningState, error) {
	return u.Do(context.Background(), provincejoin.Request{})
}

// Join calls the centre with the code of its invitation.
func (u *Uplink) Join(ctx context.Context, code string) (payload.JoiningState, error) {
	return u.Do(ctx, provincejoin.Request{Code: code})
}

// JoinByStick refuses, because a province joins only over a connection.
func (u *Uplink) JoinByStick(context.Context, string) (payload.JoiningState, error) {
	return payload.JoiningState{}, errNoDrives
}

// EnterProvince confirms the name of the centre that has answered.
func (u *Uplink) EnterProvince(name string) (payload.JoiningState, error) {
	return u.Do(context.Background(), provincejoin.Request{Into: name})
}

// StopJoining forgets the code that is waiting.
func (u *Uplink) StopJoining() error {
	n, err := u.node(false)
	if n == nil {
		return err
	}
	joined, err := hasJoined(n)
	if joined { // An abandoned code must not move the uplink to this server.
		err = errors.Join(err, n.Engine().StoreLocal(itemKind, itemRecorded, []byte{1}))
	}
	return errors.Join(err, n.Joiner().StopJoining())
}

func hasJoined(n Node) (bool, error) {
	state, err := n.Joiner().Joining()
	return state.Province != "", err
}
