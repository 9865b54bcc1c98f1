package daemon

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"errors"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/internal/personal/erasures"
	"github.com/vungxa/vungxa/sync/identity"
)

// erasures returns the service that gives and obeys orders to erase. It needs an open engine.
func (d *Daemon) erasures() *erasures.Service {
	if d.eraser != nil {
		return d.eraser
	}
	cfg := erasures.Config{
		Engine: d.engine, Pack: d.pack, Device: d.self.Claims.Device, Machines: d.machinesHolding, Now: d.opts.Now,
		Purge: d.purgeInBackground,
	}
	if d.self.Claims.Role == identity.RoleHub {
		cfg.Scrub = func(ctx context.Context) error {
			// Raft's files are scrubbed even while the bucket keeps a file, which may last.
			return errors.Join(d.scans.DeleteErased(ctx), d.currentHub().Scrub(ctx),
				d.backupJournal().Purged(ctx, d.journalServer()))
		}
		cfg.SaveIn, cfg.Silent = d.writer.SaveIn, d.isCentre()
		cfg.Nightly = d.purgesAtNight
	}
	d.eraser = erasures.New(cfg)
	return d.eraser
}

// purgesAtNight reports whether purging erased data from disk is slow enough to wait for night. Commands never wait.
func (d *Daemon) purgesAtNight() bool { return d.forRunning && d.store.Large() }

// machinesHolding returns the machines that are certified for a scope, without servers that have left the province.
func (d *Daemon) machinesHolding(scope crdt.Scope) (machines []erasures.Machine) {
	group, hasGroup := d.self.Directory.Group(scope)
	versions := map[crdt.Device]string{}
	if d.health != nil {
		for device, machine := range d.health.Machines() {
			versions[device] = machine.Last.Version
		}
	}
	for _, c := range d.self.Directory.All() {
		isMember := slices.ContainsFunc(group.Members, func(key ed25519.PublicKey) bool { return key.Equal(c.SealKey) })
		lost := d.self.Directory.IsCut(c.Device) || d.blocks.IsBlocked(c.Device)
		if !c.Covers(scope) || c.Role == identity.RoleHub && hasGroup && !isMember {
			continue
		}
		m := erasures.Machine{Device: c.Device, Name: c.Name, Lost: lost}
		if version := versions[c.Device]; !strings.HasPrefix(d.opts.Program, version) {
			m.Program = version
		}
		machines = append(machines, m)
	}
	slices.SortFunc(machines, func(a, b erasures.Machine) int { return cmp.Compare(a.Name, b.Name) })
	return machines
}
