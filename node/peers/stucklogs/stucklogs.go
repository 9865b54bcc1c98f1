// Package stucklogs is the part that starts a new log when a peer refuses the one that this device writes.
//
// A log is a hash chain, so nothing behind a refused entry can be delivered. To keep one such entry from blocking all
// later work, the device switches to a new log as soon as its box or its province refuses the current one. The old
// log's entries stay, and the inbox shows them to the officers, who can save them again. They are also offered again
// in later sync sessions, so a peer that refused them by mistake takes them in the end.
package stucklogs

import (
	"context"
	"fmt"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
	"github.com/vungxa/vungxa/sync/replica"
)

// switchEvery limits how often a new log is started. If every save is refused, the fault is this device's own.
const switchEvery = time.Hour

// Config is what the part works with.
type Config struct {
	part.Env
	Device    crdt.Device
	Scopes    []crdt.Scope
	Directory *identity.Directory
	Peers     func() []replica.State
	// PeersChanged returns a channel that is closed when Peers may next differ.
	PeersChanged func() <-chan struct{}
}

// Part returns what the feature adds to a node.
func Part(cfg Config) part.Part {
	s := &switcher{Config: cfg}
	return part.Part{Name: "stuck logs", Loops: []loop.Loop{{
		Name: "logs.unstick", Run: s.switchIfStuck, Every: switchEvery,
		Changed: []func() <-chan struct{}{cfg.PeersChanged},
	}}}
}

type switcher struct {
	Config
	lastSwitch time.Time
}

func (s *switcher) switchIfStuck(context.Context) error {
	if s.Now().Sub(s.lastSwitch).Abs() < switchEvery {
		return nil
	}
	logs, err := s.stuckLogs()
	if err != nil {
		return err
	}
	for _, log := range logs {
		switched, err := s.Unfiltered.GoOnElsewhere(log)
		if node.CodeOf(err) == node.ReadOnly {
			return nil // Nothing can be saved now either.
		}
		if err != nil {
			return fmt.Errorf("start a log in place of one that a peer refuses: %w", err)
		}
		if switched {
			s.Log.Warn("a peer refuses this device's log; what is saved from now on goes into a new one", "log", log)
			s.lastSwitch = s.Now()
			break
		}
	}
	return nil
}

func (s *switcher) stuckLogs() (logs []crdt.LogID, err error) {
	for _, peer := range s.Peers() {
		claims, _ := s.Directory.ByDevice(peer.Device)
		if claims.Role == identity.RoleLaptop || len(peer.Held) == 0 {
			continue // It isn't on the way to the province, or it accepts everything.
		}
		accepted, err := s.acceptedBy(peer.Device)
		if err != nil {
			return nil, err
		}
		logs = append(logs, worthReplacing(s.Device, peer.Held, accepted)...)
	}
	return logs, nil
}

// acceptedBy returns the logs of which a peer has signed a receipt for at least one entry.
func (s *switcher) acceptedBy(peer crdt.Device) (map[crdt.LogID]bool, error) {
	accepted := map[crdt.LogID]bool{}
	for _, scope := range s.Scopes {
		receipts, err := s.Unfiltered.Receipts(scope)
		if err != nil {
			return nil, fmt.Errorf("check what a peer accepts: %w", err)
		}
		for _, receipt := range receipts {
			for _, head := range receipt.Heads {
				accepted[head.Log] = accepted[head.Log] || receipt.Signer == peer
			}
		}
	}
	return accepted, nil
}

// worthReplacing returns this device's refused logs that a new log may help. If a peer has accepted nothing of two
// logs of one class, it refuses the device itself, and each further log would only cost every peer a row for ever.
func worthReplacing(own crdt.Device, refused map[crdt.LogID]reconcile.Held, accepted map[crdt.LogID]bool) []crdt.LogID {
	whollyRefused := map[crdt.Class]int{}
	for log, refusal := range refused {
		if log.Device == own && concernsOnlyTheLog(refusal) && !accepted[log] {
			whollyRefused[log.Class]++
		}
	}
	var logs []crdt.LogID
	for log, refusal := range refused {
		if log.Device == own && concernsOnlyTheLog(refusal) && (accepted[log] || whollyRefused[log.Class] == 1) {
			logs = append(logs, log)
		}
	}
	return logs
}

// concernsOnlyTheLog is false where the device, its scope or the number of its logs is what the peer refuses.
func concernsOnlyTheLog(refusal reconcile.Held) bool {
	switch refusal.Code {
	case reconcile.Seal, reconcile.Chain, reconcile.Fork, reconcile.Malformed:
		return true
	}
	return false
}
