package templates

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/docx"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/documents/templates/stock"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// job is what all pages of one file share. It lives for one request.
type job struct {
	ctx       context.Context
	caller    route.Caller
	catalogue *catalogue
	office    map[string]string
	units     []schema.ListItem // at a province: the officers, departments and hamlets of the record's commune
	now       time.Time
	highlight bool

	stock           stock.Template // the stock template that is used or replaced, if any
	coversList      bool           // the template describes all rows in one document
	namesAddressees bool           // the template has a place for "Kính gửi"

	query     *engine.Query // of the list; nil for one record
	rows      []*engine.View
	shownRows int // how many of them a table shows

	origins map[string]*engine.View // by id
	changed map[*schema.Field]bool  // the fields of which asSigned has left a value out
	err     error                   // the first error in reading further records; the file is then dropped
}

// page has the values of one copy of a template. It implements docx.Values.
type page struct {
	*job
	subject *engine.View
	formal  map[string]any    // the values of an outgoing document, or what is known in their place
	current map[*group]item   // the item of each list that is being repeated
	lists   map[*group][]item // the lists that have been read
	values  map[*entry]any    // of the placeholders that belong to no list, once they were needed

	signed *signing // of the outgoing document; nil for all else
}

// newPage returns the values for a record. outgoing is nil unless the file is made from the outgoing register.
func (j *job) newPage(subject, outgoing *engine.View, signed *signing) *page {
	p := &page{job: j, subject: subject, signed: signed, lists: map[*group][]item{}, values: map[*entry]any{}}
	if outgoing != nil {
		p.formal = outgoing.Values
	} else {
		p.formal = p.impliedFormalParts()
	}
	return p
}

// Value implements docx.Values.
func (p *page) Value(placeholder string) docx.Value {
	e, formats := p.catalogue.find(placeholder)
	if e == nil {
		return docx.Value{Text: "{{" + placeholder + "}}"}
	}
	text, missing := show(p.valueOf(e), formats)
	for _, format := range formats {
		if format == formatOptional && missing {
			return docx.Value{Omit: true}
		}
	}
	return docx.Value{Text: text, Highlight: p.highlight && e.fromRecord && !missing}
}

// valueOf composes a value only once for a page, however often a template asks for it.
func (p *page) valueOf(e *entry) any {
	if e.group.items != nil {
		return e.value(p, p.current[e.group])
	}
	if _, known := p.values[e]; !known {
		p.values[e] = e.value(p, item{})
	}
	return p.values[e]
}

// Items implements docx.Values. A list without items gets one with gaps, except the rows of the list itself.
func (p *page) Items(placeholder string) (pages []docx.Values, isList bool) {
	e, _ := p.catalogue.find(placeholder)
	if e == nil || e.group.items == nil || p.current[e.group].number > 0 {
		return nil, false
	}
	items, read := p.lists[e.group]
	if !read {
		items = e.group.items(p)
		p.lists[e.group] = items
	}
	if len(items) == 0 && e.group.prefix != rowsPrefix {
		items = []item{{}}
	}
	for i, present := range items {
		present.number = i + 1
		inner := *p
		inner.current = map[*group]item{e.group: present}
		maps.Copy(inner.current, p.current)
		pages = append(pages, &inner)
	}
	return pages, true
}

// origin returns the record that a link points to. It is empty if there is none, or if the officer may not see it.
func (j *job) origin(link *schema.Field, record *engine.View) *engine.View {
	text := fields.Text(link.Name).Get(record.Values)
	id, err := crdt.ParseRecordID(text)
	if err != nil {
		return &engine.View{}
	}
	if j.origins[text] == nil {
		origin, err := j.caller.Records.Get(j.ctx, link.Link.To, id)
		if err != nil {
			origin = &engine.View{}
			if node.CodeOf(err) != node.NotFound {
				j.err = cmp.Or(j.err, err)
			}
		}
		j.origins[text] = origin
	}
	return j.origins[text]
}

// derived returns the records that were made from the page's subject by a link.
func (p *page) derived(query engine.Query, link *schema.Field) []*engine.View {
	if p.subject.Version == "" { // It isn't saved.
		return nil
	}
	query.Filters = []engine.Filter{{Field: link.Name, Op: engine.Equal, Value: p.subject.ID.String()}}
	found, err := p.search(query, MaxRows)
	p.err = cmp.Or(p.err, err)
	for i, row := range found.rows {
		found.rows[i] = p.asSigned(row, p.signed)
	}
	if p.signed != nil { // The link is written as a row is made.
		return slices.DeleteFunc(found.rows, func(row *engine.View) bool { return row.Values[link.Name] == nil })
	}
	return found.rows
}

// found is the result of a search.
type found struct {
	rows    []*engine.View
	total   int
	skipped int // records that are damaged, or encrypted for other machines
}

// search returns the first records of a list, at most limit.
func (j *job) search(query engine.Query, limit int) (f found, err error) {
	for query.Cursor = ""; len(f.rows) < limit; {
		query.Limit = min(engine.MaxPage, limit-len(f.rows))
		page, err := j.caller.Records.Search(j.ctx, query)
		if err != nil {
			return f, err
		}
		f.total = page.Total
		for _, record := range page.Items {
			if record.Damaged || record.Locked {
				f.skipped++
			} else {
				f.rows = append(f.rows, record)
			}
		}
		if query.Cursor = page.Next; page.Next == "" {
			break
		}
	}
	return f, nil
}

// sample fills a template with the placeholders' own labels, so that it can be tried without any record.
type sample struct{ *page }

func (s sample) Value(placeholder string) docx.Value {
	if e, _ := s.catalogue.find(placeholder); e != nil && e.fromRecord {
		return docx.Value{Text: "[" + e.label.VI + "]", Highlight: true}
	}
	return s.page.Value(placeholder)
}

func (s sample) Items(placeholder string) (samples []docx.Values, isList bool) {
	pages, isList := s.page.Items(placeholder)
	for _, p := range pages {
		samples = append(samples, sample{p.(*page)})
	}
	return samples, isList
}
