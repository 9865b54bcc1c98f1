package daemon

import (
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/office/dossiers/slips/slipcode"
	"github.com/vungxa/vungxa/node/office/people/hamletforms"
)

func (d *Daemon) newHamletForms() *hamletforms.Service {
	return &hamletforms.Service{
		Env: d.env(), Erasures: d.erasures(), Photos: d.attachments, PhoneAddress: slipcode.PhoneAddress,
		Officers: func() []auth.Officer { return d.signIn.Auth.Officers() }, Unprotected: d.lacksProtection(),
	}
}
