package reconcile_test

import (
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// A box's session lasts for days, so one disagreement at its start must not make all later saves longer.
func TestShortFormsReturnOnceTheDigestsAgree(t *testing.T) {
	bytesOfASave := func(wrongMemory bool) int {
		box, hub, d := newNode(t, "box", identity.RoleBox), newNode(t, "hub", identity.RoleHub), disk{}
		save(t, box, crdt.ClassRecords, 2)
		x, y := resume(t, d, box, hub)
		settle(t, x, y)
		hangUp(x, y)
		save(t, box, crdt.ClassRecords, 1)
		x, y = resume(t, d, box, hub, func(c *reconcile.Config) {
			if wrongMemory && c.Peer == hub.Claims.Device {
				for log, given := range c.Memory.Given { // It believes that the last save has arrived.
					c.Memory.Given[log] = reconcile.Known{Seq: given.Seq + 1}
				}
			}
		})
		settle(t, x, y)
		before := x.bytes + y.bytes
		save(t, box, crdt.ClassRecords, 1)
		settle(t, x, y)
		same(t, box, hub)
		return x.bytes + y.bytes - before
	}
	if usual, healed := bytesOfASave(false), bytesOfASave(true); healed > usual+8 {
		t.Errorf("a save and its receipt take %d bytes after an exchange of heads; usually %d", healed, usual)
	}
}
