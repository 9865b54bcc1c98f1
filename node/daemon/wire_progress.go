package daemon

import (
	"github.com/vungxa/vungxa/node/internal/feature/part"
	"github.com/vungxa/vungxa/node/internal/server/progress"
	"github.com/vungxa/vungxa/node/internal/server/roadmap"
)

// progressPart lets the centre guide the roadmap. It must be listed after the parts for the rollout and the uplink.
func (d *Daemon) progressPart() part.Part {
	cfg := progress.Config{Pack: d.Pack, Map: roadmap.Shipped(d.opts.Roadmap, d.pack), Now: d.opts.Now}
	if d.isCentre() {
		return (&progress.Centre{Config: cfg, Provinces: d.communeRecords()}).Part()
	}
	province := &progress.Province{
		Config: cfg, Code: d.self.Config.Province.Code, Figures: d.engine.Figures, Roadmap: d.roadmap.Read,
		Offices: d.monitoring.Offices, Regions: d.monitoring.Regions, Uplink: d.uplink.Records,
	}
	if d.roadmap != nil { // In a program that has none, Map fails, and the routes answer with its error.
		d.uplink.OnSend(province.Send)
	}
	return province.Part()
}
