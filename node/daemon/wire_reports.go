package daemon

import (
	"github.com/vungxa/vungxa/node/internal/feature/downlink"
	"github.com/vungxa/vungxa/node/internal/feature/findings"
	"github.com/vungxa/vungxa/node/internal/feature/part"
	"github.com/vungxa/vungxa/node/internal/server/totals"
	"github.com/vungxa/vungxa/node/reports"
)

func (d *Daemon) reportsPart() part.Part {
	desk := &reports.Desk{Engine: d.engine, Pack: d.Pack, Now: d.opts.Now}
	return part.Part{Name: "reports", Findings: []findings.Rule{desk.Findings(d.engine)}}
}

// totalsPart needs the uplink's part to be constructed first.
func (d *Daemon) totalsPart() part.Part {
	desk := &reports.Desk{
		Engine: d.engine, Pack: d.Pack, Now: d.opts.Now, SaveIn: d.SaveIn,
		Unconfirmed: downlink.Unconfirmed(d.communeRecords()),
	}
	config := d.self.Config
	t := &reports.Totals{Desk: desk, Province: config.Province.Name, Scope: config.Scopes[0], Uplink: d.uplink.Records}
	d.uplink.OnSendUrgent(t.Send)
	return part.Part{Name: "totals", Routes: totals.Routes(t)}
}
