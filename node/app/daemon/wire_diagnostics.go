package daemon

import (
	"cmp"
	"context"
	"net"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/app/doctor"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/system/firewall"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/roster"
	"github.com/vungxa/vungxa/node/machine/accounts/signin"
	"github.com/vungxa/vungxa/node/machine/updates"
	"github.com/vungxa/vungxa/node/peers/addresses"
	"github.com/vungxa/vungxa/node/peers/connections"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/replica"
)

// maxConflictsCounted bounds the work of counting conflicts.
const maxConflictsCounted = 1000

// OpenToDiagnose opens a node that isn't running as far as [Daemon.Diagnostics] needs. It never makes a store.
func OpenToDiagnose(dir string, opts Options) (*Daemon, error) {
	d, err := OpenStored(dir, opts)
	if err != nil {
		return nil, err
	}
	return d.open(d.openHealth)
}

// Diagnostics returns the service that reports this node's state.
func (d *Daemon) Diagnostics() *doctor.Service {
	cfg := doctor.Config{
		Dir: d.dir, Self: d.self, Province: d.provinceName, Version: d.opts.Program, Room: d.store.Room,
		Networks: d.networks, Firewall: firewall.New(d.dir, d.self.Config.Sync).Status, State: doctor.Stopped,
		Rights: d.pack.Rights, Clock: d.opts.clock.Status, Now: d.opts.Now, Log: d.opts.Log,
		Stored: &doctor.Stored{
			RevokedAtMS: d.revokedAtMS, Unsent: d.engine.Unsent, Damage: d.damage, Machines: d.knownMachines,
			Joining: d.provinceJoiner().Joining, LastBackup: d.backups().LastTime, Daily: d.dailyBackups().Status,
			RecoversOften: d.recoversOften,

			Rollback:   d.rollback.Report,
			Files:      &doctor.Files{Search: d.lostFiles().Check, Lost: d.lostFiles().Count, Unsent: d.unsentFiles},
			Unheard:    d.unheardMachines,
			OfficeName: func() string { return d.Pack().Successors.OfficeName },
			Conflicts: func() (int, error) {
				waiting, err := d.engine.Waiting(maxConflictsCounted)
				return waiting.Conflicts, err
			},
		},
	}
	if cfg.IsBoxImage = d.opts.SetSystemClock != nil; !cfg.IsBoxImage { // The box's image has no time zone to choose.
		cfg.Zone = time.Local
	}
	if d.self.Config.Province != nil {
		cfg.Stored.PublicAddresses = addresses.Own{Self: d.self, Unfiltered: d.engine}.List
		cfg.Resolve, cfg.DialWeb = net.DefaultResolver.LookupHost, doctor.DialWeb
	}
	if d.forRunning {
		cfg.State, cfg.Live = doctor.Running, &doctor.Live{
			Page: d.URL, Loops: d.runner.Statuses, ColleaguesBackup: d.colleaguesBackup, Journal: d.journalState(),
			FilesWait: d.filesWait, Others: d.otherTroubles, IsBackedUp: d.isBackedUpDaily, Identity: &d.identityCache,
			Outages:     d.outages,
			ReadSelf:    func() (*datadir.Self, error) { return datadir.ReadSelf(d.dir, d.ring.Keys()) },
			ReadKeyFile: func() (keyring.Protection, error) { return keyring.Read(d.dir) },
			Update: func() (updates.Standing, error) {
				if d.officeUpdates == nil {
					return updates.Standing{}, nil
				}
				return d.officeUpdates.Standing()
			},
		}
		if d.desk != nil {
			cfg.Live.Communes = d.desk.Communes
		}
		if d.admin != nil {
			cfg.Live.Members, cfg.Live.OtherMembers = d.admin.Members, d.otherMembers
		}
	}
	return doctor.New(cfg)
}

func (d *Daemon) connectionLogPart() part.Part {
	return part.Part{Name: "connection log", Loops: []loop.Loop{
		doctor.ConnectionLog(d.peerStatuses, d.Changed, d.opts.Now, d.opts.Log),
	}}
}

// revokedAtMS returns when this machine was revoked, or zero.
func (d *Daemon) revokedAtMS() int64 {
	return max(d.checkpoints.RevokedAtMS(d.self.Claims), d.revocation.RevokedAtMS())
}

func (d *Daemon) networks() []doctor.Network {
	own := doctor.Network{
		Peers: d.peerStatuses, Probe: d.router.Probe, Name: d.DeviceName,
		Ways: func() ([]connections.Way, error) { return doctor.WaysOf(d.router, d.dir) },
	}
	if d.replica != nil {
		own.Clocks = d.peerClocks.Measure
	}
	if uplink := d.routing.uplink.Load(); uplink != nil {
		return append([]doctor.Network{own}, uplink.networks()...)
	}
	return []doctor.Network{own}
}

func (d *Daemon) peerStatuses() (peers []doctor.PeerStatus) {
	if d.replica == nil {
		lastContacts, _ := d.lastContacts() // Listing the machines reports the error.
		peers = doctor.IdlePeers(d.self, lastContacts)
	} else {
		for _, s := range d.cluster.VisiblePeers() {
			peers = append(peers, d.peerStatus(s))
		}
	}
	if d.hub == nil {
		inUse, _ := d.router.InUseOrFirst() // The address in node.json stands in.
		for i, peer := range peers {
			peers[i].Address = cmp.Or(inUse[peer.Device], peer.Address)
		}
	}
	return peers
}

func (d *Daemon) peerStatus(s replica.State) doctor.PeerStatus {
	claims, _ := d.self.Directory.ByDevice(s.Device)
	main := d.routing.caller.Status()
	peer := doctor.Describe(s, doctor.Standing{
		SelfRevoked: d.revokedAtMS() != 0, Revoked: d.checkpoints.RevokedAtMS(claims) != 0,
		Blocked: d.blocks.IsBlocked(s.Device), HangsUp: d.refusals.RefusedBy(s.PeerKey),
		Locked: claims.Role == identity.RoleBox && main != nil && main.Locked,
	})
	peer.Name, peer.Kind = d.displayName(claims), doctor.KindOf(claims)
	if d.isUplink {
		peer.Kind = "centre"
	}
	return peer
}

func (d *Daemon) lastContacts() (map[crdt.Device]int64, error) {
	devices, err := d.engine.Devices()
	atMS := map[crdt.Device]int64{}
	for _, device := range devices {
		if device.LastHeardMS != nil {
			atMS[device.Device] = *device.LastHeardMS
		}
	}
	return atMS, err
}

func (d *Daemon) knownMachines() (all []doctor.MachineFacts, err error) {
	devices, err := d.engine.Devices()
	heartbeats := d.health.Machines()
	heard := roster.AllLastHeard(devices, heartbeats, d.opts.Now())
	for _, c := range d.self.Directory.All() {
		all = append(all, doctor.MachineFacts{
			Claims: c, Office: d.officeOf(c),
			RevokedMS: d.checkpoints.RevokedAtMS(c), BlockedMS: d.blocks.BlockedAtMS(c.Device),
			LastContactMS: heard[c.Device], Version: heartbeats[c.Device].Last.Version,
		})
	}
	return all, err
}

// ListOfficers returns the officers of a node that may be running or not.
func (d *Daemon) ListOfficers(ctx context.Context) ([]signin.ListedOfficer, error) {
	return signin.New(signin.Config{Env: d.env(), Self: d.self}).
		List(ctx, struct{}{})
}
