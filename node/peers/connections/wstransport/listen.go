package wstransport

import (
	"bufio"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"strings"
	"sync"
	"time"

	"github.com/gorilla/websocket"
)

const (
	requestTimeout = 10 * time.Second // for a caller's first byte, and again for its HTTP request
	maxHeaderBytes = 16 << 10
	acceptPause    = 100 * time.Millisecond // after the system had no room for another connection

	// joinGreeting is the first byte of the protocol for joining. No HTTP request for a WebSocket begins with it.
	joinGreeting = 'V'
)

// Listen makes the port for joining also answer WebSocket. The listener that it returns has the callers who want to
// join, whether they came directly or by WebSocket. Those who want to sync are handed to sync, which closes them.
func Listen(port net.Listener, sync func(net.Conn) error, log *slog.Logger) net.Listener {
	l := &listener{port: port, log: log, joining: newQueue(port.Addr()), web: newQueue(port.Addr())}
	routes := http.NewServeMux()
	routes.Handle("GET "+PathSync, l.upgradeTo(sync))
	routes.Handle("GET "+PathJoin, l.upgradeTo(l.joining.put))
	l.server = &http.Server{
		Handler: routes, ReadTimeout: requestTimeout, WriteTimeout: requestTimeout, MaxHeaderBytes: maxHeaderBytes,
		ErrorLog: slog.NewLogLogger(log.Handler(), slog.LevelDebug),
	}
	l.work.Go(l.acceptAll)
	l.work.Go(func() { _ = l.server.Serve(l.web) }) // It fails only when it is closed.
	return l
}

type listener struct {
	port         net.Listener
	log          *slog.Logger
	joining, web *queue
	server       *http.Server

	undecided sync.Map       // the connections that haven't sent a byte yet, as keys
	work      sync.WaitGroup // the two accepting goroutines
	sorting   sync.WaitGroup // one goroutine for each undecided connection
}

func (l *listener) Accept() (net.Conn, error) { return l.joining.Accept() }
func (l *listener) Addr() net.Addr            { return l.port.Addr() }

// Close leaves the connections open that have been handed on.
func (l *listener) Close() error {
	err := errors.Join(l.port.Close(), l.joining.Close(), l.web.Close(), l.server.Close())
	l.work.Wait()
	for socket := range l.undecided.Range {
		socket.(net.Conn).Close()
	}
	l.sorting.Wait()
	return err
}

func (l *listener) acceptAll() {
	for {
		socket, err := l.port.Accept()
		if errors.Is(err, net.ErrClosed) {
			return
		}
		if err != nil {
			<-time.After(acceptPause)
			continue
		}
		l.undecided.Store(socket, nil)
		l.sorting.Go(func() { l.sort(socket) })
	}
}

// sort hands a connection on by its first byte.
func (l *listener) sort(socket net.Conn) {
	peeked := peekedConn{socket, bufio.NewReaderSize(socket, 16)}
	timeout := time.AfterFunc(requestTimeout, func() { socket.Close() })
	first, err := peeked.reader.Peek(1)
	timeout.Stop()
	l.undecided.Delete(socket)
	switch {
	case err != nil:
		socket.Close()
	case first[0] == joinGreeting:
		_ = l.joining.put(peeked) // It fails only while the port closes.
	default:
		_ = l.web.put(peeked)
	}
}

func (l *listener) upgradeTo(serve func(net.Conn) error) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		ws, err := new(websocket.Upgrader).Upgrade(w, r, nil) // It answers a bad request itself.
		if err == nil {
			socket := ws.NetConn()
			err = serve(newConn(ws, socket, callerOf(socket.RemoteAddr(), r.Header)))
		}
		if err != nil {
			l.log.Debug("a WebSocket was refused", "error", err)
		}
	}
}

// callerOf returns the address that the limits for each caller should count. Behind a reverse proxy that is the last
// one in X-Forwarded-For, or else one noisy caller would use up the share of all offices. The header is believed only
// from this machine or a private network, and it grants nothing but that share.
func callerOf(remote net.Addr, header http.Header) net.Addr {
	from, ok := remote.(*net.TCPAddr)
	if !ok || !from.IP.IsLoopback() && !from.IP.IsPrivate() {
		return remote
	}
	chain := strings.Join(header.Values("X-Forwarded-For"), ",")
	caller, err := netip.ParseAddr(strings.TrimSpace(chain[strings.LastIndex(chain, ",")+1:]))
	if err != nil || !caller.IsGlobalUnicast() {
		return remote
	}
	return &net.TCPAddr{IP: caller.AsSlice(), Port: from.Port}
}

// peekedConn is a connection whose first bytes are in a buffer.
type peekedConn struct {
	net.Conn
	reader *bufio.Reader
}

func (c peekedConn) Read(b []byte) (int, error) { return c.reader.Read(b) }

// NetConn returns the socket, as the method of a TLS connection does.
func (c peekedConn) NetConn() net.Conn { return c.Conn }

// queue is a listener whose connections are put into it.
type queue struct {
	address net.Addr
	conns   chan net.Conn
	closed  chan struct{}
	closing sync.Once
}

func newQueue(address net.Addr) *queue {
	return &queue{address: address, conns: make(chan net.Conn), closed: make(chan struct{})}
}

// put waits until the connection is accepted. If the queue closes first, it closes the connection.
func (q *queue) put(conn net.Conn) error {
	select {
	case q.conns <- conn:
		return nil
	case <-q.closed:
		return errors.Join(net.ErrClosed, conn.Close())
	}
}

func (q *queue) Accept() (net.Conn, error) {
	select {
	case conn := <-q.conns:
		return conn, nil
	case <-q.closed:
		return nil, net.ErrClosed
	}
}

func (q *queue) Addr() net.Addr { return q.address }

func (q *queue) Close() error {
	q.closing.Do(func() { close(q.closed) })
	return nil
}
