package daemon

import (
	"github.com/vungxa/vungxa/node/internal/feature/part"
	"github.com/vungxa/vungxa/node/internal/server/relay"
)

// relayPart must be listed after the uplink and the errands.
func (d *Daemon) relayPart() part.Part {
	p := &relay.Province{
		Engine: d.engine, Uplink: d.uplink.Records, Scope: d.self.Config.Scopes[0], Pack: d.Pack,
		Communes: d.desk.Records(), All: d.rules.Communes, Machines: d.Writers,
		CatchUp: d.cluster.CatchUp, Now: d.opts.Now,
	}
	d.uplink.OnSend(p.SendStatuses)
	return p.Part()
}
