package figures

import (
	"slices"
	"sort"

	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file decides where a sum of nothing is unknown instead of 0. An office's records begin with its first dated one
// in any register. From then on, a quiet month or an empty register counts as 0.

// Predates reports whether a query's period is over, and ended before anything that is counted in some registers of its
// scopes. It reports false for registers without figures.
func (f *Figures) Predates(q Query, registers ...string) (predates bool, err error) {
	err = f.withTable(q, func(t *tally.Table, scopes []string) {
		predates = len(registers) > 0 && f.predates(t, q.Range.To, scopes, registers)
	})
	return predates, err
}

// RecordsBegin returns the day on which the records of a query's scopes begin, if they miss its whole period or the
// first month of it. Otherwise it returns "". Without any records they begin today.
func (f *Figures) RecordsBegin(q Query) (day string, err error) {
	err = f.withTable(q, func(t *tally.Table, scopes []string) {
		from := min(q.Range.From.Month().To, q.Range.To)
		begun := func(days int) bool { return !f.predates(t, from+tally.Day(days), scopes, nil) }
		if !begun(0) {
			day = (from + tally.Day(sort.Search(int(t.Clock().Today()-from), begun))).String()
		}
	})
	return day, err
}

// knows reports whether anything is known of a period: it has begun, and didn't end before the records began.
func (f *Figures) knows(t *tally.Table, r tally.Range, scopes []string) bool {
	return r.From <= t.Clock().Today() && !f.predates(t, r.To, scopes, nil)
}

// predates reports whether a day is over, and nothing was counted until then in some registers, or with nil in any.
func (f *Figures) predates(t *tally.Table, day tally.Day, scopes, registers []string) (predates bool) {
	if day >= t.Clock().Today() {
		return false
	}
	dated := tally.Range{From: tally.Undated + 1, To: max(day, tally.Undated)}
	hasSteps := func(m *tally.Measure) bool { return t.HasSteps(m, dated, scopes) }
	for _, count := range f.of.Pack.Figures {
		if count.Counted != nil && (registers == nil || slices.Contains(registers, count.Counted.ID)) {
			if predates = !hasSteps(count.Measure); !predates {
				return false
			}
		}
	}
	for _, register := range f.monthly { // The pack needn't define figures for these.
		if registers == nil && slices.ContainsFunc(register.Measures, hasSteps) {
			return false
		}
	}
	return predates
}

// lacks reports whether one of some scopes can't send a count. One that has sent any of it evidently can.
func (q Query) lacks(t *tally.Table, count *schema.Figure, scopes []string) bool {
	return slices.ContainsFunc(q.Lacking[count.ID], func(scope string) bool {
		return slices.Contains(scopes, scope) && !t.HasSteps(count.Measure, tally.Range{To: lastDay}, []string{scope})
	})
}
