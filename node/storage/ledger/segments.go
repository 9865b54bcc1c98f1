package ledger

import (
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// Segment returns the next entries of a log after a seq, for sending. They end at a seal at or below upTo (0 means no
// limit). It returns nil if there is no such seal.
//
// If erasures have made the entries up to the next seal too long for an ordinary segment, this device seals a shorter
// run of its own log. Another device's entries become a long segment.
func (led *Ledger) Segment(id crdt.LogID, after, upTo uint64) (*wire.Segment, error) {
	var segment *wire.Segment
	err := led.Store.View(func(tx *store.Tx) error {
		l, err := tx.Log(id)
		if err != nil {
			return err
		}
		if after < l.Dropped.Seq {
			return compactedAway(l)
		}
		s := &wire.Segment{Log: id, First: after + 1}
		err = tx.SoundSeals(l, after, func(seal wire.Seal) (bool, error) {
			if upTo > 0 && seal.Seq > upTo {
				return false, nil
			}
			return led.extend(tx, l, s, seal)
		})
		if node.CodeOf(err) == node.Damaged && len(s.Entries) > 0 {
			err = nil // it ends before the hole
		}
		if err != nil || len(s.Entries) == 0 {
			return err
		}
		segment = s
		s.Salts, err = Salts(tx, s)
		return err
	})
	return segment, led.noticed(err)
}

// extend adds the entries up to a seal to a segment, if they are its first or fit. It reports whether room is left.
func (led *Ledger) extend(tx *store.Tx, l store.Log, s *wire.Segment, seal wire.Seal) (room bool, err error) {
	first, own := len(s.Entries) == 0, l.ID.Device == led.Device
	limit := wire.MaxSegmentBody
	if first && !own {
		limit = wire.MaxLongBody
	}
	run, err := entries(tx, l, s.First+uint64(len(s.Entries)), seal.Seq, limit)
	if err != nil {
		return false, err
	}
	longer := wire.Segment{Log: s.Log, First: s.First, Entries: slices.Concat(s.Entries, run), Seal: seal}
	room = sendable(longer.Entries) == len(longer.Entries)
	switch {
	case !first && !room:
		return false, nil
	case own && longer.IsLong():
		// The seal isn't stored. Signing gives the same one each time, and works on a disk that refuses writes.
		longer.Entries = run[:sendable(run)]
		head := crdt.Head{Seq: longer.Last(), Hash: wire.ChainHash(longer.Entries[len(longer.Entries)-1])}
		if longer.Seal, err = wire.Sign(l.ID, head, led.Sign); err != nil {
			return false, fmt.Errorf("seal a log: %w", err)
		}
	case !wire.FitLongSegment(run):
		return false, node.Errorf(node.Damaged, "Nhật ký %v thiếu chữ ký niêm phong giữa mục %d và mục %d.",
			"log %v lacks a seal between entries %d and %d", l.ID, s.First, seal.Seq)
	}
	*s = longer
	return room, nil
}

// sendable returns how many leading entries keep to sendBytes and to a segment's number of entries, and at least one.
func sendable(entries [][]byte) (n int) {
	for size := 0; n < min(len(entries), wire.MaxSegmentEntries); n++ {
		if size += len(entries[n]); size > sendBytes && n > 0 {
			break
		}
	}
	return n
}

// Segments calls yield with all sealed entries, log by log, which is the content of a hub's snapshot. An unreadable
// entry is an error (node.Damaged), and is never skipped.
func (led *Ledger) Segments(yield func(*wire.Segment) error) error {
	var logs []store.Log
	err := led.Store.View(func(tx *store.Tx) error {
		return tx.Logs(func(l store.Log) error {
			logs = append(logs, l)
			return nil
		})
	})
	for _, l := range logs {
		for after := l.Dropped.Seq; err == nil; {
			s, serr := led.Segment(l.ID, after, 0)
			if serr != nil || s == nil {
				err = serr
				break
			}
			after = s.Last()
			err = yield(s)
		}
	}
	return err
}

// entries reads a range of a log's entries. It stops early once they have more than limit bytes.
func entries(tx *store.Tx, l store.Log, from, to uint64, limit int) (raw [][]byte, err error) {
	for seq := from; seq <= to && limit >= 0; seq++ {
		b, err := tx.Entry(l, seq)
		if err != nil {
			return nil, err
		}
		raw, limit = append(raw, b), limit-len(b)
	}
	return raw, nil
}

// compactedAway returns the error for a peer that asks for entries that were compacted here.
func compactedAway(l store.Log) error {
	return node.Errorf(node.NotFound,
		"Các mục đến %d của nhật ký %v đã được nén ở máy này; hãy lấy từ tỉnh: %w",
		"the entries up to %d of log %v were compacted away on this device; get them from the province: %w", l.Dropped.Seq, l.ID, fmt.Errorf("%w, %w", store.ErrDropped, reconcile.ErrCompacted))
}

// noticed returns err. If that reports damage, it is marked as a fault of one log, and the connections are woken: the
// heads that can be offered to peers have then moved back.
func (led *Ledger) noticed(err error) error {
	if node.CodeOf(err) != node.Damaged {
		return err
	}
	led.Tell()
	return fmt.Errorf("%w: %w", reconcile.ErrUnreadable, err)
}
