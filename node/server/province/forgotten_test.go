package province

import (
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/peers/checkpointsync"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestRevocationWithoutProofIsOnlyListedAndOnlyOnce(t *testing.T) {
	s := newServer(t)
	laptop, box := s.laptop.Claims.Device, testkit.EngineOf(t, s.box).Engine
	_, err := box.Save(t.Context(), engine.Save{
		Officer: "vungxa", Class: crdt.ClassRecords, Keeper: checkpointsync.Collection, Changes: []engine.Change{{
			Collection: checkpointsync.Collection, Values: map[string]any{"May": laptop.String(), "LenhCat": "bịa"},
		}},
	})
	testkit.Check(t, err)
	heads, err := box.Heads(commune)
	testkit.Check(t, err)
	for log, head := range heads {
		segment, err := box.Segment(log, 0, head.Seq)
		testkit.Check(t, err)
		testkit.Check(t, s.Cluster.Commit(t.Context(), []*wire.Segment{segment}))
	}
	var reported []string
	s.ReportLost = func(device string) error {
		reported = append(reported, device)
		return nil
	}
	testkit.Check(t, s.repeatForgotten(t.Context()))
	testkit.Check(t, s.repeatForgotten(t.Context()))
	if s.Checkpoints.IsRevoked(laptop) || len(reported) != 1 || reported[0] != laptop.String() {
		t.Errorf("revoked: %v; reported: %q", s.Checkpoints.IsRevoked(laptop), reported)
	}
}
