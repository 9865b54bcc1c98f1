package crdt

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
)

// LapseAfterMS is how long a device must be silent before it may stop counting for the floor: 90 days, in milliseconds.
const LapseAfterMS = 90 * 24 * 60 * 60 * 1000

// Ack is a device's acknowledgement of the entries it has stored. The device signs it, outside the logs, and the caller
// must verify that signature.
type Ack struct {
	Device      Device
	Incarnation Incarnation
	Number      uint64 // increases within an incarnation, to prevent replays
	TimeMS      int64  // when the hub received it
	Held        []Pin  // its heads of all logs, sorted by log
	Own         []Pin  // heads of its own logs, of every class, sorted by log
}

// ErrAck is wrapped by the errors with which [Roll.Hear] refuses an acknowledgement.
var ErrAck = errors.New("an acknowledgement that doesn't count")

// Roll is the hub's record of what each device has acknowledged. The floor is what every counted device has. A device
// counts from its first acknowledgement at or above the floor. Until then a new, restored or lapsed device doesn't
// count, and must not conclude that an absent record was deleted.
type Roll struct {
	Floor   []Pos
	Devices map[Device]Standing
}

// Standing is what one device has acknowledged, and whether it counts for the floor.
type Standing struct {
	Counted     bool
	Incarnation Incarnation
	Number      uint64 // of its last acknowledgement
	TimeMS      int64  // when its last acknowledgement arrived
	Held        []Pos  // how far it has acknowledged each log
}

// Hear records a device's acknowledgement of what it has stored; held looks up the hub's own logs. The hub must already
// have the device's own heads, and records the other heads only where it has them too. Errors wrap ErrAck: the
// acknowledgement is a replay, comes from an ended incarnation, or names a history that the hub doesn't have.
func (r *Roll) Hear(a Ack, held Held) error {
	s, known := r.Devices[a.Device]
	if known && (a.Incarnation != s.Incarnation || a.Number <= s.Number) {
		return fmt.Errorf("%w: number %d, where %d was heard, or of an incarnation that has ended", ErrAck, a.Number, s.Number)
	}
	for _, p := range a.Own {
		if hash, ok := held(p.Log, p.Seq); !ok || hash != p.Hash {
			return fmt.Errorf("%w: the hub doesn't hold the device's own log %v at %d", ErrAck, p.Log, p.Seq)
		}
	}
	for _, p := range a.Held {
		switch hash, ok := held(p.Log, p.Seq); {
		case ok && hash != p.Hash && hash != (Hash{}):
			return fmt.Errorf("%w: it holds another history of log %v at %d", ErrAck, p.Log, p.Seq)
		case ok:
			s.Held = union(s.Held, []Pos{{p.Log, p.Seq}})
		}
	}
	s.Incarnation, s.Number, s.TimeMS = a.Incarnation, a.Number, a.TimeMS
	s.Counted = s.Counted || coversAll(s.Held, r.Floor)
	if r.Devices == nil {
		r.Devices = map[Device]Standing{}
	}
	r.Devices[a.Device] = s
	return nil
}

// Restored records that a device has begun a new incarnation. All acknowledgements of the old one, past and future,
// become void.
func (r *Roll) Restored(d Device, i Incarnation) {
	if r.Devices == nil {
		r.Devices = map[Device]Standing{}
	}
	r.Devices[d] = Standing{Incarnation: i}
}

// Lapse stops a device from holding the floor back, and has no other effect. The device counts again from its next
// acknowledgement at or above the floor.
func (r *Roll) Lapse(d Device) {
	s := r.Devices[d]
	s.Counted, s.Held = false, nil
	r.Devices[d] = s
}

// Raise raises the floor to what every counted device has acknowledged, but not past the hub's heads. It returns the
// positions that moved. The floor never goes back.
func (r *Roll) Raise(heads []Pin) []Pos {
	var moved []Pos
	for _, h := range heads {
		seq, anyone := h.Seq, false
		for _, s := range r.Devices {
			if s.Counted {
				seq, anyone = min(seq, seqOf(s.Held, h.Log)), true
			}
		}
		if anyone && seq > seqOf(r.Floor, h.Log) {
			moved = append(moved, Pos{h.Log, seq})
		}
	}
	r.Floor = union(r.Floor, moved)
	return moved
}

// Due returns, sorted, the devices that may be lapsed: they have been silent for LapseAfterMS and hold the floor back.
func (r *Roll) Due(nowMS int64, heads []Pin) []Device {
	var due []Device
	for d, s := range r.Devices {
		if s.Counted && nowMS-s.TimeMS >= LapseAfterMS && r.waitsFor(d, heads) {
			due = append(due, d)
		}
	}
	slices.SortFunc(due, func(a, b Device) int { return cmp.Compare(a.String(), b.String()) })
	return due
}

// waitsFor reports whether the floor would be higher without a device.
func (r *Roll) waitsFor(d Device, heads []Pin) bool {
	with := Roll{Floor: r.Floor, Devices: maps.Clone(r.Devices)}
	without := Roll{Floor: r.Floor, Devices: maps.Clone(r.Devices)}
	delete(without.Devices, d)
	with.Raise(heads)
	without.Raise(heads)
	return !slices.Equal(with.Floor, without.Floor)
}

func coversAll(ps, of []Pos) bool {
	return !slices.ContainsFunc(of, func(p Pos) bool { return !Covers(ps, p) })
}
