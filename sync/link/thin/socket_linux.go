package thin

import (
	"net"

	"golang.org/x/sys/unix"
)

// allowFragments lets routers fragment datagrams. By default Linux forbids that and relies on path MTU discovery, which
// many networks break, so that full datagrams would always vanish while short ones pass. Errors are ignored.
func allowFragments(c *net.UDPConn) {
	raw, err := c.SyscallConn()
	if err != nil {
		return
	}
	_ = raw.Control(func(fd uintptr) {
		_ = unix.SetsockoptInt(int(fd), unix.IPPROTO_IP, unix.IP_MTU_DISCOVER, unix.IP_PMTUDISC_DONT)
	})
}
