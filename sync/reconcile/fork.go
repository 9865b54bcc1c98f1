package reconcile

import (
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/sync/identity"
)

// probePlaces is the most log positions whose hashes one message compares in the search for a fork point.
const probePlaces = 24

// parting searches for the point at which a log forks from the peer's copy, one log at a time.
type parting struct {
	active bool
	log    crdt.LogID
	low    uint64   // a seq at which both agree; may be 0
	high   uint64   // a seq at which they differ
	listed []uint64 // asked about
	next   []Row    // logs to search next, each with a seq at which they differ
	begun  map[crdt.LogID]int
	at     map[crdt.LogID]uint64 // the last entry that both hold, where it was found

	insisted map[crdt.LogID]int  // how often own histories were offered against the peer's
	denied   map[crdt.LogID]bool // own histories that the peer doesn't take
	former   map[crdt.LogID]int  // segments whose refusal says nothing of what is offered now

	proved map[crdt.LogID]bool              // own histories for which the peer was shown a hub's receipt
	proofs map[crdt.Scope]*identity.Receipt // a hub's receipt that the peer has shown for its histories
}

// maxSearches is how often a session searches one log, which may have forked more than once.
const maxSearches = 3

func newParting() parting {
	return parting{
		begun: map[crdt.LogID]int{}, at: map[crdt.LogID]uint64{}, insisted: map[crdt.LogID]int{},
		denied: map[crdt.LogID]bool{}, former: map[crdt.LogID]int{},
		proved: map[crdt.LogID]bool{}, proofs: map[crdt.Scope]*identity.Receipt{},
	}
}

// begins reports whether another search of the log is allowed.
func (p *parting) begins(log crdt.LogID) bool { return p.begun[log] < maxSearches }

func (p *parting) busy(log crdt.LogID) bool {
	return p.active && (p.log == log || slices.ContainsFunc(p.next, func(r Row) bool { return r.Log == log }))
}

// probe starts or queues a search for a log's fork point below high. A log that still differs after maxSearches is held
// back.
func (s *Session) probe(log crdt.LogID, high uint64) {
	if high == 0 || s.parting.busy(log) {
		return
	}
	if !s.parting.begins(log) {
		s.holdBack(log, Refuse(Fork, "log %s", log), 0)
		return
	}
	if s.alone != nil { // a bundle gets no replies, so send the whole log
		p := &s.parting
		p.begun[log]++
		s.partsAt(log, 0)
		return
	}
	s.out.plan = nil
	p := &s.parting
	if p.active {
		p.next = append(p.next, Row{log, Known{Seq: high}})
		return
	}
	p.begun[log]++
	p.active, p.log, p.low, p.high = true, log, 0, high
	s.probeOn()
}

// searched ends the search for one log's fork point, and begins that for the next queued log.
func (s *Session) searched() {
	p := &s.parting
	p.active = false
	if len(p.next) > 0 {
		r := p.next[0]
		p.next = p.next[1:]
		s.probe(r.Log, r.Seq)
	}
}

// places returns the seqs to compare next in the search for a fork point: at doubling distances below high, or all if
// they are few.
func (p *parting) places() (at []uint64) {
	if p.high-p.low <= probePlaces {
		for seq := p.low + 1; seq < p.high; seq++ {
			at = append(at, seq)
		}
		return at
	}
	for d := uint64(1); d < p.high-p.low && len(at) < probePlaces; d *= 2 {
		at = append(at, p.high-d)
	}
	slices.Reverse(at)
	return at
}

func (s *Session) probeOn() {
	p := &s.parting
	p.listed = p.places()
	if len(p.listed) == 0 {
		s.partsAt(p.log, p.low)
		s.searched()
		return
	}
	at := make([]crdt.Pos, len(p.listed))
	for i, seq := range p.listed {
		at[i] = crdt.Pos{Log: p.log, Seq: seq}
	}
	s.question(Look{At: at}, func() {
		m := probe{Kind: kindProbe, Log: s.fullName(p.log)}
		p.listed = nil
		for i, h := range s.hashes {
			if i < len(at) && h != (crdt.Hash{}) && h != Gone {
				m.At, p.listed = append(m.At, place{Seq: at[i].Seq, Hash: short(h)}), append(p.listed, at[i].Seq)
			}
		}
		if len(m.At) == 0 { // nothing of it can be compared any more
			s.holdBack(p.log, Refuse(Fork, "log %s", p.log), 0)
			s.searched()
			return
		}
		s.say(m)
	})
}

// takeProbe answers the peer's search for a fork point with the last listed position whose hash matches the stored log.
func (s *Session) takeProbe(m *probe) {
	log, ok := s.resolve(m.Log)
	if !ok {
		s.say(found{Kind: kindFound, Log: m.Log})
		return
	}
	at := make([]crdt.Pos, len(m.At))
	for i, p := range m.At {
		at[i] = crdt.Pos{Log: log, Seq: p.Seq}
	}
	s.question(Look{At: at}, func() {
		var same uint64
		for i, p := range m.At {
			if i < len(s.hashes) && s.hashes[i] != (crdt.Hash{}) && (short(s.hashes[i]) == p.Hash || s.hashes[i] == Gone) {
				same = p.Seq
			}
		}
		s.say(found{Kind: kindFound, Log: m.Log, Seq: same})
	})
}

func (s *Session) takeFound(m *found) {
	p := &s.parting
	log, ok := s.resolve(m.Log)
	if !ok || !p.busy(log) || m.Seq > 0 && !slices.Contains(p.listed, m.Seq) {
		return // of a search that is over
	}
	for _, seq := range p.listed {
		if seq > m.Seq {
			p.high = min(p.high, seq)
		}
	}
	p.low = max(p.low, m.Seq)
	s.probeOn()
}

// partsAt records that a forked log's two histories agree up to seq, so that the peer lacks whatever follows it here.
func (s *Session) partsAt(log crdt.LogID, seq uint64) {
	s.parting.at[log] = seq
	s.out.given[log] = Known{Seq: seq}
	s.out.sent[log] = s.out.given[log]
	s.out.whole[log], s.out.plan = true, nil
}

// holdBack stops sending a log past seq upTo, for reason r. A forked log isn't offered again until one side changes.
func (s *Session) holdBack(log crdt.LogID, r *Refusal, upTo uint64) {
	times := s.again[log].Times + 1
	if r.Code == Fork {
		times = refusedOften
	}
	s.held[log] = Held{
		Times: times, Code: r.Code, Reason: r.Reason, Where: r.Where, UpTo: upTo, Own: s.head(log).Seq, Of: s.basis(log),
	}
	if l := s.lanes[log.Scope]; l != nil {
		clear(l.due) // they may name what the peer won't have
	}
	s.out.plan = nil
}

// basis hashes a log's head and its device's certificate, to detect later that a log the peer refused has changed.
func (s *Session) basis(log crdt.LogID) Hash {
	cert, head := s.certificate(log.Device), s.head(log).Hash
	return hashOf(append(cert[:], head[:]...))
}

// ranks decides whose history wins a fork: the hub's, and failing that the office box's.
var ranks = map[identity.Role]int{identity.RoleLaptop: 1, identity.RoleBox: 2, identity.RoleHub: 3}

// rivals ranks the stored history of a log and that of a peer's segment. The log's author yields to everyone, since it
// saves again what it drops, unless another device has signed a receipt for its history. It then refuses the other
// history, which tells the peer so. A hub wins even on its own logs.
func (s *Session) rivals(log crdt.LogID, first, last uint64) (own, peer int) {
	own, peer = ranks[s.own.Role], ranks[s.peer.Role]
	if log.Device == s.own.Device && s.own.Role != identity.RoleHub {
		own = 0
	}
	if log.Device == s.peer.Device && s.peer.Role != identity.RoleHub {
		if peer = 0; s.parting.denied[log] {
			peer = ranks[identity.RoleHub]
		}
	}
	if covers(s.parting.proofs[log.Scope], log, last) {
		peer = ranks[identity.RoleHub]
	}
	heldBy := func(d crdt.Device, upTo uint64) {
		if upTo >= first && d != s.own.Device && d != s.peer.Device {
			own = max(own, ranks[s.role(d, log.Scope)])
		}
	}
	for _, r := range s.view[log.Scope].Receipts {
		h, _ := r.Head(log)
		heldBy(r.Signer, h.Seq)
	}
	if s.config.GaveWayTo != nil {
		heldBy(s.config.GaveWayTo(log))
	}
	return own, peer
}

func (s *Session) role(d crdt.Device, scope crdt.Scope) identity.Role {
	c, _, _ := s.writer(d, scope)
	return c.Role
}

// withinOffice reports whether this is a connection between two machines of which neither is a hub.
func (s *Session) withinOffice() bool {
	return s.alone == nil && s.own.Role != identity.RoleHub && s.peer.Role != identity.RoleHub
}

// prove offers a history that the peer has refused once more, after a hub's receipt for it, and reports whether it did.
// A PC that reaches only other PCs has no other way to learn which history has won.
func (s *Session) prove() bool {
	if len(s.held) == 0 || !s.withinOffice() || !s.first || !s.informed || s.greeting() || s.due(laneControl) {
		return false
	}
	for _, log := range slices.SortedFunc(maps.Keys(s.held), crdt.LogID.Compare) {
		held := s.held[log]
		if held.Code != Fork || s.parting.proved[log] {
			continue
		}
		for _, r := range s.view[log.Scope].Receipts {
			if !covers(r, log, s.head(log).Seq) || s.role(r.Signer, r.Scope) != identity.RoleHub {
				continue
			}
			// The peer can't store it yet, so it doesn't count as given.
			s.put(laneControl, s.resting(r.Signer, r.Scope, &item{bytes: s.encodeWhole(r)}))
			s.parting.proved[log], s.parting.insisted[log], s.met = true, 0, false
			s.insist(log, held.UpTo, false)
			return true
		}
	}
	return false
}

// unmatched handles a verified receipt for entries that aren't stored here. If it is a hub's, the peer may hold the
// winning history of a fork, so the two compare their digests again.
func (s *Session) unmatched(r *identity.Receipt) {
	if s.withinOffice() && s.role(r.Signer, r.Scope) == identity.RoleHub {
		s.parting.proofs[r.Scope], s.met = r, false
	}
}

// differs handles a segment that conflicts with the stored log. If it follows a stored entry, one history wins.
// Otherwise it is refused, and the peer searches for the fork point. prev is the chain hash before the segment.
func (s *Session) differs(seg *wire.Segment, prev crdt.Hash) {
	from := seg.First - 1
	refuse := func() { s.declineLog(seg, Refuse(Fork, "log %s, seq %d", seg.Log, seg.First), from) }
	choose := func() {
		own, peer := s.rivals(seg.Log, seg.First, seg.Last())
		switch {
		case s.branched(seg):
			refuse()
		case peer > own:
			s.giveWay(seg)
		default:
			refuse()
			s.insist(seg.Log, from, own == peer)
		}
	}
	if from == 0 {
		choose()
		return
	}
	s.look([]identity.LogHead{{Log: seg.Log, Head: crdt.Head{Seq: from, Hash: prev}}}, choose, refuse)
}

// maxAuthorOffers is how often a session offers the history of the device's own log against the peer's. The peer gives
// way to an author only after a refusal that has reached it at the right moment, so each refusal needs a new offer.
const maxAuthorOffers = 8

// insist offers the peer this side's history of a forked log after seq from. If both histories rank the same
// (equal), neither side yields, and both leave the log alone until one has synced with a higher rank.
func (s *Session) insist(log crdt.LogID, from uint64, equal bool) {
	switch {
	case equal:
		s.partsAt(log, from)
		s.holdBack(log, Refuse(Fork, "log %s, seq %d", log, from+1), from)
	case s.parting.insisted[log] == 0, log.Device == s.own.Device && s.parting.insisted[log] < maxAuthorOffers:
		s.parting.insisted[log]++
		delete(s.held, log)
		s.parting.former[log] += s.unsend(log)
		s.partsAt(log, from)
	}
}

// askForWinner asks a peer of a higher role for its history of a log after seq from. Release 1.0.0 drops its own offer
// if our heads arrive just after it, but it answers this.
func (s *Session) askForWinner(log crdt.LogID, from uint64) {
	if head := s.head(log).Seq; s.alone == nil && ranks[s.peer.Role] > ranks[s.own.Role] && from < head {
		s.want(log, from+1, head)
	}
}

// askAsAuthor does the same before this device holds back its own log from a machine of its office. Either it has to
// take that history, or the peer has ignored a hub's receipt and gives way only once its own history is refused.
func (s *Session) askAsAuthor(log crdt.LogID, from uint64) {
	head := s.head(log).Seq
	if log.Device != s.own.Device || !s.withinOffice() || from >= head {
		return
	}
	if own, _ := s.rivals(log, from+1, head); own == 0 || s.parting.proved[log] {
		s.want(log, from+1, head)
	}
}

// giveWay replaces the stored history with the peer's segment.
func (s *Session) giveWay(seg *wire.Segment) {
	s.question(Ingest{Certificate: s.news(seg.Log.Device), Segment: seg, Instead: true}, func() {
		if s.no != nil {
			s.declineLog(seg, s.no, 0)
			return
		}
		s.stale, s.in.other = true, true
		s.met, s.healed = false, 0 // Receipts for the losing history are gone, which only the heads tell the peer.
		s.fresh[seg.Log], s.tags = seg.Seal.Head(), nil
		s.parting.former[seg.Log] += s.unsend(seg.Log)
		k := Known{seg.Last(), short(seg.Seal.Hash)}
		s.out.given[seg.Log], s.out.sent[seg.Log] = k, k
		delete(s.again, seg.Log)
		s.known(seg)
	})
}

// branched reports whether a segment belongs to a losing branch that an older version kept, and lists in its heads
// under a crdt.BranchName.
func (s *Session) branched(seg *wire.Segment) bool {
	for _, raw := range seg.Entries {
		if _, is := s.out.given[crdt.BranchName(seg.Log, wire.ChainHash(raw))]; is {
			return true
		}
	}
	return false
}
