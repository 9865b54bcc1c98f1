package viewmodel

import (
	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Said is an operation decoded for display: the field that it writes, and the value.
type Said struct {
	Field   string // the pack's name; empty of a field that it doesn't know
	FieldID uint32 // crdt.FieldExistence: created or deleted
	Value   any    // as schema.Field.Decode gives it; of existence and sets, a bool
	Elem    any    // for a set: the element that Value adds or removes
	Again   bool   // of existence: what was there before is created or deleted again
	Erased  bool   // by law
	Unread  bool   // it can't be decoded with this pack
}

// SaidBy decodes an operation for display, using the collection's fields.
func SaidBy(c *schema.Collection, op *crdt.Op) Said {
	v := Said{FieldID: op.Field, Erased: op.Erased != (crdt.Hash{})}
	f, known := c.FieldByID(op.Field)
	if known {
		v.Field = f.Name
	}
	if v.Erased {
		return v
	}
	var err error
	switch {
	case op.Field == crdt.FieldExistence:
		v.Value, v.Again = len(op.Value) == 1 && op.Value[0] == crdt.True, len(op.Over) > 0
	case !known:
		v.Unread = true
	case op.Kind == crdt.Set:
		v.Value = len(op.Value) == 1 && op.Value[0] == crdt.True
		v.Elem, err = f.DecodeElem(op.Elem)
	default:
		v.Value, err = f.Decode(op.Value)
	}
	v.Unread = v.Unread || err != nil
	return v
}

// SaidIn decodes one of a record's current writes for display, using the collection's fields.
func SaidIn(c *schema.Collection, field uint32, elem string, w crdt.Write) Said {
	op := crdt.Op{Field: field, Value: w.Value}
	erased := Said{FieldID: field, Erased: true}
	if f, ok := c.FieldByID(field); ok {
		erased.Field = f.Name
		if f.IsSet() {
			op.Kind, op.Elem = crdt.Set, []byte(elem)
		}
	}
	if len(w.Value) == 0 {
		return erased
	}
	return SaidBy(c, &op)
}
