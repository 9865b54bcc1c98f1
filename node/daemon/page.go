package daemon

import (
	"cmp"
	"errors"
	"net"

	"github.com/vungxa/vungxa/node/api"
	"github.com/vungxa/vungxa/node/internal/base/ports"
)

func (d *Daemon) listenHTTP() (err error) {
	address, source := d.self.Config.HTTP, "node.json: http"
	if d.opts.Listen != "" {
		address, source = d.opts.Listen, "--listen"
	}
	if d.front == nil {
		l, err := ports.ListenPage(address, source)
		if err != nil {
			return err
		}
		d.front = newFront(l, d.opts.Log)
		d.onClose(d.closePage)
	}
	if !d.keepsControl {
		if d.control.Secret, err = newSecret(d.opts.Rand); err != nil {
			return err
		}
	}
	d.page = api.New(d.apiConfig())
	return nil
}

func ignoreClosed(err error) error {
	if errors.Is(err, net.ErrClosed) {
		return nil
	}
	return err
}

// hosts returns the names by which a browser on this machine may address the page.
func hosts(l net.Listener) []string {
	_, port, _ := net.SplitHostPort(l.Addr().String())
	return []string{l.Addr().String(), net.JoinHostPort("localhost", port)}
}

// linkURL returns the address that sign-in links name: the public one, if the page has one.
func (d *Daemon) linkURL() string { return cmp.Or(d.self.Config.PublicURL(), d.URL()) }

// URL returns the address of the node's page.
func (d *Daemon) URL() string { return "http://" + d.front.listener.Addr().String() + "/" }
