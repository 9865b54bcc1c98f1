package main

import (
	"crypto/rand"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestStatusWaitsForANodeThatIsStarting(t *testing.T) {
	dir := t.TempDir()
	founding := founding.OfficeRequest{
		Commune: "01290", Machine: "Hộp", Officer: "Nông Thị Mẫu", HTTP: "127.0.0.1:0", Practice: true,
	}
	testkit.Must(daemon.Found(t.Context(), dir, founding, daemon.Options{Rand: rand.Reader}))
	c := &console{after: time.After}
	synctest.Test(t, func(t *testing.T) {
		if running, err := c.awaitStart(t.Context(), dir); running != nil || err != nil {
			t.Errorf("a stopped node: %v, %v", running, err)
		}
		unlock := make(chan func() error, 1)
		time.AfterFunc(time.Second, func() { unlock <- testkit.Must(datadir.Lock(dir)) })
		defer func() { testkit.Check(t, (<-unlock)()) }()
		if _, err := c.awaitStart(t.Context(), dir); err == nil || !strings.Contains(node.Reason(err).EN, "starting") {
			t.Errorf("a node that takes long: %v", err)
		}
		time.AfterFunc(10*time.Second, func() {
			testkit.Check(t, os.WriteFile(filepath.Join(dir, datadir.FileControl), []byte("{}"), 0o600))
		})
		if running, err := c.awaitStart(t.Context(), dir); running == nil || err != nil {
			t.Errorf("a node that comes up: %v, %v", running, err)
		}
	})
}
