package sources

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Understand guesses the sources of a template's cells from their headings. A cell gets one only if every word is
// understood. That is right for the built-in templates, which are tested, and it is how requests were filled that were
// sent before there were ties. Any other template needs [Follow].
func Understand(f *form.Form, pack *schema.Pack) (*Plan, error) {
	f = f.WithFormerNames()
	p, err := newPlan(f, pack, loadWords)
	if err != nil {
		return nil, err
	}
	rows, columns := map[form.Ref][]*form.Input{}, map[form.Ref][]*form.Input{}
	for _, in := range f.Inputs(nil) {
		if s := p.source(in); s != nil {
			p.sources[in.Ref] = s
		}
		if in.Table != nil && in.Kind == form.Number {
			row, column := form.Ref{Sheet: in.Sheet, Row: in.Row}, in.Table.At(0, in.Col)
			rows[row], columns[column] = append(rows[row], in), append(columns[column], in)
		}
	}
	for _, row := range rows {
		p.keepApart(row)
	}
	for _, column := range columns {
		if column[0].Table.Shape == form.Fixed {
			p.keepApart(column)
			p.settleRest(column)
		}
	}
	for r, s := range p.sources {
		if s.rest || s.keptElsewhere() {
			delete(p.sources, r)
		}
	}
	p.addBooks()
	return p, nil
}

func (p *Plan) source(in *form.Input) *Source {
	if in.Mark != "" {
		if figure, ok := p.pack.Figure(in.Figure()); ok {
			return &Source{Figure: figure}
		}
		return nil
	}
	t := cmp.Or(in.Table, &form.Table{})
	about := cmp.Or(p.titled(in.Section), p.titled(t.Caption), p.titled(p.form.Title))
	// In a report on flood relief, "hồ sơ tiếp nhận" are not all of the office's dossiers.
	general := about != nil || generalTitle.MatchString(form.Plain(p.form.Title))
	switch {
	case t.Shape == form.List:
		return about.column(in)
	case t.Shape == form.Hamlets && in.Col == t.NameColumn && p.register(hamlets) != nil:
		return &Source{register: p.register(hamlets), shows: hamletName}
	case in.Kind == form.Number:
		for _, r := range append([]*register{about}, p.registers...) {
			if s := r.read(in, t, r == about); s != nil &&
				(r == about || general || r.ID == hamlets || r == p.titled(in.Name()) || s.where != nil) {
				return s
			}
		}
	case in.Kind != form.Rate:
		return nil
	}
	if !general || t.Grows() || in.Section != "" && p.titled(in.Section) == nil {
		return nil
	}
	words := in.Name()
	if about != nil {
		words += " " + about.collection.Label.VI
	}
	if figure := cmp.Or(p.figures[gist(words)], p.figures[gist(in.Name())]); figure != nil &&
		(in.Kind == form.Rate) == (figure.Unit == "percent") {
		return &Source{Figure: figure}
	}
	return nil
}

// column returns the source for a list's column: the register's field that its heading names. It may return nil.
func (r *register) column(in *form.Input) *Source {
	if r == nil || len(in.Heads) == 0 {
		return nil
	}
	same := func(words string) bool { return form.Plain(words) == form.Plain(in.Heads[len(in.Heads)-1]) }
	for _, f := range r.collection.Fields {
		if r.Columns != nil && (same(f.Label.VI) || slices.ContainsFunc(r.Columns[f.Name], same)) {
			return &Source{register: r, stage: load, shows: f.Name}
		}
	}
	return nil
}

// read understands a cell as a count of this register's records, or returns nil. Implied says
// that a title has named the register.
func (r *register) read(in *form.Input, t *form.Table, implied bool) *Source {
	if r == nil || t.Shape == form.Hamlets && r.ID != hamlets && r.collection.Working().Hamlet == "" {
		return nil
	}
	s, labels := &Source{register: r}, in.Labels
	sectors := r.Sectors != nil && bySector(t)
	if in.Commune != "" {
		labels = nil
	} else if sectors && len(labels) > 0 && len(r.sectorsIn(labels[0])) > 0 {
		s.where, labels = []condition{{field: sector, codes: r.sectorsIn(labels[0])}}, labels[1:]
	}
	if only := r.sectorsIn(t.Caption); len(only) > 0 && !sectors {
		s.where = append(s.where, condition{field: sector, codes: only})
	}
	if phrases, whole := r.split(in.Section); whole {
		s.add(phrases)
	} else if !sectors && !(implied && listsTopics(in.Section, r)) {
		return nil
	}
	for _, heading := range slices.Concat(labels, in.Heads, []string{in.Unit}) {
		if phrases, whole := r.split(heading); !whole || !s.add(phrases) {
			return nil
		}
	}
	if !s.named && (!implied || s.stage == "" && s.where == nil && s.timing == nil && s.sum == "") {
		return nil
	}
	return s.complete()
}

// complete fills in a source's defaults, and returns nil if it is ambiguous.
func (s *Source) complete() *Source {
	switch {
	case s.register.collection.KPI == nil:
		if s.stage != "" || s.timing != nil {
			return nil
		}
	case s.timing != nil && s.stage != done && s.stage != open:
		return nil // "quá hạn" alone: finished late, or still overdue?
	case s.stage == "":
		s.stage = received
	}
	return s
}

// keepApart adjusts the sources of one row's or column's cells so that they add up, with no record counted twice.
func (p *Plan) keepApart(neighbours []*form.Input) {
	for _, in := range neighbours {
		for _, other := range neighbours {
			if s, o := p.sources[in.Ref], p.sources[other.Ref]; s != nil && o != nil && s != o {
				s.keepApartFrom(o, in.Name(), other.Name())
			}
		}
	}
}

// settleRest gives a column's row "other" what its other rows leave, if all those are understood.
// Rows that would count the same records must differ in a way that wasn't understood.
func (p *Plan) settleRest(column []*form.Input) {
	alike := map[string][]*form.Input{}
	for _, in := range column {
		if s := p.sources[in.Ref]; s != nil && s.register != nil && in.Commune == "" {
			key := fmt.Sprint(s.register.ID, s.stage, s.timing, s.where, s.sum, s.year, s.rest)
			alike[key] = append(alike[key], in)
		}
	}
	for _, same := range alike {
		for _, in := range same {
			if len(same) > 1 {
				delete(p.sources, in.Ref)
			}
		}
	}
	for _, in := range column {
		s := p.sources[in.Ref]
		if s == nil || !s.rest || slices.ContainsFunc(column, func(o *form.Input) bool {
			return p.sources[o.Ref] == nil
		}) {
			continue
		}
		own, fields := slices.Clone(s.where), map[string]bool{}
		for _, other := range column {
			for _, c := range p.sources[other.Ref].where {
				if !c.not && len(other.Labels) == len(in.Labels) && !slices.ContainsFunc(own, func(o condition) bool {
					return o.field == c.field
				}) {
					s.exclude(c)
					fields[c.field] = true
				}
			}
		}
		s.rest = len(fields) != 1
	}
}
