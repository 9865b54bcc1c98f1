package daemon

import (
	"github.com/vungxa/vungxa/node/internal/feature/part"
	"github.com/vungxa/vungxa/node/internal/server/emergencies"
	"github.com/vungxa/vungxa/node/reports"
)

func (d *Daemon) emergenciesPart(atCentre bool) part.Part {
	desk := &reports.Desk{Engine: d.engine, Pack: d.Pack, Now: d.opts.Now, SaveIn: d.SaveIn, Centre: atCentre}
	return (&emergencies.Service{Reports: desk, Revisions: d.engine, Alarms: d.monitoring.Alarms}).Part()
}
