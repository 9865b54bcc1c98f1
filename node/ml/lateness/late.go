// Package lateness estimates the probability that an open record will miss its deadline.
//
// No trained model ships with the program. A logistic regression is trained on the office's own records, each sampled
// at several times while it was open, using only what was known at that time (causes.go). The model is first trained on
// the older records and validated on the newest quarter of them. It makes predictions only if it does better there than
// the baseline, which is each procedure's share of late records.
package lateness

import (
	"fmt"
	"math"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/ml"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/schema"
)

// The minimum data and improvement that the model needs to make predictions.
const (
	minCases = 100 // past their deadline
	minLate  = 20  // and as many in time
	minGain  = 0.02
)

// Trial is the model's validation result on records that it wasn't trained on. Errors are Brier scores: the mean square
// of probability minus outcome.
type Trial struct {
	Cases        int // past their deadline, in all
	Tried        int
	Error, Plain float64
}

// Model predicts which of one office's records will be late. It is safe for concurrent use.
type Model struct {
	Trial
	// Silent explains why the model makes no predictions. It is nil if the model does.
	Silent *node.Text

	past *Past
	fit  *fit
}

// Learn trains a model on p. Nothing may be added to p afterwards.
func Learn(p *Past) *Model {
	p.sort()
	m := &Model{Trial: Trial{Cases: len(p.cases)}, past: p}
	if late := count(p.cases).late; len(p.cases) < minCases || late < minLate || len(p.cases)-late < minLate {
		m.Silent = &node.Text{
			VI: fmt.Sprintf("Chưa đủ việc để học: cần %d việc đã tới hạn, trong đó ít nhất %d việc trễ và %[2]d việc đúng hạn.", minCases, minLate),
			EN: fmt.Sprintf("There is too little to learn from: it takes %d records past their deadline, at least %d late and %[2]d in time.", minCases, minLate),
		}
		return m
	}
	if m.try(); m.Tried == 0 || m.Error > (1-minGain)*m.Plain {
		m.Silent = &node.Text{
			VI: "Thử trên các việc gần đây, máy không đoán tốt hơn tỷ lệ trễ chung của từng thủ tục, nên không báo.",
			EN: "Tried on recent records, the estimates were no better than each procedure's plain share of late ones, so none are shown.",
		}
		return m
	}
	m.fit = p.learn(p.cases)
	return m
}

// try validates the model: it trains on what was due before a cutoff, and tests on what was still open then or came
// later. The baseline uses the same sampling times, so it too knows that open records are late more often.
func (m *Model) try() {
	cases := m.past.cases
	split := cases[len(cases)*3/4].due
	known := cases[:before(dues(cases), split)]
	f := m.past.learn(known)
	var all tally
	byKind := map[[2]string]tally{}
	for _, j := range known {
		kind := [2]string{j.register, j.kind}
		for range j.looks {
			all, byKind[kind] = all.plus(j.late), byKind[kind].plus(j.late)
		}
	}
	for _, j := range cases[len(known):] {
		kind, outcome := byKind[[2]string{j.register, j.kind}], float64(tally{}.plus(j.late).late)
		plain := (float64(kind.late) + looks*all.share()) / float64(kind.all+looks)
		for t := range j.looks {
			if t >= split {
				m.Tried++
				m.Error += math.Pow(f.chance(m.past.causes(j, t, f))-outcome, 2)
				m.Plain += math.Pow(plain-outcome, 2)
			}
		}
	}
	m.Error, m.Plain = m.Error/float64(max(m.Tried, 1)), m.Plain/float64(max(m.Tried, 1))
}

func dues(cases []job) (all []int) {
	for _, j := range cases {
		all = append(all, j.due)
	}
	return all
}

// Level is a coarse rating of the probability that a record will be late.
type Level string

// The ratings of the risk that a record will be late.
const (
	Low      Level = "low"
	Possible Level = "possible" // from 1 in 4
	Likely   Level = "likely"   // from 1 in 2
)

// Chance returns the probability that a record will be late as the score, with the main reason. It returns nil if the
// model is silent, or the record is done, overdue or without a deadline.
func (m *Model) Chance(c *schema.Collection, values map[string]any, now time.Time) *ml.Suggestion[Level] {
	state := facts.Now(c, values, now.UnixMilli())
	if m.fit == nil || state.Phase != facts.Working || state.Due == nil || state.Overdue ||
		m.fit.seen[cause{byRegister, c.ID, ""}].all < minOfRegister {
		return nil
	}
	j, ok := m.past.job(c, values, *state.Due)
	t, known := m.past.ruler.At(now)
	if !ok || !known {
		return nil
	}
	causes := m.past.causes(j, max(t, j.received), m.fit)
	s := ml.Suggestion[Level]{Value: Low, Score: math.Round(100*m.fit.chance(causes)) / 100}
	if s.Score >= 0.5 {
		s.Value = Likely
	} else if s.Score >= 0.25 {
		s.Value = Possible
	}
	s.Why = m.why(j, t, causes, s.Value != Low)
	return &s
}

// minOfRegister is how many of a register's records the model must have learned from to predict for that register.
const minOfRegister = 10
