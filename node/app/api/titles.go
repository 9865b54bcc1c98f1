package api

import (
	"context"

	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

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
		r.Whose = s.ws.TitleOf(from, origins[0].View.Values)
		r.WhoseDetails = s.whoseDetails(from, origins[0].View)
	} else if people := c.People(); len(people) > 0 {
		r.Whose = fields.Text(people[0].Name).Get(v.Values)
		r.WhoseDetails = s.whoseDetails(c, v)
	}
	r.Title = workspace.Joined(r.Whose, r.Title)
	return nil
}

// whoseDetails returns what tells a household, or a row of the poverty list, from its namesakes.
func (s *server) whoseDetails(c *schema.Collection, v *engine.View) string {
	if c.ID != households.Households && c.ID != households.Reviews {
		return ""
	}
	hamlet := s.ws.NameIn(c, households.FieldHamlet, v.Values)
	return workspace.Joined(hamlet, households.HouseholdOf(v.ID, v.Values).Number)
}
