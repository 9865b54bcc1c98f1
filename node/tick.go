package node

import "slices"

// Tick is a write's delivery status: how far it has replicated, according to the receipts on this node.
type Tick int

// The delivery statuses, from least to most replicated.
const (
	Here     Tick = iota // durable on this device
	Office               // on the office's box, by its receipt
	Province             // received by the province, by a receipt signed after raft's commit
	Covered              // at the province: covered by a checkpoint, which most of its members have signed
)

var tickNames = [...]string{"here", "office", "province", "covered"}

func (t Tick) String() string { return tickNames[t] }

// ParseTick returns the delivery status with the name that Tick.String gives it, or false if there is none.
func ParseTick(s string) (Tick, bool) {
	i := slices.Index(tickNames[:], s)
	return Tick(i), i >= 0
}
