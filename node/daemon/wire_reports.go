package daemon

import (
	"context"
	"time"

	"github.com/vungxa/vungxa/node/internal/base/loop"
	"github.com/vungxa/vungxa/node/internal/feature/downlink"
	"github.com/vungxa/vungxa/node/internal/feature/findings"
	"github.com/vungxa/vungxa/node/internal/feature/part"
	"github.com/vungxa/vungxa/node/internal/people/damages"
	"github.com/vungxa/vungxa/node/internal/server/emergencies"
	"github.com/vungxa/vungxa/node/internal/server/totals"
	"github.com/vungxa/vungxa/node/reports"
)

func (d *Daemon) reportsPart() part.Part {
	desk := &reports.Desk{Engine: d.engine, Pack: d.Pack, Now: d.opts.Now}
	var again time.Duration
	recount := loop.Loop{
		Name: "reports.recount", Watch: append(reports.Collections(), damages.Collection),
		Next: func() time.Duration { return again }, Backoff: loop.Backoff{Max: time.Minute},
		Run: func(ctx context.Context) (err error) {
			// The saves of one dialog or one sync arrive one by one, and make one recount.
			if loop.Sleep(ctx, 2*time.Second); ctx.Err() == nil {
				again, err = desk.Recount(ctx)
			}
			return err
		},
	}
	return part.Part{Name: "reports", Findings: []findings.Rule{desk.Findings(d.engine)}, Loops: []loop.Loop{recount}}
}

// newTotals needs the uplink's part to be constructed first.
func (d *Daemon) newTotals() totals.Service {
	desk := &reports.Desk{
		Engine: d.engine, Pack: d.Pack, Now: d.opts.Now, SaveIn: d.SaveIn,
		Unconfirmed: downlink.Unconfirmed(d.communeRecords()),
	}
	config := d.self.Config
	t := &reports.Totals{Desk: desk, Province: config.Province.Name, Scope: config.Scopes[0], Uplink: d.uplink.Records}
	d.uplink.OnSendUrgent(totals.NoticeSender(t, d.engine))
	d.uplink.OnSendUrgent(t.Send)
	return totals.Service{Totals: t}
}

func (d *Daemon) newEmergencies() *emergencies.Service {
	desk := &reports.Desk{Engine: d.engine, Pack: d.Pack, Now: d.opts.Now, SaveIn: d.SaveIn, Centre: d.isCentre()}
	return &emergencies.Service{Reports: desk, Revisions: d.engine, Alarms: d.monitoring.Alarms}
}
