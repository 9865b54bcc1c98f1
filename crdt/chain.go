package crdt

import (
	"errors"
	"fmt"
	"slices"
)

// Errors of Authority.Apply.
var (
	// ErrOrder means that the previous checkpoint is missing. The caller should fetch it.
	ErrOrder = errors.New("a checkpoint is missing before this one")
	// ErrTwoFaced means that the hub has signed contradictory checkpoints. Both are evidence: neither replaces what is
	// stored, and people must be alerted.
	ErrTwoFaced = errors.New("the hub has shown different checkpoints")
	// ErrCheckpoint means that the checkpoint retracts what an earlier one decided.
	ErrCheckpoint = errors.New("a checkpoint that no hub may sign")
)

// link is a stored checkpoint with a pointer to its predecessor. It is immutable, and shared by an Authority's clones.
type link struct {
	*Checkpoint
	hash Hash
	prev *link // nil for a first checkpoint
}

// covers reports whether this checkpoint itself states that the hub has the entry at p.
func (l *link) covers(p Pos) bool {
	return slices.ContainsFunc(l.Heads, func(h Pin) bool { return h.Log == p.Log && h.Seq >= p.Seq }) ||
		slices.ContainsFunc(l.Witnesses, func(w Witness) bool { return w.Log == p.Log && w.Seq >= p.Seq })
}

// Apply adds a checkpoint, which the caller must not modify afterwards; hash is the hash of its canonical bytes.
// Applying it again does nothing. The errors are ErrOrder, ErrTwoFaced and ErrCheckpoint, and leave a unchanged.
//
// A hub that was restored from a backup begins a new epoch with a checkpoint that follows the last one it knows. The
// old checkpoints after that one become void, as if they had never been issued, whatever the order of arrival.
func (a *Authority) Apply(c *Checkpoint, hash Hash) error {
	if l := a.said(c.At); l != nil {
		if l.hash == hash {
			return nil
		}
		return fmt.Errorf("%w: two at hub epoch %d, index %d: %v and %v", ErrTwoFaced, c.At.Epoch, c.At.Index, l.hash, hash)
	}
	prev, err := a.follows(c)
	if err != nil {
		return err
	}
	when := a.when(prev)
	if err := when.permits(c); err != nil {
		return err
	}
	l := &link{Checkpoint: c, hash: hash, prev: prev}
	if c.At.Compare(a.Newest) < 0 {
		a.void = append(a.void, l)
		return nil
	}
	if when != a {
		when.void = slices.DeleteFunc(slices.Concat(a.void, a.chain), when.leads)
		*a = *when
	}
	a.take(l)
	return nil
}

// Holds reports whether the checkpoint with this position and hash has been applied, even if it is now void.
func (a *Authority) Holds(at Cite, hash Hash) bool {
	l := a.said(at)
	return l != nil && l.hash == hash
}

// find returns the index in the chain of the checkpoint at, or where it would be inserted, and whether it is there.
func (a *Authority) find(at Cite) (int, bool) {
	return slices.BinarySearchFunc(a.chain, at, func(l *link, at Cite) int { return l.At.Compare(at) })
}

// leads reports whether a checkpoint is on the chain that ends at the newest, and so isn't void.
func (a *Authority) leads(l *link) bool {
	i, ok := a.find(l.At)
	return ok && a.chain[i] == l
}

// said looks up a stored checkpoint, void or not, by its hub epoch and raft index. It returns nil if there is none.
func (a *Authority) said(at Cite) *link {
	if a == nil {
		return nil
	}
	if i, ok := a.find(at); ok {
		return a.chain[i]
	}
	if i := slices.IndexFunc(a.void, func(l *link) bool { return l.At == at }); i >= 0 {
		return a.void[i]
	}
	return nil
}

// follows returns the predecessor of c, and checks that c may follow it: the checkpoints of a hub epoch form a single
// chain with a single start.
func (a *Authority) follows(c *Checkpoint) (prev *link, err error) {
	if len(a.chain) > 0 && c.Scope != a.Scope {
		return nil, fmt.Errorf("%w: of another scope", ErrCheckpoint)
	}
	if l := a.newest(); l != nil && l.hash == c.Prev && l.At.Epoch == c.At.Epoch && c.At.Index > l.At.Index {
		return l, nil // the usual case
	}
	for _, all := range [][]*link{a.chain, a.void} {
		if i := slices.IndexFunc(all, func(l *link) bool { return l.hash == c.Prev }); i >= 0 {
			prev = all[i]
		}
	}
	if prev == nil && c.Prev != (Hash{}) {
		return nil, fmt.Errorf("%w: %v", ErrOrder, c.Prev)
	}
	opens := prev == nil || prev.At.Epoch != c.At.Epoch
	for _, all := range [][]*link{a.chain, a.void} {
		for _, l := range all {
			if l.At.Epoch == c.At.Epoch && (opens || l.prev == prev) {
				return nil, fmt.Errorf("%w: two follow %v in hub epoch %d", ErrTwoFaced, c.Prev, c.At.Epoch)
			}
		}
	}
	if prev != nil && c.At.Compare(prev.At) <= 0 {
		return nil, fmt.Errorf("%w: index %d of hub epoch %d follows a later one", ErrTwoFaced, c.At.Index, c.At.Epoch)
	}
	return prev, nil
}

// when rebuilds the Authority as it was just after checkpoint l was applied. For the newest checkpoint it returns a.
func (a *Authority) when(l *link) *Authority {
	if l == a.newest() {
		return a
	}
	var path []*link
	for ; l != nil; l = l.prev {
		path = append(path, l)
	}
	before := &Authority{}
	for _, l := range slices.Backward(path) {
		before.take(l)
	}
	return before
}

// Passed returns the highest floor of all checkpoints, including void ones: the entries that every device once had, and
// may have compacted. Use it for [Entry.Late] and [Record.Closed]. A restored hub announces it again.
func (a *Authority) Passed() []Pos {
	if a == nil {
		return nil
	}
	passed := a.Floor
	for _, l := range a.void {
		passed = union(passed, l.Floor)
	}
	return passed
}

// Shared records that checkpoint At raised a log's floor to Seq. Head is the first head at or past Seq that the hub had
// listed by then.
type Shared struct {
	At   Cite
	Seq  uint64
	Head Head
}

// Shared returns each rise of a log's floor in checkpoint order, including those in void checkpoints. Every device had
// that history and may have compacted it, so in a fork it wins over whatever the hub commits later.
func (a *Authority) Shared(log LogID) (all []Shared) {
	if a == nil {
		return nil
	}
	links := slices.Clone(a.void)
	for _, step := range a.floors[log] {
		links = append(links, a.said(step.at))
	}
	slices.SortFunc(links, func(l, m *link) int { return l.At.Compare(m.At) })
	for _, l := range links {
		i := slices.IndexFunc(l.Floor, func(p Pos) bool { return p.Log == log })
		if i < 0 {
			continue
		}
		if head, ok := a.headBehind(Pos{log, l.Floor[i].Seq}, l); ok {
			all = append(all, Shared{l.At, l.Floor[i].Seq, head})
		}
	}
	return all
}

// headBehind returns the earliest head at or past p that checkpoint l, or an ancestor in its hub epoch, has listed.
func (a *Authority) headBehind(p Pos, l *link) (head Head, ok bool) {
	epoch := l.At.Epoch
	for ; l != nil && l.At.Epoch == epoch && !a.leads(l); l = l.prev {
		if i := slices.IndexFunc(l.Heads, func(h Pin) bool { return h.Log == p.Log && h.Seq >= p.Seq }); i >= 0 {
			head, ok = Head{Seq: l.Heads[i].Seq, Hash: l.Heads[i].Hash}, true
		}
	}
	if l == nil || l.At.Epoch != epoch {
		return head, ok
	}
	steps := a.heads[p.Log]
	i := slices.IndexFunc(steps, func(s headStep) bool { return s.at.Epoch == epoch && s.head.Seq >= p.Seq })
	if i < 0 || steps[i].at.Compare(l.At) > 0 {
		return head, ok
	}
	return steps[i].head, true
}

func (a *Authority) newest() *link {
	if a == nil || len(a.chain) == 0 {
		return nil
	}
	return a.chain[len(a.chain)-1]
}

// Since returns the checkpoints, with their hashes, that a peer lacks if its newest checkpoint's hash begins with
// known. They are in chain order and end at the newest.
func (a *Authority) Since(known [16]byte) (all []*Checkpoint, hashes []Hash) {
	// Search backwards: it is usually one of the last, and the chain has thousands after some years.
	for i, l := range slices.Backward(a.chain) {
		if [16]byte(l.hash[:16]) == known {
			for _, l := range a.chain[i+1:] {
				all, hashes = append(all, l.Checkpoint), append(hashes, l.hash)
			}
			return all, hashes
		}
	}
	passed := map[*link]bool{}
	if i := slices.IndexFunc(a.void, func(l *link) bool { return [16]byte(l.hash[:16]) == known }); i >= 0 {
		for l := a.void[i]; l != nil; l = l.prev {
			passed[l] = true
		}
	}
	for l := a.newest(); l != nil && !passed[l]; l = l.prev {
		all, hashes = append(all, l.Checkpoint), append(hashes, l.hash)
	}
	slices.Reverse(all)
	slices.Reverse(hashes)
	return all, hashes
}

// Hash returns the hash of the newest checkpoint, which the next one must have as its Prev.
func (a *Authority) Hash() Hash {
	if l := a.newest(); l != nil {
		return l.hash
	}
	return Hash{}
}

// Void returns the stored checkpoints that a restore of the hub has made void, and their hashes.
func (a *Authority) Void() (all []*Checkpoint, hashes []Hash) {
	if a == nil {
		return nil, nil
	}
	for _, l := range a.void {
		all, hashes = append(all, l.Checkpoint), append(hashes, l.hash)
	}
	return all, hashes
}
