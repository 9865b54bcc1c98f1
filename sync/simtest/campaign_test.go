//go:build campaign

package simtest_test

import (
	"fmt"
	"testing"

	"github.com/vungxa/vungxa/sync/simtest"
)

// Whatever happens to the machines, the lines and the people of a history, what
// must hold does.
func TestHistories(t *testing.T) {
	for n := range *seeds {
		t.Run(fmt.Sprint("seed ", *seed+n), func(t *testing.T) {
			result, err := simtest.Run(options(t, *seed+n))
			t.Log(result)
			if err != nil {
				t.Error(err)
			}
		})
	}
}
