package maintenance

import (
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestMemoryIsReturnedAfterAnyWorkAndThenLeftAlone(t *testing.T) {
	var idle idleness
	var allocated uint64
	returns := func(calls int, bytesEach uint64, resting bool) (n int) {
		for range calls {
			if allocated += bytesEach; idle.observe(allocated, resting) {
				n++
			}
		}
		return n
	}
	testkit.Equal(t, "during an import", returns(100, workBytes, false), 0)
	testkit.Equal(t, "soon after it", returns(30, 1000, false), 3)
	testkit.Equal(t, "until the store rests", returns(210, 1000, false), returnsCompacting-3)
	testkit.Equal(t, "during the night", returns(5000, 1000, true), returnsResting)
	testkit.Equal(t, "during a report, which writes nothing", returns(3, 2*workBytes, true), 0)
	testkit.Equal(t, "after the report", returns(100, 1000, true), returnsResting)
	testkit.Equal(t, "after refilling the caches", returns(1, 2*busyBytes, true)+returns(100, 1000, true), 0)
	testkit.Equal(t, "after many small requests", returns(15, workBytes/10, true), returnsResting)
}
