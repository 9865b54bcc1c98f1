package connections

import (
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/peers/connections/transport"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/link"
	"github.com/vungxa/vungxa/sync/replica"
)

var check, equal = testkit.Check, testkit.Equal

type memoryItems map[string][]byte

func (m memoryItems) Local(kind, name string) ([]byte, error) { return m[kind+name], nil }

func (m memoryItems) StoreLocal(kind, name string, value []byte) error {
	m[kind+name] = value
	return nil
}

// office is a box whose node.json has the server at old:8740.
type office struct {
	*Service
	router         *Router
	server, self   *datadir.Self
	announced      [][]string
	announcedThin  []string
	configuredThin string
	audited        []string
}

func newOffice(t *testing.T) *office {
	authority := testkit.NewAuthority(t)
	o := &office{
		server: authority.Certify("server", identity.RoleHub, testkit.ProvinceScope, testkit.CommuneScope),
		self:   authority.Certify("box", identity.RoleBox, testkit.CommuneScope),
	}
	o.Service = &Service{
		Settings: Settings{Items: memoryItems{}, Environment: http.ProxyURL(nil)},
		Router:   func() *Router { return o.router }, Changed: func() {},
		Audit: func(_ context.Context, a audit.Act) error { o.audited = append(o.audited, a.About); return nil },
	}
	o.restart()
	return o
}

func (o *office) restart() {
	peers := []datadir.Peer{{Device: o.server.Claims.Device.String(), Address: "old:8740", Thin: o.configuredThin}}
	o.router = New(Config{
		Self: o.self, Settings: o.Settings, Connected: func() {}, PacketClock: time.Now, Log: testkit.Log,
		Peers:         func() ([]datadir.Peer, error) { return peers, nil },
		Announced:     func(crdt.Device) ([][]string, error) { return o.announced, nil },
		AnnouncedThin: func(crdt.Device) ([]string, error) { return o.announcedThin, nil },
	})
}

func (o *office) carrier(tcp, udp *network) replica.Carrier {
	abort := func(ed25519.PublicKey) {}
	return o.router.Carrier(transport.Config{Fast: tcp, Thin: udp, AbortThin: abort, Now: time.Now})
}

// network answers at some addresses, and lets calls to any other hang, as a firewall does.
type network struct {
	replica.Carrier
	answers map[string]error
	delay   time.Duration // before an answer
	dialled []string
}

func (n *network) Dial(ctx context.Context, address string, _ ed25519.PublicKey) (replica.Conn, error) {
	n.dialled = append(n.dialled, address)
	err, answers := n.answers[address]
	delay := n.delay
	if !answers {
		err, delay = os.ErrDeadlineExceeded, time.Minute // as the link does
	}
	select {
	case <-time.After(delay):
		return silentConn{}, err
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

type silentConn struct{ replica.Conn }

func (silentConn) ReadFrame() ([]byte, error) { return nil, io.EOF }
func (silentConn) Close() error               { return nil }

// call returns the addresses that one call tries.
func (o *office) call(t *testing.T, answers map[string]error) []string {
	n := &network{answers: answers}
	synctest.Test(t, func(t *testing.T) {
		_, _ = o.router.Fast(n).Dial(t.Context(), "old:8740", o.server.Claims.PeerKey)
	})
	return n.dialled
}

func TestWaysAreTriedInTurnAndTheOneThatWorkedComesFirstAfterARestart(t *testing.T) {
	o := newOffice(t)
	o.announced = [][]string{{"https://new", "new:8740"}, {"older:8740", "old:8740"}}
	testkit.Must(o.Do(t.Context(), ConnectionChange{Address: new("typed"), Proxy: new("proxy:3128")}))
	equal(t, "with no connection", o.call(t, nil),
		"[typed:8740 proxy+https://new https://new new:8740 old:8740 older:8740]")
	direct := map[string]error{"https://new": nil}
	equal(t, "outside the office", o.call(t, direct), "[typed:8740 proxy+https://new https://new]")
	equal(t, "in use", testkit.Must(o.router.InUse())[o.server.Claims.Device.String()], "https://new")
	o.restart()
	equal(t, "after a restart", o.call(t, direct), "[https://new]")
	equal(t, "marked", testkit.Must(o.router.List())[0].Worked, true)
}

func TestWayIsNotMarkedWhileItDoesNotAnswer(t *testing.T) {
	o := newOffice(t)
	old := map[string]error{"old:8740": nil}
	o.call(t, old)
	o.call(t, nil)
	equal(t, "while it is dead", testkit.Must(o.router.List())[0].Worked, false)
	o.call(t, old)
	equal(t, "when it is back", testkit.Must(o.router.List())[0].Worked, true)
}

func TestNewAddressIsTriedOnceWhileTheOldStillAnswers(t *testing.T) {
	o := newOffice(t)
	old := map[string]error{"old:8740": nil}
	equal(t, "before", o.call(t, old), "[old:8740]")
	o.announced = [][]string{{"new:8740"}}
	equal(t, "after the announcement", o.call(t, old), "[new:8740 old:8740]")
	equal(t, "the next time", o.call(t, old), "[old:8740]")
	equal(t, "after the move", o.call(t, map[string]error{"new:8740": nil}), "[old:8740 new:8740]")
}

func TestSlowConnectionStillGetsThroughWhenThereAreSeveralWays(t *testing.T) {
	o := newOffice(t)
	o.announced = [][]string{{"new:8740"}}
	synctest.Test(t, func(t *testing.T) {
		slow := o.router.Fast(&network{answers: map[string]error{"old:8740": nil}, delay: 25 * time.Second})
		if _, err := slow.Dial(t.Context(), "old:8740", o.server.Claims.PeerKey); err == nil {
			t.Error("the first call has waited long for one way")
		}
		testkit.Must(slow.Dial(t.Context(), "old:8740", o.server.Claims.PeerKey))
	})
}

func TestOfficeOnTheThinLinkWaitsForAllFastWaysOnlyOnce(t *testing.T) {
	o := newOffice(t)
	o.announced, o.announcedThin = [][]string{{"https://new", "new:8740"}}, []string{"old:8740"}
	key := o.server.Claims.PeerKey
	synctest.Test(t, func(t *testing.T) {
		tcp, udp := &network{}, &network{answers: map[string]error{"old:8740": nil}}
		call := func() string {
			tcp.dialled = nil
			began := time.Now()
			conn, err := o.carrier(tcp, udp).Dial(t.Context(), "old:8740", key) // A new one is in a hurry.
			if err == nil {
				check(t, conn.Close())
			}
			if (err == nil) != (tcp.answers != nil) {
				t.Errorf("the call to %v ends with %v", tcp.dialled, err)
			}
			return fmt.Sprint(time.Since(began), tcp.dialled)
		}
		equal(t, "the first call", call(), "1m0s [https://new new:8740 old:8740]")
		equal(t, "the second", call(), "20s [https://new]")
		tcp.answers = map[string]error{"new:8740": nil}
		equal(t, "when TCP works", call(), "0s [new:8740]")
		tcp.answers = nil
		equal(t, "when it is gone again", call(), "1m0s [new:8740 https://new old:8740]")
		equal(t, "after that", call(), "40s [new:8740 https://new]")
		o.announced = [][]string{{"newer:8740"}}
		equal(t, "after an announcement", call(), "40s [newer:8740 old:8740]")
	})
}

func TestRefusalEndsTheRound(t *testing.T) {
	o := newOffice(t)
	o.announced = [][]string{{"new:8740"}}
	equal(t, "dialled", o.call(t, map[string]error{"new:8740": link.ErrRefused}), "[new:8740]")
}

func TestThinLinkMovesOnAfterSilence(t *testing.T) {
	o := newOffice(t)
	o.announced = [][]string{{"https://new", "new:8740"}}
	o.configuredThin = "old:8740"
	o.restart()
	n := &network{answers: map[string]error{"new:8740": nil, "old:8740": nil}}
	for range 3 {
		_, _ = testkit.Must(thin{n, o.router}.Dial(t.Context(), "old:8740", o.server.Claims.PeerKey)).ReadFrame()
	}
	equal(t, "dialled", n.dialled, "[new:8740 old:8740 new:8740]")
}

func TestSlowOfficeCallsTheAnnouncedThinLinkAfterARestartUnlessItHasAProxy(t *testing.T) {
	proxy := &url.URL{Scheme: "http", Host: "proxy:3128"}
	for name, c := range map[string]struct {
		entered, environment *url.URL
		want                 []string
	}{
		"no proxy":         {want: []string{"new:8740"}},
		"an entered proxy": {entered: proxy},
		"HTTPS_PROXY":      {environment: proxy},
	} {
		o := newOffice(t)
		o.announced, o.announcedThin = [][]string{{"https://new"}}, []string{"new:8740"}
		o.Settings.Environment = http.ProxyURL(c.environment)
		check(t, o.Settings.SetProxy(c.entered))
		tcp := &network{answers: map[string]error{"https://new": nil, "proxy+https://new": nil}, delay: 9 * time.Second}
		udp := &network{answers: map[string]error{"new:8740": nil}}
		synctest.Test(t, func(t *testing.T) {
			for range 2 {
				o.restart()
				conn := testkit.Must(o.carrier(tcp, udp).Dial(t.Context(), "old:8740", o.server.Claims.PeerKey))
				check(t, conn.Close())
			}
		})
		first := testkit.Must(o.router.List())[0]
		if !slices.Equal(udp.dialled, c.want) || (first.Kind == Thin) != (c.want != nil) {
			t.Errorf("%s: the thin link was called at %v, and %+v is listed first", name, udp.dialled, first)
		}
	}
}

func TestEnteredProxyGoesBeforeTheEnvironment(t *testing.T) {
	o := newOffice(t)
	o.Settings.Environment = http.ProxyURL(&url.URL{Scheme: "http", Host: "environment:8080"})
	equal(t, "with no setting", o.Settings.ProxyFor("https://new").Host, "environment:8080")
	testkit.Must(o.Do(t.Context(), ConnectionChange{Proxy: new("entered:3128")}))
	equal(t, "with a setting", o.Settings.ProxyFor("https://new").Host, "entered:3128")
}

func TestProxyPasswordIsNeverShownAndStaysWithItsProxy(t *testing.T) {
	o := newOffice(t)
	o.announced = [][]string{{"https://new"}}
	change := func(proxy, password string) string {
		status := testkit.Must(o.Do(t.Context(), ConnectionChange{Proxy: &proxy, ProxyUser: "xa", ProxyPassword: password}))
		if shown := fmt.Sprint(status, o.audited); strings.Contains(shown, "s3c") {
			t.Errorf("the password is in %s", shown)
		}
		stored, _ := o.Settings.Proxy().User.Password()
		return stored
	}
	equal(t, "entered", change("a:3128", "s3c:r@t/ #"), "s3c:r@t/ #")
	equal(t, "left empty", change("a:3128", ""), "s3c:r@t/ #")
	equal(t, "with another proxy", change("b:3128", ""), "")
	equal(t, "removed", testkit.Must(o.Do(t.Context(), ConnectionChange{Proxy: new("")})).Proxy, "")
}

func TestMalformedChangeStoresNothing(t *testing.T) {
	o := newOffice(t)
	for _, proxy := range []string{"proxy", "socks5://a:1", "a:0", ":80", "http://a:1/wpad.dat", "xa:s3c@a b:1"} {
		_, err := o.Do(t.Context(), ConnectionChange{Address: new("new"), Proxy: &proxy})
		testkit.Refused(t, proxy, err, node.Invalid)
		if strings.Contains(fmt.Sprint(err), "s3c") {
			t.Errorf("the password is in %v", err)
		}
	}
	_, err := o.Do(t.Context(), ConnectionChange{Address: new("a/b"), Proxy: new("a:1")})
	testkit.Refused(t, "an address with a path", err, node.Invalid)
	equal(t, "stored", o.Settings.Items, "map[]")
}

func TestProbeTellsTheServerFromOthersAndNoticesARefusal(t *testing.T) {
	o := newOffice(t)
	for _, c := range []struct {
		key    ed25519.PrivateKey
		allows bool
		want   error
	}{
		{o.server.Keys.Peer, true, nil},
		{o.server.Keys.Peer, false, link.ErrRefused},
		{ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)), true, link.ErrWrongPeer},
	} {
		host := testkit.Must(link.New(link.Config{
			Key: c.key, Listen: "127.0.0.1:0", Allow: func(ed25519.PublicKey) bool { return c.allows },
			Log: testkit.Log,
		}))
		way := testkit.Must(o.Do(t.Context(), ConnectionChange{Address: new(host.Addr())})).Ways[0]
		if _, err := o.router.Probe(t.Context(), way); !errors.Is(err, c.want) {
			t.Errorf("got %v, want %v", err, c.want)
		}
		check(t, host.Close())
		if result := testkit.Must(o.probe(t.Context(), way)); result.Works || result.VI == "" {
			t.Errorf("after the server has stopped: %+v", result)
		}
		way.Address = "127.0.0.1:0"
		_, err := o.probe(t.Context(), way)
		testkit.Refused(t, "a way that isn't listed", err, node.NotFound)
	}
}

func TestAServerThatWasNeverReachedIsListedAtTheFirstAddressTried(t *testing.T) {
	o := newOffice(t)
	o.announced = [][]string{{"https://new"}}
	server := o.server.Claims.Device.String()
	equal(t, "listed", testkit.Must(o.router.InUseOrFirst())[server], "https://new")
	// The office would tell the province that it has reached this address.
	equal(t, "in use", testkit.Must(o.router.InUse())[server], "")
}
