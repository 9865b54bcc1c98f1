package daemon

import (
	"cmp"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/api"
	"github.com/vungxa/vungxa/node/app/doctor"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/roster"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/office/mergers"
	"github.com/vungxa/vungxa/node/office/registers/inboxapi"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/store"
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
	return c.Name + ", " + d.officeOf(c)
}

func (d *Daemon) officeOf(c identity.Claims) string { return mergers.OfficeOf(d.Pack(), c) }

// Changed returns a channel that is closed when Info may next differ.
func (d *Daemon) Changed() <-chan struct{} { return d.replica.Changed() }

// roleNames are the roles as the page calls them.
var roleNames = map[identity.Role]string{
	identity.RoleBox: "box", identity.RoleLaptop: "laptop", identity.RoleHub: "province",
}

// BasicInfo returns the part of [Daemon.Info] that says what the node is. It reads no file, and lists no peers.
func (d *Daemon) BasicInfo() api.Info {
	c := d.self.Claims
	info := api.Info{
		Name: c.Name, Role: roleNames[c.Role], Device: c.Device.String(), Scope: string(d.self.Config.Scopes[0]),
		Main:     d.self.Keys.Office != nil,
		ReadOnly: c.Role == identity.RoleHub,
		Demo:     d.self.Config.Demo,
	}
	if commune := d.self.Config.Commune; commune != nil {
		info.Commune = &mergers.Commune{Code: commune.Code, Name: cmp.Or(d.Pack().Successors.OfficeName, commune.Name)}
	}
	return info
}

// Info describes the node and its connections as they are now.
func (d *Daemon) Info() api.Info {
	info := d.BasicInfo()
	info.Province, info.Protection, info.Damage = d.provinceName(), d.protection(), d.damage()
	info.Lost, info.MainAway = d.revokedAtMS() != 0, d.routing.caller.Status()
	info.Link = d.routing.online.Link()
	info.Checking.Left, info.Checking.Total = d.store.Checking()
	for _, s := range d.cluster.VisiblePeers() {
		other, _ := d.self.Directory.ByDevice(s.Device)
		status := d.peerStatus(s)
		peer := api.Peer{
			Device: status.Device, Name: status.Name, Role: roleNames[other.Role], Connected: s.Connected,
			LastContactMS: s.LastContactMS, Lost: status.State == doctor.Revoked,
			Cut: s.Cut && status.State != doctor.Revoked, Refuses: status.State == doctor.Refuses,
		}
		if status.Why != nil {
			peer.WhyNot = &status.Why.VI
		}
		for _, log := range s.Refused() {
			info.Stuck = append(info.Stuck, inboxapi.Stuck{
				Stuck: engine.Stuck{Log: log, UpTo: s.Held[log].UpTo},
				Peer:  d.displayName(other), Why: node.Text(s.Held[log].Reason),
			})
		}
		info.Peers = append(info.Peers, peer)
	}
	return info
}

// Certified lists the devices whose certificates are known here, with the state of the connections to them.
func (d *Daemon) Certified() (all []roster.CoveredDevice) {
	peers, elsewhere := d.cluster.VisiblePeers(), d.cluster.ConnectedElsewhere()
	for _, c := range d.self.Directory.All() {
		one := roster.CoveredDevice{
			Device: c.Device.String(), Name: d.displayName(c), Role: roleNames[c.Role], Lost: d.lost(c),
			Self: c.Device == d.self.Claims.Device,
		}
		for _, p := range peers {
			if p.Device == c.Device {
				one.LastHeardMS, one.Connected = p.LastContactMS, p.Connected
			}
		}
		one.Cut, one.Connected = one.Lost != nil, one.Connected || slices.Contains(elsewhere, c.Device)
		all = append(all, one)
	}
	return all
}

// damage summarizes the store's damage for the page.
func (d *Daemon) damage() (out recovery.Damage) {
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
func (d *Daemon) protection() protection.Protection {
	p, err := keyring.Read(d.dir)
	if err != nil {
		d.opts.Log.Error("the key file can't be read", "error", err)
	}
	return protection.Protection{
		Class: string(p.Class), Says: jsontype.Label(p.Class.Says()),
		Damaged: p.Damaged || err != nil, Rotating: p.Rotating,
	}
}
