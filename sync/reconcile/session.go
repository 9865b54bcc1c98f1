package reconcile

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/sync/identity"
)

// Session is one side of a sync session between two devices. It is not safe for concurrent use. Its methods return no
// errors: a failure results in a Close action.
type Session struct {
	config Config
	own    identity.Claims
	peer   identity.Claims     // once known, from memory or the peer's hello
	dir    *identity.Directory // the certificates of this session
	certs  int                 // how many were sent to this side

	view  View
	fresh map[crdt.LogID]crdt.Head // stored since the view was read
	stale bool                     // something was stored, so the view is outdated
	moved bool                     // the view has changed since the first message
	busy  bool                     // another frame waits to be read
	tags  map[[4]byte]crdt.LogID   // of the view; nil: to be made

	said      uint8        // this side's first message: kindHello or kindResume
	first     bool         // whether the peer's came
	counter   uint64       // the session counter in it
	informed  bool         // what the peer holds is known or believed
	scopes    []crdt.Scope // that are shared, sorted
	listed    []crdt.Scope // the scopes that messages refer to by index; a bundle may list unshared ones
	lanes     map[crdt.Scope]*lane
	theirs    word // the peer's newest status
	ours      word
	answering bool // the peer has sent its status, and awaits ours
	met       bool // both hold the same, or did and know what has changed since
	caughtUp  bool // the peer shares Raft, and all that it stated as its heads is held here
	stated    bool // heads were sent that wait for the peer's
	healed    int  // exchanges of heads after differing digests
	plain     bool // the memory was wrong, so segments are self-contained until the digests agree

	out      sending
	in       receiving
	held     map[crdt.LogID]Held // logs held back from this peer, and why
	again    map[crdt.LogID]Held // those that are tried again in this session, after all others
	parting  parting
	content  content
	arrivals arrivals
	ahead    aheadReceipts
	early    [][]byte // asides sent with the first message

	memory  Memory // as it was, with the counters of this session
	outbox  [][]byte
	batch   [][]byte // to be sent together
	size    int      // of the batch, in bytes
	writing bool     // a Send has not been answered by Written
	ask     Action   // a question, until Next hands it out
	then    func()   // what to do with its answer
	asked   bool     // it was handed out
	hashes  []crdt.Hash
	base    *crdt.Entry
	salt    *wire.Salt
	signed  *identity.Receipt
	refusal *Refusal // of this session
	no      *Refusal // of what was asked last
	used    uint64   // bytes of frames, both ways
	late    bool     // the session's time is up
	closed  bool
	alone   *alone // set if the session reads or writes a bundle
}

// word is the status that a side last announced in a resume or level message: its digest and its count of items taken.
type word struct {
	valid  bool
	digest Hash
	done   uint64 // items of the other side's that it took
	more   bool   // items of its own follow
}

// lane tracks, for one shared scope, which receipts the peer has and which are to be sent next.
type lane struct {
	scope crdt.Scope
	// given is the weight of the newest receipt that the peer has or was sent, per
	// signer.
	given map[crdt.Device]uint64
	// due is each signer's next receipt to send. Newer ones don't displace it, because the newest may always cover
	// entries that haven't been sent yet.
	due map[crdt.Device]*identity.Receipt
	// base is the newest own receipt that the peer has or was sent, sure the newest
	// that it is known to have.
	base, sure *identity.Receipt
	// again is set if the peer couldn't decode a delta.
	again bool
}

// New starts a session with a peer. It fails if this side's own certificate or configuration is invalid.
func New(config Config, view View) (*Session, error) {
	s, err := open(config, view)
	if err != nil {
		return nil, err
	}
	s.recall()
	if r := s.revoked(config.Peer); r != nil {
		s.Refuse(r)
		return s, nil
	}
	if err := s.greet(); err != nil {
		return nil, fmt.Errorf("session: hello: %w", err)
	}
	return s, nil
}

// open validates the configuration and builds a session.
func open(config Config, view View) (*Session, error) {
	dir, err := identity.New(config.Root)
	if err != nil {
		return nil, fmt.Errorf("session: %w", err)
	}
	for _, cert := range config.Authorities {
		if _, err := dir.AddAuthority(cert); err != nil {
			return nil, fmt.Errorf("session: an authority: %w", err)
		}
	}
	own, err := dir.Add(config.Own)
	if err != nil {
		return nil, fmt.Errorf("session: own certificate: %w", err)
	}
	config.Scopes = slices.Sorted(slices.Values(config.Scopes))
	config.Window = max(config.Window, MinWindow)
	s := &Session{
		config: config, own: own, dir: dir, view: view, fresh: map[crdt.LogID]crdt.Head{}, held: map[crdt.LogID]Held{}, again: map[crdt.LogID]Held{},
		lanes: map[crdt.Scope]*lane{}, out: newSending(), content: newContent(),
		arrivals: arrivals{asked: map[[32]byte]bool{}, waits: map[[32]byte]bool{}},
		parting:  newParting(),
	}
	for i, scope := range config.Scopes {
		switch {
		case i > 0 && scope == config.Scopes[i-1]:
			return nil, fmt.Errorf("session: scope %q twice", scope)
		case !own.Covers(scope):
			return nil, fmt.Errorf("session: scope %q: %w", scope, identity.ErrScope)
		}
	}
	for _, p := range config.Staged {
		if int(p.Lane) < len(s.in.lanes) && uint64(len(p.Bytes)) <= p.Total && p.Total <= maxTotal(p.Lane) {
			s.in.lanes[p.Lane] = incoming{Staged: p, kept: len(p.Bytes)}
		}
	}
	if len(config.Scopes) == 0 {
		return nil, errors.New("session: no scope to share")
	}
	s.learnGroups()
	return s, nil
}

// greet sends the first message: a resume if the peer is remembered, and otherwise a hello.
func (s *Session) greet() error {
	var first any
	if s.informed {
		digest := s.digest()
		s.said = kindResume
		s.ours = word{valid: true, digest: digest, more: s.hasMore()}
		first = resume{
			Kind: kindResume, Format: Version, Digest: digest, Counter: s.memory.Mine, Took: s.memory.Took, More: flag(s.ours.more),
		}
	} else {
		s.said = kindHello
		way, err := s.dir.Way(s.config.Own)
		if err != nil {
			return err
		}
		h := hello{Kind: kindHello, Format: Version, Certificate: s.config.Own, Scopes: scopeTexts(s.config.Scopes), Counter: s.memory.Mine}
		if first = h; len(way) > 0 {
			first = vouched{Kind: h.Kind, Format: h.Format, Certificate: h.Certificate, Scopes: h.Scopes, Counter: h.Counter, Way: way}
		}
	}
	frame, err := encode(first)
	if err != nil {
		return err
	}
	s.announceStaged(false) // This comes before the peer sends them again.
	s.outbox = append(s.outbox, cut(frame)...)
	return nil
}

func flag(b bool) uint8 {
	if b {
		return 1
	}
	return 0
}

func scopeTexts(scopes []crdt.Scope) []string {
	out := make([]string, len(scopes))
	for i, s := range scopes {
		out[i] = string(s)
	}
	return out
}

// Peer returns the peer's claims, and whether its first message has been accepted.
func (s *Session) Peer() (identity.Claims, bool) { return s.peer, s.first }

// PeerCounter returns the session counter in the peer's first message, once Peer is known.
func (s *Session) PeerCounter() uint64 { return s.counter }

// Scopes returns the scopes that both sides serve, once Peer is known. From then on, the view that Changed is given
// needs no others. The caller must not modify them.
func (s *Session) Scopes() []crdt.Scope { return s.scopes }

// Met reports whether both sides are known to be in sync, apart from later changes that are in flight.
func (s *Session) Met() bool { return s.met }

// Changed gives the session this node's current state. Call it after Stored, before blocking, and whenever data arrives
// another way. A log that has become shorter has a hole, which the peer is asked to fill.
func (s *Session) Changed(view View) {
	before := s.view
	s.view, s.stale, s.tags = view, false, nil
	s.reconsiderChanged(before)
	s.release(func(log crdt.LogID, h Held) bool {
		return h.Code == Unreadable && (view[log.Scope].Heads[log].Seq != h.Own || s.basis(log) != h.Of)
	})
	s.moved = true
	if r := s.revoked(s.config.Peer); r != nil && s.alone == nil {
		s.Refuse(r)
		return
	}
	s.learnGroups()
	s.decidedAnew(before)
	gone := map[crdt.LogID]bool{} // logs that lost a fork
	for log, h := range s.fresh {
		gone[log] = h.Seq < before[log.Scope].Heads[log].Seq
		if view[log.Scope].Heads[log].Seq >= h.Seq {
			delete(s.fresh, log)
		}
	}
	if s.refusal != nil || !s.first {
		return
	}
	s.leaveToRaft(before)
	for _, scope := range s.scopes {
		for log, h := range before[scope].Heads {
			if now := view[scope].Heads[log].Seq; now < h.Seq && !gone[log] {
				delete(s.fresh, log)
				s.want(log, now+1, h.Seq)
			}
		}
	}
}

// revoked returns a refusal if a device is revoked in any scope that this side serves. It then gets nothing of any
// scope, so a thief has only what is on its disk. This is checked before the first message and on every new view.
func (s *Session) revoked(d crdt.Device) *Refusal {
	for _, scope := range s.config.Scopes {
		if s.isCut(d, scope) {
			return Refuse(Revoked, "device %s, scope %s", d, scope)
		}
	}
	return nil
}

func (s *Session) isCut(d crdt.Device, scope crdt.Scope) bool {
	_, cut := s.cutAt(crdt.LogID{Device: d, Scope: scope, Class: crdt.ClassRecords})
	return cut
}

// Written answers Send, once the frames have been written.
func (s *Session) Written() { s.writing = false }

// Late tells the session that its time is up, after which only urgent items are sent.
func (s *Session) Late() { s.late = true }

// Spent reports whether the session has used up its budget. Only urgent items continue, and the driver ends the session
// when they are through.
func (s *Session) Spent() bool { return s.overBudget() }

// Stored answers Ingest, Keep and Believe, once the data is durable.
func (s *Session) Stored() { s.answered() }

// Kept is how the driver reports that it has carried out a Stage, Append, Note or Aside action.
func (s *Session) Kept() { s.answered() }

// Declined is how the driver reports that the node refuses to store the data of the current action, and why.
func (s *Session) Declined(r *Refusal) {
	s.no = r
	s.answered()
}

// Hashes is the driver's answer to Look: each position's chain hash, zero if it isn't stored, or Gone if compacted.
func (s *Session) Hashes(hashes []crdt.Hash) {
	s.hashes = hashes
	s.answered()
}

// Based answers Base with the entry in carried form and its span's salt. Either is nil if it isn't stored.
func (s *Session) Based(entry []byte, salt *wire.Salt) {
	if entry != nil {
		e, err := wire.DecodeEntry(entry)
		if err != nil {
			s.Refuse(Refuse(Unavailable, "an entry that can't be decoded"))
			return
		}
		s.base = e
	}
	s.salt = salt
	s.answered()
}

// Signature answers Sign with the signed receipt.
func (s *Session) Signature(r *identity.Receipt) {
	s.signed = r
	s.answered()
}

// question asks the driver for an action, and calls then after the answer.
func (s *Session) question(a Action, then func()) { s.ask, s.then, s.asked = a, then, false }

func (s *Session) answered() {
	then := s.then
	s.ask, s.then, s.asked = nil, nil, false
	if then != nil && s.refusal == nil {
		then()
	}
	s.no, s.hashes, s.base, s.salt, s.signed = nil, nil, nil, nil, nil
	s.taken()
}

// Refuse ends the session. The peer is told, unless it refused, and then Next returns Close. Later calls do nothing.
func (s *Session) Refuse(r *Refusal) {
	if s.refusal != nil {
		return
	}
	s.refusal, s.ask, s.then, s.asked, s.outbox, s.batch, s.size = r, nil, nil, false, nil, nil, 0
	s.in.taking = false // it doesn't count as taken
	if frame, err := r.Frame(); err == nil && s.alone == nil {
		s.outbox = [][]byte{frame}
	}
}

// Next returns the next action for the driver, or nil if there is none until another event.
func (s *Session) Next() Action {
	switch {
	case s.closed:
		return nil
	case s.refusal != nil && (s.refusal.Remote || len(s.outbox) == 0 && !s.writing):
		s.closed = true
		return Close{Refusal: s.refusal}
	case s.refusal == nil && s.ask != nil && !s.asked:
		s.asked = true
		return s.ask
	case s.writing || s.asked:
		return nil
	case len(s.config.Stuck) > 0 && s.used == 0 && s.refusal == nil: // A stuck peer speaks first.
		return nil
	}
	if s.refusal == nil && s.alone == nil {
		s.fill()
	} else if s.refusal == nil {
		s.write()
	}
	if s.refusal == nil && s.ask != nil {
		s.asked = true
		return s.ask
	}
	if len(s.outbox) > 0 { // there is a refusal
		s.flush()
	}
	if len(s.batch) == 0 {
		return nil
	}
	frames := s.batch
	s.batch, s.size, s.writing = nil, 0, true
	for _, f := range frames {
		s.used += uint64(len(f))
	}
	s.overspent()
	return Send{Frames: frames}
}

// overspent ends a session that has exceeded its hard limit.
func (s *Session) overspent() {
	if hard := s.config.Budget.Hard; hard > 0 && s.used > hard && s.refusal == nil {
		s.Refuse(Refuse(Budget, "%d bytes", s.used))
	}
}

// say queues a control message for the peer, which isn't counted or acknowledged. For a bundle it is saved as a reply.
func (s *Session) say(m any) {
	if s.alone != nil {
		s.alone.note(m)
		return
	}
	frame, err := encode(m)
	switch {
	case s.refusal != nil:
	case err != nil:
		s.Refuse(Refuse(Unavailable, "a message that can't be encoded"))
	case len(s.outbox) >= maxOutbox:
		s.Refuse(Refuse(Limit, "%d answers that were not read", len(s.outbox)))
	default:
		s.outbox = append(s.outbox, frame)
	}
}

// maxOutbox bounds the answers that a peer can call for without reading them.
const maxOutbox = 256

// learn verifies a certificate, and returns its device's current claims, which may come from a newer stored one.
func (s *Session) learn(cert []byte) (identity.Claims, *Refusal) {
	if s.certs++; s.certs > MaxCertificates {
		return identity.Claims{}, Refuse(Limit, "certificate %d", s.certs)
	}
	c, err := s.dir.Add(cert)
	if err != nil {
		return c, Refuse(Certificate, "%v", err)
	}
	counts, _ := s.claims(c.Device)
	return counts, nil
}

// claims returns a device's current claims, from this session or from the node.
func (s *Session) claims(d crdt.Device) (identity.Claims, bool) {
	if known, ok := s.config.Known(d); ok && !s.adopt(d, known) {
		return identity.Claims{}, false
	}
	return s.dir.ByDevice(d)
}

// writer returns the claims and certificate under which a device writes or wrote in a scope, from this session or from
// the node.
func (s *Session) writer(d crdt.Device, scope crdt.Scope) (identity.Claims, []byte, bool) {
	if _, cert, ok := s.config.Writer(d, scope); ok && !s.adopt(d, cert) {
		return identity.Claims{}, nil, false
	}
	return s.dir.Writer(d, scope)
}

// adopt adds a certificate that the node knows to the session's, and reports whether it is valid. A device's current
// certificate is verified only once in a session.
func (s *Session) adopt(d crdt.Device, cert []byte) bool {
	if held, ok := s.dir.Certificate(d); ok && bytes.Equal(held, cert) {
		return true
	}
	_, err := s.dir.Add(cert)
	return err == nil
}

// news returns a device's current certificate if the node doesn't have it yet, and otherwise nil.
func (s *Session) news(d crdt.Device) []byte {
	cert, _ := s.dir.Certificate(d)
	if known, _ := s.config.Known(d); bytes.Equal(known, cert) {
		return nil
	}
	return cert
}

// head returns this node's head of a log.
func (s *Session) head(log crdt.LogID) crdt.Head {
	if c := s.view[log.Scope].Checkpoint; log == authority(log.Scope) {
		return crdt.Head{Seq: c.At.Index, Hash: c.Hash}
	}
	if f, news := s.fresh[log]; news {
		return f
	}
	return s.view[log.Scope].Heads[log]
}

// share notes which scopes both sides serve.
func (s *Session) share(theirs []crdt.Scope) {
	s.scopes = nil
	clear(s.lanes)
	for _, scope := range s.config.Scopes {
		if slices.Contains(theirs, scope) {
			s.scopes = append(s.scopes, scope)
			s.lanes[scope] = &lane{scope: scope, given: map[crdt.Device]uint64{}, due: map[crdt.Device]*identity.Receipt{}}
		}
	}
	s.listed = s.scopes
}

// same records that the peer has exactly what this side has.
func (s *Session) same() {
	s.met, s.healed, s.plain = true, 0, false
	s.out.doubt, s.out.plan = nil, nil
	clear(s.out.unfinished)
	for _, scope := range s.scopes {
		l, h := s.lanes[scope], s.view[scope]
		now := s.decided(scope)
		if _, held := s.held[authority(scope)]; held {
			now.Named = s.out.decidedSure[scope].Named
		}
		s.out.decided[scope], s.out.decidedSure[scope] = now, now
		for log, head := range h.Heads {
			if s.held[log].Code == 0 {
				s.out.given[log] = Known{head.Seq, short(head.Hash)}
			}
		}
		for _, r := range h.Receipts {
			if !s.blocked(r) {
				l.given[r.Signer] = weight(r)
			}
		}
		if own := h.receipt(s.own.Device); own != nil && l.given[s.own.Device] == weight(own) {
			l.base, l.sure = own, own
		}
		for _, d := range s.devices(scope) {
			s.out.told[d] = s.certificate(d)
		}
	}
	s.out.sent = maps.Clone(s.out.given)
}
