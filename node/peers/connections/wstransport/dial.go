package wstransport

import (
	"bufio"
	"cmp"
	"context"
	"crypto/tls"
	"encoding/base64"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"time"

	"github.com/gorilla/websocket"
)

// The errors of [Dial], by the step that failed. Each wraps its cause.
var (
	ErrProxyUnreachable = errors.New("the HTTP proxy can't be reached")
	ErrProxyPassword    = errors.New("the HTTP proxy wants a user name and password, or other ones")
	ErrProxyRefused     = errors.New("the HTTP proxy doesn't connect to the server")
	ErrName             = errors.New("the server's name can't be resolved")
	ErrUnreachable      = errors.New("the server's port can't be reached")
	ErrTLS              = errors.New("what answers there doesn't speak HTTPS")
	ErrServerDown       = errors.New("the reverse proxy answers, but the server behind it doesn't")
	ErrNoWebSocket      = errors.New("the web server there doesn't pass WebSocket on to a Vùng Xa server")
)

// dialTimeout bounds all steps together. It allows for a satellite's round trips.
const dialTimeout = time.Minute

// Handshake is what a web server has shown of itself. None of it is authenticated.
type Handshake struct {
	TLS  tls.ConnectionState
	Date time.Time // by its clock; zero if it gave none
}

// Dial opens the WebSocket at a path of an address such as "https://host". proxy may be nil. With a proxy, the host's
// name is resolved there, since such an office often has no DNS of its own.
func Dial(ctx context.Context, address, path string, proxy *url.URL) (net.Conn, Handshake, error) {
	target, err := url.Parse(address)
	if err != nil {
		return nil, Handshake{}, err
	}
	ctx, cancel := context.WithTimeout(ctx, dialTimeout)
	defer cancel()
	var socket net.Conn
	if proxy == nil {
		socket, err = DialTCP(ctx, hostPort(target, "443"))
	} else {
		socket, err = dialThrough(ctx, proxy, hostPort(target, "443"))
	}
	if err != nil {
		return nil, Handshake{}, err
	}
	defer context.AfterFunc(ctx, func() { socket.Close() })()
	ws, seen, err := upgrade(socket, target, path)
	if err != nil {
		socket.Close()
		return nil, seen, errors.Join(err, ctx.Err())
	}
	return newConn(ws, socket, socket.RemoteAddr()), seen, nil
}

// DialTCP connects without a proxy. Its error wraps [ErrName] or [ErrUnreachable].
func DialTCP(ctx context.Context, address string) (net.Conn, error) {
	socket, err := new(net.Dialer).DialContext(ctx, "tcp", address)
	switch {
	case errors.As(err, new(*net.DNSError)):
		return nil, fmt.Errorf("%w: %w", ErrName, err)
	case err != nil:
		return nil, fmt.Errorf("%w: %w", ErrUnreachable, err)
	}
	return socket, nil
}

func hostPort(u *url.URL, defaultPort string) string {
	return net.JoinHostPort(u.Hostname(), cmp.Or(u.Port(), defaultPort))
}

func dialThrough(ctx context.Context, proxy *url.URL, target string) (net.Conn, error) {
	if proxy.Scheme != "http" {
		return nil, fmt.Errorf("%w: only http:// proxies are supported, not %s://", ErrProxyUnreachable, proxy.Scheme)
	}
	socket, err := new(net.Dialer).DialContext(ctx, "tcp", hostPort(proxy, "80"))
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrProxyUnreachable, err)
	}
	defer context.AfterFunc(ctx, func() { socket.Close() })()
	if err := requestTunnel(socket, proxy.User, target); err != nil {
		socket.Close()
		return nil, errors.Join(err, ctx.Err())
	}
	return socket, nil
}

func requestTunnel(socket net.Conn, user *url.Userinfo, target string) error {
	request := &http.Request{Method: http.MethodConnect, URL: &url.URL{Opaque: target}, Host: target}
	if user != nil {
		password, _ := user.Password()
		credentials := base64.StdEncoding.EncodeToString([]byte(user.Username() + ":" + password))
		request.Header = http.Header{"Proxy-Authorization": {"Basic " + credentials}}
	}
	if err := request.Write(socket); err != nil {
		return fmt.Errorf("%w: %w", ErrProxyUnreachable, err)
	}
	// The buffer takes nothing from the tunnel, because a TLS server waits for its client to speak.
	response, err := http.ReadResponse(bufio.NewReader(socket), request) //nolint:bodyclose // The body is the tunnel.
	if err != nil {
		return fmt.Errorf("%w: %w", ErrProxyRefused, err)
	}
	switch response.StatusCode {
	case http.StatusOK:
		return nil
	case http.StatusProxyAuthRequired, http.StatusUnauthorized: // tinyproxy answers a wrong password with the latter.
		return ErrProxyPassword
	}
	return fmt.Errorf("%w: status %d", ErrProxyRefused, response.StatusCode)
}

func upgrade(socket net.Conn, target *url.URL, path string) (_ *websocket.Conn, seen Handshake, _ error) {
	// The package comment explains why any certificate will do.
	secure := tls.Client(socket, &tls.Config{ServerName: target.Hostname(), InsecureSkipVerify: true})
	if err := secure.Handshake(); err != nil {
		return nil, seen, fmt.Errorf("%w: %w", ErrTLS, err)
	}
	seen.TLS = secure.ConnectionState()
	dialer := websocket.Dialer{
		NetDialTLSContext: func(context.Context, string, string) (net.Conn, error) { return secure, nil },
	}
	ws, response, err := dialer.Dial("wss://"+target.Host+path, nil) //nolint:bodyclose // It is in memory.
	if response == nil {
		return nil, seen, fmt.Errorf("%w: %w", ErrNoWebSocket, err)
	}
	seen.Date, _ = http.ParseTime(response.Header.Get("Date")) // The header is optional.
	switch {
	case err == nil:
		return ws, seen, nil
	case response.StatusCode >= http.StatusBadGateway:
		return nil, seen, fmt.Errorf("%w: status %d", ErrServerDown, response.StatusCode)
	}
	return nil, seen, fmt.Errorf("%w: status %d", ErrNoWebSocket, response.StatusCode)
}
