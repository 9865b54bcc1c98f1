package sources

import (
	"cmp"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Tie says what a line of a form counts. A cell of a table counts the records that the ties of its table, its row and
// its column all select, unless it has a tie of its own.
type Tie struct {
	Line      string `json:"line" maxLength:"20" doc:"The key of a table, row, column or cell."`
	Confirmed bool   `json:"confirmed,omitempty" doc:"A person has seen it. Nothing else fills a cell."`
	Edited    bool   `json:"edited,omitempty" doc:"A person is changing it, so no proposal replaces it."`
	Type      string `json:"type,omitempty" enum:"count,amount,rate,yesno,choice,text,moment,fixed" doc:"Of its cells."`
	Hand      bool   `json:"hand,omitempty" doc:"The commune types its cells."`

	Register string `json:"register,omitempty" maxLength:"64"`
	Figure   string `json:"figure,omitempty" maxLength:"100" doc:"Instead of a register."`
	Stage    string `json:"stage,omitempty" enum:"received,carried,load,done,open,all"`
	Date     string `json:"date,omitempty" maxLength:"64" doc:"A field whose day is in the period."`
	Timing   string `json:"timing,omitempty" enum:"early,on_day,in_time,late"`
	Period   string `json:"period,omitempty" enum:"year,previous,last_year" doc:"Instead of the report's."`

	Where   []TieCondition `json:"where,omitempty" maxItems:"10"`
	Sum     string         `json:"sum,omitempty" maxLength:"64" doc:"A field that is added up instead of counting."`
	Percent bool           `json:"percent,omitempty" doc:"The share of records that meet its timing and conditions."`
	Shows   string         `json:"shows,omitempty" maxLength:"64" doc:"In a list: the field that the column shows."`
}

// TieCondition selects records by the value of a field.
type TieCondition struct {
	Field string   `json:"field" maxLength:"64"`
	Codes []string `json:"codes,omitempty" maxItems:"200" doc:"Any of these. The empty code is a missing value."`
	Not   bool     `json:"not,omitempty" doc:"None of the codes."`
	Rest  bool     `json:"rest,omitempty" doc:"None of the codes that the neighbouring rows or columns name."`
}

// Further values of a tie's stage, timing and period.
const (
	anyStage = "all"
	onDay    = "on_day"
	inTime   = "in_time"

	sinceNewYear   = "year"
	previousPeriod = "previous"
	lastYear       = "last_year"
)

var timings = map[string][]string{early: {early}, onDay: {punctual}, inTime: {early, punctual}, late: {late}}

// selects reports whether a tie says anything about which records count, or how.
func (t Tie) selects() bool {
	return t.Stage+t.Date+t.Timing+t.Period+t.Sum+t.Shows != "" || t.Percent || len(t.Where) > 0
}

// awaitsProposal reports whether a tie says nothing but, perhaps, the type of its cells.
func (t Tie) awaitsProposal() bool {
	return !t.Confirmed && !t.Edited && !t.StandsAlone() && !t.selects()
}

// StandsAlone reports whether the tie of a table's cell would take the place of its row's and its column's.
func (t Tie) StandsAlone() bool { return t.Hand || t.Register != "" || t.Figure != "" }

// Why a cell whose lines are tied is left to the commune all the same.
var (
	whyNoRegister = &node.Text{VI: "Chưa chọn sổ.", EN: "No register is chosen."}
	whyConflict   = &node.Text{
		VI: "Bảng, dòng và cột chọn những điều trái nhau.",
		EN: "The table, the row and the column contradict each other."}
	whyUnknown = &node.Text{
		VI: "Sổ này không có thông tin đã chọn.", EN: "This register doesn't have what was chosen."}
	whyNoCodes = &node.Text{VI: "Có điều kiện chưa chọn giá trị.", EN: "A condition has no value yet."}
	whyNoStage = &node.Text{
		VI: "Hãy chọn tính hạn cho việc đã xong hay việc chưa xong.",
		EN: "Choose whether the deadline is that of finished or of open work."}
	whyFigure = &node.Text{
		VI: "Chỉ số tính cho cả xã trong kỳ báo cáo, không lọc thêm được.",
		EN: "A figure is for the whole commune and the report's period, and can't be narrowed."}
	whyType = &node.Text{
		VI: "Loại của ô không hợp với cách tính: ô tỷ lệ cần một tỷ lệ, ô số cần số đếm hoặc tổng.",
		EN: "The cell's type doesn't fit: a rate needs a share, and a number needs a count or a sum."}
	whyRest = &node.Text{
		VI: "Phần “còn lại” chỉ tính được khi các dòng, cột bên cạnh đã xác nhận và nêu rõ phần của mình.",
		EN: "The rest is known only when its neighbours are confirmed and say what they count."}
	whyNoList = &node.Text{
		VI: "Báo cáo chỉ đếm hộ và nhân khẩu, không liệt kê.",
		EN: "A report counts households and people, and lists none."}
	whyNoHamlet = &node.Text{VI: "Sổ này không ghi thôn.", EN: "This register doesn't name hamlets."}
)

// Follow builds the plan for filling a form from the clerk's confirmed ties alone. No heading is interpreted.
func Follow(f *form.Form, pack *schema.Pack, ties []Tie) (*Plan, error) {
	p, err := newPlan(f, pack, loadRegisters)
	if err != nil {
		return nil, err
	}
	p.followAll(ties)
	return p, nil
}

func (p *Plan) followAll(ties []Tie) {
	p.ties, p.sources, p.reasons = map[string]Tie{}, map[form.Ref]*Source{}, map[form.Ref]*node.Text{}
	for _, t := range ties {
		if t.Confirmed {
			p.ties[t.Line] = t
		}
	}
	p.lines = p.form.Lines(func(l *form.Line) bool { return p.ties[l.Key].Confirmed })
	p.spellOutRests()
	for _, in := range p.form.Inputs(nil) {
		if s, why := p.follow(in); s != nil {
			p.sources[in.Ref] = s
		} else if why != nil {
			p.reasons[in.Ref] = why
		}
	}
	p.addBooks()
}

func (p *Plan) follow(in *form.Input) (*Source, *node.Text) {
	if figure, ok := p.pack.Figure(in.Figure()); ok {
		return &Source{Figure: figure}, nil
	}
	t := cmp.Or(in.Table, &form.Table{})
	keys := []string{in.Key(form.WholeTable), in.Key(form.Row), in.Key(form.Column)}
	if own := in.Key(form.OneCell); in.Table == nil || p.ties[own].StandsAlone() && !t.Grows() {
		keys = []string{own}
	}
	var ties []Tie
	for _, key := range slices.DeleteFunc(keys, func(key string) bool { return key == "" }) {
		if ties = append(ties, p.ties[key]); !p.ties[key].Confirmed || p.ties[key].Hand {
			return nil, nil
		}
	}
	switch column := ties[len(ties)-1]; {
	case t.Shape == form.List && column.Shows == "", !Fillable(in):
		return nil, nil
	case t.Shape == form.List: // The table alone selects the rows, so that all columns show the same records.
		ties[1] = Tie{Shows: column.Shows}
	case t.Shape == form.Hamlets && column.Shows != "":
		ties = []Tie{{Register: hamlets, Shows: column.Shows}}
	case in.Kind != form.Number && in.Kind != form.Rate:
		return nil, nil
	}
	s, why := p.combine(ties, t)
	// A figure such as an average of days isn't a percentage, and yet belongs into a cell that isn't added up.
	if s != nil && s.shows == "" && (in.Kind == form.Rate) != s.isRate() && (s.Figure == nil || s.isRate()) {
		return nil, whyType
	}
	if s != nil && s.addsMoney() {
		s.unit, s.cell = p.form.MoneyUnit(in), in
	}
	return s, why
}

// Fillable reports whether a register could fill an input: it takes a number, or stands in a list.
func Fillable(in *form.Input) bool {
	return in.Kind == form.Number || in.Kind == form.Rate ||
		in.Table.Grows() && (in.Table.Shape == form.List || in.Col == in.Table.NameColumn)
}

func (s *Source) addsMoney() bool {
	if s.sum == "" || s.whole != nil {
		return false
	}
	f, ok := s.register.collection.Field(s.sum)
	return ok && f.IsMoney()
}

func (s *Source) isRate() bool {
	return s.whole != nil || s.Figure != nil && s.Figure.Unit == "percent"
}

// combine returns the source that selects what all of the ties select, or else the reason why there is none. The first
// tie may be a table's, whose register the others can replace.
func (p *Plan) combine(ties []Tie, table *form.Table) (*Source, *node.Text) {
	all, agree := merge(ties)
	if !agree {
		return nil, whyConflict
	}
	if all.Figure != "" {
		figure, known := p.pack.Figure(all.Figure)
		if !known || all.selects() || table.Grows() {
			return nil, whyFigure
		}
		return &Source{Figure: figure}, nil
	}
	s, why := p.compile(all, table)
	if s == nil {
		return nil, why
	}
	for _, t := range ties {
		if t.Timing == "" {
			continue
		}
		if s.timing = intersection(s.timing, timings[t.Timing]); len(s.timing) == 0 {
			return nil, whyConflict
		}
	}
	if all.Percent {
		wide := slices.Clone(ties)
		for i, t := range wide {
			if t.Percent {
				wide[i].Percent, wide[i].Timing, wide[i].Where = false, "", nil
			}
		}
		if s.whole, why = p.combine(wide, table); s.whole == nil {
			return nil, why
		}
	}
	return s, nil
}

// intersection returns what two sets of timings have in common. A nil set has all.
func intersection(a, b []string) []string {
	return slices.DeleteFunc(slices.Clone(b), func(s string) bool { return a != nil && !slices.Contains(a, s) })
}

// merge combines the ties that apply to one cell into a single tie. agree is false if they contradict each other.
func merge(ties []Tie) (all Tie, agree bool) {
	agree = true
	same := func(into *string, value string) {
		agree = agree && (*into == "" || value == "" || *into == value)
		*into = cmp.Or(*into, value)
	}
	for i, t := range ties {
		if i > 0 {
			same(&all.Register, t.Register)
		}
		if all.Stage == load && slices.Contains([]string{received, carried}, t.Stage) || all.Stage == anyStage &&
			t.Stage != "" {
			all.Stage = "" // the narrower one holds
		}
		if narrower := all.Stage == received || all.Stage == carried; t.Stage != load || !narrower {
			same(&all.Stage, t.Stage)
		}
		same(&all.Figure, t.Figure)
		same(&all.Date, t.Date)
		same(&all.Period, t.Period)
		same(&all.Sum, t.Sum)
		same(&all.Shows, t.Shows)
		all.Timing, all.Percent = cmp.Or(all.Timing, t.Timing), all.Percent || t.Percent
		all.Where = append(all.Where, t.Where...)
	}
	all.Register = cmp.Or(all.Register, ties[0].Register)
	return all, agree
}

// compile turns a tie into a source, all but its timing. It refuses whatever this pack or this program doesn't know.
func (p *Plan) compile(t Tie, table *form.Table) (*Source, *node.Text) {
	r := p.register(t.Register)
	if r == nil {
		return nil, whyNoRegister
	}
	s := &Source{register: r, stage: t.Stage, date: t.Date, sum: t.Sum, shows: t.Shows, besideEarly: true}
	if s.year = t.Period == sinceNewYear; !s.year {
		s.shift = t.Period
	}
	switch staged := r.collection.KPI != nil; {
	case !r.offers(t.Date, dateField) || !r.offers(t.Sum, numberField) || !r.offers(t.Shows, ""),
		!slices.Contains([]string{"", received, carried, load, done, open, anyStage}, t.Stage),
		!slices.Contains([]string{"", previousPeriod, lastYear}, s.shift),
		!staged && (t.Timing != "" || t.Stage != "" && t.Stage != anyStage),
		t.Period != "" && t.Date == "" && (!staged || t.Stage == anyStage):
		return nil, whyUnknown
	case r.collection.Confidential && (t.Shows != "" || table.Shape == form.List):
		return nil, whyNoList
	case table.Shape == form.Hamlets && r.ID != hamlets && r.collection.Working().Hamlet == "":
		return nil, whyNoHamlet
	case t.Stage == anyStage:
		s.stage = ""
	case t.Stage != "" || t.Date != "" || !staged:
	case t.Timing != "":
		return nil, whyNoStage
	case table.Shape == form.List:
		s.stage = load
	default:
		s.stage = received
	}
	for _, c := range t.Where {
		switch {
		case c.Field == "" || !r.offers(c.Field, choiceField):
			return nil, whyUnknown
		case c.Rest:
			return nil, whyRest
		case len(c.Codes) == 0:
			return nil, whyNoCodes
		}
		s.where = append(s.where, r.condition(c))
	}
	return s, nil
}

func (r *register) condition(c TieCondition) condition {
	compiled := condition{field: c.Field, codes: c.Codes, not: c.Not}
	for _, p := range r.Phrases {
		if p.Field == c.Field && slices.Equal(p.Codes, c.Codes) {
			compiled.orStatus = cmp.Or(compiled.orStatus, p.OrStatus)
		}
	}
	return compiled
}

// spellOutRests replaces each condition "the rest" by the codes that it leaves out, where those are known.
func (p *Plan) spellOutRests() {
	spelled := map[string]Tie{}
	for _, l := range p.lines {
		t := p.ties[l.Key]
		t.Where = slices.Clone(t.Where)
		for i, c := range t.Where {
			if !c.Rest {
				continue
			}
			if codes := p.namedBeside(l, c.Field); len(codes) > 0 {
				t.Where[i] = TieCondition{Field: c.Field, Codes: codes, Not: true}
			}
			spelled[l.Key] = t
		}
	}
	for key, t := range spelled {
		p.ties[key] = t
	}
}

// namedBeside returns the codes of a field that a line's neighbours name, and the rows of other sections that have no
// rest of their own. It returns none if a neighbour might count some of the rest, too.
func (p *Plan) namedBeside(l *form.Line, field string) (codes []string) {
	section := func(l *form.Line) string { return l.Inputs[0].Section }
	hasRest := map[string]bool{}
	for _, other := range p.lines {
		isRest := func(c TieCondition) bool { return c.Rest && c.Field == field }
		if other.Table == l.Table && other.Axis == l.Axis && slices.ContainsFunc(p.ties[other.Key].Where, isRest) {
			hasRest[section(other)] = true
		}
	}
	for _, other := range p.lines {
		beside := areNeighbours(l, other)
		elsewhere := l.Axis == form.Row && other.Axis == form.Row && other.Table == l.Table &&
			!hasRest[section(other)] &&
			len(l.Inputs[0].Labels) == 1 && len(other.Inputs[0].Labels) == 1
		if !beside && !elsewhere || !slices.ContainsFunc(other.Inputs, Fillable) {
			continue
		}
		t, named := p.ties[other.Key], false
		for _, c := range t.Where {
			if c.Field == field && !c.Not && !c.Rest {
				codes, named = union(codes, c.Codes), true
			}
		}
		if !t.Confirmed || beside && t.Hand && !named {
			return nil
		}
	}
	return codes
}

// areNeighbours reports whether two rows, or two columns, of numbers stand under the same heading.
func areNeighbours(l, other *form.Line) bool {
	takesNumber := func(in *form.Input) bool { return in.Kind == form.Number }
	return l != other && l.Table == other.Table && l.Axis == other.Axis && l.Axis != form.OneCell &&
		slices.Equal(l.Texts[:len(l.Texts)-1], other.Texts[:len(other.Texts)-1]) &&
		slices.ContainsFunc(other.Inputs, takesNumber)
}
