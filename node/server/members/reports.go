package members

import (
	"context"
	"encoding/json"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/loop"
)

func (c *Cluster) pollLoop() loop.Loop {
	return loop.Loop{Name: "cluster.poll", Every: PollInterval, Run: func(ctx context.Context) error {
		c.poll(ctx)
		return nil
	}}
}

// poll asks all other members for their reports. It returns them by device, together with this member's.
func (c *Cluster) poll(ctx context.Context) map[string]*Report {
	ctx, cancel := context.WithTimeout(ctx, CallTimeout)
	defer cancel()
	roster, _ := c.known()
	others := c.Others()
	answers := make([]*Report, len(others))
	var wg sync.WaitGroup
	for i, member := range others {
		wg.Go(func() { answers[i] = c.requestReport(ctx, member.raftName, roster.Serial) })
	}
	wg.Wait()

	reports := map[string]*Report{c.device(): c.ownReport(roster.Serial)}
	for i, report := range answers {
		if report == nil {
			continue
		}
		reports[others[i].Device.String()] = report
		if report.Roster != nil { // A member that was away may not even know the leader, so Raft can't tell it.
			c.adoptRoster(*report.Roster)
		}
	}
	c.keepReports(others, reports)
	return reports
}

func (c *Cluster) keepReports(others []Peer, reports map[string]*Report) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, member := range others {
		device := member.Device.String()
		if report := reports[device]; report != nil {
			c.readLong[member.Device] = report.ReadsLong
		}
		if answered, answers := c.reports[device] != nil, reports[device] != nil; answered != answers {
			if answers {
				c.cfg.Log.Info("another member answers", "connection", device)
			} else {
				c.cfg.Log.Warn("another member has ceased to answer", "connection", device)
			}
			c.cfg.Replica().Kick()
			c.wakeExchange.Notify()
		}
	}
	c.reports = reports
}

// requestReport returns a member's report, or nil if it doesn't answer.
func (c *Cluster) requestReport(ctx context.Context, raftName string, serial uint64) (report *Report) {
	message, err := json.Marshal(serial)
	if err == nil {
		message, err = c.cfg.Raft().Call(ctx, raftName, topicReport, message)
	}
	if err == nil {
		err = json.Unmarshal(message, &report)
	}
	if err != nil {
		c.cfg.Log.Debug("a member doesn't send its report", "error", err)
		return nil
	}
	return report
}

// ownReport describes this member. It includes the roster if that is newer than the serial that the asker has.
func (c *Cluster) ownReport(serial uint64) *Report {
	raft := c.cfg.Raft()
	standing := raft.Standing()
	report := &Report{
		Program: c.cfg.Program, Index: raft.Index(), Leads: raft.Leads(),
		Filling: standing.Filling, Stuck: c.diskFull(), Serves: c.Serving(), Kinds: c.kinds, ReadsLong: true,
	}
	c.cfg.AddToReport(report)
	for _, peer := range c.cfg.Replica().Peers() {
		if peer.Connected && !c.isServer(peer.Device) {
			report.Lines = append(report.Lines, peer.Device)
		}
	}
	if roster, _ := c.known(); roster.Serial > serial {
		report.Roster = &roster
	}
	return report
}

// Reports returns the reports of the latest poll by device, or nil before the first. The caller must not change them.
func (c *Cluster) Reports() map[string]*Report {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.reports
}

// answering returns the other members that answered the latest poll.
func (c *Cluster) answering() (answering []Peer) {
	reports := c.Reports()
	for _, member := range c.Others() {
		if reports[member.Device.String()] != nil {
			answering = append(answering, member)
		}
	}
	return answering
}

// ConnectedElsewhere returns the offices' machines that have a sync session with another member.
func (c *Cluster) ConnectedElsewhere() (devices []crdt.Device) {
	for member, report := range c.Reports() {
		if member != c.device() {
			devices = append(devices, report.Lines...)
		}
	}
	return devices
}

// Unavailable returns the names of the other members that didn't serve at the latest poll.
func (c *Cluster) Unavailable() (names []string) {
	reports := c.Reports()
	if reports == nil {
		return nil
	}
	for _, member := range c.Others() {
		if report := reports[member.Device.String()]; (report == nil || !report.Serves) && c.InGroup(member.Device) {
			names = append(names, member.Name)
		}
	}
	return names
}
