//go:build integration

package daemon

import (
	"crypto/rand"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

func TestANewProgramWaitsForACommandThatCameBetween(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	if _, err := Found(t.Context(), dir, founding.OfficeRequest{
		Commune: "01290", Machine: "Hộp", Officer: "Nông Thị Mẫu", HTTP: "127.0.0.1:0", Practice: true,
	}, Options{Rand: rand.Reader}); err != nil {
		t.Fatal(err)
	}
	synctest.Test(t, func(t *testing.T) {
		unlock, err := datadir.Lock(dir)
		if err != nil {
			t.Fatal(err)
		}
		time.AfterFunc(time.Second, func() { _ = unlock() })
		d := unopened(dir, Options{AwaitLock: time.Minute})
		if err := errors.Join(d.lock(), d.Close()); err != nil {
			t.Error(err)
		}
	})
}
