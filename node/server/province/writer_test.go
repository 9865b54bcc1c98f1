package province

import (
	"errors"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/hub"
)

func template(scope crdt.Scope) engine.Save {
	return engine.Save{
		Officer: "admin", Scope: scope, Class: crdt.ClassRecords, Keeper: "reports",
		Changes: []engine.Change{{Collection: "report_forms", Values: map[string]any{"Ma": "B01"}}},
	}
}

func (s *server) countTemplates() (n int) {
	testkit.Check(s.t, s.Unfiltered.EachPlaced("report_forms", func(engine.Placed) error { n++; return nil }))
	return n
}

func TestSaveInCommitsSeveralSavesOfOneScope(t *testing.T) {
	s := newServer(t)
	saves := []engine.Save{template(commune), template(testkit.ProvinceScope), template(commune)}
	ids, err := s.Desk.cfg.Writer.SaveIn(t.Context(), saves)
	if err != nil || len(ids) != 3 || ids[0][0] == ids[2][0] || s.countTemplates() != 3 {
		t.Errorf("got %v, %v; want three records", ids, err)
	}
}

func TestSaveInWritesNothingForAnUncoveredScopeAtTheCentreOrWithoutRaft(t *testing.T) {
	s := newServer(t)
	w, one := s.Desk.cfg.Writer, []engine.Save{template(commune)}
	if _, err := w.SaveIn(t.Context(), append(one, template("c/99999"))); node.CodeOf(err) != node.Forbidden {
		t.Errorf("another province's commune: %v", err)
	}
	closed := &Writer{Self: s.Self, Raft: func() *hub.Hub { return nil }}
	if _, err := closed.SaveIn(t.Context(), one); !errors.Is(err, errNoServer) {
		t.Errorf("without Raft: %v", err)
	}
	s.Self.Config.Province.Code = places.Country.Code
	one[0].Changes = append(one[0].Changes, engine.Change{Collection: "province_asks"})
	if _, err := w.SaveIn(t.Context(), one); !errors.Is(err, errCentre) {
		t.Errorf("at the centre, with something that no province takes: %v", err)
	}
	if n := s.countTemplates(); n != 0 {
		t.Errorf("%d records were saved", n)
	}
}
