package delivery

import (
	"fmt"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

// Being carried isn't the same as having arrived. A laptop that has signed for the office's entries, or a USB drive or
// courier that was given them, only carries them. Their delivery status doesn't change until a box or the province has
// signed.

// Load describes the saves that one carrier (a laptop, USB drive or courier) has and that the province isn't known to
// have received.
type Load struct {
	Device  crdt.Device // a laptop, known by its receipt; zero for a USB drive or a courier
	Courier string      // the name of the USB drive or courier
	Count   int         // saves
	SinceMS int64       // when the courier was given something last
}

// localCarried is the kind of the local items that record which entries each USB drive or courier was given.
const localCarried = "carried"

type storedLoad struct {
	_         struct{} `cbor:",toarray"`
	SinceMS   int64
	Positions []byte // as wire.EncodePositions gives them
}

// courier records what was given to a USB drive or a courier.
type courier struct {
	sinceMS int64
	upTo    map[crdt.LogID]uint64
}

// Carry records that the named USB drive or courier was given each log up to a seq, in addition to what it had.
func (t *Tracker) Carry(name string, upTo map[crdt.LogID]uint64) error {
	t.Write.Lock()
	defer t.Write.Unlock()
	t.state.Lock()
	c := courier{sinceMS: t.NowMS(), upTo: map[crdt.LogID]uint64{}}
	for _, given := range []map[crdt.LogID]uint64{t.couriers[name].upTo, upTo} {
		for log, seq := range given {
			c.upTo[log] = max(c.upTo[log], seq)
		}
	}
	t.state.Unlock()
	b, err := encodeLoad(c)
	if err != nil {
		return fmt.Errorf("note what a courier carries: %w", err)
	}
	if err := t.Store.Update(func(tx *store.Tx) error { return tx.PutLocal(localCarried, name, b) }); err != nil {
		return fmt.Errorf("note what a courier carries: %w", err)
	}
	t.state.Lock()
	t.couriers[name] = c
	t.state.Unlock()
	t.Tell()
	return nil
}

func encodeLoad(c courier) ([]byte, error) {
	var at []crdt.Pos
	for log, seq := range c.upTo {
		at = append(at, crdt.Pos{Log: log, Seq: seq})
	}
	slices.SortFunc(at, func(a, b crdt.Pos) int { return a.Log.Compare(b.Log) })
	positions, err := wire.EncodePositions(at)
	if err != nil {
		return nil, err
	}
	return wire.Marshal(storedLoad{SinceMS: c.sinceMS, Positions: positions})
}

// loadCouriers reads what couriers were given.
func (t *Tracker) loadCouriers(tx *store.Tx) error {
	return tx.Locals(localCarried, func(name string, b []byte) error {
		var s storedLoad
		if err := wire.Unmarshal(b, store.MaxValue, &s); err != nil {
			return fmt.Errorf("what a courier carries: %w", err)
		}
		at, err := wire.DecodePositions(s.Positions)
		if err != nil {
			return fmt.Errorf("what a courier carries: %w", err)
		}
		c := courier{s.SinceMS, map[crdt.LogID]uint64{}}
		for _, p := range at {
			c.upTo[p.Log] = p.Seq
		}
		t.couriers[name] = c
		return nil
	})
}

// carrier is a laptop or courier, with how far it has each log.
type carrier struct {
	Load
	upTo map[crdt.LogID]uint64
}

// carriersLocked returns the other laptops that sent receipts, and the couriers, sorted. The caller holds t.state.
func (t *Tracker) carriersLocked() (all []carrier) {
	for name, r := range t.receipts {
		if role, _ := t.RoleOf(name.signer); role != identity.RoleLaptop || name.signer == t.Device {
			continue
		}
		c := carrier{Load{Device: name.signer}, map[crdt.LogID]uint64{}}
		for _, h := range r.Heads {
			c.upTo[h.Log] = h.Head.Seq
		}
		all = append(all, c)
	}
	for name, given := range t.couriers {
		all = append(all, carrier{Load{Courier: name, SinceMS: given.sinceMS}, given.upTo})
	}
	slices.SortFunc(all, func(a, b carrier) int {
		if n := slices.Compare(a.Device[:], b.Device[:]); n != 0 {
			return n
		}
		return strings.Compare(a.Courier, b.Courier)
	})
	return all
}

// Loads returns the carriers of saves that the province isn't known to have received, with their counts.
func (t *Tracker) Loads() (loads []Load, err error) {
	if t.Role == identity.RoleHub {
		return nil, nil
	}
	t.state.Lock()
	carriers := t.carriersLocked()
	t.state.Unlock()
	if len(carriers) == 0 {
		return nil, nil
	}
	err = t.Store.View(func(tx *store.Tx) error {
		return tx.Logs(func(l store.Log) error {
			from := t.AtProvince(l.ID)
			for i := range carriers {
				if upTo := min(carriers[i].upTo[l.ID], l.Head.Seq); upTo > from {
					carriers[i].Count += int(upTo - from)
				}
			}
			return nil
		})
	})
	for _, c := range carriers {
		if c.Count > 0 {
			loads = append(loads, c.Load)
		}
	}
	return loads, err
}

// LoadsOf returns the carriers of a record's current writes that the province isn't known to have received. The counts
// are of writes.
func (t *Tracker) LoadsOf(r *crdt.Record) (loads []Load) {
	t.state.Lock()
	defer t.state.Unlock()
	if t.Role == identity.RoleHub {
		return nil
	}
	carriers := t.carriersLocked()
	if len(carriers) == 0 {
		return nil
	}
	r.EachWrite(func(_ uint32, _ string, w crdt.Write) {
		if t.tickLocked(w.Pos()) >= node.Province {
			return
		}
		for i := range carriers {
			if carriers[i].upTo[w.Dot.Log] >= w.Dot.Seq {
				carriers[i].Count++
			}
		}
	})
	for _, c := range carriers {
		if c.Count > 0 {
			loads = append(loads, c.Load)
		}
	}
	return loads
}
