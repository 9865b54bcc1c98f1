package daemon

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/http/httputil"
	"strings"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/api"
	"github.com/vungxa/vungxa/node/internal/ports"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/sync/identity"
	pages "github.com/vungxa/vungxa/sync/visit"
)

// visits are the pages of other nodes that are open on this machine, and this node's page for
// those that have it open on theirs.
type visits struct {
	lines *pages.Visits
	http  *http.Server // of this node's page

	mu   sync.Mutex              // guards open
	open map[string]*http.Server // the pages of others here, by device
}

// VisitOrder asks for another node's page.
type VisitOrder struct {
	To string `json:"to"`
}

// Pages of others that may be open at once, and connections that a browser has to each.
const (
	maxVisits  = 16
	maxBrowser = 8
)

// openVisits lets this node's page be seen over its lines.
func (d *Daemon) openVisits() (err error) {
	d.visits.open = map[string]*http.Server{}
	d.visits.lines, err = pages.New(pages.Config{
		Host: d.host, Directory: d.self.Directory, Certificate: d.self.Certificate, Lines: d.visitLines, Named: named, Log: d.opts.Log,
	})
	if err != nil {
		return err
	}
	d.visits.http = api.Server(http.HandlerFunc(d.visited()), d.opts.Log)
	d.onClose(d.visits.close)
	return nil
}

// serve shows this node's page to others until it is closed.
func (v *visits) serve() error {
	if err := v.http.Serve(v.lines); !errors.Is(err, http.ErrServerClosed) && !errors.Is(err, net.ErrClosed) {
		return fmt.Errorf("serve the page over the lines: %w", err)
	}
	return nil
}

func (v *visits) close() error {
	v.mu.Lock()
	defer v.mu.Unlock()
	errs := []error{v.lines.Close(), v.http.Close()}
	for _, s := range v.open {
		errs = append(errs, s.Close())
	}
	return errors.Join(errs...)
}

// visited serves the node's page to those that have it open elsewhere. It is made for the
// first of them: most nodes never see one.
func (d *Daemon) visited() func(http.ResponseWriter, *http.Request) {
	page := sync.OnceValue(func() http.Handler {
		c := d.apiConfig()
		device := d.self.Claims.Device.String()
		c.Hosts, c.Cookies, c.Proxy, c.Control, c.Visit = []string{hostOf(device)}, device, "", api.Control{}, nil
		return api.New(c)
	})
	return func(w http.ResponseWriter, r *http.Request) { page().ServeHTTP(w, r) }
}

// hostOf is the host by which requests that come over the lines call a node.
func hostOf(device string) string { return device + ".vungxa" }

// named says whether people mean a device by a text.
func named(text string, c identity.Claims) bool {
	text = schema.Fold(strings.TrimSpace(text))
	return text == schema.Fold(c.Name) || text == schema.Fold(c.Issuer) || text == schema.Fold(c.Name+", "+c.Issuer)
}

func (d *Daemon) visitLines() (all []pages.Line) {
	var others []pages.Line
	for _, p := range d.replica.Peers() {
		l := pages.Line{Key: p.PeerKey, Address: p.Address}
		if strings.HasPrefix(l.Address, onlyThin) {
			l.Address = ""
		}
		switch {
		case p.Cut:
		case p.Connected:
			all = append(all, l)
		default:
			others = append(others, l)
		}
	}
	return append(all, others...)
}

// Visit opens the page of another node on this machine, and gives its address here. A page
// that is open stays so until this node stops.
func (d *Daemon) Visit(ctx context.Context, to string) (api.Visited, error) {
	conn, found, err := d.visits.lines.Dial(ctx, to)
	if err != nil {
		d.opts.Log.Debug("another node's page can't be reached", "error", err)
		return api.Visited{}, visitError(d.calledAs(to), found, err)
	}
	if err := conn.Close(); err != nil {
		d.opts.Log.Debug("the first call of a visit didn't end well", "error", err)
	}
	device := found[0].Device.String()
	v := &d.visits
	v.mu.Lock()
	defer v.mu.Unlock()
	s, open := v.open[device]
	if !open {
		if len(v.open) == maxVisits {
			return api.Visited{}, node.Errorf(node.Unavailable, "Máy này đang mở trang của %d máy khác. Hãy khởi động lại chương trình để đóng bớt.",
				"the pages of %d other machines are open here; restart the program to close them", maxVisits)
		}
		if s, err = d.showHere(device); err != nil {
			return api.Visited{}, err
		}
		v.open[device] = s
	}
	return api.Visited{Name: found[0].Name, URL: "http://" + s.Addr + "/"}, nil
}

// calledAs is the name of a machine that is called by its number.
func (d *Daemon) calledAs(to string) string {
	if id, err := crdt.ParseDevice(strings.TrimSpace(to)); err == nil {
		return cmp.Or(d.DeviceName(id), to)
	}
	return to
}

func visitError(to string, found []pages.Found, err error) error {
	if errors.Is(err, pages.ErrSeveral) {
		e := node.Errorf(node.Invalid, "%q là tên của nhiều máy. Hãy dùng mã của máy:", "%q is the name of several machines; use the number of the one that you mean:", to)
		for _, f := range found {
			e.Fields = append(e.Fields, node.FieldError{Field: f.Device.String(), Message: node.Text{VI: f.Name, EN: f.Name}})
		}
		return e
	}
	if errors.Is(err, pages.ErrRefused) {
		return node.Errorf(node.Forbidden, "Máy đó không nhận máy này: hai máy không cùng văn phòng, và máy này không phải của tỉnh: %w",
			"that machine doesn't let this one in: they aren't of one office, and this one isn't the province's: %w", err)
	}
	return node.Errorf(node.Unavailable,
		"Chưa tới được máy nào tên là “%[1]s”. Máy đó phải đang chạy và có đường truyền nhanh tới máy này hoặc tới tỉnh.",
		"no machine called %q can be reached: it has to run, with a fast line to this one or to the province; the settings list the machines' names: %w", to, err)
}

// showHere serves the page of another node at an address of this machine alone.
func (d *Daemon) showHere(device string) (*http.Server, error) {
	l, err := net.Listen("tcp", ports.LocalOnly)
	if err != nil {
		return nil, fmt.Errorf("listen for another node's page: %w", err)
	}
	server := api.Server(d.passOn(l.Addr().String(), device), d.opts.Log)
	server.Addr = l.Addr().String()
	server.ReadTimeout, server.WriteTimeout = 0, 0 // the other node has its own, and a line may be slow
	go func() {
		if err := server.Serve(l); !errors.Is(err, http.ErrServerClosed) {
			d.opts.Log.Error("another node's page is closed", "error", err)
		}
	}()
	return server, nil
}

// passOn passes requests to another node, which takes them for those of its own page. What
// another site's page has caused isn't the browser's own and stays out here.
func (d *Daemon) passOn(at, device string) http.Handler {
	host := hostOf(device)
	proxy := &httputil.ReverseProxy{
		FlushInterval: -1, // events
		Rewrite: func(r *httputil.ProxyRequest) {
			r.Out.URL.Scheme, r.Out.URL.Host, r.Out.Host = "http", host, host
			if r.In.Header.Get("Origin") == "http://"+at {
				r.Out.Header.Set("Origin", "http://"+host)
			}
			r.Out.Header.Del("Cookie") // a browser sends those of all pages on this machine
			for _, c := range r.In.Cookies() {
				if strings.HasPrefix(c.Name, api.CookiePrefix(device)) {
					r.Out.AddCookie(c)
				}
			}
		},
		Transport: &http.Transport{
			MaxConnsPerHost: maxBrowser, DisableCompression: true,
			DialContext: func(ctx context.Context, _, _ string) (net.Conn, error) {
				conn, _, err := d.visits.lines.Dial(ctx, device)
				return conn, err
			},
		},
		ErrorHandler: func(w http.ResponseWriter, r *http.Request, err error) {
			d.opts.Log.Debug("another node's page can't be reached", "error", err)
			api.Unreachable(w, r)
		},
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Host != at {
			http.Error(w, "open the address that the program has given", http.StatusForbidden)
			return
		}
		proxy.ServeHTTP(w, r)
	})
}
