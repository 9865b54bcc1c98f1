package facts

import (
	"slices"

	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Row returns what a record gives to a pack's figures, with its parts. delayedBy supplies [tally.Row.DelayedBy], and
// may be nil.
func Row(
	counted *schema.Counted, scope string, record schema.Standing,
	delayedBy func(*schema.Collection, map[string]any) string,
) *tally.Row {
	return RowWith(counted.Collection, record.Values, func(values map[string]any) *tally.Row {
		part := record
		part.Values, part.Unanswered = values, len(LeftUnanswered(counted.Collection, values)) > 0
		row := counted.Row(scope, part)
		if delayedBy != nil {
			row.DelayedBy = delayedBy(counted.Collection, values)
		}
		return row
	})
}

// AddHolders makes a record's row and its parts count for its [Tenures].
func AddHolders(row *tally.Row, counted *schema.Counted, values map[string]any) {
	officer := slices.Index(tally.Dimensions[:], "officer")
	if field := counted.Dimensions[officer]; field == "" || field != counted.Collection.AssignedField {
		return
	}
	all := Tenures(counted.Collection, values)
	for i, next := range all[1:] {
		row.Earlier = append(row.Earlier, tally.Holding{Officer: all[i].Officer, UntilMS: next.SinceMS})
	}
	row.Keys[officer] = all[len(all)-1].Officer
	for _, part := range row.Parts {
		// In a book of certification the holder is whoever took the money, and each payment has its own.
		if part.Kind != schema.OverPayments || counted.Collection.Fee.Officer != counted.Collection.AssignedField {
			part.Earlier, part.Keys[officer] = row.Earlier, row.Keys[officer]
		}
	}
}

// RowWith returns the row that rowOf makes of a record, with a part for each of its [Rounds].
func RowWith(c *schema.Collection, values map[string]any, rowOf func(map[string]any) *tally.Row) *tally.Row {
	row := rowOf(values)
	for _, round := range Rounds(c, values) {
		part := rowOf(round)
		part.Kind = schema.OverRounds
		row.Parts = append(row.Parts, part)
	}
	return row
}
