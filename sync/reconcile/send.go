package reconcile

import (
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/sync/identity"
)

// sending is a session's outbound state: what the peer has confirmed, what is in flight, and what is still to be sent.
type sending struct {
	given map[crdt.LogID]Known // what the peer has confirmed
	sent  map[crdt.LogID]Known // given, plus what is in flight
	told  map[crdt.Device]Hash // the certificate that it has of a device

	decidedSure, decided map[crdt.Scope]Decided // the same of checkpoints
	confirmed            int                    // items with checkpoints that were acknowledged
	chainless            map[crdt.Scope]bool    // no chain exists that the peer would accept

	toldAgain map[crdt.Device]bool // certificates that it turned out not to have
	former    map[Hash]bool        // older certificates sent in this session

	doubt []Doubt // sent in the last session, and perhaps not taken

	window     window
	current    [Lanes]*item
	flight     []*item // completely sent and unacknowledged, oldest first
	count      uint64  // items completely sent
	acked      uint64  // those that the peer is known to have taken
	staged     [Lanes]staged
	split      [Lanes]bool // an item has been begun in parts
	unfinished map[uint8]Span
	wanted     map[crdt.LogID]Span // to be sent again
	whole      map[crdt.LogID]bool // logs whose next segments must be self-contained
	heads      uint8               // to be stated
	plan       *plan               // what is due; nil: to be worked out
	long       longTalk
	higher     int // bytes since the lowest lane had a frame
}

func newSending() sending {
	return sending{
		window: window{size: windowFloor},
		given:  map[crdt.LogID]Known{}, sent: map[crdt.LogID]Known{}, told: map[crdt.Device]Hash{}, toldAgain: map[crdt.Device]bool{}, former: map[Hash]bool{},
		decidedSure: map[crdt.Scope]Decided{}, decided: map[crdt.Scope]Decided{}, chainless: map[crdt.Scope]bool{},
		unfinished: map[uint8]Span{}, wanted: map[crdt.LogID]Span{}, whole: map[crdt.LogID]bool{},
	}
}

// item is an outgoing message that is counted and acknowledged.
type item struct {
	bytes   []byte
	lane    int
	from    int // the starting offset, up to which the peer had staged it
	at      int // sent so far
	acked   int
	ordinal uint64
	next    *item // the next on the lane, which depends on this one

	row     Row    // of a segment: how far the peer will hold a log
	after   uint64 // the seq below it
	receipt *identity.Receipt
	before  uint64      // the weight of the one that the peer had
	device  crdt.Device // of a certificate
	cert    Hash
	former  bool                   // it isn't the device's newest
	decided map[crdt.Scope]Decided // of checkpoints, and of a group's certificate
}

// Row is a log and the head, with a shortened hash, up to which a peer holds it or will once a sent segment arrives.
type Row struct {
	Log crdt.LogID
	Known
}

// inFlight returns how many bytes were sent and not acknowledged, and how many of those belong to attachments.
func (o *sending) inFlight() (all, files int) {
	for _, items := range [][]*item{o.flight, o.current[:]} {
		for _, it := range items {
			if it == nil {
				continue
			}
			n := it.at - max(it.from, it.acked)
			if all += n; it.lane == laneContent {
				files += n
			}
		}
	}
	return all, files
}

// fill adds the frames that are due to the batch, until it is full or the driver must be asked for something.
func (s *Session) fill() {
	most := min(batchBytes, s.config.Window/8)
	for s.ask == nil && s.refusal == nil && s.size < most {
		switch {
		case len(s.outbox) > 0:
			s.flush()
		case s.ackDue(ackAlone, ackBusy):
			s.acknowledge()
		case s.agreeToLong():
		case s.takeCaughtUp():
		case s.prove():
		case s.nextFrame():
		case s.speak():
		case s.drop():
		case s.seek():
		case s.wonder():
		default:
			s.restWindow()
			return
		}
	}
}

// batchBytes is the most that is handed to the transport at once, since urgent frames have to wait behind it.
const batchBytes = 32 << 10

func (s *Session) flush() {
	s.add(s.outbox[0])
	s.outbox = s.outbox[1:]
}

func (s *Session) add(frame []byte) {
	s.batch = append(s.batch, frame)
	s.size += len(frame)
}

// nextFrame queues the next frame of an outgoing item, or starts an item, and reports whether it did either.
func (s *Session) nextFrame() bool {
	lane, lowest := -1, -1
	for i := range s.openLanes() {
		if s.due(i) {
			if lane < 0 {
				lane = i
			}
			lowest = i
		}
	}
	if lane < 0 {
		return false
	}
	if s.out.higher >= 9*MaxFrame {
		lane = lowest
	}
	if s.out.current[lane] == nil {
		s.begin(lane)
		return true
	}
	if s.ackDue(ackBeside, ackBeside) {
		s.acknowledge()
		if s.ask != nil {
			return true
		}
	}
	n := s.sendOn(lane)
	if lane == lowest {
		s.out.higher = 0
	} else {
		s.out.higher += n
	}
	return true
}

// due reports whether a lane has something to send.
func (s *Session) due(lane int) bool {
	switch {
	case s.overBudget() && lane > 1:
		return false
	case s.out.current[lane] != nil:
		return true
	case !s.informed || s.greeting(): // heads are all that may be sent
		return lane == laneControl && s.out.heads > 0
	case !s.first && s.cautious():
		return false
	}
	p := s.planned()
	switch {
	case len(p.logs[lane]) > 0:
		return true
	case lane == laneControl:
		return s.out.heads > 0 || len(p.groups)+len(p.chains)+len(p.devices) > 0 || len(s.receiptsDue()) > 0
	case lane == laneContent:
		return len(s.content.asked) > 0
	}
	return false
}

// greeting reports whether the heads that follow a hello are still being sent. The peer accepts no item before them, so
// no lane may overtake them.
func (s *Session) greeting() bool {
	return s.said == kindHello && s.out.count == 0 && s.alone == nil
}

func (s *Session) overBudget() bool {
	return s.late || s.config.Budget.Bytes > 0 && s.used > s.config.Budget.Bytes
}

// cautious reports whether to hold items back until the peer says how much of the last session's items it received.
func (s *Session) cautious() bool {
	return len(s.out.doubt)+len(s.out.unfinished) > 0 || s.config.Memory.Live
}

// hasMore reports whether items will follow the first message.
func (s *Session) hasMore() bool {
	if s.cautious() {
		return true
	}
	for lane := range laneContent {
		if s.due(lane) {
			return true
		}
	}
	return false
}

// lacks reports whether entries of a log must be sent.
func (s *Session) lacks(log crdt.LogID) bool {
	if _, wanted := s.out.wanted[log]; wanted {
		return true
	}
	return !s.parting.busy(log) && s.upTo(log) > s.out.sent[log].Seq
}

// upTo returns the seq up to which a log is to be sent to the peer: its head, or less if the peer refuses the rest.
func (s *Session) upTo(log crdt.LogID) uint64 {
	head := s.head(log).Seq
	if h, ok := s.held[log]; ok {
		return min(h.UpTo, head)
	}
	return head
}

// begin starts sending a lane's next item: heads, a certificate, checkpoints, a segment, a receipt or an attachment.
func (s *Session) begin(lane int) {
	if lane == laneControl && s.out.heads > 0 {
		s.state()
		return
	}
	p := s.planned()
	switch {
	case lane == laneControl && len(p.groups) > 0:
		s.sendGroup(p.groups[0])
	case lane == laneControl && len(p.chains) > 0:
		s.askChain(p.chains[0])
	case lane == laneControl && len(p.devices) > 0:
		d := p.devices[0]
		p.devices = p.devices[1:]
		s.put(lane, s.certify(d))
	case lane == laneContent:
		s.sendContent()
	case len(p.logs[lane]) > 0:
		s.readNext(p.logs[lane][0])
	default:
		s.passReceipt()
	}
}

// put makes an item, followed by the items chained to it, the next to be sent on a lane.
func (s *Session) put(lane int, it *item) {
	if it == nil || s.refusal != nil {
		return
	}
	for i := it; i != nil; i = i.next {
		i.lane = lane
	}
	s.out.current[lane] = it
}

// resting returns the item it, written by device d, preceded by those of d's certificates that the peer needs for it.
// If d wrote in this scope under an older certificate, and the peer has nothing of d's there, that one goes first.
func (s *Session) resting(d crdt.Device, scope crdt.Scope, it *item) *item {
	if d == s.own.Device || d == s.peer.Device {
		return it
	}
	if told := s.out.told[d]; told == (Hash{}) || told != s.certificate(d) {
		it = s.certify(d).then(it)
	}
	c, cert, _ := s.config.Writer(d, scope)
	if !c.Covers(scope) || hashOf(cert) == s.certificate(d) || s.out.former[hashOf(cert)] || s.holdsOf(d, scope) {
		return it
	}
	former := s.certificateItem(d, cert)
	if former != nil {
		former.former = true // the peer is still to have the newest
	}
	return s.under(cert, former).then(it)
}

// then appends next to the chain of items that starts at it. It returns nil if it is nil.
func (it *item) then(next *item) *item {
	if it == nil {
		return nil
	}
	last := it
	for last.next != nil {
		last = last.next
	}
	last.next = next
	return it
}

// holdsOf reports whether the peer has anything from a device in a scope, and hence its certificate.
func (s *Session) holdsOf(d crdt.Device, scope crdt.Scope) bool {
	for log, k := range s.out.given {
		if log.Device == d && log.Scope == scope && k.Seq > 0 {
			return true
		}
	}
	return s.lanes[scope].given[d] > 0
}

func (s *Session) certify(d crdt.Device) *item {
	cert, ok := s.config.Known(d)
	if !ok {
		s.Refuse(Refuse(Unavailable, "device %s: no certificate is stored", d))
		return nil
	}
	return s.under(cert, s.certificateItem(d, cert))
}

func (s *Session) certificateItem(d crdt.Device, cert []byte) *item {
	b, err := encode(carrier{Kind: kindCertificate, Item: cert})
	if err != nil {
		s.Refuse(Refuse(Unavailable, "device %s: a certificate that can't be encoded", d))
		return nil
	}
	return &item{bytes: b, device: d, cert: hashOf(cert)}
}

// under prepends to it, the item for cert, the certificates of cert's authorities that this session hasn't sent yet.
func (s *Session) under(cert []byte, it *item) *item {
	way, err := s.dir.Way(cert)
	if err != nil || it == nil {
		return it // it came under an authority that this session began without
	}
	for _, above := range slices.Backward(way) {
		b, err := encode(carrier{Kind: kindCertificate, Item: above})
		if err == nil && !s.out.former[hashOf(above)] {
			it = &item{bytes: b, cert: hashOf(above), former: true, next: it}
		}
	}
	return it
}

// sendOn sends the next frame of a lane's item, and returns its length.
func (s *Session) sendOn(lane int) int {
	it := s.out.current[lane]
	frame, before := it.bytes, it.at
	if len(it.bytes) > MaxFrame && s.alone == nil {
		frame = s.partOf(it)
	} else {
		it.at = len(it.bytes)
	}
	if frame == nil {
		return 0
	}
	s.add(frame)
	s.out.window.send(s.now(), it.at-max(before, it.from))
	if it.at == len(it.bytes) {
		s.sentWhole(it)
	}
	return len(frame)
}

// firstPartBytes and partBytes are how many bytes of a split item fit in its first frame and in each later one.
const (
	firstPartBytes = MaxFrame - 48
	partBytes      = MaxFrame - 8
)

func (s *Session) partOf(it *item) []byte {
	var m any
	if it.at > it.from {
		end := min(it.at+partBytes, len(it.bytes))
		m = part{Kind: kindPart, Lane: uint8(it.lane), Bytes: it.bytes[it.at:end]}
		it.at = end
	} else {
		name := hashOf(it.bytes)
		if st := s.out.staged[it.lane]; st.Name == name && st.Total == uint64(len(it.bytes)) && st.Bytes < st.Total {
			it.from, it.acked = int(st.Bytes), int(st.Bytes)
		}
		end := min(it.from+firstPartBytes, len(it.bytes))
		m = firstPart{
			Kind: kindPart, Lane: uint8(it.lane), Bytes: it.bytes[it.from:end], Total: uint64(len(it.bytes)), Name: name, Offset: uint64(it.from),
		}
		it.at = end
		s.out.staged[it.lane], s.out.split[it.lane] = staged{}, true
	}
	frame, err := encode(m)
	if err != nil {
		s.Refuse(Refuse(Unavailable, "a part that can't be encoded"))
	}
	return frame
}

// cut splits a session's first message into frames.
func cut(b []byte) (frames [][]byte) {
	if len(b) <= MaxFrame {
		return [][]byte{b}
	}
	end := firstPartBytes
	frames = append(frames, mustEncode(firstPart{Kind: kindPart, Bytes: b[:end], Total: uint64(len(b)), Name: hashOf(b)}))
	for end < len(b) {
		next := min(end+partBytes, len(b))
		frames = append(frames, mustEncode(part{Kind: kindPart, Bytes: b[end:next]}))
		end = next
	}
	return frames
}

// mustEncode encodes what holds nothing but numbers and strings, which never fails.
func mustEncode(m any) []byte {
	b, _ := wire.Marshal(m)
	return b
}

// sentWhole records that an item was sent completely.
func (s *Session) sentWhole(it *item) {
	o := &s.out
	o.count++
	it.ordinal = o.count
	o.flight = append(o.flight, it)
	o.current[it.lane] = it.next
	if it.next == nil {
		o.staged[it.lane] = staged{}
	}
	switch {
	case it.row.Seq > 0:
		o.sent[it.row.Log] = it.row.Known
		delete(o.unfinished, uint8(it.lane))
	case it.receipt != nil:
		l := s.lanes[it.receipt.Scope]
		l.given[it.receipt.Signer] = weight(it.receipt)
		if it.receipt.Signer == s.own.Device {
			l.base, l.again = it.receipt, false
			s.in.covered(it.receipt)
			if s.alone != nil {
				s.alone.signed = append(s.alone.signed, it.receipt.Scope)
			}
		}
	case it.former:
		o.former[it.cert] = true
	case it.cert != (Hash{}):
		o.told[it.device] = it.cert
	case it.decided != nil:
		it.onto(o.decided)
		o.plan = nil
	}
	s.replan(it)
}

// replan removes a completely sent item from the plan.
func (s *Session) replan(it *item) {
	p := s.out.plan
	if p == nil {
		return
	}
	p.weighed = false
	if log := it.row.Log; it.row.Seq > 0 && !s.lacks(log) {
		p.logs[it.lane] = slices.DeleteFunc(p.logs[it.lane], func(l crdt.LogID) bool { return l == log })
	}
}
