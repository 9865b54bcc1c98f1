package daemon

import (
	"github.com/vungxa/vungxa/node/internal/feature/part"
	"github.com/vungxa/vungxa/node/internal/office/mergers"
	"github.com/vungxa/vungxa/node/places"
)

func (d *Daemon) mergersPart() part.Part {
	cfg := mergers.Config{Engine: d.engine, Pack: d.Pack, Audit: d.acts(), Now: d.opts.Now}
	if province := d.self.Config.Province; province != nil {
		_, communes, _ := places.Members(province.Code)
		cfg.Province = &mergers.Province{Scope: d.self.Config.Scopes[0], Communes: communes, SaveIn: d.SaveIn}
	}
	service := mergers.New(cfg)
	if cfg.Province != nil {
		d.handback.AddSource(mergers.PeriodCollection, service)
	}
	return service.Part()
}
