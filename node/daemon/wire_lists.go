package daemon

import (
	"github.com/vungxa/vungxa/node/internal/base/communes"
	"github.com/vungxa/vungxa/node/internal/feature/downlink"
	"github.com/vungxa/vungxa/node/internal/feature/part"
	"github.com/vungxa/vungxa/node/internal/machine/stafflist"
	"github.com/vungxa/vungxa/node/internal/server/watch"
)

// communeIndex returns the names of the communes of this node's province. It is nil at an office of an unlisted one.
func (d *Daemon) communeIndex() *communes.Index {
	cfg, successors := d.self.Config, d.Pack().Successors
	if cfg.Province != nil {
		return communes.AtProvince(cfg.Province.Code, successors.Communes)
	}
	return communes.AtOffice(downlink.CommuneOf(cfg.Scopes[0]), successors)
}

// staffListPart must be listed after signInPart, which has the officers once it is open.
func (d *Daemon) staffListPart() part.Part {
	office := &stafflist.Office{Engine: d.engine, Communes: d.communeIndex, Audit: d.acts()}
	return part.Part{Name: "staff list", Routes: stafflist.Routes(office), Open: func() error {
		office.Officers = d.signIn.Office
		return nil
	}}
}

func (d *Daemon) staffProposalsPart() part.Part {
	province := &stafflist.Province{
		Engine: d.engine, Pack: d.Pack, Communes: d.communeIndex, SaveIn: d.SaveIn, Audit: d.acts(),
	}
	return part.Part{Name: "staff proposals", Routes: stafflist.ProvinceRoutes(province)}
}

func (d *Daemon) nextStepsPart() part.Part {
	steps := &watch.Steps{
		Monitor: d.monitoring, Records: d.engine, Pack: d.Pack, EachSignIn: d.accessLog().EachSignIn,
	}
	return part.Part{Name: "next steps", Routes: watch.StepRoutes(steps)}
}
