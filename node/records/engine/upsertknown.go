package engine

import (
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/search"
)

// recognise points a change with an unknown key at the record that has this key as its id, or as its number or title
// in any letter case and with any zeros before its count. So an exported list finds the records that were typed here.
// Failing that, it looks for the record that an earlier import made of the same row.
func (w *writer) recognise(c *schema.Collection, change Change, formerKeys []string) (Change, error) {
	if change.Record != nil {
		return change, nil
	}
	if known, err := w.hasKey(c, change.Key); known || err != nil {
		return change, err
	}
	if id, notAnID := crdt.ParseRecordID(change.Key); notAnID == nil {
		if values, err := w.shownValues(c, id); values != nil || err != nil {
			return redirect(c, change, id, ""), err
		}
	}
	others := slices.DeleteFunc(c.NumberSpellings(change.Key), func(s string) bool { return s == change.Key })
	for _, spelling := range slices.Concat([]string{change.Key}, others) {
		if found, ok, err := w.byNumber(c, change, spelling); ok || err != nil {
			return found, err
		}
	}
	for _, spelling := range others { // the index has no record that was deleted or renumbered
		if known, err := w.hasKey(c, spelling); known || err != nil {
			change.Values = maps.Clone(change.Values)
			maps.DeleteFunc(change.Values, func(_ string, value any) bool { return value == any(change.Key) })
			change.Key = spelling
			return change, err
		}
	}
	for _, key := range formerKeys {
		if same, err := w.isFormerKey(c, change, key); same || err != nil {
			change.Key = key
			return change, err
		}
	}
	return change, nil
}

func (w *writer) idOfKey(c *schema.Collection, key string) crdt.RecordID {
	return crdt.RefByKey(w.engine.cfg.Scopes[0], c.ID, key).ID()
}

func (w *writer) hasKey(c *schema.Collection, key string) (bool, error) {
	return w.tx.HasRecord(c.ID, w.idOfKey(c, key))
}

// byNumber looks for an existing record whose number or title is spelling, a variant of an imported row's key. If there
// is one, it returns the change redirected to that record, and true.
func (w *writer) byNumber(c *schema.Collection, change Change, spelling string) (Change, bool, error) {
	for _, name := range slices.Compact([]string{c.KeyField, c.CodeField, c.TitleField}) {
		f, ok := c.Field(name)
		if !ok || !f.Sortable || change.Values[name] != any(change.Key) {
			continue
		}
		ids, err := search.WithNumber(w.tx, c, f, spelling, crdt.MaxRecords)
		if err != nil {
			return change, false, err
		}
		for _, id := range ids {
			values, err := w.shownValues(c, id)
			if number, _ := values[name].(string); err != nil || strings.EqualFold(number, spelling) {
				return redirect(c, change, id, name), true, err
			}
		}
	}
	return change, false, nil
}

// isFormerKey reports whether a key is that of the record which a change's row was imported into before. It passes over
// a record that has got another number since: once 12 has become 12/2026, it is not number 12 of the next year.
func (w *writer) isFormerKey(c *schema.Collection, change Change, key string) (bool, error) {
	if known, err := w.hasKey(c, key); !known || err != nil {
		return false, err
	}
	values, err := w.shownValues(c, w.idOfKey(c, key))
	renumbered := slices.ContainsFunc([]string{c.KeyField, c.CodeField}, func(name string) bool {
		number, _ := values[name].(string)
		return change.Values[name] == any(change.Key) && number != "" && number != key &&
			!strings.HasPrefix(number, temporaryPrefix)
	})
	return !renumbered, err
}

// shownValues returns a record's current values, or nil if it is unknown, deleted or of another scope.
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

// redirect turns an imported row's change into an edit of the existing record id. The record keeps its own spelling of
// foundBy, the field by which it was matched, and its number if the row has none.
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
