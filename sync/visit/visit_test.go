package visit

import (
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"io"
	"log/slog"
	"math/rand/v2"
	"net"
	"testing"

	"go.uber.org/goleak"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/link"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// seat is a device with its line to others.
type seat struct {
	*Visits
	host *link.Host
	key  identity.Keys
}

// province is a hub, and devices that know it alone.
func province(t *testing.T, others map[string][]crdt.Scope) map[string]*seat {
	t.Helper()
	chance := rand.NewChaCha8(sha256.Sum256([]byte(t.Name())))
	root, err := identity.NewKey(chance)
	if err != nil {
		t.Fatal(err)
	}
	all := map[string]*seat{}
	add := func(name string, role identity.Role, scopes []crdt.Scope) {
		keys, err := identity.NewKeys(chance)
		if err != nil {
			t.Fatal(err)
		}
		claims := identity.Claims{Issuer: "Tỉnh", Name: name, Scopes: scopes, Role: role, ID: [16]byte{byte(len(all) + 1)}}
		keys.Certify(&claims)
		cert, err := identity.Issue(root, claims)
		if err != nil {
			t.Fatal(err)
		}
		directory, err := identity.New(identity.Public(root))
		if err != nil {
			t.Fatal(err)
		}
		if hub := all["hub"]; hub != nil { // the hub knows everyone, and everyone the hub
			for _, c := range [][2]any{{directory, hub.Certificate}, {hub.Directory, cert}} {
				if _, err := c[0].(*identity.Directory).Add(c[1].([]byte)); err != nil {
					t.Fatal(err)
				}
			}
		}
		host, err := link.New(link.Config{Key: keys.Peer, Listen: "127.0.0.1:0", Allow: directory.Allows, Log: slog.New(slog.DiscardHandler)})
		if err != nil {
			t.Fatal(err)
		}
		s := &seat{host: host, key: keys}
		s.Visits, err = New(Config{
			Host: host, Directory: directory, Certificate: cert, Log: slog.New(slog.DiscardHandler),
			Named: func(text string, c identity.Claims) bool {
				return text == c.Name || text == "box" && c.Role == identity.RoleBox
			},
			Lines: func() (lines []Line) {
				for _, other := range all {
					if other != s && (name == "hub" || other == all["hub"]) {
						lines = append(lines, Line{Key: identity.Public(other.key.Peer), Address: other.host.Addr()})
					}
				}
				return lines
			},
		})
		if err != nil {
			t.Fatal(err)
		}
		all[name] = s
		t.Cleanup(func() {
			if err := errors.Join(s.Close(), host.Close()); err != nil {
				t.Error(err)
			}
		})
	}
	var scopes []crdt.Scope
	for _, s := range others {
		scopes = append(scopes, s...)
	}
	add("hub", identity.RoleHub, sorted(scopes))
	for name, s := range others {
		add(name, identity.RoleBox, s)
	}
	return all
}

func sorted(scopes []crdt.Scope) (once []crdt.Scope) {
	for _, s := range []crdt.Scope{"c/1", "c/2", "p/04"} {
		for _, has := range scopes {
			if has == s {
				once = append(once, s)
				break
			}
		}
	}
	return once
}

func TestWhoSeesAPage(t *testing.T) {
	all := province(t, map[string][]crdt.Scope{"one": {"c/1"}, "mate": {"c/1"}, "two": {"c/2"}, "admin": {"p/04"}})
	for _, c := range []struct {
		from, to string
		want     error
	}{
		{"one", "hub", nil},
		{"one", "mate", nil}, // over the hub
		{"one", all["mate"].own.Device.String(), nil},
		{"admin", "two", nil},
		{"one", "two", ErrNobody}, // another office's: not even its name is told
		{"one", "nobody", ErrNobody},
		{"admin", "box", ErrSeveral},
	} {
		conn, found, err := all[c.from].Dial(t.Context(), c.to)
		if !errors.Is(err, c.want) {
			t.Errorf("%s to %s: %v; want %v", c.from, c.to, err, c.want)
		}
		if err != nil || len(found) != 1 {
			continue
		}
		at := all[found[0].Name]
		if err := talk(conn, at); err != nil {
			t.Errorf("%s to %s: %v", c.from, c.to, err)
		}
	}
}

func TestRelaySummonsOnlyATargetThatMayBeVisited(t *testing.T) {
	all := province(t, map[string][]crdt.Scope{"one": {"c/1"}, "two": {"c/2"}, "admin": {"p/04"}})
	summoned := make(chan ed25519.PublicKey, 4)
	all["hub"].Summon = func(_ context.Context, key ed25519.PublicKey) { summoned <- key }
	if _, _, err := all["one"].Dial(t.Context(), "two"); !errors.Is(err, ErrNobody) || len(summoned) != 0 {
		t.Errorf("another office gets %v, and %d are summoned", err, len(summoned))
	}
	conn, _, err := all["admin"].Dial(t.Context(), "two")
	if err == nil {
		err = talk(conn, all["two"])
	}
	if err != nil || len(summoned) != 1 || !(<-summoned).Equal(identity.Public(all["two"].key.Peer)) {
		t.Errorf("the target isn't summoned once: %v", err)
	}
}

// talk sends a word through a connection, and ends it.
func talk(conn net.Conn, at *seat) error {
	there, err := at.Accept()
	if err != nil {
		return err
	}
	if _, err := conn.Write([]byte("xin chào")); err != nil {
		return err
	}
	if err := conn.Close(); err != nil {
		return err
	}
	b, err := io.ReadAll(there)
	if err == nil && string(b) != "xin chào" {
		err = errors.New("it heard " + string(b))
	}
	return errors.Join(err, there.Close())
}
