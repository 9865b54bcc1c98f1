package province

import (
	"testing"

	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/peers/blocklist"
	"github.com/vungxa/vungxa/node/peers/checkpointsync"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

func TestBlockedMachineIsRevokedOnlyAfterItsEarlierWorkHasArrived(t *testing.T) {
	s := newServer(t)
	laptop, work := s.laptop.Claims.Device, testkit.Petition(t, s.laptop)
	box := testkit.EngineOf(t, s.box).Engine
	testkit.Check(t, box.Ingest(t.Context(), work))
	s.box.Keys.Office = s.root.Key
	list, err := blocklist.Open(blocklist.Config{
		Env: part.Env{Unfiltered: box, Audit: (&audit.Log{Engine: box}).Note, Now: testkit.Now}, Self: s.box,
		Province:   func() string { return "" },
		Disconnect: func(identity.Claims) {},
	})
	testkit.Check(t, err)
	_, err = list.Block(t.Context(), auth.Officer{ID: "lan", Name: "Lò Thị Mẫu"}, laptop.String(), "mất ở bến xe")
	testkit.Check(t, err)

	heads, err := box.Heads(commune)
	testkit.Check(t, err)
	for log, head := range heads {
		if log.Device != laptop {
			segment, err := box.Segment(log, 0, head.Seq)
			testkit.Check(t, err)
			testkit.Check(t, s.Cluster.Commit(t.Context(), []*wire.Segment{segment}))
		}
	}
	if waiting, err := s.revokeBlocked(t.Context()); !waiting || err != nil || s.Checkpoints.IsRevoked(laptop) {
		t.Fatalf("before its work has arrived: waiting %v, %v", waiting, err)
	}

	testkit.Check(t, s.Cluster.Commit(t.Context(), work))
	for range 2 {
		if waiting, err := s.revokeBlocked(t.Context()); waiting || err != nil {
			t.Fatalf("afterwards: waiting %v, %v", waiting, err)
		}
	}
	if seq, revoked := s.Unfiltered.Authority(commune).Cut(work[0].Log); !revoked || seq != work[0].Last() {
		t.Errorf("the log ends at %d (%v), want %d", seq, revoked, work[0].Last())
	}
	events, err := s.AuditLog.List()
	if e := checkpointsync.RevocationEvent(events, laptop); err != nil || e.By != "Lò Thị Mẫu" || e.Why != "mất ở bến xe" {
		t.Errorf("the audit log has %+v, %v", e, err)
	}
}
