package daemon

import (
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portalapi"
	"github.com/vungxa/vungxa/node/office/dossiers/submit"
	"github.com/vungxa/vungxa/node/office/dossiers/submit/dvcqg"
)

func (d *Daemon) submissionsPart() part.Part {
	d.sender = submit.NewSender(submit.Config{
		Engine: d.engine, SaveIn: d.SaveIn, Share: d.Share, Others: d.contactsElsewhere,
		Scopes:   d.self.Config.Scopes[1:], // The first is the province's own.
		Adapters: authorityAdapters(), Now: d.opts.Now, Clock: d.opts.clock, Rand: d.opts.Rand, Log: d.opts.Log,
	})
	return portalapi.SenderPart(d.sender)
}

// authorityAdapters returns the authorities that this program can submit to.
func authorityAdapters() submit.Adapters { return submit.Adapters{dvcqg.Adapter()} }

// contactsElsewhere returns the result of each other member's last request to the authority that accepts dossiers.
func (d *Daemon) contactsElsewhere() (all []submit.Contact) {
	for device, r := range d.cluster.Reports() {
		if device != d.self.Claims.Device.String() {
			all = append(all, submit.Contact{AtMS: r.AuthorityMS, Trouble: r.AuthorityTrouble})
		}
	}
	return all
}
