package engine

import (
	"maps"

	"github.com/vungxa/vungxa/node/schema"
)

// withFirstDeadline adds the first deadline and the time of extension to an imported row that postpones a deadline, as
// the form does. A row that only supplies the first deadline reports an earlier extension, whose time is unknown.
func (w *writer) withFirstDeadline(c *schema.Collection, stored, given map[string]any) map[string]any {
	if c.KPI == nil {
		return given
	}
	if due, ok := given[c.KPI.Due]; !ok || due == stored[c.KPI.Due] {
		return given
	}
	values, before := maps.Clone(given), maps.Clone(stored)
	if c.Clock != nil && given[c.Clock.Procedure] != nil { // Another procedure doesn't make it a correction.
		before[c.Clock.Procedure] = given[c.Clock.Procedure]
	}
	c.KeepFirstDeadline(before, values, w.engine.nowMS())
	c.NoteExtension(stored, values, w.engine.nowMS())
	return values
}

// withoutBlankFirstDeadline keeps the empty cell of a row without a mark from erasing the first deadline, unless the
// row also takes the extension back.
func withoutBlankFirstDeadline(c *schema.Collection, stored, given map[string]any) map[string]any {
	name := c.FirstDueField()
	if value, ok := given[name]; !ok || value != nil || c.KPI == nil {
		return given
	}
	first, due := c.Moment(name, stored), c.Moment(c.KPI.Due, given)
	if first == nil || due != nil && *due <= *first {
		return given
	}
	values := maps.Clone(given)
	delete(values, name)
	return values
}
