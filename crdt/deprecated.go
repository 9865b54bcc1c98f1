package crdt

// Nothing in the program uses this file. It keeps the naming of forked logs for callers of the first release.

import (
	"bytes"
	"cmp"
	"slices"
)

// Branch is one side of a fork in a log, identified by its first entry that differs from the other side's.
//
// Deprecated: a log has one history, and the node no longer names branches. See [BranchName].
type Branch struct {
	At   uint64 // seq of its first own entry
	Hash Hash   // chain hash there, which names the branch
	Prev Hash   // chain hash before it
	From Hash   // Hash of the parent branch; zero for the trunk
}

// Forks tracks the logs for which more than one history was seen. All branches are kept: one keeps the log's name, and
// each other becomes a log of its own. The zero Forks is empty.
//
// The branch that a checkpoint covers keeps the name. Until there is one, the branch whose first entry has the smallest
// hash does. The choice can therefore change, and the entries under both names must then be read again.
//
// Deprecated: a log has one history, and the node no longer names branches. See [BranchName].
type Forks struct {
	branches map[LogID][]Branch      // sorted by At and Hash
	settled  map[LogID]map[Hash]bool // branches passed to Settle
}

// Add records a branch of a log. The caller adds both sides of a fork. Adding a branch again replaces it, because a
// fork that is discovered later may lie before it and become its parent.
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

// Settle records that the hub has committed a branch, so that it and its ancestors keep the log's name. If a fork is
// later found below the hub's head, the caller must settle the branch on which that head then lies.
func (f *Forks) Settle(l LogID, branch Hash) {
	if f.settled == nil {
		f.settled = map[LogID]map[Hash]bool{}
	}
	if f.settled[l] == nil {
		f.settled[l] = map[Hash]bool{}
	}
	f.settled[l][branch] = true
}

// Unsettle undoes all calls to Settle. After checkpoints become void, the caller settles again from the valid ones.
func (f *Forks) Unsettle() { f.settled = nil }

// committed returns the branches that the hub has committed, and their ancestors.
func (f *Forks) committed(l LogID) map[Hash]bool {
	all := map[Hash]bool{}
	for settled := range f.settled[l] {
		for _, b := range f.path(l, settled) {
			all[b.Hash] = true
		}
	}
	return all
}

// path returns a branch's ancestors from the trunk on, followed by the branch itself.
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

// keeps reports whether a branch keeps the name it had before the fork. A committed branch wins, then the smaller hash.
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

// Name returns the log to which an entry belongs, given the log l it was written in, its branch (the Hash of the last
// Branch before it, or zero for the trunk) and its seq.
func (f *Forks) Name(l LogID, branch Hash, seq uint64) LogID {
	parts := f.parts(l, branch, Head{Seq: seq})
	return parts[len(parts)-1].Log
}

// parts splits a branch's history up to head into the logs it consists of, and returns where each ends.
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

// meant is the side of a fork that an entry refers to: the log's original name, and the branch's hash.
type meant struct {
	log    LogID
	branch Hash
}

// Resolve renames the logs in an entry after their branches: its own log by the given branch, and the logs that its
// operations name by its pins. An entry that involves no fork is returned as it is. A pin of an unknown branch is left
// alone, so it matches nothing and the claim waits.
//
// The entry's author may have known of the fork and used a branch's own name, and the branch that has the log's name
// may have changed since.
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

// named maps each forked log that the entry names to the branch it means.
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

// origin returns the log in which the entries of a renamed branch were written.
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

// prefix returns the logs, each with its last entry, into which forks split the history of l up to head.
func (f *Forks) prefix(branches map[LogID]meant, l LogID, head Head) []Pin {
	m, ok := branches[l]
	if !ok {
		return []Pin{{Log: l, Seq: head.Seq, Hash: head.Hash}}
	}
	return f.parts(m.log, m.branch, head)
}

// over rewrites the positions that an operation supersedes to use the log names of their fork branches. A position is a
// whole prefix, so one past a fork becomes one for each log on its path.
func (f *Forks) over(branches map[LogID]meant, over []Pos) []Pos {
	var out []Pos
	for _, p := range over {
		for _, part := range f.prefix(branches, p.Log, Head{Seq: p.Seq}) {
			out = union(out, []Pos{{part.Log, part.Seq}})
		}
	}
	return out
}

// pins renames an entry's pins, and adds one where each branch leaves its parent. It keeps the highest for each log.
func (f *Forks) pins(e *Entry, branches map[LogID]meant) []Pin {
	own := f.prefix(branches, e.Log, Head{Seq: e.Seq})
	pins := own[:len(own)-1]
	for _, p := range e.Pins {
		pins = append(pins, f.prefix(branches, p.Log, Head{Seq: p.Seq, Hash: p.Hash})...)
	}
	slices.SortFunc(pins, func(a, b Pin) int { return cmp.Or(a.Log.Compare(b.Log), cmp.Compare(b.Seq, a.Seq)) })
	return slices.CompactFunc(pins, func(a, b Pin) bool { return a.Log == b.Log })
}
