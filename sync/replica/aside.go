package replica

import (
	"github.com/vungxa/vungxa/crdt"
)

// Asides supplies and receives the messages that nodes exchange besides entries, such as heartbeats (sync/fleet). Its
// methods are called concurrently.
type Asides interface {
	// Talk starts the exchange with a peer for one sync session.
	Talk(peer crdt.Device) Talk
	// Write returns up to most messages for a bundle to a device.
	Write(to crdt.Device, most int) ([][]byte, error)
	// Read handles a message from a device's bundle.
	Read(by crdt.Device, word []byte) error
}

// Talk is this node's side of an exchange of [Asides] during one sync session.
type Talk interface {
	// Next returns the next message for the peer, or nil for now. It is called often. idle is set if nothing else is
	// being sent, so that a low-priority message may go.
	Next(idle bool) ([]byte, error)
	// Heard handles a message from the peer.
	Heard(word []byte) error
	// Close ends the exchange. met is whether the peer sent anything at all.
	Close(met bool)
}

// Speak wakes every sync session, so that it asks its Talk for new messages to send, such as a heartbeat.
func (r *Replica) Speak() {
	r.fetching.mu.Lock()
	defer r.fetching.mu.Unlock()
	r.fetching.wake(nil)
}

// mostWritten is the most side messages (Asides), such as heartbeats, that one bundle carries.
const mostWritten = 16

// say sends the peer the next side message from Talk, such as a heartbeat, and reports whether there was one.
func (d *drive) say() bool {
	if d.talk == nil || d.own != nil {
		return false
	}
	word, err := d.talk.Next(d.s.Idle())
	if err != nil {
		d.trouble(err)
	}
	if err != nil || word == nil {
		return false
	}
	d.s.Say(word)
	return true
}

// aside passes a peer's side message, such as a heartbeat, from a session or a bundle to the node's Asides.
func (d *drive) aside(word []byte) {
	var err error
	switch {
	case d.talk != nil:
		err, d.mayAnswer = d.talk.Heard(word), true
	case d.alone && d.r.cfg.Asides != nil:
		err = d.r.cfg.Asides.Read(d.p.Device, word)
	}
	d.answer(err, d.s.Kept)
}

// asides returns the side messages, such as heartbeats, for the first part of a bundle with a single reader.
func (r *Replica) asides(o Order) ([][]byte, error) {
	if r.cfg.Asides == nil || o.From != nil || len(o.To) != 1 {
		return nil, nil
	}
	return r.cfg.Asides.Write(o.To[0], mostWritten)
}
