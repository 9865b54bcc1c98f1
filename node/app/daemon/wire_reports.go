package daemon

import (
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/people/hamletforms"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/reportsapi"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/server/alarms/emergencies"
	"github.com/vungxa/vungxa/node/server/centre/totals"
)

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
	return &emergencies.Service{Reports: desk, Revisions: d.engine, Alarms: d.watch.Alarms, Hamlets: d.dangersAtServer()}
}

// dangersAtServer returns nil on a server that takes no forms from hamlets.
func (d *Daemon) dangersAtServer() func() ([]hamletforms.HamletDanger, error) {
	if _, has := d.Pack().Collection(hamletforms.Collection); !has || d.isCentre() {
		return nil
	}
	return d.newHamletDangers().List
}

func (d *Daemon) newHamletDangers() *hamletforms.Dangers {
	dangers := &hamletforms.Dangers{Env: d.env()}
	if d.self.Config.Province == nil {
		dangers.Reports = &reports.Desk{Engine: d.engine, Pack: d.Pack, Now: d.opts.Now}
	}
	return dangers
}

func (d *Daemon) officeReportsPart() part.Part {
	return reportsapi.OfficePart(d.env(), d.erasures(), erasures.Collection)
}
