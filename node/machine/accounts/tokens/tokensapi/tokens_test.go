package tokensapi

import (
	"crypto/rand"
	"encoding/json"
	"testing"

	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/part/parttest"
	"github.com/vungxa/vungxa/node/machine/accounts/tokens"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/hub"
	"github.com/vungxa/vungxa/sync/identity"
)

func newService(t *testing.T) *Service {
	e := testkit.EngineOf(t, testkit.NewAuthority(t).Certify("Box", identity.RoleBox, testkit.CommuneScope))
	pack := testkit.Pack(t)
	return &Service{
		Tokens: &tokens.Book{
			Store: e.Store, Pack: pack, Acts: &audit.Log{Engine: e}, Now: testkit.Now, Rand: rand.Reader,
		},
		Console: "console:lan",
	}
}

func TestTokenWorksFromCreationUntilRevocation(t *testing.T) {
	s := newService(t)
	scope := tokens.Scope{Name: "portal", Rights: []schema.Right{schema.Read}, Collections: []string{"dossiers"}}
	created, err := parttest.Run[TokenList](t, s.Part(), "tokens", TokenRequest{Make: &scope})
	testkit.Check(t, err)
	if token, err := s.Tokens.Check(created.Secret); err != nil || token.By != "console:lan" {
		t.Fatalf("the new token is %+v, %v", token, err)
	}
	revoked, err := parttest.Run[TokenList](t, s.Part(), "tokens", TokenRequest{Revoke: &scope.Name})
	if err != nil || revoked.Secret != "" || len(revoked.Tokens) != 1 || revoked.Tokens[0].RevokedMS == 0 {
		t.Fatalf("after the revocation: %+v, %v", revoked, err)
	}
	if _, err := s.Tokens.Check(created.Secret); err == nil {
		t.Error("the revoked token still works")
	}
}

func TestSingleServerReplaysOnlyRevocations(t *testing.T) {
	type cluster struct{ tokens.Group }
	for _, c := range []struct {
		group     tokens.Group
		revokedMS int64
		stored    bool
	}{{nil, 0, false}, {nil, 1, true}, {cluster{}, 0, true}, {cluster{}, 1, true}} {
		value, err := json.Marshal(tokens.Token{RevokedMS: c.revokedMS})
		testkit.Check(t, err)
		s, stored := &Service{Tokens: &tokens.Book{Group: c.group}}, false
		err = s.Part().Items[0].Apply(hub.Item{Value: value}, func() error { stored = true; return nil })
		if err != nil || stored != c.stored {
			t.Errorf("%+v: stored is %v, %v", c, stored, err)
		}
	}
}
