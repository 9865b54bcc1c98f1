package crdt

import (
	"slices"
	"testing"
)

func TestDeprecatedForksNameTheBranches(t *testing.T) {
	log, reader := LogID{Device: Device{1}}, LogID{Device: Device{2}}
	small, large := Branch{At: 3, Hash: Hash{1}, Prev: Hash{9}}, Branch{At: 3, Hash: Hash{2}, Prev: Hash{9}}
	renamed := BranchName(log, large.Hash)
	var forks Forks
	forks.Add(log, large)
	forks.Add(log, large)
	if forks.Forked(log) {
		t.Error("one branch is taken for a fork")
	}
	forks.Add(log, small)
	if !forks.Forked(log) || forks.Name(log, small.Hash, 3) != log || forks.Name(log, large.Hash, 2) != log {
		t.Error("the smaller hash and the common past don't keep the log's name")
	}

	onLarge := func(LogID, uint64, Hash) (Hash, bool) { return large.Hash, true }
	entry := &Entry{Log: reader, Seq: 1, Pins: []Pin{{Log: log, Seq: 4}}, Ops: []Op{{Over: []Pos{{log, 4}}}}}
	over := forks.Resolve(entry, Hash{}, onLarge).Ops[0].Over
	if len(over) != 2 || !slices.Contains(over, Pos{log, 2}) || !slices.Contains(over, Pos{renamed, 4}) {
		t.Errorf("an overwrite past the fork names %v; want the common past and the branch", over)
	}

	forks.Settle(log, large.Hash)
	if forks.Name(log, large.Hash, 3) != log || forks.Name(log, small.Hash, 3) != BranchName(log, small.Hash) {
		t.Error("the committed branch doesn't take the name")
	}
	forks.Unsettle()
	if forks.Name(log, large.Hash, 3) != renamed {
		t.Error("Unsettle doesn't return the name")
	}
}
