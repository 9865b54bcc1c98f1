package recovery

import (
	"fmt"

	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/storage/store"
)

// metaEpoch is the key of the epoch that a restored hub starts. It is absent if the hub was never restored.
const metaEpoch = "hub/epoch"

// BeginEpoch starts a new epoch on a restored hub, so that Raft's new log isn't mistaken for the old one. It uses the
// time in seconds, which exceeds any earlier epoch and differs if one backup is restored twice.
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

// ReadEpoch returns the epoch that the last restore started, or 0 if there was none.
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
