package citizens

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"runtime"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestOnlyMountedPathsAnswerAndTheyGetNoCredentials(t *testing.T) {
	echo := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		fmt.Fprint(w, r.URL.Path, r.Header.Get("Cookie"), r.Header.Get("Authorization"))
	})
	site := NewHandler([]Mount{
		{Path: "/", Handler: echo}, {Path: "/data/", Handler: echo}, {Path: "/forms/", Handler: echo, Writes: true},
	}, nil)
	for request, want := range map[string]string{
		"GET /": "200 /", "GET /data/a.csv": "200 /a.csv", "GET /data": "301 ./data/",
		"GET /api/v0/node": "404 <!doctype", "POST /": "405 ", "PUT /data/a.csv": "405 ",
		"PUT /forms/a": "200 /a", "PUT /forms": "405 ", "PUT /formsa": "405 ", "POST /api/v0/node": "405 ",
	} {
		method, path, _ := strings.Cut(request, " ")
		r, w := httptest.NewRequest(method, path, nil), httptest.NewRecorder()
		r.Header = http.Header{"Cookie": {"secret"}, "Authorization": {"secret"}}
		site.ServeHTTP(w, r)
		got := fmt.Sprintf("%d %s%s", w.Code, w.Header().Get("Location"), w.Body)
		if !strings.HasPrefix(got, want) || strings.Contains(got, "secret") {
			t.Errorf("%s: got %.60q, want %q", request, got, want)
		}
		if !strings.HasPrefix(w.Header().Get("Content-Security-Policy"), "default-src 'none'") {
			t.Errorf("%s has the headers %v", request, w.Header())
		}
	}
}

func TestAClientCannotChooseItsAddress(t *testing.T) {
	proxies, err := parseProxies([]string{"10.0.0.5", "10.1.0.0/24"})
	testkit.Check(t, err)
	for _, c := range []struct{ remote, forwarded, want string }{
		{"192.0.2.1:9", "198.51.100.1", "192.0.2.1/32"},
		{"10.0.0.6:9", "198.51.100.1", "10.0.0.6/32"}, // A private address isn't a proxy unless it is listed.
		{"127.0.0.1:9", "198.51.100.1, 192.0.2.1", "192.0.2.1/32"},
		{"127.0.0.1:9", "198.51.100.1, 192.0.2.1, 10.1.0.9", "192.0.2.1/32"},
		{"10.0.0.5:9", "10.0.0.5, ::ffff:192.0.2.1", "192.0.2.1/32"},
		{"10.0.0.5:9", "198.51.100.1, nonsense", "10.0.0.5/32"},
		{"[::1]:9", "2001:db8:1:2::3", "2001:db8:1::/48"},
	} {
		r := &http.Request{RemoteAddr: c.remote, Header: http.Header{"X-Forwarded-For": {c.forwarded}}}
		if got := ClientOf(withClient(r, proxies)); got.String() != c.want {
			t.Errorf("%+v: got %v", c, got)
		}
	}
	for _, bad := range []string{"proxy.example.org", "0.0.0.0/0"} {
		if _, err := parseProxies([]string{bad}); err == nil {
			t.Errorf("%s is taken as a proxy", bad)
		}
	}
}

type fakeConn struct {
	net.Conn
	from   string
	closed bool
}

func (c *fakeConn) Close() error { c.closed = true; return nil }
func (c *fakeConn) RemoteAddr() net.Addr {
	return net.TCPAddrFromAddrPort(netip.MustParseAddrPort(c.from + ":9"))
}

func TestWhoeverHoldsTheMostConnectionsLosesThem(t *testing.T) {
	all, citizen, open := newConnections(4), &fakeConn{from: "192.0.2.1"}, 0
	all.track(citizen, http.StateNew)
	hoarded := make([]fakeConn, 20)
	for i := range hoarded {
		hoarded[i].from = "192.0.2.2"
		all.track(&hoarded[i], http.StateNew)
	}
	for i := range hoarded {
		if !hoarded[i].closed {
			open++
		}
		all.track(&hoarded[i], http.StateClosed)
	}
	if citizen.closed || open != 3 || len(all.clients) != 1 || len(all.byClient) != 1 {
		t.Errorf("the citizen's was closed: %t; the other kept %d; %d are left", citizen.closed, open, len(all.clients))
	}
}

func TestStalledRequestsBehindAProxyCutOffNoOtherHamlet(t *testing.T) {
	for name, flood := range map[string]func(i int) (address, slip string){
		"a stranger at the phone's address": func(int) (string, string) { return "192.0.2.1", "" },
		"another slip at that address":      func(int) (string, string) { return "192.0.2.1", "stolen" },
		"scattered strangers":               func(i int) (string, string) { return fmt.Sprintf("10.0.%d.%d", i/256, i%256), "" },
	} {
		all := newConnections(maxConnections)
		site := NewHandler([]Mount{{Path: "/", Handler: http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
			if slip := r.Header.Get("X-Slip"); slip != "" {
				Vouch(r, slip)
			}
		})}}, nil)
		call := func(address, slip string) *fakeConn {
			conn := &fakeConn{from: "127.0.0.1"}
			all.track(conn, http.StateNew)
			r := httptest.NewRequestWithContext(all.context(t.Context(), conn), "GET", "/", nil)
			r.RemoteAddr, r.Header = "127.0.0.1:9", http.Header{"X-Forwarded-For": {address}, "X-Slip": {slip}}
			site.ServeHTTP(httptest.NewRecorder(), r)
			return conn
		}
		text, photo := call("192.0.2.1", "honest"), call("192.0.2.1", "honest")
		for i := range 1200 {
			call(flood(i))
		}
		if text.closed || photo.closed || len(all.clients) != maxConnections {
			t.Errorf("%s: the phone's are closed: %t, %t; %d are open", name, text.closed, photo.closed, len(all.clients))
		}
	}
}

func TestATakenPortIsReportedAndServedOnceItIsFree(t *testing.T) {
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	testkit.Check(t, err)
	server := &Server{Listen: taken.Addr().String(), Mounts: func() []Mount { return nil }, Log: slog.Default()}
	if err := server.Serve(t.Context()); err == nil || server.Status().Error == "" {
		t.Errorf("got %v and %+v", err, server.Status())
	}
	taken.Close()
	server.Listen = "127.0.0.1:0"
	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- server.Serve(ctx) }()
	for !server.Status().Serving && len(ended) == 0 {
		runtime.Gosched()
	}
	response, err := http.Get("http://" + server.Status().Listen + "/?lang=en")
	testkit.Check(t, err)
	defer response.Body.Close()
	if page, err := io.ReadAll(response.Body); err != nil || !strings.Contains(string(page), "no such page") {
		t.Errorf("got %s, %v", page, err)
	}
	stop()
	if err := <-ended; err != nil || server.Status().Serving {
		t.Errorf("after the end: %v, %+v", err, server.Status())
	}
}
