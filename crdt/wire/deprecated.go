package wire

import "github.com/vungxa/vungxa/crdt"

// ForkName returns the incarnation of a log's branch, given the chain hash of the first entry in which it differs.
//
// Deprecated: use [crdt.BranchName], which returns the whole name.
func ForkName(first crdt.Hash) crdt.Incarnation {
	return crdt.BranchName(crdt.LogID{}, first).Incarnation
}
