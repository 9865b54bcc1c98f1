package crdt

import (
	"bytes"
	"errors"
	"fmt"
	"iter"
	"slices"
	"sort"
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

// link is a checkpoint with its place among the others. It is immutable, and shared by an Authority's clones.
type link struct {
	*Checkpoint
	hash   Hash
	number int  // how many checkpoints lead to it
	prev   Cite // the last of them, if there are any
}

// head returns the head that this checkpoint itself lists for a log.
func (l *link) head(log LogID) (Head, bool) {
	i := slices.IndexFunc(l.Heads, func(h Pin) bool { return h.Log == log })
	if i < 0 {
		return Head{}, false
	}
	return Head{Seq: l.Heads[i].Seq, Hash: l.Heads[i].Hash}, true
}

// covers reports whether this checkpoint itself states that the hub has the entry at p.
func (l *link) covers(p Pos) bool {
	return slices.ContainsFunc(l.Heads, func(h Pin) bool { return h.Log == p.Log && h.Seq >= p.Seq }) ||
		slices.ContainsFunc(l.Witnesses, func(w Witness) bool { return w.Log == p.Log && w.Seq >= p.Seq })
}

// Apply adds a checkpoint, which the caller must not modify afterwards; hash is the hash of its canonical bytes.
// Applying it again does nothing. The errors are ErrOrder, ErrTwoFaced, ErrCheckpoint and those of the [Archive], and
// leave a unchanged.
//
// A hub that was restored from a backup begins a new epoch with a checkpoint that follows the last one it knows. The
// old checkpoints after that one become void, as if they had never been issued, whatever the order of arrival.
func (a *Authority) Apply(c *Checkpoint, hash Hash) error {
	l, err := a.stored(c.At)
	if err != nil {
		return err
	}
	if l != nil {
		if l.hash == hash {
			return nil
		}
		return fmt.Errorf("%w: two at hub epoch %d, index %d: %v and %v", ErrTwoFaced, c.At.Epoch, c.At.Index, l.hash, hash)
	}
	prev, err := a.follows(c)
	if err != nil {
		return err
	}
	when, err := a.when(prev)
	if err != nil {
		return err
	}
	if err := when.permits(c); err != nil {
		return err
	}
	l = &link{Checkpoint: c, hash: hash, number: prev.len(), prev: a.endOf(prev)}
	if c.At.Compare(a.Newest) < 0 {
		a.addVoid(l)
		return nil
	}
	if when != a {
		voided, err := a.loadFrom(prev.valid)
		if err != nil {
			return err
		}
		for _, l := range slices.Concat(a.void, voided) {
			if _, valid := when.chain.find(l.At); !valid {
				when.addVoid(l)
			}
		}
		*a = *when
	}
	a.take(l)
	return nil
}

func (a *Authority) addVoid(l *link) {
	if a.voidAt == nil {
		a.voidAt = map[Cite]*link{}
	}
	a.void, a.voidAt[l.At] = append(a.void, l), l
}

// Holds reports whether the checkpoint with this position and hash has been applied, even if it is now void.
func (a *Authority) Holds(at Cite, hash Hash) bool {
	l, err := a.stored(at)
	return a.succeeded(err) && l != nil && l.hash == hash
}

// stored looks up a checkpoint, void or not, by its hub epoch and raft index. It returns nil if there is none.
func (a *Authority) stored(at Cite) (*link, error) {
	if a == nil {
		return nil, nil
	}
	if n, ok := a.chain.find(at); ok {
		return a.load(n)
	}
	return a.voidAt[at], nil
}

// LastIn returns the last checkpoint of a hub epoch, void or not, and whether there is one. All earlier ones of that
// epoch have been applied too.
func (a *Authority) LastIn(epoch uint64) (last Cite, ok bool) {
	if a == nil {
		return Cite{}, false
	}
	n := sort.Search(a.chain.len(), func(n int) bool { return a.chain.Epoch.at(n) > epoch }) - 1
	if n >= 0 && a.chain.Epoch.at(n) == epoch {
		last, ok = a.chain.at(n), true
	}
	for _, l := range a.void {
		if l.At.Epoch == epoch && l.At.Index >= last.Index {
			last, ok = l.At, true
		}
	}
	return last, ok
}

// path is a checkpoint with all that lead to it: a beginning of the chain, and then perhaps void checkpoints. The empty
// path stands for no checkpoint.
type path struct {
	valid int // how many checkpoints of the chain
	void  []*link
}

func (p path) len() int { return p.valid + len(p.void) }

// endOf returns the last checkpoint of a path, or zero if it is empty.
func (a *Authority) endOf(p path) Cite {
	switch {
	case len(p.void) > 0:
		return p.void[len(p.void)-1].At
	case p.valid > 0:
		return a.chain.at(p.valid - 1)
	}
	return Cite{}
}

// pathTo returns the path to a checkpoint, which is empty if it is unknown.
func (a *Authority) pathTo(at Cite) (p path) {
	if a == nil {
		return path{}
	}
	if n, ok := a.chain.find(at); ok {
		return path{valid: n + 1}
	}
	for l := a.voidAt[at]; l != nil; l = a.voidAt[l.prev] {
		if p.valid, p.void = l.number, append(p.void, l); l.number == 0 {
			break
		}
	}
	slices.Reverse(p.void)
	return p
}

// pathToHash returns the path to the checkpoint whose hash has a prefix, which is empty if there is none.
func (a *Authority) pathToHash(prefix []byte) (path, error) {
	for _, l := range a.void {
		if bytes.HasPrefix(l.hash[:], prefix) {
			return a.pathTo(l.At), nil
		}
	}
	for n := a.chain.len() - 1; n >= 0; n-- { // It is usually one of the last.
		if a.chain.HashByte.at(n) != uint64(prefix[0]) {
			continue
		}
		if l, err := a.load(n); err != nil || bytes.HasPrefix(l.hash[:], prefix) {
			return path{valid: n + 1}, err
		}
	}
	return path{}, nil
}

// follows returns the path to the predecessor of c, and checks that c may follow it: the checkpoints of a hub epoch
// form a single chain with a single start.
func (a *Authority) follows(c *Checkpoint) (prev path, err error) {
	if a.chain.len() > 0 && c.Scope != a.Scope {
		return path{}, fmt.Errorf("%w: of another scope", ErrCheckpoint)
	}
	if l := a.newest(); l != nil && l.hash == c.Prev && l.At.Epoch == c.At.Epoch && c.At.Index > l.At.Index {
		return path{valid: a.chain.len()}, nil // the usual case
	}
	if prev, err = a.pathToHash(c.Prev[:]); err != nil {
		return path{}, err
	}
	first := prev.len() == 0
	if first && c.Prev != (Hash{}) {
		return path{}, fmt.Errorf("%w: %v", ErrOrder, c.Prev)
	}
	if last, begun := a.LastIn(c.At.Epoch); begun && (first || last != a.endOf(prev)) {
		return path{}, fmt.Errorf("%w: two follow %v in hub epoch %d", ErrTwoFaced, c.Prev, c.At.Epoch)
	}
	if !first && c.At.Compare(a.endOf(prev)) <= 0 {
		return path{}, fmt.Errorf("%w: index %d of hub epoch %d follows a later one", ErrTwoFaced, c.At.Index, c.At.Epoch)
	}
	return prev, nil
}

// when rebuilds the Authority as it was at the end of a path. For the newest checkpoint it returns a.
func (a *Authority) when(p path) (*Authority, error) {
	if p.valid == a.chain.len() {
		return a, nil
	}
	then, err := a.prefix(p.valid)
	if err != nil {
		return nil, err
	}
	for _, l := range p.void {
		then.take(l)
	}
	return then, nil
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
	rises := slices.Clone(a.floors[log])
	for _, l := range a.void {
		if i := slices.IndexFunc(l.Floor, func(p Pos) bool { return p.Log == log }); i >= 0 {
			rises = append(rises, cover{at: l.At, seq: l.Floor[i].Seq})
		}
	}
	slices.SortFunc(rises, func(c, d cover) int { return c.at.Compare(d.at) })
	for _, rise := range rises {
		if head, ok := a.headBehind(Pos{log, rise.seq}, rise.at); ok {
			all = append(all, Shared{rise.at, rise.seq, head})
		}
	}
	return all
}

// headBehind returns the earliest head at or past p that a checkpoint, or an ancestor in its hub epoch, has listed.
func (a *Authority) headBehind(p Pos, at Cite) (Head, bool) {
	to, t := a.pathTo(at), a.logs[p.Log]
	reaching := func(i int) (Head, bool) {
		listed := t.at(i).listed
		if listed < 0 || a.chain.Epoch.at(listed) != at.Epoch {
			return Head{}, false
		}
		head, err := a.listedHead(p.Log, listed)
		return head, a.succeeded(err) && head.Seq >= p.Seq
	}
	n := t.within(to.valid)
	if i := sort.Search(n, func(i int) bool { _, ok := reaching(i); return ok }); i < n { // Heads rise within an epoch.
		return reaching(i)
	}
	for _, l := range to.void {
		if head, ok := l.head(p.Log); ok && l.At.Epoch == at.Epoch && head.Seq >= p.Seq {
			return head, true
		}
	}
	return Head{}, false
}

func (a *Authority) newest() *link {
	if a == nil || len(a.loaded) == 0 {
		return nil
	}
	return a.loaded[len(a.loaded)-1]
}

// After yields the checkpoints, with their hashes, that a peer lacks if its newest checkpoint's hash begins with
// known. They are in chain order and end at the newest.
func (a *Authority) After(known [16]byte) iter.Seq2[*Checkpoint, Hash] {
	return func(yield func(*Checkpoint, Hash) bool) {
		has, err := a.pathToHash(known[:])
		if !a.succeeded(err) {
			return
		}
		for n := has.valid; n < a.chain.len(); n++ {
			if l, err := a.load(n); !a.succeeded(err) || !yield(l.Checkpoint, l.hash) {
				return
			}
		}
	}
}

// Since returns all that [Authority.After] yields.
func (a *Authority) Since(known [16]byte) (all []*Checkpoint, hashes []Hash) {
	for c, hash := range a.After(known) {
		all, hashes = append(all, c), append(hashes, hash)
	}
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
