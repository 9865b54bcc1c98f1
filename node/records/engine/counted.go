package engine

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file lets a record count as before once its personal values are erased.

// fieldCounted is a reserved field that no order names. Each of its values is a list of lines without personal data.
// The values are kept side by side, and are read together as [schema.StillCounted].
const fieldCounted = crdt.FieldReserved + 5

// The register of a disaster's damage, and the field by which an erasure ties the entries of one household.
const damages, fieldDamagedHousehold = "damages", "Ho"

// flagPrefix begins a kept line that names a check which an erased value has failed.
const flagPrefix = "flag "

// KeepCounted stores those of some lines that a record doesn't have in [schema.StillCounted] yet. Call it before the
// field that they come from is erased. They are encrypted if that is. It leaves a deleted record alone, which counts
// nowhere.
func (e *Engine) KeepCounted(
	ctx context.Context, c *schema.Collection, id crdt.RecordID, from string, lines []string,
) error {
	if err := firstError(ctx.Err, e.writable); err != nil {
		return err
	}
	e.write.Lock()
	defer e.write.Unlock()
	return copier{engine: e, collection: c, id: id}.save(CopyAuthor, func(w *writer, t *touched) error {
		x, values := e.reader(w.tx, t.record, w.now), maps.Clone(t.before.Values)
		if !t.before.Shown() {
			return nil
		}
		x.reveal(c, values) // Locked lines can't be among the given ones.
		kept, _ := values[schema.StillCounted].([]string)
		lacking := slices.DeleteFunc(slices.Clone(lines), func(line string) bool { return slices.Contains(kept, line) })
		if len(lacking) == 0 {
			return x.err
		}
		value, err := wire.Marshal(lacking)
		if f, known := c.Field(from); err == nil && known && schema.IsEncrypted(x.cell(f).Shown()) {
			cipher := e.activeCipher()
			if cipher == nil {
				return ErrLocked
			}
			value, err = encrypt(cipher, c.ID, fieldCounted, nil, value)
		}
		w.add(t.record.Assign(fieldCounted, value, []crdt.Pos{}))
		return cmp.Or(err, x.err)
	})
}

// KeepFaults stores which checks and patterns a record's personal values fail. Call it before those are erased.
func (e *Engine) KeepFaults(ctx context.Context, c *schema.Collection, v *View) error {
	held, err := e.GetHeld(c, v.ID) // Figures don't see what is encrypted.
	if err != nil {
		return err
	}
	lines := e.cfg.Pack.Malformed(c, held.Values)
	for _, flag := range v.Flags {
		isChecked := func(f *schema.Field) bool { return slices.Contains(flag.Fields, f.Name) }
		if slices.ContainsFunc(c.PersonalFields(), isChecked) {
			lines = append(lines, flagPrefix+flag.Check)
		}
	}
	if len(lines) == 0 {
		return nil
	}
	return e.KeepCounted(ctx, c, v.ID, "", lines)
}

// keptFlags returns the warnings that a record's erased values had.
func keptFlags(v *reading) (flags []schema.Flag) {
	kept, _ := v.Values[schema.StillCounted].([]string)
	for i := 0; len(kept) > 0 && i < len(v.Collection.Checks); i++ {
		k := &v.Collection.Checks[i]
		erased := slices.DeleteFunc(slices.Clone(v.Erased), func(name string) bool {
			return !slices.Contains(k.Fields(), name) && !slices.Contains(k.Each, name)
		})
		if len(erased) > 0 && slices.Contains(kept, flagPrefix+k.ID) {
			flags = append(flags, schema.Flag{Check: k.ID, Message: k.Message, Fields: erased, Advisory: k.Advisory})
		}
	}
	return flags
}

// keepsCount reports whether an erasure made a write so that no number changes. That is nobody's edit, and so doesn't
// put a concurrent deletion in doubt.
func (x *reader) keepsCount(w crdt.Write) bool {
	isIn := func(field uint32) bool {
		return slices.ContainsFunc(x.record.Cells[field].Writes, func(held crdt.Write) bool { return held.Dot == w.Dot })
	}
	if x.collection != nil && x.collection.ID == damages && w.Officer == CopyAuthor {
		if f, known := x.collection.Field(fieldDamagedHousehold); known && isIn(f.ID) {
			return true
		}
	}
	return isIn(fieldCounted)
}

// readCounted adds what was kept of a record's erased values. Encrypted lines count once it is revealed.
func (x *reader) readCounted(values map[string]any) {
	cell, written := x.record.Cells[fieldCounted]
	if !written {
		return
	}
	var all []string
	for _, s := range x.Cell(cell, crdt.LWW).Siblings {
		var lines []string
		value := x.plain(fieldCounted, s.Value) // Any machine can write a value.
		if !schema.IsEncrypted(value) && wire.Unmarshal(value, len(value), &lines) == nil {
			all = append(all, lines...)
		}
	}
	if slices.Sort(all); len(all) > 0 {
		values[schema.StillCounted] = slices.Compact(all)
	}
}
