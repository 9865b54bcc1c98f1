package members

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"time"

	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/sync/hub"
	"github.com/vungxa/vungxa/sync/replica"
)

// replyDelay lets whoever asked for a change of members get the answer before the change cuts the connection.
const replyDelay = time.Second

// loadRoster reads who the members are, from node.json and then from the store.
func (c *Cluster) loadRoster() error {
	if c.Clustered() {
		c.group = *c.self.Config.Group
	}
	roster, _, err := c.storedRoster()
	if err == nil && len(roster.Members) > 0 {
		c.adoptRoster(roster)
	}
	return err
}

// storedRoster returns the roster in the store, and its bytes for a later swapRoster.
func (c *Cluster) storedRoster() (roster Roster, stored []byte, err error) {
	if stored, err = c.cfg.Unfiltered.Local(kindMembers, nameRoster); err != nil {
		return roster, nil, err
	}
	roster, err = Read(stored)
	return roster, stored, err
}

// swapRoster commits a roster, unless another member has changed the stored one in the meantime.
func (c *Cluster) swapRoster(ctx context.Context, roster Roster, stored []byte) error {
	value, err := json.Marshal(roster)
	if err != nil {
		return err
	}
	return Explain(c.cfg.Raft().Swap(ctx, hub.Item{Kind: kindMembers, Name: nameRoster, Value: value}, stored))
}

func (c *Cluster) applyRoster(item hub.Item, store func() error) error {
	roster, err := Read(item.Value)
	if err != nil {
		return err
	}
	defer c.adoptRoster(roster)
	return store()
}

// adoptRoster makes a roster the known one, unless it is older. An address that node.json has for a member is kept,
// because the members may have a network of their own.
func (c *Cluster) adoptRoster(roster Roster) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if roster.Serial < c.group.Serial {
		return
	}
	var others []datadir.Peer
	for _, member := range roster.Members {
		if err := c.self.Directory.Learn(member.Certificate); err != nil {
			c.cfg.Log.Warn("a member's certificate isn't trusted here", "member", member.Device, "error", err)
			continue
		}
		if i := indexOfDevice(c.group.Members, member.Device); i >= 0 {
			others = append(others, c.group.Members[i])
		} else if member.Device != c.device() {
			others = append(others, datadir.Peer{Device: member.Device, Address: member.Address})
		}
	}
	c.roster, c.group.Serial, c.group.Members = roster, roster.Serial, others
	clear(c.announced)
	c.wakeFollow.Notify()
	c.wakeReconfigure.Notify()
}

// followRosterLoop keeps node.json and the sync sessions between members in step with the roster.
func (c *Cluster) followRosterLoop() loop.Loop {
	var before []Peer
	return loop.Loop{
		Name: "cluster.follow-roster", Every: idleInterval, Wake: c.wakeFollow, Backoff: retryAtNextPoll,
		Run: func(ctx context.Context) error {
			roster, group := c.known()
			if roster.Serial > 0 {
				c.cfg.Replica().Speak() // Connected offices are sent the addresses.
			}
			now := c.Others()
			defer func() { before = now }()
			return errors.Join(c.connectMembers(before, now), c.saveRoster(ctx, roster, group))
		},
	}
}

// connectMembers gives the members sync sessions with each other. These carry what no Raft command does: receipts,
// earlier checkpoints, attachments, and entries that fill holes.
func (c *Cluster) connectMembers(before, now []Peer) (err error) {
	for _, member := range now {
		peer := replica.Peer{Device: member.Device, PeerKey: member.PeerKey}
		// Only one of each pair dials. Crossing calls would end the connection, which Raft uses too.
		if bytes.Compare(c.self.Claims.PeerKey, member.PeerKey) < 0 {
			peer.Address = member.address
		}
		err = errors.Join(err, c.cfg.Replica().Add(peer))
	}
	for _, member := range before {
		if _, stays := c.memberAddress(member.PeerKey); !stays {
			err = errors.Join(err, c.cfg.Replica().SetCut(member.Device, true))
		}
	}
	return err
}

// saveRoster writes what a member needs to find the others even if its store is lost. It reopens the node when the
// province goes from one member to several, or back.
func (c *Cluster) saveRoster(ctx context.Context, roster Roster, group datadir.Group) error {
	if len(roster.Members) == 0 {
		return nil
	}
	var certs [][]byte
	for _, member := range roster.Members {
		if member.Device != c.device() {
			certs = append(certs, member.Certificate)
		}
	}
	if err := founding.AddCertificates(c.cfg.Dir, certs); err != nil {
		return err
	}
	group.HubEpoch = c.cfg.Raft().Epoch()
	alone := len(roster.Members) == 1 && len(certs) == 0
	switch {
	case alone && !c.Clustered():
		return nil
	case !alone && c.Clustered():
		return writeGroup(c.cfg.Dir, &group)
	case !Pause(ctx, replyDelay, nil):
		return nil
	case alone:
		return c.cfg.Reopen(ctx, func(dir string) error { return writeGroup(dir, nil) })
	}
	if err := c.cfg.BeforeClustering(); err != nil {
		return err
	}
	return c.cfg.Reopen(ctx, func(dir string) error { return writeGroup(dir, &group) })
}

// writeGroup sets the other members in node.json. Nil makes the node a single server.
func writeGroup(dir string, group *datadir.Group) error {
	config, err := datadir.ReadConfig(dir)
	if err != nil || config.Group != nil && group != nil && config.Group.Serial == group.Serial {
		return err
	}
	config.Group = group
	return config.Write(dir)
}

// reconfigureLoop runs on the leader, and moves Raft's configuration towards the roster one step at a time.
func (c *Cluster) reconfigureLoop() loop.Loop {
	wait := idleInterval
	return loop.Loop{
		Name: "cluster.reconfigure", LeaderOnly: true, Wake: c.wakeReconfigure, Backoff: retryAtNextPoll,
		Next: func() time.Duration { return wait },
		Run: func(ctx context.Context) error {
			roster, stored, err := c.storedRoster()
			member, changing := roster.Changing()
			if err != nil || !changing {
				wait = idleInterval
				return err
			}
			wait = FastPollInterval
			return c.takeStep(ctx, roster, stored, member)
		},
	}
}

// takeStep does the next step for the member that is joining or leaving.
func (c *Cluster) takeStep(ctx context.Context, roster Roster, stored []byte, member Member) error {
	raft := c.cfg.Raft()
	votes := raft.Members()
	caughtUp := member.Change == Joins && c.requestReport(ctx, member.Raft, roster.Serial).Able()
	switch member.Next(votes, caughtUp) {
	case Admit:
		if len(votes) == 1 {
			if err := c.cfg.BeforeFirstCopy(); err != nil {
				return err
			}
		}
		return raft.Admit(ctx, member.Raft)
	case Promote:
		return raft.Promote(ctx, member.Raft)
	case Dismiss:
		if !Pause(ctx, replyDelay, nil) { // It may have asked to leave itself, and Raft tells it nothing afterwards.
			return nil
		}
		return raft.Dismiss(ctx, member.Raft)
	case Settle:
		if err := c.Share(ctx, ledger.KindGroup, certificateName(roster.Group), roster.Group); err != nil {
			return err
		}
		return c.swapRoster(ctx, roster.Settled(), stored)
	}
	return nil
}
