package definitions

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/node/records/schema"
)

// figure is one figure of an overlay. kpi/FORMAT.md explains its keys.
type figure struct {
	id, label         string
	where, sum, value string
	rows, unit        string
	count             Count
	role              role
}

// role says where the overview shows a figure.
type role int

const (
	headline role = iota // the count itself
	split                // the count for one value of the field that it is split by
	operand              // a share's part or whole, which isn't shown
)

// figures returns the figures of all counts, each after those that it is computed from.
func (d Definition) figures() (all []figure) {
	for _, count := range d.Counts {
		id := d.FigureID(count)
		all = append(all, d.figuresOf(figure{id: id, label: count.Label, count: count, role: headline}, nil)...)
		by, _ := d.field(count.By)
		for _, value := range by.values() {
			f := figure{label: count.Label + ": " + value.label, count: count, role: split}
			f.id = id + "_" + fingerprint(d.clause(value.condition))
			all = append(all, d.figuresOf(f, []Condition{value.condition})...)
		}
	}
	return all
}

// splitValue is one value of a field by which a count is split.
type splitValue struct {
	label     string
	condition Condition
}

func (f Field) values() (values []splitValue) {
	if f.Type == Bool {
		return []splitValue{
			{f.Label + ", có", Condition{Field: f.ID, Is: IsYes}},
			{f.Label + ", không", Condition{Field: f.ID, Is: IsNo}},
		}
	}
	for _, c := range f.Choices {
		values = append(values, splitValue{c.Label, Condition{f.ID, IsOneOf, []int{c.ID}}})
	}
	return values
}

// figuresOf completes a count's figure for the records that meet some further conditions.
func (d Definition) figuresOf(f figure, among []Condition) []figure {
	where := d.formula(slices.Concat(f.count.Where, among))
	if f.count.Kind == CountShare {
		part := figure{id: f.id + "_part", label: f.label + " (số mục đạt)", where: where, role: operand}
		whole := figure{id: f.id + "_all", label: f.label + " (tổng số mục)", where: d.formula(among), role: operand}
		f.value, f.rows, f.unit = fmt.Sprintf("share(%s, %s)", part.id, whole.id), part.id, "percent"
		return []figure{part, whole, f}
	}
	summed, _ := d.field(f.count.Field)
	f.where, f.sum = where, summed.Name
	return []figure{f}
}

const and = " && "

func (d Definition) formula(conditions []Condition) string {
	var clauses []string
	for _, q := range conditions {
		clauses = append(clauses, d.clause(q))
	}
	return strings.Join(clauses, and)
}

func (d Definition) clause(q Condition) string {
	f, _ := d.field(q.Field)
	switch q.Is {
	case IsYes:
		return f.Name
	case IsNo:
		return "!" + f.Name
	case IsFilled:
		return "has(" + f.Name + ")"
	case IsEmpty:
		return "!has(" + f.Name + ")"
	}
	arguments := []string{f.Name}
	for _, id := range q.Choices {
		choice, _ := choiceOf(f.Choices, id)
		arguments = append(arguments, strconv.Quote(choice.Code))
	}
	return "in(" + strings.Join(arguments, ", ") + ")"
}

// figures writes the figures, and one tab of the overview that shows them.
func (w *yamlWriter) figures(d Definition) {
	if len(d.Counts) == 0 {
		return
	}
	w.line("figures:")
	var headlines []string
	splits := map[int][]string{}
	for _, f := range d.figures() {
		w.line("  - %s", f.yaml(d.ID))
		switch id := d.ID + "." + f.id; f.role {
		case headline:
			headlines = append(headlines, id)
		case split:
			splits[f.count.ID] = append(splits[f.count.ID], id)
		}
	}
	if d.Retired {
		return
	}
	w.line("figure_sets:\n  - id: %s", schema.ProvincePrefix+"so_"+strings.TrimPrefix(d.ID, schema.ProvincePrefix))
	w.line("    label: %s\n    figures: %s", text(d.Label), sequence(headlines))
	if len(splits) > 0 {
		w.line("    groups:")
	}
	for _, count := range d.Counts {
		if ids := splits[count.ID]; len(ids) > 0 {
			w.line("      - {label: %s, figures: %s}", text(count.Label), sequence(ids))
		}
	}
}

func (f figure) yaml(register string) string {
	quoted := func(formula string) string {
		if formula == "" {
			return ""
		}
		return "'" + formula + "'"
	}
	target := ""
	if f.count.Target != nil && f.role == headline {
		target = strconv.FormatInt(*f.count.Target, 10)
	}
	return mapping("id", f.id, "of", sequence([]string{register}), "label", text(f.label), "heading", text(f.label),
		"where", quoted(f.where), "sum", f.sum, "value", quoted(f.value), "rows", f.rows, "unit", f.unit,
		"better", f.count.Better, "target", target)
}
