package train

import (
	"cmp"
	"errors"
	"math"
	"slices"

	"github.com/vungxa/vungxa/node/ml"
	"github.com/vungxa/vungxa/node/ml/models"
	"github.com/vungxa/vungxa/node/ml/procedure"
)

// surePrecision is the share of sure suggestions that must be right.
const surePrecision = 0.95

// outcome is the evidence for a model's best procedure, and whether that was right.
type outcome struct {
	evidence procedure.Evidence
	right    bool
}

// calibrate learns to turn evidence into scores, from questions that the model hasn't learned from.
func calibrate(sections models.Sections, questions []question) (*procedure.Calibration, error) {
	model, err := procedure.Open(sections)
	if err != nil {
		return nil, err
	}
	var outcomes []outcome
	for _, q := range questions {
		if code, evidence := model.Best(q.text); code != "" {
			outcomes = append(outcomes, outcome{evidence, code == q.code})
		}
	}
	if len(outcomes) == 0 {
		return nil, errors.New("there are no questions to calibrate on")
	}
	weights := regress(outcomes)
	for i, w := range weights {
		weights[i] = ml.Round(w)
	}
	sureFrom := min(max(ml.Round(lowestSure(outcomes, weights)), procedure.Sure), 0.999)
	return &procedure.Calibration{Weights: weights, SureFrom: sureFrom}, nil
}

// regress fits a logistic regression by coordinate descent.
func regress(outcomes []outcome) []float64 {
	const rounds, ridge = 1000, 0.5
	weights := make([]float64, len(outcomes[0].evidence))
	for range rounds {
		for i := range weights {
			slope, curve := ridge*weights[i], ridge
			for _, o := range outcomes {
				miss := o.evidence.Chance(weights)
				if o.right {
					miss--
				}
				slope += miss * o.evidence[i]
				curve += o.evidence[i] * o.evidence[i] / 4
			}
			weights[i] -= slope / curve
		}
	}
	return weights
}

// lowestSure returns the lowest chance from which on the outcomes show that surePrecision is reached, or the highest if
// there is none. The split is small, so the share that happens to be right in it isn't enough: its lower bound counts.
func lowestSure(outcomes []outcome, weights []float64) float64 {
	sorted := slices.SortedStableFunc(slices.Values(outcomes), func(a, b outcome) int {
		return cmp.Compare(b.evidence.Chance(weights), a.evidence.Chance(weights))
	})
	lowest, right := sorted[0], 0
	for i, o := range sorted {
		if o.right {
			right++
		}
		if o.right && lowerBound(right, i+1) >= surePrecision {
			lowest = o
		}
	}
	return lowest.evidence.Chance(weights)
}

// lowerBound returns the lower end of Wilson's 95 % confidence interval for a share of right answers.
func lowerBound(right, all int) float64 {
	const z = 1.96
	n := float64(all)
	share := float64(right) / n
	return (share + z*z/(2*n) - z*math.Sqrt(share*(1-share)/n+z*z/(4*n*n))) / (1 + z*z/n)
}
