package compat

import (
	"fmt"

	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit/compat/outline"
)

// describePack adds what stored records, imports, overlays and API clients can refer to in a pack.
// Labels, checks and policies are left out: they may change with the pack's version.
func describePack(it *outline.Item, pack *schema.Pack) {
	for _, c := range pack.Collections {
		describeCollection(it.Child("collection:"+c.ID), c)
	}
	for id, list := range pack.CodeLists {
		codes := it.Child("list:"+id).Mark("open", list.Open)
		if !list.Open { // an open list accepts any code, and its items are only suggestions
			for _, item := range list.Items {
				codes.Child(item.Code)
			}
		}
	}
	for _, role := range pack.Roles {
		it.Child("role:" + role.ID)
	}
	for _, figure := range pack.Figures {
		it.Child("figure:" + figure.ID)
	}
	for _, set := range pack.FigureSets {
		it.Child("figure-set:" + set.ID)
	}
}

func describeCollection(it *outline.Item, c *schema.Collection) {
	it.Set("key", c.KeyField)
	for _, f := range c.Fields {
		field := it.Child(f.Name).Set("id", fmt.Sprint(f.ID)).Set("type", fmt.Sprint(f.Type)).Set("kind", f.Kind)
		field.Set("list", f.List).Mark("required", f.Required).Mark("filter", f.Filter).Mark("sortable", f.Sortable)
		if f.Max > 0 {
			field.Set("max", fmt.Sprint(f.Max))
		}
	}
	for _, move := range c.Moves {
		it.Child("move:" + move.ID)
	}
}
