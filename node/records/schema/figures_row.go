package schema

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/kpi/formula"
	"github.com/vungxa/vungxa/kpi/tally"
)

// Counted adapts a collection for the figures: it extracts the values that their formulas use from each record.
type Counted struct {
	tally.Register
	Collection *Collection
	Dimensions [len(tally.Dimensions)]string  // names of fields; empty where there is none
	Names      []string                       // that its formulas use, by slot
	readers    []func(Standing) formula.Value // extract each slot's value from a record
}

// Standing is the state of a record that formulas can read: its values, and whether it has warnings or conflicts.
type Standing struct {
	Values              map[string]any
	Flagged, Conflicted bool
	Unanswered          bool // It was finished here without a required answer.

	Erased []string // the fields whose shown value was erased
}

func newCounted(c *Collection) *Counted {
	work, officer := c.Working(), c.AssignedField
	if c.Clock != nil {
		work.Kind = cmp.Or(work.Kind, c.Clock.Procedure)
	}
	if c.Copies != nil {
		work.Kind, officer = c.Copies.Paper, c.Copies.Officer
	}
	if slices.Contains(c.Privacy.Personal, work.Kind) { // The keys of sums are shown widely, and are never erased.
		work.Kind = ""
	}
	return &Counted{Register: tally.Register{ID: c.ID}, Collection: c, Dimensions: [...]string{work.Hamlet, work.Department, work.Kind, officer}}
}

// Row extracts from a record the values and dimension keys that the figures' formulas use, as a row to tally.
func (c *Counted) Row(scope string, s Standing) *tally.Row {
	row := &tally.Row{Register: &c.Register, Scope: scope, Values: make([]formula.Value, len(c.readers))}
	for i, read := range c.readers {
		row.Values[i] = read(s)
	}
	groupable := c.Collection.Groupable(s.Values)
	for i, field := range c.Dimensions {
		row.Keys[i], _ = groupable[field].(string)
	}
	return row
}

// malformed begins a line of [StillCounted] that names a field whose erased text didn't match a figure's pattern.
const malformed = "malformed "

// Malformed returns the lines of [StillCounted] by which a record's faulty personal texts count once they are erased.
func (p *Pack) Malformed(c *Collection, values map[string]any) (lines []string) {
	counted := p.Counted[c.ID]
	for _, f := range c.PersonalFields() {
		if _, isText := values[f.Name].(string); !isText || counted == nil {
			continue
		}
		faulty, erased := maps.Clone(values), []string{f.Name}
		faulty[StillCounted] = []string{malformed + f.Name}
		now := counted.Row("", Standing{Values: values})
		asSound := counted.Row("", Standing{Values: values, Erased: erased})
		asFaulty := counted.Row("", Standing{Values: faulty, Erased: erased})
		if slices.ContainsFunc(p.Figures, func(figure *Figure) bool {
			holds := func(row *tally.Row) bool { return figure.Measure.Where(row.Values).Holds() }
			return figure.Counted == counted && figure.Measure.Where != nil &&
				holds(now) != holds(asSound) && holds(now) == holds(asFaulty)
		}) {
			lines = append(lines, malformed+f.Name)
		}
	}
	return lines
}

// FieldFor finds a field by its name or by its role, such as "received" or "status".
func (c *Counted) FieldFor(name string) (*Field, bool) {
	dates := cmp.Or(c.Collection.KPI, &KPIFields{})
	parts := map[string]string{"received": dates.Received, "resolved": dates.Resolved, "due": dates.Due, "status": c.Collection.StatusField}
	if entered, ok := c.Collection.Kept(KeeperEntry); ok && dates.Received == "" {
		parts["received"] = entered.Name
	}
	_, parts["reopened"] = c.Collection.ReopeningFields()
	for i, dimension := range tally.Dimensions {
		parts[dimension] = c.Dimensions[i]
	}
	return c.Collection.Field(cmp.Or(parts[name], name))
}

// OverRounds is the [tally.Measure.Over] of a figure that counts reopened work once for each time that it was open.
const OverRounds = "rounds"

// OverPayments is that of a figure that adds up fees by the date of their payment. A refund counts on its own day.
const OverPayments = "payments"

// over returns which parts of a record a figure counts, or "" if it counts the record as a whole.
func (c *Counted) over(f *Figure) string {
	_, reopened := c.Collection.ReopeningFields()
	date, ok := c.FieldFor(cmp.Or(f.At, f.Until))
	if fee := c.Collection.Fee; ok && fee != nil && f.At != "" && date.Name == fee.Paid && f.Sum == fee.Amount {
		return OverPayments
	}
	if ok && reopened != "" && (date.Name == reopened || date.Name == c.Collection.KPI.Resolved) {
		return OverRounds
	}
	return ""
}

// name resolves a name in a formula to its slot in the collection's rows, and allocates the slot on first use.
func (c *Counted) name(name string) (formula.Name, error) {
	n, read := c.reader(name)
	if read == nil {
		return n, fmt.Errorf("%s has no field %s", c.ID, name)
	}
	if n.Slot = slices.Index(c.Names, name); n.Slot < 0 {
		n.Slot, c.Names, c.readers = len(c.Names), append(c.Names, name), append(c.readers, read)
	}
	return n, nil
}

func (c *Counted) reader(name string) (formula.Name, func(Standing) formula.Value) {
	of := c.Collection
	conditions := map[string]func(Standing) bool{
		"closed":     func(s Standing) bool { return of.Closed(s.Values) },
		"waiting":    func(s Standing) bool { return of.Awaits(s.Values) },
		"flagged":    func(s Standing) bool { return s.Flagged },
		"conflicted": func(s Standing) bool { return s.Conflicted },
	}
	if _, taken := of.Field("dropped"); !taken { // a pack may be older than this name
		conditions["dropped"] = func(s Standing) bool { _, dropped := of.Dropped(s.Values); return dropped }
	}
	if _, taken := of.Field("prepared"); !taken { // The same goes for this name.
		conditions["prepared"] = func(s Standing) bool { return of.IsPrepared(s.Values) }
	}
	if _, taken := of.Field("ever_open"); !taken {
		conditions["ever_open"] = func(s Standing) bool { return of.EverOpen(s.Values) }
	}
	if _, taken := of.Field("unanswered"); !taken {
		conditions["unanswered"] = func(s Standing) bool { return s.Unanswered }
	}
	if holds := conditions[name]; holds != nil {
		return formula.Name{Type: formula.Condition}, func(s Standing) formula.Value { return formula.Whether(holds(s)) }
	}
	moments := map[string]func(values map[string]any) *int64{
		"due":       func(values map[string]any) *int64 { _, _, due := of.Fact(values); return due },
		"first_due": of.FirstDeadline,
	}
	if _, taken := of.Field("extended"); !taken { // a pack may be older than this name
		moments["extended"] = of.ExtendedAt
	}
	if read := moments[name]; read != nil && of.KPI != nil {
		return formula.Name{Type: formula.Moment}, func(s Standing) formula.Value { return momentValue(read(s.Values)) }
	}
	f, ok := c.FieldFor(name)
	if !ok {
		return formula.Name{}, nil
	}
	n := formula.Name{Type: formulaTypes[f.Type]}
	if f.codes != nil && !f.codes.Open {
		n.Takes = f.codes.Has
	}
	if f.Type == Datetime && of.IsDeadline(f.Name) {
		return n, func(s Standing) formula.Value { return momentValue(of.Moment(f.Name, s.Values)) }
	}
	if f.Type == Date {
		return n, func(s Standing) formula.Value {
			first, _ := of.span(f.Name, s.Values)
			return momentValue(first)
		}
	}
	if erased, ok := of.Kept(KeeperErasures); ok && f.Type == Files { // erased files still count
		return n, func(s Standing) formula.Value {
			if s.Values[f.Name] == nil {
				return formulaValue(s.Values[erased.Name])
			}
			return formulaValue(s.Values[f.Name])
		}
	}
	if f.Type == Text || f.Type == Multiline { // an erased text was still given
		return n, func(s Standing) formula.Value {
			if slices.Contains(s.Erased, f.Name) {
				kept, _ := s.Values[StillCounted].([]string)
				isFaulty := slices.Contains(kept, malformed+f.Name)
				return formula.Value{State: formula.Known, Erased: true, Malformed: isFaulty}
			}
			return formulaValue(s.Values[f.Name])
		}
	}
	return n, func(s Standing) formula.Value { return formulaValue(s.Values[f.Name]) }
}

// formulaTypes says what a field is in a formula. A list is the number of its items.
var formulaTypes = map[Type]formula.Type{
	Text: formula.Text, Multiline: formula.Text, Code: formula.Text, Date: formula.Moment, Datetime: formula.Moment,
	Bool: formula.Condition, Integer: formula.Number, List: formula.Number, Files: formula.Number,
	Decimal: formula.Number, Money: formula.Number,
}

func momentValue(ms *int64) formula.Value {
	if ms == nil {
		return formula.Value{}
	}
	return formula.Exactly(float64(*ms))
}

func formulaValue(v any) formula.Value {
	switch v := v.(type) {
	case string:
		return formula.Saying(v)
	case int64:
		return formula.Exactly(float64(v))
	case Fixed:
		return formula.Exactly(v.Float())
	case bool:
		return formula.Whether(v)
	case []string:
		return formula.Exactly(float64(len(v)))
	}
	return formula.Value{}
}
