package daemon

import (
	"cmp"
	"context"

	"github.com/vungxa/vungxa/node/api"
	"github.com/vungxa/vungxa/node/asks"
	"github.com/vungxa/vungxa/node/internal/feature/part"
	"github.com/vungxa/vungxa/node/internal/office/errands"
	"github.com/vungxa/vungxa/node/internal/server/monitoring"
	"github.com/vungxa/vungxa/node/places"
	"github.com/vungxa/vungxa/node/roadmap"
)

func (d *Daemon) openJournal() error {
	d.opts.Log = d.journal.Tee(d.opts.Log)
	return nil
}

func (d *Daemon) errandsConfig() errands.Config {
	return errands.Config{Engine: d.engine, Pack: d.pack, Now: d.opts.Now, Rand: d.opts.Rand, Log: d.opts.Log}
}

func (d *Daemon) officeErrandsPart() part.Part {
	if _, ok := d.pack.Collection(asks.Collection); !ok { // This organisation never joins a province.
		return part.Part{Name: "errands"}
	}
	d.errands = errands.NewOffice(d.errandsConfig(), errands.Machine{
		Device: d.self.Claims.Device, Name: d.self.Claims.Name, Version: d.opts.Program, Dir: d.dir,
		Journal: &d.journal,
		Measure: d.heartbeats.Measure, Damaged: func() int { return d.damage().Count },
		Recoverable: d.backups().HasRecoveryKey,
		LastBackup: func() (api.BackupNote, error) {
			last, err := d.backups().Last()
			return *cmp.Or(last, &api.BackupNote{}), err
		},
		BackUp: func(ctx context.Context, dir string) error {
			_, err := d.Backup(ctx, BackupOrder{To: dir, Program: d.opts.Program})
			return err
		},
		Doctor: d.doctorForProvince, Verify: d.Verify, RecoverFiles: d.lostFiles().Recover,
		SendHeartbeat: d.heartbeats.SendNow,
	}, &roadmap.Office{Engine: d.engine, Pack: d.pack, Map: monitoring.ShippedRoadmap(d.opts.Roadmap, d.pack), Now: d.opts.Now})
	return d.errands.Part()
}

func (d *Daemon) doctorForProvince(ctx context.Context) (findings []asks.CheckFinding) {
	diagnosis := d.Diagnostics().Doctor(ctx)
	for _, c := range diagnosis.AnonymousProblems() {
		findings = append(findings, asks.CheckFinding{ID: c.ID, Result: c.Result, Finding: c.Finding, Advice: c.Advice})
	}
	return findings
}

func (d *Daemon) provinceErrandsPart() part.Part {
	_, communes, _ := places.Members(d.self.Config.Province.Code)
	d.provinceErrands = errands.NewProvince(d.errandsConfig(), communes, d.SaveIn)
	return d.provinceErrands.Part()
}

// rolloutPart runs the province's roadmap, which sends releases, rules and phases to the communes in waves. It must be
// listed after the parts for updates and errands, which supply the releases and rules.
func (d *Daemon) rolloutPart() part.Part {
	if d.opts.Roadmap == nil {
		return part.Part{Name: "rollout"}
	}
	d.roadmap = &roadmap.Province{
		Engine: d.engine, Scope: d.self.Config.Scopes[0], Pack: d.pack, SaveIn: d.SaveIn, Beats: d.health.Beats,
		Map:      monitoring.CurrentRoadmap(d.opts.Roadmap, d.pack, d.cluster.RoadmapOverride),
		Communes: func() ([]roadmap.Commune, error) { return monitoring.RoadmapCommunes(d.monitoring) },
		Rules:    d.provinceErrands.Rules, Releases: d.updater.Releases, Now: d.opts.Now, Rand: d.opts.Rand,
	}
	if d.isCentre() { // A round writes to communes, which the centre may not do.
		return part.Part{Name: "rollout"}
	}
	return monitoring.RoadmapPart(d.roadmap)
}

// Roadmap returns the province's roadmap. It is nil on other nodes.
func (d *Daemon) Roadmap() *roadmap.Province { return d.roadmap }
