package daemon

import (
	"context"
	"fmt"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/node/machine/backups"
	"github.com/vungxa/vungxa/node/machine/maintenance"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/sync/identity"
)

// dailyBackups returns the scheduler of daily backups. A running node makes it with its parts, a command on first use.
func (d *Daemon) dailyBackups() *backups.Scheduler {
	if d.scheduler == nil {
		service, halfSpeed := d.backups(), maintenance.HalfSpeed(d.opts.clock.Steady)
		service.Node.Rest = func(ctx context.Context) {
			if d.forRunning && d.store.Large() {
				halfSpeed(ctx)
			}
		}
		d.scheduler = backups.NewScheduler(backups.SchedulerConfig{
			Service: service, Zone: deadline.Vietnam, SameDisk: datadir.SameDisk, Colleagues: d.colleaguesBackup,
			Announce: d.announceBackup, KnowsMore: d.backupKnowsMore,
			Journal: d.journalState(),
			Audit: func(ctx context.Context, by, about string) error {
				about = fmt.Sprintf("%.300s", about) // A path can be longer than an event has room for.
				return d.acts().Note(ctx, audit.Act{Kind: audit.DailyBackup, By: by, About: about})
			},
		})
	}
	return d.scheduler
}

// colleaguesBackup returns the newest backup that the heartbeats of this office's other machines report, or those of
// this province's other servers.
func (d *Daemon) colleaguesBackup() (newest time.Time) {
	own := d.self.Claims
	for device, machine := range d.health.Machines() {
		claims, known := d.self.Directory.ByDevice(device)
		alike := known && (claims.Role == identity.RoleHub) == (own.Role == identity.RoleHub)
		if made, ok := machine.Last.BackupTime(); ok && alike && device != own.Device && made.After(newest) {
			newest = made
		}
	}
	return newest
}

// isBackedUp reports whether a machine of this office has a recent backup: this one a daily one, and another by its
// last heartbeat.
func (d *Daemon) isBackedUp(device crdt.Device) (bool, error) {
	if device == d.self.Claims.Device {
		return d.dailyBackups().HasRecent()
	}
	machine, heard := d.health.Machines()[device]
	if !heard {
		return false, nil
	}
	made, ok := machine.Last.BackupTime()
	return ok && d.opts.Now().Sub(made).Abs() < officestatus.BackupOldAfter, nil
}

// ConfigureDailyBackups adds a destination for the daily backups and makes its first backup, or removes one.
func (d *Daemon) ConfigureDailyBackups(
	ctx context.Context, request backups.DailyRequest,
) (recovery.BackupReport, error) {
	return d.dailyBackups().Configure(ctx, request)
}
