package ports

import (
	"net"
	"net/url"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/node"
)

// A server's public address has one of two forms. "host:port" is its port for syncing, and the next port is for
// joining. "https://host", with a port unless that is 443, is a reverse proxy that passes both on by WebSocket.

// HTTPS begins the address of a reverse proxy.
const HTTPS = "https://"

const maxHostLength = 253

// IsWeb reports whether a public address is that of a reverse proxy.
func IsWeb(address string) bool { return strings.HasPrefix(address, HTTPS) }

// ParsePublic returns the public address that a person has typed. A bare host gets syncPort.
func ParsePublic(typed string, syncPort int) (string, error) {
	rest, web := strings.CutPrefix(strings.ToLower(strings.TrimSpace(typed)), HTTPS)
	defaultPort := syncPort
	if web {
		rest, defaultPort = strings.TrimSuffix(rest, "/"), 443
	}
	host, portText, err := net.SplitHostPort(WithDefault(rest, defaultPort))
	port, portErr := strconv.ParseUint(portText, 10, 16)
	goodHost := strings.Trim(host, ".-") != "" && len(host) <= maxHostLength && IsHost(host)
	if err != nil || portErr != nil || port == 0 || !goodHost || net.ParseIP(host).IsUnspecified() {
		return "", node.Errorf(node.Invalid,
			"%q không phải là địa chỉ của máy chủ. Hãy viết như vungxa.tinh.gov.vn, vungxa.tinh.gov.vn:8740 "+
				"hoặc https://vungxa.tinh.gov.vn.",
			"%q isn't a server's address; write it like vungxa.example.vn, vungxa.example.vn:8740 "+
				"or https://vungxa.example.vn", typed)
	}
	if web {
		return HTTPS + strings.TrimSuffix(hostPort(host, int(port)), ":443"), nil
	}
	return hostPort(host, int(port)), nil
}

// HostOf returns the name or IP address in a public address.
func HostOf(address string) string {
	return (&url.URL{Host: strings.TrimPrefix(address, HTTPS)}).Hostname()
}

// Number returns the port of a public address or of one that is listened on, or zero if it has none.
func Number(address string) int {
	rest, web := strings.CutPrefix(address, HTTPS)
	port, err := strconv.Atoi((&url.URL{Host: rest}).Port())
	if err != nil && web {
		return 443
	}
	return port
}
