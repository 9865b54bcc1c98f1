//go:build integration

package daemon_test

import (
	"crypto/ed25519"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/link"
	"github.com/vungxa/vungxa/sync/reconcile"
)

func TestOfficeThatStopsJustAfterConnectingGetsItsSessionAgain(t *testing.T) {
	t.Parallel()
	dir, log := provision(t), &notes{}
	handler := slog.NewTextHandler(log, &slog.HandlerOptions{Level: slog.LevelDebug})
	province := testkit.Must(daemon.New(filepath.Join(dir, "province"), daemon.Options{
		Now: time.Now, Rand: rand.Reader, Log: slog.New(handler),
	}))
	serve(t, province)
	box := open(t, filepath.Join(dir, "box"))

	// Release 1.3.0 says that it can't store, and hangs up, if it stops while it stores a segment.
	anyone := func(ed25519.PublicKey) bool { return true }
	old := testkit.Must(link.New(link.Config{Key: box.DeviceKeys().Peer, Allow: anyone}))
	t.Cleanup(func() { testkit.Check(t, old.Close()) })
	address := testkit.Must(datadir.ReadConfig(province.DataDir())).Sync
	refusal := testkit.Must(reconcile.Refuse(reconcile.Unavailable, "store").Frame())
	for calls := 1; calls <= 40; calls++ {
		eventually(t, "a call", func() error { // It may meet the last call's connection just as that is closed.
			conn, err := old.Dial(t.Context(), address, province.ClaimsOf().PeerKey)
			if err != nil {
				return err
			}
			return errors.Join(conn.WriteFrames([][]byte{refusal}), conn.Close())
		})
		eventually(t, "the end of the province's session", func() error {
			if ended := strings.Count(log.String(), "no session with a peer"); ended < calls {
				return fmt.Errorf("%d of %d have ended", ended, calls)
			}
			return nil
		})
	}

	for range 3 {
		saveText(t, box, "Trước khi dừng")
		connected := box.Changed()
		stop := serve(t, box)
		<-connected
		stop()
		box = open(t, filepath.Join(dir, "box"))
	}
	serve(t, box)
	signIn(t, box).comesTo("province", "collections/petitions/records/"+saveText(t, box, "Sau").String())
}
