//go:build integration

package daemon_test

import (
	"net"
	"path/filepath"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestOnASharedPCANodeTakesFreePortsUnlessItIsCalledThere(t *testing.T) {
	t.Parallel()
	other := testkit.Must(net.Listen("tcp", "127.0.0.1:0"))
	defer other.Close()
	taken, nodes := other.Addr().String(), provision(t)
	for _, c := range []struct {
		machine, sync  string
		shared, starts bool
	}{
		{"box", "127.0.0.1:0", false, false},
		{"box", "127.0.0.1:0", true, true},
		{"box", taken, true, false},
		{"laptop", taken, true, true},
	} {
		dir, opts := filepath.Join(nodes, c.machine), foundingOptions()
		config := testkit.Must(datadir.ReadConfig(dir))
		config.HTTP, config.Sync, opts.SharedPC = taken, c.sync, c.shared
		testkit.Check(t, config.Write(dir))
		d, err := daemon.New(dir, opts)
		if (err == nil) != c.starts || err != nil && node.CodeOf(err) != node.Unavailable {
			t.Fatalf("%+v: %v", c, err)
		}
		if err == nil {
			testkit.Equal(t, "it names the other node's page", d.URL() == "http://"+taken+"/", false)
			testkit.Check(t, d.Close())
		}
	}
}
