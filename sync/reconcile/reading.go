package reconcile

import (
	"fmt"
	"maps"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/sync/identity"
)

// WrittenUnder returns the incarnation under which a bundle's messages were written, or zero for an older version's.
func WrittenUnder(messages [][]byte) crdt.Incarnation {
	if len(messages) == 0 {
		return crdt.Incarnation{}
	}
	var m under
	if kind, _ := kindOf(messages[0]); kind != kindUnder || read(messages[0], &m) != nil {
		return crdt.Incarnation{}
	}
	return m.Incarnation
}

// Reading describes a bundle that is to be read.
type Reading struct {
	By     []byte       // the author's certificate; its signature has been verified
	Scopes []crdt.Scope // the scopes that the bundle lists, sorted
	// Old is set if a later bundle of the author's was already read. Items are imported, but its status is ignored.
	Old bool
	// Several is set if the bundle has other readers. Scopes is then what all may read, not all that the author serves.
	Several bool
}

// NewReading starts a session that imports a bundle's messages and sends nothing.
func NewReading(config Config, view View, r Reading) (*Session, error) {
	s, err := open(config, view)
	if err != nil {
		return nil, err
	}
	by := r.By
	if s.peer, err = s.dir.Add(by); err != nil {
		return nil, fmt.Errorf("read what a device wrote: %w", err)
	}
	if s.peer, _ = s.claims(s.peer.Device); s.peer.Device == s.own.Device {
		return nil, fmt.Errorf("read what device %s wrote: it is this one", s.peer.Device)
	}
	s.alone = &alone{s: s, old: r.Old, several: r.Several}
	s.share(r.Scopes)
	s.listed = r.Scopes
	if len(s.scopes) == 0 {
		return nil, Refuse(Scope, "device %s: nothing that it wrote of is shared", s.peer.Device)
	}
	for _, scope := range r.Scopes {
		if !s.peer.Covers(scope) {
			return nil, Refuse(Scope, "device %s, scope %+q", s.peer.Device, scope)
		}
	}
	s.first, s.informed, s.stated = true, true, true
	var m *Memory
	if s.usable(Reader{Certificate: by, Memory: config.Memory}) {
		m = config.Memory
	}
	s.believeMemory(m)
	if config.Memory != nil {
		s.memory = *config.Memory
	}
	s.alone.before = s.memory
	if m == nil { // the counters belong to another certificate, or don't exist
		s.alone.before.Scopes = nil
		s.alone.before.Took, s.alone.before.Count, s.alone.before.Acked, s.alone.before.Doubt, s.alone.before.Unfinished = 0, 0, 0, nil, nil
	}
	if cert := s.news(s.peer.Device); cert != nil {
		s.question(Keep{Certificate: cert}, nil)
	}
	return s, nil
}

// Take handles a bundle's next message, as Receive does a frame.
func (s *Session) Take(b []byte) {
	if s.refusal != nil {
		return
	}
	m, refusal := decode(b)
	if refusal != nil {
		s.Refuse(refusal)
		return
	}
	switch m.(type) {
	case *level, *want, *refused, *whole, *heads, *get:
		if s.alone.old {
			return
		}
	}
	if s.alone.partly() && !s.alone.concerns(m) {
		return
	}
	switch m := m.(type) {
	case *level:
		s.alone.level = m
	case *get:
		if len(s.alone.answer.Asked) < maxAsked {
			s.alone.answer.Asked = append(s.alone.answer.Asked, Content{m.Hash, m.Offset})
		}
	case *arrived:
		s.readArrived(m)
	case *longWord:
		s.alone.takesLong = m.Kind == kindTakesLong
	case *aside:
		s.takeAside(m)
	case *want, *refused, *whole, *after, *carrier, *delta, *heads, *chunk:
		kind, _ := kindOf(b)
		s.busy = true
		s.take(m, kind, len(b))
	case ignored:
	default:
		s.Refuse(Refuse(Order, "a message that has no place where nobody answers"))
	}
	s.taken()
}

// partly reports whether the writer serves scopes that this side doesn't.
func (a *alone) partly() bool { return len(a.s.listed) > len(a.s.scopes) }

// concerns reports whether a bundle's message is for a scope served here. It strips other scopes from a heads message.
func (a *alone) concerns(m message) bool {
	served := func(scope crdt.Scope) bool { return a.s.lanes[scope] != nil }
	log := func(name cbor.RawMessage) bool {
		log, ok := a.s.resolve(name)
		return served(log.Scope) || !ok && !a.old // an unknown log may still arrive, unless this bundle is outdated
	}
	place := func(i uint) bool { return i >= uint(len(a.s.listed)) || served(a.s.listed[i]) }
	switch m := m.(type) {
	case *heads:
		m.Scopes = slices.DeleteFunc(m.Scopes, func(h scopeHeads) bool { return !served(crdt.Scope(h.Scope)) })
	case *after:
		return log(m.Log)
	case *want:
		return log(m.Log)
	case *refused:
		return log(m.Of)
	case *delta:
		return place(m.Scope)
	case *whole:
		return place(m.Scope)
	case *carrier:
		scope, ok := m.scope()
		return !ok || served(scope)
	}
	return true
}

// scope returns an item's scope, or false if it has none or can't be decoded.
func (m *carrier) scope() (crdt.Scope, bool) {
	switch m.Kind {
	case kindSegment, kindLongSegment:
		if s, err := wire.DecodeSegment(m.Item); err == nil {
			return s.Log.Scope, true
		}
	case kindReceipt:
		if r, err := identity.DecodeReceipt(m.Item); err == nil {
			return r.Scope, true
		}
	case kindCheckpoint:
		if c, err := identity.DecodeChain(m.Item); err == nil {
			if all, _, err := c.Read(); err == nil {
				return all[0].Scope, true
			}
		}
	}
	return "", false
}

// note saves a reply that a connected session would have sent, so that it can go back in the next bundle.
func (a *alone) note(m any) {
	switch m := m.(type) {
	case want:
		if log, ok := a.s.resolve(m.Log); ok && len(a.answer.Wants) < maxAnswer {
			a.answer.Wants = append(a.answer.Wants, Want{log, m.From, m.To})
		} else {
			a.answer.Unread++
		}
	case refused:
		log, _ := a.s.resolve(m.Of)
		r := Refuse(Code(m.Code), "%s", m.Where)
		a.answer.Refused = append(a.answer.Refused, Declined{log, m.Seq, r})
	case whole:
		if scope := a.s.listed[m.Scope]; !a.old && !slices.Contains(a.answer.Whole, scope) {
			a.answer.Whole = append(a.answer.Whole, scope)
		}
	}
}

// Answer returns the replies to the bundle that was read. Call it after the last call to Changed.
func (s *Session) Answer() Answer {
	a := s.alone.answer
	if l := s.alone.level; l != nil && !a.needsHeads() {
		a.Wrong = s.behindWriter() || len(a.Refused) == 0 && !s.unsettled() && l.Digest != s.digest()
	}
	return a
}

// behindWriter reports whether a bundle's writer is known to hold entries that this side lacks.
func (s *Session) behindWriter() bool {
	for log, k := range s.out.given {
		if s.lanes[log.Scope] != nil && s.head(log).Seq < k.Seq {
			return true
		}
	}
	return false
}

// misremembered notes that a bundle shows one side's memory of the other to be wrong. A connected session finds that
// out from the digests. A bundle's reader rarely can, because it nearly always has an unconfirmed receipt to send.
func (s *Session) misremembered() {
	if s.alone != nil && !s.alone.old {
		s.alone.answer.Wrong = true
	}
}

// Learned returns what to remember of the bundle's author. The counters of network sessions are unchanged.
func (s *Session) Learned() *Memory {
	m, was := s.Memory(), s.alone.before
	m.Mine, m.Its, m.Live = was.Mine, was.Its, was.Live
	if !s.alone.old {
		m.TakesLong = s.alone.takesLong
	}
	if s.alone.old || s.alone.several {
		m.Scopes = was.Scopes
	} else { // the author doesn't expect data of other scopes
		maps.DeleteFunc(m.Carried, func(log crdt.LogID, _ Known) bool { return !slices.Contains(m.Scopes, log.Scope) })
	}
	m.Took, m.Count, m.Acked, m.Doubt, m.Unfinished = was.Took, was.Count, was.Acked, was.Doubt, was.Unfinished
	return m
}
