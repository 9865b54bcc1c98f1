package daemon

import (
	"time"

	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/queues"
	"github.com/vungxa/vungxa/node/machine/heartbeat/lastseen"
	"github.com/vungxa/vungxa/node/office/registers/inboxapi"
	"github.com/vungxa/vungxa/sync/identity"
)

// queueSources returns the queues that this node's parts declare.
func (d *Daemon) queueSources() (all []queues.Source) {
	for _, p := range d.parts {
		all = append(all, p.Queues...)
	}
	return all
}

func (d *Daemon) findingRules() (all []findings.Rule) {
	for _, p := range d.parts {
		all = append(all, p.Findings...)
	}
	return all
}

func (d *Daemon) backlogsPart() part.Part {
	env := d.env()
	reporter := &queues.Reporter{
		Engine: d.engine, Pack: d.Pack, Scope: env.Scope,
		Sources: func() []queues.Source {
			return append(d.queueSources(), inboxapi.Queue(d.engine, d.Pack(), env.Scope, d.findingRules()))
		},
		Office: func() (queues.Office, bool, error) {
			isMain := d.self.Claims.Role == identity.RoleBox && d.revocation.RevokedAtMS() == 0
			if !isMain || d.provinceName() == "" || env.Clock.Doubted() {
				return queues.Office{}, false, nil
			}
			all, err := d.daysOff()
			daysOff := all.Of(downlink.CommuneOf(env.Scope))
			works := func(day time.Time) bool { return lastseen.IsWorkingDay(day, daysOff) }
			return queues.Office{AsOf: d.officeTime(), Works: works}, true, err
		},
	}
	return part.Part{Name: "backlogs", Loops: []loop.Loop{reporter.Loop()}}
}
