package ledger

import (
	"fmt"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/store"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// Segment returns the next entries of a log after a seq, for sending. They end at a seal at or below upTo (0 means no
// limit). It returns nil if there is no such seal.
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
		size := 0
		err = tx.SoundSeals(l, after, func(seal wire.Seal) (bool, error) {
			if upTo > 0 && seal.Seq > upTo {
				return false, nil
			}
			piece, n, err := entries(tx, l, after+uint64(len(s.Entries))+1, seal.Seq)
			size += n
			fits := size <= sendBytes && len(s.Entries)+len(piece) <= wire.MaxSegmentEntries
			if err != nil || (len(s.Entries) > 0 && !fits) {
				return false, err
			}
			s.Entries, s.Seal = append(s.Entries, piece...), seal
			return fits, nil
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

func entries(tx *store.Tx, l store.Log, from, to uint64) (raw [][]byte, size int, err error) {
	for seq := from; seq <= to; seq++ {
		b, err := tx.Entry(l, seq)
		if err != nil {
			return nil, 0, err
		}
		raw, size = append(raw, b), size+len(b)
	}
	return raw, size, nil
}

// compactedAway returns the error for a peer that asks for entries that were compacted here.
func compactedAway(l store.Log) error {
	return node.Errorf(node.NotFound,
		"Các mục đến %d của nhật ký %v đã được nén ở máy này; hãy lấy từ tỉnh: %w",
		"the entries up to %d of log %v were compacted away on this device; get them from the province: %w", l.Dropped.Seq, l.ID, fmt.Errorf("%w, %w", store.ErrDropped, reconcile.ErrCompacted))
}

// noticed returns err, and wakes the connections if it reports damage: the heads that can be offered to peers have then
// moved back.
func (led *Ledger) noticed(err error) error {
	if node.CodeOf(err) == node.Damaged {
		led.Tell()
	}
	return err
}
