package simtest

import (
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/sync/replica/memlog"
)

// Memory is the Maker whose stores are memlog nodes.
type Memory struct{}

// memory is the in-memory Store of a simulated device: a memlog node, and its notes about peers.
type memory struct {
	*memlog.Node
	spec  Spec
	notes map[string][]byte

	known map[string]bool // proofs of all that is held
	at    <-chan struct{} // closed when that has changed
}

// Make returns an in-memory store: a new one, or a copy of image. With copied, the copy begins a new incarnation.
func (Memory) Make(spec Spec, image any, copied bool) (Store, error) {
	if old, ok := image.(*memory); ok {
		s, err := old.clone()
		if err != nil {
			return nil, err
		}
		s.spec = spec
		if copied {
			s.renew()
		}
		return s, nil
	}
	n, err := Card(spec)
	if err != nil {
		return nil, err
	}
	n.SegmentEntries = []int{1, 3, 16, wire.MaxSegmentEntries}[spec.Rand.IntN(4)]
	return &memory{Node: n, spec: spec, notes: map[string][]byte{}}, nil
}

func (s *memory) clone() (*memory, error) {
	n, err := s.Clone(rootKey())
	return &memory{Node: n, spec: s.spec, notes: maps.Clone(s.notes)}, err
}

func (s *memory) Self() Self { return SelfOf(s.Node) }

func (s *memory) Image() (any, error) { return s.clone() }

func (s *memory) Close() error { return nil }

func (s *memory) Note(peer crdt.Device, name string) ([]byte, error) {
	return s.notes[peer.String()+name], nil
}

func (s *memory) PutNote(peer crdt.Device, name string, value []byte) error {
	s.notes[peer.String()+name] = bytes.Clone(value)
	return nil
}

func (*memory) DeferNote(crdt.Device, string, []byte) bool { return false }

// Ingest verifies and stores segments. Receiving more of its own log than it has means that an old disk was restored,
// so it begins a new incarnation.
func (s *memory) Ingest(ctx context.Context, segments []*wire.Segment) error {
	for _, seg := range segments {
		heads, err := s.Heads(seg.Log.Scope)
		if err != nil {
			return err
		}
		if seg.Log == s.Log(seg.Log.Scope, seg.Log.Class) && seg.Last() > heads[seg.Log].Seq {
			s.renew()
		}
	}
	return s.Node.Ingest(ctx, segments)
}

func (s *memory) renew() {
	var i crdt.Incarnation
	for n := range i {
		i[n] = byte(s.spec.Rand.Uint32())
	}
	s.Renew(i)
}

// lengths are the usual sizes of simulated saves, from which one is drawn: mostly a short edit, now and then a text.
var lengths = []int{3, 3, 3, 20, 20, 60}

func length(draw *rand.Rand) int {
	switch n := draw.IntN(100); {
	case n == 0:
		return 2500
	case n < 10:
		return 300
	}
	return lengths[draw.IntN(len(lengths))]
}

func (s *memory) Save(draw *rand.Rand) (string, error) {
	text := make([]byte, length(draw))
	for i := range text {
		text[i] = byte(33 + draw.IntN(90))
	}
	scope := s.spec.Scopes[draw.IntN(len(s.spec.Scopes))]
	pos, err := s.Node.Save(scope, crdt.Class(1+draw.IntN(3)), string(text))
	if err != nil {
		return "", err
	}
	raw, err := s.Entry(pos.Log, pos.Seq)
	if err != nil {
		return "", err
	}
	return proofOf(raw)
}

// proofOf identifies an entry by its content, author and time, not its position: it may be saved again in another log.
func proofOf(raw []byte) (string, error) {
	e, err := wire.DecodeEntry(raw)
	if err != nil {
		return "", err
	}
	return fmt.Sprintf("%s %v %d %x", e.Log.Scope, e.Log.Device, e.Stamp, sha256.Sum256(e.Ops[0].Value)), nil
}

func (s *memory) Holds(proof string) error {
	if at := s.Changed(); s.known == nil || s.at != at {
		s.known, s.at = map[string]bool{}, at
		for _, scope := range s.spec.Scopes {
			if err := s.learn(scope); err != nil {
				return err
			}
		}
	}
	if !s.known[proof] {
		return fmt.Errorf("entry %s isn't held", proof)
	}
	return nil
}

func (s *memory) learn(scope crdt.Scope) error {
	heads, err := s.Heads(scope)
	for log, head := range heads {
		for seq := uint64(1); seq <= head.Seq && err == nil; seq++ {
			var raw []byte
			var proof string
			if raw, err = s.Entry(log, seq); err == nil {
				proof, err = proofOf(raw)
				s.known[proof] = true
			}
		}
	}
	return err
}

// Aside reports whether the save that proof identifies lost a fork, and is kept aside here for a person.
func (s *memory) Aside(proof string) (bool, error) {
	for _, raw := range s.Node.Aside {
		if is, err := proofOf(raw); err != nil || is == proof {
			return err == nil, err
		}
	}
	return false, nil
}

func (s *memory) logs(scope crdt.Scope) []crdt.LogID {
	heads, _ := s.Heads(scope) // a memlog's can't fail but by signing
	return slices.SortedFunc(maps.Keys(heads), crdt.LogID.Compare)
}

// Sound checks derived data against the logs. A memlog derives nothing, so it always returns nil.
func (s *memory) Sound() error { return nil }

func (s *memory) State() (crdt.Hash, error) {
	h := sha256.New()
	for _, scope := range s.spec.Scopes {
		heads, err := s.Heads(scope)
		if err != nil {
			return crdt.Hash{}, err
		}
		for _, log := range s.logs(scope) {
			if _, cut := s.Ended(log); cut {
				continue // entries that arrived before the revocation are kept but hidden
			}
			fmt.Fprintf(h, "%v %v %v\n", log, heads[log].Seq, heads[log].Hash)
		}
	}
	return crdt.Hash(h.Sum(nil)), nil
}
