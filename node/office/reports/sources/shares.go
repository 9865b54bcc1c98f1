package sources

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/reports/form"
)

// share says which cells of a report make up a figure that is a percentage.
type share struct {
	Figure string   `yaml:"figure"` // its id without the register
	Stage  string   `yaml:"stage"`
	Field  string   `yaml:"field"` // by which cells divide the stage; empty: by timing
	Part   []string `yaml:"part"`
	Whole  []string `yaml:"whole"`
}

// Share is a percentage that was worked out from a report's own cells.
type Share struct {
	Value string     // empty if the whole is zero
	Says  node.Text  // how it came about
	Cells []form.Ref // those that make up its part, if the report has them
}

// total is a number that a report states for the whole office, in one cell or as a column's sum.
type total struct {
	classes []string // the codes or timings that it counts; nil: all
	value   float64  // NaN if a part isn't known yet
	cells   []form.Ref
}

// Share works a cell out from the office's other cells, including those that were typed. It
// reports false if the cell is no share, or the report lacks the numbers; then the figure holds.
func (p *Plan) Share(cell *form.Input, inputs []*form.Input, values form.Values) (Share, bool) {
	s := p.Of(cell.Ref)
	if s == nil || s.Figure == nil || cell.Figure() != "" {
		return Share{}, false
	}
	id, name, _ := strings.Cut(s.Figure.ID, ".")
	i := slices.IndexFunc(p.shares, func(d share) bool { return d.Figure == name })
	if i < 0 || p.register(id) == nil {
		return Share{}, false
	}
	part, whole, ok := p.shares[i].divide(p.totals(p.shares[i], p.register(id), inputs, values))
	if !ok || whole == 0 {
		return Share{}, ok
	}
	if math.IsNaN(part.value + whole) {
		says := node.Textf("%s · các ô để tính chưa có đủ số", "%s · its cells still lack a number",
			s.Figure.Label)
		return Share{form.StillCounting, says, part.cells}, true
	}
	a, b := form.FormatNumber(part.value), form.FormatNumber(whole)
	says := node.Text{
		VI: fmt.Sprintf("%s · %s trên %s %s, theo các ô của báo cáo này", s.Figure.Label.VI, a, b, terms[p.shares[i].Stage].VI),
		EN: fmt.Sprintf("%s · %s of %s %s, by this report's cells", s.Figure.Label.EN, a, b, terms[p.shares[i].Stage].EN),
	}
	return Share{form.FormatNumber(math.Round(10000*part.value/whole) / 100), says, part.cells}, true
}

// totals returns the report's numbers from which percentage d of register r can be computed, single cells first.
func (p *Plan) totals(d share, r *register, inputs []*form.Input, values form.Values) []total {
	var single, columns []total
	summed := map[form.Ref]bool{}
	for _, in := range inputs {
		s := p.Of(in.Ref)
		if s == nil || s.register != r || in.Kind != form.Number {
			continue
		}
		classes, ok := d.classes(s)
		switch t := in.Table; {
		case !ok, slices.ContainsFunc(s.where, asksForNoChannel):
		case classes == nil && d.Field == channelField && p.NoChannel() > 0: // This total includes them.
		case !t.Grows() && !slices.ContainsFunc(s.where, isByProcedure):
			single = append(single, sum(classes, []form.Ref{in.Ref}, values))
		case t != nil && (t.Grows() || t.Shape == form.Fixed && bySector(t)) && !summed[t.At(0, in.Col)]:
			summed[t.At(0, in.Col)] = true
			columns = append(columns, sum(classes, columnOf(in, inputs), values))
		}
	}
	return append(single, columns...)
}

// columnOf returns the cells of a column, without rows that are a part of another row.
func columnOf(cell *form.Input, inputs []*form.Input) (cells []form.Ref) {
	for _, in := range inputs {
		if in.Table == cell.Table && in.Col == cell.Col && len(in.Labels) <= 1 {
			cells = append(cells, in.Ref)
		}
	}
	return cells
}

func sum(classes []string, cells []form.Ref, values form.Values) total {
	t := total{classes: classes, cells: cells}
	for _, cell := range cells {
		n, _ := form.ParseNumber(values[cell]) // as in the template's sums, an empty cell is 0
		if t.value += n; form.IsUnknown(values[cell]) {
			t.value = math.NaN()
		}
	}
	return t
}

// classes returns the codes or timings that a source counts. It reports false for a source
// that counts another stage, or is narrowed in some other way.
func (d share) classes(s *Source) (classes []string, ok bool) {
	if s.stage != d.Stage || s.year || s.sum+s.date+s.shift != "" || d.Field != "" && s.timing != nil {
		return nil, false
	}
	classes = s.timing
	if slices.Contains(classes, punctual) && !s.besideEarly {
		classes = union(classes, []string{early})
	}
	for _, c := range s.where {
		switch {
		case c.field == d.Field && !c.not:
			classes = c.codes
		case c.field != sector && !(c.not && c.field == s.register.collection.StatusField):
			return nil, false
		}
	}
	return classes, true
}

// divide sums a report's totals into a percentage's numerator and denominator, counting no class of records twice. ok
// is false if the totals don't suffice.
func (d share) divide(totals []total) (part total, whole float64, ok bool) {
	var rest total
	var all *total
	for _, t := range totals {
		taken := slices.Concat(part.classes, rest.classes)
		switch {
		case t.classes == nil && all == nil:
			all = &t
		case t.classes == nil || overlap(t.classes, taken):
		case covers(d.Part, t.classes):
			part = total{union(part.classes, t.classes), part.value + t.value, append(part.cells, t.cells...)}
		case !overlap(t.classes, d.Part):
			rest = total{classes: union(rest.classes, t.classes), value: rest.value + t.value}
		}
	}
	hasPart, hasRest := covers(part.classes, d.Part), covers(union(rest.classes, d.Part), d.Whole)
	switch {
	case hasPart && all != nil:
		return part, all.value, true
	case hasPart && hasRest:
		return part, part.value + rest.value, true
	case hasRest && all != nil:
		return total{value: all.value - rest.value}, all.value, true
	}
	return total{}, 0, false
}

func overlap(a, b []string) bool {
	return slices.ContainsFunc(a, func(s string) bool { return slices.Contains(b, s) })
}

func covers(a, b []string) bool {
	return !slices.ContainsFunc(b, func(s string) bool { return !slices.Contains(a, s) })
}
