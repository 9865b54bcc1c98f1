package procedure

import (
	"math"
	"slices"
)

// Sure is the score from which a suggestion may be preselected. Below it, an officer has to choose.
const Sure = 0.8

// Evidence is what speaks for and against the best procedure for a text.
//
// A softmax alone is overconfident: it must share out all its belief, so a request that the list lacks goes to whatever
// sounds nearest. These numbers also tell how much of the text that procedure leaves unexplained.
type Evidence []float64

// Chance returns the probability that the best procedure is right: the logistic of the evidence's weighted sum.
func (e Evidence) Chance(weights []float64) float64 {
	var sum float64
	for i, x := range e {
		sum += weights[i] * x
	}
	return 1 / (1 + math.Exp(-sum))
}

// Calibration turns evidence into a score.
type Calibration struct {
	Weights  []float64 // of each number of an Evidence
	SureFrom float64   // the chance that gets the score Sure; at least Sure, and less than 1
}

// Score returns the chance that the best procedure is right, lowered so that only chances from SureFrom on reach [Sure].
// Scores that merely average 0.8 to 1 would be wrong about one time in ten.
func (c *Calibration) Score(e Evidence) float64 {
	chance := e.Chance(c.Weights)
	if chance < c.SureFrom {
		return Sure * chance / c.SureFrom
	}
	return Sure + (1-Sure)*(chance-c.SureFrom)/(1-c.SureFrom)
}

// Best returns the code of the best procedure for a text and the evidence for it, for package train to calibrate on.
// The code is empty if the model knows no word of the text.
func (m *Model) Best(text string) (code string, e Evidence) {
	r, known := m.classify(text)
	if !known {
		return "", nil
	}
	return m.head.Codes[r.order[0]], m.evidence(r)
}

func (m *Model) evidence(r ranking) Evidence {
	const most = 8 // log odds beyond this say nothing more
	chance := r.chances[r.order[0]]
	return Evidence{
		1, // the intercept
		max(-most, min(most, math.Log(chance/(1-chance)))),
		m.explained(r, KindWord),
		m.explained(r, KindPair),
		m.explained(r, KindNotion),
		math.Log(float64(len(r.words))),
	}
}

// explained returns the share of a text's features of one kind that vote for the best procedure itself. Rare features
// count more, and unknown ones most.
func (m *Model) explained(r ranking, kind string) float64 {
	const unknown = 30 // about the value of the rarest word
	part, whole := 0.0, 1.0
	features := slices.DeleteFunc(slices.Clone(r.features), func(f Feature) bool { return f.Key[:1] != kind })
	for _, f := range features {
		value := float64(unknown)
		if row := m.features.Get(f.Key); row != "" {
			value = float64(row[0])
		}
		whole += value
		m.vote([]Feature{f}, func(_ Feature, unit int, weight float64) {
			if unit == r.order[0] && weight > 0 {
				part += value
			}
		})
	}
	return part / whole
}
