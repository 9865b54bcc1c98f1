package citizens

import (
	"context"
	"net/http"
	"net/netip"
	"slices"
	"strings"
)

type clientKey struct{}

// ClientOf returns the network that a request came from, for rate limits. A caller can't choose it. Many people may
// share one, because a mobile carrier gives a whole district the same address.
func ClientOf(r *http.Request) netip.Prefix {
	client, _ := r.Context().Value(clientKey{}).(netip.Prefix)
	return client
}

// withClient notes who is calling. Each proxy appends its own caller to X-Forwarded-For, so the header is read from
// its end, and only for as long as the address that wrote the entry is a trusted proxy's.
func withClient(r *http.Request, proxies []netip.Prefix) *http.Request {
	caller := addressOf(r.RemoteAddr)
	chain := strings.Split(strings.Join(r.Header.Values("X-Forwarded-For"), ","), ",")
	for i := len(chain) - 1; i >= 0 && isProxy(caller, proxies); i-- {
		next := addressOf(strings.TrimSpace(chain[i]))
		if !next.IsValid() {
			break
		}
		caller = next
	}
	return r.WithContext(context.WithValue(r.Context(), clientKey{}, networkOf(caller)))
}

func isProxy(address netip.Addr, proxies []netip.Prefix) bool {
	return address.IsLoopback() ||
		slices.ContainsFunc(proxies, func(proxy netip.Prefix) bool { return proxy.Contains(address) })
}

// addressOf parses an address with or without a port. It returns the zero address for anything else.
func addressOf(text string) netip.Addr {
	address, err := netip.ParseAddr(text)
	if err != nil {
		withPort, _ := netip.ParseAddrPort(text)
		address = withPort.Addr()
	}
	return address.Unmap().WithZone("")
}

// networkOf counts an IPv6 caller by its /48, because one subscriber may have all of those addresses.
func networkOf(address netip.Addr) netip.Prefix {
	return netip.PrefixFrom(address, min(address.BitLen(), 48)).Masked()
}
