package daemon

import (
	"context"
	"iter"

	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/node/machine/updates"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/storage/store"
)

func (d *Daemon) newReleaseTransfer() *updates.Transfer {
	return updates.NewTransfer(updates.TransferConfig{
		Self: d.self, Records: d.engine, Shelf: updates.OpenShelf(d.dir, d.opts.Now),
		AmongMembers: d.cluster.IsMemberSession, Paused: d.filesWait, Log: d.opts.Log,
	})
}

func (d *Daemon) updatesConsole() updates.Console {
	return updates.Console{
		Name: d.atConsole(),
		Audit: func(ctx context.Context, event audit.Act) error {
			return store.IgnoreReadOnly(d.acts().Note(ctx, event))
		},
		CheckTrust: func(ctx context.Context) error {
			if d.Protected() && cmdguard.OperatorOf(ctx).Name == "" {
				return cmdguard.ErrNotAdmitted
			}
			return nil
		},
	}
}

func (d *Daemon) officeUpdatesPart() part.Part {
	_, notProvince := d.Province()
	d.officeUpdates = updates.NewOffice(updates.OfficeConfig{
		Transfer: d.transfer, Dir: d.dir, Version: d.opts.Program, Console: d.updatesConsole(), Save: d.engine.Save,
		Syncer:   func() updates.Syncer { return d.replica },
		Calendar: (&reception.Desk{Engine: d.engine, Pack: d.Pack, Now: d.opts.Now}).Calendar,
		Unlock:   d.checkReopens,
		PageURL:  d.URL, Restart: d.opts.Again, Slots: d.opts.Slots, NotProvince: notProvince,
		Now: d.opts.Now, Log: d.opts.Log,
	})
	return d.officeUpdates.Part()
}

func (d *Daemon) newProvinceUpdates() *updates.ProvinceService {
	cfg := updates.ProvinceConfig{
		Transfer: d.transfer, Console: d.updatesConsole(), Store: d.store, StoreItem: d.engine.StoreLocal,
		SaveIn: d.SaveIn, Joined: d.desk.JoinedCommunes, Now: d.opts.Now,
		OpenKey: d.desk.OpenKey, Fleet: d.machinesInUse,
	}
	cfg.Communes = d.communes()
	if d.roadmapFile() != nil { // The roadmap is built after this part.
		cfg.WithdrawAll = func(ctx context.Context, by, version string) error {
			return d.roadmap.WithdrawRelease(ctx, by, version)
		}
	}
	if d.cluster.Clustered() {
		cfg.Cluster = &updates.Cluster{
			Ready: d.cluster.CatchUp,
			Share: d.Share, Serves: d.cluster.CheckServing, AskOthers: d.askForMissingParts,
			Announce: func(hash [32]byte) { d.replica.Came(hash) },
		}
	}
	d.provinceUpdates = updates.NewProvince(cfg)
	return d.provinceUpdates
}

func (d *Daemon) machinesInUse() (map[string][]updates.FleetMachine, error) {
	all, err := d.attendance.Machines()
	heard, byCommune := d.health.Machines(), map[string][]updates.FleetMachine{}
	for _, m := range all {
		if !m.NotInUse {
			byCommune[m.Commune()] = append(byCommune[m.Commune()], updates.FleetMachine{
				Device: m.Device.String(), Name: m.Name, Version: heard[m.Device].Last.Version, HeardMS: m.LastMS,
			})
		}
	}
	return byCommune, err
}

func (d *Daemon) askForMissingParts(ctx context.Context, question []byte) iter.Seq[[]byte] {
	return func(yield func([]byte) bool) {
		for _, m := range d.cluster.Others() {
			if answer, err := d.cluster.Call(ctx, m, topicMissingParts, question); err == nil && !yield(answer) {
				return
			}
		}
	}
}
