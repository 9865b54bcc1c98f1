package imports

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/records/schema"
)

// bind checks the mapping against the collection. Any mismatch is reported as an error that names the mapping's line.
func (v *converter) bind() error {
	m, c := v.Mapping, v.Collection
	fault := func(key, format string, args ...any) error {
		return unusable(m.file.Problem(key, format, args...))
	}
	if c.ID != m.Collection {
		return fault("collection", "the mapping is for %q, not for %q; choose the mapping or the register that fits", m.Collection, c.ID)
	}
	key, ok := c.Field(cmp.Or(c.KeyField, c.CodeField))
	if !ok {
		return fault("collection", "%s has neither a natural key nor a number; import without a mapping, or give the register a key in its pack", c.ID)
	}
	v.zone, v.key = m.zone, &cell{field: key, join: "/"}
	for _, s := range m.Missing {
		v.missing[strings.TrimSpace(s)] = true
	}
	for _, name := range sortedKeys(m.Columns) {
		if what := v.addCell(name, m.Columns[name]); what != "" {
			return fault("columns."+name, "%s", what)
		}
	}
	for _, name := range sortedKeys(m.Constants) {
		if what := v.addConstant(name, m.Constants[name]); what != "" {
			return fault("constants."+name, "%s", what)
		}
	}
	return nil
}

// target returns the field that a name in the mapping refers to, or else the reason why it can't be imported.
func (v *converter) target(name string) (*schema.Field, string) {
	f, ok := v.Collection.Field(name)
	if !ok || f.KeptBy != "" {
		return nil, fmt.Sprintf("%s has no field called %q; its fields are %s", v.Collection.ID, name, fieldNames(v.Collection))
	}
	if f == v.key.field {
		return nil, "the field holds the natural key; say how it is made under key"
	}
	return f, ""
}

// Fields returns the fields of a collection that an import can fill.
func Fields(c *schema.Collection) []*schema.Field {
	return slices.DeleteFunc(slices.Clone(c.Fields), func(f *schema.Field) bool { return f.KeptBy != "" })
}

// Field finds an importable field by its name or label, as a person types it.
func Field(c *schema.Collection, name string) (*schema.Field, error) {
	if f, ok := c.Field(name); ok && f.KeptBy == "" {
		return f, nil
	}
	for _, f := range Fields(c) {
		if slices.Contains([]string{plainName(f.Name), plainName(f.Label.VI), plainName(f.Label.EN)}, plainName(name)) {
			return f, nil
		}
	}
	return nil, refuse("%s không có trường %q; các trường là %s", "%s has no field called %q; its fields are %s", c.ID, name, fieldNames(c))
}

func fieldNames(c *schema.Collection) string {
	var names []string
	for _, f := range Fields(c) {
		names = append(names, f.Name)
	}
	return strings.Join(names, ", ")
}

func (v *converter) addCell(name string, spec *Column) string {
	f, what := v.target(name)
	if what != "" {
		return what
	}
	c := v.newCell(f)
	c.join, c.split = cmp.Or(spec.Join, c.join), cmp.Or(spec.Split, c.split)
	switch {
	case spec.Format != "" && c.dates == nil:
		return fmt.Sprintf("the field is a %s; a date or datetime may have a format, and nothing else has one", f.Type)
	case spec.Split != "" && f.Type != schema.List:
		return fmt.Sprintf("the field is a %s; only a list is split", f.Type)
	case spec.Join != "" && len(spec.From) < 2:
		return "join stands between the texts of several columns; name more than one under from"
	case spec.Format != "":
		layout, err := layout(spec.Format)
		if err != nil {
			return "format: " + err.Error()
		}
		c.dates.format, c.dates.layout = spec.Format, layout
	}
	for from, to := range spec.Codes {
		if _, fault := (&cell{field: f, split: c.split}).parse(sheet.Cell{Text: to}); fault != nil {
			return fmt.Sprintf("codes: %q: %s", to, fault.Message.EN)
		}
		c.codes.add(from, to)
	}
	v.cells = append(v.cells, c)
	return ""
}

func (v *converter) addConstant(name string, raw any) string {
	f, what := v.target(name)
	if what != "" {
		return what
	}
	if v.Mapping.Columns[name] != nil {
		return "the field has a column already; delete one of the two"
	}
	value, fault := f.Parse(raw)
	if fault != nil {
		return fault.Message.EN
	}
	v.constants[name] = value
	return ""
}

// lexicon returns the lookup table from each accepted heading to the mapping's column. An earlier name wins.
func (m *Mapping) lexicon() lexicon {
	l := lexicon{}
	for _, name := range m.wanted() {
		l.add(name, 0, name)
	}
	for _, name := range sortedKeys(m.Names) {
		l.add(clean(name), 1, m.Names[name]...)
	}
	return l
}

// locate gives each cell reader the indexes of its columns in the table. It fails if a needed column is missing.
func (v *converter) locate() error {
	m, t := v.Mapping, v.table
	needed := m.wanted()
	if v.Sparse {
		needed = slices.Clone(m.Key.From)
		t.findByCodes(needed[0])
	} else if t.twice != "" {
		return refuse("cột %q có hai lần trong dòng tiêu đề; hãy đổi tên một cột", "the column %q stands twice in the header; rename one", t.twice)
	}
	if missing := slices.DeleteFunc(needed, func(name string) bool { _, ok := t.columns[name]; return ok }); len(missing) > 0 {
		return cmp.Or(t.lostHeadings(), refuse("tệp không có cột %s; các cột đang có: %s; hãy sửa tên cột hoặc chọn đúng tệp",
			"the file has no column %s; its columns are: %s; correct the names or choose the right file", quoted(missing), quoted(t.headings)))
	}
	place := func(c *cell, names Names) {
		c.name, c.rewrite = strings.Join(names, "+"), v.Rewrite[names[0]]
		for _, name := range names {
			if i, ok := t.columns[name]; ok {
				c.from = append(c.from, i)
			}
		}
	}
	place(v.key, m.Key.From)
	for _, c := range v.cells {
		place(c, m.Columns[c.field.Name].From)
	}
	return nil
}

// findByCodes identifies a column with an unknown heading by the national system's codes in it.
func (t *table) findByCodes(name string) {
	for i, cells := range t.samples() {
		if _, found := t.columns[name]; !found && mostly(cells, isOfficialCode) {
			t.columns[name] = i
		}
	}
}

func isOfficialCode(text string) bool { return schema.TypedOfficialCode(text) != "" }

// lostHeadings returns the error for a file whose headings have lost letters to a wrong encoding.
func (t *table) lostHeadings() error {
	i := slices.IndexFunc(t.headings, HasLostLetters)
	if i < 0 {
		return nil
	}
	return refuse("dòng %d, cột %q: "+lostLetters.vi, "row %d, column %q: "+lostLetters.en, t.header.Number, t.headings[i])
}
