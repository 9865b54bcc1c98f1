package province

import (
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/office/mergers"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
	"github.com/vungxa/vungxa/sync/identity"
)

// List returns every commune of the national list, under the name that its office has today.
func (d *Desk) List() ([]invitations.Standing, error) {
	all, err := d.Desk.List()
	for i, commune := range all {
		all[i].Name = d.communeName(commune.Code, commune.Name)
	}
	return all, err
}

// communeName returns the name that a commune's office has today.
func (d *Desk) communeName(code, listed string) string {
	if d.cfg.Pack == nil {
		return listed
	}
	return d.cfg.Pack().Successors.Communes.PartName(code, listed)
}

// CodesOf returns the codes of the communes whose present names are among some texts, by text.
func (d *Desk) CodesOf(texts []string) (map[string]string, error) {
	all, err := d.List()
	codes := map[string]string{}
	for _, commune := range all {
		for _, text := range texts {
			if !places.IsCalled(commune.Name, text) {
				continue
			}
			if other := codes[text]; other != "" && other != commune.Code {
				return nil, level.Errorf(node.Invalid, "%q có thể là nhiều {xã}. Hãy dùng mã: %s hoặc %s.",
					"%q may be several {communes}; use the code: %s or %s", text, other, commune.Code)
			}
			codes[text] = commune.Code
		}
	}
	return codes, err
}

// renamed returns a machine's claims with the name that its office has today.
func (d *Desk) renamed(machine identity.Claims) identity.Claims {
	if d.cfg.Pack != nil {
		machine.Issuer = mergers.OfficeOf(d.cfg.Pack(), machine)
	}
	return machine
}
