package postgres

import (
	"errors"
	"testing"

	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

func newService(t *testing.T) *Service {
	e := testkit.EngineOf(t, testkit.NewAuthority(t).Certify("Box", identity.RoleBox, testkit.CommuneScope))
	pack := testkit.Pack(t)
	return &Service{
		Acts:    &audit.Log{Engine: e},
		Records: Records{Source: string(testkit.CommuneScope), Pack: pack, Changes: e.Changes},
		Console: "console:lan", Serves: func() error { return nil },
	}
}

func TestOnlyAFullLoadOfADatabaseIsAudited(t *testing.T) {
	s := newService(t)
	first, err := s.DatabaseRows(t.Context(), Order{Database: "reports"})
	testkit.Check(t, err)
	_, err = s.DatabaseRows(t.Context(), Order{Database: "reports", Since: first.Position})
	testkit.Check(t, err)
	events, err := s.Acts.List()
	if err != nil || len(events) != 1 || events[0].About != "PostgreSQL reports" {
		t.Errorf("the audit log has %+v, %v", events, err)
	}
}

func TestMemberThatMayLagFeedsNoDatabase(t *testing.T) {
	s, lagging := newService(t), errors.New("lagging")
	s.Serves = func() error { return lagging }
	if _, err := s.DatabaseRows(t.Context(), Order{}); !errors.Is(err, lagging) {
		t.Errorf("got %v", err)
	}
}
