package reception

import (
	"cmp"
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Official normalizes the official portal's code in a save's values, and refuses one that is malformed or that another
// record has. before is the stored record, or nil for a new one.
func (d *Desk) Official(ctx context.Context, c *schema.Collection, before *engine.View, said map[string]any) error {
	typed, given := fields.Text(c.OfficialField).Lookup(said)
	if c.OfficialField == "" || !given || before != nil && before.Values[c.OfficialField] == typed {
		return nil
	}
	code := schema.TypedOfficialCode(typed)
	if code == "" {
		return aboutCode(c, node.Text{
			VI: "không phải mã của Cổng; mã có dạng như H01.23-261223-0001",
			EN: "no code of the portal; one looks like H01.23-261223-0001",
		})
	}
	said[c.OfficialField] = code
	others, err := d.WithCode(ctx, c, code)
	if err != nil {
		return err
	}
	for _, o := range others {
		if before == nil || o.ID != before.ID {
			which := d.named(c, o) // no personal data, since this goes into an error
			return aboutCode(c, node.Text{VI: "hồ sơ " + which + " đã có mã này; hãy xem lại mã vừa dán", EN: "the dossier " + which + " has this code already; look at it again"})
		}
	}
	return nil
}

// named returns a record's number and its procedure.
func (d *Desk) named(c *schema.Collection, v *engine.View) string {
	number := fields.Text(c.CodeField).Get(v.Values)
	for _, f := range c.Fields {
		if asked := fields.Text(f.Name).Get(v.Values); c.Clock != nil && f.LabelOf == c.Clock.Procedure && asked != "" {
			return number + " (" + asked + ")"
		}
	}
	return number
}

func aboutCode(c *schema.Collection, why node.Text) error {
	return &node.Error{Code: node.Invalid, Message: node.Text{VI: "Chưa lưu mã trên Cổng.", EN: "the official code isn't saved"},
		Fields: []node.FieldError{{Field: c.OfficialField, Message: why}}}
}

// WithCode returns the records that have an official code, in its own field or as their number.
func (d *Desk) WithCode(ctx context.Context, c *schema.Collection, code string) (found []*engine.View, err error) {
	seen := map[crdt.RecordID]bool{}
	for _, name := range []string{c.OfficialField, c.CodeField} {
		f, ok := c.Field(name)
		if !ok || !f.Sortable {
			continue
		}
		page, err := d.Engine.Search(ctx, engine.Query{Collection: c.ID, Limit: alike, Filters: []engine.Filter{
			{Field: name, Op: engine.From, Value: code}, {Field: name, Op: engine.To, Value: code},
		}})
		if err != nil {
			return nil, err
		}
		for _, v := range page.Items {
			has := fields.Text(name).Get(v.Values)
			if !seen[v.ID] && cmp.Or(schema.TypedOfficialCode(has), has) == code {
				seen[v.ID], found = true, append(found, v)
			}
		}
	}
	return found, nil
}
