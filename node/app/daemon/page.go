package daemon

import (
	"cmp"
	"errors"
	"net"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/api"
	"github.com/vungxa/vungxa/node/base/system/ports"
)

// listenPage opens the page's port. stored is the address in node.json.
func (d *Daemon) listenPage(stored string) (net.Listener, error) {
	if d.opts.Listen != "" {
		return ports.ListenPage(d.opts.Listen, "--listen")
	}
	l, err := ports.ListenPage(stored, "node.json: http, --listen")
	// Windows may deny access to a port that another account holds, or that it has reserved.
	if err != nil && d.opts.SharedPC && node.CodeOf(err) != node.Invalid {
		return ports.ListenFreePage()
	}
	return l, err
}

func (d *Daemon) listenHTTP() (err error) {
	if d.front == nil {
		l, err := d.listenPage(d.self.Config.HTTP)
		if err != nil {
			return err
		}
		d.front = newFront(l, d.opts.Log)
		d.onClose(d.closePage)
	}
	if d.control.Secret == "" { // A successor has its predecessor's.
		if d.control.Secret, err = newSecret(d.opts.Rand); err != nil {
			return err
		}
	}
	d.workspace = api.NewWorkspace(d.apiConfig())
	d.routes = append(d.routes, d.partList().Serve(d.kind())...)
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
