package care

import (
	"fmt"

	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/store"
)

// metaEpoch is the hub epoch that a restored hub begins; missing where none was.
const metaEpoch = "hub/epoch"

// BeginEpoch sees to it that raft's new log on a restored hub is not taken for the
// old one. Seconds are larger than any epoch before, and differ where one backup is
// restored twice.
func BeginEpoch(tx *store.Tx, seconds int64) error {
	last, err := ReadEpoch(tx)
	if err != nil {
		return err
	}
	b, err := wire.Marshal(max(last+1, uint64(max(0, seconds))))
	if err != nil {
		return err
	}
	return tx.PutMeta(metaEpoch, b)
}

// ReadEpoch is the epoch that the last restore began; 0 where there was none.
func ReadEpoch(tx *store.Tx) (epoch uint64, err error) {
	b, err := tx.Meta(metaEpoch)
	if err != nil || b == nil {
		return 0, err
	}
	if err := wire.Unmarshal(b, 16, &epoch); err != nil {
		return 0, fmt.Errorf("the hub's epoch: %w", err)
	}
	return epoch, nil
}
