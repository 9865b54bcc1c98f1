//go:build integration

package daemon_test

import (
	"crypto/rand"
	"os"
	"path/filepath"
	"testing"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/app/demo"
	"github.com/vungxa/vungxa/node/testkit"
)

// "demo": true in node.json, which anyone can write, must not take a node's reserve away.
func TestOnlyTheOptionGivesUpTheBallast(t *testing.T) {
	dir := t.TempDir()
	testkit.Check(t, demo.Provision(dir, rand.Reader))
	laptop := filepath.Join(dir, "laptop")
	for _, noReserves := range []bool{true, false} {
		opts := restOptions()
		opts.NoReserves = noReserves
		closed(t, testkit.Must(daemon.OpenOffice(laptop, opts)))
		if _, err := os.Stat(filepath.Join(laptop, "store", "ballast")); os.IsNotExist(err) != noReserves {
			t.Errorf("with NoReserves %t, looking for the ballast returns %v", noReserves, err)
		}
	}
}
