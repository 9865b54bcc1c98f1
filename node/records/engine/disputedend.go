package engine

import (
	"maps"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
)

var errImportDisputedEnd = node.Errorf(node.Conflict,
	"Một máy đã kết thúc việc này, máy khác thì chưa. Hãy mở ra, chọn giữ cách nào, rồi nhập lại.",
	"one machine has ended this work and another hasn't; open it, choose which stands, and import the row again")

// hidesEnd reports whether a reading leaves out the date of an ending that is disputed. It does so because the date
// alone makes work count as done.
func (x *reader) hidesEnd(v *reading) bool {
	c := v.Collection
	return slices.Contains(v.Conflicts, c.StatusField) && !c.Closed(v.Values) && x.merged().IsEndDisputed()
}

// hidesEnd reports whether the record's date of ending was hidden before this save.
func (w *writer) hidesEnd(t *touched) (bool, error) {
	if len(t.before.Conflicts) == 0 {
		return false, nil
	}
	x := w.engine.reader(w.tx, t.record, w.now)
	hides := x.hidesEnd(&t.before)
	return hides, x.err
}

func hasOpenStatus(c *schema.Collection, values map[string]any) bool {
	return values[c.StatusField] != nil && !c.Closed(values)
}

// keepHiddenEnd keeps a blank from erasing a date of ending that its writer couldn't see, unless the same save chooses
// an open status.
func (w *writer) keepHiddenEnd(c *schema.Collection, t *touched, values map[string]any) error {
	hidden, err := w.hidesEnd(t)
	if hidden && values[c.KPI.Resolved] == nil && !hasOpenStatus(c, values) {
		delete(values, c.KPI.Resolved)
	}
	return err
}

// withoutOpenStatus keeps an imported row from settling a disputed ending as open, which is for a person to choose. It
// leaves out a status that is blank or only repeats the one shown, and refuses any other open status.
func withoutOpenStatus(c *schema.Collection, stored, given map[string]any) (map[string]any, error) {
	if c.Closed(given) {
		return given, nil
	}
	if hasOpenStatus(c, given) && given[c.StatusField] != stored[c.StatusField] {
		return nil, errImportDisputedEnd
	}
	values := maps.Clone(given)
	delete(values, c.StatusField)
	return values, nil
}
