package daemon

import (
	"github.com/vungxa/vungxa/node/asks"
	"github.com/vungxa/vungxa/node/internal/base/memo"
	"github.com/vungxa/vungxa/node/internal/office/definitions"
	watchpart "github.com/vungxa/vungxa/node/internal/server/watch"
	"github.com/vungxa/vungxa/node/province"
	"github.com/vungxa/vungxa/node/rules"
	"github.com/vungxa/vungxa/node/watch"
)

func (d *Daemon) newWatch() *watchpart.Service {
	service := watchpart.NewService(watchpart.ServiceConfig{
		Env: d.env(), Device: d.self.Claims.Device, Directory: d.self.Directory, Heartbeats: d.health,
		Store: d.cluster.SharingEngine(), Connected: d.cluster.Connected, AtCentre: d.isCentre(),
		Attendance: d.attendance.From, DaysOff: d.daysOff, RevokedAtMS: d.checkpoints.RevokedAtMS,
		RoleNames: roleNames, MajorityLost: d.cluster.MajorityLost,
		Communes: func() ([]province.Standing, error) { return d.desk.List() },
		ClusterFacts: func(facts *watch.Facts) error {
			silent, err := d.uplink.Outage()
			facts.MembersOut, facts.CentreSilent = d.cluster.Unavailable(), silent != nil
			if state := d.rollback.State(); state != nil {
				facts.RestoredMS = state.NoticedMS
			}
			return err
		},
		Unusable: d.outdatedMachines().Count, Dangers: d.dangersAtServer(),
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

func (d *Daemon) outdatedMachines() *watchpart.Outdated {
	return &watchpart.Outdated{
		Asks:      asks.Reader{Records: d.engine, Pack: d.pack, Now: d.opts.Now},
		Rules:     d.newRuleBook().List,
		Registers: (&definitions.Book{Env: d.env(), Program: d.opts.Program}).TooOld,
		Revision: func() uint64 {
			return memo.Revision(d.engine, asks.Collection, rules.Collection, definitions.Copies, definitions.Reports)
		},
	}
}

func (d *Daemon) newNextSteps() *watchpart.Steps {
	return &watchpart.Steps{
		Unfiltered: d.engine, Pack: d.Pack, Monitor: d.watch, EachSignIn: d.accessLog().EachSignIn,
	}
}
