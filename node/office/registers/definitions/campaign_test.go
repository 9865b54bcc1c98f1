//go:build campaign

package definitions

import (
	"flag"
	"fmt"
	"testing"

	"github.com/vungxa/vungxa/crdt"
)

var histories = flag.Uint64("histories", 12, "how many random histories of versions to try, each from its own seed")

// TestHistories is the same with further seeds.
func TestHistories(t *testing.T) {
	for seed := uint64(1); seed <= *histories; seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { playHistory(t, seed) })
	}
}

// TestManyRecords is the same with enough records for several steps in the background.
func TestManyRecords(t *testing.T) { changeOneRegister(t, 12*crdt.MaxRecords) }
