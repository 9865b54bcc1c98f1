package daemon

import (
	"cmp"
	"context"

	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/office/rules/rulesapi"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/server/requests"
	"github.com/vungxa/vungxa/node/server/roadmap"
	"github.com/vungxa/vungxa/node/server/roadmap/roadmapapi"
)

func (d *Daemon) openJournal() error {
	d.opts.Log = d.journal.Tee(d.opts.Log)
	return nil
}

func (d *Daemon) asksConfig() requests.Config {
	return requests.Config{Env: d.env(), LoadedPack: d.pack}
}

func (d *Daemon) newOfficeAsks() *requests.OfficeService {
	d.asks = requests.NewOffice(d.asksConfig(), requests.Reach{
		Device: d.self.Claims.Device, Name: d.self.Claims.Name, Version: d.opts.Program, Dir: d.dir,
		Journal: &d.journal,
		Measure: d.heartbeats.Measure, Damaged: func() int { return d.damage().Count },
		Recoverable: d.backups().HasRecoveryKey,
		LastBackup: func() (recovery.BackupNote, error) {
			last, err := d.backups().Last()
			return *cmp.Or(last, &recovery.BackupNote{}), err
		},
		BackUp: func(ctx context.Context, dir string) error {
			_, err := d.Backup(ctx, recovery.BackupOrder{To: dir, Program: d.opts.Program})
			return err
		},
		Doctor: d.doctorForProvince, Verify: d.Verify, RecoverFiles: d.lostFiles().Recover,
		SendHeartbeat: d.heartbeats.SendNow,
	}, d.newRuleBook(), &roadmap.Office{
		Engine: d.engine, Pack: d.pack, Map: roadmapapi.Shipped(d.roadmapFile(), d.pack), Now: d.opts.Now,
	})
	return d.asks
}

func (d *Daemon) doctorForProvince(ctx context.Context) (findings []requests.CheckFinding) {
	diagnosis := d.Diagnostics().Doctor(ctx)
	for _, c := range diagnosis.AnonymousProblems() {
		findings = append(findings, requests.CheckFinding{ID: c.ID, Result: c.Result, Finding: c.Finding, Advice: c.Advice})
	}
	return findings
}

// newRuleBook returns the rules of a node that can't send any.
func (d *Daemon) newRuleBook() *rules.Book {
	return &rules.Book{Pack: d.pack, Engine: d.engine, Now: d.opts.Now}
}

func (d *Daemon) newRules() rulesapi.Server {
	d.rules = d.newRuleBook()
	d.rules.Communes, d.rules.SaveIn = d.communes(), d.SaveIn
	return rulesapi.Server{Book: d.rules}
}

// roadmapPart runs the province's roadmap, which sends releases, rules and phases to the communes in waves. It must be
// listed after the parts for updates and rules, which supply the releases and rules.
func (d *Daemon) roadmapPart() part.Part {
	if d.roadmapFile() == nil {
		return part.Part{Name: "roadmap"}
	}
	d.roadmap = &roadmap.Province{
		Engine: d.engine, Scope: d.self.Config.Scopes[0], Pack: d.pack, SaveIn: d.SaveIn, Beats: d.health.Beats,
		Map:      roadmapapi.Current(d.roadmapFile(), d.pack, d.cluster.RoadmapOverride),
		Communes: func() ([]downlink.Commune, error) { return roadmapapi.Communes(d.watch) },
		Rules:    d.rules, Releases: d.provinceUpdates.Releases, Now: d.opts.Now, Rand: d.opts.Rand,
		CatchUp: d.provinceUpdates.CatchUp,
		Audit: func(ctx context.Context, by, action, version string) error {
			return d.acts().Note(ctx, audit.Act{Kind: audit.Update, By: by, About: action + " " + version})
		},
	}
	if d.isCentre() { // A round writes to communes, which the centre may not do.
		return part.Part{Name: "roadmap"}
	}
	return roadmapapi.Part(d.roadmap)
}

// Roadmap returns the province's roadmap. It is nil on other nodes.
func (d *Daemon) Roadmap() *roadmap.Province { return d.roadmap }

// roadmapFile returns the built-in roadmap for this node's pack, or nil if the program has none.
func (d *Daemon) roadmapFile() []byte {
	own := cmp.Or(d.self.Config.Commune, d.self.Config.Province)
	if own != nil && packs.Organisation(own.Code) != "" {
		return d.opts.OrganisationRoadmap
	}
	return d.opts.Roadmap
}
