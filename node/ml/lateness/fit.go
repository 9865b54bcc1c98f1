package lateness

import "math"

// tally counts records, and those that were late.
type tally struct{ late, all int }

func (t tally) plus(late bool) tally {
	if t.all++; late {
		t.late++
	}
	return t
}

func (t tally) share() float64 { return float64(t.late) / float64(max(t.all, 1)) }

func count(cases []job) (t tally) {
	for _, j := range cases {
		t = t.plus(j.late)
	}
	return t
}

// fit is a logistic regression, and the counts by which it explains itself.
type fit struct {
	weights map[cause]float64
	seen    map[cause]tally
	backlog map[string]float64 // the usual one of each register
}

func (f *fit) chance(causes []weighed) float64 {
	var sum float64
	for _, c := range causes {
		sum += c.amount * f.weights[c.cause]
	}
	return logistic(sum)
}

func logistic(x float64) float64 { return 1 / (1 + math.Exp(-x)) }

const (
	rounds = 30
	// caution is the regularisation strength. It is high because the samples of one record share its outcome.
	caution = 25
)

// learn fits the weights by coordinate descent, which needs no randomness and no step size.
func (p *Past) learn(cases []job) *fit {
	f := p.counted(cases)
	type use struct {
		look   int32
		amount float32
	}
	var order []cause
	var outcomes []float64
	uses := map[cause][]use{}
	for _, j := range cases {
		for t := range j.looks {
			for _, c := range p.causes(j, t, f) {
				if uses[c.cause] == nil {
					order = append(order, c.cause)
				}
				uses[c.cause] = append(uses[c.cause], use{int32(len(outcomes)), float32(c.amount)})
			}
			outcomes = append(outcomes, tally{}.plus(j.late).share())
		}
	}
	sums := make([]float64, len(outcomes))
	for range rounds {
		for _, c := range order {
			slope, curve := caution*f.weights[c], float64(caution)
			for _, u := range uses[c] {
				slope += (logistic(sums[u.look]) - outcomes[u.look]) * float64(u.amount)
				curve += float64(u.amount*u.amount) / 4
			}
			f.weights[c] -= slope / curve
			for _, u := range uses[c] {
				sums[u.look] -= slope / curve * float64(u.amount)
			}
		}
	}
	return f
}

// counted returns an untrained fit that has only the counts of all and of late records for each feature.
func (p *Past) counted(cases []job) *fit {
	f := &fit{map[cause]float64{}, map[cause]tally{}, map[string]float64{}}
	for _, j := range cases {
		for _, c := range p.causes(j, j.due, f) {
			f.seen[c.cause] = f.seen[c.cause].plus(j.late)
		}
		n := f.seen[cause{byRegister, j.register, ""}].all
		f.backlog[j.register] += (float64(p.backlog(j.register, j.received)) - f.backlog[j.register]) / float64(n)
	}
	return f
}
