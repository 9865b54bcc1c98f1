package reports

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/people/damages"
	"github.com/vungxa/vungxa/node/office/reports/form"
)

// Headcount is a number of people.
type Headcount struct {
	damages.Span
	AtLeast bool `json:"at_least,omitempty" doc:"A part isn't known, so the true number may be above the range."`
}

// Toll has the casualties of a disaster. Red lines, alarms and the centre all get theirs from it.
type Toll struct {
	Dead    Headcount `json:"dead"`
	Missing Headcount `json:"missing"`
	Injured Headcount `json:"injured"`
}

var (
	unknownToll = Toll{Headcount{AtLeast: true}, Headcount{AtLeast: true}, Headcount{AtLeast: true}}
	topicNames  = map[topic]node.Text{
		topicDead: {VI: "người chết", EN: "dead"}, topicMissing: {VI: "người mất tích", EN: "missing"},
		topicInjured: {VI: "người bị thương", EN: "injured"},
	}
)

func (t *Toll) of(which topic) *Headcount {
	return map[topic]*Headcount{topicDead: &t.Dead, topicMissing: &t.Missing, topicInjured: &t.Injured}[which]
}

// with combines two tolls by one of the methods of damages.Span.
func (t Toll) with(other Toll, combine func(a, b damages.Span) damages.Span) Toll {
	for topic := range topicNames {
		a, b := t.of(topic), other.of(topic)
		*a = Headcount{combine(a.Span, b.Span), a.AtLeast || b.AtLeast}
	}
	return t
}

// isWorseThan reports whether more people are, or may be, dead or missing.
func (t Toll) isWorseThan(before Toll) bool {
	worse := func(a, b Headcount) bool { return a.High > b.High || a.Value > b.Value || a.AtLeast && !b.AtLeast }
	return worse(t.Dead, before.Dead) || worse(t.Missing, before.Missing)
}

// Text writes the number, or its range.
func (h Headcount) Text() node.Text {
	low, high := form.FormatNumber(h.Low), form.FormatNumber(h.High)
	text := node.Text{VI: high, EN: high}
	if h.IsRange() {
		text = node.Textf("%s đến %s", "%s to %s", low, high)
	}
	switch {
	case h.AtLeast && h.High == 0:
		return node.Text{VI: "chưa rõ số", EN: "an unclear number"}
	case h.AtLeast:
		return node.Text{VI: "ít nhất " + text.VI, EN: "at least " + text.EN}
	}
	return text
}

// Summary always names the dead and the missing, and the injured if there are any.
func (t Toll) Summary() ReportText { return t.summaryOf(topicDead, topicMissing) }

// summaryOf names a 0 only for what the forms have asked about.
func (t Toll) summaryOf(asked ...topic) ReportText {
	var vi, en []string
	for _, topic := range []topic{topicDead, topicMissing, topicInjured} {
		if h := t.of(topic); topic.isUrgent() && (h.AtLeast || slices.Contains(asked, topic)) || h.High > 0 {
			vi, en = append(vi, h.Text().VI+" "+topicNames[topic].VI), append(en, h.Text().EN+" "+topicNames[topic].EN)
		}
	}
	if len(vi) == 0 {
		return ReportText{VI: "biểu không hỏi số người chết, mất tích", EN: "the form doesn't ask about the dead or missing"}
	}
	return ReportText{VI: strings.Join(vi, ", "), EN: strings.Join(en, ", ")}
}

// askedIn returns what the forms of some reports ask about.
func (d *Desk) askedIn(ctx context.Context, all ...*report) (asked []topic, err error) {
	for _, r := range all {
		own, err := d.askedOf(ctx, r, slices.Collect(maps.Values(r.parts))...)
		if err != nil {
			return nil, err
		}
		asked = append(asked, own...)
	}
	return asked, nil
}

// askedOf returns what some of a report's senders were asked about. A notice may come from a province's own form. A
// form that can't be read may ask about anything.
func (d *Desk) askedOf(ctx context.Context, r *report, senders ...*part) (asked []topic, err error) {
	var told bool
	for _, p := range senders {
		for _, n := range p.notices() {
			told, asked = true, append(asked, n.asked()...)
		}
	}
	switch {
	case told && !slices.ContainsFunc(senders, func(p *part) bool { return len(p.untoldTotals()) > 0 }):
		return asked, nil
	case r.countsHouseholds() || len(r.parts) == 0:
		return []topic{topicDead, topicMissing}, nil
	}
	f, err := d.form(ctx, r)
	if isUnreadable(err) {
		return []topic{topicDead, topicMissing}, nil
	} else if err != nil {
		return nil, err
	}
	return append(asked, topicsOf(f)...), nil
}

// countPeople adds up a form's cells. Only the rows of a list are added, since other cells may count the same people
// again, as "of whom children" does. read returns a cell's text and its number.
func countPeople(cells []*mergedCell, read func(*mergedCell) (string, damages.Span)) (toll Toll) {
	for topic := range topicNames {
		h, sums := toll.of(topic), map[form.Ref]damages.Span{}
		for _, c := range filter(cells, func(c *mergedCell) bool { return c.topic == topic }) {
			text, n := read(c)
			if _, isNumber := spanIn(text); !isNumber && text != "" && text != c.input.Preset {
				h.AtLeast = true
			}
			if n.High >= maxPeople { // It is a slip, and may be a telephone or identity number.
				h.AtLeast, n = true, damages.Span{}
			}
			ref := c.ref
			if t := c.key.row.table; t != nil {
				ref = t.At(0, ref.Col)
			}
			if n.High > 0 {
				sums[ref] = sums[ref].Plus(n)
				h.Span = h.Max(sums[ref])
			}
		}
		h.AtLeast = h.AtLeast || len(sums) > 1
	}
	return toll
}

// maxPeople is more than live in any commune.
const maxPeople = 1e6

func (m *merged) toll() Toll {
	return countPeople(m.cells, func(c *mergedCell) (string, damages.Span) { return c.value(c.live(), ""), c.span() })
}

func isUnreadable(err error) bool {
	return node.CodeOf(err) == node.Invalid || errors.Is(err, downlink.ErrIncomplete)
}

// partToll returns a commune's casualties, or at the centre a province's.
func (d *Desk) partToll(ctx context.Context, r *report, p *part) (Toll, error) {
	if d.Centre {
		return d.provinceToll(ctx, r, p)
	}
	if len(p.answers) == 0 {
		return Toll{}, nil
	}
	hamlets, err := d.renamedHamlets(p.scope)
	if err != nil {
		return Toll{}, err
	}
	key := downlink.Digest(fmt.Append(nil, p.answers, hamlets))
	toll, err := cached(&d.kept, "toll "+r.id+string(p.scope), key, func() (Toll, error) {
		m, err := d.merge(ctx, r, p)
		if err != nil {
			return Toll{}, err
		}
		return m.toll(), nil
	})
	if isUnreadable(err) {
		return unknownToll, nil
	}
	return toll, err
}

// toll adds up the casualties of some disasters. A commune may have reported the same people for two of them, until
// somebody has said that those are different disasters.
func (d *Desk) toll(ctx context.Context, disasters ...*report) (sum Toll, err error) {
	byScope := map[crdt.Scope]Toll{}
	for i, r := range disasters {
		for scope, p := range r.parts {
			if slices.ContainsFunc(disasters[:i], p.sharesLatestWith) {
				continue
			}
			toll, err := d.partToll(ctx, r, p.joinedWith(filter(disasters[i+1:], p.sharesLatestWith)))
			if err != nil {
				return sum, err
			}
			combine := damages.Span.Plus
			if slices.ContainsFunc(disasters[:i], func(other *report) bool { return r.mayRepeat(other, scope) }) {
				combine = damages.Span.Union
			}
			byScope[scope] = byScope[scope].with(toll, combine)
		}
	}
	for toll := range maps.Values(byScope) {
		sum = sum.with(toll, damages.Span.Plus)
	}
	return sum, nil
}

// mayRepeat reports whether a sender's reports on two disasters may count the same people.
func (r *report) mayRepeat(other *report, scope crdt.Scope) bool {
	a, b := r.parts[scope], other.parts[scope]
	if a == nil || b == nil || len(a.answers)+len(a.notices()) == 0 || len(b.answers)+len(b.notices()) == 0 {
		return false
	}
	if a.isOutdated() || b.isOutdated() || a.sharesLatestWith(other) {
		return true
	}
	if len(a.notices()) > 0 && len(b.notices()) > 0 { // The province knows whether a commune is in both.
		return slices.ContainsFunc(a.notices(), func(n notice) bool { return n.mayRepeat(b.notices()) })
	}
	return r.mayBe(other) || !r.isEvent() || !other.isEvent()
}

// sharesLatestWith reports whether a commune's last answer is its last on another disaster too.
func (p *part) sharesLatestWith(other *report) bool {
	twin := other.parts[p.scope]
	return twin != nil && p.latest().ambiguous && !p.latest().recount && p.latest().id == twin.latest().id
}

// joinedWith returns the one report that a commune saw in place of several disasters. Its numbers are those of all.
func (p *part) joinedWith(others []*report) *part {
	if len(others) == 0 {
		return p
	}
	all := slices.Clone(p.answers)
	for _, other := range others {
		all = append(all, other.parts[p.scope].answers...)
	}
	for i := range all {
		all[i].ambiguous = false
	}
	slices.SortFunc(all, compareAnswers)
	return &part{scope: p.scope, answers: slices.Compact(all)}
}
