package postgres

import (
	"errors"
	"testing"

	"github.com/vungxa/vungxa/node/acts"
	"github.com/vungxa/vungxa/node/internal/testkit"
	"github.com/vungxa/vungxa/node/postgres"
	"github.com/vungxa/vungxa/sync/identity"
)

func newService(t *testing.T) *Service {
	e := testkit.EngineOf(t, testkit.NewAuthority(t).Certify("Box", identity.RoleBox, testkit.CommuneScope))
	pack := testkit.Pack(t)
	return &Service{
		Acts:    &acts.Log{Engine: e},
		Records: postgres.Records{Source: string(testkit.CommuneScope), Pack: pack, Changes: e.Changes},
		Console: "console:lan", Serves: func() error { return nil },
	}
}

func TestOnlyAFullLoadOfADatabaseIsAudited(t *testing.T) {
	s := newService(t)
	first, err := s.DatabaseRows(t.Context(), postgres.Order{Database: "reports"})
	testkit.Check(t, err)
	_, err = s.DatabaseRows(t.Context(), postgres.Order{Database: "reports", Since: first.Position})
	testkit.Check(t, err)
	events, err := s.Acts.List()
	if err != nil || len(events) != 1 || events[0].About != "PostgreSQL reports" {
		t.Errorf("the audit log has %+v, %v", events, err)
	}
}

func TestMemberThatMayLagFeedsNoDatabase(t *testing.T) {
	s, lagging := newService(t), errors.New("lagging")
	s.Serves = func() error { return lagging }
	if _, err := s.DatabaseRows(t.Context(), postgres.Order{}); !errors.Is(err, lagging) {
		t.Errorf("got %v", err)
	}
}
