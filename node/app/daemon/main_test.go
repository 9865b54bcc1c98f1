//go:build integration

package daemon_test

import (
	"fmt"
	"net"
	"net/http"
	"os"
	"runtime/debug"
	"testing"

	"github.com/vungxa/vungxa/node/machine/maintenance"
	"github.com/vungxa/vungxa/node/testkit"
)

// TestMain prepares the process for the nodes of parallel tests, or lets it be the child of a crash test.
func TestMain(m *testing.M) {
	testkit.QuickPasswords()
	if dir := os.Getenv(envRotate); dir != "" {
		if err := rotateAndDie(dir); err != nil {
			fmt.Println(err)
			os.Exit(1)
		}
		return
	}
	maintenance.ShareProcess()
	debug.SetGCPercent(400)
	// Tests restart nodes at the same address, where a kept connection would fail the next request.
	http.DefaultClient.Transport = &http.Transport{DisableKeepAlives: true}
	os.Exit(m.Run())
}

// ownAddress asks for any port on a loopback address that no other test uses, so it stays free while its node is down.
func ownAddress() string { return testkit.Loopback() + ":0" }

// nobodyThere returns an address at which nothing listens.
func nobodyThere(t *testing.T) string {
	t.Helper()
	l := testkit.Must(net.Listen("tcp", ownAddress()))
	testkit.Check(t, l.Close())
	return l.Addr().String()
}
