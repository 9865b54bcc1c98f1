package daemon

import (
	"context"

	"github.com/vungxa/vungxa/node/internal/base/loop"
	"github.com/vungxa/vungxa/node/internal/base/ports"
	"github.com/vungxa/vungxa/node/internal/citizens/lookup"
	"github.com/vungxa/vungxa/node/internal/citizens/lookup/slipcode"
	"github.com/vungxa/vungxa/node/internal/citizens/opendata"
	"github.com/vungxa/vungxa/node/internal/citizens/public"
	"github.com/vungxa/vungxa/node/internal/feature/part"
)

// This file wires the side of a province that citizens see.

// publicMounts lists everything that answers on the public port.
func (d *Daemon) publicMounts() []public.Mount {
	openData := &opendata.Site{Archive: d.openDataArchive(), Now: d.opts.Now, Log: d.opts.Log}
	finder := &lookup.Finder{
		Records: d.engine, Pack: d.Pack, Scopes: d.self.Config.Scopes[1:], Machines: d.Writers, Now: d.opts.Now,
	}
	frontPage := lookup.Site{
		Find: finder.Find, Province: d.self.Config.Province.Name, Now: d.opts.Now, Log: d.opts.Log,
		Links: func() []lookup.Link { return openDataLinks(openData) },
	}
	return []public.Mount{lookup.Mount(frontPage), openData.Mount()}
}

func (d *Daemon) publicParts() []part.Part {
	config := d.self.Config
	server := &public.Server{
		Listen: config.Public, Proxies: config.PublicProxies, Mounts: d.publicMounts, Log: d.opts.Log,
	}
	province := &lookup.Province{
		Records: d.engine, Scope: config.Scopes[0], Joined: d.desk.JoinedCommunes, SaveIn: d.SaveIn,
		Audit: d.acts().Note, Port: server.Status,
	}
	d.handback.AddSource(slipcode.AddressCollection, province)
	address := province.Part()
	if config.Demo && ports.Number(config.Public) > 0 { // A demo's port may differ from one start to the next.
		address.Loops = append(address.Loops, loop.Loop{Name: "lookup.demo", Run: func(ctx context.Context) error {
			return province.Set(ctx, d.atConsole(), "http://"+config.Public)
		}})
	}
	return []part.Part{server.Part(), address}
}

func (d *Daemon) officeLookupPart() part.Part {
	if _, ok := d.pack.Collection(slipcode.AddressCollection); !ok { // This organisation never joins a province.
		return part.Part{Name: "lookup"}
	}
	return lookup.OfficePart(d.engine)
}
