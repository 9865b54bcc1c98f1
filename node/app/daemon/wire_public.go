package daemon

import (
	"context"
	"errors"
	"io"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/dossiers/slips/slipcode"
	"github.com/vungxa/vungxa/node/office/people/hamletforms"
	"github.com/vungxa/vungxa/node/office/people/hamletquestions"
	"github.com/vungxa/vungxa/node/server/citizens"
	"github.com/vungxa/vungxa/node/server/citizens/lookup"
	"github.com/vungxa/vungxa/node/server/citizens/opendata"
	"github.com/vungxa/vungxa/node/server/citizens/phone"
	"github.com/vungxa/vungxa/node/storage/store"
)

// This file wires the side of a province that citizens see.

// publicMounts lists everything that answers on the public port.
func (d *Daemon) publicMounts() []citizens.Mount {
	openData := &opendata.Site{Archive: d.openDataArchive(), Now: d.opts.Now, Log: d.opts.Log}
	finder := &lookup.Finder{
		Records: d.engine, Pack: d.Pack, Scopes: d.self.Config.Scopes[1:], Machines: d.Writers, Now: d.opts.Now,
	}
	frontPage := lookup.Site{
		Find: finder.Find, Province: d.self.Config.Province.Name, Now: d.opts.Now, Log: d.opts.Log,
		Links: func() []lookup.Link { return openDataLinks(openData) }, Practice: d.self.Config.IsPractice(),
	}
	return []citizens.Mount{lookup.Mount(frontPage), openData.Mount(), phone.Mount(d.phoneSite(finder))}
}

func (d *Daemon) phoneSite(finder *lookup.Finder) phone.Site {
	return phone.Site{
		IsOn: d.publicSettings().ServesPhones,
		Intake: &hamletforms.Intake{
			Env: d.env(), SaveIn: d.SaveIn, CatchUp: d.cluster.CatchUp, HasFile: d.attachments.Has,
			Room: func() (store.Room, error) { return store.RoomAt(d.dir) },
			PutFile: func(ctx context.Context, content io.Reader) error {
				hash, _, err := d.attachments.Put(ctx, content)
				if err == nil {
					d.currentReplica().Came(hash) // After a restore, an office may have asked for it already.
				}
				return err
			},
		},
		Office: finder.OfficeOf, News: finder.NewsOf, Now: d.opts.Now, Log: d.opts.Log,
		Practice: d.self.Config.IsPractice(),
	}
}

func (d *Daemon) newQuestionIntake() *hamletquestions.Intake {
	return &hamletquestions.Intake{Forms: &hamletforms.Intake{Env: d.env(), SaveIn: d.SaveIn}}
}

func (d *Daemon) newFormAcknowledger() *hamletforms.Acknowledger {
	return &hamletforms.Acknowledger{Env: d.env(), HasFile: d.attachments.HasLocal}
}

func (d *Daemon) newPublicSide() *citizens.Server {
	d.publicSide = &citizens.Server{
		Listen: d.self.Config.Public, Proxies: d.self.Config.PublicProxies, Mounts: d.publicMounts, Log: d.opts.Log,
	}
	return d.publicSide
}

func (d *Daemon) publicSettings() *lookup.Province {
	return &lookup.Province{Env: d.env(), Joined: d.desk.JoinedCommunes, SaveIn: d.SaveIn}
}

// newLookup must be listed after newPublicSide.
func (d *Daemon) newLookup() *lookup.Province {
	p := d.publicSettings()
	p.Port = d.publicSide.Status
	if config := d.self.Config; config.Demo && ports.Number(config.Public) > 0 {
		p.SetDemoAddress = func(ctx context.Context) error {
			return errors.Join(p.Set(ctx, d.atConsole(), "http://"+config.Public), p.SetPhones(ctx, d.atConsole(), true))
		}
	}
	d.handback.AddSource(slipcode.AddressCollection, p)
	return p
}

func (d *Daemon) openDataSource(communes []places.Commune) opendata.Source {
	return opendata.Source{Engine: d.engine, Pack: d.Pack, Communes: communes, Machines: d.Writers, Now: d.opts.Now}
}

func (d *Daemon) openData() *opendata.Publisher {
	province, communes, _ := places.Members(d.self.Config.Province.Code)
	return opendata.NewPublisher(opendata.Config{
		Source: d.openDataSource(communes), Province: province, Archive: d.openDataArchive(),
		SaveIn: d.SaveIn, CatchUp: d.cluster.CatchUp, Audit: d.acts().Note, Served: d.self.Config.Public != "",
		Practice: d.self.Config.IsPractice(),
	})
}

func (d *Daemon) openDataArchive() opendata.Archive {
	return opendata.Archive{Unfiltered: d.engine, Scope: d.self.Config.Scopes[0]}
}

// openDataLinks returns the public look-up page's link to the open data, or nil if none is published.
func openDataLinks(site *opendata.Site) []lookup.Link {
	if !site.IsPublished() {
		return nil
	}
	title := node.Text{VI: "Số liệu của các xã", EN: "The communes' figures (in Vietnamese)"}
	return []lookup.Link{{Title: title, Address: node.Text{VI: "." + opendata.SitePath}}}
}

func (d *Daemon) newPosters() *opendata.Posters {
	commune := d.self.Config.Commune
	return &opendata.Posters{
		Source: d.openDataSource([]places.Commune{{Code: commune.Code, Name: commune.Name}}),
		Desk:   &reception.Desk{Engine: d.engine, Pack: d.Pack, Now: d.opts.Now},
	}
}
