// Package crdt merges concurrent edits. It defines logs, dots, clocks and records as plain data and pure functions. It
// does no I/O, starts no goroutines and reads no clock: the caller passes in the time and the stored data.
//
// A log has a single writer and is identified by (device, incarnation, scope, class). It is a hash chain of entries:
// each [Entry] is one save by one officer, and carries the hash of the previous entry. An operation is identified by
// its [Dot], which is its position (log, seq, index).
//
// A [Record] is a map of cells, one for each field that was ever written, or for each element of a set. A [Cell] holds
// the writes that no other write has superseded. A write lists what it supersedes as the highest seq in each log.
// Merging two histories therefore takes the union of their writes and removes those that any write supersedes. Clocks
// play no part in this. There is a conflict exactly when more than one write survives.
//
// Applying entries is commutative, associative and idempotent. Entries of different logs may arrive in any order, and a
// write that arrives after the one that superseded it stays superseded (Cell.Over remembers that). An entry's reference
// to another device's log takes effect only once that log is present and has the history that the entry expects
// (Entry.Pins). Until then it waits in Cell.Pending.
//
// The hub decides what a merge can't, and publishes its decisions as a chain of checkpoints ([Checkpoint]). An
// [Authority] accumulates them: when the hub witnessed which entries, which devices it has revoked (a [Cut] is a
// revocation), which workflow steps it rejects, and where the floor is. The floor is the position in each log that
// every counted device has acknowledged; [Record.Compact] discards history below it. A [Reader] reads cells under an
// Authority, following a [Policy]. What users see is thus a function of the entries and the checkpoints alone, whatever
// order they arrived in.
//
// DESIGN.md explains the alternatives that were considered, and how the package is tested.
//
// Sources: dots and superseding contexts follow the optimised multi-value register of Bieniusa et al., "An optimized
// conflict-free replicated set" (2012), and Almeida et al., "Dotted version vectors" (2012). The clock is from Kulkarni
// et al., "Logical physical clocks" (2014). The floor is the causal stability of Baquero et al., "Making
// operation-based CRDTs operation-based" (2014).
package crdt
