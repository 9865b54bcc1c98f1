package demo

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/server/roadmap"
	"github.com/vungxa/vungxa/node/server/roadmap/waves"
)

// tourWaves is how many waves of the tour's release are open.
const tourWaves = 3

// sendRelease leaves a release on its way to the neighbours: the administrator has opened a wave on each of three days,
// and it has failed in one office of the last. The demo's own office runs a real program, so it is in no wave.
func (p *population) sendRelease(ctx context.Context) error {
	province, by := p.past.Roadmap(), Nodes[0].Officer.Name
	if province == nil {
		return errors.New("the tour needs Order.Phases")
	}
	day := midnight(p.now).AddDate(0, 0, -instructedDaysAgo)
	*p.clock = day.Add(calls)
	if err := p.publish(p.room, p.random, releaseGood); err != nil {
		return err
	}
	order := roadmap.RoadmapOrder{Do: roadmap.Release, Version: releaseGood}
	for _, n := range p.offices {
		n.version, order.Communes = "v"+releaseOld, append(order.Communes, n.office.Commune.Code)
	}
	for wave := 1; wave <= tourWaves; wave, day = wave+1, day.AddDate(0, 0, 1) {
		*p.clock = day.Add(calls)
		if err := province.Do(ctx, by, order); err != nil {
			return err
		}
		progress, err := province.ReadRelease(releaseGood)
		if err != nil {
			return err
		}
		codes := progress.Rollout.Communes(func(c waves.Recipient) bool { return c.Wave == wave })
		if err := p.install(ctx, codes, day.Add(22*time.Hour), wave == tourWaves); err != nil {
			return err
		}
		order = roadmap.RoadmapOrder{Do: "onward", Rollout: progress.Rollout.ID, Wave: wave}
	}
	return nil
}

// install has those of some offices that are still in touch update at a time. With oneFails, the first can't.
func (p *population) install(ctx context.Context, codes []string, at time.Time, oneFails bool) error {
	takes := func(n *neighbour) bool {
		return slices.Contains(codes, n.office.Commune.Code) && n.lastContact().After(at)
	}
	first := slices.IndexFunc(p.offices, takes)
	return p.visit(ctx, func(ctx context.Context, i int, o *openOffice) error {
		if !takes(o.neighbour) {
			return nil
		}
		segments, err := unsent(p.past.Engine(), o.scope(), map[crdt.LogID]uint64{}, p.past.Device())
		if err == nil {
			err = o.Ingest(ctx, segments)
		}
		if err != nil {
			return err
		}
		memoryMiB := int64(3900)
		if oneFails && i == first {
			memoryMiB = 480
		}
		o.setClock(at)
		desk := &reception.Desk{Engine: o.Engine, Pack: func() *schema.Pack { return p.pack }, Now: o.now}
		installer := p.newInstaller(o.neighbour, desk, o.Engine, p.room, memoryMiB)
		err = installer.follow(ctx, p.past.Roadmap().Releases.Shelf)
		o.version = "v" + installer.machine.Version
		return err
	})
}
