package daemon

import (
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/internal/citizens/lookup"
	"github.com/vungxa/vungxa/node/internal/citizens/opendata"
	"github.com/vungxa/vungxa/node/internal/feature/part"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/places"
	"github.com/vungxa/vungxa/node/reception"
)

func (d *Daemon) openDataSource(communes []places.Commune) opendata.Source {
	return opendata.Source{Engine: d.engine, Pack: d.Pack, Communes: communes, Machines: d.Writers, Now: d.opts.Now}
}

func (d *Daemon) openData() *opendata.Publisher {
	province, communes, _ := places.Members(d.self.Config.Province.Code)
	return opendata.NewPublisher(opendata.Config{
		Source: d.openDataSource(communes), Province: province, Archive: d.openDataArchive(),
		SaveIn: d.SaveIn, CatchUp: d.cluster.CatchUp, Audit: d.acts().Note, Served: d.self.Config.Public != "",
	})
}

func (d *Daemon) openDataArchive() opendata.Archive {
	return opendata.Archive{Records: d.engine, Scope: d.self.Config.Scopes[0]}
}

// openDataLinks returns the public look-up page's link to the open data, or nil if none is published.
func openDataLinks(site *opendata.Site) []lookup.Link {
	if !site.IsPublished() {
		return nil
	}
	title := node.Text{VI: "Số liệu của các xã", EN: "The communes' figures (in Vietnamese)"}
	return []lookup.Link{{Title: title, Address: node.Text{VI: "." + opendata.SitePath}}}
}

func (d *Daemon) postersPart() part.Part {
	commune := d.self.Config.Commune
	if commune == nil || packs.Organisation(commune.Code) != "" {
		return part.Part{Name: "no posters"}
	}
	posters := &opendata.Posters{
		Source: d.openDataSource([]places.Commune{{Code: commune.Code, Name: commune.Name}}),
		Desk:   &reception.Desk{Engine: d.engine, Pack: d.Pack, Now: d.opts.Now},
	}
	return posters.Part()
}
