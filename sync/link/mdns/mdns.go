// Package mdns lets an office's devices discover each other on its local network, without Internet access or
// configuration. It uses DNS-SD over multicast DNS (RFC 6762, 6763), with the service _vungxa._tcp in the domain local.
//
// An announcement contains a name, a port and the sender's address. The name is regenerated at each start, from eight
// random bytes and eight bytes of the SHA-256 of those and the device's peer key. Anyone who has the device's
// certificate can recognise it. Others learn that a node is present, but not whose it is or whether it was there
// yesterday. The caller may add a note of its own.
//
// Announcements are never trusted. They only suggest an address for a peer whose key is known, and the connection then
// verifies that key or fails. They are accepted only from the local network, are rate-limited, and aren't stored.
//
// The package doesn't use a general mDNS library, because the available ones announce the machine's name, cache any
// announcement for as long as its sender asks, and don't notice when a laptop changes networks.
package mdns

import (
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"log/slog"
	"net"
	"strconv"
	"time"
)

// Config says what a device announces, and what to do with the peers it finds.
type Config struct {
	Key   ed25519.PublicKey                     // this device's peer key
	Port  uint16                                // the port on which it listens
	Known func() []ed25519.PublicKey            // peer keys of the devices whose certificates are here
	Found func(key ed25519.PublicKey, a string) // a device was heard at host:port; called from one goroutine
	Rand  io.Reader
	Log   *slog.Logger

	// Note, unless nil, returns up to 1,200 bytes to send with each announcement. They go into its TXT record.
	Note func() []byte
	// Noted, unless nil, gets the note of another device, before that device is looked for among the Known.
	Noted func(note []byte)
}

// The query interval starts short and doubles, up to a limit that still finds a newly arrived laptop promptly.
const (
	askFirst  = time.Second
	askAtMost = 30 * time.Second
)

// perSecond is how many packets are processed in a second.
const perSecond = 32

const (
	nonceBytes = 8
	nameBytes  = 2 * nonceBytes
)

// Run announces this device and queries for others until ctx ends, and then returns nil. It waits if there is no
// network.
func Run(ctx context.Context, c Config) error {
	name, err := newName(c.Key, c.Rand)
	if err != nil {
		return fmt.Errorf("mdns: %w", err)
	}
	s := &service{Config: c, name: name, heard: make(chan heard, perSecond)}
	defer s.close()
	s.run(ctx)
	return nil
}

func newName(key ed25519.PublicKey, rand io.Reader) (string, error) {
	nonce := make([]byte, nonceBytes)
	if _, err := io.ReadFull(rand, nonce); err != nil {
		return "", err
	}
	return nameOf(nonce, key), nil
}

// nameOf returns a device's mDNS name: a nonce and its hash with the peer key, so matching it requires knowing the key.
func nameOf(nonce []byte, key ed25519.PublicKey) string {
	sum := sha256.Sum256(append(append([]byte("vungxa mdns 1\x00"), nonce...), key...))
	return hex.EncodeToString(nonce) + hex.EncodeToString(sum[:nameBytes-nonceBytes])
}

// service holds the state while Run announces this device and discovers others: its name, socket and rate limit.
type service struct {
	Config
	name  string
	heard chan heard
	port  *port // nil while there is no network
	count int   // packets looked at in this second
}

// heard is a received packet.
type heard struct {
	from net.IP
	b    []byte
}

func (s *service) run(ctx context.Context) {
	var second <-chan time.Time // runs only after a packet, so that a silent network doesn't wake the node
	wait, answered := askFirst, false
	ask := time.NewTimer(0)
	defer ask.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-second:
			s.count, answered, second = 0, false, nil
		case <-ask.C:
			if s.listen() {
				wait = askFirst // a new network: start again with short intervals
			}
			s.say(question())
			s.announce()
			ask.Reset(wait)
			wait = min(2*wait, askAtMost)
		case h := <-s.heard:
			if second == nil {
				second = time.After(time.Second)
			}
			if s.take(h) && !answered {
				answered = true
				s.announce()
			}
		}
	}
}

func (s *service) announce() {
	var note []byte
	if s.Note != nil {
		note = s.Note()
	}
	s.say(answer(s.name, s.Port, note...))
}

// listen opens the socket and joins the group on the current interfaces. It reports whether any of them is new.
func (s *service) listen() (changed bool) {
	if s.port != nil && s.port.ended() { // its network has gone
		s.port.close()
		s.port = nil
	}
	interfaces := local()
	if s.port == nil && len(interfaces) > 0 {
		p, err := open(interfaces[0])
		if err != nil {
			s.Log.Debug("multicast DNS is not to be had", "error", err)
			return false
		}
		s.port = p
		go p.read(s.heard)
	}
	if s.port == nil {
		return false
	}
	return s.port.join(interfaces)
}

// say sends a message on all local networks. Failures are only logged.
func (s *service) say(message []byte, err error) {
	if s.port == nil {
		return
	}
	if err == nil {
		err = s.port.write(message)
	}
	if err != nil {
		s.Log.Debug("multicast DNS was not sent", "error", err)
	}
}

// take handles a packet, and reports whether it is a query for our service.
func (s *service) take(h heard) (asked bool) {
	if s.count++; s.count > perSecond {
		return false
	}
	asked, name, port := parse(h.b)
	if port == 0 || name == s.name {
		return asked
	}
	if note := noteOf(h.b); len(note) > 0 && s.Noted != nil {
		s.Noted(note)
	}
	if key := s.whose(name); key != nil {
		s.Found(key, net.JoinHostPort(h.from.String(), strconv.Itoa(int(port))))
	}
	return asked
}

// whose returns the known key from which a name was derived, or nil.
func (s *service) whose(name string) ed25519.PublicKey {
	b, err := hex.DecodeString(name)
	if err != nil || len(b) != nameBytes {
		return nil
	}
	for _, key := range s.Known() {
		if nameOf(b[:nonceBytes], key) == name {
			return key
		}
	}
	return nil
}

func (s *service) close() {
	if s.port != nil {
		s.port.close()
	}
}
