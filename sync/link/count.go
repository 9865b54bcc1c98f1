package link

import "net"

// What the network adds to a connection's own bytes. Not every system reports that, so it is estimated.
const (
	handshakeBytes = 1800
	segmentBytes   = 1448                // of data in a full packet
	packetOverhead = 2 * 52              // the headers of IP and TCP, and the same again for the acknowledgement
	frameOverhead  = 18 + packetOverhead // Noise's length and tag, and the frame's last packet, which isn't full
)

// countedConn reports the traffic between yamux and Noise.
type countedConn struct {
	net.Conn
	count func(bytes int)
}

func (c countedConn) Write(b []byte) (int, error) {
	n, err := c.Conn.Write(b)
	c.add(n, frameOverhead)
	return n, err
}

func (c countedConn) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	c.add(n, frameOverhead/2) // yamux reads a frame's header and its body separately.
	return n, err
}

func (c countedConn) add(n, overhead int) {
	if n > 0 {
		c.count(n + n*packetOverhead/segmentBytes + overhead)
	}
}
