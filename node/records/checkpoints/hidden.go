package checkpoints

import (
	"github.com/vungxa/vungxa/crdt"
)

// HiddenWrite is a write that a revocation or a ruling hides, with its field and set element.
type HiddenWrite struct {
	crdt.Hidden
	Field uint32
	Elem  string
}

// Hidden returns a record's current writes that the checkpoints hide.
func Hidden(r *crdt.Record, under Authorities) (all []HiddenWrite) {
	a := under[r.Scope]
	if a == nil {
		return nil
	}
	r.EachWrite(func(field uint32, elem string, w crdt.Write) {
		if why := a.Hides(w); why != crdt.Visible {
			all = append(all, HiddenWrite{crdt.Hidden{Write: w, Why: why}, field, elem})
		}
	})
	return all
}
