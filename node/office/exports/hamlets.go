package exports

import (
	"slices"

	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// hamletToday returns the cells of a column with each record's hamlet as of today, by which a spreadsheet can add up.
// The hamlet's own column keeps what the record says. It returns nil unless the list has that column and hamlets were
// merged.
func (l List) hamletToday() func(*engine.View) any {
	field, changed := l.Collection.Working().Hamlet, l.Pack.Successors
	merged := changed.Hamlets.MergedCount()
	for _, hamlets := range changed.HamletsOf {
		merged += hamlets.MergedCount()
	}
	if merged == 0 || field == "" || len(l.Columns) > 0 && !slices.Contains(l.Columns, field) {
		return nil
	}
	return func(record *engine.View) any {
		code, ok := fields.Text(field).Lookup(record.Values)
		if !ok {
			return nil
		}
		name := code
		if item, listed := l.Pack.CodeLists[schema.HamletList].Item(code); listed {
			name = item.Label.VI
		}
		return changed.HamletsIn(downlink.CommuneOf(record.Scope)).Name(code, name)
	}
}
