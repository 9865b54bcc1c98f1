package templates

import (
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// group is the placeholders that share a prefix, such as "CoQuan" in {{CoQuan.Ten}}.
type group struct {
	prefix string // empty for the record's own fields
	label  node.Text
	// items returns the items of a group that is a list. It is nil for other groups.
	items   func(*page) []item
	entries []*entry
}

// entry is one placeholder.
type entry struct {
	group *group
	name  string // without the prefix
	label node.Text
	// value gets the present item if its group is a list.
	value func(*page, item) any
	// fromRecord marks the values that a preview highlights.
	fromRecord bool
	field      *schema.Field // nil unless it shows one
}

// item is one item of a list: a record, or a name with a value.
type item struct {
	number int // from 1
	values map[string]any
	name   string
	value  any
}

// catalogue has the placeholders of one register.
type catalogue struct {
	pack     *schema.Pack
	register *schema.Collection
	groups   []*group
	byKey    map[string]*entry
	meanings map[string]meaning // of the placeholders that were looked up, since a file repeats them thousands of times
}

// meaning is what a placeholder stands for, and in which formats.
type meaning struct {
	entry   *entry
	formats []string
}

// rowsPrefix is that of the list's own rows. A template that has it gives one document for the whole list.
const rowsPrefix = "Dong"

func text(vi, en string) node.Text { return node.Text{VI: vi, EN: en} }

func newCatalogue(pack *schema.Pack, register *schema.Collection) *catalogue {
	c := &catalogue{pack: pack, register: register, byKey: map[string]*entry{}, meanings: map[string]meaning{}}
	own := c.group("", register.Label, nil)
	c.addFields(own, register, func(p *page, _ item) map[string]any {
		return p.subject.Paid.Stated(register, p.subject.Values)
	})
	c.addFormalParts()
	c.addOrigins()
	c.addDerived()
	c.addProceedings()
	if register.Answers != nil {
		answers := c.group("LoiKhai", text("Từng lời khai", "Each of the applicant's answers"), c.answers)
		answers.add("CauHoi", text("Câu hỏi", "Question"), func(_ *page, i item) any { return i.name })
		answer := answers.add("TraLoi", text("Câu trả lời", "Answer"), func(_ *page, i item) any { return i.value })
		answer.fromRecord = true
	}
	c.addList()
	c.index()
	return c
}

func (c *catalogue) group(prefix string, label node.Text, items func(*page) []item) *group {
	g := &group{prefix: prefix, label: label, items: items}
	if items != nil {
		g.add("STT", text("Số thứ tự", "Serial number"), func(_ *page, i item) any { return strconv.Itoa(i.number) })
	}
	c.groups = append(c.groups, g)
	return g
}

func (g *group) add(name string, label node.Text, value func(*page, item) any) *entry {
	e := &entry{group: g, name: name, label: label, value: value}
	g.entries = append(g.entries, e)
	return e
}

func (g *group) qualified(name string) string { return strings.TrimPrefix(g.prefix+"."+name, ".") }

// index lets each placeholder be found by its name, or else by its label if no other has the same.
func (c *catalogue) index() {
	byLabel := map[string][]*entry{}
	for _, g := range c.groups {
		for _, e := range g.entries {
			if name := key(g.qualified(e.name)); c.byKey[name] == nil {
				c.byKey[name] = e
			}
			label := key(g.qualified(e.label.VI))
			byLabel[label] = append(byLabel[label], e)
		}
	}
	for label, entries := range byLabel {
		if len(entries) == 1 && c.byKey[label] == nil {
			c.byKey[label] = entries[0]
		}
	}
}

// find returns what a placeholder means, or nil if its name or one of its formats is unknown.
func (c *catalogue) find(placeholder string) (e *entry, formats []string) {
	m, known := c.meanings[placeholder]
	if !known {
		m = c.read(placeholder)
		c.meanings[placeholder] = m
	}
	return m.entry, m.formats
}

func (c *catalogue) read(placeholder string) (m meaning) {
	pieces := strings.Split(placeholder, "|")
	for _, format := range pieces[1:] {
		if m.formats = append(m.formats, key(format)); !slices.Contains(allFormats, key(format)) {
			return meaning{}
		}
	}
	m.entry = c.byKey[key(pieces[0])]
	return m
}

func (c *catalogue) unknown(placeholders []string) []string {
	return slices.DeleteFunc(append([]string{}, placeholders...), func(placeholder string) bool {
		e, _ := c.find(placeholder)
		return e != nil
	})
}

// coversList reports whether a template with some placeholders describes a whole list in one document.
func (c *catalogue) coversList(placeholders []string) bool {
	return slices.ContainsFunc(placeholders, func(placeholder string) bool {
		e, _ := c.find(placeholder)
		return e != nil && (e.group.prefix == rowsPrefix || e.group.prefix == figuresPrefix)
	})
}

// isShown reports whether a field means something to a reader.
func isShown(f *schema.Field) bool { return f.KeptBy == "" && f.Link == nil && f.Type != schema.Files }

func (c *catalogue) addFields(g *group, of *schema.Collection, values func(*page, item) map[string]any) {
	for _, f := range of.Fields {
		if isShown(f) {
			e := g.add(f.Name, f.Label, func(p *page, i item) any { return fieldValue(c.pack, of, f, values(p, i)) })
			e.fromRecord, e.field = true, f
		}
	}
}

func itemValues(_ *page, i item) map[string]any { return i.values }

// addOrigins adds the fields of the records that one may have been made from, as in {{TuPhanAnh.NguoiGui}}.
func (c *catalogue) addOrigins() {
	for _, f := range c.register.Fields {
		if f.Link == nil {
			continue
		}
		if origin, ok := c.pack.Collection(f.Link.To); ok {
			c.addFields(c.group(f.Name, f.Label, nil), origin, func(p *page, _ item) map[string]any {
				return p.asSigned(p.origin(f, p.subject), p.signed).Values
			})
		}
	}
}

// addDerived adds the lists of the records that were made from one, as in {{KetLuanHop.NoiDung}}.
func (c *catalogue) addDerived() {
	for _, derived := range c.pack.Collections {
		i := slices.IndexFunc(derived.Fields, func(f *schema.Field) bool {
			return f.Link != nil && f.Link.To == c.register.ID
		})
		if i < 0 {
			continue
		}
		query := engine.Query{Collection: derived.ID, SortField: derived.Sort.Field}
		link := derived.Fields[i]
		if counter, ok := derived.Field(link.Link.Counts); ok && counter.Sortable {
			query.SortField = counter.Name
		}
		g := c.group(identifier(derived.Label.VI), derived.Label, func(p *page) []item {
			return c.itemsOf(p.derived(query, link))
		})
		c.addFields(g, derived, itemValues)
	}
}

// identifier turns "Kết luận họp" into "KetLuanHop".
func identifier(label string) (name string) {
	for _, word := range fold.Words(label) {
		letters := []rune(word)
		name += strings.ToUpper(string(letters[0])) + string(letters[1:])
	}
	return name
}

func (c *catalogue) itemsOf(records []*engine.View) []item {
	items := make([]item, len(records))
	for i, record := range records {
		items[i].values = record.Values
		if register, ok := c.pack.Collection(record.Collection); ok {
			items[i].values = record.Paid.Stated(register, record.Values)
		}
	}
	return items
}

// answers returns a dossier's questions with their answers, and then the lines that answer none of them.
func (c *catalogue) answers(p *page) (items []item) {
	register, values := c.register, p.subject.Values
	lines := fields.List(register.Answers.Lines).Get(values)
	inLines := register.ReadLines(values, lines)
	asked := map[string]int{} // indexes in items, by the questions' labels
	asAsked, inherited := c.pack.Successors.AsAsked(register, values)
	for _, q := range register.Questions(asAsked) {
		f, _ := register.Field(q.Field)
		if inherited {
			q.Formerly = f.Label.VI
		}
		from := values
		if values[f.Name] == nil && values[f.Year] == nil {
			from = inLines
		}
		asked[key(q.Label)], asked[key(q.Formerly)] = len(items), len(items)
		items = append(items, item{name: q.Label, value: fieldValue(c.pack, register, f, from)})
	}
	for _, line := range lines {
		question, answer, _ := strings.Cut(line, ":")
		if answer = strings.TrimSpace(answer); schema.IsOpenLine(line) {
			answer = ""
		}
		if i, ok := asked[key(question)]; !ok {
			items = append(items, item{name: question, value: answer})
		} else if _, missing := show(items[i].value, nil); missing && answer != "" {
			items[i].value = answer // It couldn't be read as the field's type.
		}
	}
	return items
}
