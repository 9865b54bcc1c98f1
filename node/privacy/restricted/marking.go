package restricted

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/sync/identity"
)

// IsMarked reports whether a machine of this office may read restricted records.
func (v *Vault) IsMarked(device crdt.Device) bool { return v.marked.Load().has(device.String()) }

// obstacle returns why an office's marks can't be changed from this machine, or nil.
func (v *Vault) obstacle(o *office) error {
	switch {
	case v.reads(o):
		return nil
	case !v.allLost(o):
		return node.Errorf(node.Conflict,
			"Chỉ đánh dấu hay bỏ đánh dấu được trên trang của một máy đã được đánh dấu. Hãy mở trang của máy đó.",
			"Machines are marked and unmarked only on the page of a marked machine. Open that machine's page.")
	case v.cfg.Self.Keys.Office == nil:
		return node.Errorf(node.Conflict,
			"Máy đầu tiên được đánh dấu trên trang của máy chính, nơi giữ khóa của văn phòng. Hãy mở trang của máy đó.",
			"The first machine is marked on the page of the main machine, which holds the office's key. Open its page.")
	}
	return nil
}

// find returns a machine that isn't lost, and its office. The caller holds v.mu.
func (v *Vault) find(device string) (identity.Claims, *office, error) {
	if err := v.refresh(); err != nil {
		return identity.Claims{}, nil, err
	}
	id, err := crdt.ParseDevice(device)
	machine, known := v.cfg.Self.Directory.ByDevice(id)
	if err == nil && known && machine.Role != identity.RoleHub && !v.isLost(id) {
		for _, o := range v.managed() {
			if machine.Covers(o.scope) {
				return machine, o, v.obstacle(o)
			}
		}
	}
	return machine, nil, node.Errorf(node.NotFound, "Không có máy này để đánh dấu.", "there is no such machine to mark")
}

// managed returns the offices whose marks this machine shows: its own, or at a province those that have lost all their
// marked machines. The caller holds v.mu.
func (v *Vault) managed() (all []*office) {
	if !v.isServer() {
		return []*office{v.own()}
	}
	for _, scope := range v.cfg.Self.Config.Scopes {
		if o := v.office(scope); o.Marks.Version > 0 && (o.Marks.Restarted || v.allLost(o)) {
			all = append(all, o)
		}
	}
	return all
}

// Mark lets a machine read restricted records, the earlier ones included. The caller has checked that an administrator
// has confirmed it on this machine's page.
func (v *Vault) Mark(ctx context.Context, by auth.Officer, device string) error {
	v.mu.Lock()
	defer v.mu.Unlock()
	machine, o, err := v.find(device)
	if err != nil {
		return err
	}
	marked := slices.DeleteFunc(slices.Clone(o.Marks.Machines), func(other string) bool {
		id, err := crdt.ParseDevice(other)
		return err != nil || v.isLost(id)
	})
	switch {
	case machine.HPKEKey == nil:
		return node.Errorf(node.Conflict, "%s có chứng thư cũ, không có khóa để nhận dữ liệu mã hóa.",
			"%s has an old certificate, without a key to encrypt to", machine.Name)
	case o.Marks.has(device) && !v.isServer():
		return node.Errorf(node.Conflict, "%s đã được đánh dấu rồi.", "%s is already marked", machine.Name)
	case len(marked) >= maxMarked:
		return node.Errorf(node.Conflict, "Chỉ đánh dấu được tối đa %d máy.",
			"at most %d machines can be marked", maxMarked)
	}
	err = v.announce(ctx, by, audit.Mark, machine, "%s đã cho máy “%s” đọc các hồ sơ hạn chế người xem.",
		"%s has let the machine “%s” read restricted records.")
	if err == nil {
		err = v.publish(ctx, o, by.ID, append(marked, machine.Device.String()), machine.Device.String())
	}
	if err != nil {
		return err
	}
	return v.share(ctx, o)
}

// Unmark keeps from a machine all that is written once the others have heard of it.
func (v *Vault) Unmark(ctx context.Context, by auth.Officer, device string) error {
	v.mu.Lock()
	defer v.mu.Unlock()
	machine, o, err := v.find(device)
	switch {
	case err != nil:
		return err
	case !o.Marks.has(device):
		return node.Errorf(node.Conflict, "%s không được đánh dấu.", "%s isn't marked", machine.Name)
	case device == v.self():
		return node.Errorf(node.Conflict,
			"Một máy không tự bỏ đánh dấu được. Hãy đánh dấu máy khác, rồi bỏ đánh dấu máy này trên trang của máy đó.",
			"a machine can't unmark itself; mark another one, and unmark this one on that machine's page")
	case !v.isServer() && !o.hasAllKeys(v.cfg.Self.Claims.Device) && o.hasAllKeys(machine.Device):
		return node.Errorf(node.Conflict,
			"%s còn giữ khóa mà máy này chưa nhận được. Hãy cho hai máy đồng bộ rồi thử lại.",
			"%s holds keys that this machine hasn't received; let the two sync, and try again", machine.Name)
	}
	err = v.announce(ctx, by, audit.Unmark, machine, "%s đã thôi cho máy “%s” đọc các hồ sơ hạn chế người xem.",
		"%s has stopped the machine “%s” from reading restricted records.")
	if err != nil {
		return err
	}
	rest := slices.DeleteFunc(slices.Clone(o.Marks.Machines), func(other string) bool { return other == device })
	return v.publish(ctx, o, by.ID, rest, "")
}

// tellOfProvince tells the office's leaders that the province has marked this machine. The caller holds v.mu.
func (v *Vault) tellOfProvince(ctx context.Context, o *office) error {
	for _, c := range v.changes(o) {
		if !c.byProvince || c.Added != v.self() || c.Version <= o.Told {
			continue
		}
		err := v.tell(ctx, "Tỉnh đã cho máy “%s” đọc các hồ sơ hạn chế người xem.",
			"The province has let the machine “%s” read restricted records.", v.cfg.Self.Claims.Name)
		if err != nil {
			return err
		}
		o.Told = c.Version
	}
	return nil
}

// announce writes the audit log and tells the leaders, before the change so that none happens untold.
func (v *Vault) announce(ctx context.Context, by auth.Officer, kind string, m identity.Claims, vi, en string) error {
	if err := v.cfg.Audit(ctx, audit.Act{By: by.Name, Kind: kind, About: m.Name, Device: m.Device.String()}); err != nil {
		return err
	}
	return v.tell(ctx, vi, en, by.Name, m.Name)
}
