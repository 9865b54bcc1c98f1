package daemon

import (
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/office/dossiers/slips/slipcode"
	"github.com/vungxa/vungxa/node/office/people/hamletforms"
	"github.com/vungxa/vungxa/node/office/people/hamletquestions"
	"github.com/vungxa/vungxa/sync/fleet"
)

func (d *Daemon) newHamletForms() *hamletforms.Service {
	forms := &hamletforms.Service{
		Env: d.env(), Erasures: d.erasures(), Photos: d.attachments, PhoneAddress: slipcode.PhoneAddress,
		Officers: func() []auth.Officer { return d.signIn.Auth.Officers() }, Unprotected: d.lacksProtection(),
		UnprotectedOthers: d.unprotectedOthers,
	}
	if d.packHas(hamletquestions.Collection)() {
		forms.Requests = hamletquestions.New(d.env()).Waiting
	}
	return forms
}

// unprotectedOthers names the office's other machines in use whose last heartbeat says that they aren't protected.
func (d *Daemon) unprotectedOthers() (names []string, err error) {
	if d.self.Config.IsPractice() {
		return nil, nil
	}
	machines, err := d.attendance.Machines()
	heard := d.health.Machines()
	for _, m := range machines {
		keys := heard[m.Device].Last.Keys
		if m.Device != d.self.Claims.Device && !m.NotInUse && keys != fleet.KeysUnknown && !keys.Protected() {
			names = append(names, m.Name)
		}
	}
	return names, err
}

func (d *Daemon) newHamletQuestions() *hamletquestions.Service {
	return &hamletquestions.Service{Env: d.env(), Erasures: d.erasures()}
}
