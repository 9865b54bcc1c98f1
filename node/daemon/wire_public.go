package daemon

import (
	"context"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/internal/lookup"
	"github.com/vungxa/vungxa/node/internal/lookup/slipcode"
	"github.com/vungxa/vungxa/node/internal/loop"
	"github.com/vungxa/vungxa/node/internal/part"
	"github.com/vungxa/vungxa/node/internal/ports"
	"github.com/vungxa/vungxa/node/internal/public"
)

// This file wires the side of a province that citizens see.

// publicMounts lists everything that answers on the public port.
func (d *Daemon) publicMounts() []public.Mount {
	return []public.Mount{
		d.lookupMount(),
		d.openDataMount(),
	}
}

// publicLinks are those from the front page to the other mounts.
func (d *Daemon) publicLinks() []lookup.Link { return d.openDataLinks() }

func (d *Daemon) publicParts() []part.Part {
	config := d.self.Config
	server := &public.Server{
		Listen: config.Public, Proxies: config.PublicProxies, Mounts: d.publicMounts, Log: d.opts.Log,
	}
	province := &lookup.Province{
		Records: d.engine, Scope: config.Scopes[0], Joined: d.desk.JoinedCommunes, SaveIn: d.SaveIn,
		Audit: d.acts().Note, Port: server.Status,
	}
	address := province.Part()
	if config.Demo && ports.Number(config.Public) > 0 { // A demo's port may differ from one start to the next.
		address.Loops = append(address.Loops, loop.Loop{Name: "lookup.demo", Run: func(ctx context.Context) error {
			return province.Set(ctx, d.atConsole(), "http://"+config.Public)
		}})
	}
	return []part.Part{server.Part(), address}
}

func (d *Daemon) lookupMount() public.Mount {
	finder := &lookup.Finder{
		Records: d.engine, Pack: d.Pack, Scopes: d.self.Config.Scopes[1:], Now: d.opts.Now,
		Contacts: func() map[crdt.Scope]time.Time {
			return lookup.LastNews(d.self.Directory.All(), d.health.Machines())
		},
	}
	return lookup.Mount(lookup.Site{
		Find: finder.Find, Province: d.self.Config.Province.Name, Links: d.publicLinks,
		Now: d.opts.Now, Log: d.opts.Log,
	})
}

func (d *Daemon) officeLookupPart() part.Part {
	if _, ok := d.pack.Collection(slipcode.AddressCollection); !ok { // This organisation never joins a province.
		return part.Part{Name: "lookup"}
	}
	return lookup.OfficePart(d.engine)
}
