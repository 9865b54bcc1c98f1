package reports

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/office/people/damages"
	"github.com/vungxa/vungxa/node/office/reports/form"
)

// authorship says who put a value into a cell.
type authorship int

const (
	byProgram authorship = iota // a count, last period's number or the template's text
	byUnknown
	byHand
	byList // a count of the affected households
)

// write is a value that an answer gave a cell.
type write struct {
	*revision
	text     string
	author   authorship
	replaces map[*revision]bool

	isNumber   bool
	span       damages.Span
	rise, fall float64 // the most by which it has changed what it replaces
	listed     float64 // see mark
}

// mergedCell is one cell with all that was written to it, in the order of the answers.
type mergedCell struct {
	key      cellKey
	input    *form.Input // in the last answer that filled it in
	rowName  string      // in a list
	ref      form.Ref    // in the merged report
	takesMax bool        // of differing numbers, the larger one counts
	bounded  bool        // it is a disaster's number, so writes that were made apart give a range
	topic    topic
	writes   []write
	doubts   []doubt
}

func newCell(key cellKey, in *form.Input, disaster bool) *mergedCell {
	c := &mergedCell{key: key, input: in, ref: in.Ref, topic: topicOf(in), bounded: disaster && in.Kind == form.Number}
	c.takesMax = c.bounded || c.topic.isUrgent()
	return c
}

// merged is what a commune's answers say together. DESIGN.md has the rules.
type merged struct {
	form    *form.Form
	history []*revision
	heads   []*revision // the answers that no other one saw
	cells   []*mergedCell
	byRef   map[form.Ref]*mergedCell
	values  form.Values
	aliases map[*form.Table]aliases
}

func (d *Desk) merge(ctx context.Context, r *report, p *part) (*merged, error) {
	f, err := d.form(ctx, r)
	if err != nil {
		return nil, err
	}
	history, err := d.history(ctx, f, p)
	if err != nil {
		return nil, err
	}
	m := &merged{form: f, history: history, values: form.Values{}, aliases: map[*form.Table]aliases{}}
	for _, t := range filter(f.Tables, (*form.Table).Grows) {
		hamlets, err := d.renamedHamlets(p.scope)
		if err != nil {
			return nil, err
		}
		m.aliases[t] = joinRenamedRows(history, t, hamlets)
	}
	known := map[cellKey]bool{}
	for _, v := range slices.Backward(history) {
		for _, key := range slices.SortedFunc(maps.Keys(v.cells), func(a, b cellKey) int {
			x, y := v.cells[a], v.cells[b]
			return cmp.Or(x.Sheet-y.Sheet, x.Row-y.Row, x.Extra-y.Extra, x.Col-y.Col)
		}) {
			if in := v.cells[key]; !known[key] && v.value(key) != "" {
				c := newCell(key, in, r.disaster)
				if t := key.row.table; t != nil {
					c.rowName = v.values[t.At(t.Index(in.Ref), t.NameColumn)]
				}
				m.cells, known[key] = append(m.cells, c), true
			}
		}
	}
	for _, v := range history {
		m.heads = append(filter(m.heads, func(head *revision) bool { return !v.saw[head] }), v)
		for _, c := range m.cells {
			c.apply(v)
		}
	}
	m.layOut()
	return m, nil
}

// apply adds what an answer wrote to the cell, unless it only repeats what its author saw.
func (c *mergedCell) apply(v *revision) {
	w, seen := write{revision: v, text: v.value(c.key), replaces: v.saw}, c.seenBy(v)
	same := filter(seen, func(s write) bool { return s.text == w.text })
	var m mark
	if in := v.cells[c.key]; in != nil {
		m = decodeMark(v.changed[in.Ref])
	}
	switch {
	case v.ambiguous && (v.recount || m.kind == "" && !v.legacy):
		return
	case m.kind == markDoubted && len(seen) > 0: // Until the typed number has arrived, this stands for it.
		c.addDoubt(v, m)
		return
	case m.isCount():
		c.addCount(w, m)
		return
	case m.kind != "":
		w.author = byHand
	case v.changed != nil && !v.incomplete && (v.recount || len(same) > 0 && c.staysOpen(v, seen)):
		return
	case len(same) == len(seen) && (len(seen) > 0 || w.text == ""):
		return
	case v.changed == nil || v.incomplete:
		w.author = byUnknown
	default:
		for _, s := range same {
			w.author = max(w.author, min(s.author, byHand))
		}
	}
	// An older program shows only one answer. It replaces only a value that it may have shown, and not by copying.
	if v.legacy {
		shown := func(text string) bool {
			return slices.ContainsFunc(v.bases, func(base *revision) bool { return base.value(c.key) == text })
		}
		copied := len(v.bases) == 0 || shown(w.text)
		if copied && (w.text == "" || len(same) > 0) {
			return
		}
		w.replaces = maps.Clone(v.saw)
		for _, s := range seen {
			w.replaces[s.revision] = !copied && shown(s.text)
		}
	}
	c.add(w, m)
}

// staysOpen reports whether an answer that repeats one of the cell's values leaves the others standing. An update that
// is about something else must not settle casualties. An earlier release does that when it shows the difference.
func (c *mergedCell) staysOpen(v *revision, seen []write) bool {
	return c.bounded && (c.topic.isCasualty() || slices.ContainsFunc(seen, write.isCount)) &&
		(v.covers != "" || c.wasLeftOpen(v, seen))
}

// wasLeftOpen reports whether an answer's author saw a later answer than the writes, which had kept them all.
func (c *mergedCell) wasLeftOpen(v *revision, seen []write) bool {
	return slices.ContainsFunc(v.parents, func(parent *revision) bool {
		return !parent.legacy &&
			!slices.ContainsFunc(seen, func(w write) bool { return w.revision != parent && !parent.saw[w.revision] })
	})
}

func (c *mergedCell) live() []write { return c.current(c.writes) }

// seenBy returns the writes that were current for an answer's author.
func (c *mergedCell) seenBy(v *revision) []write {
	return c.current(filter(c.writes, func(w write) bool { return v.saw[w.revision] }))
}

// current returns the writes that no other one replaces. What the program filled in gives way to what a person typed.
func (c *mergedCell) current(writes []write) (live []write) {
	for _, w := range writes {
		live = append(slices.DeleteFunc(live, func(old write) bool { return w.replaces[old.revision] }), w)
	}
	return filter(live, func(w write) bool {
		return w.author != byProgram || !slices.ContainsFunc(live, func(other write) bool {
			return other.author == byHand && (!c.takesMax || c.amount(other.text) >= c.amount(w.text))
		})
	})
}

// value returns the one value that is stored and exported for current writes: the largest if the cell takes that, or
// else the preferred one, or else the last. An empty value never wins over another.
func (c *mergedCell) value(writes []write, preferred string) (value string) {
	var requests []string
	for _, w := range writes {
		if c.topic == topicHelp && c.amount(w.text) > 0 && !slices.Contains(requests, w.text) {
			requests = append(requests, w.text)
		}
	}
	if len(requests) > 0 { // No request for help drops out.
		return strings.Join(requests, "; ")
	}
	for _, w := range writes {
		larger := 0
		if c.takesMax {
			larger = cmp.Compare(c.amount(w.text), c.amount(value))
		}
		if value == "" || w.text != "" && (larger > 0 || larger == 0 && value != preferred) {
			value = w.text
		}
	}
	return value
}

// layOut fills in the merged values. The last answer's rows keep their places in a list, and other rows follow them.
func (m *merged) layOut() {
	rows, next := map[rowKey]int{}, map[*form.Table]int{}
	m.byRef = map[form.Ref]*mergedCell{}
	for _, c := range m.cells {
		if c.key.row.table == nil {
			m.byRef[c.ref] = c
		}
		value := c.value(c.live(), m.history[len(m.history)-1].value(c.key))
		if value == "" {
			continue
		}
		if t := c.key.row.table; t != nil {
			row, placed := rows[c.key.row]
			if !placed {
				row = max(next[t], t.Index(c.input.Ref))
				rows[c.key.row], next[t] = row, row+1
				if c.rowName != "" {
					m.values[t.At(row, t.NameColumn)] = c.rowName
				}
			}
			c.ref = t.At(row, c.input.Col)
		}
		m.values[c.ref], m.byRef[c.ref] = value, c
	}
}

// typed returns the values outside lists that a person has typed.
func (m *merged) typed() form.Values {
	typed := form.Values{}
	for _, c := range m.cells {
		for _, w := range c.current(c.writes) {
			if w.author == byHand && c.key.row.table == nil && w.text == m.values[c.ref] && !asOf(c.input) {
				typed[c.ref] = w.text
			}
		}
	}
	return typed
}

// combinesAnswers reports whether the values come from answers that were sent apart, and so may count something twice.
// A recount ends that doubt only for the numbers from the household list.
func (m *merged) combinesAnswers() bool {
	if !slices.ContainsFunc(m.heads, func(v *revision) bool { return v.recount }) {
		return len(m.heads) > 1 || len(m.heads) == 1 && !m.heads[0].ambiguous && !maps.Equal(m.values, m.heads[0].values)
	}
	var byPeople []*revision
	for _, v := range filter(m.history, func(v *revision) bool { return !v.recount }) {
		byPeople = append(filter(byPeople, func(head *revision) bool { return !v.saw[head] }), v)
	}
	unseen := func(w write) bool {
		return w.isTyped() &&
			slices.ContainsFunc(byPeople, func(v *revision) bool { return v != w.revision && !v.saw[w.revision] })
	}
	return m.countedApart() || slices.ContainsFunc(m.cells, func(c *mergedCell) bool {
		return c.bounded && slices.ContainsFunc(c.live(), unseen)
	})
}

// seen returns the IDs that a new answer names.
func (m *merged) seen() string {
	var ids []string
	for _, head := range m.heads {
		ids = append(ids, head.id.String())
	}
	return strings.Join(ids, " ")
}
