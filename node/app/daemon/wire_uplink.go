package daemon

import (
	"context"
	"crypto/ed25519"
	"time"

	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/server/centre/uplink"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

// An uplink has a better line than an office, and gives up a silent member of the centre within the sum of these.
const (
	uplinkKeepAlive = 10 * time.Second
	uplinkStall     = 20 * time.Second
)

func (d *Daemon) newUplink() *uplink.Uplink {
	d.uplink = uplink.New(uplink.Config{
		Env: d.env(), Dir: d.dir, Self: d.self, AuditLog: d.acts(), Console: d.atConsole(),
		Open: d.openUplinkNode, Machines: d.Writers, MachinesChanged: d.Changed, DeviceName: d.DeviceName,
		Contacts: d.contacts, Members: d.cluster, Refresh: d.opts.CentreRefresh,
	})
	return d.uplink
}

func (d *Daemon) openUplinkNode(dir string, secret keyring.Secret) (uplink.Node, error) {
	opts := d.opts
	opts.Secrets, opts.Log = []keyring.Secret{secret}, d.opts.Log.With("of", "uplink")
	n := unopened(dir, opts)
	n.isUplink, n.routing.settings = true, d.routing.settings
	n.catchUp = &uplink.CatchUpWatch{Changed: func() { n.replica.Announce() }}
	_, err := n.open(n.lock, n.openKeys, n.readSelf, n.loadPack, n.openStore, n.openAttachments, n.openEngine,
		n.openHealth, n.listenSync, n.openReplica)
	if err == nil {
		d.routing.uplink.Store(n)
	}
	return uplinkNode{n}, err
}

// uplinkNode is the node, without a web page, that syncs a province's data to the centre. It implements uplink.Node.
type uplinkNode struct{ *Daemon }

func (n uplinkNode) Joiner() uplink.Joiner { return n.provinceJoiner() }

func (n uplinkNode) OfficeKey() ed25519.PrivateKey { return n.self.Keys.Office }

func (n uplinkNode) Erasures() *erasures.Service { return n.erasures() }

func (n uplinkNode) Connection() uplink.Connection {
	c := uplink.Connection{Revoked: n.checkpoints.IsRevoked(n.self.Claims.Device) || n.revocation.RevokedAtMS() != 0}
	c.CaughtUp = n.catchUp.CaughtUp()
	for _, peer := range n.replica.Peers() {
		c.Connected, c.Refused = c.Connected || peer.Connected, c.Refused || n.refusals.RefusedBy(peer.PeerKey)
	}
	return c
}

func (n uplinkNode) Run(ctx context.Context) error {
	n.parts = []part.Part{n.newMaintenance().Part(), n.stuckLogsPart(), n.provinceJoiner().Part(), n.erasures().Part()}
	n.parts = append(n.parts, n.connectionLogPart(), n.officeMembersPart(), n.officeAddressesPart())
	n.parts = append(n.parts, n.checkpoints.HandBackPart())
	runner := loop.Runner{Log: n.opts.Log, Now: n.opts.Now, Records: n.engine}
	loops := append(n.loops(), loop.Service("sync", n.replica.Run), loop.Service("store", n.watchStore))
	if err := runner.Run(ctx, loops...); !n.storeHasStopped() {
		return err
	}
	n.noteRecovery()
	return uplink.ErrStoreStopped
}

// level returns the authority that this node's messages about joining refer to: a province or the centre.
func (d *Daemon) level() level.Level {
	if d.isUplink || d.isCentre() {
		return level.Centre
	}
	return level.Province
}
