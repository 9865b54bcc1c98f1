// Package ports knows the ports that a node listens on, and chooses free ones for a new node.
//
// The page listens on loopback only, from port 8700 up. A province's server has two fixed ports that its firewall must
// let in. An office's first machine listens on [LocalOnly] until it invites a second one. It then takes a pair of
// ports from 8790 up, the first for syncing and the second for invitations.
package ports

import (
	"cmp"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"syscall"

	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
)

// The usual ports.
const (
	ProvinceSync = 8740           // TCP and UDP: offices sync with their province
	ProvinceJoin = 8741           // TCP: offices join their province
	OfficeSync   = 8790           // TCP: an office's machines sync with each other
	OfficeJoin   = OfficeSync + 1 // TCP: an invited machine joins its office
	firstPage    = 8700
)

// LocalOnly is the sync address of a node that has no peers yet: any free port that only this machine can reach.
const LocalOnly = "127.0.0.1:0"

const (
	pagePorts     = 100 // how many ports are tried for a page
	officePairs   = 20  // how many pairs of ports are tried for an office's machine
	maxAdvertised = 3   // how many addresses are shown to a person
)

// Taken explains that another program uses an address. setting names the flag or key that chooses the address.
func Taken(address, setting string, err error) error {
	_, port, splitErr := net.SplitHostPort(address)
	if splitErr != nil {
		port = address
	}
	return &node.Error{Code: node.Unavailable, Err: err, Message: node.Textf(
		"Cổng %s đang có chương trình khác dùng. Hãy dừng chương trình đó, hoặc chọn cổng khác (%s).",
		"port %s is taken by another program; stop that, or choose another port (%s)", port, setting)}
}

// ListenPage listens for the page, and refuses any address but loopback. setting is as for [Taken].
func ListenPage(address, setting string) (net.Listener, error) {
	if host, _, err := net.SplitHostPort(address); err != nil || !net.ParseIP(host).IsLoopback() {
		return nil, node.Errorf(node.Invalid, "%[2]s phải là địa chỉ loopback như 127.0.0.1:8700, không phải %[1]q.",
			"%[2]s must be a loopback address such as 127.0.0.1:8700, not %[1]q", address, setting)
	}
	l, err := net.Listen("tcp", address)
	if osfile.IsError(err, syscall.EADDRINUSE) {
		return nil, Taken(address, setting, err)
	}
	if err != nil {
		return nil, fmt.Errorf("listen for the page on %s: %w", address, err)
	}
	return l, nil
}

// ListenFreePage listens on the first free port for a page.
func ListenFreePage() (l net.Listener, err error) {
	for port := firstPage; port < firstPage+pagePorts; port++ {
		if l, err = ListenPage(hostPort("127.0.0.1", port), "node.json: http"); err == nil {
			return l, nil
		}
	}
	return nil, err
}

// PageAddress returns wanted or, if that is empty, the first free address for a page.
func PageAddress(wanted string) (string, error) {
	if wanted != "" {
		return wanted, nil
	}
	l, err := ListenFreePage()
	if err != nil {
		return "", err
	}
	return l.Addr().String(), l.Close()
}

// OfficeAddress returns a sync address for an office's machine. Its port is free, and so is the next one. host is the
// machine's address on the office's network; empty means all of its addresses.
func OfficeAddress(host string) (string, error) {
	host = cmp.Or(host, "0.0.0.0")
	for port := OfficeSync; port < OfficeSync+2*officePairs; port += 2 {
		if isFree(host, port) && isFree(host, port+1) {
			return hostPort(host, port), nil
		}
	}
	return "", node.Errorf(node.Unavailable,
		"Các cổng từ %d của máy này đều có chương trình khác dùng, hoặc địa chỉ %s không phải của máy này. "+
			"Hãy dừng bớt chương trình rồi thử lại.",
		"the ports from %d on are all taken by other programs, or %s isn't an address of this machine; "+
			"stop some of them and try again", OfficeSync, host)
}

// ProvinceAddresses returns where a province's server syncs and where offices join it, and checks that both are free.
// listen is the sync address, and joining uses the next port. Empty means [ProvinceSync] on all networks, and port 0
// means any two free ports.
func ProvinceAddresses(listen string) (sync, join string, err error) {
	listen = cmp.Or(listen, hostPort("0.0.0.0", ProvinceSync))
	host, portText, err := net.SplitHostPort(listen)
	port, portErr := strconv.Atoi(portText)
	if err != nil || portErr != nil || net.ParseIP(host) == nil || port < 0 || port > 65534 {
		return "", "", node.Errorf(node.Invalid, "--listen %q: cần địa chỉ IP và cổng, ví dụ 0.0.0.0:%d.",
			"--listen %q: give an IP address and a port, such as 0.0.0.0:%d", listen, ProvinceSync)
	}
	var addresses [2]string
	for i := range addresses {
		wanted := hostPort(host, port+i)
		if port == 0 {
			wanted = hostPort(host, lastingPort(host))
		}
		l, err := net.Listen("tcp", wanted)
		if err != nil {
			return "", "", Taken(wanted, "--listen", err)
		}
		defer l.Close() // Both stay open until the end, so that two free ports differ.
		addresses[i] = hostPort(host, Number(l.Addr().String()))
	}
	return addresses[0], addresses[1], nil
}

// lastingPort returns a free port to keep in a configuration, or zero if it finds none. The system would choose one of
// those that it also gives to outgoing connections, which may take it before the node starts. So its choice only serves
// to pick a lower one.
func lastingPort(host string) int {
	const first, count, tries = 10_000, 10_000, 20
	l, err := net.Listen("tcp", hostPort(host, 0))
	if err != nil {
		return 0
	}
	defer l.Close()
	for i := range tries {
		if port := first + (Number(l.Addr().String())+i)%count; isFree(host, port) {
			return port
		}
	}
	return 0
}

// Advertised returns what a person can type on another machine to reach an invitation's listener, the most likely
// address first. The usual port is left out.
func Advertised(listening net.Addr) (addresses []string) {
	at, err := netip.ParseAddrPort(listening.String())
	if err != nil {
		return nil
	}
	hosts := []netip.Addr{at.Addr().Unmap()}
	if at.Addr().IsUnspecified() {
		hosts = interfaceAddresses()
	}
	for _, host := range hosts[:min(len(hosts), maxAdvertised)] {
		if at.Port() == OfficeJoin {
			addresses = append(addresses, host.String())
		} else {
			addresses = append(addresses, netip.AddrPortFrom(host, at.Port()).String())
		}
	}
	return addresses
}

// interfaceAddresses returns this machine's IPv4 addresses, those of private networks first.
func interfaceAddresses() (all []netip.Addr) {
	found, err := net.InterfaceAddrs()
	if err != nil {
		return nil // A person can still look the address up.
	}
	for _, a := range found {
		if p, err := netip.ParsePrefix(a.String()); err == nil && p.Addr().Is4() && !p.Addr().IsLoopback() {
			all = append(all, p.Addr())
		}
	}
	slices.SortStableFunc(all, func(a, b netip.Addr) int { return rank(a) - rank(b) })
	return all
}

// rank is lower for an address that is more likely to be on the office's network.
func rank(a netip.Addr) int {
	switch {
	case a.IsPrivate():
		return 0
	case a.IsLinkLocalUnicast():
		return 2
	}
	return 1
}

// WithDefault adds a port to an address that a person has typed without one.
func WithDefault(address string, port int) string {
	if _, _, err := net.SplitHostPort(address); err == nil {
		return address
	}
	return hostPort(strings.Trim(address, "[]"), port)
}

func isFree(host string, port int) bool {
	l, err := net.Listen("tcp", hostPort(host, port))
	return err == nil && l.Close() == nil
}

func hostPort(host string, port int) string { return net.JoinHostPort(host, strconv.Itoa(port)) }
