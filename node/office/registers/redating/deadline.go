package redating

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// rule returns the values that give a record its deadline, or nil if it has none by that rule.
type rule func(*reception.Desk, *schema.Collection, map[string]any) (map[string]any, error)

// moveDeadline adds to a change of dates the deadline that follows from them. A deadline that no rule explains is a
// person's, and stays unless it would precede the receipt. Of an extended record it moves the first deadline.
func (s *Service) moveDeadline(c *schema.Collection, before, change map[string]any) error {
	if c.KPI == nil || before[c.KPI.Due] == nil {
		return nil
	}
	after := c.WithChange(before, change)
	field, starts, rules := c.KPI.Due, []string{c.KPI.Received, c.KPI.Waits, c.KPI.Complete}, []rule{byRegisterTerms}
	_, reopened := c.ReopeningFields()
	if starts = append(starts, reopened); c.Clock != nil {
		starts, rules = append(starts, c.Clock.Elsewhere), []rule{(*reception.Desk).Recompute, byStoredTerm}
	}
	if !slices.ContainsFunc(starts, func(name string) bool { return before[name] != after[name] }) {
		return nil
	}
	if before[c.FirstDueField()] != nil {
		field = c.FirstDueField()
	}
	desk := &reception.Desk{Engine: s.cfg.Unfiltered, Pack: s.cfg.Pack, Now: s.cfg.Clock.Now}
	promised, dueOf := momentOf(c, field, before), fields.Number(c.KPI.Due).Get
	for i, compute := range rules {
		was, err := compute(desk, c, before)
		if err != nil {
			return err
		}
		if !isNear(dueOf(was), promised) && (i < len(rules)-1 || promised >= momentOf(c, c.KPI.Received, after)) {
			continue
		}
		next, err := compute(desk, c, after)
		if err != nil || next == nil {
			return err
		}
		change[field] = dueOf(next)
		if field == c.KPI.Due || dueOf(next) > momentOf(c, c.KPI.Due, before) {
			maps.Copy(change, next)
			delete(change, "") // A pack needn't have fields for the term and its explanation.
		}
		break
	}
	return nil
}

// momentOf returns a field's time, or 0 if it has none.
func momentOf(c *schema.Collection, field string, values map[string]any) int64 {
	return *cmp.Or(c.Moment(field, values), new(int64))
}

func byRegisterTerms(desk *reception.Desk, c *schema.Collection, values map[string]any) (map[string]any, error) {
	ms, err := workflow.Deadline(desk, c, values)
	if err != nil || ms == 0 {
		return nil, err
	}
	return map[string]any{c.KPI.Due: ms}, nil
}

// byStoredTerm is the rule of a dossier that was given another term than its procedure's usual one.
func byStoredTerm(desk *reception.Desk, c *schema.Collection, values map[string]any) (map[string]any, error) {
	values = facts.LastRound(c, values)
	term, ok := deadline.ParseTerm(fields.Text(c.Clock.Term).Get(values))
	fromMS := cmp.Or(momentOf(c, c.Clock.Elsewhere, values), momentOf(c, c.KPI.Received, values))
	calendar, err := desk.Calendar()
	if err != nil || !ok || fromMS == 0 {
		return nil, err
	}
	at := time.UnixMilli
	answer, err := deadline.Compute(term, at(fromMS), calendar)
	if paused := momentOf(c, c.KPI.Waits, values); err == nil && paused != 0 && !c.Waiting(values) {
		steps := answer.Steps
		answer, err = deadline.Resume(term, at(fromMS), answer.At, at(paused), at(momentOf(c, c.KPI.Complete, values)), calendar)
		answer.Steps = append(steps, answer.Steps...)
	}
	return reception.Due{Answer: answer, Term: &term}.Values(c), err
}
