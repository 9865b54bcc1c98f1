package engine

import (
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
)

// title is a record's name in a collection with unique titles, without regard to capitals and spacing.
type title struct{ collection, name string }

func titleOf(c *schema.Collection, field string, values map[string]any) title {
	name, _ := values[field].(string)
	return title{c.ID, strings.ToLower(strings.Join(strings.Fields(name), " "))}
}

// refuseNamesake refuses to create, restore or rename a record so that it has the title of another one of its commune.
// A new record can't take the original name of a renamed one either, by which older records still refer to that.
// Namesakes that were saved earlier or on other machines stay, and can be edited.
func (w *writer) refuseNamesake(c *schema.Collection, t *touched, changed map[string]any) error {
	if !c.UniqueTitle {
		return nil
	}
	values := t.valuesWith(changed)
	own, isNew := titleOf(c, c.TitleField, values), !t.before.Shown()
	if !isNew && own == titleOf(c, c.TitleField, t.before.Values) {
		return nil
	}
	id := t.record.Ref.ID()
	holder, taken := w.titles[own]
	taken = taken && holder != id
	err := w.tx.Records(c.ID, func(r *crdt.Record) error {
		if taken || r.Scope != t.record.Scope || r.Ref.ID() == id {
			return nil
		}
		other, err := w.engine.read(w.tx, r)
		if err != nil || !other.Shown() {
			return err
		}
		sameCode := isNew && values[c.CodeField] == nil && titleOf(c, c.CodeField, other.Values) == own
		taken = sameCode || titleOf(c, c.TitleField, other.Values) == own
		return nil
	})
	if err != nil {
		return err
	}
	if taken {
		message := node.Text{
			VI: "Tên này đã có trong danh sách, hoặc là tên ban đầu của một mục khác. " +
				"Hãy dùng mục đó, hoặc đặt tên khác.",
			EN: "this name is already in the list, or was another item's original name; use that item, or another name",
		}
		return &node.Error{
			Code: node.Invalid, Message: message, Fields: []node.FieldError{{Field: c.TitleField, Message: message}},
		}
	}
	if w.titles == nil {
		w.titles = map[title]crdt.RecordID{}
	}
	w.titles[own] = id
	return nil
}
