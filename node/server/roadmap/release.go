package roadmap

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/machine/updates"
	"github.com/vungxa/vungxa/node/server/roadmap/waves"
)

type releaseCargo struct{ *Province }

func (c releaseCargo) offer(ctx context.Context, by string, r *rollout, communes []string) error {
	return c.Releases.Offer(ctx, by, r.Subject, communes, false)
}

func (c releaseCargo) takeBack(ctx context.Context, by string, r *rollout) error {
	return c.Releases.Withdraw(ctx, by, r.Subject, nil)
}

// hold withdraws a paused or stopped release from the offices that don't run it yet. Only the machines that have
// answered count, so that a PC which is off doesn't make the others go back.
func (c releaseCargo) hold(ctx context.Context, by string, r *rollout) error {
	outcomes, err := c.Releases.Outcomes(r.Subject) // since the last round too
	lags := func(m updates.Report) bool { return m.State != updates.Running }
	runs := map[string]bool{}
	for _, o := range outcomes {
		runs[o.Commune] = len(o.Machines) > 0 && !slices.ContainsFunc(o.Machines, lags)
	}
	spared := r.Communes(func(to waves.Recipient) bool {
		return r.Offered(to) && to.State == waves.Waiting && !runs[to.Code]
	})
	if err != nil || len(spared) == 0 {
		return err
	}
	return c.Releases.Hold(ctx, by, r.Subject, spared)
}

func (c releaseCargo) evidence(r *rollout) (map[string]waves.Evidence, error) {
	outcomes, err := c.Releases.Outcomes(r.Subject)
	said := map[string]waves.Evidence{}
	for _, o := range outcomes {
		e := waves.Evidence{Returned: o.State == updates.Back}
		switch {
		case o.State == updates.Failed:
			e.Fault = cmp.Or(string(o.Reason), string(updates.Failed))
		case o.Withdrawn && r.State == waves.Going: // by the command line: that must open no wave
			e.Returned = true
		case o.State == updates.Running:
			e.TookMS = max(1, o.AtMS)
		}
		for _, m := range o.Machines {
			if m.State == o.State {
				e.Traits = append(e.Traits, traitsOf(m)...)
			}
		}
		for _, m := range o.Lagging {
			e.Lagging, e.HeardMS = append(e.Lagging, m.Name), max(e.HeardMS, m.HeardMS)
		}
		said[o.Commune] = e
	}
	return said, err
}

// traitsOf returns a machine's memory and system as labels. Memory is rounded up to GiB, as systems report a bit less.
func traitsOf(m updates.Report) (traits []string) {
	if m.MemoryMiB > 0 {
		traits = append(traits, fmt.Sprint("memory:", (m.MemoryMiB+1023)/1024))
	}
	if m.System != "" {
		traits = append(traits, "system:"+m.System)
	}
	return traits
}

func (p *Province) versions() ([]string, error) {
	releases, err := p.Releases.Releases()
	versions := []string{}
	for _, r := range releases {
		versions = append(versions, r.Version)
	}
	return versions, err
}

// smallMachines finds the communes in which a machine has ever reported 1 GiB of memory or less.
func (p *Province) smallMachines() (map[string]bool, error) {
	outcomes, err := p.Releases.Outcomes("")
	small := map[string]bool{}
	for _, o := range outcomes {
		if slices.ContainsFunc(o.Machines, func(m updates.Report) bool { return m.MemoryMiB > 0 && m.MemoryMiB <= 1024 }) {
			small[o.Commune] = true
		}
	}
	return small, err
}

// reasons returns readable texts for the faults of releases.
func reasons(shown []RolloutShown) map[string]node.Text {
	said := map[string]node.Text{}
	for _, r := range shown {
		for _, e := range r.Story {
			if r.Kind == Release && e.What == waves.Fault {
				said[e.Why] = updates.Says(updates.Reason(e.Why))
			}
		}
	}
	return said
}
