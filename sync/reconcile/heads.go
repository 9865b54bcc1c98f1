package reconcile

import (
	"crypto/sha256"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
)

const headsAll = 1

// maxHealed is how often a session exchanges heads because of an unexplained difference in the digests.
const maxHealed = 2

// certificate returns the hash of a device's current certificate, or zero if none is stored.
func (s *Session) certificate(d crdt.Device) Hash {
	cert, ok := s.config.Known(d)
	if !ok {
		return Hash{}
	}
	return hashOf(cert)
}

// devices returns the authors of a scope's stored logs and receipts, sorted.
func (s *Session) devices(scope crdt.Scope) []crdt.Device {
	seen := map[crdt.Device]bool{}
	for log := range s.view[scope].Heads {
		seen[log.Device] = true
	}
	for _, r := range s.view[scope].Receipts {
		seen[r.Signer] = true
	}
	return sortedDevices(seen)
}

// standing returns the heads of a scope. With asPeer, it leaves out what is held back from the peer.
func (s *Session) standing(scope crdt.Scope, asPeer bool) scopeHeads {
	h := s.view[scope]
	rows := map[crdt.LogID]Known{}
	for log, head := range h.Heads {
		k := Known{head.Seq, short(head.Hash)}
		if held, ok := s.held[log]; ok && asPeer && held.UpTo < head.Seq {
			k = s.out.given[log]
			if held.Code == Fork { // each has its own history, and knows it
				k = Known{}
			}
		}
		if k.Seq > 0 {
			rows[log] = k
		}
	}
	weights := map[crdt.Device]uint64{}
	for _, r := range h.Receipts {
		if !s.stands(r) {
			continue
		}
		w := weight(r)
		if asPeer && s.blocked(r) {
			w = s.lanes[scope].given[r.Signer]
		}
		if w > 0 {
			weights[r.Signer] = w
		}
	}
	m := s.rows(scope, rows, weights)
	now := s.decided(scope)
	if _, held := s.held[authority(scope)]; held && asPeer {
		now.Named = s.out.decidedSure[scope].Named
	}
	m.Checkpoint = now.state()
	return m
}

// rows builds one scope's part of a heads message, from its logs' heads and how many entries each receipt covers.
func (s *Session) rows(scope crdt.Scope, rows map[crdt.LogID]Known, weights map[crdt.Device]uint64) scopeHeads {
	m := scopeHeads{Scope: string(scope)}
	byDevice := map[crdt.Device][]crdt.LogID{}
	for _, log := range spoken(rows, nil) {
		byDevice[log.Device] = append(byDevice[log.Device], log)
	}
	signers := sortedDevices(weights)
	signers = signers[:min(len(signers), MaxSigners)]
	for _, d := range signers {
		byDevice[d] = append(byDevice[d], nil...)
	}
	for _, d := range sortedDevices(byDevice) {
		dh := deviceHeads{Device: d, Certificate: s.certificate(d)}
		for _, log := range byDevice[d] {
			dh.Logs = append(dh.Logs, logHead{Incarnation: log.Incarnation, Class: log.Class, Seq: rows[log].Seq, Hash: rows[log].Hash})
		}
		m.Devices = append(m.Devices, dh)
	}
	for _, d := range signers {
		m.Receipts = append(m.Receipts, receiptWeight{Signer: d, Entries: weights[d]})
	}
	return m
}

type digested struct {
	_            struct{} `cbor:",toarray"`
	Certificates [2]Hash
	Scopes       []scopeHeads
}

// digest returns a 16-byte hash of the shared scopes' state, without what is held back from the peer. Equal digests
// mean equal states.
func (s *Session) digest() Hash {
	d := digested{Certificates: [2]Hash{hashOf(s.config.Own), s.certificate(s.peer.Device)}}
	slices.SortFunc(d.Certificates[:], func(a, b Hash) int { return slices.Compare(a[:], b[:]) })
	for _, scope := range s.scopes {
		d.Scopes = append(d.Scopes, s.standing(scope, true))
	}
	b, err := wire.Marshal(d)
	if err != nil {
		s.Refuse(Refuse(Unavailable, "a digest that can't be encoded"))
	}
	h := sha256.Sum256(append([]byte("vungxa digest 1\x00"), b...))
	return Hash(h[:16])
}

// state queues a heads message, which tells the peer what this node holds in every shared scope.
func (s *Session) state() {
	s.out.heads = 0
	m := heads{Kind: kindHeads, Done: s.in.done}
	for _, scope := range s.scopes {
		m.Scopes = append(m.Scopes, s.standing(scope, false))
	}
	b, err := encode(m)
	if err != nil {
		s.Refuse(Refuse(Unavailable, "heads: %v", err))
		return
	}
	s.counted()
	s.put(laneControl, &item{bytes: b})
}

// takeHeads replaces what is known of the peer with its stated heads, even if they are lower.
func (s *Session) takeHeads(m *heads) {
	for _, sc := range m.Scopes {
		if !slices.Contains(s.scopes, crdt.Scope(sc.Scope)) {
			s.Refuse(Refuse(Scope, "heads of scope %+q, which is not shared", sc.Scope))
			return
		}
	}
	if refusal := s.takenUpTo(m.Done); refusal != nil {
		s.Refuse(refusal)
		return
	}
	s.out.given, s.out.told = map[crdt.LogID]Known{}, map[crdt.Device]Hash{}
	clear(s.out.decidedSure)
	s.out.doubt, s.out.plan = nil, nil
	for _, scope := range s.scopes {
		clear(s.lanes[scope].given)
		clear(s.lanes[scope].due)
	}
	if s.informed {
		s.plain = true
	}
	s.statedRows(m)
	for _, it := range s.out.flight {
		if it.receipt != nil {
			s.lanes[it.receipt.Scope].given[it.receipt.Signer] = weight(it.receipt)
		}
	}
	s.rebuildSent()
	s.informed, s.met, s.in.heads = true, false, true
	if s.stated {
		s.stated = false
	} else {
		s.out.heads = headsAll
	}
}

func (s *Session) statedRows(m *heads) {
	for _, sc := range m.Scopes {
		scope := crdt.Scope(sc.Scope)
		s.out.decidedSure[scope] = sc.Checkpoint.decided()
		for _, d := range sc.Devices {
			if d.Certificate != (Hash{}) {
				s.out.told[d.Device] = d.Certificate
			}
			for _, row := range d.Logs {
				log := crdt.LogID{Device: d.Device, Incarnation: row.Incarnation, Scope: scope, Class: row.Class}
				s.out.given[log] = Known{row.Seq, row.Hash}
				s.gotPast(log, row.Seq)
				if _, now := s.parting.at[log]; !now && s.held[log].Code == Fork { // what the peer has may have changed
					delete(s.held, log)
				}
				if s.parting.insisted[log] > 0 && s.held[log].Code == 0 && row.Seq > s.head(log).Seq {
					s.partsAt(log, s.parting.at[log]) // These heads have crossed our offer of the winning history.
				}
				if own := s.head(log); own.Seq == row.Seq && short(own.Hash) != row.Hash && s.parting.begins(log) && s.held[log].Code != Fork {
					s.probe(log, row.Seq)
				}
			}
		}
		l := s.lanes[scope]
		for _, r := range sc.Receipts {
			l.given[r.Signer] = r.Entries
		}
		if l.base != nil && l.given[s.own.Device] != weight(l.base) {
			l.base = nil
		}
		l.sure = l.base
	}
}

func (s *Session) takeWhole(m *whole) {
	if m.Scope >= uint(len(s.listed)) {
		s.Refuse(Refuse(Malformed, "scope %d of %d", m.Scope, len(s.listed)))
		return
	}
	l := s.lanes[s.listed[m.Scope]]
	l.again = true
	if s.alone != nil { // for the next writing
		l.base, l.sure = nil, nil
	}
	s.out.plan = nil
}

func (s *Session) takeLevel(m *level) {
	if refusal := s.takenUpTo(m.Done); refusal != nil {
		s.Refuse(refusal)
		return
	}
	s.theirs = word{valid: true, digest: m.Digest, done: m.Done}
	s.answering = true // it doesn't know yet that both hold the same
}

// speak sends this side's digest, in a level message, when there is nothing more to send and its state has changed
// since the last one. It compares the peer's digest to find out whether both are in sync, and reports whether it did
// anything.
func (s *Session) speak() bool {
	if s.met && !s.answering || !s.first || !s.informed || s.busy || s.stale || s.in.taking || s.unsettled() {
		return false
	}
	s.answering = false
	now := word{valid: true, digest: s.digest(), done: s.in.done}
	agreed := s.theirs.digest == now.digest
	promised := s.ours.more && s.out.count == 0 // resume promised items, but none were sent
	if !s.ours.valid || s.ours.digest != now.digest || s.ours.done != now.done || promised {
		s.ours = now
		s.counted()
		frame, err := encode(level{Kind: kindLevel, Done: now.done, Digest: now.digest})
		if err != nil {
			s.Refuse(Refuse(Unavailable, "a digest that can't be encoded"))
			return true
		}
		s.add(frame)
		if agreed {
			s.same()
		}
		return true
	}
	switch {
	case agreed:
		s.same()
	case s.theirs.valid && !s.theirs.more && s.theirs.done == s.out.count && s.healed < maxHealed && !s.stated:
		s.healed++
		s.theirs.valid, s.stated, s.out.heads = false, true, headsAll
		return true
	}
	return false
}

// unsettled reports whether anything is still to be sent, or awaits a reply.
func (s *Session) unsettled() bool {
	if s.parting.active {
		return true
	}
	if s.overBudget() {
		return true // the rest waits for another session
	}
	for lane := range laneContent {
		if s.due(lane) {
			return true
		}
	}
	return false
}
