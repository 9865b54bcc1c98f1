package uplink

import (
	"bytes"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/server/members"
)

// sender returns the other member that sends to the centre, or nil if this one does.
//
// That is the leader. But the leader's uplink may not reach the centre: its route may be down, and a centre with an
// earlier release admits only the uplink that came with the letter. A member whose uplink is ready then stands in.
func (u *Uplink) sender() *members.Peer {
	n := u.current.Load()
	best := candidate{u.cfg.Self.Claims.Device, n != nil && n.ready.Load(), u.cfg.Members.Leads()}
	var sender *members.Peer
	reports := u.cfg.Members.Reports()
	for _, member := range u.cfg.Members.Others() {
		report := reports[member.Device.String()]
		if report == nil || !report.Serves {
			continue
		}
		leads := report.Leads && !u.cfg.Members.Leads() // The report may be from before an election.
		if other := (candidate{member.Device, report.UplinkReady, leads}); other.precedes(best) {
			best, sender = other, &member
		}
	}
	return sender
}

// candidate is a member that might send.
type candidate struct {
	device       crdt.Device
	ready, leads bool
}

func (c candidate) precedes(other candidate) bool {
	switch {
	case c.ready != other.ready:
		return c.ready
	case c.leads != other.leads:
		return c.leads
	}
	return bytes.Compare(c.device[:], other.device[:]) < 0
}

// anotherIsReady reports whether another member's uplink could send.
func (u *Uplink) anotherIsReady() bool {
	reports := u.cfg.Members.Reports()
	return slices.ContainsFunc(u.cfg.Members.Others(), func(member members.Peer) bool {
		report := reports[member.Device.String()]
		return report != nil && report.UplinkReady
	})
}

// updateReady follows the connection of a node that may speak for the province.
func (u *Uplink) updateReady(n *openNode) {
	switch c := n.Connection(); {
	case c.Revoked, !c.CaughtUp:
		n.ready.Store(false)
	case !n.ready.Swap(true):
		u.wakeSend.Notify()
	}
}

// AddToReport tells the other members about this member's uplink.
func (u *Uplink) AddToReport(report *members.Report) {
	if u == nil {
		return
	}
	n := u.current.Load()
	report.Envoy, report.UplinkReady = n != nil, n != nil && n.ready.Load()
}
