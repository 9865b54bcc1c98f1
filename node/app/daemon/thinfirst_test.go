//go:build integration

package daemon_test

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/app/doctor"
	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/peers/addresses"
	"github.com/vungxa/vungxa/node/peers/connections"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

// slowFront is a reverse proxy and a forwarded UDP port on one host, behind a slow link.
type slowFront struct {
	url      string
	dropsUDP atomic.Bool
	webCalls atomic.Int32
}

func newSlowFront(t *testing.T, province *datadir.Config) *slowFront {
	f, host := &slowFront{}, testkit.Loopback()
	proxy := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: province.Join})
	web := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		f.webCalls.Add(1)
		<-time.After(1500 * time.Millisecond)
		proxy.ServeHTTP(w, r)
	}))
	testkit.Check(t, web.Listener.Close())
	web.Listener = testkit.Must(net.Listen("tcp", host+":0"))
	web.StartTLS()
	t.Cleanup(web.Close)
	f.url = web.URL

	socket := testkit.Must(net.ListenPacket("udp", fmt.Sprint(host, ":", ports.Number(province.Thin))))
	t.Cleanup(func() { testkit.Check(t, socket.Close()) })
	go f.forward(socket, testkit.Must(net.ResolveUDPAddr("udp", province.Thin)))
	return f
}

// forward gives each caller a socket of its own towards the province, since the doctor calls beside the office.
func (f *slowFront) forward(socket net.PacketConn, province net.Addr) {
	inner := map[string]net.PacketConn{}
	f.relay(socket, func(caller net.Addr) (net.PacketConn, net.Addr) {
		if inner[caller.String()] == nil {
			own := testkit.Must(net.ListenPacket("udp", testkit.Loopback()+":0"))
			inner[caller.String()] = own
			go f.relay(own, func(net.Addr) (net.PacketConn, net.Addr) { return socket, caller })
		}
		return inner[caller.String()], province
	})
	for _, own := range inner {
		_ = own.Close() // The test has ended.
	}
}

// relay passes on a socket's datagrams with a delay, until it is closed.
func (f *slowFront) relay(socket net.PacketConn, route func(from net.Addr) (out net.PacketConn, to net.Addr)) {
	for {
		datagram := make([]byte, 1500)
		n, from, err := socket.ReadFrom(datagram)
		if err != nil {
			return
		}
		if out, to := route(from); !f.dropsUDP.Load() {
			time.AfterFunc(300*time.Millisecond, func() { _, _ = out.WriteTo(datagram[:n], to) }) // It may be lost.
		}
	}
}

func TestSlowOfficeCallsAnHTTPSProvinceOverTheThinLinkUnlessUDPIsDropped(t *testing.T) {
	t.Parallel()
	provinceDir, officeDir := filepath.Join(t.TempDir(), "province"), filepath.Join(t.TempDir(), "office")
	testkit.Must(daemon.FoundProvince(t.Context(), provinceDir, founding.ProvinceRequest{
		Province: "04", Officer: "Lò Thị Mẫu", Passphrase: passphrase, HTTP: "127.0.0.1:0", Listen: ownAddress(),
		Practice: true,
	}, foundingOptions()))
	testkit.Must(daemon.Found(t.Context(), officeDir, officeRequest(), foundingOptions()))
	front, province := newSlowFront(t, testkit.Must(datadir.ReadConfig(provinceDir))), running(t, provinceDir)
	announce := func() {
		testkit.Must(province.Addresses(t.Context(), addresses.AddressRequest{Addresses: []string{front.url}}))
	}
	announce()

	var office *daemon.Daemon
	stop := func() {}
	t.Cleanup(func() { stop() })
	restart := func() {
		stop()
		front.webCalls.Store(0)
		d := testkit.Must(daemon.New(officeDir, inviting()))
		ctx, cancel := context.WithCancel(context.Background())
		ended := make(chan error, 1)
		go func() { ended <- errors.Join(d.Run(ctx), d.Close()) }()
		office, stop = d, sync.OnceFunc(func() { cancel(); testkit.Check(t, <-ended) })
	}
	// wantWays waits for a session on one kind of way, while another or the same is listed first.
	wantWays := func(what string, inUse, first connections.Kind) {
		t.Helper()
		eventually(t, what, func() error {
			now, err := office.Connection(t.Context(), connections.ConnectionChange{})
			used := slices.ContainsFunc(now.Ways, func(w connections.Way) bool { return w.Worked && w.Kind == inUse })
			if err != nil || !used || now.Ways[0].Kind != first {
				return fmt.Errorf("the ways are %+v, %v", now.Ways, err)
			}
			return nil
		})
		petition(t, office)
		scope := crdt.Scope("c/" + officeRequest().Commune)
		eventually(t, what+": a save arrives", func() error {
			held := testkit.Must(province.Engine().Heads(scope))
			for log, head := range testkit.Must(office.Engine().Heads(scope)) {
				if held[log].Seq < head.Seq {
					return fmt.Errorf("the province has %d of %d entries", held[log].Seq, head.Seq)
				}
			}
			return nil
		})
	}

	restart()
	joinProvince(t, province, office)
	if peers := testkit.Must(datadir.ReadConfig(officeDir)).Peers; peers[0].Thin != "" {
		t.Errorf("joining has named the thin link, on which 1.3.0 would wait after each outage: %+v", peers)
	}
	eventually(t, "the office learns the thin link", func() error {
		announce() // The province would otherwise take a minute to send it to a new office.
		now, err := office.Connection(t.Context(), connections.ConnectionChange{})
		if err != nil || len(now.Ways) == 0 || now.Ways[0].Kind != connections.Thin {
			return fmt.Errorf("the ways are %+v, %v", now.Ways, err)
		}
		return nil
	})

	restart()
	wantWays("after a restart", connections.Thin, connections.Thin)
	if calls := front.webCalls.Load(); calls != 0 {
		t.Errorf("%d calls by HTTPS; want none", calls)
	}
	wantUDPToAnswer := func(when string) {
		t.Helper()
		checks := office.Diagnostics().Doctor(t.Context()).Checks
		if !slices.ContainsFunc(checks, func(c doctor.HealthCheck) bool {
			return strings.Contains(c.Finding.EN, "answers by UDP")
		}) {
			t.Errorf("%s, the doctor finds %+v", when, checks)
		}
	}
	wantUDPToAnswer("on the thin link")

	id := testkit.Must(datadir.ReadDevice(officeDir)).String()
	if _, err := province.Visit(t.Context(), id); err != nil {
		t.Errorf("the province can't open the office's page: %v", err)
	}
	wantWays("during a visit", connections.WebSocket, connections.Thin)
	wantUDPToAnswer("on a WebSocket")

	restart()
	wantWays("before the office visits", connections.Thin, connections.Thin)
	if _, err := office.Visit(t.Context(), testkit.Must(datadir.ReadDevice(provinceDir)).String()); err != nil {
		t.Errorf("the office can't open the province's page: %v", err)
	}
	wantWays("during the office's visit", connections.WebSocket, connections.Thin)

	restart()
	wantWays("before UDP is blocked", connections.Thin, connections.Thin)
	front.dropsUDP.Store(true)
	petition(t, office)
	wantWays("when UDP is blocked in mid-connection", connections.WebSocket, connections.Thin)

	restart()
	wantWays("when UDP is dropped", connections.WebSocket, connections.WebSocket)

	front.dropsUDP.Store(false)
	restart()
	wantWays("when UDP passes again", connections.Thin, connections.Thin)
	if calls := front.webCalls.Load(); calls != 1 {
		t.Errorf("%d calls by HTTPS; want one, since UDP was last dropped", calls)
	}
}
