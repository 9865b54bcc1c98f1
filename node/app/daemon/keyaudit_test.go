//go:build integration

package daemon_test

import (
	"path/filepath"
	"testing"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/machine/audit/auditlog"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAServerRecordsTheCommandsThatHandledItsKey(t *testing.T) {
	t.Parallel()
	opts, dir := inviting(), filepath.Join(t.TempDir(), "province")
	testkit.Must(daemon.FoundProvince(t.Context(), dir, founding.ProvinceRequest{
		Province: "04", Officer: "Lò Thị Mẫu", Passphrase: passphrase, HTTP: "127.0.0.1:0", Listen: ownAddress(),
		Practice: true,
	}, opts))
	outside := auditlog.Outside{Dir: dir, User: "console:thử/&%", Now: testkit.Now}
	testkit.Check(t, outside.Run("province key print", func() error { return nil }))
	signIn(t, runningWith(t, dir, opts)).sees("office/acts", "acts.0.about acts.0.by",
		"vungxa province key print | console:thử/&%")
}
