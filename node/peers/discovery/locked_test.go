package discovery

import (
	"crypto/rand"
	"net"
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

func TestOnlyALockedMainMachineShowsItsSign(t *testing.T) {
	authority := testkit.NewAuthority(t)
	main := authority.Certify("main", identity.RoleBox, testkit.CommuneScope)
	pc := authority.Certify("pc", identity.RoleLaptop, testkit.CommuneScope)
	other := testkit.Must(net.Listen("tcp", "127.0.0.1:0"))
	address := other.Addr().String()
	main.Config.Sync, pc.Config.Sync = address, address
	if _, err := ShowLocked(main, rand.Reader, testkit.Log); err == nil {
		t.Error("a port that is taken isn't reported")
	}
	go func() {
		if conn, err := other.Accept(); err == nil {
			_, _ = conn.Write([]byte("220 another program answers at this address\r\n"))
			_ = conn.Close()
		}
	}()
	testkit.Equal(t, "another program", IsLocked(t.Context(), address, main.Claims.PeerKey), false)
	testkit.Check(t, other.Close())

	stop := testkit.Must(ShowLocked(pc, rand.Reader, testkit.Log))
	testkit.Equal(t, "a locked PC", IsLocked(t.Context(), address, pc.Claims.PeerKey), false)
	testkit.Check(t, stop())

	stop = testkit.Must(ShowLocked(main, rand.Reader, testkit.Log))
	testkit.Equal(t, "the main machine", IsLocked(t.Context(), address, main.Claims.PeerKey), true)
	testkit.Equal(t, "the sign of another machine", IsLocked(t.Context(), address, pc.Claims.PeerKey), false)
	testkit.Check(t, stop())
	testkit.Equal(t, "after it has stopped", IsLocked(t.Context(), address, main.Claims.PeerKey), false)
}
