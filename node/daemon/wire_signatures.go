package daemon

import (
	"github.com/vungxa/vungxa/node/internal/feature/part"
	"github.com/vungxa/vungxa/node/internal/office/signatures"
	"github.com/vungxa/vungxa/node/places"
)

func (d *Daemon) signaturesPart() part.Part {
	config := signatures.Config{Engine: d.engine, Scope: d.self.Config.Scopes[0], Audit: d.acts().Note, Now: d.opts.Now}
	if province := d.self.Config.Province; province != nil {
		_, config.Communes, _ = places.Members(province.Code)
		config.SaveIn = d.SaveIn
	}
	return signatures.New(config).Part()
}
