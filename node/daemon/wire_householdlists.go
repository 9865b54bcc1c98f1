package daemon

import (
	"github.com/vungxa/vungxa/node/internal/feature/part"
	"github.com/vungxa/vungxa/node/internal/people/households/lists"
)

func (d *Daemon) householdListsPart() part.Part {
	cfg := d.self.Config
	return (&lists.Service{
		Engine: d.engine, Pack: d.Pack, Scope: cfg.Scopes[0], Now: d.opts.Now, Duplicates: d.duplicates(),
		Unprotected: !cfg.Protected && !cfg.Demo,
	}).Part()
}
