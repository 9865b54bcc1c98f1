package reception

import (
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/base/lineage"
	"github.com/vungxa/vungxa/node/procedures"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/views/search"
)

// WithFormerCodes widens a filter for one procedure to the procedures that it has replaced, because stored dossiers
// keep their codes. It returns any other filter as it is. Unlike [Desk.WithFormerCodes], it knows no rules.
func WithFormerCodes(c *schema.Collection, f engine.Filter) engine.Filter {
	return withFormerCodes(nil, c, f)
}

// WithFormerCodes is like the function [WithFormerCodes], and also follows the replacements that rules have made.
func (d *Desk) WithFormerCodes(c *schema.Collection, f engine.Filter) engine.Filter {
	return withFormerCodes(d.Pack().Successors.Procedures, c, f)
}

func withFormerCodes(ruled *lineage.Map, c *schema.Collection, f engine.Filter) engine.Filter {
	code, isCode := f.Value.(string)
	if !isCode || f.Op != engine.Equal || c.Clock == nil || f.Field != c.Clock.Procedure {
		return f
	}
	list, err := procedures.All()
	if err != nil { // The list is embedded, and its own tests read it.
		return f
	}
	var codes []string
	for _, former := range ruled.Chain(code) {
		codes = append(append(codes, list.Former(former)...), former)
	}
	if len(codes) == 1 {
		return f
	}
	return engine.Filter{Field: f.Field, Op: search.AnyOf, Value: codes}
}
