package demo

import (
	"crypto/rand"
	"path/filepath"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/daemon"
	"github.com/vungxa/vungxa/node/internal/testkit"
)

func TestAnInterruptedDemoIsClearedButNeverARealNodeAmongIt(t *testing.T) {
	dir := t.TempDir()
	testkit.Check(t, Provision(dir, rand.Reader))
	testkit.Check(t, vacant(dir, Centre))
	if daemon.IsNode(filepath.Join(dir, "box")) {
		t.Error("the interrupted demo's box is still there")
	}

	actual := filepath.Join(dir, Centre.Name)
	found := func(officer string) {
		founding := daemon.Founding{Commune: commune.Code, Machine: "Máy", Officer: officer, HTTP: "127.0.0.1:0"}
		testkit.Must(daemon.Found(t.Context(), actual, founding, daemon.Options{Rand: rand.Reader, NoReserves: true}))
	}
	found(Centre.Officer.Name)
	if err := vacant(dir, Centre); err != nil || daemon.IsNode(actual) {
		t.Fatalf("a demo's node that was founded and not yet marked isn't cleared: %v", err)
	}

	found("Lò Thị Mẫu")
	if err := vacant(dir, Centre); node.CodeOf(err) != node.Conflict || !daemon.IsNode(actual) {
		t.Errorf("got %v, and the real node is left: %t", err, daemon.IsNode(actual))
	}
}
