package daemon

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/machine/maintenance"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/sync/identity"
)

// troubles returns what this machine's heartbeats report. A province looks after its own uplink.
func (d *Daemon) troubles(ctx context.Context) trouble.Set {
	if d.isUplink {
		return 0
	}
	return d.Diagnostics().Troubles(ctx)
}

// otherTroubles returns the troubles that need no wording of their own in package doctor.
func (d *Daemon) otherTroubles() (codes []trouble.Code, err error) {
	if d.storeHasStopped() || d.health.CannotStore() || d.damage().ReadOnly {
		codes = append(codes, trouble.CannotStore)
	}
	views, err := d.engine.Views()
	failed := func(v engine.ViewState) bool { return v.Err != nil && node.CodeOf(v.Err) != node.ReadOnly }
	if slices.ContainsFunc(views, failed) {
		codes = append(codes, trouble.View)
	}
	return codes, err
}

// recoversOften also covers the store of a server's uplink.
func (d *Daemon) recoversOften() (bool, error) {
	often, err := maintenance.RecoversOften(d.dir, d.opts.Now())
	if uplink := d.routing.uplink.Load(); uplink != nil && !often && err == nil {
		return uplink.recoversOften()
	}
	return often, err
}

func (d *Daemon) outages() (all []trouble.Outage, err error) {
	if d.mirrors != nil {
		all, err = d.mirrors.Outages()
	}
	if d.scans != nil {
		all = append(all, d.scans.Outages()...)
	}
	return all, err
}

func (d *Daemon) otherMembers() (all []identity.Claims) {
	for _, peer := range d.cluster.Others() {
		all = append(all, peer.Claims)
	}
	return all
}

// isBackedUpDaily is like isBackedUp, but doesn't count a machine that is only backed up by hand.
func (d *Daemon) isBackedUpDaily(device crdt.Device) (bool, error) {
	if device != d.self.Claims.Device && d.health.Machines()[device].Last.DailyBackup == 0 {
		return false, nil
	}
	return d.isBackedUp(device)
}
