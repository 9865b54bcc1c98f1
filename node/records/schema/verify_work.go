package schema

import (
	"fmt"
	"slices"
)

// optional checks, as named does, that name is a field of one of the types, but accepts an empty name.
func (v *verifier) optional(fields map[string]*Field, name, key string, types ...Type) {
	if name != "" {
		v.named(fields, name, key, types...)
	}
}

// find returns the collection that key refers to and its fields by name, or notes a problem. It tolerates nil entries.
func (v *verifier) find(id, key string) (*Collection, map[string]*Field) {
	i := slices.IndexFunc(v.pack.Collections, func(c *Collection) bool { return c != nil && c.ID == id })
	v.want(i >= 0, key, "no register is called %q", id)
	if i < 0 {
		return nil, nil
	}
	fields := map[string]*Field{}
	for _, f := range v.pack.Collections[i].Fields {
		if f != nil {
			fields[f.Name] = f
		}
	}
	return v.pack.Collections[i], fields
}

func (v *verifier) work(key string, c *Collection, fields map[string]*Field) {
	w := c.Work
	if w == nil {
		return
	}
	for part, name := range map[string]string{"department": w.Department, "hamlet": w.Hamlet, "kind": w.Kind, "by": w.By} {
		v.optional(fields, name, key+"."+part, Code)
	}
	v.optional(fields, w.Type, key+".type", Code)
	v.optional(fields, w.Field, key+".field", Code)
	v.optional(fields, w.Procedure, key+".procedure", Code)
	v.want(w.Procedure == "" || w.Field != "", key+".procedure", "a procedure needs the key field beside it")
	v.optional(fields, w.With, key+".with", List)
	v.optional(fields, w.First, key+".first", Datetime)
	v.optional(fields, w.Urgent, key+".urgent", Bool)
	v.statuses(key+".approval", c, fields, w.Approval)
	v.want(w.First == "" || c.KPI != nil, key+".first", "a first deadline needs the key kpi")
	if c.KPI != nil {
		due := fields[c.KPI.Due]
		v.want(due != nil && due.Type == Datetime && due.Sortable, key, "terms are counted in hours; make kpi.due a sortable datetime")
	}
}

func (v *verifier) secret(key string, s *Secret, fields map[string]*Field) {
	if s == nil {
		return
	}
	v.named(fields, s.Flag, key+".flag", Bool)
	v.optional(fields, s.About, key+".about", Code)
	for i := range s.When {
		v.condition(fmt.Sprintf("%s.when[%d]", key, i), &s.When[i], fields)
	}
	for _, id := range s.Roles {
		v.want(slices.ContainsFunc(v.pack.Roles, func(r *Role) bool { return r != nil && r.ID == id }), key+".roles", "no role is called %q", id)
	}
}

func (v *verifier) printed(key string, p *Printed, fields map[string]*Field) {
	if p == nil {
		return
	}
	v.label(p.Title, key+".title")
	v.want(len(p.Columns) > 0, key+".columns", "a register prints at least one column")
	for i, column := range p.Columns {
		at := fmt.Sprintf("%s.columns[%d]", key, i)
		if column.Serial || column.Text != "" {
			v.want(column.Field == "", at+".field", "a column with serial or text shows no field; delete one")
			v.label(column.Label, at+".label")
			continue
		}
		v.named(fields, column.Field, at+".field")
		v.optional(fields, column.After, at+".after")
	}
}

func (v *verifier) link(key string, c *Collection, f *Field, fields map[string]*Field) {
	l := f.Link
	v.want(f.Type == Text && f.Filter, key, "a link is a text by which records are found; say type: text and filter: true")
	v.label(l.Label, key+".label")
	for _, name := range l.Asks {
		v.named(fields, name, key+".asks")
	}
	v.optional(fields, l.Counts, key+".counts", Integer)
	origin, theirs := v.find(l.To, key+".to")
	if origin == nil {
		return
	}
	for here, there := range l.Copies {
		v.named(fields, here, key+".copies")
		v.named(theirs, there, key+".copies."+here)
	}
	v.optional(theirs, l.DateIn, key+".date_in", Text, Multiline)
	v.want(l.DateIn == "" || c.KPI != nil && c.Work != nil, key+".date_in", "a deadline needs the keys kpi and work")
	v.want(origin.Secret == nil || c.Secret != nil, key+".to", "%s has secret records, and what comes from them stays secret; add the key secret here", l.To)
	if l.Marks != "" {
		v.statuses(key+".marks", origin, theirs, []string{l.Marks})
	}
}
