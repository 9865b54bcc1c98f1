package reconcile

import (
	"bytes"
	"maps"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
)

// receiving is a session's inbound state: partly received items, and what has yet to be acknowledged to the peer.
type receiving struct {
	lanes   [Lanes]incoming
	hello   incoming // a hello that arrives in parts
	taking  bool     // an item is being taken in
	done    uint64   // items taken
	said    uint64   // done, as last acknowledged
	unacked int      // bytes since
	owed    map[crdt.LogID]uint64
	other   bool // something came that no receipt acknowledges
	heads   bool // the peer has said in this session what it holds
	refused int  // items that were not taken
	unstage []uint8
	asked   map[crdt.LogID]uint64 // where logs were asked for, from a seq on
	long    longTalk
}

// incoming holds the bytes received so far of an item that arrives in several frames on one lane.
type incoming struct {
	Staged
	kept int  // how much of it is durable
	open bool // a part came in this session
}

// The byte counts at which an acknowledgement is sent: when no frame is waiting to be read, when one is, and when
// something is being sent anyway.
const (
	ackAlone  = 4 << 10
	ackBusy   = 64 << 10
	ackBeside = 1 << 10
)

// Receive handles the peer's next frame; more is whether another is already waiting. Neither it nor Changed may be
// called while an action other than Send is unanswered. Carry out all resulting actions before the next frame.
func (s *Session) Receive(frame []byte, more bool) {
	if s.refusal != nil {
		return
	}
	s.busy = more
	s.used += uint64(len(frame))
	if len(frame) > MaxFrame || len(frame) == 0 {
		s.Refuse(Refuse(TooLarge, "a frame of %d bytes", len(frame)))
		return
	}
	m, refusal := decode(frame)
	if refusal != nil {
		s.Refuse(refusal)
		return
	}
	kind, _ := kindOf(frame)
	if !s.dropped(kind) {
		s.take(m, kind, len(frame))
	}
	s.resizeWindow()
	s.overspent()
	s.taken()
}

// dropped reports whether to ignore a frame of this kind, because this side sent a hello and still awaits the peer's.
func (s *Session) dropped(kind uint8) bool {
	return s.said == kindHello && !s.first && kind != kindHello && kind != kindRefuse && kind != kindPart
}

func (s *Session) take(m message, kind uint8, size int) {
	switch m := m.(type) {
	case *refuse:
		s.Refuse(m.refusal())
		return
	case *part:
		s.takePart(int(m.Lane), m.Bytes, size)
		return
	case *firstPart:
		s.takeFirst(m, size)
		return
	case *hello, *vouched:
		s.greeted(m)
		return
	case *resume:
		s.takeResume(m)
		return
	case *staged:
		if !s.first || !s.out.split[m.Lane] { // Otherwise it has crossed an item that replaces what it announces.
			s.out.staged[m.Lane] = *m
		}
		return
	}
	if !s.first {
		s.Refuse(Refuse(Order, "kind %d before hello", kind))
		return
	}
	if isItem(kind) {
		s.came(m, size)
		return
	}
	switch m := m.(type) {
	case *ack:
		s.takeAck(m)
	case *level:
		s.takeLevel(m)
	case *want:
		s.takeWant(m)
	case *refused:
		s.takeRefused(m)
	case *probe:
		s.takeProbe(m)
	case *found:
		s.takeFound(m)
	case *get:
		s.takeGet(m)
	case *streams:
		s.takeStreams()
	case *longWord:
		s.takeLongWord(m)
	case *stop:
		s.takeStop(m)
	case *whole:
		s.takeWhole(m)
	case *have:
		s.takeHave(m)
	case *arrived:
		s.takeArrived(m)
	case *aside:
		s.takeAside(m)
	}
}

// came dispatches a completely received item, such as a segment, receipt or certificate, to its handler.
func (s *Session) came(m message, size int) {
	if !s.informed && s.said == kindHello && !isHeads(m) {
		s.Refuse(Refuse(Order, "an item before the heads"))
		return
	}
	s.in.taking = true
	s.in.unacked += size
	s.theirs.valid = false
	if s.in.other = s.in.other || !isSegment(m); s.refusal != nil {
		return
	}
	switch m := m.(type) {
	case *heads:
		s.takeHeads(m)
	case *after:
		s.takeAfter(m)
	case *delta:
		s.takeDelta(m)
	case *chunk:
		s.takeChunk(m)
	case *carrier:
		switch m.Kind {
		case kindSegment, kindLongSegment:
			s.takeSegmentItem(m.Item)
		case kindReceipt:
			s.takeReceipt(m.Item)
		case kindCertificate:
			s.takeCertificate(m.Item)
		case kindGroup:
			s.takeGroup(m.Item)
		case kindCheckpoint:
			s.takeCheckpoint(m.Item)
		}
	}
}

func isSegment(m message) bool {
	c, ok := m.(*carrier)
	_, short := m.(*after)
	return short || ok && (c.Kind == kindSegment || c.Kind == kindLongSegment)
}

func isHeads(m message) bool {
	_, ok := m.(*heads)
	return ok
}

// taken counts the current incoming item as processed, once the driver has answered every action that it caused.
func (s *Session) taken() {
	if s.in.taking && s.ask == nil && s.then == nil {
		s.in.taking = false
		s.in.done++
	}
}

// greeted handles the peer's opening hello message, after adding any authority certificates that it carries.
func (s *Session) greeted(m message) {
	v, is := m.(*vouched)
	if !is {
		s.takeHello(m.(*hello), nil)
		return
	}
	var way [][]byte
	for _, cert := range v.Way {
		if s.vouches(cert) {
			way = append(way, cert)
		}
	}
	s.takeHello(v.hello(), way)
}

// vouches adds an authority's certificate to the session, and reports whether it is valid and new to this node. A node
// that has pinned a lower authority needs none of those above it.
func (s *Session) vouches(cert []byte) bool {
	if s.dir.CheckFrom(s.config.Peer, cert) != nil {
		return false
	}
	a, err := s.dir.AddAuthority(cert)
	return err == nil && !a.Key.Equal(s.config.Root) && !slices.ContainsFunc(s.config.Authorities, func(k []byte) bool { return bytes.Equal(k, cert) })
}

func (s *Session) takeHello(m *hello, way [][]byte) {
	if s.first {
		s.Refuse(Refuse(Order, "a second hello"))
		return
	}
	peer, refusal := s.learn(m.Certificate)
	switch {
	case refusal != nil:
	case !peer.PeerKey.Equal(s.config.PeerKey):
		refusal = Refuse(PeerKey, "device %s", peer.Device)
	case peer.Device != s.config.Peer || peer.Device == s.own.Device:
		refusal = Refuse(Unwelcome, "device %s", peer.Device)
	}
	var scopes []crdt.Scope
	for _, scope := range m.Scopes {
		if refusal == nil && !peer.Covers(crdt.Scope(scope)) {
			refusal = Refuse(Scope, "device %s, scope %+q", peer.Device, scope)
		}
		scopes = append(scopes, crdt.Scope(scope))
	}
	if refusal != nil {
		s.Refuse(refusal)
		return
	}
	again := s.said == kindResume
	s.share(scopes)
	if len(s.scopes) == 0 {
		s.Refuse(Refuse(Scope, "device %s: no scope in common", peer.Device))
		return
	}
	s.peer, s.first, s.tags = peer, true, nil
	s.memory.Forgotten = again
	s.heardCounter(m.Counter)
	s.anew()
	if again {
		s.outbox, s.batch, s.size = nil, nil, 0
		if err := s.greet(); err != nil {
			s.Refuse(Refuse(Unavailable, "hello"))
			return
		}
		s.sayAgain()
	}
	s.refuseStuck()
	s.out.heads, s.stated = headsAll, true
	if cert := s.news(peer.Device); cert != nil || way != nil {
		s.question(Keep{Way: way, Certificate: cert}, func() { s.stale = true })
	}
}

// anew resets what the session knows of the peer's state, except the logs held back, when the two start with a hello.
func (s *Session) anew() {
	held, staged := s.held, s.out.staged
	s.memory.Took, s.memory.Count, s.memory.Acked = 0, 0, 0
	s.out, s.parting, s.informed, s.met, s.healed = newSending(), newParting(), false, false, 0 // abandons any probe
	s.held, s.out.staged = map[crdt.LogID]Held{}, staged
	for log, h := range held {
		if slices.Contains(s.scopes, log.Scope) && h.Code != TooLong { // The peer has dropped our question.
			s.held[log] = h
		}
	}
}

func (s *Session) heardCounter(n uint64) {
	s.counter = n
	s.memory.CounterBack = n <= s.memory.Its
	s.memory.Its = max(s.memory.Its, n)
}

func (s *Session) takeResume(m *resume) {
	switch {
	case s.first:
		s.Refuse(Refuse(Order, "a second first word"))
		return
	case m.Format == 0:
		s.Refuse(Refuse(Format, "resume of format 0"))
		return
	}
	s.first = true
	s.heardCounter(m.Counter)
	s.theirs = word{valid: true, digest: m.Digest, more: m.More == 1}
	remembered := s.settleDoubts(m.Took)
	switch {
	case m.Digest == s.ours.digest && s.out.count == 0 && (!s.moved || m.Digest == s.digest()):
		s.same()
	case !remembered: // one side's memory is out of date
		s.informed, s.stated, s.out.heads = false, true, headsAll
	}
}

// takeCertificate has a certificate stored, for the items that depend on it in this or a later session.
func (s *Session) takeCertificate(cert []byte) {
	if identity.IsAuthority(cert) { // the next one rests on it
		if s.certs++; s.certs > MaxCertificates {
			s.Refuse(Refuse(Limit, "certificate %d", s.certs))
		} else if s.vouches(cert) {
			s.question(Keep{Way: [][]byte{cert}}, func() { s.stale = true })
		}
		return
	}
	c, err := s.dir.Verify(cert)
	if err != nil {
		s.Refuse(Refuse(Certificate, "%v", err))
		return
	}
	if _, refusal := s.learn(cert); refusal != nil {
		s.Refuse(refusal)
		return
	}
	if newest, _ := s.dir.Certificate(c.Device); s.out.told[c.Device] != hashOf(newest) {
		s.out.told[c.Device] = hashOf(cert)
	}
	if s.counts(c, cert) {
		s.question(Keep{Certificate: cert}, func() { s.stale = s.stale || s.no == nil })
	}
}

// counts reports whether to store a received certificate: this node lacks it, and it is its device's newest in a scope.
func (s *Session) counts(c identity.Claims, cert []byte) bool {
	return slices.ContainsFunc(c.Scopes, func(scope crdt.Scope) bool {
		_, newest, _ := s.dir.Writer(c.Device, scope)
		_, known, _ := s.config.Writer(c.Device, scope)
		return bytes.Equal(newest, cert) && !bytes.Equal(known, cert)
	})
}

// want asks the peer, once, to send a log's entries from seq from to seq to again. A to of 0 means all that follow.
func (s *Session) want(log crdt.LogID, from, to uint64) {
	if s.in.asked == nil {
		s.in.asked = map[crdt.LogID]uint64{}
	}
	if before, asked := s.in.asked[log]; asked && before == from {
		return
	}
	if len(s.in.asked) >= MaxLogs {
		s.Refuse(Refuse(Limit, "entries of %d logs that don't fit what is held", len(s.in.asked)))
		return
	}
	s.in.asked[log] = from
	s.met = false
	s.say(want{Kind: kindWant, Log: s.fullName(log), From: from, To: to})
}

func (s *Session) takeWant(m *want) {
	log, ok := s.resolve(m.Log)
	if !ok {
		s.Refuse(Refuse(Malformed, "want of a log without a name"))
		return
	}
	s.met = false
	if m.From > s.head(log).Seq {
		return // perhaps held once; the heads will tell
	}
	s.out.whole[log], s.out.plan = true, nil
	if m.To > 0 {
		s.out.wanted[log] = Span{Log: log, After: m.From - 1, To: min(m.To, s.head(log).Seq)}
		return
	}
	s.out.given[log] = Known{Seq: m.From - 1}
	s.unsend(log)
}

// decline tells the peer that an item was refused, and why. Too many refusals end a session, but a bundle is finite, so
// it is read to its end; the rest are reported when they come again. of names the item, and seq is how far its log is
// accepted.
func (s *Session) decline(r *Refusal, of cbor.RawMessage, seq uint64) {
	if s.in.refused++; s.in.refused > MaxDeclined {
		if s.alone != nil {
			return
		}
		s.Refuse(Refuse(Limit, "%d items that were refused; the last: %s", s.in.refused, r.Where))
		return
	}
	s.say(refused{Kind: kindRefused, Code: uint(r.Code), VI: r.Reason.VI, EN: r.Reason.EN, Where: r.Where, Of: of, Seq: seq})
}

// takeRefused handles the peer's refusal of an item: it stops sending that log, or waiting for that attachment.
func (s *Session) takeRefused(m *refused) {
	r := m.refusal()
	switch {
	case r.Code == Outdated:
		return // The peer doesn't know yet that this node has been updated.
	case len(m.Of) == 33+1 && m.Of[0] == 0x58:
		s.contentRefused([32]byte(m.Of[2:]), r.Code)
		return
	case len(m.Of) == 17 && m.Of[0] == 0x50:
		return // a receipt; what was given of it is told at the next session
	}
	log, ok := s.resolve(m.Of)
	if !ok || s.head(log).Seq == 0 {
		return
	}
	if log == authority(log.Scope) {
		s.out.decided[log.Scope] = s.out.decidedSure[log.Scope]
		s.holdBack(log, r, 0)
		return
	}
	at, found := s.parting.at[log]
	found = found && at == m.Seq
	if r.Code == Fork && found {
		s.parting.denied[log] = true
	}
	if r.Code == Fork && (found || m.Seq == 0) {
		s.askForWinner(log, m.Seq)
	}
	if r.Code == Fork && s.parting.former[log] > 0 {
		s.parting.former[log]--
		return
	}
	if others := s.unsend(log) - 1; r.Code == Fork && others > 0 {
		s.parting.former[log] += others
	}
	if r.Code == Fork && m.Seq > 0 && !found && s.parting.begins(log) {
		s.probe(log, min(m.Seq+1, s.head(log).Seq))
		return
	}
	if told := s.out.told[log.Device]; r.Code == Certificate && told != (Hash{}) && !s.out.toldAgain[log.Device] {
		delete(s.out.told, log.Device) // the peer doesn't have it after all
		s.out.toldAgain[log.Device] = true
		return
	}
	if r.Code == Fork {
		s.askAsAuthor(log, m.Seq)
	}
	if r.Code == TooLong && s.out.long.agreed { // Its answer no longer holds, as when a province adds a member.
		s.out.long = longTalk{}
		s.askLong()
	}
	s.holdBack(log, r, min(m.Seq, s.head(log).Seq))
}

// HeldBack returns the logs that the peer refuses, and why.
func (s *Session) HeldBack() map[crdt.LogID]Held { return maps.Clone(s.held) }

// HeldCount returns how many logs the peer refuses.
func (s *Session) HeldCount() int { return len(s.held) }
