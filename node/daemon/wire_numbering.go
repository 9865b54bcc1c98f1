package daemon

import (
	"github.com/vungxa/vungxa/node/internal/feature/part"
	"github.com/vungxa/vungxa/node/internal/office/numbering"
	"github.com/vungxa/vungxa/sync/identity"
)

// consecutiveNumbersPart gives incoming and outgoing documents their numbers of the year.
func (d *Daemon) consecutiveNumbersPart() part.Part {
	return numbering.New(numbering.Config{
		Engine: d.engine, Pack: d.Pack, Scope: d.self.Config.Scopes[0], Device: d.self.Claims.Device.String(),
		Machines: d.officeMachines, Now: d.opts.Now, Clock: d.opts.clock, Rand: d.opts.Rand,
	}).Part()
}

func (d *Daemon) officeMachines() (all []numbering.NumberingMachine) {
	for _, c := range d.self.Directory.All() {
		if c.Role != identity.RoleHub && !d.isLost(c) {
			all = append(all, numbering.NumberingMachine{Device: c.Device.String(), Name: d.displayName(c)})
		}
	}
	return all
}
