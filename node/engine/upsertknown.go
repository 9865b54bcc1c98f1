package engine

import (
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/views/search"
)

// recognise points a change with an unknown key at the record that has this key as its id, or as
// its number or title in any letter case. So an
// exported list finds the records that were typed here.
func (w *writer) recognise(c *schema.Collection, change Change) (Change, error) {
	if change.Record != nil {
		return change, nil
	}
	known, err := w.tx.HasRecord(c.ID, crdt.RefByKey(w.engine.cfg.Scopes[0], c.ID, change.Key).ID())
	if known || err != nil {
		return change, err
	}
	if id, notAnID := crdt.ParseRecordID(change.Key); notAnID == nil {
		if values, err := w.shownValues(c, id); values != nil || err != nil {
			return redirect(c, change, id, ""), err
		}
	}
	for _, name := range slices.Compact([]string{c.KeyField, c.CodeField, c.TitleField}) {
		f, ok := c.Field(name)
		if !ok || !f.Sortable || change.Values[name] != any(change.Key) {
			continue
		}
		ids, err := search.WithNumber(w.tx, c, f, change.Key, crdt.MaxRecords)
		if err != nil {
			return change, err
		}
		for _, id := range ids {
			values, err := w.shownValues(c, id)
			if number, _ := values[name].(string); err != nil || strings.EqualFold(number, change.Key) {
				return redirect(c, change, id, name), err
			}
		}
	}
	return change, nil
}

// shownValues is nil for a record that is unknown or deleted.
func (w *writer) shownValues(c *schema.Collection, id crdt.RecordID) (map[string]any, error) {
	stored, err := w.tx.Record(c.ID, id)
	if err != nil || stored == nil || stored.Scope != w.log.ID.Scope {
		return nil, err
	}
	t, err := w.record(stored.Scope, c.ID, stored.Ref)
	if err != nil || !t.before.Shown() {
		return nil, err
	}
	return t.before.Values, nil
}

// redirect aims a change at a record, which keeps its numbers as they are written.
func redirect(c *schema.Collection, change Change, id crdt.RecordID, foundBy string) Change {
	change.Record, change.Key, change.Values = &id, "", maps.Clone(change.Values)
	maps.DeleteFunc(change.Values, func(name string, value any) bool { return name == foundBy || name == c.CodeField && value == nil })
	return change
}

// withDefaults fills what a new record's values lack.
func withDefaults(values, defaults map[string]any) map[string]any {
	values = maps.Clone(values)
	for name, value := range defaults {
		if values[name] == nil {
			values[name] = value
		}
	}
	return values
}
