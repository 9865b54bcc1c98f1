// Package kpi defines an office's six fixed monthly figures, such as records received, resolved, open and overdue, and
// the share on time. It holds their names and types; node/records/views/figures computes them with package kpi/tally.
//
// Every measure is the size of a set of records, and a record belongs to that set during one interval. For example, it
// is open from its receipt until it is resolved, and overdue from the millisecond after its due date until it is
// resolved.
//
// # Reporting time
//
// A past month's figure is as of that month's last millisecond, and the current month's is as of now. A future month's
// figure is unknown, which is different from 0. Figures follow the records' dates, not the time of entry: an October
// receipt that is entered in November changes October's figures.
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
//   - A date in the future is counted when that time comes.
//
// A due date without a time of day includes the whole day, in the office's time zone. A deadline that
// ends a month is missed in that month, once it has passed.
//
// # Sources
//
// These are the product's own operational measures. The package neither implements nor claims any decree's definition.
// The official definitions (QĐ 766/QĐ-TTg, known from secondary sources only) subtract time spent waiting for the
// citizen and count a second request for more papers as overdue, which a record's three dates don't show. The due date
// is the one stored with the record.
package kpi
