package members

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/server/roadmap"
	"github.com/vungxa/vungxa/sync/identity"
)

// Raft gives all members the same records. What one member learns outside Raft is exchanged here, so that their pages
// agree: contacts with offices, heartbeats, who knows of a revocation, and roadmap.yaml.

func (c *Cluster) exchangeLoop() loop.Loop {
	loaded := false
	return loop.Loop{
		Name: "cluster.exchange", Every: PollInterval, Wake: c.wakeExchange, Backoff: retryAtNextPoll,
		Run: func(ctx context.Context) (err error) {
			if !loaded {
				err = c.loadLastContacts()
				loaded = err == nil
			}
			err = errors.Join(err, c.noteRevocationsHeard(), c.shareRoadmap(ctx))
			c.pullMachines(ctx)
			return err
		},
	}
}

// loadLastContacts gives package heartbeat the engine's times of contact, which are stored more often than its own.
func (c *Cluster) loadLastContacts() error {
	devices, err := c.cfg.Unfiltered.Devices()
	for _, d := range devices {
		if d.LastHeardMS != nil {
			c.cfg.Health().TouchedAt(d.Device, time.UnixMilli(*d.LastHeardMS))
		}
	}
	return err
}

// pullMachines merges what the other members know about the offices' machines. A member that runs an earlier program
// answers that it doesn't know the topic.
func (c *Cluster) pullMachines(ctx context.Context) {
	health := c.cfg.Health()
	for _, member := range c.answering() {
		err := health.Pull(func(request []byte) ([]byte, error) { return c.Call(ctx, member, topicMachines, request) })
		if err != nil {
			c.cfg.Log.Debug("a member doesn't say what it knows of machines", "member", member.Name, "error", err)
		}
	}
	for device, atMS := range health.LastContacts() {
		if device != c.self.Claims.Device {
			c.cfg.Unfiltered.Heard(device, atMS)
		}
	}
}

// noteRevocationsHeard records which machines have learnt from this member that another of their office was revoked.
func (c *Cluster) noteRevocationsHeard() error {
	health, all := c.cfg.Health(), c.self.Directory.All()
	for _, revoked := range all {
		if revoked.Role == identity.RoleHub || c.cfg.RevokedAtMS(revoked) == 0 {
			continue
		}
		scope := revoked.Scopes[0]
		since := c.cfg.Unfiltered.Authority(scope).CutSince(revoked.Device)
		for _, machine := range all {
			if machine.Role == identity.RoleHub || !machine.Covers(scope) || c.cfg.RevokedAtMS(machine) != 0 ||
				health.Checkpoint(machine.Device, scope).Compare(since) >= 0 {
				continue
			}
			held, err := c.cfg.Replica().HasHeard(machine.Device, scope)
			if err == nil {
				err = health.NoteCheckpoint(machine.Device, scope, held)
			}
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// The shared copy of roadmap.yaml has the kind of package monitor, since an earlier program would stop at a new kind.
const kindRoadmap, nameRoadmap = "watch", "roadmap"

// RoadmapOverride returns the province's own roadmap.yaml, and whether this member's file should replace the shared
// copy.
func (c *Cluster) RoadmapOverride() (override roadmap.Override, changed bool, err error) {
	shared, err := c.cfg.Unfiltered.Local(kindRoadmap, nameRoadmap)
	if err != nil {
		return override, false, err
	}
	return roadmap.ReadOverride(shared, c.cfg.Dir, c.device())
}

// shareRoadmap does nothing until this member has caught up, so that it doesn't replace a newer copy.
func (c *Cluster) shareRoadmap(ctx context.Context) error {
	override, changed, err := c.RoadmapOverride()
	if err != nil || !changed || !c.Serving() {
		return err
	}
	value, err := json.Marshal(override)
	if err == nil {
		err = c.Share(ctx, kindRoadmap, nameRoadmap, value)
	}
	if err != nil {
		return fmt.Errorf("share %s: %w", roadmap.FileName, err)
	}
	return nil
}

// relayedHeartbeat is a machine's heartbeat that another member received.
type relayedHeartbeat struct {
	From    crdt.Device `json:"by"`
	Message []byte      `json:"word"`
}

// maxWaitingHeartbeats bounds the queue of heartbeats to relay. Dropping one loses little, since another will follow.
const maxWaitingHeartbeats = 1024

func (c *Cluster) queueHeartbeat(from crdt.Device, message []byte) {
	select {
	case c.heartbeats <- relayedHeartbeat{From: from, Message: bytes.Clone(message)}:
		c.wakeRelay.Notify()
	default: // There are no other members, or the queue is full.
	}
}

// relayLoop passes on the heartbeats that this member receives, so that every member shows all offices.
func (c *Cluster) relayLoop() loop.Loop {
	return loop.Loop{Name: "cluster.relay-heartbeats", Wake: c.wakeRelay, Run: func(ctx context.Context) error {
		for ctx.Err() == nil && len(c.heartbeats) > 0 { // This loop is the only receiver.
			request, err := json.Marshal(<-c.heartbeats)
			if err != nil {
				return err
			}
			for _, member := range c.answering() {
				if _, err := c.Call(ctx, member, topicHeartbeat, request); err != nil {
					c.cfg.Log.Debug("a heartbeat can't be relayed to a member", "error", err)
				}
			}
		}
		return nil
	}}
}

func (c *Cluster) receiveHeartbeat(request []byte) error {
	var heartbeat relayedHeartbeat
	if err := json.Unmarshal(request, &heartbeat); err != nil {
		return err
	}
	return c.cfg.Health().Read(heartbeat.From, heartbeat.Message)
}
