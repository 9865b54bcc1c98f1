package reconcile

import (
	"crypto/ed25519"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/sync/identity"
)

// weight is the number of entries that a receipt covers. A signer's heads only
// grow, so it orders the receipts of one signer and scope.
func weight(r *identity.Receipt) (entries uint64) {
	for _, h := range r.Heads {
		entries += h.Head.Seq
	}
	return entries
}

// Newer reports whether a receipt replaces held, the stored one of the same signer and scope, which may be nil. It must
// cover all that held does, and more. A signer that seems to go back was restored, and its earlier receipt stays until
// it covers more.
func Newer(r, held *identity.Receipt) bool {
	if held == nil {
		return true
	}
	lost := func(h identity.LogHead) bool { return !covers(r, h.Log, h.Head.Seq) }
	return weight(r) > weight(held) && !slices.ContainsFunc(held.Heads, lost)
}

// Owes returns the heads for this device's next receipt, and whether one is due because it has others' entries that its
// last receipt doesn't cover. Its own writes need no receipt, but those under another of its incarnations may be a
// copy's, and do. Heads never go back, even for a log that now has a hole being filled.
func (h Holding) Owes(own crdt.Device) ([]identity.LogHead, bool) {
	said := h.receipt(own)
	standing := maps.Clone(h.Heads)
	if said != nil {
		for _, s := range said.Heads {
			if standing[s.Log].Seq < s.Head.Seq {
				standing[s.Log] = s.Head
			}
		}
	}
	var heads []identity.LogHead
	owes := false
	for _, log := range spoken(standing, said) {
		head := standing[log]
		heads = append(heads, identity.LogHead{Log: log, Head: head})
		others := log.Device != own || h.Writes != crdt.Incarnation{} && log.Incarnation != h.Writes
		owes = owes || others && !covers(said, log, head.Seq)
	}
	return heads, owes
}

func covers(r *identity.Receipt, log crdt.LogID, seq uint64) bool {
	return r != nil && r.Covers(crdt.Dot{Log: log, Seq: seq})
}

func (h Holding) receipt(signer crdt.Device) *identity.Receipt {
	i := slices.IndexFunc(h.Receipts, func(r *identity.Receipt) bool { return r.Signer == signer })
	if i < 0 {
		return nil
	}
	return h.Receipts[i]
}

// receiptsDue are the receipts that the peer lacks and will be able to check: it
// has been sent every entry that they name.
func (s *Session) receiptsDue() []*identity.Receipt {
	p := s.planned()
	if p.weighed {
		return p.receipts
	}
	p.weighed, p.receipts = true, nil
	lacksSome := false
	for _, scope := range p.scopes {
		l := s.lanes[scope]
		for _, newest := range s.view[scope].Receipts {
			asked := newest.Signer == s.own.Device && l.again
			newest = s.takeable(newest)
			if weight(newest) <= l.given[newest.Signer] && !asked || !s.stands(newest) {
				continue
			}
			if s.lacksCertificate(newest.Signer) {
				continue
			}
			lacksSome = true
			r := l.next(newest)
			if !slices.ContainsFunc(r.Heads, func(h identity.LogHead) bool { return s.out.sent[h.Log].Seq < h.Head.Seq }) {
				p.receipts = append(p.receipts, r)
			}
		}
	}
	if !lacksSome && p.empty() {
		p.scopes = nil
	}
	return p.receipts
}

// next returns which receipt of newest's signer to send: an earlier one that is still waiting, or else newest itself.
func (l *lane) next(newest *identity.Receipt) *identity.Receipt {
	r := l.due[newest.Signer]
	if r == nil || weight(r) <= l.given[newest.Signer] {
		r = newest
		l.due[newest.Signer] = r
	}
	return r
}

// stands reports whether a receipt is exchanged with the peer. A revoked device's isn't, since a stolen box could sign
// for what it never stored; those received earlier stay stored. In scopes that reach every commune, only hubs' receipts
// and the two sides' own are, or every device would send one for each entry to all others.
func (s *Session) stands(r *identity.Receipt) bool {
	if s.isCut(r.Signer, r.Scope) {
		return false
	}
	if !aboveCommunes(r.Scope) || r.Signer == s.own.Device || r.Signer == s.peer.Device {
		return true
	}
	c, _, _ := s.config.Writer(r.Signer, r.Scope)
	return c.Role == identity.RoleHub
}

// takeable returns a receipt in a form that the peer can check. If this device's own covers entries that are held back,
// it returns a reduced, unsigned copy; otherwise none of its receipts would reach the peer again.
func (s *Session) takeable(r *identity.Receipt) *identity.Receipt {
	if r.Signer != s.own.Device || !s.blocked(r) {
		return r
	}
	less := &identity.Receipt{Signer: r.Signer, Scope: r.Scope}
	for _, h := range r.Heads {
		if s.beyond(h) {
			h.Head = s.shown(h.Log)
		}
		if h.Head.Seq > 0 {
			less.Heads = append(less.Heads, h)
		}
	}
	return less
}

// shown returns the head up to which the peer provably holds a log: the higher of that in its own receipt and that in
// the last receipt it has from this device, which the next must cover. Neither needs a hash that was compacted here.
func (s *Session) shown(log crdt.LogID) (head crdt.Head) {
	for _, r := range []*identity.Receipt{s.view[log.Scope].receipt(s.peer.Device), s.lanes[log.Scope].sure} {
		if r == nil {
			continue
		}
		if h, _ := r.Head(log); h.Seq > head.Seq && h.Seq <= s.out.given[log].Seq {
			head = h
		}
	}
	return head
}

// blocked reports whether a receipt covers entries that are held back from the peer, or lacks its certificate.
func (s *Session) blocked(r *identity.Receipt) bool {
	return len(s.held) > 0 && slices.ContainsFunc(r.Heads, s.beyond) || s.lacksCertificate(r.Signer)
}

// beyond reports whether a head is past what the peer has of a log that is held back.
func (s *Session) beyond(h identity.LogHead) bool {
	_, held := s.held[h.Log]
	return held && h.Head.Seq > s.out.given[h.Log].Seq
}

func (s *Session) passReceipt() {
	due := s.receiptsDue()
	if len(due) == 0 {
		return
	}
	if r := due[0]; r.Signature == ([ed25519.SignatureSize]byte{}) {
		s.question(Sign{Scope: r.Scope, Heads: r.Heads}, func() { s.putReceipt(s.signed) })
	} else {
		s.putReceipt(r)
	}
}

func (s *Session) putReceipt(r *identity.Receipt) {
	l := s.lanes[r.Scope]
	it := &item{receipt: r, before: l.given[r.Signer]}
	if r.Signer == s.own.Device && l.base != nil && !l.again && !s.plain && !s.config.SharesRaft {
		var err error
		if it.bytes, err = s.encodeDelta(r, l.base); err != nil {
			s.Refuse(Refuse(Unavailable, "receipt of device %s: it can't be encoded", r.Signer))
		}
	}
	if it.bytes == nil {
		it.bytes = s.encodeWhole(r)
	}
	s.put(laneControl, s.resting(r.Signer, r.Scope, it))
}

// encodeWhole encodes a receipt in full, or else ends the session.
func (s *Session) encodeWhole(r *identity.Receipt) []byte {
	b, err := r.Encode()
	if err == nil {
		b, err = encode(carrier{Kind: kindReceipt, Item: b})
	}
	if err != nil {
		s.Refuse(Refuse(Unavailable, "receipt of device %s: it can't be encoded", r.Signer))
	}
	return b
}

// encodeDelta encodes this device's receipt as its difference from base. It returns nil if that isn't possible.
func (s *Session) encodeDelta(r, base *identity.Receipt) ([]byte, error) {
	m := delta{
		Kind: kindDelta, Scope: uint(slices.Index(s.listed, r.Scope)), Epoch: r.HubEpoch - base.HubEpoch, Index: r.Index - base.Index, Signature: r.Signature,
	}
	if r.HubEpoch < base.HubEpoch || r.Index < base.Index {
		return nil, nil
	}
	for i, h := range base.Heads {
		now, ok := r.Head(h.Log)
		if !ok || now.Seq < h.Head.Seq {
			return nil, nil
		}
		if now.Seq > h.Head.Seq {
			m.Grown = append(m.Grown, mustEncode(i), mustEncode(now.Seq-h.Head.Seq))
		}
	}
	for _, h := range r.Heads {
		if _, ok := base.Head(h.Log); !ok {
			m.Grown = append(m.Grown, s.name(h.Log), mustEncode(h.Head.Seq))
		}
	}
	if len(m.Grown) > 2*MaxLogs {
		return nil, nil
	}
	return encode(m)
}

func (s *Session) takeReceipt(item []byte) {
	r, err := identity.DecodeReceipt(item)
	if err != nil {
		s.Refuse(Refuse(Malformed, "receipt"))
		return
	}
	if !slices.Contains(s.scopes, r.Scope) {
		s.declineReceipt(r.Signer, Refuse(Scope, "receipt of device %s: scope %q is not shared", r.Signer, r.Scope))
		return
	}
	if !s.waitsForRaft(r) {
		s.weighWhole(r)
	}
}

// weighWhole verifies and stores a receipt that came in full, not as a delta. A bad signature is refused as a forgery.
func (s *Session) weighWhole(r *identity.Receipt) {
	s.weigh(r, func() {
		s.declineReceipt(r.Signer, Refuse(Receipt, "receipt of device %s", r.Signer))
	})
}

// weigh verifies a received receipt and has it stored, or calls forged if its signature is bad. One that covers entries
// not stored here is silently ignored: the sender's memory is wrong, and an exchange of heads will correct it.
func (s *Session) weigh(r *identity.Receipt, forged func()) {
	c, _, ok := s.writer(r.Signer, r.Scope)
	if !ok {
		s.declineReceipt(r.Signer, Refuse(Certificate, "device %s: none was sent", r.Signer))
		return
	}
	if !c.Covers(r.Scope) {
		s.declineReceipt(r.Signer, Refuse(Scope, "receipt of device %s, scope %q", r.Signer, r.Scope))
		return
	}
	if s.isCut(r.Signer, r.Scope) {
		s.declineReceipt(r.Signer, Refuse(Revoked, "receipt of device %s", r.Signer))
		return
	}
	if !s.holdsReceipt(r) && r.Verify(s.dir) != nil {
		forged()
		return
	}
	var below []identity.LogHead
	for _, h := range r.Heads {
		held := s.head(h.Log)
		switch {
		case held.Seq < h.Head.Seq:
			s.misremembered()
			s.unmatched(r)
			return
		case held.Seq > h.Head.Seq:
			below = append(below, h)
		case held.Hash != h.Head.Hash:
			s.unmatched(r)
			return
		}
	}
	s.look(below, func() { s.believe(r) }, func() { s.unmatched(r) })
}

// holdsReceipt reports whether this very receipt is held, and so was verified before.
func (s *Session) holdsReceipt(r *identity.Receipt) bool {
	held := s.view[r.Scope].receipt(r.Signer)
	return held != nil && held.Signature == r.Signature && held.HubEpoch == r.HubEpoch && held.Index == r.Index &&
		slices.Equal(held.Heads, r.Heads)
}

// believe records a verified receipt, and has it stored if it is newer.
func (s *Session) believe(r *identity.Receipt) {
	l, h := s.lanes[r.Scope], s.view[r.Scope]
	if l.given[r.Signer] < weight(r) {
		l.given[r.Signer] = weight(r)
		s.reconsider(r.Scope)
	}
	if r.Signer == s.peer.Device {
		for _, head := range r.Heads {
			s.peerHolds(head.Log, Known{head.Head.Seq, short(head.Head.Hash)})
		}
	}
	if !Newer(r, h.receipt(r.Signer)) {
		if r.Signer == s.peer.Device && !s.holdsReceipt(r) { // The peer may have lost what it had signed for.
			s.misremembered()
		}
		return
	}
	s.question(Keep{Certificate: s.news(r.Signer), Receipt: r}, func() {
		if s.no != nil {
			s.declineReceipt(r.Signer, s.no)
			return
		}
		s.stale = true
	})
}

// takeDelta rebuilds the peer's own receipt from a delta and its stored predecessor.
func (s *Session) takeDelta(m *delta) {
	if m.Scope >= uint(len(s.listed)) {
		s.Refuse(Refuse(Malformed, "scope %d of %d", m.Scope, len(s.listed)))
		return
	}
	scope := s.listed[m.Scope]
	lost := func() { s.say(whole{Kind: kindWhole, Scope: m.Scope}) }
	held := s.view[scope].receipt(s.peer.Device)
	if held != nil && held.Signature == m.Signature { // it has come before
		return
	}
	r, ok := s.grow(held, m)
	if held == nil || !ok {
		lost()
		return
	}
	var below []int
	var at []crdt.Pos
	for i, h := range r.Heads {
		if now := s.head(h.Log); now.Seq == h.Head.Seq {
			r.Heads[i].Head.Hash = now.Hash
		} else if h.Head.Hash == (crdt.Hash{}) {
			below, at = append(below, i), append(at, crdt.Pos{Log: h.Log, Seq: h.Head.Seq})
		}
	}
	if len(at) == 0 {
		s.weigh(r, lost)
		return
	}
	s.question(Look{At: at}, func() {
		for n, i := range below {
			if n < len(s.hashes) && s.hashes[n] != Gone {
				r.Heads[i].Head.Hash = s.hashes[n]
			}
		}
		s.weigh(r, lost)
	})
}

// grow rebuilds a receipt from its predecessor base and a delta, or returns false. Logs that grew get zero hashes.
func (s *Session) grow(base *identity.Receipt, m *delta) (*identity.Receipt, bool) {
	if base == nil {
		return nil, false
	}
	r := &identity.Receipt{
		Signer: base.Signer, Scope: base.Scope, HubEpoch: base.HubEpoch + m.Epoch, Index: base.Index + m.Index,
		Heads: slices.Clone(base.Heads), Signature: m.Signature,
	}
	for i := 0; i < len(m.Grown); i += 2 {
		var by uint64
		if err := wire.Unmarshal(m.Grown[i+1], 16, &by); err != nil || by == 0 {
			return nil, false
		}
		if log, ok := s.resolve(m.Grown[i]); ok {
			r.Heads = append(r.Heads, identity.LogHead{Log: log, Head: crdt.Head{Seq: by}})
			continue
		}
		var place uint
		if err := wire.Unmarshal(m.Grown[i], 16, &place); err != nil || place >= uint(len(base.Heads)) {
			return nil, false
		}
		r.Heads[place].Head = crdt.Head{Seq: r.Heads[place].Head.Seq + by}
	}
	slices.SortFunc(r.Heads, func(a, b identity.LogHead) int { return a.Log.Compare(b.Log) })
	return r, len(r.Heads) <= MaxLogs
}

func (s *Session) declineReceipt(d crdt.Device, r *Refusal) {
	s.decline(r, mustEncode(d), 0)
}
