package daemon

import (
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/machine/accounts/staff"
	"github.com/vungxa/vungxa/node/office/imports/communes"
)

// communeIndex returns the names of the communes of this node's province. It is nil at an office of an unlisted one.
func (d *Daemon) communeIndex() *communes.Index {
	cfg, successors := d.self.Config, d.Pack().Successors
	if cfg.Province != nil {
		return communes.AtProvince(cfg.Province.Code, successors.Communes)
	}
	return communes.AtOffice(downlink.CommuneOf(cfg.Scopes[0]), successors)
}

func (d *Daemon) newStaffList() *staff.Office {
	officers := func() *officers.Office { return d.signIn.Office }
	return &staff.Office{Env: d.env(), Communes: d.communeIndex, Officers: officers}
}

func (d *Daemon) newStaffProposals() *staff.Province {
	return &staff.Province{Env: d.env(), Communes: d.communeIndex, SaveIn: d.SaveIn}
}
