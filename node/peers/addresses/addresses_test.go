package addresses

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

var check, equal = testkit.Check, testkit.Equal

const baoLam, lyBon = "01290", "01294"

type fixture struct {
	*testkit.World
	*Server
	t        *testing.T
	hub, box *testkit.Node
	joined   []places.Commune
	inUse    string // where the box has last reached the server
	answers  bool   // to the box's probe
	probes   int
	audited  []string
}

func newFixture(t *testing.T) *fixture {
	w := testkit.NewWorld(t)
	f := &fixture{World: w, t: t, hub: w.Province(baoLam, lyBon), box: w.Box(baoLam)}
	f.joined = []places.Commune{{Code: baoLam}}
	self := &datadir.Self{Config: &datadir.Config{Sync: "0.0.0.0:8740"}, Claims: identity.Claims{Device: f.hub.ID}}
	f.Server = &Server{
		Own: Own{Self: self, Unfiltered: f.hub, Now: w.Now}, SaveIn: f.hub.SaveIn,
		Default: func() string { return "192.0.2.1:8740" },
		Joined:  func() ([]places.Commune, error) { return f.joined, nil },
		Audit:   func(_ context.Context, a audit.Act) error { f.audited = append(f.audited, a.About); return nil },
	}
	return f
}

func (f *fixture) announce(typed ...string) {
	f.t.Helper()
	_, err := f.Announce(f.t.Context(), "admin", typed)
	check(f.t, err)
}

func (f *fixture) confirm() {
	f.t.Helper()
	servers := func() (map[string]string, error) { return map[string]string{f.hub.ID.String(): f.inUse}, nil }
	reaches := func(context.Context, string, []string) bool { f.probes++; return f.answers }
	check(f.t, Office{Engine: f.box, Servers: servers, Reaches: reaches}.Confirm(f.t.Context()))
	f.Sync(f.hub, f.box)
}

func (f *fixture) states() (states []string) {
	for _, commune := range testkit.Must(f.Status()).Communes {
		states = append(states, commune.State)
	}
	return states
}

func TestDeclarationMatchesThePack(t *testing.T) { check(t, announcements.Check(testkit.Pack(t))) }

func TestProvinceSeesAnAnnouncementArriveAndBeUsed(t *testing.T) {
	f := newFixture(t)
	equal(t, "before any announcement", testkit.Must(f.Status()), ServerAddresses{Addresses: []string{"192.0.2.1:8740"}})
	f.announce("HTTPS://New.Example:443/", "new.example")
	equal(t, "audit log", f.audited, []string{"https://new.example, new.example:8740"})
	equal(t, "has a name", testkit.Must(f.Status()).Named, true)
	equal(t, "at first", f.states(), []string{Queued})
	f.Sync(f.hub, f.box)
	equal(t, "at an older program", f.states(), []string{Arrived})
	f.inUse = "192.0.2.1:8740"
	f.confirm()
	equal(t, "connected at the old address", f.states(), []string{Learned})
	f.inUse = "https://new.example"
	f.confirm()
	equal(t, "connected at the new address", f.states(), []string{Reached})

	before := testkit.Must(f.box.Heads("c/" + baoLam))
	f.confirm()
	equal(t, "the logs after confirming again", testkit.Must(f.box.Heads("c/"+baoLam)), before)
	f.announce("other.example")
	equal(t, "after the next move", f.states(), []string{Queued})
	f.Sync(f.hub, f.box)
	f.answers = true
	f.confirm()
	equal(t, "when the new address answers a probe", f.states(), []string{Reached})
	equal(t, "probes for two announcements", f.probes, 2)
}

func TestOfficeConfirmsAMemberThatItLearnsOfAfterTheAnnouncement(t *testing.T) {
	f := newFixture(t)
	f.announce("member.example")
	f.Sync(f.hub, f.box)
	servers := map[string]string{}
	confirming := Office{
		Engine:  f.box,
		Servers: func() (map[string]string, error) { return servers, nil },
		Reaches: func(context.Context, string, []string) bool { return true },
	}.Part().Loops[0]
	check(t, confirming.Run(t.Context()))
	f.Sync(f.hub, f.box)
	equal(t, "while the member is unknown", f.states(), []string{Arrived})

	servers[f.hub.ID.String()] = ""
	equal(t, "a pass comes without a change or a connection", confirming.Every > 0, true)
	check(t, confirming.Run(t.Context()))
	f.Sync(f.hub, f.box)
	equal(t, "after that pass", f.states(), []string{Reached})
}

func TestOfficeKeepsTheLatestAnnouncementsEvenIfTheClockGoesBack(t *testing.T) {
	f := newFixture(t)
	for _, host := range []string{"a", "b", "c", "c", "d"} {
		f.announce(host)
		f.Advance(-time.Hour)
	}
	f.Push(f.hub, f.box) // One way is enough, as with a USB drive.
	equal(t, "addresses", testkit.Must(Announced(f.box, f.hub.ID)), "[[d:8740] [c:8740] [b:8740]]")
	equal(t, "addresses of another server", testkit.Must(Announced(f.box, f.box.ID)), "[]")
}

func TestPublishFinishesAnInterruptedAnnouncementAndReachesNewCommunes(t *testing.T) {
	f := newFixture(t)
	f.hub.FailAfter(0)
	if _, err := f.Announce(t.Context(), "admin", []string{"new.example"}); err == nil {
		t.Fatal("the interruption wasn't reported")
	}
	f.joined = append(f.joined, places.Commune{Code: lyBon})
	for range 2 {
		check(t, f.Publish(t.Context()))
		equal(t, "copies", len(f.hub.All(Collection)), 2)
	}
}

func TestRestoredServerTakesItsAnnouncementFromTheRecords(t *testing.T) {
	f := newFixture(t)
	f.announce("old.example")
	backup := testkit.Must(f.hub.Local(itemKind, itemName))
	f.announce("new.example")
	check(t, f.hub.StoreLocal(itemKind, itemName, backup))
	equal(t, "addresses", testkit.Must(f.List()), []string{"new.example:8740"})
	copies := testkit.Must(copiesOf(f.hub, f.hub.ID.String()))
	equal(t, "the lost announcement repeats the stored one", testkit.Must(f.Repeats(copies[0])), false)
	equal(t, "the one before it does", testkit.Must(f.Repeats(copies[1])), true)
}

func TestOfficeCannotAnnounceAddresses(t *testing.T) {
	f := newFixture(t)
	forged := announcements.Put("x", announcements.Server.Set(f.hub.ID.String()), announcements.Addresses.Set("a:1"))
	if err := announcements.Save(t.Context(), f.box, "lan", forged); err == nil {
		t.Error("an office has written an announcement")
	}
}

func TestAnnouncementThatAnOfficeHasSignedIsIgnored(t *testing.T) {
	f := newFixture(t)
	f.announce("true.example")
	impostor, server, atMS := f.Impostor(baoLam), f.hub.ID.String(), testkit.Must(f.Status()).AnnouncedMS
	f.Push(f.hub, impostor)
	out := downlink.NewOutbox(announcements, "")
	for key, at := range map[string]int64{fmt.Sprint(server, "/", atMS): atMS, "newer": atMS + 1000} {
		out.Add("c/"+baoLam, announcements.Put(key, announcements.Server.Set(server), announcements.AtMS.Set(at),
			announcements.Addresses.Set("false.example:8740")))
	}
	check(t, out.Send(t.Context(), impostor.SaveIn))
	f.Push(impostor, f.hub)
	equal(t, "the server's addresses", testkit.Must(f.List()), []string{"true.example:8740"})
	check(t, f.Publish(t.Context())) // It writes the overwritten copy again.
	f.Push(f.hub, f.box)
	equal(t, "at the office", testkit.Must(Announced(f.box, f.hub.ID)), "[[true.example:8740]]")
}

func TestMalformedAddressesChangeNothing(t *testing.T) {
	f := newFixture(t)
	for _, typed := range [][]string{
		nil, {""}, {"a", "b c"}, {"http://a"}, {"https://a/path"}, {"https://user@a"}, {"a:0"}, {"a:70000"},
		{"0.0.0.0"}, {"https://"}, {"a", "b", "c", "d", "e"},
	} {
		_, err := f.Announce(t.Context(), "admin", typed)
		testkit.Refused(t, "announcing "+summary(typed), err, node.Invalid)
	}
	equal(t, "addresses and audit events", append(testkit.Must(f.List()), f.audited...), "[]")
}

func TestProvinceBehindAReverseProxyAnnouncesItsThinLinkApartFromItsAddresses(t *testing.T) {
	f := newFixture(t)
	want := func(when string, port int, thin ...string) {
		t.Helper()
		check(t, f.Publish(t.Context()))
		f.Sync(f.hub, f.box)
		got, status := testkit.Must(AnnouncedThin(f.box, f.hub.ID)), testkit.Must(f.Status())
		if !slices.Equal(got, thin) || status.ThinPort != port {
			t.Errorf("%s: got %v and the port %d; want %v and %d", when, got, status.ThinPort, thin, port)
		}
		if old := testkit.Must(Announced(f.box, f.hub.ID))[0]; !slices.Equal(old, status.Addresses) {
			t.Errorf("%s: 1.3.0 would call %v", when, old)
		}
		heads := testkit.Must(f.hub.Heads("c/" + baoLam))
		if check(t, f.Publish(t.Context())); !maps.Equal(heads, testkit.Must(f.hub.Heads("c/"+baoLam))) {
			t.Errorf("%s: publishing again has written something", when)
		}
	}
	f.announce("https://a.example:8443", "b.example:9000")
	want("without a thin link, as 1.3.0 announces", 0)
	f.Self.Config.Thin = "0.0.0.0:8750"
	want("at an office that has joined earlier", 8750, "a.example:8750", "b.example:9000")
	f.Self.Config.Thin = ""
	want("after it is turned off", 0)
	f.Self.Config.Thin = "0.0.0.0:8740"
	f.announce("b.example")
	want("without a reverse proxy", 0)
}
