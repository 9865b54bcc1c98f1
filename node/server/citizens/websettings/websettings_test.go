package websettings

import (
	"context"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

// newService returns the service of a server whose node.json has a public side, and counts its reopenings.
func newService(t *testing.T) (s *Service, dir string, reopened *int) {
	dir, reopened = t.TempDir(), new(0)
	config := &datadir.Config{
		Scopes: []crdt.Scope{"p/04"}, Province: &datadir.Commune{Code: "04"}, Authority: strings.Repeat("00", 32),
		HTTP: "127.0.0.1:8700", Sync: "0.0.0.0:8740", Join: "0.0.0.0:8741", Public: "127.0.0.1:8742",
	}
	testkit.Check(t, config.Write(dir))
	return &Service{
		Config: config, Audit: func(context.Context, audit.Act) error { return nil },
		Apply: func(_ context.Context, change func(string) error) error { *reopened++; return change(dir) },
	}, dir, reopened
}

func TestChangeKeepsOtherSettings(t *testing.T) {
	s, dir, reopened := newService(t)
	testkit.Must(s.Do(t.Context(), WebSettings{}))
	testkit.Must(s.Do(t.Context(), WebSettings{PageName: new(" https://VungXa.example.org/")}))
	stored := testkit.Must(datadir.ReadConfig(dir))
	if stored.Proxy != "vungxa.example.org" || stored.Public != "127.0.0.1:8742" || *reopened != 1 {
		t.Errorf("proxy %q and public %q after %d reopenings", stored.Proxy, stored.Public, *reopened)
	}
}

func TestServerWithoutAPublicSideRefusesPhonesAndChangesNothing(t *testing.T) {
	s, _, reopened := newService(t)
	_, err := s.run(t.Context(), Command{WebSettings{PageName: new("vungxa.example.org")}, new(true)})
	if node.CodeOf(err) != node.Invalid || *reopened != 0 {
		t.Errorf("got %v after %d reopenings", err, *reopened)
	}
}

func TestBadSettingsAreRefused(t *testing.T) {
	s, _, reopened := newService(t)
	for name, request := range map[string]WebSettings{
		"a name with a path":    {PageName: new("example.org/page")},
		"plain HTTP":            {PageName: new("http://example.org")},
		"the page's own host":   {PageName: new("127.0.0.1:8700")},
		"no port":               {Public: new("127.0.0.1")},
		"the port for syncing":  {Public: new("127.0.0.1:8740")},
		"a proxy by name":       {PublicProxies: &[]string{"proxy.example.org"}},
		"everybody for a proxy": {PublicProxies: &[]string{"0.0.0.0/0"}},
	} {
		if _, err := s.Do(t.Context(), request); err == nil || node.CodeOf(err) != node.Invalid || *reopened != 0 {
			t.Errorf("%s: %v, after %d reopenings", name, err, *reopened)
		}
	}
}
