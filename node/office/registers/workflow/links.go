package workflow

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Limits of following links. A save can't create a cycle of links, but an import can.
const (
	maxDepth    = 12
	maxChildren = 1000
)

// Origin is a record that another came from.
type Origin struct {
	Field *schema.Field // the link that leads to it
	View  *engine.View  // nil: it is deleted, not here yet, or not for this officer
}

// origin returns what a record came from directly; its Field is nil if there is nothing.
func (o *Office) origin(ctx context.Context, c *schema.Collection, values map[string]any) (Origin, error) {
	i := slices.IndexFunc(c.Fields, func(f *schema.Field) bool { return f.Link != nil && values[f.Name] != nil })
	if i < 0 {
		return Origin{}, nil
	}
	out := Origin{Field: c.Fields[i]}
	id, err := crdt.ParseRecordID(fields.Text(out.Field.Name).Get(values))
	if err != nil {
		return out, nil // it names no record
	}
	out.View, err = o.Engine.Get(ctx, out.Field.Link.To, id)
	if code := node.CodeOf(err); code == node.NotFound || code == node.Damaged {
		return Origin{Field: out.Field}, nil
	}
	return out, err
}

// Origins follows a record back to where it began, the nearest first.
func (o *Office) Origins(ctx context.Context, v *engine.View) (all []Origin, err error) {
	for v != nil && len(all) < maxDepth {
		from, err := o.origin(ctx, o.collection(v), v.Values)
		if err != nil || from.Field == nil {
			return all, err
		}
		all, v = append(all, from), from.View
	}
	return all, nil
}

func (o *Office) collection(v *engine.View) *schema.Collection {
	c, _ := o.Desk.Pack().Collection(v.Collection) // there is no view without one
	return c
}

// Children returns the records that came from one by a link, in the order of their making.
func (o *Office) Children(ctx context.Context, link schema.Backlink, of crdt.RecordID) ([]*engine.View, error) {
	views, _, err := o.all(ctx, engine.Query{
		Collection: link.Collection.ID, Filters: []engine.Filter{{Field: link.Field.Name, Op: engine.Equal, Value: of.String()}},
	}, maxChildren)
	slices.SortStableFunc(views, func(a, b *engine.View) int {
		return cmp.Or(cmp.Compare(Ordinal(link, a), Ordinal(link, b)), cmp.Compare(a.CreatedMS, b.CreatedMS))
	})
	return views, err
}

// Ordinal returns a record's number among those that link to the same origin, or 0 if the link doesn't number them.
func Ordinal(link schema.Backlink, v *engine.View) int64 {
	return fields.Number(link.Field.Link.Counts).Get(v.Values)
}

// Progress counts the finished and all records that came from a record, as in "2 of 5 done".
type Progress struct{ Done, Total int }

// Progress counts what came from a record. A child without dates of its own, such as a
// conclusion, is done when it has children and all of them are.
func (o *Office) Progress(ctx context.Context, v *engine.View) (Progress, error) {
	return o.progress(ctx, v, maxDepth)
}

func (o *Office) progress(ctx context.Context, v *engine.View, depth int) (p Progress, err error) {
	for _, link := range o.Desk.Pack().LinksTo(v.Collection) {
		if link.Collection.KPI == nil && len(o.Desk.Pack().LinksTo(link.Collection.ID)) == 0 {
			continue // such as a reply, which is no piece of work
		}
		children, err := o.Children(ctx, link, v.ID)
		if err != nil {
			return p, err
		}
		for _, child := range children {
			done := link.Collection.Done(child.Values)
			if link.Collection.KPI == nil && depth > 0 {
				below, err := o.progress(ctx, child, depth-1)
				if err != nil {
					return p, err
				}
				done = below.Total > 0 && below.Done == below.Total
			}
			if p.Total++; done {
				p.Done++
			}
		}
	}
	return p, nil
}

// Propose returns the initial values of a record that is created from an origin.
func (o *Office) Propose(link schema.Backlink, origin *engine.View) (map[string]any, error) {
	c, from := link.Collection, o.collection(origin)
	values := secrecy(c, from, origin.Values)
	for here, there := range link.Field.Link.Copies {
		f, _ := c.Field(here)
		value := origin.Values[there]
		if at := from.Moment(there, origin.Values); f.Type == schema.Datetime && at != nil {
			value = *at
		}
		if s, isText := value.(string); isText && f.Type == schema.List {
			value = []string{s}
		}
		if value, fault := f.Parse(value); fault == nil && value != nil {
			values[here] = value
		}
	}
	day, found := dateIn(fields.Text(link.Field.Link.DateIn).Get(origin.Values),
		time.UnixMilli(origin.CreatedMS).In(o.Desk.Pack().Zone()))
	if found && values[c.KPI.Due] == nil {
		calendar, err := o.Desk.CalendarSince(day.Year())
		if err != nil {
			return nil, err
		}
		values[c.KPI.Due] = calendar.Closing(day).UnixMilli()
	}
	return values, nil
}

// secrecy returns the values that make a record of c as secret as its origin.
func secrecy(c, from *schema.Collection, origin map[string]any) map[string]any {
	values := map[string]any{}
	if from.IsSecret(origin) {
		values[c.Secret.Flag] = true
		if about := origin[from.Secret.About]; about != nil && c.Secret.About != "" {
			values[c.Secret.About] = about
		}
	}
	return values
}

// fieldOfWork returns the values that keep a record within its origin's field of work.
func fieldOfWork(c, from *schema.Collection, origin map[string]any) map[string]any {
	w := c.Working()
	if w.Procedure == "" || from.Working().Field == "" {
		return nil
	}
	return map[string]any{w.Field: origin[from.Working().Field], w.Procedure: origin[from.ProcedureField()]}
}

// hideFamily returns the changes that make a secret record's relatives as secret. The deleted ones take no change here:
// they are read as restricted, and a marked machine stores that.
func (o *Office) hideFamily(
	ctx context.Context, c *schema.Collection, id crdt.RecordID, values map[string]any,
) (all []engine.Change, err error) {
	family, err := o.Whole.Family(engine.Restrictable, engine.RecordRef{Collection: c.ID, ID: id})
	if err != nil {
		return nil, err
	}
	for _, relative := range family {
		v, err := o.Whole.Get(ctx, relative.Collection, relative.ID)
		if code := node.CodeOf(err); code == node.NotFound || code == node.Damaged || err == nil && v.Edited {
			continue
		} else if err != nil {
			return nil, err
		}
		register := o.collection(v)
		said, holder := secrecy(register, c, values), register.AssignedField
		if same(fields.Text(register.Secret.About).Get(said), fields.Text(holder).Get(v.Values)) {
			said[holder] = nil // or its reminders would go to the one officer who can't see it
		}
		all = append(all, engine.Change{Collection: v.Collection, Record: &v.ID, Values: said})
	}
	return all, nil
}
