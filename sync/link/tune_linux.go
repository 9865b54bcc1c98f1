package link

import (
	"fmt"
	"net"
	"syscall"

	"golang.org/x/sys/unix"
)

// unsentBytes limits the kernel's unsent data, behind which urgent frames must wait. At 64 kbit/s this is two seconds,
// in addition to what yamux buffers (up to a stream's window).
const unsentBytes = 16 << 10

// congestion is a rate-based congestion control, which doesn't take every loss for a full queue. At 5% loss the default
// one uses only part of the link.
const congestion = "bbr"

// tuneSocket sets Linux's socket options. A kernel without BBR keeps its default.
func tuneSocket(c net.Conn) error {
	s, ok := c.(syscall.Conn)
	if !ok {
		return nil
	}
	raw, err := s.SyscallConn()
	if err != nil {
		return fmt.Errorf("tune a connection: %w", err)
	}
	var unsent error
	err = raw.Control(func(fd uintptr) {
		unsent = unix.SetsockoptInt(int(fd), unix.IPPROTO_TCP, unix.TCP_NOTSENT_LOWAT, unsentBytes)
		_ = unix.SetsockoptString(int(fd), unix.IPPROTO_TCP, unix.TCP_CONGESTION, congestion)
	})
	if err == nil {
		err = unsent
	}
	if err != nil {
		return fmt.Errorf("tune a connection: %w", err)
	}
	return nil
}
