package schema

import (
	"cmp"
	"time"

	"github.com/vungxa/vungxa/node"
)

// KeeperExtensions is the KeptBy value of the datetime field that records when a deadline was first extended.
const KeeperExtensions = "extensions"

// keeperReopenings is the KeptBy value of the two fields that [Collection.ReopeningFields] returns.
const keeperReopenings = "reopenings"

// ReopeningFields returns the names of the list of a record's earlier endings, and of the time at which it was last
// reopened. Both are empty unless the register has both.
func (c *Collection) ReopeningFields() (endings, reopened string) {
	for _, f := range c.Fields {
		if f.KeptBy == keeperReopenings && f.Type == List {
			endings = f.Name
		} else if f.KeptBy == keeperReopenings && f.Type == Datetime {
			reopened = f.Name
		}
	}
	if c.KPI == nil || endings == "" || reopened == "" {
		return "", ""
	}
	return endings, reopened
}

const dayMS = 24 * 60 * 60 * 1000

// IsDeadline reports whether a field holds the current or the first deadline of a record.
// A deadline at exactly 00:00 office time is a day without an hour, and ends with that day.
func (c *Collection) IsDeadline(field string) bool {
	return c.KPI != nil && field != "" && (field == c.KPI.Due || field == c.FirstDueField())
}

// Zone returns the office's time zone.
func (c *Collection) Zone() *time.Location { return c.office }

// isMidnight reports whether a day begins at this moment in the office.
func (c *Collection) isMidnight(ms int64) bool {
	_, offset := time.UnixMilli(ms).In(c.office).Zone()
	return (ms+int64(offset)*1000)%dayMS == 0
}

// Parse is Field.Parse for a value that is to be saved. It also takes a deadline as a day alone,
// such as "2026-11-23", and returns that day's last millisecond.
func (c *Collection) Parse(f *Field, v any) (any, *node.FieldError) {
	if text, ok := v.(string); ok && f.Type == Datetime && c.IsDeadline(f.Name) {
		if day, err := time.ParseInLocation(time.DateOnly, text, c.office); err == nil {
			v = day.UnixMilli() + dayMS - 1
		}
	}
	return f.Parse(v)
}

// FirstDeadline returns the deadline by which a record is on time or late: the one that was
// promised first, which a wait for papers moves and an extension doesn't. It is nil while the
// office waits for papers, unless it had passed before they were asked for. A wait
// without a date may have begun in time. Ending the work ends the wait.
func (c *Collection) FirstDeadline(values map[string]any) *int64 {
	if c.KPI == nil {
		return nil
	}
	first, paused := c.Moment(c.FirstDueField(), values), c.Moment(c.KPI.Waits, values)
	deadline := cmp.Or(first, c.Moment(c.KPI.Due, values))
	if deadline == nil || paused != nil && *paused > *deadline {
		return deadline
	}
	switch ended, _ := c.span(c.KPI.Resolved, values); {
	case ended == nil && c.Awaits(values):
		return nil
	case paused == nil:
		return deadline
	case c.Waiting(values):
		return new(*deadline + max(0, *ended-*paused))
	}
	// Earlier releases neither noted the time of an extension nor moved the first deadline
	// after a wait. If it lies within the wait, the time that was left runs from the wait's end.
	if came := *c.Moment(c.KPI.Complete, values); first != nil && *first < came && c.notedExtension(values) == nil {
		return new(came + *first - *paused)
	}
	return deadline
}

// ExtendedAt returns when a record's deadline was first extended, or nil if it wasn't. Where
// that moment wasn't noted, the first deadline stands in for it.
func (c *Collection) ExtendedAt(values map[string]any) *int64 {
	first := c.Moment(c.FirstDueField(), values)
	if first == nil || c.KPI == nil {
		return nil
	}
	if due := c.Moment(c.KPI.Due, values); due != nil && *due <= *first {
		return nil
	}
	return cmp.Or(c.notedExtension(values), first)
}

func (c *Collection) notedExtension(values map[string]any) *int64 {
	if f, ok := c.Kept(KeeperExtensions); ok {
		return c.Moment(f.Name, values)
	}
	return nil
}

// KeepFirstDeadline adds the first deadline to a change that puts a record's deadline off or takes it away. In a
// collection with a clock it does so only for a promise that was missed.
func (c *Collection) KeepFirstDeadline(before, change map[string]any, nowMS int64) {
	first := c.FirstDueField()
	if c.KPI == nil || first == "" || !changes(before, change, c.KPI.Due) {
		return
	}
	if value, given := change[first]; value != nil || !given && before[first] != nil {
		return
	}
	was, next := c.Moment(c.KPI.Due, before), c.Moment(c.KPI.Due, change)
	if was != nil && (next == nil || *next > *was) && (c.Clock == nil || c.missedPromise(before, change, nowMS)) {
		change[first] = before[c.KPI.Due]
	}
}

// missedPromise reports whether a dossier whose date is changed is open and late. A later date is then an extension,
// with or without an apology. It is a correction if the old date was impossible, or if the change also corrects what
// the date follows from.
func (c *Collection) missedPromise(before, change map[string]any, nowMS int64) bool {
	if c.Done(before) {
		return false
	}
	for _, name := range []string{c.KPI.Received, c.Clock.Procedure, c.Clock.Elsewhere} {
		if changes(before, change, name) {
			return false
		}
	}
	received, _, _ := c.Fact(before)
	promised := c.FirstDeadline(before)
	return received != nil && promised != nil && *received <= *promised && *promised < nowMS
}

// NoteExtension adds nowMS, as the time of extension, to a change that postpones a record's deadline for the first
// time.
func (c *Collection) NoteExtension(before, change map[string]any, nowMS int64) {
	first := c.FirstDueField()
	if f, ok := c.Kept(KeeperExtensions); ok && before[first] == nil && change[first] != nil {
		change[f.Name] = nowMS
	}
}

// changes reports whether a change gives a field, which is no list, another value.
func changes(before, change map[string]any, field string) bool {
	value, given := change[field]
	return given && value != before[field]
}
