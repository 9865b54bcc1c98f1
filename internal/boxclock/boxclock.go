// Package boxclock lets the node on the box's image set the system's clock, although it has no privileges.
//
// The box's first process listens on a Unix socket that only the node's user can open. A request is the time in
// nanoseconds since 1970, as eight big-endian bytes. The answer is "ok" or an error's text, and ends the connection.
package boxclock

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"time"
)

// SocketVariable is the environment variable with the socket's path. Only the box's image sets it.
const SocketVariable = "VUNGXA_CLOCK"

const (
	done    = "ok"
	timeout = 10 * time.Second
)

// Set asks the process that listens on socket to set the system's clock.
func Set(socket string, t time.Time) error {
	conn, err := net.DialTimeout("unix", socket, timeout)
	if err != nil {
		return err
	}
	defer limit(conn)()
	if err := binary.Write(conn, binary.BigEndian, t.UnixNano()); err != nil {
		return err
	}
	answer, err := io.ReadAll(conn)
	if err == nil && string(answer) != done {
		return fmt.Errorf("the box's system answered %q", answer)
	}
	return err
}

// Serve answers requests with set, one at a time, until l is closed.
func Serve(l net.Listener, set func(time.Time) error) error {
	for {
		conn, err := l.Accept()
		if errors.Is(err, net.ErrClosed) {
			return nil
		} else if err != nil {
			return err
		}
		answer(conn, set)
	}
}

func answer(conn net.Conn, set func(time.Time) error) {
	defer limit(conn)()
	var nanoseconds int64
	err := binary.Read(conn, binary.BigEndian, &nanoseconds)
	if err == nil {
		err = set(time.Unix(0, nanoseconds))
	}
	text := done
	if err != nil {
		text = err.Error()
	}
	_, _ = io.WriteString(conn, text) // A node that gets no answer asks again.
}

// limit closes conn after the timeout, or when the returned function is called.
func limit(conn net.Conn) func() {
	timer := time.AfterFunc(timeout, func() { conn.Close() })
	return func() {
		timer.Stop()
		conn.Close()
	}
}
