package remotepage

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/http/httputil"
	"strings"

	"github.com/vungxa/vungxa/node/app/api"
	"github.com/vungxa/vungxa/node/base/system/ports"
)

// maxConnections is how many tunnels one remote page may use at once.
const maxConnections = 8

// startProxy serves another node's page on a loopback port.
func (s *Service) startProxy(device string) (*http.Server, error) {
	listener, err := net.Listen("tcp", ports.LocalOnly)
	if err != nil {
		return nil, fmt.Errorf("listen for another node's page: %w", err)
	}
	address := listener.Addr().String()
	server := api.Server(s.proxy(address, device), s.cfg.Log)
	server.Addr = address
	server.ReadTimeout, server.WriteTimeout = 0, 0 // The other node has its own, and the connection may be slow.
	go func() {
		if err := server.Serve(listener); !errors.Is(err, http.ErrServerClosed) {
			s.cfg.Log.Error("another node's page is closed", "error", err)
		}
	}()
	return server, nil
}

// proxy forwards requests to another node, which takes them for those of its own page. Only the page's own Origin is
// rewritten, so that node still refuses what another site has caused.
func (s *Service) proxy(address, device string) http.Handler {
	host := hostOf(device)
	forward := &httputil.ReverseProxy{
		FlushInterval: -1, // Live events must not be buffered.
		Rewrite: func(r *httputil.ProxyRequest) {
			r.Out.URL.Scheme, r.Out.URL.Host, r.Out.Host = "http", host, host
			if r.In.Header.Get("Origin") == "http://"+address {
				r.Out.Header.Set("Origin", "http://"+host)
			}
			r.Out.Header.Del("Cookie") // A browser sends the cookies of all pages on this machine.
			for _, c := range r.In.Cookies() {
				if strings.HasPrefix(c.Name, api.CookiePrefix(device)) {
					r.Out.AddCookie(c)
				}
			}
		},
		Transport: &http.Transport{
			MaxConnsPerHost: maxConnections, DisableCompression: true,
			DialContext: func(ctx context.Context, _, _ string) (net.Conn, error) {
				conn, _, err := s.dial(ctx, device)
				return conn, err
			},
		},
		ErrorHandler: func(w http.ResponseWriter, r *http.Request, err error) {
			s.cfg.Log.Debug("another node's page can't be reached", "error", err)
			api.Unreachable(w, r)
		},
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Host != address {
			http.Error(w, "open the address that the program has given", http.StatusForbidden)
			return
		}
		forward.ServeHTTP(w, r)
	})
}
