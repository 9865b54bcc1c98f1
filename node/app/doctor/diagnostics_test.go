package doctor

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/machine/backups"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/machine/updates"
	"github.com/vungxa/vungxa/node/peers/connections"
	"github.com/vungxa/vungxa/node/peers/connections/wstransport"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/node/server/province"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/link"
	"github.com/vungxa/vungxa/sync/link/thin"
	"github.com/vungxa/vungxa/sync/reconcile"
	"github.com/vungxa/vungxa/sync/replica"
)

var (
	noon   = time.Date(2026, 10, 5, 5, 0, 0, 0, time.UTC)
	server = crdt.Device{1}
)

// otherMember is the address of a second server of the province.
const otherMember = "two.example:8710"

// situation is a healthy office, until a test changes it.
type situation struct {
	Config
	peer      PeerStatus
	probes    map[string]error // by address
	thin      []error          // of the probe by UDP, if there is such a way
	proxy     string
	webTime   time.Time
	ahead     map[crdt.Device]time.Duration
	room      store.Room
	revokedMS int64
	backup    time.Time
	joining   provincejoin.JoiningState
	loops     []loop.Status
}

func healthy() *situation {
	s := &situation{
		peer:   PeerStatus{Device: server.String(), Name: "Server", Kind: "province", State: Connected},
		probes: map[string]error{"tinh.example:8710": nil}, ahead: map[crdt.Device]time.Duration{server: time.Second},
		room: store.Room{Free: 50 << 30, Total: 100 << 30}, backup: noon.Add(-time.Hour),
	}
	network := Network{
		Peers: func() []PeerStatus { return []PeerStatus{s.peer} }, Name: func(crdt.Device) string { return "Server" },
		Clocks: func(context.Context) map[crdt.Device]time.Duration { return s.ahead },
		Ways: func() (all []connections.Way, _ error) {
			for address := range s.probes {
				way := connections.Way{
					Server: server.String(), Address: address, Kind: connections.TCP, Source: connections.Configured,
				}
				if strings.HasPrefix(address, "https://") {
					way.Kind, way.Source = connections.WebSocket, connections.Announced
				}
				if address == otherMember {
					way.Server = crdt.Device{2}.String()
				}
				all = append(all, way)
				if way.Kind == connections.WebSocket && s.proxy != "" {
					way.Proxy = s.proxy
					all = append(all, way)
				}
			}
			for range s.thin {
				all = append(all, connections.Way{
					Server: server.String(), Address: "tinh.example:8710", Kind: connections.Thin,
					Source: connections.Configured,
				})
			}
			return all, nil
		},
		Probe: func(_ context.Context, w connections.Way) (connections.Findings, error) {
			if w.Kind == connections.Thin {
				return connections.Findings{}, s.thin[0]
			}
			if w.Proxy != "" {
				return connections.Findings{}, wstransport.ErrProxyRefused
			}
			return connections.Findings{ServerTime: s.webTime}, s.probes[w.Address]
		},
	}
	s.Config = Config{
		Self:  &datadir.Self{Config: &datadir.Config{}, Claims: identity.Claims{Role: identity.RoleBox}},
		State: Running, Province: func() string { return "Cao Bằng" }, Now: func() time.Time { return noon },
		Room:     func() (store.Room, error) { return s.room, nil },
		Networks: func() []Network { return []Network{network} },
		Stored: &Stored{
			RevokedAtMS: func() int64 { return s.revokedMS }, Damage: func() recovery.Damage { return recovery.Damage{} },
			Unsent:     func() (int, *int64, error) { return 0, nil, nil },
			OfficeName: func() string { return "" },
			Conflicts:  func() (int, error) { return 0, nil },
			Joining:    func() (provincejoin.JoiningState, error) { return s.joining, nil },
			LastBackup: func() (time.Time, bool) { return s.backup, !s.backup.IsZero() },
			Daily:      func() (backups.DailyBackups, error) { return backups.DailyBackups{}, nil },
		},
		Live: &Live{
			Page: func() string { return "" }, Loops: func() []loop.Status { return s.loops },
			ColleaguesBackup: func() time.Time { return time.Time{} },
			Update:           func() (updates.Standing, error) { return updates.Standing{}, nil },
		},
	}
	return s
}

// unreachable makes the only way fail.
func (s *situation) unreachable(errs ...error) {
	s.peer.State, s.ahead, s.probes["tinh.example:8710"] = Down, nil, errors.Join(errs...)
}

// behindReverseProxy makes it a server whose call to its own address ends with an error.
func (s *situation) behindReverseProxy(err error) {
	s.Stored.PublicAddresses = func() ([]string, error) { return []string{"https://192.0.2.1"}, nil }
	s.DialWeb = func(context.Context, string) error { return err }
}

func TestDoctorNamesEachFaultAndNothingElse(t *testing.T) {
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	testkit.Check(t, err)
	defer taken.Close()
	for name, c := range map[string]struct {
		change     func(*situation)
		want, says string // the checks that warn or fail, and words of theirs
	}{
		"healthy": {func(*situation) {}, "", ""},
		"an unheard PC": {func(s *situation) {
			s.Stored.Unheard = func() ([]string, error) { return []string{"Máy hai"}, nil }
		}, "connection:warning", "longer than usual (1): Máy hai"},
		"clock behind": {
			func(s *situation) { s.ahead[server] = -72 * time.Hour }, "clock:failed", "3 days behind Server",
		},
		"clock by the web server": {
			func(s *situation) { s.ahead, s.webTime = nil, noon.Add(-time.Hour) }, "clock:failed", "60 minutes ahead",
		},
		"clock before the last contact": {
			func(s *situation) { s.ahead, s.peer.LastContactMS = nil, noon.Add(time.Hour).UnixMilli() },
			"clock:warning", "already happened",
		},
		"an office's clock, at the server": {func(s *situation) {
			s.Self.Claims.Role, s.ahead[crdt.Device{2}] = identity.RoleHub, -90*time.Minute
		}, "clock:warning", "(+1h30)"},
		"the server's own clock": {func(s *situation) {
			s.Self.Claims.Role, s.ahead[crdt.Device{2}], s.ahead[crdt.Device{3}] =
				identity.RoleHub, time.Hour, time.Hour
			s.Clock = func() clock.Status {
				office := &clock.Peer{Time: noon.Add(-time.Hour)}
				return clock.Status{Now: noon, System: noon, Doubt: clock.DiffersFromPeer, Peer: office}
			}
		}, "clock:failed", "This machine's clock"},
		"an office waits to be certified": {func(s *situation) {
			s.Self.Config.Province = &datadir.Commune{Code: "04"}
			s.Live.Communes = func() (province.ProvinceCommunes, error) {
				return province.ProvinceCommunes{
					Communes: []province.ProvinceCommune{{State: "joined"}, {State: "waits"}},
				}, nil
			}
		}, "certificate:warning", "Offices that wait to be certified: 1."},
		"the server's own name": {func(s *situation) {
			s.Stored.PublicAddresses = func() ([]string, error) {
				return []string{"https://a.example", "10.0.0.1:1"}, nil
			}
			s.Resolve = func(context.Context, string) ([]string, error) { return nil, os.ErrNotExist }
		}, "dns:warning", "a.example"},
		"the server's reverse proxy is off": {
			func(s *situation) { s.behindReverseProxy(syscall.ECONNREFUSED) }, "port:warning", "nginx",
		},
		"the server can't call itself": {func(s *situation) { s.behindReverseProxy(os.ErrDeadlineExceeded) }, "", ""},
		"only port 443 is meant to be open": {func(s *situation) {
			s.unreachable(wstransport.ErrUnreachable)
			s.probes["https://tinh.example"] = wstransport.ErrUnreachable
		}, "port:failed", "needs a proxy"},
		"only the proxy is meant to work": {func(s *situation) {
			s.unreachable(wstransport.ErrName)
			s.proxy, s.probes["https://tinh.example"] = "proxy.example:3128", wstransport.ErrName
		}, "proxy:failed", "the server is down"},
		"locked, so its https address is unknown": {
			func(s *situation) { s.unreachable(wstransport.ErrName); s.State, s.Stored, s.Live = Locked, nil, nil },
			"node:failed", "password",
		},
		"one of the members is down": {func(s *situation) { s.probes[otherMember] = wstransport.ErrUnreachable }, "", ""},
		"filtered port": {
			func(s *situation) { s.unreachable(wstransport.ErrUnreachable, os.ErrDeadlineExceeded) },
			"port:failed", "TCP port 8710 doesn't answer",
		},
		"filtered port, while the session still looks open": {
			func(s *situation) { s.unreachable(wstransport.ErrUnreachable); s.peer.State = Connected },
			"port:failed", "firewall",
		},
		"closed port": {
			func(s *situation) { s.unreachable(wstransport.ErrUnreachable, syscall.ECONNREFUSED) },
			"port:failed", "refuses connections",
		},
		"unknown name": {func(s *situation) { s.unreachable(wstransport.ErrName) }, "dns:failed", "resolved"},
		"a second way that is shut": {
			func(s *situation) { s.probes["old.example:1"] = wstransport.ErrUnreachable }, "", "",
		},
		"refused": {
			func(s *situation) { s.unreachable(link.ErrRefused) }, "port:failed", "vungxa machines",
		},
		"revoked": {
			func(s *situation) { s.unreachable(link.ErrRefused); s.revokedMS = 1 },
			"certificate:failed", "vungxa rescue",
		},
		"nobody has agreed": {func(s *situation) { s.joining.Offer = "Cao Bằng" }, "certificate:failed", "agrees"},
		"locked": {
			func(s *situation) { s.unreachable(link.ErrRefused); s.State, s.Stored, s.Live = Locked, nil, nil },
			"node:failed", "password",
		},
		"stopped, with its port taken": {func(s *situation) {
			s.State, s.Stored, s.Live, s.Self.Config.HTTP = Stopped, nil, nil, taken.Addr().String()
			s.Unopened = node.Errorf(node.Unauthenticated, "khóa", "key")
		}, "node:failed listen:failed", "won't start"},
		"nearly full disk": {func(s *situation) { s.room.Free = 5 << 30 }, "disk:warning", "95 %"},
		"full disk":        {func(s *situation) { s.room.Free = 1 << 20 }, "disk:failed", "nothing can be saved"},
		"no backup":        {func(s *situation) { s.backup = time.Time{} }, "backup:warning", "never"},
		"old backup":       {func(s *situation) { s.backup = noon.AddDate(0, -1, 0) }, "backup:warning", "2026-09-05"},
		"no backup yet on a connected drive": {func(s *situation) {
			s.backup = time.Time{}
			s.Stored.Daily = func() (backups.DailyBackups, error) {
				return backups.DailyBackups{Destinations: []backups.BackupDestination{{Connected: true}}}, nil
			}
		}, "backup:warning", "within minutes"},
		"failing loop": {
			func(s *situation) { s.loops = []loop.Status{{Name: "scrub", Failures: 3, LastError: os.ErrClosed}} },
			"loops:failed", "scrub",
		},
	} {
		s := healthy()
		c.change(s)
		var got []string
		var said string
		for _, check := range New(s.Config).Doctor(t.Context()).Checks {
			if text := fmt.Sprint(check.Finding, check.Advice); strings.Contains(text, "%!") {
				t.Errorf("%s: a malformed sentence: %s", name, text)
			}
			if check.Result != Warning && check.Result != Failed {
				continue
			}
			if check.Advice == nil {
				t.Fatalf("%s: no advice for %q", name, check.Finding.EN)
			}
			got, said = append(got, check.ID+":"+check.Result), said+check.Finding.EN+check.Advice.EN
		}
		if strings.Join(got, " ") != c.want || !strings.Contains(said, c.says) {
			t.Errorf("%s: got %v: %s; want %s: %s", name, got, said, c.want, c.says)
		}
	}
}

func TestRefusedMachineIsNotPromisedAConnection(t *testing.T) {
	lost := replica.State{Why: reconcile.Text{VI: "sẽ nối lại", EN: "again"}}
	told := lost
	told.Err = &reconcile.Refusal{Code: reconcile.Revoked, Remote: true}
	for _, p := range []PeerStatus{
		Describe(lost, Standing{SelfRevoked: true}), Describe(lost, Standing{HangsUp: true}),
		Describe(told, Standing{}),
	} {
		if p.State != Refuses || strings.Contains(p.Why.VI, "sẽ nối lại") {
			t.Errorf("%s: %s", p.State, p.Why.VI)
		}
	}
}

func TestConnectionLogTellsOfChangesOnly(t *testing.T) {
	var text bytes.Buffer
	peer, now := PeerStatus{Device: "d1", Name: "Máy chị Lan", Kind: "province"}, noon
	pass := ConnectionLog(func() []PeerStatus { return []PeerStatus{peer} }, nil, func() time.Time { return now },
		slog.New(slog.NewTextHandler(&text, nil))).Run
	for _, step := range []struct {
		state, why string
		err        error
		want       string
	}{
		{Down, "calling", nil, ""},
		{Connected, "", nil, `INFO msg="a peer is connected" connection=d1`},
		{Down, "lost", os.ErrClosed, `WARN msg="the connection to a peer has ended"`},
		{Down, "missed", os.ErrDeadlineExceeded, `reason=missed error="i/o timeout"`},
		{Down, "missed", os.ErrClosed, ""},
		{Refuses, "revoked", link.ErrRefused, `WARN msg="a peer refuses this machine"`},
		{Connected, "", nil, "after=4m0s"},
	} {
		text.Reset()
		now, peer.State, peer.Why, peer.err = now.Add(time.Minute), step.state, nil, step.err
		if step.why != "" {
			peer.Why = &node.Text{EN: step.why}
		}
		err := pass(t.Context())
		got := text.String()
		if err != nil || !strings.Contains(got, step.want) || step.want == "" &&
			got != "" || strings.Contains(got, "Lan") {
			t.Errorf("%s, %s: got %q, %v; want %q", step.state, step.why, got, err, step.want)
		}
	}
}

// silentAsides are those of a program that has nothing to say, and ignores what it hears.
type silentAsides struct{ replica.Asides }

func (a silentAsides) Talk(crdt.Device) replica.Talk { return a }
func (silentAsides) Next(bool) ([]byte, error)       { return nil, nil }
func (silentAsides) Heard([]byte) error              { return nil }
func (silentAsides) Close(bool)                      {}

func TestPeerClocksAllowForDelayAndForOlderPrograms(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var ours, theirs replica.Talk
		carry := func(from, to replica.Talk) {
			message, err := from.Next(false)
			<-time.After(2 * time.Second)
			if err = errors.Join(err, to.Heard(message)); err != nil {
				t.Error(err)
			}
		}
		here := NewPeerClocks(silentAsides{}, func() { go carry(ours, theirs) }, time.Now)
		there := NewPeerClocks(silentAsides{}, func() { go carry(theirs, ours) },
			func() time.Time { return time.Now().Add(time.Hour) })
		ours, theirs = here.Talk(server), there.Talk(crdt.Device{9})
		here.Talk(crdt.Device{2}) // It never answers.
		if unasked, _ := ours.Next(true); unasked != nil {
			t.Errorf("it sends %x unasked", unasked)
		}
		got := here.Measure(t.Context())
		if len(got) != 1 || got[server] != -time.Hour {
			t.Errorf("got %v", got)
		}
	})
}

func TestStatusHasTheCommunesPresentName(t *testing.T) {
	s := healthy()
	s.Self.Config.Commune = &datadir.Commune{Name: "Xã Cũ"}
	for renamed, want := range map[string]string{"": "Xã Cũ", "Xã Mới": "Xã Mới"} {
		s.Stored.OfficeName = func() string { return renamed }
		if got := New(s.Config).Status(t.Context()).Office; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestOnlyTheWayUpwardIsAdvisedToUseHTTPS(t *testing.T) {
	for source, want := range map[connections.Source]bool{connections.Configured: true, "": false} {
		p := &probe{
			Way: connections.Way{Address: otherMember, Kind: connections.TCP, Source: source}, err: wstransport.ErrUnreachable,
		}
		advice := adviseOnPort(HealthCheck{}, p).Advice.EN
		testkit.Equal(t, advice, strings.Contains(advice, "https://"), want)
	}
}

func TestDoctorNamesTheAllowanceOnlyWhileFilesWait(t *testing.T) {
	for _, waits := range []bool{false, true} {
		s := healthy()
		s.Live.FilesWait = func() bool { return waits }
		named := false
		for _, c := range New(s.Config).Doctor(t.Context()).Checks {
			named = named || c.Result == Note && strings.Contains(c.Finding.EN, "allowance")
		}
		testkit.Equal(t, "the allowance is named", named, waits)
	}
}

func TestDoctorTriesUDPAndCallsNothingUnreachableThatAnswersThere(t *testing.T) {
	for name, c := range map[string]struct {
		tcp, udp error
		onlyUDP  bool
		want     []string // a result and a finding
	}{
		"both work": {nil, nil, false, []string{"ok answers, and accepts", "ok answers by UDP"}},
		"TCP is blocked": {
			wstransport.ErrUnreachable, nil, false, []string{"note doesn't answer by TCP", "ok answers by UDP"},
		},
		"UDP is blocked": {nil, thin.ErrNoAnswer, false, []string{"ok answers, and", "note doesn't answer by UDP"}},
		"both are blocked": {
			wstransport.ErrUnreachable, thin.ErrNoAnswer, false,
			[]string{"failed can't be reached", "note doesn't answer by UDP"},
		},
		"the only way is blocked": {nil, thin.ErrNoAnswer, true, []string{"warning doesn't answer by UDP"}},
		"the key is locked away":  {nil, connections.ErrNotProbed, false, []string{"ok answers, and"}},
	} {
		s := healthy()
		if s.unreachable(c.tcp); c.onlyUDP {
			clear(s.probes)
		}
		s.thin = []error{c.udp}
		checks := slices.DeleteFunc(New(s.Config).Doctor(t.Context()).Checks, func(c HealthCheck) bool {
			return c.ID != "port"
		})
		if !slices.EqualFunc(checks, c.want, func(got HealthCheck, want string) bool {
			result, says, _ := strings.Cut(want, " ")
			return got.Result == result && strings.Contains(got.Finding.EN, says)
		}) {
			t.Errorf("%s: got %+v; want %q", name, checks, c.want)
		}
	}
}
