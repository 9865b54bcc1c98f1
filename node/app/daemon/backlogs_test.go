//go:build integration

package daemon_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/queues"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/node/server/province"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestTheProvinceNamesAQueueThatItCountsAndOneThatTheOfficeReports(t *testing.T) {
	t.Parallel()
	var ahead atomic.Int64
	ctx, opts := t.Context(), restOptions()
	opts.Listen, opts.Now = "127.0.0.1:0", func() time.Time { return time.Now().Add(time.Duration(ahead.Load())) }
	run := func(dir string) *daemon.Daemon {
		d := testkit.Must(daemon.New(dir, opts))
		running, cancel := context.WithCancel(context.Background())
		var group errgroup.Group
		group.Go(func() error { return errors.Join(d.Run(running), d.Close()) })
		t.Cleanup(func() { cancel(); noError(t, group.Wait()) })
		return d
	}
	report := func(d *daemon.Daemon) {
		loops := d.Loops()
		noError(t, loops[slices.IndexFunc(loops, func(l loop.Loop) bool { return l.Name == "queues.report" })].Run(ctx))
	}
	dirs := []string{t.TempDir(), t.TempDir()}
	testkit.Must(daemon.Found(ctx, dirs[0], officeRequest(), opts))
	office := run(dirs[0])
	officer := signIn(t, office)
	officer.ask("POST", "collections/petitions/records", object{"values": object{"NoiDung": "Sạt lở ở Nà Tồng"}})
	officer.ask("POST", "collections/dossiers/records", object{"values": object{"MaTTHC": "1.001193", "ChuHoSo": "Mẫu"}})

	ahead.Store(int64(60 * 24 * time.Hour))
	if report(office); office.Engine().Revision(queues.Collection) != 0 {
		t.Error("an office without a province has saved a report")
	}
	testkit.Must(daemon.FoundProvince(ctx, dirs[1], founding.ProvinceRequest{
		Province: "04", Officer: "Lò Thị Mẫu", Password: adminPassword, Passphrase: passphrase, Listen: ownAddress(),
		Practice: true,
	}, opts))
	server := run(dirs[1])
	eventually(t, "the server", func() error { return server.Ready(ctx) })
	desk := testkit.Must(server.Province())
	testkit.Must(desk.Certify(province.CertifyOrder{Passphrase: passphrase}))
	testkit.Must(desk.Invite("Lò Thị Mẫu", province.InviteOrder{Communes: []string{"01290"}, Days: 3}))
	testkit.Must(office.JoinBy(ctx, provincejoin.Request{Code: server.Letter("01290"), Yes: true}))
	report(office)

	administrator := signIn(t, server)
	eventually(t, "both queues", func() error {
		var ids []string
		items, _ := administrator.ask("GET", "province/offices/01290", nil)["office"].(object)["attention"].([]any)
		for _, item := range items {
			ids = append(ids, item.(object)["id"].(string))
		}
		if !slices.Contains(ids, "backlog/nobody/petitions") || !slices.Contains(ids, "backlog/official/dossiers/reported") {
			return fmt.Errorf("the list has %q", ids)
		}
		return nil
	})
}
