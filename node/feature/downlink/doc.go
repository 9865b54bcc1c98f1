// Package downlink is the one way from a province down to its communes and back.
//
// Questions, rules, directives, report requests, the roadmap, updates and submissions all travel as ordinary records.
// The province writes one copy in the scope of each commune, syncing carries it by whatever contact comes next, and
// the office answers in the same record or in one of its own. This package has what those features share.
// They declare their collections with package [fields].
//
// # Sending
//
// An [Outbox] collects saves for several communes. Each save is atomic, but an outbox is not: a large one takes several
// Raft commands, and after an error any of its saves may have been committed. Every send is therefore written so that
// repeating it finishes the job and creates nothing twice, even after a restart or on another member of the cluster:
//
//   - A record with a natural key, such as a release's version, is written by [fields.Collection.Put].
//   - A message without one, such as a question, is a [Broadcast], which derives its key from its content.
//   - [Withdraw] marks every copy, and a message is [Withdrawn] only once all copies have the mark. An
//     interrupted withdrawal thus stays on offer.
//
// # Delivery status
//
// [StatusOf] says whether a copy is still queued, has arrived at the office, or was answered.
package downlink
