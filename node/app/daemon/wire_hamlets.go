package daemon

import (
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/office/dossiers/slips/slipcode"
	"github.com/vungxa/vungxa/node/office/people/hamletforms"
	"github.com/vungxa/vungxa/node/office/people/hamletquestions"
)

func (d *Daemon) newHamletForms() *hamletforms.Service {
	forms := &hamletforms.Service{
		Env: d.env(), Erasures: d.erasures(), Photos: d.attachments, PhoneAddress: slipcode.PhoneAddress,
		Officers: func() []auth.Officer { return d.signIn.Auth.Officers() }, Unprotected: d.lacksProtection(),
	}
	if d.packHas(hamletquestions.Collection)() {
		forms.Requests = hamletquestions.New(d.env()).Waiting
	}
	return forms
}

func (d *Daemon) newHamletQuestions() *hamletquestions.Service {
	return &hamletquestions.Service{Env: d.env(), Erasures: d.erasures()}
}
