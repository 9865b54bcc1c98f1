package identity

import (
	"slices"

	"github.com/vungxa/vungxa/crdt"
)

// Signed is a stored checkpoint with its members' signatures. It has none if it arrived in the middle of a chain.
type Signed struct {
	Bytes      []byte
	Prev       crdt.Hash
	Epoch      uint64 // of the group
	Signatures []MemberSignature
}

// The encoding overhead of a chain, and of each checkpoint in it, in bytes.
const (
	chainOverhead      = 32 + MaxMembers*88
	checkpointOverhead = 5
)

// ChainTo builds the chain to send to a peer whose newest checkpoint has the hash prefix from. The chain leads towards
// to, takes at most most bytes, and ends with a checkpoint that a majority of g has signed. If from isn't an ancestor
// of to, it begins where they diverge, or at the first checkpoint. The result is nil if there is no such chain. get
// returns a stored checkpoint or nil, and find completes a hash prefix.
func ChainTo(g *Group, scope crdt.Scope, to crdt.Hash, from [16]byte, most int, get func(crdt.Hash) *Signed, find func([16]byte) (crdt.Hash, bool)) *Chain {
	passed := map[crdt.Hash]bool{}
	if h, ok := find(from); ok {
		for s := get(h); s != nil; h, s = s.Prev, get(s.Prev) {
			passed[h] = true
		}
	}
	var path []*Signed
	for s := get(to); s != nil && !passed[to]; to, s = s.Prev, get(s.Prev) {
		path = append(path, s)
	}
	slices.Reverse(path)
	size, fits := chainOverhead, 0
	var bodies [][]byte
	for ; fits < len(path); fits++ {
		if size += len(path[fits].Bytes) + checkpointOverhead; size > most {
			break
		}
		bodies = append(bodies, path[fits].Bytes)
	}
	for i := fits - 1; i >= 0; i-- {
		c := &Chain{Epoch: path[i].Epoch, Checkpoints: bodies[:i+1], Signatures: path[i].Signatures}
		if c.Epoch == g.Epoch && g.Signed(c, scope) == nil {
			return c
		}
	}
	return nil
}
