package heartbeat_test

import (
	"encoding/json"
	"testing"

	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/fleet"
	"github.com/vungxa/vungxa/sync/identity"
)

func TestOpenRecoversHeartbeatFieldsThatAnEarlierReleaseDropped(t *testing.T) {
	for _, role := range []identity.Role{identity.RoleLaptop, identity.RoleHub} {
		v := newValley(t)
		box, boxID := v.open(1, identity.RoleBox)
		peer, peerID := v.open(2, role)
		v.beats(box, 3)
		v.meet(box, boxID, peer, peerID)
		testkit.Equal(t, "an older machine's generation", v.reopen(peerID).Machines()[boxID].Last.Generation, 0)

		v.beats(box, 2)
		testkit.Must(box.Beat(fleet.Beat{
			Generation: fleet.Generation, LostFiles: 3, Readiness: fleet.Unready, OpenItems: 5,
		}))
		v.meet(box, boxID, peer, peerID)
		stored := peer.Machines()[boxID]
		for _, kept := range []fleet.Beat{ // before 1.0.0, by it, and by 1.1.0
			{}, {Generation: 3, LostFiles: 3}, {Generation: 3, LostFiles: 3, Readiness: fleet.Unready},
		} {
			stored.Last.Generation, stored.Last.LostFiles = kept.Generation, kept.LostFiles
			stored.Last.Readiness, stored.Last.OpenItems = kept.Readiness, 0
			testkit.Check(t, v.stores[peerID].Update(func(tx *store.Tx) error {
				return tx.PutLocal("machine", boxID.String(), testkit.Must(json.Marshal(stored)))
			}))
			testkit.Equal(t, "the last heartbeat", v.reopen(peerID).Machines()[boxID].Last.Beat, box.Last())
		}
	}
}
