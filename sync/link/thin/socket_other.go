//go:build !linux

package thin

import "net"

// allowFragments does nothing: other systems allow fragmentation by default.
func allowFragments(*net.UDPConn) {}
