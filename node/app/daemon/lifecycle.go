package daemon

import (
	"github.com/vungxa/vungxa/node/app/api"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/sync/identity"
)

// Spec returns the OpenAPI document of all routes that any kind of node serves.
func Spec() ([]byte, error) { return api.Spec(new(Daemon).partList().Describe()) }

// makeParts constructs the parts of this kind of node.
func (d *Daemon) makeParts() error {
	if err := d.makeDesk(); err != nil {
		return err
	}
	d.runner = loop.Runner{Log: d.opts.Log, Now: d.opts.Now, Records: d.engine, WhileLeading: d.WhileLeading}
	d.parts, d.routes = d.partList().Construct(d.kind(), d.env())
	return nil
}

// env returns what nearly all parts need. It has no engine if a command has opened only the store.
func (d *Daemon) env() part.Env {
	return part.Env{
		Unfiltered: d.engine, Pack: d.Pack, Scope: d.self.Config.Scopes[0], Audit: d.acts().Note,
		Now: d.opts.Now, Clock: d.opts.clock, Rand: d.opts.Rand, Log: d.opts.Log,
	}
}

func (d *Daemon) kind() route.Nodes {
	switch {
	case d.self.Claims.Role != identity.RoleHub:
		return route.Office
	case d.self.Config.Province == nil:
		return route.Hub
	case d.isCentre():
		return route.Centre
	}
	return route.Province
}

func (d *Daemon) openParts() error {
	for _, p := range d.parts {
		if err := d.openPart(p); err != nil {
			return err
		}
	}
	return nil
}

func (d *Daemon) openPart(p part.Part) error {
	if p.Open != nil {
		if err := p.Open(); err != nil {
			return err
		}
	}
	if p.Close != nil {
		d.onClose(p.Close)
	}
	return nil
}

func (d *Daemon) loops() (all []loop.Loop) {
	for _, p := range d.parts {
		all = append(all, p.Loops...)
	}
	return all
}

func (d *Daemon) sharedItems() (all []part.Item) {
	for _, p := range d.parts {
		all = append(all, p.Items...)
	}
	return all
}

func (d *Daemon) isCentre() bool {
	p := d.self.Config.Province
	return p != nil && p.Code == places.Country.Code
}

// SharedKinds returns the kinds of shared items that the parts declare. The node must come from [OpenToDiagnose].
func (d *Daemon) SharedKinds() (kinds []string, err error) {
	if err := d.makeParts(); err != nil {
		return nil, err
	}
	for _, item := range d.sharedItems() {
		kinds = append(kinds, item.Kind)
	}
	return kinds, nil
}
