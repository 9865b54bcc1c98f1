package recovery

import (
	"testing"

	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
)

// Each restore of a hub begins a later epoch than what is restored had, whatever the
// clock says.
func TestARestoredHubsEpochIsALaterOne(t *testing.T) {
	s := testkit.Store(t, testkit.Now)
	last := uint64(0)
	for _, seconds := range []int64{1_800_000_000, 1_800_000_000, 0, -1, 1_800_000_100} {
		err := s.Update(func(tx *store.Tx) error {
			if err := BeginEpoch(tx, seconds); err != nil {
				return err
			}
			epoch, err := ReadEpoch(tx)
			if epoch <= last || epoch < uint64(max(0, seconds)) {
				t.Errorf("restored at %d: epoch %d after %d", seconds, epoch, last)
			}
			last = epoch
			return err
		})
		testkit.Check(t, err)
	}
}
