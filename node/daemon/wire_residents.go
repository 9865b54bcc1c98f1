package daemon

import (
	"github.com/vungxa/vungxa/node/internal/feature/part"
	"github.com/vungxa/vungxa/node/internal/people/residents"
	"github.com/vungxa/vungxa/sync/identity"
)

func (d *Daemon) residentsPart() part.Part {
	return residents.New(residents.Config{
		Engine: d.engine, Pack: d.Pack, Merges: d.duplicates(), Scope: d.self.Config.Scopes[0], Now: d.opts.Now,
		Counts: d.self.Claims.Role == identity.RoleBox,
	}).Part()
}
