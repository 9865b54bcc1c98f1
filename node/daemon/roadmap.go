package daemon

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/roadmap"
	"github.com/vungxa/vungxa/sync/fleet"
)

// road is what a node keeps of the roadmap.
type road struct {
	once     sync.Once
	province *roadmap.Province
	shipped  func() (*roadmap.Map, error)
}

func (d *Daemon) openRoad() {
	d.road.shipped = sync.OnceValues(func() (*roadmap.Map, error) { return roadmap.Read(d.opts.Roadmap, d.pack) })
	if d.desk != nil && d.opts.Roadmap != nil {
		d.road.province = &roadmap.Province{
			Engine: d.engine, Scope: d.self.Config.Scopes[0], Pack: d.pack, Map: d.provinceMap, Communes: d.communesOnRoad,
			Beats: d.health.Beats, SaveIn: d.SaveIn, Rules: d.ruleBook(), Releases: d.updater.Releases, Now: d.opts.Now, Rand: d.opts.Rand,
		}
	}
}

// Roadmap is nil except at a province.
func (d *Daemon) Roadmap() *roadmap.Province {
	d.road.once.Do(d.openRoad)
	return d.road.province
}

// onRoad is nil except in a commune's office.
func (d *Daemon) onRoad() *roadmap.Office {
	if !d.canBeAsked() {
		return nil
	}
	d.road.once.Do(d.openRoad)
	return &roadmap.Office{Engine: d.engine, Pack: d.pack, Map: d.road.shipped, Now: d.opts.Now}
}

// provinceMap reads the province's own file each time, so that a change needs no restart.
func (d *Daemon) provinceMap() (*roadmap.Map, error) {
	own, _, err := d.cluster.RoadmapOverride()
	if err != nil {
		return nil, err
	} else if !own.Present {
		return d.road.shipped()
	}
	return roadmap.Read(own.Content, d.pack)
}

func (d *Daemon) communesOnRoad() (all []roadmap.Commune, err error) {
	facts, errFacts := d.monitoring.Facts()
	watched, errWatched := d.monitoring.Offices()
	offices := watched.Offices // those that have joined, in the same order
	for _, of := range facts.Communes {
		c := roadmap.Commune{Code: of.Code, Name: of.Name, Machines: map[crdt.Device]fleet.Machine{}}
		if len(offices) > 0 && offices[0].Code == of.Code {
			o := offices[0]
			c.Joined, c.Region, c.Line, c.BackupMS, offices = true, o.Site.Region, o.Site.Line, o.BackupMS, offices[1:]
			if o.LastMS != nil {
				c.HeardMS = *o.LastMS
			}
		}
		for _, m := range of.Machines {
			if m.CutMS == 0 {
				c.Machines[m.Device] = m.Machine
			}
		}
		all = append(all, c)
	}
	return all, errors.Join(errFacts, errWatched)
}

// roadEvery is the time between rounds. The first waits too, so offices can reconnect after a start.
const roadEvery = 5 * time.Minute

// followRoad makes the roadmap's rounds until ctx ends.
func (d *Daemon) followRoad(ctx context.Context) error {
	if d.Roadmap() == nil {
		return nil
	}
	tick := time.NewTicker(roadEvery)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
		}
		if err := d.Roadmap().Round(ctx); err != nil && ctx.Err() == nil {
			d.opts.Log.Error("a round of the roadmap failed; the next one tries again", "error", err)
		}
	}
}
