package inbox

import (
	"cmp"
	"math"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/facts/savetime"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Twin is a device that runs on two machines at once, after a restore or a copy of its disk. Each writes under its own
// incarnation, so no log forks and nothing is lost. But they share a key, and displace each other's connections to
// peers.
type Twin struct {
	Device crdt.Device
	AtMS   int64 // when both were last in use, as their clocks claimed
}

const (
	// TwinMargin is how far two machines' clocks may differ before a restored one is mistaken for a twin. A stamp may
	// be crdt.MaxAhead past its machine's clock, and unmanaged clocks are minutes off. Besides, hours usually pass
	// between the last save on a machine and the first on its replacement.
	TwinMargin = 3 * crdt.MaxAhead
	// TwinFor is how long a device still counts as a twin after the last write on one of its machines. Nobody writes on
	// a holiday, and a machine that was switched off never writes again.
	TwinFor = 7 * 24 * time.Hour
)

// Twins returns the devices that run on two machines at once. A machine never returns to an older incarnation, and its
// stamps only grow. So if an older log has an entry stamped after the start of a newer one, another machine wrote it;
// an entry that merely arrives late was stamped earlier. This machine counts as running even if nobody writes on it.
// Only the first and last entry of each log are read.
func (in *Inbox) Twins() (all []Twin, err error) {
	err = in.Store.View(func(tx *store.Tx) error {
		devices, err := incarnations(tx)
		if err != nil {
			return err
		}
		for device, logs := range devices {
			spans, err := in.spans(tx, logs)
			if err != nil {
				return err
			}
			if ms := together(spans); ms > 0 {
				all = append(all, Twin{device, ms})
			}
		}
		return nil
	})
	slices.SortFunc(all, func(a, b Twin) int { return slices.Compare(a.Device[:], b.Device[:]) })
	return all, err
}

// incarnations are the logs of each device of which entries are here, by incarnation.
func incarnations(tx *store.Tx) (map[crdt.Device]map[crdt.Incarnation][]store.Log, error) {
	all := map[crdt.Device]map[crdt.Incarnation][]store.Log{}
	err := tx.Logs(func(l store.Log) error {
		if l.Dropped.Seq == l.Head.Seq {
			return nil
		}
		// Resaves keep the dates of a lost log, which may be another machine's. spans leaves out what is damaged.
		if first, err := ledger.Read(tx, l, l.Dropped.Seq+1); err == nil && ledger.IsResave(first) {
			return nil
		}
		if all[l.ID.Device] == nil {
			all[l.ID.Device] = map[crdt.Incarnation][]store.Log{}
		}
		all[l.ID.Device][l.ID.Incarnation] = append(all[l.ID.Device][l.ID.Incarnation], l)
		return nil
	})
	return all, err
}

// span is from when until when a machine was in use under one incarnation, in ms.
type span struct{ first, last int64 }

// spans returns the periods of use of a device's recent incarnations. It skips one that is dated far ahead, or whose
// first or last entry can't be read.
func (in *Inbox) spans(tx *store.Tx, incarnations map[crdt.Incarnation][]store.Log) (spans []span, err error) {
	if len(incarnations) < 2 {
		return nil, nil
	}
	for name, logs := range incarnations {
		s, err := spanOf(tx, logs)
		if node.CodeOf(err) == node.Damaged {
			continue
		}
		if err != nil {
			return nil, err
		}
		if name == in.Incarnation() {
			s.last = max(s.last, in.NowMS())
		}
		if time.UnixMilli(in.NowMS()).Sub(time.UnixMilli(s.last)).Abs() < TwinFor {
			spans = append(spans, s)
		}
	}
	return spans, nil
}

func spanOf(tx *store.Tx, logs []store.Log) (s span, err error) {
	s.first = math.MaxInt64
	for _, l := range logs {
		first, err := stampAt(tx, l, l.Dropped.Seq+1)
		if err != nil {
			return s, err
		}
		last, err := stampAt(tx, l, l.Head.Seq)
		if err != nil {
			return s, err
		}
		s.first, s.last = min(s.first, first), max(s.last, last)
	}
	return s, nil
}

// stampAt is when an entry was written, in ms.
func stampAt(tx *store.Tx, l store.Log, seq uint64) (int64, error) {
	raw, err := tx.Entry(l, seq)
	if err != nil {
		return 0, err
	}
	entry, err := wire.DecodeEntry(raw)
	if err != nil {
		return 0, err
	}
	if saved := savetime.OfEntry(entry); !saved.Doubted {
		return saved.MS, nil
	}
	return entry.Stamp.Millis(), nil // A held time lags, and would make a restored machine look like a twin.
}

// together returns when two of the spans last overlapped, or 0 if none did.
func together(spans []span) (ms int64) {
	slices.SortFunc(spans, func(a, b span) int { return cmp.Compare(a.first, b.first) })
	before := int64(0) // until when those were in use that began before
	for _, s := range spans {
		if before > s.first+TwinMargin.Milliseconds() {
			ms = max(ms, min(before, s.last))
		}
		before = max(before, s.last)
	}
	return ms
}
