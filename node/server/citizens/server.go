package citizens

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"sync/atomic"
	"time"

	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/part"
)

// The times allow for 2G, where a round trip takes seconds.
const (
	readTimeout    = 20 * time.Second
	writeTimeout   = 2 * time.Minute
	idleTimeout    = 30 * time.Second
	maxHeaderBytes = 8 << 10
)

// Server is the public port of one machine.
type Server struct {
	Listen  string   // host:port; empty if the public side is off
	Proxies []string // the addresses or networks of reverse proxies on other machines
	Mounts  func() []Mount
	Log     *slog.Logger

	status atomic.Pointer[PortStatus]
}

// PortStatus is the state of this machine's public port.
type PortStatus struct {
	Listen  string `json:"listen" doc:"Its host:port; empty if it is turned off."`
	Serving bool   `json:"serving"`
	Error   string `json:"error,omitempty" doc:"Why it isn't serving. It is tried again."`
}

// Status returns the state of the port.
func (s *Server) Status() PortStatus {
	if status := s.status.Load(); status != nil {
		return *status
	}
	return PortStatus{Listen: s.Listen}
}

// Part returns what the public side adds to a server. A port that can't be opened doesn't stop the node, because the
// offices' syncing matters more.
func (s *Server) Part() part.Part {
	if s.Listen == "" {
		return part.Part{Name: "public"}
	}
	return part.Part{Name: "public", Loops: []loop.Loop{
		{Name: "public.serve", Run: s.Serve, Backoff: loop.Backoff{Max: time.Minute}},
	}}
}

// Serve answers on the port until ctx ends.
func (s *Server) Serve(ctx context.Context) error {
	err := s.serve(ctx)
	status := PortStatus{Listen: s.Listen}
	if err != nil {
		status.Error = err.Error()
	}
	s.status.Store(&status)
	return err
}

func (s *Server) serve(ctx context.Context) error {
	proxies, err := parseProxies(s.Proxies)
	if err != nil {
		return err
	}
	open := newConnections(maxConnections)
	server := &http.Server{
		Handler: NewHandler(s.Mounts(), proxies), ConnState: open.track, ConnContext: open.context,
		ReadTimeout: readTimeout, WriteTimeout: writeTimeout, IdleTimeout: idleTimeout, MaxHeaderBytes: maxHeaderBytes,
		BaseContext: func(net.Listener) context.Context { return ctx },
		ErrorLog:    slog.NewLogLogger(s.Log.Handler(), slog.LevelWarn),
	}
	port, err := net.Listen("tcp", s.Listen)
	if err != nil {
		return fmt.Errorf("node.json: public: %w", err)
	}
	s.status.Store(&PortStatus{Listen: port.Addr().String(), Serving: true})
	defer context.AfterFunc(ctx, func() { port.Close() })()
	if err = server.Serve(port); ctx.Err() != nil {
		err = nil
	}
	// Requests that are under way get a moment to leave the store, which is closed next.
	grace, cancel := context.WithTimeout(context.WithoutCancel(ctx), time.Second)
	defer cancel()
	if server.Shutdown(grace) != nil {
		err = errors.Join(err, server.Close())
	}
	return err
}

// IsProxy reports whether a text can be one of [Server.Proxies].
func IsProxy(text string) bool {
	_, err := parseProxies([]string{text})
	return err == nil
}

func parseProxies(texts []string) (proxies []netip.Prefix, err error) {
	for _, text := range texts {
		proxy, err := netip.ParsePrefix(text)
		if address, notSingle := netip.ParseAddr(text); notSingle == nil {
			proxy, err = address.Prefix(address.BitLen())
		}
		if err != nil || proxy.Bits() == 0 { // With all addresses, every caller could say who he is.
			return nil, fmt.Errorf("node.json: public_proxies: %q isn't a proxy's IP address or network", text)
		}
		proxies = append(proxies, proxy)
	}
	return proxies, nil
}
