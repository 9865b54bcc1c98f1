package engine

import (
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/constraints/rowversion"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Concern is a warning that an imported row might undo newer work on its record.
type Concern = rowversion.Concern

// originOf returns the log in which a record was created, from which the marks of its exports take their key.
func originOf(r *crdt.Record) crdt.LogID {
	if creations := r.Cells[crdt.FieldExistence].Writes; r.Ref.ByKey() && len(creations) > 0 {
		return creations[0].Dot.Log
	}
	return r.Ref.Dot.Log
}

// export is the record that a re-imported spreadsheet row was exported from, according to the row's mark.
type export struct {
	record *crdt.Record     // nil if the row has no mark, or its record is not here
	mark   *rowversion.Mark // nil unless the mark is readable and belongs to this row
}

func (w *writer) exportOf(c *schema.Collection, row Row) (from export, err error) {
	id, marked := rowversion.RecordOf(row.Mark)
	if !marked {
		return from, nil
	}
	stored, err := w.tx.Record(c.ID, id)
	if err != nil || stored == nil || stored.Scope != w.log.ID.Scope {
		return from, err
	}
	logs := []crdt.LogID{originOf(stored)}
	for _, pos := range stored.Known() { // a record with a key may have been created more than once
		logs = append(logs, pos.Log)
	}
	from.record = stored
	mark := rowversion.Open(row.Mark, logs)
	if mark != nil && (row.Key == id.String() || row.Key == rowversion.Key(row.Mark) || mark.Names(c, row.Key)) {
		from.mark = mark
	}
	return from, nil
}

// upsertEdits applies the cells of an exported row that were changed in the spreadsheet, and no others.
func (w *writer) upsertEdits(c *schema.Collection, row Row, from export) (Outcome, error) {
	t, err := w.record(from.record.Scope, c.ID, from.record.Ref)
	if err != nil {
		return Outcome{}, err
	}
	o := Outcome{Record: t.record.Ref.ID()}
	if !t.before.Shown() {
		if o.Deleted = from.mark.Untouched(c, row.Values); !o.Deleted {
			o.Err = deletedHere()
		}
		return o, nil
	}
	edits, concerns := from.mark.Edits(w.comparison(c, t.before.Values, row.Values))
	marked := map[string]any{rowversion.Heading: row.Mark} // the same edit in a later export is no repeat
	maps.Copy(marked, row.Values)
	said, err := digest(marked, true)
	if err != nil || len(edits) == 0 {
		o.Flags = t.before.Flags
		return o, err
	}
	if w.hasWritten(t) {
		o.Err = repeatedKey()
		return o, nil
	}
	o.Concerns = concerns
	w.keepPromise(c, t.before.Values, edits)
	return w.applyRow(c, row, t, Change{Collection: c.ID, Record: new(o.Record), Values: edits}, said, o)
}

func (w *writer) comparison(c *schema.Collection, stored, given map[string]any) rowversion.Comparison {
	return rowversion.Comparison{Pack: w.engine.cfg.Pack, Collection: c, Stored: stored, Given: given}
}

// concerns lists the newer work in record t that an imported row without a usable export mark might undo. given has the
// values that the row would write.
func (w *writer) concerns(
	c *schema.Collection, row Row, from export, t *touched, given map[string]any,
) ([]Concern, error) {
	wrongMark := from.record != nil
	if t.before.Shown() && wrongMark {
		return rowversion.Differences(w.comparison(c, t.before.Values, given)), nil
	}
	if t.before.Shown() && strings.HasPrefix(row.Key, rowversion.ContentPrefix) {
		isOwn := t.record.Ref.ID() == w.idOfKey(c, row.Key)
		corrections := rowversion.Corrections(w.comparison(c, t.before.Values, given), isOwn)
		if corrections != nil && (!isOwn || row.Cautious) {
			return corrections, nil
		}
	}
	if t.before.Shown() {
		return w.losses(c, row, t, given)
	}
	if w.deletedKeys == nil {
		var err error
		if w.deletedKeys, err = w.engine.deletedKeysOf(w.tx, c); err != nil {
			return nil, err
		}
	}
	_, marked := rowversion.RecordOf(row.Mark)
	switch revives := w.deletedKeys.has[strings.ToUpper(row.Key)]; {
	case revives && wrongMark:
		return []Concern{{Risk: rowversion.Revives}, {Risk: rowversion.WrongMark}}, nil
	case revives:
		return []Concern{{Risk: rowversion.Revives}}, nil
	case marked && !wrongMark:
		return []Concern{{Risk: rowversion.NotHere}}, nil
	}
	return nil, nil
}

// losses reads the record's history only for a cautious row that changes something. A program's source may well return
// to an earlier value.
func (w *writer) losses(c *schema.Collection, row Row, t *touched, given map[string]any) (_ []Concern, err error) {
	var earlier map[uint32][]string
	compared := w.comparison(c, t.before.Values, given)
	if row.Corrects {
		return rowversion.Losses(compared, nil, nil), nil
	}
	if row.Cautious && rowversion.Differences(compared) != nil {
		earlier, err = everWritten(w.tx, c.ID, t.record.Ref.ID())
	}
	return rowversion.Losses(compared, fieldsByHand(c, t.record), earlier), err
}

// deletedKeys are the ids, numbers and titles of a collection's deleted records, in upper case. No index has them.
type deletedKeys struct {
	total  int // with newest, tells whether a record was deleted or restored since
	newest crdt.RecordID
	has    map[string]bool
}

// deletedKeysOf reads all deleted records once for an import, not once for each of its batches. The caller holds
// e.write.
func (e *Engine) deletedKeysOf(tx *store.Tx, c *schema.Collection) (*deletedKeys, error) {
	found, err := e.search.Deleted(tx, c, "", 1)
	if node.CodeOf(err) == node.Unavailable { // the index is being rebuilt, which does not stop an import
		return &deletedKeys{}, nil
	}
	if err != nil || len(found.Hits) == 0 {
		return &deletedKeys{}, err
	}
	keys := &deletedKeys{total: found.Total, newest: found.Hits[0].ID, has: map[string]bool{}}
	if known := e.deletedKeys[c.ID]; known != nil && known.total == keys.total && known.newest == keys.newest {
		return known, nil
	}
	if found, err = e.search.Deleted(tx, c, "", found.Total); err != nil {
		return nil, err
	}
	for _, hit := range found.Hits {
		keys.has[strings.ToUpper(hit.ID.String())] = true
		d, err := e.deleted(tx, c, hit.ID)
		if node.CodeOf(err) == node.Damaged {
			continue
		}
		if err != nil {
			return nil, err
		}
		for _, name := range slices.Compact([]string{c.KeyField, c.CodeField, c.TitleField}) {
			if key, ok := d.Values[name].(string); ok {
				keys.has[strings.ToUpper(key)] = true
			}
		}
	}
	e.deletedKeys[c.ID] = keys
	return keys, nil
}
