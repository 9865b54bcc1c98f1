package engine

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file lets a record count as before once its personal values are erased.

// fieldCounted is a reserved field that no order names. Each of its values is a list of lines without personal data.
// The values are kept side by side, and are read together as [schema.StillCounted].
const fieldCounted = crdt.FieldReserved + 5

// KeepCounted stores those of some lines that a record doesn't have in [schema.StillCounted] yet. Call it before the
// values that they come from are erased. It leaves a deleted record alone, which counts nowhere.
func (e *Engine) KeepCounted(ctx context.Context, c *schema.Collection, id crdt.RecordID, lines []string) error {
	if err := firstError(ctx.Err, e.writable); err != nil {
		return err
	}
	e.write.Lock()
	defer e.write.Unlock()
	return copier{engine: e, collection: c, id: id}.save(CopyAuthor, func(w *writer, t *touched) error {
		kept, _ := t.before.Values[schema.StillCounted].([]string)
		lacking := slices.DeleteFunc(slices.Clone(lines), func(line string) bool { return slices.Contains(kept, line) })
		if len(lacking) == 0 || !t.before.Shown() {
			return nil
		}
		value, err := wire.Marshal(lacking)
		w.add(t.record.Assign(fieldCounted, value, []crdt.Pos{}))
		return err
	})
}

// readCounted adds what was kept of a record's erased values.
func (x *reader) readCounted(values map[string]any) {
	cell, written := x.record.Cells[fieldCounted]
	if !written {
		return
	}
	var all []string
	for _, s := range x.Cell(cell, crdt.LWW).Siblings {
		var lines []string
		if wire.Unmarshal(s.Value, len(s.Value), &lines) == nil { // Any machine can write a value.
			all = append(all, lines...)
		}
	}
	if slices.Sort(all); len(all) > 0 {
		values[schema.StillCounted] = slices.Compact(all)
	}
}
