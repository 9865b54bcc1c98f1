package crdt

// Nothing in the program uses this file. It keeps the naming of forked logs for callers of the first release.

import (
	"bytes"
	"cmp"
	"slices"
)

// Branch is where a log parts: its first entry that differs from another's at
// the same seq.
//
// Deprecated: a log has one history, and the node no longer names branches. See [BranchName].
type Branch struct {
	At   uint64 // seq of its first own entry
	Hash Hash   // chain hash there, which names the branch
	Prev Hash   // chain hash before it
	From Hash   // the branch that it left, by its Hash; zero: the trunk
}

// Forks are the logs of which more than one history was seen. All branches stay;
// one of them keeps the log's name, and each other is a log of its own. The zero
// Forks has seen none.
//
// Which branch keeps the name is a function of the branches and of what the hub
// has committed: the one that a checkpoint covers, and until then the one whose
// first entry has the smallest hash. So it can change, and what was written under
// the two names is then read again.
//
// Deprecated: a log has one history, and the node no longer names branches. See [BranchName].
type Forks struct {
	branches map[LogID][]Branch      // sorted by At and Hash
	settled  map[LogID]map[Hash]bool // as Settle was told
}

// Add notes that a log parts. Both sides of a fork are added: the branch that was
// held, and the one that was met. A branch that is added again replaces what was
// said of it: a fork that is met later may lie before it, and be what it left.
func (f *Forks) Add(l LogID, b Branch) {
	if f.branches == nil {
		f.branches = map[LogID][]Branch{}
	}
	i, ok := slices.BinarySearchFunc(f.branches[l], b, compareBranches)
	if ok {
		f.branches[l][i] = b
		return
	}
	f.branches[l] = slices.Insert(f.branches[l], i, b)
}

func compareBranches(a, b Branch) int {
	return cmp.Or(cmp.Compare(a.At, b.At), bytes.Compare(a.Hash[:], b.Hash[:]))
}

// Forked reports whether more than one history of a log was seen.
func (f *Forks) Forked(l LogID) bool { return len(f.branches[l]) > 1 }

// Settle says that the hub has committed the branch of a log: it keeps the name,
// and so do those that it grew from, by what is known of them when it is asked.
// Where a fork is met later that lies below what the hub has committed, the caller
// settles the branch on which the hub's head lies then.
func (f *Forks) Settle(l LogID, branch Hash) {
	if f.settled == nil {
		f.settled = map[LogID]map[Hash]bool{}
	}
	if f.settled[l] == nil {
		f.settled[l] = map[Hash]bool{}
	}
	f.settled[l][branch] = true
}

// Unsettle forgets what Settle was told. Where a checkpoint made others void, the
// caller settles again what those say that are not.
func (f *Forks) Unsettle() { f.settled = nil }

// committed are the branches that the hub has committed, and those that they grew
// from.
func (f *Forks) committed(l LogID) map[Hash]bool {
	all := map[Hash]bool{}
	for settled := range f.settled[l] {
		for _, b := range f.path(l, settled) {
			all[b.Hash] = true
		}
	}
	return all
}

// path is the branches that lead to a branch, from the trunk on, itself last.
func (f *Forks) path(l LogID, branch Hash) []Branch {
	var path []Branch
	for branch != (Hash{}) {
		i := slices.IndexFunc(f.branches[l], func(b Branch) bool { return b.Hash == branch })
		if i < 0 {
			break
		}
		path = append(path, f.branches[l][i])
		branch = f.branches[l][i].From
	}
	slices.Reverse(path)
	return path
}

// keeps reports whether a branch keeps the name that it had before the fork: one that
// is committed before one that isn't, and then the smaller hash.
func (f *Forks) keeps(l LogID, b Branch) bool {
	committed := f.committed(l)
	for _, other := range f.branches[l] {
		sibling := other.At == b.At && other.Prev == b.Prev && other.Hash != b.Hash
		before := bytes.Compare(other.Hash[:], b.Hash[:]) < 0
		if committed[other.Hash] != committed[b.Hash] {
			before = committed[other.Hash]
		}
		if sibling && before {
			return false
		}
	}
	return true
}

// Name is the log to which an entry belongs: l as it was written, the branch (the
// Hash of the last Branch before the entry; zero: the trunk) and its seq.
func (f *Forks) Name(l LogID, branch Hash, seq uint64) LogID {
	parts := f.parts(l, branch, Head{Seq: seq})
	return parts[len(parts)-1].Log
}

// parts are the logs of which the prefix of a branch consists, up to and with a
// head of it: each with where it ends.
func (f *Forks) parts(l LogID, branch Hash, head Head) []Pin {
	var parts []Pin
	name := l
	for _, b := range f.path(l, branch) {
		if b.At > head.Seq || f.keeps(l, b) {
			continue
		}
		if b.At > 1 {
			parts = append(parts, Pin{Log: name, Seq: b.At - 1, Hash: b.Prev})
		}
		name = BranchName(l, b.Hash)
	}
	return append(parts, Pin{Log: name, Seq: head.Seq, Hash: head.Hash})
}

// On returns the branch of a log on which an entry with a chain hash lies, and
// whether it is held.
//
// Deprecated: a log has one history, and the node no longer names branches. See [BranchName].
type On func(log LogID, seq uint64, hash Hash) (branch Hash, held bool)

// meant is a branch of a log as it was written.
type meant struct {
	log    LogID
	branch Hash
}

// Resolve gives an entry its names: that of its own log, given the branch on which
// it lies, and of the logs that its operations name, which its pins tell apart. An
// entry that names no fork is given back as it is. A pin of a branch that isn't
// held stays as it is: it matches nothing, and the claim waits.
//
// Whoever wrote the entry may have known the fork, and named a branch by its own
// name, and which branch has the log's name may have changed since.
func (f *Forks) Resolve(e *Entry, branch Hash, on On) *Entry {
	branches := f.named(e, branch, on)
	if len(branches) == 0 {
		return e
	}
	named := *e
	named.Log = f.rename(branches, Pos{e.Log, e.Seq})
	named.Pins = f.pins(e, branches)
	named.Ops = slices.Clone(e.Ops)
	for i := range named.Ops {
		op := &named.Ops[i]
		op.Over = f.over(branches, op.Over)
		if !op.Record.ByKey() {
			op.Record.Dot.Log = f.rename(branches, Pos{op.Record.Dot.Log, op.Record.Dot.Seq})
		}
		op.Made.Log = f.rename(branches, op.Made)
	}
	return &named
}

// named returns the branch that the entry means by each name which isn't plain.
func (f *Forks) named(e *Entry, branch Hash, on On) map[LogID]meant {
	branches := map[LogID]meant{}
	if branch != (Hash{}) {
		branches[e.Log] = meant{e.Log, branch}
	}
	for _, p := range e.Pins {
		log := f.origin(p.Log)
		if !f.Forked(log) {
			continue
		}
		if of, held := on(log, p.Seq, p.Hash); held {
			branches[p.Log] = meant{log, of}
		}
	}
	return branches
}

// origin is the log under whose name the entries of a branch were written.
func (f *Forks) origin(name LogID) LogID {
	for log, branches := range f.branches {
		named := func(b Branch) bool { return BranchName(log, b.Hash) == name }
		if log.Device == name.Device && slices.ContainsFunc(branches, named) {
			return log
		}
	}
	return name
}

func (f *Forks) rename(branches map[LogID]meant, p Pos) LogID {
	m, ok := branches[p.Log]
	if !ok {
		return p.Log
	}
	return f.Name(m.log, m.branch, p.Seq)
}

// prefix is the logs of which the prefix that a head names consists.
func (f *Forks) prefix(branches map[LogID]meant, l LogID, head Head) []Pin {
	m, ok := branches[l]
	if !ok {
		return []Pin{{Log: l, Seq: head.Seq, Hash: head.Hash}}
	}
	return f.parts(m.log, m.branch, head)
}

// over gives positions their names. A position is a whole prefix, so that one past
// a fork becomes several: of the branch, and of the log that it left.
func (f *Forks) over(branches map[LogID]meant, over []Pos) []Pos {
	var out []Pos
	for _, p := range over {
		for _, part := range f.prefix(branches, p.Log, Head{Seq: p.Seq}) {
			out = union(out, []Pos{{part.Log, part.Seq}})
		}
	}
	return out
}

// pins gives the pins their names, and adds one where each branch left its log:
// the entry means that as much. Of each log the furthest is kept.
func (f *Forks) pins(e *Entry, branches map[LogID]meant) []Pin {
	own := f.prefix(branches, e.Log, Head{Seq: e.Seq})
	pins := own[:len(own)-1]
	for _, p := range e.Pins {
		pins = append(pins, f.prefix(branches, p.Log, Head{Seq: p.Seq, Hash: p.Hash})...)
	}
	slices.SortFunc(pins, func(a, b Pin) int { return cmp.Or(a.Log.Compare(b.Log), cmp.Compare(b.Seq, a.Seq)) })
	return slices.CompactFunc(pins, func(a, b Pin) bool { return a.Log == b.Log })
}
