package sources

import (
	"cmp"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Propose adds an unconfirmed tie for each line that has none, from the words of its headings. If some of those words
// aren't understood, the proposal is that the commune types the cells, and it keeps what was understood as a start.
func Propose(f *form.Form, pack *schema.Pack, given []Tie) ([]Tie, error) {
	p, err := newPlan(f, pack, loadRegisters)
	if err != nil {
		return nil, err
	}
	p.ties = map[string]Tie{}
	for _, t := range given {
		p.ties[t.Line] = t
	}
	p.lines = f.Lines(func(l *form.Line) bool { return p.ties[l.Key].Line != "" })
	read := map[*form.Line]*reading{}
	for _, l := range p.lines { // A table comes before its rows and columns, which are read for its register.
		if l.Axis != form.WholeTable {
			read[l] = p.readLine(l, p.tableRegister(l))
		} else if p.ties[l.Key].awaitsProposal() {
			p.propose(l, p.readTable(l))
		}
	}
	p.fitNeighbours(read)
	var all []Tie
	for _, l := range p.lines {
		followsLines := l.Axis == form.OneCell && l.Table != nil
		if read[l] != nil && !followsLines && p.ties[l.Key].awaitsProposal() {
			p.propose(l, read[l].tie(l, p.tableRegister(l)))
		}
		all = append(all, p.ties[l.Key])
	}
	return all, nil
}

func (p *Plan) propose(l *form.Line, t Tie) {
	t.Line, t.Type = l.Key, p.ties[l.Key].Type
	p.ties[l.Key] = t
}

func (p *Plan) tableRegister(l *form.Line) *register {
	return p.register(p.ties[l.Inputs[0].Key(form.WholeTable)].Register)
}

// reading is the source that was inferred from the headings of one row, column or cell of a form.
type reading struct {
	Source
	understood bool // no word was left over
	percent    bool
}

func (r *reading) tie(l *form.Line, inherited *register) Tie {
	if r.Figure != nil {
		return Tie{Figure: r.Figure.ID}
	}
	t := Tie{Stage: r.stage, Sum: r.sum, Shows: r.shows, Period: r.shift, Percent: r.percent}
	if t.Hand = !r.understood || r.register == nil || r.keptElsewhere(); r.year {
		t.Period = sinceNewYear
	}
	if r.register != nil && (r.register != inherited && (r.named || r.where != nil) || l.Axis == form.OneCell) {
		t.Register = r.register.ID
	}
	switch {
	case slices.Equal(r.timing, []string{punctual}) && r.besideEarly:
		t.Timing = onDay
	case slices.Contains(r.timing, punctual) && !slices.Contains(r.timing, late):
		t.Timing = inTime
	case len(r.timing) == 1:
		t.Timing = r.timing[0]
	case r.timing != nil:
		t.Hand = true
	}
	for _, c := range r.where {
		t.Where = append(t.Where, TieCondition{Field: c.field, Codes: c.codes, Not: c.not, Rest: c.codes == nil})
	}
	return t
}

// readTable proposes the register that a table's caption, the form's title or the headings of its columns name.
func (p *Plan) readTable(l *form.Line) Tie {
	r := cmp.Or(p.titled(l.Table.Caption), p.titled(p.form.Title))
	general, several := generalTitle.MatchString(form.Plain(p.form.Title)), false
	var named *register
	for _, other := range p.lines {
		if other.Table != l.Table || other == l {
			continue
		}
		// In a report on flood relief, "hồ sơ tiếp nhận" are not all of the office's dossiers.
		own := p.readLine(other, nil)
		titled := own.named && (general || own.register.ID == hamlets || own.register.collection.Confidential ||
			own.register == p.titled(other.Name()))
		if own.Figure != nil && general {
			several = true
		} else if own.understood && titled {
			several, named = several || named != nil && named != own.register, own.register
		}
	}
	switch {
	case r == nil && several:
		return Tie{} // Each row or column names its own register.
	case r == nil && named == nil:
		return Tie{Hand: true}
	}
	r = cmp.Or(r, named)
	if l.Table.Shape == form.List {
		return r.readList(l.Name())
	}
	t := Tie{Register: r.ID, Date: r.mainDate()}
	if only := r.sectorsIn(l.Table.Caption); len(only) > 0 && !bySector(l.Table) {
		t.Where = []TieCondition{{Field: sector, Codes: only}}
	}
	return t
}

// mainDate returns the date by which a register without stages is sorted, if any.
func (r *register) mainDate() string {
	if c := r.collection; c.KPI == nil && r.useOf(c.Sort.Field) == dateField {
		return c.Sort.Field
	}
	return ""
}

var titleWords = lazyregexp.New(`\b(danh sach|danh muc|bao cao|bang|thong ke|tong hop|theo doi|cac|` +
	`(ubnd |chu tich )*(tinh|thanh pho)|(nam|thang|tuan|quy)( \d+| [ivx]+\b)+)\b`)

// readList proposes which records a list with some title holds. Late ones are those that are still open.
func (r *register) readList(title string) Tie {
	read := r.readTexts([]string{titleWords.ReplaceAllString(form.Plain(title), "")})
	if read.timing != nil && (read.stage == "" || read.stage == received) {
		read.stage = open
	} else if read.stage == received && read.where == nil {
		read.stage = load
	}
	t := read.tie(&form.Line{Axis: form.OneCell}, nil)
	t.Date = r.mainDate()
	return t
}

// readLine infers from its headings what a row, a column or a cell counts: in the register that it names, or else in
// inherited, its table's.
func (p *Plan) readLine(l *form.Line, inherited *register) *reading {
	in := l.Inputs[0]
	switch t := cmp.Or(in.Table, &form.Table{}); {
	case !slices.ContainsFunc(l.Inputs, Fillable):
		return &reading{}
	case t.Shape == form.List:
		shows := inherited.fieldHeaded(l.Texts[len(l.Texts)-1])
		return &reading{Source: Source{register: inherited, shows: shows}, understood: shows != ""}
	case t.Shape == form.Hamlets && in.Col == t.NameColumn:
		return &reading{Source: Source{register: p.register(hamlets), shows: hamletName, named: true}, understood: true}
	}
	rates := !slices.ContainsFunc(l.Inputs, func(in *form.Input) bool { return in.Kind == form.Number })
	about := cmp.Or(p.titled(in.Section), inherited)
	if l.Axis == form.Column {
		about = inherited
	} else if in.Table == nil {
		about = p.titled(p.form.Title)
	}
	figure := p.figureNamed(l, about)
	if figure != nil && rates && figure.Unit == "percent" {
		return &reading{Source: Source{Figure: figure}}
	}
	first := about.readLine(l, rates)
	if first.named = first.named || about != inherited; first.understood {
		return first
	}
	for _, r := range p.registers {
		if other := r.readLine(l, rates); other.understood && other.named {
			return other
		}
	}
	if figure != nil && figure.Unit != "percent" {
		return &reading{Source: Source{Figure: figure}}
	}
	// A heading such as "Lũy kế" means the same in every register.
	if r := p.register(tasks); about == nil && l.Axis == form.Column {
		if common := r.readLine(l, rates); common.where == nil && !common.named {
			return common
		}
	}
	return first
}

func (p *Plan) figureNamed(l *form.Line, about *register) *schema.Figure {
	if l.Axis == form.Column && l.Inputs[0].Key(form.Row) != "" || l.Table.Grows() {
		return nil
	}
	name := l.Texts[len(l.Texts)-1]
	if about == nil {
		return p.figures[gist(name)]
	}
	return cmp.Or(p.figures[gist(name+" "+about.collection.Label.VI)], p.figures[gist(name)])
}

var rateWords = lazyregexp.New(`(?i)t[ỷỉ] lệ|%`)

func (r *register) readLine(l *form.Line, rates bool) *reading {
	if r == nil {
		return &reading{}
	}
	in, texts := l.Inputs[0], slices.Clone(l.Texts)
	if l.Axis == form.Row && in.Section == "" && len(in.Labels) == 0 {
		texts = nil // A row without a name is called by its address, which says nothing.
	}
	var sectors []string
	if l.Axis == form.Row || l.Axis == form.OneCell {
		texts = append(texts, in.Unit)
		byField := in.Table != nil && r.Sectors != nil && bySector(in.Table)
		if _, whole := r.split(in.Section); !whole && (byField || listsTopics(in.Section, r)) {
			texts = texts[1:]
		}
		if i := len(texts) - 1 - len(in.Labels); l.Axis == form.Row && byField && i >= 0 && len(in.Labels) > 0 {
			if sectors = r.sectorsIn(texts[i]); len(sectors) > 0 {
				texts = slices.Delete(texts, i, i+1)
			}
		}
	}
	share := rates && rateWords.MatchString(strings.Join(texts, " "))
	for i := range texts {
		if share {
			texts[i] = rateWords.ReplaceAllString(texts[i], "")
		}
	}
	read := r.readTexts(texts)
	if len(sectors) > 0 {
		read.where = append(read.where, condition{field: sector, codes: sectors})
	}
	if read.percent = share; share && read.timing != nil {
		read.stage = cmp.Or(read.stage, done)
	}
	read.understood = read.understood && (!share || read.timing != nil || read.where != nil)
	return read
}

var (
	previousHead = lazyregexp.New(`^(so lieu |thuc hien )?(ky|thang|quy|tuan) truoc$`)
	lastYearHead = lazyregexp.New(`^(so lieu |thuc hien )?cung ky( nam truoc| nam ngoai)?$`)
)

// readTexts reads headings, from the outermost, as far as their words are known.
func (r *register) readTexts(texts []string) *reading {
	read := &reading{Source: Source{register: r}, understood: true}
	for _, text := range texts {
		phrases, whole := r.split(text)
		switch words := form.Plain(text); {
		case lastYearHead.MatchString(words):
			read.shift = lastYear
		case previousHead.MatchString(words) && read.stage != received && read.stage != load:
			read.shift = previousPeriod
		default:
			read.understood = read.add(phrases) && whole && read.understood
		}
	}
	return read
}

// fieldHeaded returns the field that a column of a list shows, or "".
func (r *register) fieldHeaded(heading string) string {
	if r == nil {
		return ""
	}
	same := func(words string) bool { return form.Plain(words) == form.Plain(heading) }
	for _, f := range r.collection.Fields {
		printed := slices.ContainsFunc(r.collection.PrintedColumns(), func(c schema.PrintedColumn) bool {
			return c.Field == f.Name && same(c.Label.VI)
		})
		if r.offers(f.Name, "") && (printed || same(f.Label.VI) || slices.ContainsFunc(r.Columns[f.Name], same)) {
			return f.Name
		}
	}
	return ""
}

// fitNeighbours makes the rows, and the columns, of a table add up, and gives "other" the field that they differ in.
func (p *Plan) fitNeighbours(read map[*form.Line]*reading) {
	for _, l := range p.lines {
		own := read[l]
		if own == nil || own.register == nil || l.Axis == form.OneCell {
			continue
		}
		var fields []string
		for _, other := range p.lines {
			o := read[other]
			if other == l || other.Table != l.Table || other.Axis != l.Axis || !o.understood {
				continue
			}
			if !own.percent && !o.percent {
				own.keepApartFrom(&o.Source, l.Name(), other.Name())
			}
			for _, c := range o.where {
				if areNeighbours(l, other) && !c.not && !own.narrows(c.field) {
					fields = union(fields, []string{c.field})
				}
			}
		}
		if own.understood = own.understood && (!own.rest || len(fields) == 1); own.rest && own.understood {
			own.where = append(own.where, condition{field: fields[0]})
		}
	}
}

func (s *Source) narrows(field string) bool {
	return slices.ContainsFunc(s.where, func(c condition) bool { return c.field == field })
}
