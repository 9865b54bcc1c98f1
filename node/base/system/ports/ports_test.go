package ports_test

import (
	"net"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/system/ports"
)

func TestPageListensOnLoopbackOnly(t *testing.T) {
	for _, address := range []string{"0.0.0.0:0", ":0", "localhost:0", "127.0.0.1"} {
		if _, err := ports.ListenPage(address, "--listen"); node.CodeOf(err) != node.Invalid {
			t.Errorf("ListenPage(%q) = %v; want a refusal", address, err)
		}
	}
}

func TestTakenPortIsReported(t *testing.T) {
	l, err := ports.ListenPage("127.0.0.1:0", "--listen")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	if _, err := ports.ListenPage(l.Addr().String(), "--listen"); node.CodeOf(err) != node.Unavailable {
		t.Errorf("a second page: %v", err)
	}
	if _, _, err := ports.ProvinceAddresses(l.Addr().String()); node.CodeOf(err) != node.Unavailable {
		t.Errorf("a province: %v", err)
	}
}

func TestProvinceGetsTwoDifferentPorts(t *testing.T) {
	sync, join, err := ports.ProvinceAddresses("127.0.0.1:0")
	if err != nil || ports.Number(sync) == 0 || ports.Number(join) == 0 || sync == join {
		t.Errorf("got %q and %q, %v", sync, join, err)
	}
	for _, listen := range []string{"127.0.0.1", "localhost:0", "127.0.0.1:65535", "127.0.0.1:-1"} {
		if _, _, err := ports.ProvinceAddresses(listen); node.CodeOf(err) != node.Invalid {
			t.Errorf("ProvinceAddresses(%q) = %v; want a refusal", listen, err)
		}
	}
}

func TestAdvertisedAddressLeadsBackToTheListener(t *testing.T) {
	for port, want := range map[int]string{ports.OfficeJoin: "127.0.0.1", 8793: "127.0.0.1:8793"} {
		listening := &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: port}
		if got := ports.Advertised(listening); !slices.Equal(got, []string{want}) {
			t.Errorf("Advertised(%v) = %v; want %s", listening, got, want)
		}
		if got := ports.WithDefault(want, ports.OfficeJoin); got != listening.String() {
			t.Errorf("WithDefault(%q) = %q; want %v", want, got, listening)
		}
	}
}
