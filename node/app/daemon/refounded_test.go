//go:build integration && ondemand

package daemon_test

import (
	"path/filepath"
	"testing"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/records/engine"
	provincepart "github.com/vungxa/vungxa/node/server/province"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

// The machine with the office's key is cut off, and the key with it. A new office gets back what the
// old one's other machine had saved, though that key has certified it.
func TestAnOfficeIsFoundedAgain(t *testing.T) {
	t.Parallel()
	province := foundedProvince(t)
	found := func() *daemon.Daemon {
		dir := filepath.Join(t.TempDir(), "office")
		_, err := daemon.Found(t.Context(), dir, officeRequest(), foundingOptions())
		c, unread := datadir.ReadConfig(dir)
		if err != nil || unread != nil {
			t.Fatal(err, unread)
		}
		c.Sync = nobodyThere(t) // else the first invitation opens the node anew
		if err := c.Write(dir); err != nil {
			t.Fatal(err)
		}
		return running(t, dir)
	}
	office := found()
	laptop := second(t, signIn(t, office))
	joinProvince(t, province, office)
	first, other := saveText(t, office, "ở máy đầu"), saveText(t, laptop, "ở máy hai")
	wantTick(t, laptop, other, engine.Province)
	wantTick(t, office, first, engine.Province)
	cut, err := province.Revoke(t.Context(), "Lò Thị Mẫu", provincepart.RevokeOrder{Machine: office.ClaimsOf().Device.String(), Reason: "mất"})
	if err != nil || !cut.OfficeKey {
		t.Fatalf("%+v, %v", cut, err)
	}

	again := found()
	joinProvince(t, province, again)
	eventually(t, "what the first machine had saved", func() error { return says(again, first) })
	eventually(t, "what the other had saved", func() error { return says(again, other) })
	wantTick(t, again, saveText(t, again, "ở máy mới"), engine.Province)
	next := second(t, signIn(t, again))
	eventually(t, "that, at the new office's next machine", func() error { return says(next, other) })
}
