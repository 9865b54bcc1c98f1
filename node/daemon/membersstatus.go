package daemon

import (
	"context"
	"encoding/json"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/api"
	"github.com/vungxa/vungxa/node/members"
)

// answerWait is how long another member may take to say how it is.
const answerWait = 3 * time.Second

// report says how this member is, to one whose roster has a serial.
func (d *Daemon) report(serial uint64) *members.Report {
	s := d.hub.Standing()
	out := &members.Report{
		Program: d.opts.Program, Index: d.hub.Index(), Leads: d.hub.Leads(), Filling: s.Filling, Stuck: s.Stuck, Serves: !d.together() || d.members.door.Open(),
	}
	out.Envoy, _ = d.envoyHere() // one whose key can't be read sends nothing
	if d.sender != nil {
		c := d.sender.Contact()
		out.AuthorityMS, out.AuthorityTrouble = c.AtMS, c.Trouble
	}
	for _, p := range d.replica.Peers() {
		if p.Connected && !d.isHub(p.Device) {
			out.Lines = append(out.Lines, p.Device)
		}
	}
	if r, _ := d.known(); r.Serial > serial {
		out.Roster = &r
	}
	return out
}

// survey asks all other members how they are, and gives the reports by device, with its own.
func (d *Daemon) survey(ctx context.Context) map[string]*members.Report {
	ctx, stop := context.WithTimeout(ctx, answerWait)
	defer stop()
	r, _ := d.known()
	others := d.otherMembers()
	answers := make([]*members.Report, len(others))
	var wg sync.WaitGroup
	for i, m := range others {
		wg.Go(func() { answers[i] = d.askReport(ctx, m.raft, r.Serial) })
	}
	wg.Wait()
	reports := map[string]*members.Report{d.device(): d.report(r.Serial)}
	for i, a := range answers {
		if a == nil {
			continue
		}
		if reports[others[i].Device.String()] = a; a.Roster != nil { // who was away may not know the leader yet
			d.hearRoster(*a.Roster)
		}
	}
	d.members.mu.Lock()
	defer d.members.mu.Unlock()
	for _, m := range others {
		device := m.Device.String()
		if was, is := d.members.reports[device] != nil, reports[device] != nil; was != is {
			d.opts.Log.Warn("a member has begun or ceased to answer", "member", m.Name, "answers", is)
			d.replica.Kick()
			d.members.answered.wake()
		}
	}
	d.members.reports = reports
	return reports
}

// askReport gives nil of a member that doesn't answer.
func (d *Daemon) askReport(ctx context.Context, member string, serial uint64) (report *members.Report) {
	b, err := json.Marshal(serial)
	if err == nil {
		b, err = d.hub.Call(ctx, member, aboutReport, b)
	}
	if err == nil {
		err = json.Unmarshal(b, &report)
	}
	if err != nil {
		d.opts.Log.Debug("a member doesn't say how it is", "error", err)
		return nil
	}
	return report
}

func (d *Daemon) keepSurveying(ctx context.Context) error {
	for wait := time.Duration(0); pauseFor(ctx, wait, nil); wait = surveyed {
		d.survey(ctx)
	}
	return nil
}

// reported is the last survey, which is shared.
func (d *Daemon) reported() map[string]*members.Report {
	d.members.mu.Lock()
	defer d.members.mu.Unlock()
	return d.members.reports
}

// linesElsewhere are the offices' machines that have a session with another member.
func (d *Daemon) linesElsewhere() (all []crdt.Device) {
	for device, r := range d.reported() {
		if device != d.device() {
			all = append(all, r.Lines...)
		}
	}
	return all
}

// membersOut names the other members that didn't serve when they were last asked.
func (d *Daemon) membersOut() (names []string) {
	reports := d.reported()
	for _, m := range d.otherMembers() {
		if r := reports[m.Device.String()]; reports != nil && (r == nil || !r.Serves) && d.inGroup(m.Device) {
			names = append(names, m.Name)
		}
	}
	return names
}

// Members implements api.Members.
func (d *Daemon) Members(ctx context.Context) (out api.ProvinceMembers, err error) {
	if _, err := d.Province(); err != nil {
		return out, err
	}
	reports := d.survey(ctx)
	r, _ := d.known()
	all := append([]otherMember{{Claims: d.self.Claims, address: d.desk.peers()[0].Address}}, d.otherMembers()...)
	voters, able := 0, 0
	for _, m := range all {
		listed, ok := r.Find(m.Device.String())
		if ok {
			m.address = listed.Address
		}
		report := reports[m.Device.String()]
		one := api.ProvinceMember{Device: m.Device.String(), Name: m.Name, Address: m.address, Here: m.Device == d.self.Claims.Device, State: stateOf(listed, report)}
		if report != nil {
			one.Program, one.Index, one.Lines = report.Program, report.Index, len(report.Lines)
		}
		if listed.Change != members.Joins {
			if voters++; report.Able() {
				able++
			}
		}
		out.Members = append(out.Members, one)
	}
	out.Dir, out.Spare, out.State = d.dir, max(0, able-voters/2-1), "whole"
	switch {
	case d.removed() && d.together():
		out.State = "removed"
	case able <= voters/2, d.outdated():
		if out.State = "lost"; out.Members[0].State == "filling" { // from nobody
			out.Members[0].State = "waits"
		}
	case len(all) == 1 && !d.together():
		out.State = "alone"
	case slices.ContainsFunc(out.Members, func(m api.ProvinceMember) bool { return m.State == "joins" || m.State == "leaves" }) || len(all) == 1:
		out.State = "changing"
	case able < voters || slices.ContainsFunc(out.Members, func(m api.ProvinceMember) bool { return m.State == "waits" }):
		out.State = "short"
	}
	silent, err := d.centreSilent()
	if silent != nil {
		out.Centre = api.Trouble(&node.Error{Message: *silent})
	}
	return out, err
}

// stateOf is how a member stands, as the HTTP interface calls it.
func stateOf(m members.Member, r *members.Report) string {
	switch {
	case m.Change != "":
		return string(m.Change)
	case r == nil:
		return "away"
	case r.Stuck:
		return "full"
	case r.Filling:
		return "filling"
	case !r.Serves:
		return "waits"
	case r.Leads:
		return "leads"
	}
	return "serves"
}

// passedBeat is a word about how an office's machine is, which one member has heard.
type passedBeat struct {
	By   crdt.Device `json:"by"`
	Word []byte      `json:"word"`
}

// beatsWaiting is how many wait to be passed on. Further ones are dropped: the next says as much.
const beatsWaiting = 1024

// passBeats tells the other members what offices say here, so that each shows all of them.
func (d *Daemon) passBeats(ctx context.Context) error {
	for {
		select {
		case <-ctx.Done():
			return nil
		case beat := <-d.members.beats:
			question, err := json.Marshal(beat)
			if err != nil {
				return err
			}
			d.tellOthers(ctx, question)
		}
	}
}

func (d *Daemon) tellOthers(ctx context.Context, beat []byte) {
	reports := d.reported()
	for _, m := range d.otherMembers() {
		if reports[m.Device.String()] == nil {
			continue
		}
		if _, err := d.hub.Call(ctx, m.raft, aboutBeat, beat); err != nil {
			d.opts.Log.Debug("a member doesn't hear how an office is", "error", err)
		}
	}
}

func (d *Daemon) takeBeat(question []byte) error {
	var beat passedBeat
	if err := json.Unmarshal(question, &beat); err != nil {
		return err
	}
	return d.health.Read(beat.By, beat.Word)
}
