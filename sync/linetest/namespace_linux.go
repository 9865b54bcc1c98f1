package linetest

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"os/exec"
	"runtime"

	"golang.org/x/sys/unix"
)

// End is one end of an emulated link: a network namespace.
type End struct {
	Address string // of its device, an IPv4 address

	space  *os.File
	device *os.File // TUN: what is read is what programs there have sent
}

// Where the two ends are, and what their device is called.
const (
	addressA, addressB = "10.77.0.1", "10.77.0.2"
	deviceName         = "line0"
)

// newEnd creates a network namespace with a TUN device, which has the given address and other as its peer.
func newEnd(address, other string) (*End, error) {
	e := &End{Address: address}
	if err := e.unshare(); err != nil {
		return nil, err
	}
	err := e.Do(func() (err error) {
		if e.device, err = openTUN(deviceName); err != nil {
			return fmt.Errorf("%w: /dev/net/tun: %w", ErrMissing, err)
		}
		return configure([]string{address, "peer", other})
	})
	if err != nil {
		return nil, errors.Join(err, e.close())
	}
	return e, nil
}

// LAN is two network namespaces on one Ethernet, without any emulated delay or loss.
type LAN struct{ A, B *End }

// NewLAN creates two ends joined by a veth pair. Like New, it fails with ErrMissing if the machine can't do that.
func NewLAN() (l *LAN, err error) {
	if err := commands(); err != nil {
		return nil, err
	}
	l = &LAN{A: &End{Address: addressA}, B: &End{Address: addressB}}
	for _, e := range []*End{l.A, l.B} {
		if err := e.unshare(); err != nil {
			return nil, errors.Join(err, l.Close())
		}
	}
	err = l.A.Do(func() error {
		return ip("link", "add", deviceName, "type", "veth", "peer", "name", deviceName, "netns", l.B.path())
	})
	for _, e := range []*End{l.A, l.B} {
		if err == nil {
			err = e.Do(func() error { return configure([]string{e.Address + "/24"}) })
		}
	}
	if err != nil {
		return nil, errors.Join(err, l.Close())
	}
	return l, nil
}

// Close removes the ends. Programs that still run there lose their network.
func (l *LAN) Close() error { return errors.Join(l.A.close(), l.B.close()) }

// unshare creates the namespace, which the open file keeps alive.
func (e *End) unshare() error {
	err := elsewhere(func() error { return unix.Unshare(unix.CLONE_NEWNET) }, func() (err error) {
		e.space, err = os.Open(threadSpace())
		return err
	})
	if err != nil {
		return fmt.Errorf("%w: a network namespace (is this root?): %w", ErrMissing, err)
	}
	return nil
}

// elsewhere runs do on a thread that has entered another namespace, and then moves the thread back. Only a thread that
// can't return is left to exit, because child processes may be tied to it.
func elsewhere(enter, do func() error) error {
	done := make(chan error)
	go func() {
		runtime.LockOSThread()
		here, err := os.Open(threadSpace())
		if err != nil {
			done <- err
			return
		}
		if err = enter(); err == nil {
			err = do()
		}
		back := unix.Setns(int(here.Fd()), unix.CLONE_NEWNET)
		if back == nil {
			runtime.UnlockOSThread()
		}
		done <- errors.Join(err, back, here.Close())
	}()
	return <-done
}

// path names the namespace to other programs.
func (e *End) path() string { return fmt.Sprintf("/proc/%d/fd/%d", os.Getpid(), e.space.Fd()) }

// threadSpace names the namespace of the calling thread.
func threadSpace() string { return fmt.Sprintf("/proc/self/task/%d/ns/net", unix.Gettid()) }

// Do runs f in the namespace, where the sockets and processes that it creates stay. f must create them on its own
// goroutine.
func (e *End) Do(f func() error) error {
	return elsewhere(func() error { return unix.Setns(int(e.space.Fd()), unix.CLONE_NEWNET) }, f)
}

// Wrap returns the command prefix that runs a program at this end.
func (e *End) Wrap() []string {
	return []string{"nsenter", "--net=" + e.path(), "--"}
}

// Dial connects from within the namespace, as to the loopback there. The host is an
// IP address.
func (e *End) Dial(ctx context.Context, network, address string) (c net.Conn, err error) {
	err = e.Do(func() (err error) {
		c, err = (&net.Dialer{}).DialContext(ctx, network, address)
		return err
	})
	return c, err
}

// configure brings up the devices of the calling thread's namespace. It disables IPv6, whose neighbour discovery would
// be counted, and TCP's metrics cache, so that one measurement doesn't help the next. address is the arguments for "ip
// address add".
func configure(address []string) error {
	for name, value := range map[string]string{
		"ipv6/conf/all/disable_ipv6": "1", "ipv6/conf/default/disable_ipv6": "1", "ipv4/tcp_no_metrics_save": "1",
	} {
		err := os.WriteFile("/proc/sys/net/"+name, []byte(value), 0)
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("linetest: %w", err)
		}
	}
	for _, args := range [][]string{
		{"link", "set", "lo", "up"},
		append([]string{"address", "add", "dev", deviceName}, address...),
		{"link", "set", deviceName, "multicast", "on", "up"},
		{"route", "add", "224.0.0.0/4", "dev", deviceName},
	} {
		if err := ip(args...); err != nil {
			return err
		}
	}
	return nil
}

// ip runs the command in the calling thread's namespace.
func ip(args ...string) error {
	if out, err := exec.Command("ip", args...).CombinedOutput(); err != nil {
		return fmt.Errorf("linetest: ip %v: %w: %s", args, err, out)
	}
	return nil
}

// commands checks that the required commands are installed.
func commands() error {
	for _, name := range []string{"ip", "nsenter"} {
		if _, err := exec.LookPath(name); err != nil {
			return fmt.Errorf("%w: the command %s: %w", ErrMissing, name, err)
		}
	}
	return nil
}

// openTUN makes a device in the calling thread's namespace.
func openTUN(name string) (*os.File, error) {
	fd, err := unix.Open("/dev/net/tun", unix.O_RDWR|unix.O_NONBLOCK|unix.O_CLOEXEC, 0)
	if err != nil {
		return nil, err
	}
	request, err := unix.NewIfreq(name)
	if err == nil {
		request.SetUint16(unix.IFF_TUN | unix.IFF_NO_PI)
		err = unix.IoctlIfreq(fd, unix.TUNSETIFF, request)
	}
	if err != nil {
		return nil, errors.Join(err, unix.Close(fd))
	}
	return os.NewFile(uintptr(fd), name), nil
}

func (e *End) close() error {
	var errs []error
	for _, f := range []*os.File{e.device, e.space} {
		if f != nil {
			errs = append(errs, f.Close())
		}
	}
	return errors.Join(errs...)
}
