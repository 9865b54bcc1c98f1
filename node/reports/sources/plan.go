package sources

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/reports/form"
	"github.com/vungxa/vungxa/node/schema"
)

// Source is where a cell's value comes from: a figure, or the records of a register.
type Source struct {
	Figure *schema.Figure

	register *register
	stage    string
	timing   []string
	where    []condition
	sum      string // the field that is added up; empty: records are counted
	books    books  // counted together with the register
	shows    string // in a list: the field that the column shows

	year, within, rest, named bool
	besideEarly               bool // what was early has a cell of its own
}

type condition struct {
	field    string
	codes    []string
	not      bool
	orStatus string // a status that says the same
}

// Plan is the sources of a template's cells.
type Plan struct {
	// CountUnused makes a register without any record count as 0. Otherwise its cells are left to the officer, who
	// may keep that register on paper.
	CountUnused bool

	form      *form.Form
	pack      *schema.Pack
	registers []*register
	figures   map[string]*schema.Figure // by their gist
	sources   map[form.Ref]*Source
	shares    []share
}

// Of is a cell's source; nil if a person fills it in.
func (p *Plan) Of(r form.Ref) *Source {
	r.Extra = 0
	return p.sources[r]
}

// Understand finds the sources of a template's cells.
func Understand(f *form.Form, pack *schema.Pack) (*Plan, error) {
	registers, shares, err := loadWords(pack)
	if err != nil {
		return nil, err
	}
	p := &Plan{form: f, pack: pack, registers: registers, sources: map[form.Ref]*Source{}, figures: map[string]*schema.Figure{}}
	p.shares = shares
	for _, figure := range pack.Figures {
		if figure.Unit != "points" { // a score is named like the count behind it
			p.figures[gist(figure.Label.VI)] = figure
		}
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

func (s *Source) keptElsewhere() bool {
	return slices.ContainsFunc(s.where, func(c condition) bool {
		return !c.not && slices.ContainsFunc(c.codes, func(code string) bool { return slices.Contains(s.register.Elsewhere, code) })
	})
}

func (p *Plan) source(in *form.Input) *Source {
	if in.Mark != "" {
		_, id, _ := strings.Cut(in.Mark, ":")
		if figure, ok := p.pack.Figure(id); ok {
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
			if s := r.read(in, t, r == about); s != nil && (r == about || general || r.ID == hamlets || r == p.titled(in.Name()) || s.where != nil) {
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
	if figure := cmp.Or(p.figures[gist(words)], p.figures[gist(in.Name())]); figure != nil && (in.Kind == form.Rate) == (figure.Unit == "percent") {
		return &Source{Figure: figure}
	}
	return nil
}

var generalTitle = regexp.MustCompile(`^$|\b(hanh chinh|kinh te xa hoi|dieu hanh|giao ban|chinh quyen|chuyen doi so|tu phap|ho tich|giai quyet ho so|(bao cao|nhanh|cong tac|so lieu) (hang )?(ngay|tuan|thang|quy|nam))\b`)

// listsTopics says whether a heading has the register as one of its topics: "Tiếp công dân, xử lý đơn thư".
func listsTopics(heading string, r *register) bool {
	return slices.ContainsFunc(strings.Split(strings.ReplaceAll(strings.ToLower(heading), " và ", ","), ","), func(topic string) bool {
		phrases, _ := r.split(topic)
		return slices.ContainsFunc(phrases, func(p phrase) bool { return p.Names })
	})
}

var padding = strings.NewReplacer("giai quyet dung", "dung", "xu ly dung", "dung", "hoan thanh dung", "dung", "ti le", "ty le",
	"ket qua", "", "thuc hien", "", "so lieu", "", "so luong", "", "gia tri", "", "trong ky", "", "ky nay", "", "nop ", "", "%", "")

// gist is a name's words in any order: "Tỷ lệ hồ sơ giải quyết đúng hạn" is "Hồ sơ: tỷ lệ đúng hạn".
func gist(name string) string {
	words := strings.Fields(padding.Replace(form.Plain(name)))
	slices.Sort(words)
	return strings.Join(slices.Compact(words), " ")
}

func (p *Plan) register(id string) *register {
	if i := slices.IndexFunc(p.registers, func(r *register) bool { return r.ID == id }); i >= 0 {
		return p.registers[i]
	}
	return nil
}

// titled is the register that a title names first.
func (p *Plan) titled(title string) (found *register) {
	title = form.Plain(title)
	first := len(title)
	for _, r := range p.registers {
		for _, name := range r.Titles {
			if at := position(title, name); at >= 0 && at < first {
				first, found = at, r
			}
		}
	}
	return found
}

// column finds the field that a column of a list shows.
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

func bySector(t *form.Table) bool { return strings.Contains(t.RowsAre, "linh vuc") }

// add narrows a source by one heading. Codes within a heading are alternatives.
func (s *Source) add(phrases []phrase) bool {
	first, stage := len(s.where), ""
	var timing []string
	for _, p := range phrases {
		twoStages := stage == received && p.Stage == done // "tiếp nhận và giải quyết"
		if p.UnderReceived && s.stage != received && s.stage != load || twoStages {
			return false
		}
		if p.Within && s.stage == load && len(phrases) == 1 {
			s.stage = received
		}
		stage, s.sum, timing = cmp.Or(p.Stage, stage), cmp.Or(p.Sum, s.sum), append(timing, p.Timing...)
		s.year, s.within, s.rest, s.named = s.year || p.Year, s.within || p.Within, s.rest || p.Rest, s.named || p.Names
		if i := slices.IndexFunc(s.where[first:], func(c condition) bool { return c.field == p.Field }); i >= 0 {
			s.where[first+i].codes = union(s.where[first+i].codes, p.Codes)
		} else if p.Field != "" {
			s.where = append(s.where, condition{field: p.Field, codes: p.Codes, orStatus: p.OrStatus})
		}
	}
	if s.stage = cmp.Or(stage, s.stage); timing != nil {
		s.timing = timing
	}
	return true
}

func union(a, b []string) []string {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(a, b))))
}

// complete supplies what goes without saying, and gives up on what is ambiguous.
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

// keepApart makes neighbours add up: "on time" leaves out "early" and "passed on" if those have
// cells of their own, and a total over "carried over" includes it.
func (p *Plan) keepApart(neighbours []*form.Input) {
	for _, in := range neighbours {
		for _, other := range neighbours {
			s, o := p.sources[in.Ref], p.sources[other.Ref]
			if s == nil || o == nil || s == o || s.register == nil || s.register != o.register {
				continue
			}
			if s.stage == received && o.stage == carried && !s.within && strings.Contains(form.Plain(in.Name()), "tong") && len(s.where) == len(o.where) {
				s.stage = load
			}
			if s.stage != o.stage || s.timing == nil {
				continue
			}
			s.besideEarly = s.besideEarly || slices.Equal(o.timing, []string{early})
			for _, c := range o.where {
				if o.timing == nil && c.field == s.register.collection.StatusField && !c.not && !strings.Contains(form.Plain(other.Name()), "trong do") {
					s.exclude(c)
				}
			}
		}
	}
}

func (s *Source) exclude(c condition) {
	if i := slices.IndexFunc(s.where, func(own condition) bool { return own.not && own.field == c.field }); i >= 0 {
		s.where[i].codes = union(s.where[i].codes, c.codes)
	} else {
		s.where = append(s.where, condition{field: c.field, codes: c.codes, not: true})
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
		if s == nil || !s.rest || slices.ContainsFunc(column, func(o *form.Input) bool { return p.sources[o.Ref] == nil }) {
			continue
		}
		own, fields := slices.Clone(s.where), map[string]bool{}
		for _, other := range column {
			for _, c := range p.sources[other.Ref].where {
				if !c.not && len(other.Labels) == len(in.Labels) && !slices.ContainsFunc(own, func(o condition) bool { return o.field == c.field }) {
					s.exclude(c)
					fields[c.field] = true
				}
			}
		}
		s.rest = len(fields) != 1
	}
}
