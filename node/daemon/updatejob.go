package daemon

import (
	"context"
	"crypto/ed25519"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/acts"
	"github.com/vungxa/vungxa/node/places"
	"github.com/vungxa/vungxa/node/province"
	"github.com/vungxa/vungxa/node/updates"
)

// UpdateOrder is what `vungxa update` wants of a running node.
type UpdateOrder struct {
	Do         string // trust, add, offer, withdraw, status or now
	Folder     string // of a release, or where the province's key lies
	Keys       []ed25519.PublicKey
	Passphrase string
	Version    string
	Communes   []string // none: all that have joined, or that have the offer
	AtOnce     bool
}

// UpdateAnswer is how things stand afterwards, at a province or in an office.
type UpdateAnswer struct {
	Added    *updates.Release  `json:"added,omitempty"`
	Releases []updates.Release `json:"releases,omitempty"`
	Outcomes []updates.Outcome `json:"outcomes,omitempty"`
	Office   *updates.Standing `json:"office,omitempty"`
}

func (d *Daemon) updateJob(ctx context.Context, o UpdateOrder, _ func(any) error) (a UpdateAnswer, err error) {
	switch p, m := d.releases(), d.updating.machine; {
	case p != nil:
		a, err = d.updateProvince(ctx, p, o)
	case m != nil:
		a, err = d.updateOffice(m, o)
	default:
		err = updates.ErrNoUpdates
	}
	if err != nil || o.Do == "status" {
		return a, err
	}
	return a, unlessReadOnly(d.acts().Note(ctx, acts.Act{Kind: acts.Update, By: d.atConsole(), About: strings.TrimSpace("vungxa update " + o.Do + " " + o.Version)}))
}

func (d *Daemon) updateProvince(ctx context.Context, p *updates.Province, o UpdateOrder) (a UpdateAnswer, err error) {
	if d.together() && o.Do != "status" { // another member may just have trusted or added
		if err = d.hub.Ready(ctx); err == nil {
			_, err = d.shelve()
		}
		if err != nil {
			return a, unreached(err)
		}
	}
	switch o.Do {
	case "trust":
		var key ed25519.PrivateKey
		if key, err = province.OpenKey(d.keyPlaces(o.Folder), d.desk.Root, o.Passphrase, d.opts.Rand); err == nil {
			err = p.Trust(key, o.Keys)
		}
	case "add":
		a.Added = &updates.Release{}
		if *a.Added, err = p.Add(o.Folder); err == nil && d.together() {
			err = d.releaseCopied(ctx, a.Added.Version)
		}
	case "offer":
		if o.Communes, err = d.joinedOf(o.Communes); err == nil {
			err = p.Offer(ctx, d.atConsole(), o.Version, o.Communes, o.AtOnce)
		}
	case "withdraw":
		err = p.Withdraw(ctx, d.atConsole(), o.Version, o.Communes)
	case "now":
		err = updates.ErrNoUpdates
	}
	if err != nil {
		return a, err
	}
	if a.Releases, err = p.Releases(); err == nil {
		a.Outcomes, err = p.Outcomes(o.Version)
	}
	return a, err
}

// joinedOf gives the communes that are named, or else all that have joined.
func (d *Daemon) joinedOf(named []string) (codes []string, err error) {
	for _, code := range named {
		if !slices.ContainsFunc(d.desk.Desk.Communes, func(c places.Commune) bool { return c.Code == code }) {
			return nil, node.Errorf(node.NotFound, "Xã %s không thuộc tỉnh này.", "the commune %s isn't in this province", code)
		}
	}
	if len(named) > 0 {
		return named, nil
	}
	joined, err := communes{d}.Joined()
	for _, c := range joined {
		codes = append(codes, c.Code)
	}
	return codes, err
}

func (d *Daemon) updateOffice(m *updates.Machine, o UpdateOrder) (a UpdateAnswer, err error) {
	own := updates.Province{Shelf: m.Carrier.Shelf, Keys: updated{d}.ProvinceKeys(), Now: d.opts.Now}
	switch alone := (updated{d}).alone(); {
	case o.Do == "trust" && alone:
		err = own.Trust(d.self.Keys.Seal, o.Keys)
	case o.Do == "add" && alone:
		a.Added = &updates.Release{}
		*a.Added, err = own.Add(o.Folder)
		m.Wake()
	case o.Do == "add":
		added, parts, failed := m.Add(o.Folder)
		for _, p := range parts {
			d.replica.Came(p.Hash)
		}
		a.Added, err = &added, failed
	case o.Do == "now":
		err = m.Ask()
	case o.Do != "status":
		_, err = d.Province()
	}
	if err != nil {
		return a, err
	}
	s, err := m.Standing()
	a.Office = &s
	return a, err
}
