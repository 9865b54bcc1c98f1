package reception

import (
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/procedures"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/views/search"
)

// WithFormerCodes widens a filter for one procedure to the procedures that it has replaced, because stored dossiers
// keep their codes. It returns any other filter as it is.
func WithFormerCodes(c *schema.Collection, f engine.Filter) engine.Filter {
	code, isCode := f.Value.(string)
	if !isCode || f.Op != engine.Equal || c.Clock == nil || f.Field != c.Clock.Procedure {
		return f
	}
	list, err := procedures.All()
	if err != nil || len(list.Former(code)) == 0 { // The list is embedded, and its own tests read it.
		return f
	}
	return engine.Filter{Field: f.Field, Op: search.AnyOf, Value: append(list.Former(code), code)}
}
