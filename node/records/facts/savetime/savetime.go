// Package savetime tells when a save was made.
//
// An entry's stamp orders merging and never goes back, so after a wrong clock it may stay in the future for years. Such
// an entry, and one made under a doubted clock, also carries its node's time, in the upper bits of its epoch. Every
// release stores the epoch with each write and relays it, and none shows it. crdt/wire/FORMAT.md has the layout.
package savetime

import "github.com/vungxa/vungxa/crdt"

const (
	maxEpoch   = 1<<18 - 1 // The epoch counts a scope's revocations.
	doubtedBit = 1 << 18
	timeShift  = 19
	maxMS      = 1<<44 - 1 // the year 2527
	carriedBit = 1 << 63
)

// Time is when a save was made, by the node that made it.
type Time struct {
	MS      int64 // Unix milliseconds
	Doubted bool  // the node doubted its clock
	Carried bool  // the save carries this time; otherwise it is the stamp's
}

// OfEntry returns when an entry was saved.
func OfEntry(e *crdt.Entry) Time { return decode(e.Stamp, e.Epoch) }

// OfWrite returns when a write in a record was saved.
func OfWrite(w crdt.Write) Time { return decode(w.Stamp, w.Epoch) }

func decode(stamp crdt.Stamp, epoch uint64) Time {
	if epoch&carriedBit == 0 {
		return Time{MS: stamp.Millis()}
	}
	return Time{MS: int64(epoch >> timeShift & maxMS), Doubted: epoch&doubtedBit != 0, Carried: true}
}

// Mark makes a new entry carry its node's time.
func Mark(e *crdt.Entry, nowMS int64, doubted bool) {
	e.Epoch = carriedBit | uint64(min(max(nowMS, 0), maxMS))<<timeShift | min(e.Epoch, maxEpoch)
	if doubted {
		e.Epoch |= doubtedBit
	}
}
