package questions

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
)

// figureOf names the figure that counts each state; a list can show all of them but the last two.
var figureOf = map[string]string{"": "received", received: "received", open: "open", overdue: "overdue", resolved: "resolved", dueThen: "", doneLate: "late", inTime: "in_time"}

var stateWords = map[string]node.Text{
	open: {VI: "chưa xong", EN: "open"}, overdue: {VI: "đang quá hạn", EN: "overdue"}, dueThen: {VI: "chưa xong", EN: "open"},
}

func (q question) wantsFigure() bool {
	return q.asFigure || q.figure != "" || q.by != "" || q.state == doneLate || q.state == inTime
}

// onlyFinished reports whether a question is about work that has ended. A bare "giải quyết" says only "to handle".
func (q question) onlyFinished() bool {
	said := strings.Fields(plain(q.states[resolved] + " " + q.states[inTime]))
	return q.states[doneLate] != "" || slices.Contains(said, "da") || slices.Contains(said, "xong")
}

// begin starts the interpretation of a question, as either a list of records or a figure.
func (o Office) begin(c *schema.Collection, q question) (d draft, ok bool) {
	if !q.wantsFigure() {
		d.Collection, d.Open, d.Overdue, d.Mine = c.ID, q.state == open || q.state == dueThen, q.state == overdue, q.mine != ""
		d = d.saying(c.Label.VI, c.Label.EN)
		if said, has := stateWords[q.state]; has {
			d = d.saying(said.VI, said.EN)
		}
		if d.Mine {
			d = d.saying("giao cho tôi", "given to me")
		}
		return d, c.KPI.Due != "" || q.state == "" || q.state == received
	}
	id := "all." + cmp.Or(q.figure, figureOf[q.state])
	if c != nil {
		id = c.ID + strings.TrimPrefix(id, "all")
	}
	if strings.Contains(q.figure, ".") {
		id = q.figure
	}
	// Overdue open work counts against the share, as on the first page and in the ranking.
	if of, found := strings.CutSuffix(id, ".on_time"); found && (q.sideBySide || q.has("rank") || !q.onlyFinished()) {
		if _, has := o.Pack.Figure(of + ".punctual"); has {
			id = of + ".punctual"
		}
	}
	i := slices.IndexFunc(o.Pack.Figures, func(f *schema.Figure) bool { return f.ID == id })
	if i < 0 {
		return d, false
	}
	d.Figure, d.By = id, q.by
	d = d.saying(o.Pack.Figures[i].Label.VI, o.Pack.Figures[i].Label.EN)
	if d.By == bySector && c != nil && !hasProcedures(c) {
		d.By = "kind"
	}
	if !canSplit(o.Pack.Figures[i], d.By) {
		d.By = ""
	} else if d.By != "" {
		d = d.saying(splitWords[d.By].VI, splitWords[d.By].EN)
	}
	return d, true
}

func hasProcedures(c *schema.Collection) bool {
	return c != nil && c.Clock != nil && c.Clock.Procedure != ""
}

func canSplit(f *schema.Figure, by string) bool {
	at := slices.Index(tally.Dimensions[:], by)
	return at < 0 ||
		slices.ContainsFunc(f.Counts(), func(count *schema.Figure) bool { return count.Counted.Dimensions[at] != "" })
}

// splitLists are the lists whose items all registers can be split by.
var splitLists = map[string]string{"hamlet": "Thon", "department": "BoPhan", "officer": "CanBo"}

var splitWords = map[string]node.Text{
	"hamlet": {VI: "theo thôn", EN: "by hamlet"}, "department": {VI: "theo bộ phận", EN: "by department"},
	"kind": {VI: "theo loại", EN: "by kind"}, "officer": {VI: "theo cán bộ", EN: "by officer"},
	bySector: {VI: "theo lĩnh vực", EN: "by sector"},
}

// narrowed returns a draft for each meaning of a phrase that fits the register.
func (d draft) narrowed(p *schema.Pack, c *schema.Collection, m mention) (all []draft) {
	if c == nil { // all registers have the same hamlets, departments and officers
		i := slices.IndexFunc(p.Collections, func(c *schema.Collection) bool { return c.Clock != nil })
		c = p.Collections[max(i, 0)]
	}
	for _, meaning := range m.meanings {
		if meaning.value == d.Key { // It was said twice.
			return []draft{d.using(m.typed)}
		}
		if meaning.list == bySector && d.Figure != "" && d.By == "" && hasProcedures(c) {
			with := d.using(m.typed)
			with.By = bySector
			with.Key, _ = meaning.value.(string)
			all = append(all, with.saying("lĩnh vực: "+with.Key, "sector: "+with.Key))
		}
		i := slices.IndexFunc(c.Fields, func(f *schema.Field) bool {
			return f.Name == meaning.list || f.List == meaning.list && (f.List != listOf(c, c.AssignedField) || f.Name == c.AssignedField)
		})
		if i < 0 {
			continue
		}
		f := c.Fields[i]
		with, fits := d.using(m.typed).about(meaning.list).with(c, f.Name, meaning.value)
		if hasProcedures(c) && f.Name == c.Clock.Procedure {
			with.ProcedureName = meaning.label.VI
		}
		if fits && meaning.value == true {
			all = append(all, with.saying(strings.ToLower(f.Label.VI), strings.ToLower(f.Label.EN)))
		} else if fits {
			all = append(all, with.saying(labelled(f.Label.VI, meaning.label.VI), labelled(f.Label.EN, meaning.label.EN)))
		}
	}
	if len(all) == 0 {
		return []draft{d}
	}
	return all
}

func listOf(c *schema.Collection, field string) string {
	if f, has := c.Field(field); has {
		return f.List
	}
	return ""
}

// labelled writes "trạng thái: Đã đóng", but "Thôn Đông" alone.
func labelled(field, value string) string {
	if first, _, _ := strings.Cut(value, " "); strings.HasPrefix(field, first) {
		return value
	}
	return strings.ToLower(field) + ": " + value
}

// with adds the filter field = value to a draft, if it fits. A list takes one for each field, and a figure only one.
func (d draft) with(c *schema.Collection, field string, value any) (_ draft, fits bool) {
	if d.Figure == "" {
		f, has := c.Field(field)
		if !has || !f.Filter || d.Equal[field] != nil {
			return d, false
		}
		equal := map[string]any{field: value}
		maps.Copy(equal, d.Equal)
		d.Equal = equal
		return d, true
	}
	w := c.Working()
	by := map[string]string{w.Hamlet: "hamlet", w.Department: "department", w.Kind: "kind", c.AssignedField: "officer"}
	if c.Clock != nil {
		by[c.Clock.Procedure] = "kind"
	}
	if by[field] == "" || d.By != "" {
		return d, false
	}
	d.By = by[field]
	d.Key, fits = value.(string)
	return d, fits
}

// during applies the period to the date that the state is about.
func (o Office) during(d draft, c *schema.Collection, q question) draft {
	if d.Period = q.period; q.period == nil && d.Collection == "" {
		return d.saying(o.usualWords().VI, o.usualWords().EN)
	}
	date := node.Text{}
	switch {
	case d.Collection == "":
	case q.state == overdue || q.state == dueThen:
		d.Dated, date = c.KPI.Due, node.Text{VI: "có hạn ", EN: "due "}
	case q.state == resolved:
		d.Dated, date = c.KPI.Resolved, node.Text{VI: "đã xong ", EN: "resolved "}
	default:
		d.Dated, date = c.KPI.Received, node.Text{VI: "nhận ", EN: "received "}
	}
	if q.period == nil {
		d.Dated = ""
		return d
	}
	// "Last month's work that isn't done" is open today, while the figure counts what was open then.
	stillOpen := d.Figure != "" && q.state == open && q.period.To < o.today() && !q.has("change", "why") &&
		!strings.Contains(plain(q.states[open]), "ton")
	for _, p := range q.periods {
		beside := p.Range == q.period.Shift(-1) && d.Collection == "" && o.Leader != nil // the page shows both
		if p.Range == *q.period && !stillOpen || beside {
			d = d.using(p.typed)
		}
	}
	when := periodWords(*q.period)
	return d.saying(date.VI+when.VI, date.EN+when.EN)
}
