package engine

import (
	"maps"
	"time"

	"github.com/vungxa/vungxa/node/records/schema"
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

// keepPromise adds the first deadline to the edits of an exported row that put a dossier's due date off after the day
// of receipt. Somebody has typed that date, so unlike a source's it corrects only an impossible one.
func (w *writer) keepPromise(c *schema.Collection, stored, edits map[string]any) {
	first := c.FirstDueField()
	if c.KPI == nil || c.Clock == nil || first == "" || stored[first] != nil || edits[first] != nil {
		return
	}
	_, edited := edits[c.KPI.Due]
	was, next := c.Moment(c.KPI.Due, stored), c.Moment(c.KPI.Due, edits)
	received, _, _ := c.Fact(stored)
	if !edited || was == nil || next != nil && *next <= *was || received == nil || *was < *received {
		return
	}
	day := func(ms int64) string { return time.UnixMilli(ms).In(c.Zone()).Format(time.DateOnly) }
	if day(*received) != day(w.engine.nowMS()) {
		edits[first] = stored[c.KPI.Due]
	}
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
