package engine

import (
	"fmt"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/sync/identity"
)

// A cache may be filled between any two of a checkpoint's transactions. A full disk stops the engine at each of them.
func TestRevisionRisesWhenARevocationTakesEffect(t *testing.T) {
	for _, restarts := range []bool{false, true} {
		t.Run(fmt.Sprint("restarts=", restarts), func(t *testing.T) {
			others := map[crdt.Device]identity.Role{}
			laptop := testEngine(t, "laptop", identity.RoleLaptop, others)
			id := laptop.create(map[string]any{"subject": "Bịa"})
			c := (&province{}).checkpoint(crdt.Checkpoint{Cuts: []crdt.Cut{cutDevice(laptop)}})
			for looks := int64(0); ; looks++ {
				box, disk := testEngine(t, "box", identity.RoleBox, others), &filling{}
				box.pull(laptop)
				disk.looks.Store(never)
				box.openOn(disk)
				disk.looks.Store(looks)
				if err := box.ApplyCheckpoint(c, hashOf(c)); err == nil {
					return
				} else if node.CodeOf(err) != node.ReadOnly {
					t.Fatal(err)
				}
				if restarts {
					box.openOn(disk)
				}
				cached := box.Revision("cases")
				box.get(id) // It is still shown.
				disk.looks.Store(never)
				box.withRoom()
				box.checkpoint(c)
				changed, now, known := box.ChangedSince("cases", cached)
				if now == cached || known && !slices.Contains(changed, id) {
					t.Errorf("full after %d looks: revision %d became %d, with changes %v", looks, cached, now, changed)
				}
				box.close()
			}
		})
	}
}
