// Package remotepage is the part that shows one node's page on another machine, through their sync connection.
//
// A box has no screen, and the page listens only on loopback. So the visiting node opens a loopback port of its own,
// and proxies it over a tunnel of package visit. The visited node serves its ordinary page at the tunnel's end.
package remotepage

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/api"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/peers/connections/transport"
	"github.com/vungxa/vungxa/node/peers/discovery"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/link"
	"github.com/vungxa/vungxa/sync/replica"
	"github.com/vungxa/vungxa/sync/visit"
)

// maxOpenPages is how many other nodes' pages may be open on this machine at once.
const maxOpenPages = 16

// Config is what the part works with.
type Config struct {
	Device      crdt.Device
	Certificate []byte
	Directory   *identity.Directory
	Host        func() *link.Host
	Peers       func() []replica.State
	DeviceName  func(crdt.Device) string
	// API returns the configuration of this node's own page.
	API func() api.Config
	// Shutdown stops a server, and lets the requests that are under way finish.
	Shutdown func(*http.Server) error
	// Summon replaces a connection over the thin link, which carries no pages, with one by TCP.
	Summon func(context.Context, ed25519.PublicKey)
	Log    *slog.Logger
}

// Request asks for another node's page. To is the machine's name or its device ID.
type Request struct {
	To string `json:"to"`
}

// Service serves this node's page to visitors, and other nodes' pages to this machine.
type Service struct {
	cfg     Config
	tunnels *visit.Visits
	own     *http.Server // serves this node's page over the tunnels

	mu      sync.Mutex              // guards proxies
	proxies map[string]*http.Server // other nodes' pages, by device
}

// New returns a Service that does nothing until its part is opened.
func New(cfg Config) *Service { return &Service{cfg: cfg, proxies: map[string]*http.Server{}} }

// Part returns what remote pages add to a node.
func (s *Service) Part() part.Part {
	return part.Part{
		Name: "remote pages", Open: s.open, Close: s.close,
		Loops: []loop.Loop{loop.Service("page.remote", s.serve)},
		Jobs: []part.Job{part.NewJob("visit", func(ctx context.Context, r Request) (Visited, error) {
			return s.Visit(ctx, r.To)
		})},
	}
}

func (s *Service) open() (err error) {
	s.tunnels, err = visit.New(visit.Config{
		Host: s.cfg.Host(), Directory: s.cfg.Directory, Certificate: s.cfg.Certificate,
		Lines: s.routesToPeers, Named: discovery.IsNamed, Summon: s.cfg.Summon, Log: s.cfg.Log,
	})
	if err != nil {
		return err
	}
	// The handler is made for the first visitor, since most nodes never have one.
	page := sync.OnceValue(func() http.Handler {
		cfg, device := s.cfg.API(), s.cfg.Device.String()
		cfg.Hosts, cfg.Cookies = []string{hostOf(device)}, device
		cfg.Proxy, cfg.Control = "", api.Control{}
		return api.New(cfg)
	})
	handler := func(w http.ResponseWriter, r *http.Request) {
		page().ServeHTTP(w, r.WithContext(route.WithVisit(r.Context())))
	}
	s.own = api.Server(http.HandlerFunc(handler), s.cfg.Log)
	return nil
}

func (s *Service) serve(ctx context.Context) error {
	ended := make(chan error, 1)
	go func() { ended <- s.own.Serve(s.tunnels) }()
	select {
	case err := <-ended:
		if errors.Is(err, http.ErrServerClosed) || errors.Is(err, net.ErrClosed) {
			return nil
		}
		return fmt.Errorf("serve the page to other nodes: %w", err)
	case <-ctx.Done():
		err := s.cfg.Shutdown(s.own)
		<-ended
		return err
	}
}

func (s *Service) close() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	errs := []error{s.tunnels.Close(), s.own.Close()}
	for _, proxy := range s.proxies {
		errs = append(errs, proxy.Close())
	}
	return errors.Join(errs...)
}

// hostOf returns the Host header of requests that reach a node through a tunnel.
func hostOf(device string) string { return device + ".vungxa" }

// routesToPeers returns the peers that a tunnel may go to or through, the connected ones first.
func (s *Service) routesToPeers() []visit.Line {
	var connected, others []visit.Line
	for _, peer := range s.cfg.Peers() {
		line := visit.Line{Key: peer.PeerKey, Address: peer.Address}
		if strings.HasPrefix(line.Address, transport.ThinOnly) {
			line.Address = ""
		}
		switch {
		case peer.Cut:
		case peer.Connected:
			connected = append(connected, line)
		default:
			others = append(others, line)
		}
	}
	return append(connected, others...)
}

// dial opens a tunnel, after summoning the peer that to names, or the main machine that has to relay to it.
func (s *Service) dial(ctx context.Context, to string) (net.Conn, []visit.Found, error) {
	id, _ := crdt.ParseDevice(strings.TrimSpace(to)) // It may be a name.
	wanted, known := s.cfg.Directory.ByDevice(id)
	for _, peer := range s.cfg.Peers() {
		claims, _ := s.cfg.Directory.ByDevice(peer.Device)
		relays := known && claims.Role == identity.RoleBox && slices.Equal(claims.Scopes, wanted.Scopes)
		if peer.Connected && (peer.Device == id || relays || discovery.IsNamed(to, claims)) {
			s.cfg.Summon(ctx, peer.PeerKey)
			break
		}
	}
	return s.tunnels.Dial(ctx, to)
}

// Visit opens another node's page on this machine, and returns its address here. It stays open until this node stops.
func (s *Service) Visit(ctx context.Context, to string) (Visited, error) {
	conn, found, err := s.dial(ctx, to)
	if err != nil {
		s.cfg.Log.Debug("another node's page can't be reached", "error", err)
		if id, parsing := crdt.ParseDevice(strings.TrimSpace(to)); parsing == nil {
			to = cmp.Or(s.cfg.DeviceName(id), to)
		}
		return Visited{}, explain(err, to, found)
	}
	if err := conn.Close(); err != nil {
		s.cfg.Log.Debug("the first connection of a visit didn't close cleanly", "error", err)
	}
	device := found[0].Device.String()
	s.mu.Lock()
	defer s.mu.Unlock()
	proxy, isOpen := s.proxies[device]
	if !isOpen {
		if len(s.proxies) == maxOpenPages {
			return Visited{}, node.Errorf(node.Unavailable,
				"Máy này đang mở trang của %d máy khác. Hãy khởi động lại chương trình để đóng bớt.",
				"the pages of %d other machines are open here; restart the program to close them", maxOpenPages)
		}
		if proxy, err = s.startProxy(device); err != nil {
			return Visited{}, err
		}
		s.proxies[device] = proxy
	}
	return Visited{Name: found[0].Name, URL: "http://" + proxy.Addr + "/"}, nil
}

// explain turns a failure to reach a machine into a sentence for the officer.
func explain(err error, name string, found []visit.Found) error {
	switch {
	case errors.Is(err, visit.ErrSeveral):
		e := node.Errorf(node.Invalid, "%q là tên của nhiều máy. Hãy dùng mã của máy:",
			"%q is the name of several machines; use the number of the one that you mean:", name)
		for _, f := range found {
			machine := node.Text{VI: f.Name, EN: f.Name}
			e.Fields = append(e.Fields, node.FieldError{Field: f.Device.String(), Message: machine})
		}
		return e
	case errors.Is(err, visit.ErrRefused):
		return node.Errorf(node.Forbidden,
			"Máy đó không nhận máy này: hai máy không cùng văn phòng, và máy này không phải của tỉnh: %w",
			"that machine doesn't let this one in: they aren't of one office, and this one isn't the province's: %w",
			err)
	}
	return node.Errorf(node.Unavailable,
		"Chưa tới được máy nào tên là “%[1]s”. "+
			"Máy đó phải đang chạy và có đường truyền nhanh tới máy này hoặc tới tỉnh.",
		"no machine called %q can be reached: it has to run, with a fast connection to this one or to the province; "+
			"the settings list the machines' names: %w", name, err)
}
