package search

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/store"
)

func TestABuildStepIsLimitedByItsKeysAndNotByTheBitsInThem(t *testing.T) {
	const records, words = 5 * buildRecords, 100
	for name, c := range map[string]struct {
		shared      bool
		least, most int // steps, with the one that switches
	}{
		"all have the same words": {true, 6, 12},
		"each has its own words":  {false, records * words / buildKeys, math.MaxInt},
	} {
		m := newModel(t, 1)
		m.start(thisRelease)
		m.save(records, 0)
		for i, r := range m.records {
			if c.shared {
				i = 0
			}
			var text strings.Builder
			for word := range words {
				fmt.Fprintf(&text, "a%dx%d ", i, word)
			}
			r.Existence, r.Values["ChuHoSo"] = crdt.Present, text.String()
		}
		noError(t, m.store.Update(func(tx *store.Tx) error { return m.index.begin(tx, false) }))
		steps := 0
		for ready := false; !ready; steps++ {
			noError(t, m.store.Update(func(tx *store.Tx) (err error) {
				_, ready, err = m.index.Step(tx)
				return err
			}))
		}
		if steps < c.least || steps > c.most {
			t.Errorf("%s: the build takes %d steps, want %d to %d", name, steps, c.least, c.most)
		}
		if faults := m.faults(); len(faults) > 0 {
			t.Errorf("%s: the index has the faults %v", name, faults)
		}
	}
}
