package daemon

import (
	"github.com/vungxa/vungxa/node/internal/feature/part"
	"github.com/vungxa/vungxa/node/internal/office/redating"
)

// redatingPart lets a leader correct the dates that a wrong clock gave.
func (d *Daemon) redatingPart() part.Part { return d.redating().Part() }

func (d *Daemon) redating() *redating.Service {
	return redating.New(redating.Config{
		Engine: d.engine, Pack: d.Pack, Clock: d.opts.clock, Scope: d.self.Config.Scopes[0], Device: d.self.Claims.Device,
		DeviceName: d.DeviceName,
	})
}
