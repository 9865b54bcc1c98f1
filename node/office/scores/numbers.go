package scores

import (
	"cmp"
	"context"
	"slices"

	"github.com/vungxa/vungxa/node/office/scores/formula"
	"github.com/vungxa/vungxa/node/records/facts"
)

// ScoreEntry is what a line adds to a score.
type ScoreEntry struct {
	Key      string          `json:"key"`
	Product  string          `json:"product,omitempty" doc:"Absent: it has no weight, and isn't scored."`
	Weight   float64         `json:"weight"`
	Percent  int             `json:"percent" doc:"Her part of the work."`
	Outcome  formula.Outcome `json:"outcome" enum:"finished,overdue,given_back,running,handed_over,dropped"`
	Delays   int             `json:"delays,omitempty"`
	Extra    bool            `json:"extra,omitempty"`
	Received bool            `json:"received,omitempty" doc:"She got it in this month."`
	Stated   bool            `json:"stated,omitempty" doc:"It is her own statement."`
	AsTask   bool            `json:"as_task,omitempty" doc:"Her task that was made from it counts instead."`
	// HandedLate isn't derived from Delays, because the sheets of earlier releases were confirmed without it.
	HandedLate bool `json:"handed_late,omitempty" doc:"Handed over late: it is unfinished, unless that is excused."`
	NoReceipt  bool `json:"no_receipt,omitempty" doc:"Its day of receipt is unknown, so it was received in no month."`
	NoEnding   bool `json:"no_ending,omitempty" doc:"It has ended on an unknown day, and isn't scored."`
	ScoreMark
}

func (e ScoreEntry) counts() bool {
	stays := e.HandedLate && !e.DelaysExcused || e.HandoverRefused && e.Outcome != formula.Dropped
	return (e.Outcome.Counts() || stays) && !e.Omitted && !e.AsTask && e.Weight > 0
}

func (e ScoreEntry) item() formula.Item {
	item := formula.Item{Weight: e.Weight, Done: e.Outcome == formula.Finished, Extra: e.Extra}
	if !e.DelaysExcused {
		item.Delays = e.Delays
	}
	if e.HandoverRefused && item.Done { // It came back to her.
		item.Delays = max(item.Delays, 1)
	}
	if !e.ErrorsExcused {
		item.Errors = e.Errors
	}
	return item
}

// numbers is all that a confirmation keeps.
type numbers struct {
	Entries   []ScoreEntry  `json:"entries,omitempty"`
	Score     formula.Score `json:"score"` // a year has only its total
	Months    []*float64    `json:"months,omitempty"`
	OnPaper   []int         `json:"on_paper,omitempty"`
	Maxima    []float64     `json:"maxima,omitempty"`
	Fault     float64       `json:"fault"`
	Basis     string        `json:"basis"`
	Catalogue string        `json:"catalogue"`
}

// reading is an office's period as one request has read it.
type reading struct {
	staff
	period    period
	span      formula.Month // until now at most
	hasEnded  bool
	rules     formula.Rules
	basis     string
	catalogue ScoreCatalogue
	states    map[sheetID]state
	pieces    map[string]piece        // by key
	work      map[string][]ScoreEntry // by officer
}

func (o *Office) nowMS() int64 { return o.Now().UnixMilli() }

func (o *Office) read(ctx context.Context, text string) (r *reading, err error) {
	r = &reading{pieces: map[string]piece{}, work: map[string][]ScoreEntry{}}
	if r.period, err = parsePeriod(text); err != nil {
		return nil, err
	}
	r.span = r.period.span(o.Pack().Zone())
	last := dayOf(r.span.To, o.Pack().Zone())
	if r.staff, err = o.staff(last); err != nil {
		return nil, err
	}
	r.hasEnded = r.span.To < o.nowMS()
	if r.span.To = min(r.span.To, o.nowMS()); r.span.To < r.span.From {
		return nil, invalid("Kỳ này chưa bắt đầu.", "this period hasn't begun")
	}
	if r.rules, r.basis, err = o.rulesOn(last); err != nil {
		return nil, err
	}
	if r.catalogue, err = catalogueOn(o.Unfiltered, last); err != nil {
		return nil, err
	}
	if r.states, err = o.states(ctx, r.period); err != nil || r.period.isYear() {
		return r, err
	}
	pieces, err := o.pieces(ctx, r.staff, r.span)
	for _, p := range pieces {
		r.pieces[p.key] = p
		for _, share := range p.Shares(r.span) {
			e := ScoreEntry{
				Key: p.key, Percent: share.Percent, Outcome: share.Outcome, Delays: share.Delays, Extra: share.Extra,
				Received: share.Received, AsTask: r.countsAsTask(p, share), HandedLate: share.HandedLate,
			}
			e.NoReceipt = facts.Lacks(p.register, p.record.Values, facts.Receipt)
			e.NoEnding = facts.Lacks(p.register, p.record.Values, facts.Ending)
			e.Received = e.Received && !((p.isReopened || e.NoReceipt) && share.Officer == p.Holders[0].Officer)
			code, quantity := p.product(r.staff)
			r.work[share.Officer] = append(r.work[share.Officer], r.weigh(e, code, quantity))
		}
	}
	return r, err
}

// countsAsTask reports whether an officer answers for a task with a product that was made from a piece of work.
// Only a task with which she was late too takes the place of a late share.
func (r *reading) countsAsTask(p piece, own formula.Share) bool {
	officer := own.Officer
	isLate := func(share formula.Share) bool { return share.Officer == officer && share.IsLate() }
	return slices.ContainsFunc(p.tasks, func(task piece) bool {
		untilNow := slices.Concat(task.Shares(formula.Month{To: r.span.From - 1}), task.Shares(r.span))
		if own.IsLate() && !slices.ContainsFunc(untilNow, isLate) {
			return false
		}
		code, _ := task.product(r.staff)
		_, listed := r.catalogue.product(code)
		counts := slices.ContainsFunc(task.Shares(r.span), func(share formula.Share) bool {
			return share.Officer == officer && (share.Outcome.Counts() || share.HandedLate)
		})
		return listed && (counts || !task.Dropped && task.Holders[len(task.Holders)-1].Officer == officer)
	})
}

func (r *reading) weigh(e ScoreEntry, code string, quantity int64) ScoreEntry {
	if product, ok := r.catalogue.product(code); ok {
		e.Product, e.Weight = code, product.Factor*float64(quantity*int64(e.Percent))/100
	}
	return e
}

func (r *reading) state(officer string) state { return r.states[sheetID{r.period, officer}] }

// live returns an officer's numbers as the records now have them, under an assessment.
func (r *reading) live(officer string, a ScoreAssessment) numbers {
	n := numbers{Maxima: r.rules.General, Fault: r.rules.Fault, Basis: r.basis, Catalogue: r.catalogue.Basis}
	if r.period.isYear() {
		for month := range period(12) {
			n.Months = append(n.Months, r.confirmedTotal(sheetID{r.period + month + 1, officer}))
		}
		for _, paper := range r.complete(officer, a).Paper {
			n.Months[paper.Month-1], n.OnPaper = &paper.Total, append(n.OnPaper, paper.Month)
		}
		n.Score.Total = formula.Mean(n.Months)
		return n
	}
	st := r.state(officer)
	n.Entries = slices.Clone(r.work[officer])
	for _, stated := range st.statements {
		s := stated.Statement
		e := ScoreEntry{Key: stated.key(), Percent: 100, Outcome: formula.Finished, Extra: s.Unplanned, Stated: true}
		if s.Undone {
			e.Outcome = formula.Overdue
		}
		if s.Late {
			e.Delays = 1
		}
		n.Entries = append(n.Entries, r.weigh(e, s.Product, s.Quantity))
	}
	var items []formula.Item
	for i := range n.Entries {
		e := &n.Entries[i]
		e.ScoreMark = st.marks[e.Key]
		if e.AsTask = e.AsTask && !e.HandoverRefused; e.counts() {
			items = append(items, e.item())
		}
	}
	a = r.complete(officer, a)
	n.Score = r.rules.Month(items, a.General, a.Met)
	return n
}

// shown returns the numbers that count: the kept ones, or else those of the officer's own assessment.
func (r *reading) shown(officer string) numbers {
	if kept := r.state(officer).kept(); kept != nil {
		return *kept
	}
	return r.live(officer, r.state(officer).own)
}

func (r *reading) confirmedTotal(id sheetID) *float64 {
	if kept := r.states[id].kept(); kept != nil {
		return kept.Score.Total
	}
	return nil
}

// complete fills in what a month's assessment leaves open with full marks. A head's first term isn't met if the
// confirmed month of somebody under her has failed (art. 15.3.a), whatever the assessment says. In a year, a score
// that was submitted or confirmed here takes the place of one from paper.
func (r *reading) complete(officer string, a ScoreAssessment) ScoreAssessment {
	if r.period.isYear() {
		a.Paper = slices.DeleteFunc(slices.Clone(a.Paper), func(paper ScoreOnPaper) bool {
			month := sheetID{r.period + period(paper.Month), officer}
			return !paper.isValid() || r.confirmedTotal(month) != nil || r.states[month].status() == submitted
		})
		return a
	}
	if len(a.General) == 0 {
		a.General = r.rules.General
	}
	said := a.Met
	if a.Met = nil; r.scoredAs(officer) == asHead || r.scoredAs(officer) == asOutsideHead {
		a.Met = []bool{true, true, true}
		copy(a.Met, said)
		a.Met[0] = a.Met[0] && !r.hasFailedSubordinate(officer)
	}
	return a
}

func (r *reading) hasFailedSubordinate(head string) bool {
	return slices.ContainsFunc(r.officers, func(o Officer) bool {
		total := r.confirmedTotal(sheetID{r.period, o.ID})
		return *cmp.Or(total, &r.rules.Pass) < r.rules.Pass && slices.Contains(r.headsOf(o.ID), head)
	})
}

// isLocked reports whether an officer's numbers rest on a step that this machine can't read.
func (r *reading) isLocked(officer string) bool {
	for id, st := range r.states {
		isHers := id.officer == officer
		isBelow := id.period == r.period && !r.period.isYear() && st.confirmation != nil &&
			slices.Contains(r.headsOf(id.officer), officer) && r.state(officer).confirmation == nil
		if st.locked && (isHers || isBelow) {
			return true
		}
	}
	return false
}
