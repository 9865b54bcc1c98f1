package daemon

import (
	"context"
	"errors"
	"net"
	"sync"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/api"
	"github.com/vungxa/vungxa/node/internal/ports"
)

// Setup serves the page on which an office can be founded. Nothing is written before
// somebody does so.
type Setup struct {
	dir    string
	opts   Options
	front  *front
	secret string

	mu       sync.Mutex // held while an office is being founded, or joined
	founded  chan struct{}
	entering entering
}

// NewSetup prepares the page for founding an office, in a directory that MayFound allows,
// and listens: where the options say, or on the first free port. The office keeps its page
// there.
func NewSetup(dir string, opts Options) (*Setup, error) {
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
	return &Setup{dir: dir, opts: opts, front: newFront(l, opts.Log), secret: secret, founded: make(chan struct{})}, nil
}

// URL is the page's address, with a secret that allows founding the office.
func (s *Setup) URL() string {
	return "http://" + s.front.listener.Addr().String() + "/#setup=" + s.secret
}

// Run serves the page until the office is founded, and then opens its node at the same
// address. It returns nil if ctx ends before.
func (s *Setup) Run(ctx context.Context) (*Daemon, error) {
	s.front.begin()
	s.front.show(api.New(api.Config{
		Hosts: hosts(s.front.listener), UI: s.opts.UI, Now: s.opts.Now, Log: s.opts.Log,
		Setup: &api.Setup{Secret: s.secret, Found: s.found, FoundProvince: s.foundProvince, Newcomer: s},
	}))
	defer s.stopEntering()
	select {
	case <-s.front.served:
		return nil, errors.Join(s.front.err, s.front.end())
	case <-ctx.Done():
		return nil, s.front.end()
	case <-s.founded:
	}
	ending, cancel := context.WithTimeout(ctx, shutdown)
	defer cancel()
	s.front.hide(ending)
	d, err := newAt(s.dir, s.opts, s.front)
	if err == nil {
		d.enrolment.firstSync.Drive = s.entering.stick
	}
	return d, err
}

// found founds the office that the page asks for, also when the browser has gone meanwhile.
func (s *Setup) found(ctx context.Context, f api.Founding) (officer string, err error) {
	return s.once(func() (string, error) {
		r, err := Found(context.WithoutCancel(ctx), s.dir, Founding{
			Commune: f.Commune, Machine: f.Machine, Officer: f.Officer.Name, Password: f.Officer.Password, HTTP: s.front.listener.Addr().String(),
		}, s.opts)
		return r.Officer, err
	})
}

// foundProvince is found for a province's server.
func (s *Setup) foundProvince(ctx context.Context, f api.ProvinceFounding) (officer string, err error) {
	return s.once(func() (string, error) {
		return FoundProvince(context.WithoutCancel(ctx), s.dir, ProvinceFounding{
			Province: f.Province, Officer: f.Officer.Name, Password: f.Officer.Password, Passphrase: f.Passphrase, HTTP: s.front.listener.Addr().String(),
		}, s.opts)
	})
}

// once lets one founding be done.
func (s *Setup) once(found func() (officer string, err error)) (officer string, err error) {
	if !s.mu.TryLock() {
		return "", errBeingFounded
	}
	if officer, err = found(); err != nil {
		s.mu.Unlock()
		return "", err
	}
	close(s.founded) // and the lock stays: there is one office
	return officer, nil
}

var errBeingFounded = node.Errorf(node.Conflict, "Máy đang lập văn phòng hoặc đang vào một văn phòng. Hãy chờ một lát.",
	"this machine is founding an office, or joining one; wait a moment")
