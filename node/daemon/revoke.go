package daemon

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/acts"
	"github.com/vungxa/vungxa/node/api"
	"github.com/vungxa/vungxa/node/internal/cluster"
	"github.com/vungxa/vungxa/node/internal/remotepage"
	"github.com/vungxa/vungxa/sync/identity"
)

// Revoke implements api.Cutting.
func (d *Daemon) Revoke(ctx context.Context, by string, o api.RevokeOrder) (out api.Revoked, err error) {
	if err := d.mayRevoke(); err != nil {
		return out, err
	}
	o.Reason = strings.TrimSpace(o.Reason)
	if o.Reason == "" {
		return out, node.Errorf(node.Invalid, "Hãy ghi lý do, ví dụ: mất ở bến xe ngày 3/12.", "give a reason, such as: lost at the bus station on 3 December")
	}
	if err := d.hub.Ready(ctx); err != nil {
		return out, cluster.Explain(err)
	}
	claims, err := d.lost(o.Machine)
	if err != nil {
		return out, err
	}
	out = api.Revoked{Machine: claims.Name, Office: claims.Issuer}
	subjects := []crdt.Device{claims.Device}
	key, err := d.desk.KeyHeldBy(claims.Device)
	if err != nil {
		return out, err
	}
	if key != nil {
		subjects, out.OfficeKey = append(subjects, identity.DeviceOf(key)), true
	}
	err = d.acts().Note(ctx, acts.Act{By: by, Kind: acts.Cut, About: claims.Name + ", " + claims.Issuer, Why: o.Reason, Device: claims.Device.String()})
	if err != nil {
		return out, err
	}
	for _, scope := range claims.Scopes {
		if !slices.Contains(d.self.Config.Scopes, scope) {
			continue
		}
		err := d.decide(scope, func(heads map[crdt.LogID]crdt.Head, epoch uint64) []crdt.Cut { return cutsOf(subjects, heads, epoch) })
		if err != nil {
			return out, err
		}
	}
	return out, nil
}

func (d *Daemon) mayRevoke() error {
	switch {
	case d.desk != nil && d.hub != nil:
		return nil
	case d.provinceName() != "":
		return node.Errorf(node.Conflict, "Máy mất do tỉnh cắt. Hãy gọi ngay cho quản trị viên của %s và đọc tên máy.", "the province cuts lost machines off; call the administrator of %s at once, and say the machine's name", d.provinceName())
	}
	return node.Errorf(node.Conflict,
		"Văn phòng chưa vào tỉnh thì chưa cắt được máy. Hãy vào tỉnh (vungxa join), rồi tỉnh cắt máy; trong lúc chờ, hãy đổi mật khẩu của những người đã đăng nhập ở máy đó.",
		"an office that is in no province can't cut a machine off yet; join one (vungxa join), which then does it, and meanwhile change the passwords of who has signed in on that machine")
}

// lost finds the machine that people mean.
func (d *Daemon) lost(text string) (found identity.Claims, err error) {
	var all []identity.Claims
	for _, c := range d.self.Directory.All() {
		if (c.Role != identity.RoleHub || d.cluster.IsFormer(c.Device)) && (c.Device.String() == strings.TrimSpace(text) || remotepage.IsNamed(text, c)) {
			all = append(all, c)
		}
	}
	switch {
	case len(all) == 0:
		return found, node.Errorf(node.NotFound, "Tỉnh không có máy nào của xã mang tên hoặc mã %q.", "the province knows no office's machine by the name or number %q", text)
	case len(all) > 1:
		e := node.Errorf(node.Invalid, "%q là tên của nhiều máy. Hãy dùng mã của máy:", "%q is the name of several machines; use the number of the one that you mean:", text)
		for _, c := range all {
			name := c.Name + ", " + c.Issuer
			e.Fields = append(e.Fields, node.FieldError{Field: c.Device.String(), Message: node.Text{VI: name, EN: name}})
		}
		return found, e
	case d.checkpoints.IsRevoked(all[0].Device):
		return found, node.Errorf(node.Conflict, "%s đã bị cắt rồi.", "%s was cut off before", all[0].Name)
	}
	return all[0], nil
}

// cutsOf ends each subject's logs where they are held.
func cutsOf(subjects []crdt.Device, heads map[crdt.LogID]crdt.Head, epoch uint64) (cuts []crdt.Cut) {
	for _, device := range subjects {
		c := crdt.Cut{Subject: crdt.Subject{Kind: crdt.SubjectDevice, Device: device}, Epoch: epoch}
		for _, log := range slices.SortedFunc(maps.Keys(heads), crdt.LogID.Compare) {
			if log.Device == device && log.Class <= crdt.ClassBulk {
				c.Logs = append(c.Logs, crdt.Pin{Log: log, Seq: heads[log].Seq, Hash: heads[log].Hash})
			}
		}
		cuts = append(cuts, c)
	}
	return cuts
}

// Machines implements api.Cutting.
func (d *Daemon) Machines() (out []api.ProvinceMachine, err error) {
	devices, err := d.engine.Devices()
	if err != nil {
		return nil, err
	}
	all, err := d.acts().List()
	if err != nil {
		return nil, err
	}
	for _, c := range d.self.Directory.All() {
		if c.Role == identity.RoleHub {
			continue
		}
		m := api.ProvinceMachine{Device: c.Device.String(), Name: c.Name, Office: c.Issuer}
		for _, held := range devices {
			if held.Device == c.Device {
				m.LastHeardMS = held.LastHeardMS
			}
		}
		if d.checkpoints.IsRevoked(c.Device) {
			heard, waits, err := d.whoHeard(c)
			if err != nil {
				return nil, err
			}
			i := slices.IndexFunc(all, func(a acts.Act) bool { return a.Kind == acts.Cut && a.Device == m.Device })
			a := acts.Act{}
			if i >= 0 {
				a = all[i]
			}
			m.CutOff(a.AtMS, a.By, a.Why, heard, waits)
		}
		out = append(out, m)
	}
	return out, nil
}

// whoHeard names the other machines of a device's office that know of its cut, and those that
// aren't known to.
func (d *Daemon) whoHeard(lost identity.Claims) (heard, waits []string, err error) {
	scope := lost.Scopes[0]
	since := d.engine.Authority(scope).CutSince(lost.Device)
	cited, err := d.engine.Cited(scope)
	if err != nil {
		return nil, nil, err
	}
	for _, c := range d.self.Directory.All() {
		if c.Role == identity.RoleHub || !c.Covers(scope) || d.checkpoints.IsRevoked(c.Device) {
			continue
		}
		last, err := d.replica.HasHeard(c.Device, scope)
		if err != nil {
			return nil, nil, err
		}
		elsewhere := d.health.Checkpoint(c.Device, scope)
		if last.Compare(since) >= 0 || elsewhere.Compare(since) >= 0 || cited[c.Device].Compare(since) >= 0 {
			heard = append(heard, c.Name)
		} else {
			waits = append(waits, c.Name)
		}
	}
	return heard, waits, nil
}
