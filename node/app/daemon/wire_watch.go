package daemon

import (
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/office/registers/definitions"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
	"github.com/vungxa/vungxa/node/server/monitor"
	"github.com/vungxa/vungxa/node/server/requests"
)

func (d *Daemon) newWatch() *monitor.Service {
	service := monitor.NewService(monitor.ServiceConfig{
		Env: d.env(), Device: d.self.Claims.Device, Directory: d.self.Directory, Heartbeats: d.health,
		Store: d.cluster.SharingEngine(), Connected: d.cluster.Connected, AtCentre: d.isCentre(),
		Attendance: d.attendance.From, DaysOff: d.daysOff, RevokedAtMS: d.checkpoints.RevokedAtMS,
		RoleNames: roleNames, MajorityLost: d.cluster.MajorityLost, Practice: d.self.Config.IsPractice(),
		Communes: func() ([]invitations.Standing, error) { return d.desk.List() },
		ClusterFacts: func(facts *monitor.Facts) error {
			silent, err := d.uplink.Outage()
			facts.MembersOut, facts.CentreSilent = d.cluster.Unavailable(), silent != nil
			if state := d.rollback.State(); state != nil {
				facts.RestoredMS = state.NoticedMS
			}
			return err
		},
		Unusable: d.outdatedMachines().Count, Dangers: d.dangersAtServer(), Queues: d.queueSources,
		ExpectingEntries: func() (map[string]string, error) {
			if d.roadmap == nil {
				return nil, nil
			}
			return d.roadmap.ExpectingEntries()
		},
	})
	service.Alarms.PageURL = d.self.Config.PublicURL()
	return service
}

func (d *Daemon) outdatedMachines() *monitor.Outdated {
	return &monitor.Outdated{
		Asks:      requests.Reader{Records: d.engine, Pack: d.pack, Now: d.opts.Now},
		Rules:     d.newRuleBook().List,
		Registers: (&definitions.Book{Env: d.env(), Program: d.opts.Program}).TooOld,
		Revision: func() uint64 {
			return memo.Revision(d.engine, requests.Collection, rules.Collection, definitions.Copies, definitions.Reports)
		},
	}
}

func (d *Daemon) newNextSteps() *monitor.Steps {
	return &monitor.Steps{
		Unfiltered: d.engine, Pack: d.Pack, Monitor: d.watch, EachSignIn: d.accessLog().EachSignIn,
		Practice: d.self.Config.IsPractice(),
	}
}
