package daemon

import (
	"github.com/vungxa/vungxa/node/internal/citizens/lookup/slipcode"
	"github.com/vungxa/vungxa/node/internal/office/hamletforms"
)

// hamletForms returns the node's one service for the slips and forms of hamlets.
func (d *Daemon) hamletForms() *hamletforms.Service {
	if d.hamlets != nil {
		return d.hamlets
	}
	d.hamlets = &hamletforms.Service{
		Env: d.env(), Erasures: d.erasures(), Photos: d.attachments, PhoneAddress: slipcode.PhoneAddress,
	}
	if d.self.Config.Province != nil {
		d.hamlets.Province = &hamletforms.Province{SaveIn: d.SaveIn}
	}
	return d.hamlets
}
