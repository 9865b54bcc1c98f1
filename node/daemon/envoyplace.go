package daemon

import (
	"context"
	"path/filepath"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/acts"
	"github.com/vungxa/vungxa/node/home"
	"github.com/vungxa/vungxa/node/internal/cluster"
	"github.com/vungxa/vungxa/node/places"
)

// An envoy lies on one machine and in no backup. So the log of administration, which all members and
// backups have, says where the newest has joined the centre: only that one sends, and its loss is noticed.

// nameNoted is the envoy's own local item that says that the log has it.
const nameNoted = "noted"

// noteEnvoy writes down that this machine's envoy has joined, once for each code that was typed.
func (d *Daemon) noteEnvoy(ctx context.Context, n *Daemon) error {
	d.envoy.noting.Lock()
	defer d.envoy.noting.Unlock()
	noted, err := n.engine.Local(kindEnvoy, nameNoted)
	if err != nil || len(noted) > 0 || n.provinceName() == "" {
		return err
	}
	if waiting, err := n.provinceJoiner().Waiting(); err != nil || waiting { // the centre has yet to take its new code
		return err
	}
	if err := d.acts().Note(ctx, acts.Act{Kind: acts.Join, About: places.Country.Name, Device: d.self.Claims.Device.String()}); err != nil {
		return err
	}
	return n.engine.StoreLocal(kindEnvoy, nameNoted, []byte{1})
}

// envoyAt is the device whose envoy counts; "": the province has never joined the centre.
func (d *Daemon) envoyAt() (string, error) {
	e := &d.envoy
	e.placing.Lock()
	defer e.placing.Unlock()
	revision := d.engine.Revision(acts.Collection)
	if e.read != nil && *e.read == revision {
		return e.at, nil
	}
	all, err := d.acts().List()
	if err != nil {
		return "", err
	}
	e.at, e.read = "", &revision
	for _, a := range all { // an office's machine can write any act, but only in its own scope
		if a.Scope == d.self.Config.Scopes[0] && a.Kind == acts.Join && a.About == places.Country.Name && a.Device != "" {
			e.at = a.Device
			break
		}
	}
	return e.at, nil
}

// envoyHere says whether this machine has an envoy and its key. A member that was wiped has lost that.
func (d *Daemon) envoyHere() (bool, error) {
	if !home.IsNode(filepath.Join(d.dir, dirEnvoy)) {
		return false, nil
	}
	key, err := d.engine.Local(kindEnvoy, "key")
	return len(key) > 0, err
}

// elsewhere is what a member says whose envoy, if it has one, isn't the one that counts.
type elsewhere struct {
	node.Text
	silent bool // nothing goes to the centre
}

// envoyElsewhere is nil where the envoy that counts is here, or there never was one.
func (d *Daemon) envoyElsewhere() (*elsewhere, error) {
	if !d.hasEnvoy() {
		return nil, nil
	}
	at, err := d.envoyAt()
	if err != nil || at == "" {
		return nil, err
	}
	device, err := crdt.ParseDevice(at)
	if err != nil {
		return nil, err
	}
	here, err := d.envoyHere()
	if err != nil || here && at == d.self.Claims.Device.String() {
		return nil, err
	}
	name, reports := d.DeviceName(device), d.cluster.Reports()
	say := func(silent bool, vi, en string) (*elsewhere, error) {
		return &elsewhere{node.Reason(node.Errorf(node.Conflict, vi, en, name)), silent}, nil
	}
	const againVI, againEN = "xin trung ương thư mời mới, rồi gõ mã ở Cài đặt → Trung ương (vungxa join). Không số liệu nào bị tính hai lần.",
		"ask the centre for a new invitation, and type its code under Settings → The centre (vungxa join). Nothing counts twice."
	switch r := reports[at]; {
	case !slices.ContainsFunc(d.cluster.Others(), func(m cluster.Peer) bool { return m.Device == device }) && !d.listedAtRest(at), r != nil && !r.Envoy:
		return say(true, "Tỉnh không còn gửi gì lên trung ương: đường lên đã mất cùng dữ liệu của %s. Hãy "+againVI,
			"The province sends nothing to the centre any more: the way there was lost with the data of %s. To go on, "+againEN)
	case r == nil && reports != nil:
		return say(true, "Lúc này không có gì lên trung ương, vì %s không trả lời. Nếu máy đó đã mất hẳn, hãy "+againVI,
			"Nothing goes to the centre while %s doesn't answer. If that machine is gone for good, "+againEN)
	}
	return say(false, "Tỉnh gửi lên trung ương từ máy chủ %s. Hãy xem và duyệt bản ghi ở máy đó. Muốn chuyển sang máy này thì "+againVI,
		"The province sends to the centre from the member %s. See and agree to records there. To move that here, "+againEN)
}

// listedAtRest says whether node.json names a device as another member: a node that doesn't run knows no more.
func (d *Daemon) listedAtRest(device string) bool {
	return d.hub == nil && d.cluster.Clustered() && slices.ContainsFunc(d.self.Config.Group.Members, func(p Peer) bool { return p.Device == device })
}

// centreSilent says why nothing goes to the centre, where that is for want of the envoy; else nil.
func (d *Daemon) centreSilent() (*node.Text, error) {
	e, err := d.envoyElsewhere()
	if e == nil || !e.silent {
		return nil, err
	}
	return &e.Text, nil
}
