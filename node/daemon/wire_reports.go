package daemon

import (
	"github.com/vungxa/vungxa/node/internal/feature/findings"
	"github.com/vungxa/vungxa/node/internal/feature/part"
	"github.com/vungxa/vungxa/node/reports"
)

func (d *Daemon) reportsPart() part.Part {
	desk := &reports.Desk{Engine: d.engine, Pack: d.Pack, Now: d.opts.Now}
	return part.Part{Name: "reports", Findings: []findings.Rule{desk.Findings(d.engine)}}
}
