package daemon

import (
	"github.com/vungxa/vungxa/node/internal/feature/part"
	"github.com/vungxa/vungxa/node/internal/people/benefits"
	"github.com/vungxa/vungxa/node/places"
)

// benefitsPart finds who in a commune is owed the social pension. The main machine sends the counts to the province.
func (d *Daemon) benefitsPart() part.Part {
	cfg := benefits.Config{
		Engine: d.engine, Pack: d.Pack, Now: d.opts.Now, Duplicates: d.duplicates(), Publishes: d.self.Keys.Office != nil,
	}
	if commune := d.self.Config.Commune; commune != nil {
		cfg.Commune = commune.Name
	}
	return benefits.New(cfg).Part()
}

// benefitCountsPart shows a province its communes' counts of people who are owed the social pension.
func (d *Daemon) benefitCountsPart() part.Part {
	_, communes, _ := places.Members(d.self.Config.Province.Code)
	return benefits.Province{Engine: d.engine, Pack: d.Pack, Communes: communes}.Part()
}
