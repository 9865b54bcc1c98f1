package daemon

import (
	"github.com/vungxa/vungxa/node/auth"
	"github.com/vungxa/vungxa/node/internal/citizens/lookup/slipcode"
	"github.com/vungxa/vungxa/node/internal/office/hamletforms"
)

func (d *Daemon) newHamletForms() *hamletforms.Service {
	return &hamletforms.Service{
		Env: d.env(), Erasures: d.erasures(), Photos: d.attachments, PhoneAddress: slipcode.PhoneAddress,
		Officers: func() []auth.Officer { return d.signIn.Auth.Officers() },
	}
}
