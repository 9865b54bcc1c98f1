// Package wstransport carries syncing and joining over WebSocket, so that port 443 is enough.
//
//	office ── HTTP proxy (CONNECT) ── TLS ──▶ reverse proxy ── HTTP ──▶ the server's port for joining
//	       ╰──────────────────────── Noise, end to end ───────────────────────╯
//
// [Dial] is the office's end and [Listen] the server's. Each use has its own path below /vungxa/, so the page can have
// the rest of the same host name.
//
// TLS is only the wrapping that proxies expect, and the certificate is not checked. Everything inside is authenticated
// and encrypted by Noise, with the machines' certified keys or the invitation's code. A proxy that inspects TLS, a
// private certificate authority or an expired certificate therefore neither stops an office nor exposes its records.
//
// The connection type is that of libp2p's WebSocket transport. Its dialer and listener aren't used, because they have
// no path, take a proxy only from the environment, resolve names before the proxy can, and ignore X-Forwarded-For.
package wstransport

import (
	"net"

	"github.com/gorilla/websocket"
	libp2pws "github.com/libp2p/go-libp2p/p2p/transport/websocket"
)

// The paths of the two WebSockets.
const (
	PathSync = "/vungxa/sync"
	PathJoin = "/vungxa/join"
)

// conn is a WebSocket as a byte stream.
type conn struct {
	*libp2pws.Conn
	socket net.Conn // beneath TLS
	remote net.Addr
}

func newConn(ws *websocket.Conn, socket net.Conn, remote net.Addr) net.Conn {
	return conn{&libp2pws.Conn{Conn: ws, DefaultMessageType: websocket.BinaryMessage}, socket, remote}
}

func (c conn) LocalAddr() net.Addr  { return c.socket.LocalAddr() }
func (c conn) RemoteAddr() net.Addr { return c.remote }

// Close skips the closing messages of WebSocket and TLS, which could block. The protocols inside mark their own ends.
func (c conn) Close() error { return c.socket.Close() }
