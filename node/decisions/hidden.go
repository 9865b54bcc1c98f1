package decisions

import (
	"github.com/vungxa/vungxa/crdt"
)

// HiddenWrite is a write that a cut or a ruling hides, and where it stands.
type HiddenWrite struct {
	crdt.Hidden
	Field uint32
	Elem  string
}

// Hidden are the writes that stand in a record, since nothing has replaced them, and
// aren't shown.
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
