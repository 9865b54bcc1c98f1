package daemon

import (
	"strings"

	"github.com/vungxa/vungxa/node/internal/feature/part"
	"github.com/vungxa/vungxa/node/internal/office/templates"
	"github.com/vungxa/vungxa/node/places"
	"github.com/vungxa/vungxa/node/reception"
)

func (d *Daemon) templatesPart() part.Part {
	s := &templates.Service{
		Engine: d.engine, Pack: d.Pack, Scope: d.self.Config.Scopes[0], Office: d.letterhead, Audit: d.acts().Note,
		Now: d.opts.Now,
	}
	if province := d.self.Config.Province; province != nil {
		_, communes, _ := places.Members(province.Code)
		s.Province = &templates.Province{Communes: communes, Joined: d.desk.JoinedCommunes, SaveIn: d.SaveIn}
	}
	return s.Part()
}

// letterhead returns an office's names from its settings. A province holds the settings of all its communes and has
// none of its own, so only its place is known.
func (d *Daemon) letterhead() (map[string]string, error) {
	info := d.Info()
	if info.Commune == nil {
		place := strings.TrimPrefix(strings.TrimPrefix(info.Province, "Tỉnh "), "Thành phố ")
		return map[string]string{"place": place}, nil
	}
	return (&reception.Desk{Engine: d.engine, Pack: d.Pack, Now: d.opts.Now, Commune: info.Commune.Name}).Office()
}
