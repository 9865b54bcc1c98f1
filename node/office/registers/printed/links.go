package printed

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// link is a link's value, with the register that it points to.
type link struct{ register, id string }

func (l *Layout) links() []*schema.Field {
	return slices.DeleteFunc(slices.Clone(l.Register.Fields), func(f *schema.Field) bool { return f.Link == nil })
}

// HasLinks reports whether a column holds a link.
func (l *Layout) HasLinks() bool {
	return slices.ContainsFunc(l.links(), func(f *schema.Field) bool { return l.has(f.Name) })
}

// NeedsOrigin reports whether only a link tells whom a row is about, as in a poverty review, whose title is a code.
func (l *Layout) NeedsOrigin() bool {
	title, ok := l.Register.Field(l.Register.TitleField)
	return ok && title.Type == schema.Code && len(l.links()) > 0
}

// ReadLinks reads the records that a page of rows links to, and forgets those of the page before. A link stays empty
// if from doesn't return its record.
func (l *Layout) ReadLinks(ctx context.Context, from Records, rows []*engine.View) error {
	if !l.HasLinks() && !l.NeedsOrigin() {
		return nil
	}
	l.linked = map[link]*engine.View{}
	for _, f := range l.links() {
		wanted := map[crdt.RecordID]bool{}
		for _, v := range rows {
			if id, err := crdt.ParseRecordID(fields.Text(f.Name).Get(v.Values)); err == nil {
				wanted[id] = true
			}
		}
		for ids := range slices.Chunk(slices.Collect(maps.Keys(wanted)), engine.MaxPage) {
			page, err := from.Search(ctx, engine.Query{Collection: f.Link.To, IDs: ids, Limit: engine.MaxPage})
			if err != nil {
				return err
			}
			for _, v := range page.Items {
				l.linked[link{f.Link.To, v.ID.String()}] = v
			}
		}
	}
	return nil
}

// linkText returns the number and the title of a linked record, or only the number of a restricted one.
func (l *Layout) linkText(v *engine.View, f *schema.Field) string {
	to := l.linked[link{f.Link.To, fields.Text(f.Name).Get(v.Values)}]
	c, known := l.Pack.Collection(f.Link.To)
	if to == nil || !known {
		return ""
	}
	parts := []string{c.ShownCode(to.Values)}
	if title, ok := c.Field(c.TitleField); ok && !c.IsSecret(to.Values) && title.Name != c.CodeField {
		parts = append(parts, l.Text(l.Cell(title, to.Values[title.Name])))
	}
	return joinFilled(parts, " · ")
}

// OriginHeading heads the column of [Layout.Origin].
func (l *Layout) OriginHeading() node.Text {
	if links := l.links(); len(links) == 1 {
		return links[0].Label
	}
	return node.Text{VI: "Nguồn gốc", EN: "Origin"}
}

// Origin names the records that a row links to. A row that needs one and has none is named after its own person.
func (l *Layout) Origin(v *engine.View) string {
	if l.Hides(v) {
		return ""
	}
	var texts []string
	for _, f := range l.links() {
		texts = append(texts, l.linkText(v, f))
	}
	person := ""
	if people := l.Register.People(); len(people) > 0 && l.NeedsOrigin() {
		person = fields.Text(people[0].Name).Get(v.Values)
	}
	return cmp.Or(joinFilled(texts, "; "), person)
}

func joinFilled(texts []string, separator string) string {
	return strings.Join(slices.DeleteFunc(texts, func(text string) bool { return text == "" }), separator)
}
