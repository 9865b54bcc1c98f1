package assignee

import (
	"slices"

	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/schema"
)

// AddApprovers makes a row that has its holders count as overdue for its approver, during each wait that began in time.
// So sending work back moves no earlier month's delay to its holder.
func AddApprovers(row *tally.Row, c *schema.Collection, values map[string]any) {
	if submission(c) == nil {
		return
	}
	row.Answering = answering(row, c, values)
	for i, round := range facts.Rounds(c, values) { // Their parts come first.
		row.Parts[i].Answering = answering(row.Parts[i], c, round)
	}
}

// answering returns who has answered for the deadline of a row's work, or nil if it never waited in time.
func answering(row *tally.Row, c *schema.Collection, values map[string]any) (all []tally.Holding) {
	due := facts.Stored(c, values).FirstDue
	if due == nil {
		return nil
	}
	present := tally.Holding{Officer: row.Keys[slices.Index(tally.Dimensions[:], "officer")], UntilMS: Never}
	holders, waits := append(slices.Clip(row.Earlier), present), WaitsOf(c, values)
	holdUntil := func(ms int64) {
		for _, h := range holders {
			if len(all) == 0 || all[len(all)-1].UntilMS < min(h.UntilMS, ms) {
				all = append(all, tally.Holding{Officer: h.Officer, UntilMS: min(h.UntilMS, ms)})
			}
		}
	}
	for i, w := range waits {
		if w.FromMS <= waits[:i].Deadline(*due, 0) {
			holdUntil(w.FromMS)
			all = append(all, tally.Holding{Officer: approver(c, submission(c), values), UntilMS: w.ToMS})
		}
	}
	if all != nil {
		holdUntil(Never)
	}
	return all
}
