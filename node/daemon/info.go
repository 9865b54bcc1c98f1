package daemon

import (
	"cmp"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/order"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/api"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/blocklist"
	"github.com/vungxa/vungxa/node/internal/checkpoints"
	"github.com/vungxa/vungxa/node/store"
	"github.com/vungxa/vungxa/node/store/keyring"
	"github.com/vungxa/vungxa/sync/identity"
)

// DeviceName returns a machine's name, or "" if it has no certificate here.
func (d *Daemon) DeviceName(device crdt.Device) string {
	c, _ := d.self.Directory.ByDevice(device)
	return d.displayName(c)
}

// displayName adds the office's name at a province, where many machines have the same name.
func (d *Daemon) displayName(c identity.Claims) string {
	if d.self.Config.Province == nil || c.Role == identity.RoleHub || c.Issuer == "" {
		return c.Name
	}
	return c.Name + ", " + c.Issuer
}

// Changed returns a channel that is closed when Info may next differ.
func (d *Daemon) Changed() <-chan struct{} { return d.replica.Changed() }

// roleNames are the roles as the page calls them.
var roleNames = map[identity.Role]string{
	identity.RoleBox: "box", identity.RoleLaptop: "laptop", identity.RoleHub: "province",
}

// Info describes the node and its connections as they are now.
func (d *Daemon) Info() api.Info {
	c := d.self.Claims
	info := api.Info{
		Name: c.Name, Role: roleNames[c.Role], Device: c.Device.String(), Scope: string(d.self.Config.Scopes[0]),
		Province: d.provinceName(), ReadOnly: c.Role == identity.RoleHub,
		Protection: d.protection(), Damage: d.damage(),
	}
	if commune := d.self.Config.Commune; commune != nil {
		info.Commune = &api.Commune{Code: commune.Code, Name: cmp.Or(d.Pack().Successors.OfficeName, commune.Name)}
	}
	info.Lost = d.checkpoints.RevokedAtMS(c) != 0 || d.revocation.RevokedAtMS() != 0
	info.Checking.Left, info.Checking.Total = d.store.Checking()
	for _, s := range d.cluster.VisiblePeers() {
		other, _ := d.self.Directory.ByDevice(s.Device)
		peer := api.Peer{
			Device: s.Device.String(), Name: d.displayName(other), Role: roleNames[other.Role],
			Connected: s.Connected, Cut: s.Cut, LastContactMS: s.LastContactMS,
			Lost: d.isLost(other), Refuses: !s.Connected && d.refusals.RefusedBy(s.PeerKey),
		}
		if !s.Connected && s.Why.VI != "" {
			peer.WhyNot = &s.Why.VI
		}
		switch {
		case peer.Lost && d.checkpoints.RevokedAtMS(other) == 0:
			peer.Cut, peer.WhyNot = false, &blocklist.Reason.VI
		case peer.Lost:
			peer.Cut, peer.WhyNot = false, &checkpoints.RevokedReason.VI
		case peer.Refuses:
			peer.WhyNot = &refusedReason.VI
		}
		// A peer that refuses a log still syncs the others.
		for _, log := range order.Sorted(maps.Keys(s.Held), crdt.LogID.Compare) {
			why := s.Held[log].Reason.VI
			peer.WhyNot = &why
			info.Stuck = append(info.Stuck, api.Stuck{
				Stuck: engine.Stuck{Log: log, UpTo: s.Held[log].UpTo},
				Peer:  d.displayName(other), Why: node.Text(s.Held[log].Reason),
			})
		}
		info.Peers = append(info.Peers, peer)
	}
	return info
}

// Certified lists the devices whose certificates are known here.
func (d *Daemon) Certified() []api.Certified {
	var out []api.Certified
	elsewhere := d.cluster.ConnectedElsewhere()
	for _, c := range d.self.Directory.All() {
		one := api.Certified{Device: c.Device.String(), Name: d.displayName(c), Role: roleNames[c.Role]}
		one.AtOtherMember = slices.Contains(elsewhere, c.Device)
		one.Lost = d.lost(c)
		out = append(out, one)
	}
	return out
}

// damage returns what the page says of the store's damage.
func (d *Daemon) damage() (out api.Damage) {
	for _, item := range d.store.Damage() {
		out.Count++
		out.ReadOnly = out.ReadOnly || item.Kind == store.DamagedRange
		if ms := item.Since.UnixMilli(); !item.Since.IsZero() && (out.SinceMS == nil || ms < *out.SinceMS) {
			out.SinceMS = &ms
		}
	}
	return out
}

// protection reads how the store is protected from the key file, which may change while the node runs.
func (d *Daemon) protection() api.Protection {
	p, err := keyring.Read(d.dir)
	if err != nil {
		d.opts.Log.Error("the key file can't be read", "error", err)
	}
	return api.Protection{
		Class: string(p.Class), Says: p.Class.Says(), Damaged: p.Damaged || err != nil, Rotating: p.Rotating,
	}
}

var refusedReason = node.Text{
	VI: "Máy kia từ chối máy này. Có thể máy này đã bị cắt vì được báo mất: " +
		"khi đó không gì lưu ở đây tới được máy khác. " +
		"Hãy gọi ngay cho quản trị viên.",
	EN: "The other machine refuses this one. It may have been cut off as lost: then nothing that is saved here " +
		"reaches another machine. Call the administrator at once.",
}
