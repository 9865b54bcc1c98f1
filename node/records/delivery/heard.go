package delivery

import (
	"errors"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/facts/savetime"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Heard records when a device was last in contact, directly or through its entries. The time is stored with the next
// transaction, so after a crash a device may seem to have been silent for longer than it was, but never for less.
func (t *Tracker) Heard(d crdt.Device, atMS int64) {
	t.state.Lock()
	defer t.state.Unlock()
	if last, known := t.heard[d]; !known || atMS > last || t.isFuture(last) {
		t.heard[d] = atMS
		t.unwritten[d] = true
	}
}

// isFuture reports whether a contact was noted under a wrong date. Members' clocks may differ a little.
func (t *Tracker) isFuture(ms int64) bool {
	return t.NowMS != nil && ms > savetime.Horizon(t.NowMS())
}

// WriteHeard stores what Heard has noted since the last time, and the receipts that StoreReceipt has deferred.
func (t *Tracker) WriteHeard(tx *store.Tx) error {
	t.state.Lock()
	defer t.state.Unlock()
	for d := range t.unwritten {
		b, err := wire.Marshal(t.heard[d])
		if err != nil {
			return err
		}
		if err := tx.PutLocal("heard", d.String(), b); err != nil {
			return err
		}
	}
	clear(t.unwritten)
	return t.writeDeferred(tx)
}

// Device summarizes one device's activity as this node knows it.
type Device struct {
	Device        crdt.Device
	Entries       uint64 // the number of its entries here
	LastHeardMS   *int64 // when it was last in contact; nil if never
	NewestEntryMS *int64 // as its clock claimed
}

// Devices returns the devices that have entries here or have been in contact.
func (t *Tracker) Devices() ([]Device, error) {
	devices := map[crdt.Device]*Device{}
	get := func(d crdt.Device) *Device {
		if devices[d] == nil {
			devices[d] = &Device{Device: d}
		}
		return devices[d]
	}
	t.state.Lock()
	for d, ms := range t.heard {
		if device := get(d); !t.isFuture(ms) {
			device.LastHeardMS = &ms
		}
	}
	t.state.Unlock()
	err := t.Store.View(func(tx *store.Tx) error {
		return tx.Logs(func(l store.Log) error {
			d := get(l.ID.Device)
			d.Entries += l.Head.Seq
			entry, err := ledger.Read(tx, l, l.Head.Seq)
			if errors.Is(err, store.ErrDropped) || node.CodeOf(err) == node.Damaged {
				return nil // when it was made is known no more
			}
			if err != nil {
				return err
			}
			ms := savetime.OfEntry(entry).MS
			if t.isFuture(ms) {
				return nil // It would hide the later saves in the device's other logs.
			}
			if d.NewestEntryMS == nil || *d.NewestEntryMS < ms {
				d.NewestEntryMS = &ms
			}
			return nil
		})
	})
	var out []Device
	for _, d := range slices.SortedFunc(maps.Keys(devices), func(a, b crdt.Device) int {
		return slices.Compare(a[:], b[:])
	}) {
		out = append(out, *devices[d])
	}
	return out, err
}
