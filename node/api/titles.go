package api

import (
	"cmp"
	"context"

	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/base/fields"
	"github.com/vungxa/vungxa/node/schema"
)

// titleOf returns a record's title, or its code if it has none. A title from a code list is given in words.
func (s *server) titleOf(c *schema.Collection, values map[string]any) string {
	title := fields.Text(c.TitleField).Get(values)
	if f, ok := c.Field(c.TitleField); ok && s.Pack().CodeLists[f.List] != nil {
		item, _ := s.Pack().CodeLists[f.List].Item(title)
		title = cmp.Or(item.Label.VI, title)
	}
	return cmp.Or(title, fields.Text(c.CodeField).Get(values))
}

// addWhose names a record whose title is from a code list, and so is shared by many. A poverty review is named after
// its household, or after the person in the list's row while it has none.
func (s *server) addWhose(ctx context.Context, c *schema.Collection, v *engine.View, r *recordAnswer) error {
	if f, ok := c.Field(c.TitleField); !ok || f.Type != schema.Code {
		return nil
	}
	origins, err := s.registers(ctx).Origins(ctx, v)
	if err != nil {
		return err
	}
	if len(origins) > 0 && origins[0].View != nil {
		from, _ := s.Pack().Collection(origins[0].View.Collection)
		r.Whose = s.titleOf(from, origins[0].View.Values)
	} else if people := c.People(); len(people) > 0 {
		r.Whose = fields.Text(people[0].Name).Get(v.Values)
	}
	r.Title = joined(r.Whose, r.Title)
	return nil
}
