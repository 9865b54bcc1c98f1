package daemon

import (
	"context"
	"errors"
	"net"
	"slices"

	"github.com/vungxa/vungxa/node/app/api"
	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/backups"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/node/peers/joining/setup"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

// Setup serves the wizard of the first start, and then opens the new node at the same address.
type Setup struct {
	dir    string
	opts   Options
	front  *front
	secret string
	wizard *setup.Wizard
}

// NewSetup prepares the wizard for a directory that MayFound allows. It listens where the options say, or on the first
// free port.
func NewSetup(dir string, opts Options) (*Setup, error) {
	if err := datadir.CheckProgram(opts.Practice); err != nil {
		return nil, err
	}
	secret, err := newSecret(opts.Rand)
	if err != nil {
		return nil, err
	}
	listen := ports.ListenFreePage
	if opts.Listen != "" {
		listen = func() (net.Listener, error) { return ports.ListenPage(opts.Listen, "--listen") }
	}
	l, err := listen()
	if err != nil {
		return nil, err
	}
	newcomer, err := NewNewcomer(dir, l.Addr().String(), opts)
	if err != nil {
		return nil, errors.Join(err, l.Close())
	}
	wizard := setup.New(setup.Config{
		Page: l.Addr().String(), Founding: foundingConfig(dir, opts), Newcomer: newcomer, Log: opts.Log,
		Practice:     opts.Practice,
		FirstSteps:   firstSteps(dir, opts),
		BackupPlaces: func() []usbdrive.StickPlace { return backups.Places(dir, usbdrive.Disks(), datadir.SameDisk) },
		CheckPlace:   func(path string) error { return backups.CheckPlace(dir, path, datadir.SameDisk) },
	})
	return &Setup{dir: dir, opts: opts, front: newFront(l, opts.Log), secret: secret, wizard: wizard}, nil
}

// firstSteps returns what stores a new node's place for backups, and an office's letter and its founder's post.
func firstSteps(dir string, opts Options) func(context.Context, *datadir.Self, *keyring.Ring, setup.Founding) error {
	return func(ctx context.Context, self *datadir.Self, ring *keyring.Ring, f setup.Founding) error {
		d := unopened(dir, opts)
		d.self, d.ring = self, ring
		_, err := d.open(d.limitMemory, d.loadPack, d.openStore, d.openAttachments, d.openEngine)
		if err != nil {
			return err
		}
		if f.Letter != "" {
			err = provincejoin.FoundedBy(d.engine, f.Letter, d.opts.Now())
		}
		if err == nil && f.Post != "" {
			if err = d.openPart(d.newSignIn().Part()); err == nil {
				err = d.signIn.SetFoundersPost(ctx, f.Post)
			}
		}
		if err == nil && f.Backups != "" {
			err = d.dailyBackups().Begin(ctx, self.Config.Officers[0].Name, f.Backups)
		}
		return errors.Join(err, d.Close())
	}
}

// URL returns the wizard's address, with the secret that allows using it.
func (s *Setup) URL() string {
	return "http://" + s.front.listener.Addr().String() + "/#setup=" + s.secret
}

// Run serves the wizard until the directory is a node, and then opens that node. It returns nil if ctx ends first.
func (s *Setup) Run(ctx context.Context) (*Daemon, error) {
	s.front.serve()
	first := &setup.FirstStart{
		Found: s.wizard.FoundOffice, FoundProvince: s.wizard.FoundProvince, Newcomer: s.wizard,
		ShowCode: s.wizard.ShowCode, SafeDocument: s.wizard.SafeDocument,
	}
	s.front.setHandler(api.New(api.Config{
		Hosts: hosts(s.front.listener), UI: s.opts.UI, Now: s.opts.Now, Log: s.opts.Log, SetupSecret: s.secret,
		Practice: s.opts.Practice,
		Routes: slices.Concat(first.Routes(), s.wizard.Routes(),
			route.Group(route.TagMachine, route.Everywhere, protection.SheetRoute(s.opts.Rand))),
	}))
	defer s.wizard.Close()
	select {
	case <-s.front.stopped:
		return nil, errors.Join(s.front.err, s.front.close())
	case <-ctx.Done():
		return nil, s.front.close()
	case <-s.wizard.Done():
	}
	ending, cancel := context.WithTimeout(ctx, shutdownTimeout)
	defer cancel()
	s.front.drain(ending)
	s.opts.unlockedBy = s.wizard.Secrets()
	d, err := newAt(s.dir, s.opts, s.front)
	if err == nil {
		d.enrolment.firstSync.Drive = s.wizard.Drive()
	}
	return d, err
}
