package reception

import (
	"github.com/vungxa/vungxa/node/packs/procedures"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/search"
)

// WithFormerCodes widens a filter for one procedure to the procedures that it has replaced, by law or by a rule,
// because stored dossiers keep their codes. It returns any other filter as it is.
func (d *Desk) WithFormerCodes(c *schema.Collection, f engine.Filter) engine.Filter {
	code, isCode := f.Value.(string)
	if !isCode || f.Op != engine.Equal || c.Clock == nil || f.Field != c.Clock.Procedure {
		return f
	}
	list, err := procedures.All()
	if err != nil { // The list is embedded, and its own tests read it.
		return f
	}
	var codes []string
	for _, former := range d.Pack().Successors.Procedures.Chain(code) {
		codes = append(append(codes, list.Former(former)...), former)
	}
	if len(codes) == 1 {
		return f
	}
	return engine.Filter{Field: f.Field, Op: search.AnyOf, Value: codes}
}
