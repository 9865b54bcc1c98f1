package daemon

import (
	"github.com/vungxa/vungxa/node/server/centre/progress"
	"github.com/vungxa/vungxa/node/server/centre/relay"
	"github.com/vungxa/vungxa/node/server/roadmap/roadmapapi"
)

// This file wires what passes between a province and the centre through the uplink.

// newRelay must be listed after the uplink and the rules.
func (d *Daemon) newRelay() *relay.Province {
	p := &relay.Province{
		Env: d.env(), Uplink: d.uplink.Records, Communes: d.desk.Records(), All: d.rules.Communes,
		Machines: d.Writers, CatchUp: d.cluster.CatchUp,
	}
	d.uplink.OnSend(p.SendStatuses)
	return p
}

func (d *Daemon) newCentreRelay() *relay.Centre {
	return &relay.Centre{Unfiltered: d.engine, Joined: d.desk.JoinedCommunes}
}

func (d *Daemon) progressConfig() progress.Config {
	return progress.Config{Pack: d.Pack, Map: roadmapapi.Shipped(d.opts.Roadmap, d.pack), Now: d.opts.Now}
}

func (d *Daemon) newCentreProgress() *progress.Centre {
	return &progress.Centre{Config: d.progressConfig(), Provinces: d.communeRecords()}
}

// newProgress must be listed after the parts for the roadmap and the uplink.
func (d *Daemon) newProgress() *progress.Province {
	province := &progress.Province{
		Config: d.progressConfig(), Code: d.self.Config.Province.Code, Figures: d.engine.Figures,
		Roadmap: d.roadmap.Read, Offices: d.watch.Offices, Regions: d.watch.Regions, Uplink: d.uplink.Records,
	}
	if d.roadmap != nil { // In a program that has none, Map fails, and the routes answer with its error.
		d.uplink.OnSend(province.Send)
	}
	return province
}
