package wstransport

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"testing"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// echo sends back what it gets, after a tag.
func echo(tag string, conn net.Conn) error {
	go func() {
		defer conn.Close()
		_, _ = io.Copy(conn, io.MultiReader(strings.NewReader(tag), conn))
	}()
	return nil
}

// newServer returns a server's port, and the address of a reverse proxy before it, whose certificate nobody trusts.
func newServer(t *testing.T) (port net.Listener, address string) {
	port = Listen(must(net.Listen("tcp", "127.0.0.1:0")), func(c net.Conn) error { return echo("sync ", c) },
		slog.New(slog.DiscardHandler))
	t.Cleanup(func() { port.Close() })
	go func() {
		for conn, err := port.Accept(); err == nil; conn, err = port.Accept() {
			_ = echo("join ", conn)
		}
	}()
	reverse := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: port.Addr().String()})
	reverse.ErrorHandler = func(w http.ResponseWriter, _ *http.Request, _ error) {
		w.WriteHeader(http.StatusBadGateway)
	}
	front := httptest.NewTLSServer(reverse)
	t.Cleanup(front.Close)
	return port, front.URL
}

// newProxy returns an HTTP proxy that wants a password, and alone knows where the name tinh.invalid leads.
func newProxy(t *testing.T, address string) string {
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r.Header.Set("Authorization", r.Header.Get("Proxy-Authorization"))
		if user, password, _ := r.BasicAuth(); user != "xa" || password != "mật:khẩu@" {
			w.WriteHeader(http.StatusProxyAuthRequired)
			return
		}
		if r.Host != "tinh.invalid:443" {
			w.WriteHeader(http.StatusForbidden)
			return
		}
		server := must(net.Dial("tcp", strings.TrimPrefix(address, "https://")))
		defer server.Close()
		client, _, _ := http.NewResponseController(w).Hijack()
		defer client.Close()
		_, _ = io.WriteString(client, "HTTP/1.1 200\r\n\r\n")
		go func() { _, _ = io.Copy(client, server) }()
		_, _ = io.Copy(server, client)
	}))
	t.Cleanup(proxy.Close)
	return proxy.Listener.Addr().String()
}

func exchange(t *testing.T, conn net.Conn, send, want string) {
	t.Helper()
	defer conn.Close()
	go func() { _, _ = io.WriteString(conn, send) }()
	got := make([]byte, len(want))
	if _, err := io.ReadFull(conn, got); err != nil || string(got) != want {
		t.Errorf("got %.20q, %v; want %.20q", got, err, want)
	}
}

func TestOnePortServesSyncingAndBothKindsOfJoining(t *testing.T) {
	port, address := newServer(t)
	silent := must(net.Dial("tcp", port.Addr().String())) // It must hold up neither the others nor Close.
	defer silent.Close()
	long := strings.Repeat("x", 1<<20)
	for path, tag := range map[string]string{PathSync: "sync ", PathJoin: "join "} {
		conn, seen, err := Dial(t.Context(), address, path, nil)
		if err != nil || len(seen.TLS.PeerCertificates) == 0 {
			t.Fatalf("%s: %v", path, err)
		}
		exchange(t, conn, long, tag+long)
	}
	exchange(t, must(net.Dial("tcp", port.Addr().String())), "VXJ", "join VXJ")
	if err := port.Close(); err != nil {
		t.Error(err)
	}
}

func TestProxyGetsThePasswordAndResolvesTheName(t *testing.T) {
	_, address := newServer(t)
	proxy := &url.URL{Scheme: "http", Host: newProxy(t, address), User: url.UserPassword("xa", "mật:khẩu@")}
	conn, _, err := Dial(t.Context(), "https://tinh.invalid", PathSync, proxy)
	if err != nil {
		t.Fatal(err)
	}
	exchange(t, conn, "hello", "sync hello")
}

func TestErrorNamesTheStepThatFailed(t *testing.T) {
	port, address := newServer(t)
	stopped, beforeStopped := newServer(t)
	proxy, closed := newProxy(t, address), stopped.Addr().String()
	stopped.Close()
	right, wrong := url.UserPassword("xa", "mật:khẩu@"), url.UserPassword("xa", "secret")
	for _, c := range []struct {
		address, path string
		proxy         *url.URL
		want          error
	}{
		{"https://" + closed, PathSync, nil, ErrUnreachable},
		{"https://" + port.Addr().String(), PathSync, nil, ErrTLS},
		{address, "/elsewhere", nil, ErrNoWebSocket},
		{beforeStopped, PathSync, nil, ErrServerDown},
		{address, PathSync, &url.URL{Scheme: "http", Host: closed, User: wrong}, ErrProxyUnreachable},
		{address, PathSync, &url.URL{Scheme: "socks5", Host: proxy}, ErrProxyUnreachable},
		{address, PathSync, &url.URL{Scheme: "http", Host: proxy, User: wrong}, ErrProxyPassword},
		{address, PathSync, &url.URL{Scheme: "http", Host: proxy, User: right}, ErrProxyRefused},
	} {
		_, _, err := Dial(t.Context(), c.address, c.path, c.proxy)
		if !errors.Is(err, c.want) || strings.Contains(err.Error(), "secret") {
			t.Errorf("got %v, want %v", err, c.want)
		}
	}
}

func TestCancellingEndsADialThatGetsNoAnswer(t *testing.T) {
	silent := must(net.Listen("tcp", "127.0.0.1:0"))
	defer silent.Close()
	for _, proxy := range []*url.URL{nil, {Scheme: "http", Host: silent.Addr().String()}} {
		ctx, cancel := context.WithCancel(t.Context())
		go func() {
			conn := must(silent.Accept())
			defer conn.Close()
			_, _ = conn.Read(make([]byte, 1))
			cancel()
			_, _ = io.Copy(io.Discard, conn)
		}()
		if _, _, err := Dial(ctx, "https://"+silent.Addr().String(), PathSync, proxy); !errors.Is(err, ctx.Err()) {
			t.Errorf("proxy %v: %v", proxy, err)
		}
	}
}

func TestForwardedAddressCountsOnlyFromANearbyProxy(t *testing.T) {
	for _, c := range []struct{ from, header, want string }{
		{"127.0.0.1", "198.51.100.7", "198.51.100.7"},
		{"10.0.0.2", "192.0.2.9, 198.51.100.7", "198.51.100.7"},
		{"127.0.0.1", "2001:db8::1", "2001:db8::1"},
		{"203.0.113.5", "198.51.100.7", "203.0.113.5"},
		{"10.0.0.2", "127.0.0.1", "10.0.0.2"}, // Loopback has no rate limit.
		{"127.0.0.1", "nonsense", "127.0.0.1"},
		{"127.0.0.1", "", "127.0.0.1"},
	} {
		got := callerOf(&net.TCPAddr{IP: net.ParseIP(c.from)}, http.Header{"X-Forwarded-For": {c.header}})
		if ip := got.(*net.TCPAddr).IP.String(); ip != c.want {
			t.Errorf("from %s with %q: got %s, want %s", c.from, c.header, ip, c.want)
		}
	}
}
