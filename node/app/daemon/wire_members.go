package daemon

import (
	"context"
	"errors"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/heartbeat"
	"github.com/vungxa/vungxa/node/peers/checkpointsync"
	"github.com/vungxa/vungxa/node/server/centre/uplink"
	"github.com/vungxa/vungxa/node/server/members"
	"github.com/vungxa/vungxa/node/server/province"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/sync/hub"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/replica"
)

// topicMissingParts is the topic of a member's request for how much of a release another member lacks.
const topicMissingParts = "parts"

// These getters give parts late access to Raft, the replica and the heartbeats, which are opened after the parts.
func (d *Daemon) currentHub() *hub.Hub             { return d.hub }
func (d *Daemon) currentReplica() *replica.Replica { return d.replica }
func (d *Daemon) currentHealth() *heartbeat.Keeper { return d.health }

// ShortenRaftLog takes a snapshot on a server, and removes the commands that it covers from Raft's log.
func (d *Daemon) ShortenRaftLog(ctx context.Context) error {
	if d.hub == nil {
		return errors.New("only a server has a Raft log")
	}
	if err := d.hub.Ready(ctx); err != nil {
		return err
	}
	return d.hub.Scrub(ctx)
}

// makeCluster constructs the follower of the province's checkpoints, the cluster, and the writer that saves through it.
func (d *Daemon) makeCluster() {
	d.checkpoints = &checkpointsync.Follower{Self: d.self, Engine: d.engine, Disconnect: d.disconnect, Closing: d.closing}
	d.self.Directory.ObeyCuts(d.checkpoints.IsRefused)
	d.self.Directory.ObeyNames(d.checkpoints.IsNamed)
	d.cluster = members.New(members.Config{
		Env: d.env(), Dir: d.dir, Program: d.opts.Program, Self: d.self, Store: d.store,
		Sealer: datadir.RaftSealer{Keys: d.ring.Keys()}, Raft: d.currentHub, Replica: d.currentReplica,
		Health: d.currentHealth, RevokedAtMS: d.checkpoints.RevokedAtMS, Reopen: d.reload,
		AddToReport: d.addToMemberReport, SmallRaftFiles: d.opts.NoReserves,
		Handlers: map[string]members.Handler{
			province.TopicSign: func(ctx context.Context, request []byte) ([]byte, error) {
				return d.signer.Countersign(ctx, request)
			},
			uplink.Topic: func(ctx context.Context, request []byte) ([]byte, error) {
				return d.uplink.Answer(ctx, request)
			},
			topicMissingParts: func(_ context.Context, request []byte) ([]byte, error) {
				return d.provinceUpdates.CountMissing(request)
			},
		},
		BeforeClustering: func() error { return d.provinceUpdates.SeedItems() },
		BeforeFirstCopy:  func() error { return d.signer.SeedItems() },
	})
	d.writer = &province.Writer{Self: d.self, Engine: d.engine, Cluster: d.cluster, Raft: d.currentHub}
}

func (d *Daemon) addToMemberReport(report *members.Report) {
	d.uplink.AddToReport(report)
	if d.sender != nil {
		contact := d.sender.Contact()
		report.AuthorityMS, report.AuthorityTrouble = contact.AtMS, contact.Trouble
	}
}

// accountsPart must be called before newSignIn.
func (d *Daemon) accountsPart() part.Part {
	d.accountsChanged = loop.NewSignal()
	merge := func(shared map[string][]byte) (map[string][]byte, error) {
		if err := d.signIn.Office.Follow(); err != nil { // An officer's password mustn't arrive ahead of her record.
			return nil, err
		}
		return d.signIn.Auth.MergeWithMembers(shared)
	}
	return d.cluster.AccountsPart(members.Accounts{Merge: merge, Changed: d.accountsChanged})
}

func (d *Daemon) newMembersAdmin() *members.Admin {
	d.admin = members.NewAdmin(members.AdminConfig{
		Cluster: d.cluster, Desk: d.desk, Rand: d.opts.Rand,
		UplinkDevice:  func() (string, error) { return d.uplink.SoleMember() },
		UplinkProblem: func() (*node.Text, error) { return d.uplink.Outage() },
		WhileClosed: func(dir string, change func(*members.Cluster, []part.Item) error) error {
			d.control.Secret = "" // A new secret tells `member recover` that the node has reopened.
			n := unopened(dir, d.opts)
			_, err := n.open(n.lock, n.openKeys, n.readSelf, n.loadPack, n.openStore, n.openAttachments, n.openEngine,
				n.openHealth, n.makeParts, func() error { return change(n.cluster, n.sharedItems()) })
			if err != nil {
				return err
			}
			return n.Close()
		},
	})
	return d.admin
}

// disconnect ends the connections to a revoked or blocked machine.
func (d *Daemon) disconnect(c identity.Claims) {
	if c.Device == d.self.Claims.Device {
		d.revocation.CheckHeld()
		return
	}
	if d.host == nil || d.replica == nil {
		return
	}
	d.opts.Log.Info("a machine is revoked or blocked, and is disconnected", "device", c.Device)
	if err := d.replica.SetCut(c.Device, true); err != nil {
		d.opts.Log.Debug("the revoked machine isn't a peer of this node", "device", c.Device)
	}
	if err := d.host.Disconnect(c.PeerKey); err != nil {
		d.opts.Log.Warn("a connection to a revoked machine didn't close cleanly", "device", c.Device, "error", err)
	}
}

func (d *Daemon) officeMembersPart() part.Part { return d.cluster.OfficePart(addressOf) }
