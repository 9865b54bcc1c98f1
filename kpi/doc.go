// Package kpi defines an office's six fixed monthly figures, such as records received, resolved, open and overdue, and
// the share on time. Its [Engine] keeps them current as records change and time passes, without scanning the records. A
// running node doesn't use that Engine: node/views/figures computes the same figures with package kpi/tally.
//
// # How it works
//
// For these figures, a record is reduced to a [Fact]: a group and three dates. Every measure is the size of a set of
// records, and a record belongs to that set during one interval [from, until). For example, it is open from its receipt
// until it is resolved, and overdue from the millisecond after its due date until it is resolved. A fact therefore
// amounts to a few steps, +1 at from and -1 at until, and the engine keeps only those:
//
//   - Steps at or before the engine's clock are summed by (group, month).
//   - Later steps wait in a queue ordered by time, summed by (group, instant).
//
// When a record changes, [Engine.Apply] subtracts the steps of the old fact and adds those of the new one. The sums are
// integers, so subtraction is exact. When time passes, [Engine.Advance] moves the steps that have come due from the
// queue into the sums, so a dossier becomes overdue without any write. The cost depends on what comes due, never on how
// much is stored. Nothing is kept per record, so the old fact that the caller passes must be exactly the new fact that
// it passed last time.
//
// # Reporting time
//
// A past month's figure is as of that month's last millisecond, and the current month's is as of the engine's clock. A
// future month's figure is unknown, which is different from 0. Figures follow the records' dates, not the time of
// entry: an October receipt that is entered in November changes October's figures.
//
// # Missing or inconsistent dates
//
// A missing date is never guessed. A record is counted wherever its own dates are enough:
//
//   - Without a received date, it is counted in [Undated] instead of [Received]. It is open in every month until it is
//     resolved, and overdue after its due date. If it has a resolved date it counts as resolved, and if it also has a
//     due date it counts in the share on time.
//   - Without a due date, it is never overdue, and is in neither the numerator nor the denominator of the share on
//     time.
//   - If it is done but has no resolved date, it counts as received, and never as open, overdue or resolved.
//   - If it was resolved at or before its receipt, it counts as received and as resolved in the months of those dates,
//     and was never open or overdue.
//   - If it was due before its receipt, it is overdue from its receipt on.
//   - A date after the engine's clock is counted when that time comes.
//
// A due date without a time of day includes the whole day. The caller must pass the last millisecond of that day in the
// office's time zone ([Calendar.EndOfDay]), or the dossier would be overdue on the morning of the promised day.
//
// # Sources
//
// These are the product's own operational measures. The package neither implements nor claims any decree's definition.
// The official definitions (QĐ 766/QĐ-TTg, known from secondary sources only) subtract time spent waiting for the
// citizen and count a second request for more papers as overdue, which needs a history that a Fact doesn't have. The
// due date is the one stored with the record; this package never computes it.
//
// The package is pure: it uses no clock, goroutines, randomness or I/O. An Engine is not safe for concurrent use.
package kpi
