package daemon

import (
	"github.com/vungxa/vungxa/node/internal/base/communes"
	"github.com/vungxa/vungxa/node/internal/feature/downlink"
	"github.com/vungxa/vungxa/node/internal/machine/stafflist"
	"github.com/vungxa/vungxa/node/officers"
)

// communeIndex returns the names of the communes of this node's province. It is nil at an office of an unlisted one.
func (d *Daemon) communeIndex() *communes.Index {
	cfg, successors := d.self.Config, d.Pack().Successors
	if cfg.Province != nil {
		return communes.AtProvince(cfg.Province.Code, successors.Communes)
	}
	return communes.AtOffice(downlink.CommuneOf(cfg.Scopes[0]), successors)
}

func (d *Daemon) newStaffList() *stafflist.Office {
	officers := func() *officers.Office { return d.signIn.Office }
	return &stafflist.Office{Env: d.env(), Communes: d.communeIndex, Officers: officers}
}

func (d *Daemon) newStaffProposals() *stafflist.Province {
	return &stafflist.Province{Env: d.env(), Communes: d.communeIndex, SaveIn: d.SaveIn}
}
