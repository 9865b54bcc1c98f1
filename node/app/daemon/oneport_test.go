//go:build integration

package daemon_test

import (
	"fmt"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"path/filepath"
	"testing"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/peers/addresses"
	"github.com/vungxa/vungxa/node/peers/connections"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

// `make one-port` does the same with real firewalls and proxies.
func TestOfficeJoinsByWebSocketAndFollowsAnAnnouncement(t *testing.T) {
	t.Parallel()
	provinceDir, officeDir := filepath.Join(t.TempDir(), "province"), filepath.Join(t.TempDir(), "office")
	testkit.Must(daemon.FoundProvince(t.Context(), provinceDir, founding.ProvinceRequest{
		Province: "04", Officer: "Lò Thị Mẫu", Passphrase: passphrase, HTTP: "127.0.0.1:0", Listen: ownAddress(),
		Practice: true,
	}, foundingOptions()))
	testkit.Must(daemon.Found(t.Context(), officeDir, officeRequest(), foundingOptions()))
	joinPort := &url.URL{Scheme: "http", Host: testkit.Must(datadir.ReadConfig(provinceDir)).Join}
	province, office := running(t, provinceDir), running(t, officeDir)
	announceNewProxy := func() string {
		front := httptest.NewTLSServer(httputil.NewSingleHostReverseProxy(joinPort))
		t.Cleanup(front.Close)
		testkit.Must(province.Addresses(t.Context(), addresses.AddressRequest{Addresses: []string{front.URL}}))
		return front.URL
	}

	first := announceNewProxy()
	joinProvince(t, province, office)
	eventually(t, "the office syncs by WebSocket", func() error {
		now, err := office.Connection(t.Context(), connections.ConnectionChange{})
		if err != nil || len(now.Ways) == 0 || now.Ways[0].Address != first || !now.Ways[0].Worked {
			return fmt.Errorf("its ways are %+v, %v", now.Ways, err)
		}
		return nil
	})

	announceNewProxy()
	eventually(t, "the office confirms the new address", func() error {
		now, err := province.Addresses(t.Context(), addresses.AddressRequest{})
		if err != nil || len(now.Communes) != 1 || now.Communes[0].State != addresses.Reached {
			return fmt.Errorf("the communes are %+v, %v", now.Communes, err)
		}
		return nil
	})
}
