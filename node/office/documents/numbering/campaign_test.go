//go:build campaign

package numbering

import (
	"flag"
	"testing"
)

var seeds = flag.Uint64("seeds", 16, "how many random histories TestHistories plays")

func TestHistories(t *testing.T) { play(t, 2, 2+*seeds) }
