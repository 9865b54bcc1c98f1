package questions

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/ml"
	"github.com/vungxa/vungxa/node/records/schema"
)

// ReadingFilter is a part of a reading that a leader can change.
type ReadingFilter struct {
	Name    string          `json:"name"`
	Label   node.Text       `json:"label"`
	Value   string          `json:"value" doc:"That of one of the options."`
	Options []ReadingOption `json:"options" nullable:"false"`
}

// ReadingOption is a value that a filter can have.
type ReadingOption struct {
	Value string    `json:"value"`
	Label node.Text `json:"label"`
}

// Refine returns a leader's reading as filters, after giving them the values that she chose, by name. A filter's
// options depend on the filters before it, and a choice that is no longer among them has no effect.
func (o Office) Refine(
	s ml.Suggestion[Reading], chosen map[string]string,
) (ml.Suggestion[Reading], []ReadingFilter) {
	r := refiner{Office: o, draft: draft{Reading: s.Value}, chosen: chosen}
	switch {
	case o.Leader == nil, r.Collection == Households:
	case r.Figure != "":
		r.figure()
		r.unit()
		r.split()
		r.period(o.usualWords())
	case r.Page != "":
		r.page()
	case r.Collection != "":
		r.list()
	}
	if r.changed {
		s = r.finished(r.Unused)
	}
	return s, r.filters
}

type refiner struct {
	Office
	draft
	chosen  map[string]string
	filters []ReadingFilter
	changed bool
}

func text(vi, en string) node.Text { return node.Text{VI: vi, EN: en} }

var everything = ReadingOption{"", text("Tất cả", "All")}

// choose adds a filter, and returns its value. A present value that the options lack is a procedure's code.
func (r *refiner) choose(name string, label node.Text, value string, options []ReadingOption) string {
	find := func(value string) int {
		return slices.IndexFunc(options, func(o ReadingOption) bool { return o.Value == value })
	}
	if find(value) < 0 {
		name := cmp.Or(r.ProcedureName, value)
		options = append(options, ReadingOption{value, text(name, name)})
	}
	if wanted, has := r.chosen[name]; has && wanted != value && find(wanted) >= 0 {
		value, r.changed = wanted, true
	}
	if said := options[find(value)]; said != everything {
		r.draft = r.saying(said.Label.VI, said.Label.EN)
	}
	r.filters = append(r.filters, ReadingFilter{name, label, value, options})
	return value
}

// measures are the figures of a register that a leader can choose between.
var measures = []string{
	received, open, overdue, resolved, inTime, doneLate, "on_time", "punctual", "days", "extended", "refused",
	"withdrawn", "online", "online_share", "supplement_share", "scanned_share", "satisfaction", "made", "fees",
}

func (r *refiner) figure() {
	first, measure, _ := strings.Cut(r.Figure, ".")
	var registers, figures []ReadingOption
	for _, f := range r.Pack.Figures {
		id, found := strings.CutSuffix(f.ID, "."+received)
		if c, has := r.Pack.Collection(id); found && has {
			registers = append(registers, ReadingOption{id, c.Label})
		} else if found && id == "all" {
			registers = append(registers, ReadingOption{id, text("Mọi sổ", "All registers")})
		}
	}
	if p, isScore := pages[first]; isScore {
		registers = append(registers, ReadingOption{first, text(p.vi, p.en)})
	}
	register := r.choose("register", text("Sổ", "Register"), first, registers)
	if register != first && (r.By == "kind" || r.By == bySector) {
		r.By, r.Key = "", "" // Each register has its own kinds.
	}
	if _, has := r.Pack.Figure(register + "." + measure); !has {
		measure = received
	}
	for _, f := range r.Pack.Figures {
		id, found := strings.CutPrefix(f.ID, register+".")
		if found && (id == measure || slices.Contains(measures, id)) {
			figures = append(figures, ReadingOption{id, cmp.Or(f.Name, f.Label)})
		}
	}
	r.Figure = register + "." + r.choose("figure", text("Chỉ số", "Figure"), measure, figures)
}

func (r *refiner) unit() {
	if r.Leader.Level == Commune {
		return
	}
	var options []ReadingOption
	for code, name := range r.Leader.Units {
		options = append(options, ReadingOption{code, text(name, name)})
	}
	slices.SortFunc(options, func(a, b ReadingOption) int {
		return cmp.Or(cmp.Compare(fold.Text(a.Label.VI), fold.Text(b.Label.VI)), cmp.Compare(a.Value, b.Value))
	})
	r.Commune = r.choose("commune", text("Nơi", "Place"), r.Commune, slices.Insert(options, 0, everything))
}

func (r *refiner) split() {
	register, _, _ := strings.Cut(r.Figure, ".")
	c, _ := r.Pack.Collection(register)
	f, _ := r.Pack.Figure(r.Figure)
	options := []ReadingOption{everything}
	for _, by := range []string{bySector, "kind", "hamlet", "department", "officer"} {
		if canSplit(f, by) && r.Leader.reasonNotToSplit(by, r.Commune != "") == "" &&
			(by != bySector || hasProcedures(c) || r.By == by) {
			options = append(options, ReadingOption{by, splitWords[by]})
		} else if r.By == by {
			r.By, r.Key, r.changed = "", "", true
		}
	}
	if len(options) == 1 {
		return
	}
	if by := r.choose("by", text("Chia theo", "Split"), r.By, options); by != r.By {
		r.By, r.Key = by, ""
	}
	if keys := r.keys(c); r.By != "" && (len(keys) > 1 || r.Key != "") {
		r.Key = r.choose("key", text("Chỉ tính", "Only"), r.Key, keys)
	}
	r.Compares = r.Compares || r.By != "" && r.Key == ""
}

// keys returns the values of the dimension by which a figure is split.
func (r *refiner) keys(c *schema.Collection) []ReadingOption {
	if r.By == bySector {
		options := []ReadingOption{everything}
		for _, name := range r.Sectors {
			options = append(options, ReadingOption{name, text(name, name)})
		}
		return options
	}
	list := splitLists[r.By]
	if r.By == "kind" && c != nil && !hasProcedures(c) {
		list = listOf(c, c.Working().Kind)
	}
	return r.items(list)
}

func (r *refiner) items(list string) []ReadingOption {
	options := []ReadingOption{everything}
	if l := r.Pack.CodeLists[list]; l != nil {
		for _, item := range l.Items {
			options = append(options, ReadingOption{item.Code, item.Label})
		}
	}
	return options
}

// period offers the usual periods. The text names what is shown without one.
func (r *refiner) period(without node.Text) {
	options, ranges := []ReadingOption{{"", without}}, map[string]*tally.Range{}
	add := func(p tally.Range, label node.Text) string {
		value := p.From.String() + ".." + p.To.String()
		if ranges[value] == nil {
			options, ranges[value] = append(options, ReadingOption{value, label}), &p
		}
		return value
	}
	month := r.today().Month()
	add(around("ngay", r.today()), text("hôm nay", "today"))
	for back := range 3 {
		add(month.Shift(-back), periodWords(month.Shift(-back)))
	}
	for _, unit := range [][3]string{{"tuần", "này", "week"}, {"quý", "này", "quarter"}, {"năm", "nay", "year"}} {
		now := around(plain(unit[0]), r.today())
		add(now, text(unit[0]+" "+unit[1], "this "+unit[2]))
		add(now.Shift(-1), text(unit[0]+" trước", "last "+unit[2]))
	}
	value, label := "", text("Kỳ", "Period")
	if r.Period != nil {
		value = add(*r.Period, periodWords(*r.Period))
	}
	if c, isList := r.Pack.Collection(r.Collection); isList {
		f, _ := c.Field(r.Dated)
		label = f.Label
	}
	r.Period = ranges[r.choose("period", label, value, options)]
}

func (r *refiner) page() {
	var options []ReadingOption
	for _, id := range slices.Sorted(maps.Keys(pages)) {
		if reached, _ := r.Leader.reachable(id); reached == id {
			options = append(options, ReadingOption{id, text(pages[id].vi, pages[id].en)})
		}
	}
	r.Page = r.choose("page", text("Trang", "Page"), r.Page, options)
	switch {
	case slices.Contains(pagesOfFigures, r.Page):
		r.unit()
		r.period(r.usualWords())
	case slices.Contains(pagesOfUnits, r.Page):
		r.unit()
		r.Period = nil
	default:
		r.Commune, r.Period = "", nil
	}
}

func (r *refiner) list() {
	c, _ := r.Pack.Collection(r.Collection)
	r.draft = r.saying(c.Label.VI, c.Label.EN)
	if c.KPI.Due != "" {
		state := ""
		if r.Overdue {
			state = overdue
		} else if r.Open {
			state = open
		}
		state = r.choose("state", text("Tình trạng", "State"), state,
			[]ReadingOption{everything, {open, stateWords[open]}, {overdue, stateWords[overdue]}})
		r.Open, r.Overdue = state == open, state == overdue
	}
	if r.Mine {
		options := []ReadingOption{everything, {"me", text("giao cho tôi", "given to me")}}
		r.Mine = r.choose("mine", text("Của ai", "Whose"), "me", options) != ""
	}
	r.Equal = maps.Clone(r.Equal)
	for _, name := range slices.Sorted(maps.Keys(r.Equal)) {
		f, _ := c.Field(name)
		was, options := fmt.Sprint(r.Equal[name]), r.items(f.List)
		if f.Type == schema.Bool {
			options = append(options, ReadingOption{was, f.Label})
		}
		if value := r.choose(name, f.Label, was, options); value == "" {
			delete(r.Equal, name)
		} else if value != was {
			r.Equal[name] = value
		}
	}
	r.Dated = cmp.Or(r.Dated, c.KPI.Received)
	if r.period(everything.Label); r.Period == nil {
		r.Dated = ""
	}
}
