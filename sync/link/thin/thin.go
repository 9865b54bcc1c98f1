// Package thin carries frames over slow, high-latency, lossy connections: 9.6 to 64 kbit/s, round trips of 0.6 to 1.5
// s, and 20% packet loss.
//
// The protocol is Noise IK over UDP. The initiator knows the responder's X25519 key from its certificate, and sends its
// first frames, encrypted, in the first datagram. The reply comes in the second, and both sides have then proved their
// keys. Anyone can record and replay the first flight, so it may carry only messages that are harmless to receive
// twice. It has no forward secrecy either, so a [Host] puts only a session's greeting there, and never a record.
//
// An [Endpoint] is the whole protocol without the socket. It takes and returns datagrams, is given the time, and
// reports its next deadline. It has no goroutines and its randomness is injected, so tests run it in virtual time and
// can replay a failure. A [Line] is one connection of an endpoint. A [Host] wraps an endpoint with a socket, a
// goroutine that reads it, and blocking Conns like those of package link.
//
// THIN.md specifies every byte, and DESIGN.md gives the reasons.
package thin

import (
	"errors"
	"net/netip"
	"time"
)

// MaxFrame is the longest frame in bytes. With its headers it fits a datagram.
const MaxFrame = 1200

// Window is how many bytes should be in flight without the reader's acknowledgement. It is twice the bandwidth-delay
// product at 64 kbit/s and 1.5 s, so that a retransmission doesn't idle the link. On slower links, Line.Room holds the
// excess back.
const Window = 32 << 10

// Limits and times; THIN.md has the table.
const (
	maxDatagram     = 1232 // UDP payload: 1,280 less the headers of IPv6 and UDP
	headerBytes     = 28   // of IPv4 and UDP, which congestion counts too
	maxQueueBytes   = 64 << 10
	maxQueueFrames  = 256
	maxPacketFrames = 64
	maxSent         = 256 // packets whose fate isn't known
	amplification   = 3   // bytes to a path that isn't validated, for each one from it

	ackDelayMax   = 200 * time.Millisecond
	ackEvery      = 2
	ackPatient    = 100 * time.Second      // of a patient packet: less than keepAlive, whose place it takes
	patience      = 2 * time.Minute        // of its sender
	holdCall      = 50 * time.Millisecond  // how long a handshake waits for the first frames
	holdAnswer    = 200 * time.Millisecond // the same for a response
	firstRTO      = 3 * time.Second        // before anything was measured
	minRTO        = 400 * time.Millisecond
	maxRTO        = 15 * time.Second  // cap on the backoff, since a third of all exchanges fail
	linger        = 2 * maxRTO        // least wait after a clean close: two of the peer's probes
	keepAlive     = 110 * time.Second // NATs keep a UDP mapping for 2 min at least (RFC 4787, REQ-5)
	keepAlivePing = 3                 // each third asks for an answer
	idleMax       = 10 * time.Minute
	validateTries = 3
	cookieLife    = 2 * time.Minute
	rekeyPackets  = 1 << 14
	rekeyAfter    = 6 * time.Hour
	replayWindow  = 256
	ackWindow     = 64
	seenInitials  = 4096
	maxPeerLines  = 4 // that one peer has made
	maxPending    = 2 // unconfirmed handshakes from a peer that is already connected
)

// DefaultStall is the default timeout for a connection that makes no progress.
const DefaultStall = 120 * time.Second

// Errors of this package, for errors.Is.
var (
	ErrFrameSize = errors.New("a frame that is empty or too large")
	ErrStalled   = errors.New("the connection has stalled")
	ErrNoAnswer  = errors.New("no answer; is the other machine on, does its address hold, and does it hold this device's certificate?")
	ErrReset     = errors.New("the other side gave the connection up")
	ErrBusy      = errors.New("too many connections")
	ErrNoKey     = errors.New("the device's certificate has no key for the thin link; certify it again")
	ErrNotOurs   = errors.New("no certificate for the peer's key")
)

// Datagram is a UDP payload and its destination.
type Datagram struct {
	To netip.AddrPort
	B  []byte
}
