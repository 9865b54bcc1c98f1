//go:build linux && integration && ondemand

package systemtest

import (
	"flag"
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

var forksBeside = flag.String("forks-beside", "", "the program of the latest release")

// The winning history is as long as the losing one, shorter and longer. The last image is put back twice.
func TestForksOfEveryLength(t *testing.T) {
	if *forksBeside == "" {
		t.Fatal("needs the program of the latest release: make forks")
	}
	useShippedProgram(t)
	current := testkit.Must(program())
	for name, programs := range map[string]struct{ pc, province string }{
		"one release":    {current, current},
		"older PC":       {*forksBeside, current},
		"older province": {current, *forksBeside},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newForkedOffice(t, programs.pc, programs.province)
			f.fork(1, 1)
			f.fork(1, 2)
			f.fork(2, 1)
			f.fork(1, 1, 1)
		})
	}
}
