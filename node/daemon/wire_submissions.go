package daemon

import (
	"context"

	"github.com/vungxa/vungxa/node/submit"
	"github.com/vungxa/vungxa/node/submit/dvcqg"
)

// adapters are the authorities that this program can speak to.
func adapters() submit.Adapters { return submit.Adapters{dvcqg.Adapter()} }

// openSender prepares submissions, where the node is a province's.
func (d *Daemon) openSender() error {
	if d.desk == nil || d.isCentre() {
		return nil
	}
	scopes := d.self.Config.Scopes[1:] // the first is the province's own
	d.sender = submit.NewSender(submit.Config{
		Engine: d.engine, SaveIn: d.SaveIn, Share: d.Share, Others: d.contactsElsewhere, Scopes: scopes, Adapters: adapters(), Now: d.opts.Now, Rand: d.opts.Rand, Log: d.opts.Log,
	})
	return nil
}

// contactsElsewhere are the other members' last dealings with the authority.
func (d *Daemon) contactsElsewhere() (all []submit.Contact) {
	for device, r := range d.reported() {
		if device != d.device() {
			all = append(all, submit.Contact{AtMS: r.AuthorityMS, Trouble: r.AuthorityTrouble})
		}
	}
	return all
}

// submitDossiers sends while this member leads, until ctx ends.
func (d *Daemon) submitDossiers(ctx context.Context) error {
	if d.sender == nil {
		return nil
	}
	return d.WhileLeading(ctx, func(ctx context.Context) error {
		d.sender.Run(ctx)
		return nil
	})
}
