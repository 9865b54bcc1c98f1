package simtest_test

import (
	"flag"
	"fmt"
	"testing"
	"testing/cryptotest"

	"github.com/vungxa/vungxa/sync/simtest"
)

var (
	seed  = flag.Uint64("seed", 1, "of the first history")
	seeds = flag.Uint64("seeds", 1, "how many histories are played")
	tell  = flag.Bool("tell", false, "tell what happens in them")
)

// options are those of a seed. What seals bundles is drawn from it too.
func options(t *testing.T, n uint64) simtest.Options {
	cryptotest.SetGlobalRandom(t, n)
	o := simtest.Options{Seed: n, Dir: t.TempDir()}
	if *tell {
		o.Tell = func(s string) { t.Log(s) }
	}
	return o
}

// A history that is played again is the same, byte for byte.
func TestReplay(t *testing.T) {
	play := func() (simtest.Result, error) {
		o := options(t, *seed)
		o.Days = 1
		return simtest.Run(o)
	}
	first, err := play()
	again, err2 := play()
	if first != again || fmt.Sprint(err) != fmt.Sprint(err2) {
		t.Errorf("the same seed plays\n%v, %v\nand then\n%v, %v", first, err, again, err2)
	}
}
