package reports

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/people/damages"
)

// This file gives the centre each province's casualties, from its notices or else from its approved totals.

// addNotices gives each notice to its disaster, or to the centre's own form that it is about.
func (d *Desk) addNotices(x *disasterIndex, byID map[string]*report) error {
	return eachNotice(d.Engine, func(scope crdt.Scope, n notice) {
		if t := x.thread(scope, n.Report, n.Kind); t != nil {
			t.notices = append(t.notices, n)
		} else if r := byID[n.Report]; r != nil && r.parts[scope] != nil {
			r.parts[scope].ownNotices = append(r.parts[scope].ownNotices, n)
		}
	})
}

// notices returns a province's notices, except stopped ones that a later total has replaced.
func (p *part) notices() []notice {
	all := slices.Clone(p.ownNotices)
	for _, t := range p.threads {
		all = append(all, t.notices...)
	}
	return filter(all, func(n notice) bool { return !n.Stopped || p.latest().number <= n.LastTotal })
}

// totals returns the approved totals that count for a province, the latest first. They are several only if the centre
// has merged two requests that the province answers separately.
func (p *part) totals() (current []answer) {
	var replaced []string
	for _, a := range slices.Backward(p.answers) {
		if !slices.Contains(replaced, a.report) {
			current, replaced = append(current, a), append(append(replaced, a.report), strings.Fields(a.covers)...)
		}
		if a.covers == "" { // An earlier release answers all near requests with one total.
			for _, t := range p.threads {
				began, _ := eventOf(t.id)
				if own, _ := eventOf(a.report); began.Sub(own).Abs() <= nearTime {
					replaced = append(replaced, t.id)
				}
			}
		}
	}
	return current
}

// provinceToll never adds an approved total to a notice, since both may count the same people.
func (d *Desk) provinceToll(ctx context.Context, r *report, p *part) (toll Toll, err error) {
	told := p.notices()
	for i, n := range told {
		if n.mayRepeat(told[:i]) {
			toll = toll.with(n.Toll, damages.Span.Union)
		} else {
			toll = toll.with(n.Toll, damages.Span.Plus)
		}
	}
	var approved Toll
	for _, a := range p.untoldTotals() {
		own, err := d.approvedToll(ctx, r, a)
		if err != nil {
			return toll, err
		}
		approved = approved.with(own, damages.Span.Union)
	}
	for topic := range topicNames {
		h := approved.of(topic)
		h.AtLeast = h.AtLeast || h.High > 0 && toll.of(topic).High > 0
	}
	return toll.with(approved, damages.Span.Max), nil
}

// untoldTotals returns the totals for which no notice has newer numbers.
func (p *part) untoldTotals() []answer {
	return filter(p.totals(), func(a answer) bool {
		return !slices.ContainsFunc(p.notices(), func(n notice) bool {
			return n.Report == a.report || slices.Contains(n.Includes, a.report)
		})
	})
}

// isOutdated reports whether a province counts by a total whose reports have since changed, or gone elsewhere.
func (p *part) isOutdated() bool {
	return slices.ContainsFunc(p.untoldTotals(), func(a answer) bool { return a.outdated })
}

func (d *Desk) approvedToll(ctx context.Context, r *report, a answer) (Toll, error) {
	toll, err := cached(&d.kept, "toll "+a.id.String(), fmt.Sprint(a), func() (Toll, error) {
		f, err := d.form(ctx, r)
		if err != nil {
			return Toll{}, err
		}
		total, err := d.sentTotal(ctx, a)
		if err != nil {
			return Toll{}, err
		}
		var cells []*mergedCell
		for key, in := range cellsOf(f, nil) {
			cells = append(cells, newCell(key, in, true))
		}
		low, high := total.ends.at(0, total.sums), total.ends.at(1, total.sums)
		number := func(sum string) float64 {
			n, _ := spanIn(strings.TrimPrefix(sum, "≥"))
			return n.Value
		}
		return countPeople(cells, func(c *mergedCell) (string, damages.Span) {
			text := total.sums[c.ref]
			if c.input.Withheld() != "" {
				text = noNumbers.VI
			}
			return text, damages.Span{Value: number(text), Low: number(low[c.ref]), High: number(high[c.ref])}
		}), nil
	})
	if isUnreadable(err) {
		return unknownToll, nil
	}
	return toll, err
}

// alarmIDs returns what the centre has to acknowledge of a province: each notice's worst news, and the last total that
// was worse than the one before it. An earlier release's total raises no alarm in a report that is closed.
func (d *Desk) alarmIDs(ctx context.Context, r *report, p *part) (ids []string, err error) {
	for _, n := range p.notices() {
		ids = append(ids, n.alarmID(p.scope))
	}
	for _, total := range p.untoldTotals() {
		var before Toll
		var worst answer
		for _, a := range filter(p.answers, func(a answer) bool { return a.report == total.report }) {
			toll, err := d.approvedToll(ctx, r, a)
			if err != nil {
				return nil, err
			}
			if toll.isWorseThan(before) {
				worst = a
			}
			before = toll
		}
		if worst.number > 0 && (!r.closed || worst.covers != "") {
			ids = append(ids, worst.id.String())
		}
	}
	return ids, nil
}

// provinceEmergency returns a province's news that the centre hasn't acknowledged. Its ID is empty if there is none.
func (d *Desk) provinceEmergency(ctx context.Context, r *report, p *part, done acknowledged) (e Emergency, err error) {
	ids, err := d.alarmIDs(ctx, r, p)
	e.Answers = filter(ids, func(id string) bool { return done[id] == crdt.RecordID{} })
	if err != nil || len(e.Answers) == 0 {
		return e, err
	}
	toll, err := d.provinceToll(ctx, r, p)
	if err != nil {
		return e, err
	}
	asked, err := d.askedOf(ctx, r, p)
	e.ID, e.Summary, e.SentMS = downlink.Digest(fmt.Append(nil, e.Answers)), toll.summaryOf(asked...), p.lastNewsMS()
	return e, err
}

func (p *part) lastNewsMS() int64 {
	last := p.latest().atMS
	for _, n := range p.notices() {
		last = max(last, n.AtMS)
	}
	return last
}
