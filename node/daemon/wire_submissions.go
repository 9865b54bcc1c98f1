package daemon

import (
	"github.com/vungxa/vungxa/node/internal/feature/part"
	"github.com/vungxa/vungxa/node/internal/server/submissions"
	"github.com/vungxa/vungxa/node/submit"
)

func (d *Daemon) submissionsPart() part.Part {
	d.sender = submit.NewSender(submit.Config{
		Engine: d.engine, SaveIn: d.SaveIn, Share: d.Share, Others: d.contactsElsewhere,
		Scopes:   d.self.Config.Scopes[1:], // The first is the province's own.
		Adapters: submissions.Adapters(), Now: d.opts.Now, Rand: d.opts.Rand, Log: d.opts.Log,
	})
	return submissions.Part(d.sender)
}

// contactsElsewhere are the other members' last dealings with the authority.
func (d *Daemon) contactsElsewhere() (all []submit.Contact) {
	for device, r := range d.cluster.Reports() {
		if device != d.self.Claims.Device.String() {
			all = append(all, submit.Contact{AtMS: r.AuthorityMS, Trouble: r.AuthorityTrouble})
		}
	}
	return all
}
