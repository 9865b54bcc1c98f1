package simtest

import (
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
	"github.com/vungxa/vungxa/sync/replica"
	"github.com/vungxa/vungxa/sync/replica/memlog/hubtest"
)

// Decider is an optional extension of Store that stores and applies the hub's checkpoints. Without it, a history has no
// checkpoints.
type Decider interface {
	replica.Checkpoints
	// Ended returns the seq at which a revocation ends a log.
	Ended(crdt.LogID) (seq uint64, cut bool)
}

// decider returns the machine's Decider, or nil if its store isn't one.
func (m *Machine) decider() Decider {
	d, _ := m.store.(Decider)
	return d
}

// ended returns the seq at which a revocation ends a log, and whether the machine knows its device to be revoked.
func (m *Machine) ended(log crdt.LogID) (uint64, bool) {
	if d := m.decider(); d != nil {
		return d.Ended(log)
	}
	return 0, false
}

// decided fills in h with the machine's newest checkpoint of a scope and its hub group's certificate.
func (m *Machine) decided(scope crdt.Scope, h *reconcile.Holding) (err error) {
	d := m.decider()
	if d == nil {
		return nil
	}
	h.Group = m.store.Self().Directory.GroupCertificate(scope)
	h.Checkpoint, err = d.Newest(scope)
	return err
}

// planDecisions schedules a day's checkpoints. They may change the hub group or, from the second day, revoke the thief.
func (w *World) planDecisions(d int) {
	if w.hub.decider() == nil {
		return
	}
	for range 1 + w.draw.IntN(3) {
		w.at(w.moment(d), func() { w.decide(crdt.Checkpoint{}) })
	}
	if d > 0 && w.draw.IntN(2) == 0 {
		w.at(w.moment(d), w.revoke)
	}
	if w.draw.IntN(4) == 0 {
		w.at(w.moment(d), w.renew)
	}
}

// renew replaces the hub group. The new one signs a checkpoint at once, which also covers the old group's.
func (w *World) renew() {
	switch {
	case w.hub.down:
	case w.province == nil:
		w.announce(hubtest.NewProvince(1, 3, communes[0]))
	default:
		w.announce(w.province.Renew(w.province.Group.Epoch + 1))
		w.decide(crdt.Checkpoint{})
		w.note("group %d decides", w.province.Group.Epoch)
	}
}

// announce gives the hub the certificate of a group.
func (w *World) announce(p *hubtest.Province) {
	cert, err := identity.IssueGroup(Root, p.Group)
	if w.must(w.hub, err) && w.must(w.hub, w.hub.decider().StoreGroup(cert)) {
		w.province = p
		w.hub.touch(nil)
	}
}

// decide has a majority of the hub group sign c as the next checkpoint, and stores it on the simulated hub.
func (w *World) decide(c crdt.Checkpoint) {
	if w.hub.down {
		return
	}
	if w.province == nil {
		w.announce(hubtest.NewProvince(1, 3, communes[0]))
	}
	b, err := w.province.Decide(c, 2)
	if w.must(w.hub, err) && w.must(w.hub, w.hub.decider().Believe(context.Background(), b)) {
		w.Decisions++
		w.hub.touch(nil)
	}
}

// revoke issues a checkpoint that revokes the simulated attacker's device, ending its logs at the hub's heads.
func (w *World) revoke() {
	if w.hub.down || w.Cuts > 0 {
		return
	}
	heads, err := w.hub.store.Heads(communes[0])
	if !w.must(w.hub, err) {
		return
	}
	cut := crdt.Cut{Subject: crdt.Subject{Kind: crdt.SubjectDevice, Device: w.thief.id}, Epoch: 1}
	for _, log := range sortedLogs(heads) {
		if log.Device == w.thief.id && log.Class <= crdt.ClassBulk {
			cut.Logs = append(cut.Logs, crdt.Pin{Log: log, Seq: heads[log].Seq, Hash: heads[log].Hash})
		}
	}
	w.note("the thief is cut, in %d logs", len(cut.Logs))
	w.Cuts++
	w.decide(crdt.Checkpoint{Cuts: []crdt.Cut{cut}})
}

// inspectEnded checks that a revoked log doesn't grow past its revocation on a machine that knows of it.
func (w *World) inspectEnded(m *Machine, log crdt.LogID, head crdt.Head) {
	end, cut := m.ended(log)
	if !cut {
		return
	}
	first, met := m.cut[log]
	if !met {
		m.cut[log] = max(head.Seq, end)
		return
	}
	if head.Seq > first {
		w.fail("%s holds %v up to %d; it is cut at %d, and was held up to %d then", m, log, head.Seq, end, first)
	}
}

// sameDecisions checks that in the end every machine has the newest checkpoint.
func (w *World) sameDecisions() {
	if w.province == nil {
		return
	}
	want, err := w.hub.decider().Newest(communes[0])
	w.must(w.hub, err)
	for _, m := range w.machines {
		if !m.covers(communes[0]) {
			continue
		}
		if got, err := m.decider().Newest(communes[0]); w.must(m, err) && got != want {
			w.fail("%s knows of checkpoint %v; the newest is %v", m, got.At, want.At)
		}
	}
}

// believing is a Decider that can lose power at any write, for importing bundles.
type believing struct {
	Decider
	p *power
}

func (b believing) Believe(ctx context.Context, c reconcile.Believe) error {
	return b.p.write(func() error { return b.Decider.Believe(ctx, c) })
}

func (b believing) StoreGroup(cert []byte) error {
	return b.p.write(func() error { return b.Decider.StoreGroup(cert) })
}

// checkpoints returns the machine's replica.Checkpoints, or nil if it keeps none.
func (p *power) checkpoints() replica.Checkpoints {
	if d := p.m.decider(); d != nil {
		return believing{d, p}
	}
	return nil
}
