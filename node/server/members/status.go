package members

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
)

// Members polls the members and describes them, this one first. It implements api.Members.
func (a *Admin) Members(ctx context.Context) (ProvinceMembers, error) {
	c := a.cluster
	reports := c.poll(ctx)
	roster, _ := c.known()
	status := ProvinceMembers{Dir: c.cfg.Dir}
	voters, able := c.countVoters(reports)
	for _, peer := range append([]Peer{{Claims: c.self.Claims, address: a.cfg.Desk.SyncAddress()}}, c.Others()...) {
		device := peer.Device.String()
		entry, listed := roster.Find(device)
		if listed {
			peer.address = entry.Address
		}
		report := reports[device]
		member := ProvinceMember{
			Device: device, Name: peer.Name, Address: peer.address,
			Here: device == c.device(), State: memberState(entry, report),
		}
		if report != nil {
			member.Program, member.Index, member.Lines = report.Program, report.Index, len(report.Lines)
		}
		status.Members = append(status.Members, member)
	}
	status.Spare = max(0, able-voters/2-1)
	status.State = c.clusterState(status.Members, voters, able)
	if own := &status.Members[0]; status.State == stateLost && own.State == "filling" {
		own.State = "waits" // There is nobody to fill it.
	}
	problem, err := a.cfg.UplinkProblem()
	if problem != nil {
		status.Centre = jsontype.Reason(&node.Error{Message: *problem})
	}
	return status, err
}

// countVoters returns how many members vote, and how many of those count for a majority by their reports.
func (c *Cluster) countVoters(reports map[string]*Report) (voters, able int) {
	roster, _ := c.known()
	for _, peer := range append([]Peer{{Claims: c.self.Claims}}, c.Others()...) {
		if entry, _ := roster.Find(peer.Device.String()); entry.Change != Joins {
			voters++
			if reports[peer.Device.String()].Able() {
				able++
			}
		}
	}
	return voters, able
}

// MajorityLost reports whether this member couldn't reach most of the members at the latest poll.
func (c *Cluster) MajorityLost() bool {
	reports := c.Reports()
	if reports == nil || !c.Clustered() || c.removed() {
		return false
	}
	voters, able := c.countVoters(reports)
	return able <= voters/2
}

// stateLost is the state of a cluster whose majority can't be reached.
const stateLost = "lost"

// clusterState returns the API's word for the whole cluster. Of the members that vote, able ones count for a majority.
func (c *Cluster) clusterState(all []ProvinceMember, voters, able int) string {
	anyIs := func(state string) bool {
		return slices.ContainsFunc(all, func(m ProvinceMember) bool { return m.State == state })
	}
	full := 0
	for _, m := range all {
		if m.State == "full" {
			full++
		}
	}
	switch {
	case c.Clustered() && c.removed():
		return "removed"
	case able <= voters/2 && able+full > voters/2 && !c.Outdated():
		return "full"
	case able <= voters/2, c.Outdated():
		return stateLost
	case len(all) == 1 && !c.Clustered():
		return "alone"
	case len(all) == 1, anyIs(string(Joins)), anyIs(string(Leaves)):
		return "changing"
	case able < voters, anyIs("waits"):
		return "short"
	}
	return "whole"
}

// memberState returns the API's word for one member.
func memberState(entry Member, report *Report) string {
	switch {
	case entry.Change != "":
		return string(entry.Change)
	case report == nil:
		return "away"
	case report.Stuck:
		return "full"
	case report.Filling:
		return "filling"
	case !report.Serves:
		return "waits"
	case report.Leads:
		return "leads"
	}
	return "serves"
}
