// Package memlog is the simplest implementation of replica.Log. It keeps a node's logs in memory, with real entries,
// seals, certificates and receipts. The tests of reconcile and replica run on it, and it serves as a reference for
// other engines. It trusts nothing, and verifies again whatever a session passes to it.
package memlog

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// Node is an in-memory device with its keys, logs and receipts. It is safe for concurrent use.
type Node struct {
	Keys        identity.Keys
	Claims      identity.Claims
	Certificate []byte
	Directory   *identity.Directory
	// SegmentEntries bounds the entries between two seals, and of a segment where
	// the seals allow.
	SegmentEntries int
	// HubEpoch is what a hub names in its receipts; 0 on others.
	HubEpoch uint64
	// Aside holds other devices' entries that lost a fork.
	Aside [][]byte

	mu          sync.Mutex // guards what follows
	incarnation crdt.Incarnation
	logs        map[crdt.LogID]*log
	receipts    map[crdt.Scope]map[crdt.Device]*identity.Receipt
	stamp       crdt.Stamp
	index       uint64
	changed     chan struct{}
	decisions   map[crdt.Scope]*decisions
}

// log is one log in memory, with its seals and salts. hashes[i] is the chain hash of entries[i], whose seq is i+1.
type log struct {
	entries [][]byte
	hashes  []crdt.Hash
	seals   []wire.Seal // rising
	salts   map[uint64]wire.Salt
}

// Key derives a private key from a name. It is for tests, and isn't secret.
func Key(name string) ed25519.PrivateKey {
	seed := sha256.Sum256([]byte("memlog key " + name))
	return ed25519.NewKeyFromSeed(seed[:])
}

// New returns a device whose keys are derived from its name, certified by root.
func New(root ed25519.PrivateKey, name string, role identity.Role, scopes ...crdt.Scope) (*Node, error) {
	n := &Node{
		Keys:           identity.Keys{Seal: Key(name + " seal"), Peer: Key(name + " peer")},
		SegmentEntries: wire.MaxSegmentEntries,
		logs:           map[crdt.LogID]*log{},
		receipts:       map[crdt.Scope]map[crdt.Device]*identity.Receipt{},
		changed:        make(chan struct{}),
	}
	if role == identity.RoleHub {
		n.HubEpoch = 1
	}
	id := sha256.Sum256([]byte(name))
	n.incarnation = crdt.Incarnation(id[:8])
	n.Claims = identity.Claims{
		Issuer: "memlog", Name: name, ID: [16]byte(id[16:]), Device: n.Keys.Device(), Role: role, Scopes: scopes,
		SealKey: identity.Public(n.Keys.Seal), PeerKey: identity.Public(n.Keys.Peer),
	}
	var err error
	if n.Certificate, err = identity.Issue(root, n.Claims); err != nil {
		return nil, err
	}
	if n.Directory, err = identity.New(identity.Public(root)); err != nil {
		return nil, err
	}
	_, err = n.Directory.Add(n.Certificate)
	return n, err
}

// Log returns the id of the node's own log of a scope and class.
func (n *Node) Log(scope crdt.Scope, class crdt.Class) crdt.LogID {
	n.mu.Lock()
	defer n.mu.Unlock()
	return crdt.LogID{Device: n.Claims.Device, Incarnation: n.incarnation, Scope: scope, Class: class}
}

// Save appends one entry that writes a text, and returns its position.
func (n *Node) Save(scope crdt.Scope, class crdt.Class, text string) (crdt.Pos, error) {
	return n.SaveValue(scope, class, text)
}

// SaveValue is like Save, for any value that CBOR can encode. A long byte string is cheap to pack and unpack, while a
// long text costs some milliseconds.
func (n *Node) SaveValue(scope crdt.Scope, class crdt.Class, v any) (crdt.Pos, error) {
	id := n.Log(scope, class)
	value, err := wire.Marshal(v)
	if err != nil {
		return crdt.Pos{}, err
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	n.stamp++
	pos, err := n.append(id, n.stamp, value)
	n.change()
	return pos, err
}

// SaveEntry appends an entry that fill completes. The entry comes with its place in the log, and fill sets its stamp,
// officer, pack and operations.
func (n *Node) SaveEntry(scope crdt.Scope, class crdt.Class, fill func(*crdt.Entry)) (crdt.Pos, error) {
	id := n.Log(scope, class)
	n.mu.Lock()
	defer n.mu.Unlock()
	defer n.change()
	return n.appendEntry(id, fill)
}

// append writes the next entry of a log of the node's own. n.mu is held.
func (n *Node) append(id crdt.LogID, stamp crdt.Stamp, value []byte) (crdt.Pos, error) {
	return n.appendEntry(id, func(e *crdt.Entry) {
		e.Stamp, e.Officer, e.Pack = stamp, "một cửa", crdt.Pack{ID: "commune", Version: 1}
		e.Ops = []crdt.Op{{
			Collection: "dossiers", Record: crdt.Ref{Dot: crdt.Dot{Log: id, Seq: 1}}, Field: 1, Value: value,
		}}
	})
}

func (n *Node) appendEntry(id crdt.LogID, fill func(*crdt.Entry)) (crdt.Pos, error) {
	l := n.log(id)
	e := &crdt.Entry{Log: id, Seq: l.len() + 1, Prev: l.hashAt(l.len())}
	fill(e)
	span := wire.Span(e.Seq)
	l.salts[span] = salt(id, span)
	e.Key = wire.EntryKey(l.salts[span], e.Seq)
	b, err := wire.EncodeEntry(e)
	if err != nil {
		return crdt.Pos{}, err
	}
	l.add(b)
	return crdt.Pos{Log: id, Seq: e.Seq}, nil
}

// salt derives a span's salt from its name, which is good enough for tests.
func salt(id crdt.LogID, span uint64) wire.Salt {
	h := sha256.Sum256(fmt.Appendf(nil, "memlog salt %v %d", id, span))
	return wire.Salt(h[:16])
}

// Renew begins a new incarnation, as a node does whose store was restored.
func (n *Node) Renew(i crdt.Incarnation) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.incarnation = i
}

// Incarnation returns the incarnation under which the node writes now.
func (n *Node) Incarnation() crdt.Incarnation {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.incarnation
}

// Cut truncates a log after seq, as restoring a backup does.
func (n *Node) Cut(id crdt.LogID, seq uint64) {
	n.mu.Lock()
	defer n.mu.Unlock()
	l := n.log(id)
	l.entries, l.hashes = l.entries[:seq], l.hashes[:seq]
	l.seals = slices.DeleteFunc(l.seals, func(s wire.Seal) bool { return s.Seq > seq })
	if seq == 0 {
		delete(n.logs, id)
	}
}

// Heads returns the last sealed entry of each log in a scope. It first seals the node's own logs.
func (n *Node) Heads(scope crdt.Scope) (map[crdt.LogID]crdt.Head, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	heads := map[crdt.LogID]crdt.Head{}
	for id, l := range n.logs {
		if id.Scope != scope {
			continue
		}
		if id.Device == n.Claims.Device {
			if err := n.seal(id, l); err != nil {
				return nil, err
			}
		}
		if seq := l.sealed(); seq > 0 {
			heads[id] = crdt.Head{Seq: seq, Hash: l.hashAt(seq)}
		}
	}
	return heads, nil
}

func (n *Node) seal(id crdt.LogID, l *log) error {
	for at := l.sealed(); at < l.len(); {
		at = min(at+uint64(n.SegmentEntries), l.len())
		s, err := wire.Sign(id, crdt.Head{Seq: at, Hash: l.hashAt(at)}, n.sign)
		if err != nil {
			return err
		}
		l.seals = append(l.seals, s)
	}
	return nil
}

func (n *Node) sign(m []byte) []byte { return ed25519.Sign(n.Keys.Seal, m) }

// Segment returns a log's entries that follow seq after, up to a seal at or below upTo (0 for no limit), or nil.
func (n *Node) Segment(id crdt.LogID, after, upTo uint64) (*wire.Segment, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	l := n.log(id)
	var end *wire.Seal
	for i, s := range l.seals {
		if s.Seq > after && (upTo == 0 || s.Seq <= upTo) && (end == nil || s.Seq-after <= uint64(n.SegmentEntries)) {
			end = &l.seals[i]
		}
	}
	if end == nil {
		return nil, nil
	}
	s := &wire.Segment{
		Log: id, First: after + 1, Entries: slices.Clone(l.entries[after:end.Seq]), Seal: *end, Salts: map[uint64]wire.Salt{},
	}
	for span := wire.Span(s.First); span <= wire.Span(s.Last()); span++ {
		if salt, ok := l.salts[span]; ok {
			s.Salts[span] = salt
		}
	}
	return s, nil
}

// Entry returns the encoded entry of a log at seq, or nil if it isn't stored.
func (n *Node) Entry(id crdt.LogID, seq uint64) ([]byte, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	l := n.log(id)
	if seq == 0 || seq > l.len() {
		return nil, nil
	}
	return l.entries[seq-1], nil
}

// Salt returns the salt from which the commitment keys of one span of a log derive, or nil if it isn't stored.
func (n *Node) Salt(id crdt.LogID, span uint64) (*wire.Salt, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if salt, ok := n.log(id).salts[span]; ok {
		return &salt, nil
	}
	return nil, nil
}

// HashAt returns a log's chain hash at seq, and whether that entry is stored.
func (n *Node) HashAt(id crdt.LogID, seq uint64) (crdt.Hash, bool, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	l := n.log(id)
	return l.hashAt(seq), seq > 0 && seq <= l.len(), nil
}

// Ingest verifies and stores segments, as a replica.Ingest.
func (n *Node) Ingest(_ context.Context, segments []*wire.Segment) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, seg := range segments {
		if err := n.ingest(seg); err != nil {
			return err
		}
	}
	n.index++
	n.change()
	return nil
}

// IngestOne verifies and stores a single segment.
func (n *Node) IngestOne(seg *wire.Segment) error {
	return n.Ingest(context.Background(), []*wire.Segment{seg})
}

func (n *Node) ingest(seg *wire.Segment) error {
	if err := n.Directory.VerifySeal(seg.Log, seg.Seal); err != nil {
		return err
	}
	if _, err := seg.Open(); err != nil {
		return err
	}
	l := n.log(seg.Log)
	if seg.First > l.len()+1 {
		return fmt.Errorf("log %s: held up to %d, given from %d", seg.Log, l.len(), seg.First)
	}
	if at := min(l.len(), seg.Last()); at > 0 && l.hashAt(at) != hashIn(seg, at) {
		return reconcile.Refuse(reconcile.Fork, "log %s: another history at %d", seg.Log, at)
	}
	for seq := l.len() + 1; seq <= seg.Last(); seq++ {
		l.add(seg.Entries[seq-seg.First])
	}
	maps.Copy(l.salts, seg.Salts)
	if seg.Seal.Seq > l.sealed() {
		l.seals = append(l.seals, seg.Seal)
	}
	return nil
}

// hashIn is the chain hash that a segment has at a seq, or before its first entry.
func hashIn(seg *wire.Segment, seq uint64) crdt.Hash {
	if seq >= seg.First {
		return wire.ChainHash(seg.Entries[seq-seg.First])
	}
	first, err := wire.DecodeEntry(seg.Entries[0])
	if err != nil {
		return crdt.Hash{} // it was opened before
	}
	return first.Prev
}

// GiveWay resolves a fork in favour of seg, dropping the stored entries that differ. Other devices' go to n.Aside.
func (n *Node) GiveWay(seg *wire.Segment) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	l := n.log(seg.Log)
	at := seg.First - 1
	for at < min(l.len(), seg.Last()) && l.hashAt(at+1) == hashIn(seg, at+1) {
		at++
	}
	tail := slices.Clone(l.entries[min(at, l.len()):])
	if len(tail) == 0 {
		return nil
	}
	l.entries, l.hashes = l.entries[:at:at], l.hashes[:at:at]
	l.seals = slices.DeleteFunc(l.seals, func(s wire.Seal) bool { return s.Seq > at })
	for _, bySigner := range n.receipts {
		maps.DeleteFunc(bySigner, func(_ crdt.Device, r *identity.Receipt) bool {
			h, _ := r.Head(seg.Log)
			return h.Seq > at
		})
	}
	n.change()
	if seg.Log.Device != n.Claims.Device {
		n.Aside = append(n.Aside, tail...)
		return nil
	}
	next := sha256.Sum256(append(n.incarnation[:], tail[0]...))
	n.incarnation = crdt.Incarnation(next[:8])
	for _, raw := range tail {
		if err := n.again(raw); err != nil {
			return err
		}
	}
	return nil
}

// again saves the value of an encoded entry that lost a fork into the current incarnation's log. The caller holds n.mu.
func (n *Node) again(raw []byte) error {
	old, err := wire.DecodeEntry(raw)
	if err != nil {
		return err
	}
	id := crdt.LogID{Device: n.Claims.Device, Incarnation: n.incarnation, Scope: old.Log.Scope, Class: old.Log.Class}
	_, err = n.append(id, old.Stamp, old.Ops[0].Value)
	return err
}

// Receipts returns the stored receipts of a scope, one for each signer, sorted by signer.
func (n *Node) Receipts(scope crdt.Scope) ([]*identity.Receipt, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	all := slices.Collect(maps.Values(n.receipts[scope]))
	slices.SortFunc(all, func(a, b *identity.Receipt) int { return bytes.Compare(a.Signer[:], b.Signer[:]) })
	return all, nil
}

// StoreReceipt verifies and stores a receipt. It refuses one for entries that aren't stored.
func (n *Node) StoreReceipt(r *identity.Receipt) error {
	if err := r.Verify(n.Directory); err != nil {
		return err
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, h := range r.Heads {
		said := n.receipts[r.Scope][r.Signer] // still valid for entries lost since
		if l := n.log(h.Log); l.hashAt(h.Head.Seq) != h.Head.Hash && (said == nil || !slices.Contains(said.Heads, h)) {
			return fmt.Errorf("receipt of %s names log %s, seq %d, which is not held", r.Signer, h.Log, h.Head.Seq)
		}
	}
	bySigner := n.receipts[r.Scope]
	if bySigner == nil {
		bySigner = map[crdt.Device]*identity.Receipt{}
		n.receipts[r.Scope] = bySigner
	}
	if reconcile.Newer(r, bySigner[r.Signer]) {
		bySigner[r.Signer] = r
		n.change()
	}
	return nil
}

// StoreCertificate verifies a certificate and adds it to n.Directory.
func (n *Node) StoreCertificate(cert []byte) error {
	err := n.Directory.Learn(cert)
	n.mu.Lock()
	defer n.mu.Unlock()
	n.change()
	return err
}

// Sign signs the node's receipt for these heads, as a replica.Sign.
func (n *Node) Sign(_ context.Context, scope crdt.Scope, heads []identity.LogHead) (*identity.Receipt, error) {
	r := &identity.Receipt{Signer: n.Claims.Device, Scope: scope, Heads: heads}
	if n.HubEpoch > 0 {
		n.mu.Lock()
		r.HubEpoch, r.Index = n.HubEpoch, n.index+1
		n.mu.Unlock()
	}
	return r, r.Sign(n.sign)
}

// ChangedIn is like Changed, whatever the scopes.
func (n *Node) ChangedIn(...crdt.Scope) <-chan struct{} { return n.Changed() }

// Changed returns a channel that is closed at the next change to what the node stores.
func (n *Node) Changed() <-chan struct{} {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.changed
}

// change wakes the waiters on Changed. The caller holds n.mu.
func (n *Node) change() {
	close(n.changed)
	n.changed = make(chan struct{})
}

// log returns a log, creating it empty if needed. The caller holds n.mu.
func (n *Node) log(id crdt.LogID) *log {
	l := n.logs[id]
	if l == nil {
		l = &log{salts: map[uint64]wire.Salt{}}
		n.logs[id] = l
	}
	return l
}

func (l *log) len() uint64 { return uint64(len(l.entries)) }

func (l *log) hashAt(seq uint64) crdt.Hash {
	if seq == 0 || seq > l.len() {
		return crdt.Hash{}
	}
	return l.hashes[seq-1]
}

func (l *log) sealed() uint64 {
	if len(l.seals) == 0 {
		return 0
	}
	return l.seals[len(l.seals)-1].Seq
}

func (l *log) add(entry []byte) {
	l.entries = append(l.entries, entry)
	l.hashes = append(l.hashes, wire.ChainHash(entry))
}
