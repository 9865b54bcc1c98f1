package uplink

import (
	"context"
	"fmt"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/acts"
	"github.com/vungxa/vungxa/node/internal/base/memo"
	"github.com/vungxa/vungxa/node/places"
)

// The holder is the server whose node has most recently joined the centre. Only the holder sends. It is recorded in the
// audit log, which all members and backups have, so that they notice when its node is lost.

// holderCache saves reading the whole audit log for each question.
type holderCache struct {
	sync.Mutex
	memo.Cache[uint64, string]
}

// recordHolder makes this server the holder, once for each code that the centre has accepted.
func (u *Uplink) recordHolder(ctx context.Context, n Node) error {
	u.recording.Lock()
	defer u.recording.Unlock()
	recorded, err := n.Engine().Local(itemKind, itemRecorded)
	if err != nil || len(recorded) > 0 {
		return err
	}
	state, err := n.Joiner().Joining()
	if err != nil || state.Province == "" || state.SinceMS != nil { // The centre has yet to accept the code.
		return err
	}
	joined := acts.Act{Kind: acts.Join, About: places.Country.Name, Device: u.cfg.Self.Claims.Device.String()}
	if err := u.cfg.Audit.Note(ctx, joined); err != nil {
		return err
	}
	return n.Engine().StoreLocal(itemKind, itemRecorded, []byte{1})
}

// Holder returns the device of the server that sends to the centre. It is empty if the province has never joined.
func (u *Uplink) Holder() (device string, err error) {
	if u == nil {
		return "", nil
	}
	u.holder.Lock()
	defer u.holder.Unlock()
	device, err = u.holder.Get(u.cfg.Engine.Revision(acts.Collection), u.readHolder)
	if err != nil {
		return "", err
	}
	return device, nil
}

func (u *Uplink) readHolder() (device string, err error) {
	newestFirst, err := u.cfg.Audit.List()
	if err != nil {
		return "", err
	}
	for _, e := range newestFirst {
		// An office's machine can write any event, but only in its own scope.
		byProvince := e.Scope == u.cfg.Self.Config.Scopes[0]
		if byProvince && e.Kind == acts.Join && e.About == places.Country.Name && e.Device != "" {
			return e.Device, nil
		}
	}
	return "", nil
}

// absence explains why this server doesn't send, although the province has joined the centre.
type absence struct {
	advice node.Text
	outage bool // no other server sends either
}

// elsewhere returns nil if this server is the holder and has its node, or if the province has never joined.
func (u *Uplink) elsewhere() (*absence, error) {
	holder, err := u.Holder()
	if err != nil || holder == "" {
		return nil, err
	}
	device, err := crdt.ParseDevice(holder)
	if err != nil {
		return nil, err
	}
	present, err := u.Present()
	if err != nil || present && device == u.cfg.Self.Claims.Device {
		return nil, err
	}
	explain := func(t node.Text, outage bool) (*absence, error) {
		name := u.cfg.DeviceName(device)
		return &absence{node.Text{
			VI: fmt.Sprintf(t.VI, name) + joinAgain.VI, EN: fmt.Sprintf(t.EN, name) + joinAgain.EN,
		}, outage}, nil
	}
	reports := u.cfg.Reports()
	switch report := reports[holder]; {
	case !u.cfg.IsOtherMember(device), report != nil && !report.Envoy:
		return explain(holderLost, true)
	case report == nil && reports != nil:
		return explain(holderSilent, true)
	}
	return explain(holderSends, false)
}

// Each of the first three texts takes the holder's name, and ends in the last one.
var (
	holderLost = node.Text{
		VI: "Tỉnh không còn gửi gì lên trung ương: đường lên đã mất cùng dữ liệu của %s. Hãy ",
		EN: "The province sends nothing to the centre any more: the way there was lost with the data of %s. To go on, ",
	}
	holderSilent = node.Text{
		VI: "Lúc này không có gì lên trung ương, vì %s không trả lời. Nếu máy đó đã mất hẳn, hãy ",
		EN: "Nothing goes to the centre while %s doesn't answer. If that machine is gone for good, ",
	}
	holderSends = node.Text{
		VI: "Tỉnh gửi lên trung ương từ máy chủ %s. Hãy xem và duyệt hồ sơ ở máy đó. Muốn chuyển sang máy này thì ",
		EN: "The province sends to the centre from the member %s. See and agree to records there. To move that here, ",
	}
	joinAgain = node.Text{
		VI: "xin trung ương thư mời mới, rồi gõ mã ở Cài đặt → Trung ương (vungxa join). " +
			"Không số liệu nào bị tính hai lần.",
		EN: "ask the centre for a new invitation, and type its code under Settings → The centre (vungxa join). " +
			"Nothing counts twice.",
	}
)

// Outage explains why nothing reaches the centre, if that is because the holder is lost or silent. Otherwise it
// returns nil.
func (u *Uplink) Outage() (*node.Text, error) {
	other, err := u.elsewhere()
	if other == nil || !other.outage {
		return nil, err
	}
	return &other.advice, nil
}
