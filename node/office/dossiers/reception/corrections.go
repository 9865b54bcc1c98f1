package reception

import (
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// papersCame extends a change so that it marks all of a dossier's missing papers as received.
func papersCame(c *schema.Collection, before, change map[string]any) {
	missingField, receivedField := c.Slips["missing"], c.Slips["papers"]
	missing := fields.List(missingField).Get(before)
	if len(missing) == 0 || receivedField == "" {
		return
	}
	received := fields.List(receivedField).Get(before)
	received = slices.Clone(received)
	for _, paper := range missing {
		if !slices.Contains(received, paper) && len(received) < schema.MaxItems {
			received = append(received, paper)
		}
	}
	unlessSaid(change, receivedField, received)
	unlessSaid(change, missingField, nil)
}

// Recompute returns the term, the due date and its explanation that a dossier has by its procedure, counted from its
// receipt or reopening and allowing for its last wait for papers. It returns nil if the procedure has no known term.
func (d *Desk) Recompute(c *schema.Collection, values map[string]any) (map[string]any, error) {
	values = facts.LastRound(c, values)
	received, _, _ := c.Fact(values)
	if c.Clock == nil || received == nil {
		return nil, nil
	}
	ask := Ask{Procedure: fields.Text(c.Clock.Procedure).Get(values), Received: time.UnixMilli(*received)}
	if arrived := c.Moment(c.Clock.Elsewhere, values); arrived != nil {
		ask.Elsewhere = time.UnixMilli(*arrived)
	}
	answer, err := d.Due(ask)
	if err != nil || answer.Term == nil {
		return nil, err
	}
	computed := answer.Values(c)
	if values[c.KPI.Waits] == nil || c.Waiting(values) {
		return computed, nil
	}
	// Replay the end of the wait on the dossier as it would have stood then.
	waiting := answer.Values(c)
	for _, name := range []string{c.KPI.Received, c.Clock.Elsewhere, c.KPI.Waits} {
		waiting[name] = values[name]
	}
	computed[c.KPI.Complete] = values[c.KPI.Complete]
	err = d.resume(c, waiting, computed)
	delete(computed, c.KPI.Complete)
	return computed, err
}
