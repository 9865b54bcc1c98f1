package provincejoin

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/url"
	"strings"

	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/peers/connections"
	"github.com/vungxa/vungxa/node/peers/connections/transport"
	"github.com/vungxa/vungxa/node/peers/connections/wstransport"
	"github.com/vungxa/vungxa/sync/join"
)

// exchangeFunc sends one request to one address, and returns the answer.
type exchangeFunc func(ctx context.Context, address string, code join.Code, request []byte) ([]byte, error)

// addressesOn returns where to call with a letter that [ParseLetter] accepts, the likeliest address first.
//
// "https://" isn't conclusive either way: people leave it out, and chat programs add it. So a letter without a port
// leads both to the usual port for joining and to 443. That also keeps a letter valid when the province closes a port.
func addressesOn(letter string) []string {
	direct, _, _ := ParseLetter(letter)
	scheme, host := splitLetter(letter)
	web, err := ports.ParsePublic(ports.HTTPS+host, 0)
	switch {
	case err != nil:
		return []string{direct}
	case strings.EqualFold(scheme, "https"):
		return []string{web, direct}
	case host != direct: // It has no port.
		return []string{direct, web}
	}
	return []string{direct}
}

// splitLetter returns a letter's scheme, if it has one, and its host with any port.
func splitLetter(letter string) (scheme, host string) {
	scheme, rest, found := strings.Cut(strings.TrimSpace(letter), "://")
	if !found {
		scheme, rest = "", scheme
	}
	return scheme, strings.Trim(strings.TrimSpace(rest[:max(strings.LastIndex(rest, "/"), 0)]), "/")
}

// Exchange sends one request to the server that a letter names, and returns the answer. It uses the proxy that the
// environment names, if any.
func Exchange(ctx context.Context, letter string, request []byte) (answer []byte, err error) {
	answer, _, err = tryAddresses(ctx, letter, request, exchangeWith(connections.Settings{}))
	return answer, err
}

// tryAddresses tries a letter's addresses in turn until a province answers, and returns the address at which it did.
func tryAddresses(
	ctx context.Context, letter string, request []byte, exchange exchangeFunc,
) (answer []byte, address string, err error) {
	_, code, err := ParseLetter(letter)
	if err != nil {
		return nil, "", err
	}
	var errs []error
	for i, address := range addressesOn(letter) {
		answer, err := exchange(ctx, address, code, request)
		stranger := errors.Is(err, join.ErrNotJoined)
		if err == nil || ctx.Err() != nil || !stranger && channelRefusal(err) != nil {
			return answer, address, err
		}
		if i == 0 || !stranger { // That something else answers at a guessed address says nothing about the letter.
			errs = append(errs, err)
		}
	}
	return nil, "", errors.Join(errs...)
}

func exchangeWith(settings connections.Settings) exchangeFunc {
	return func(ctx context.Context, address string, code join.Code, request []byte) (answer []byte, err error) {
		conn, err := dial(ctx, settings, address, code)
		if err != nil {
			return nil, err
		}
		defer func() { err = errors.Join(err, conn.Close()) }()
		if err := conn.Send(request); err != nil {
			return nil, err
		}
		err = conn.Receive(&answer)
		return answer, err
	}
}

// dial calls a web address through the proxy, if there is one, and then without it.
func dial(ctx context.Context, settings connections.Settings, address string, code join.Code) (*join.Conn, error) {
	if !ports.IsWeb(address) {
		return join.Dial(ctx, address, code)
	}
	proxy := settings.ProxyFor(address)
	conn, err := dialWeb(ctx, address, proxy)
	if err != nil && proxy != nil {
		proxyErr := err
		if conn, err = dialWeb(ctx, address, nil); err != nil {
			err = proxyErr // Where a proxy is needed, the direct way fails as a matter of course.
		}
	}
	if err != nil {
		return nil, fmt.Errorf("call %s: %w: %w", address, join.ErrUnreachable, err)
	}
	return join.Call(ctx, conn, code)
}

func dialWeb(ctx context.Context, address string, proxy *url.URL) (net.Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, transport.WayTimeout)
	defer cancel()
	conn, _, err := wstransport.Dial(ctx, address, wstransport.PathJoin, proxy)
	return conn, err
}
