package daemon

import (
	"context"
	"errors"

	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/machine/accounts/signin"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

func foundingConfig(dir string, opts Options) founding.Config {
	initStore := func(ctx context.Context, self *datadir.Self, ring *keyring.Ring, password string) error {
		d := unopened(dir, opts)
		d.self, d.ring = self, ring
		openSignIn := func() error { return d.openPart(d.newSignIn().Part()) }
		openProtection := func() error { return d.openPart(d.newProtection().Part()) } // It gives her password a slot.
		_, err := d.open(d.limitMemory, d.loadPack, d.openStore, d.openAttachments, d.openEngine, openSignIn,
			openProtection, d.keepClock)
		if err != nil {
			return err
		}
		founded := audit.Act{Kind: audit.Found, By: self.Config.Officers[0].Name, About: self.Claims.Issuer}
		err = d.setFirstPassword(ctx, self.Config.Officers[0].ID, password)
		return errors.Join(err, d.acts().Note(ctx, founded), d.Close())
	}
	withEngine := func(self *datadir.Self, ring *keyring.Ring, use func(*engine.Engine) error) error {
		d := unopened(dir, opts)
		d.self, d.ring = self, ring
		if _, err := d.open(d.limitMemory, d.loadPack, d.openStore, d.openAttachments, d.openEngine); err != nil {
			return err
		}
		return errors.Join(use(d.engine), d.Close())
	}
	return founding.Config{Dir: dir, Now: opts.Now, Rand: opts.Rand, InitStore: initStore, WithEngine: withEngine}
}

// setFirstPassword signs an officer in, as the console's link would, and sets her password.
func (d *Daemon) setFirstPassword(ctx context.Context, officer, password string) error {
	code, err := d.signIn.Auth.NewCode(officer)
	if err != nil {
		return err
	}
	session, _, err := d.signIn.Auth.SignInByCode(signin.SourceFounding, code)
	if err != nil {
		return err
	}
	return d.signIn.Auth.SetPassword(ctx, session, password, "")
}
