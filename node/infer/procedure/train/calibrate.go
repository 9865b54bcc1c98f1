package train

import (
	"cmp"
	"errors"
	"slices"

	"github.com/vungxa/vungxa/node/infer"
	"github.com/vungxa/vungxa/node/infer/models"
	"github.com/vungxa/vungxa/node/infer/procedure"
)

// surePrecision is the share of sure suggestions that must be right in the calibration split. It is above the aim of
// 95 %, because the split is small and the notions were written with the corpus's questions in view.
const surePrecision = 0.97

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
		weights[i] = infer.Round(w)
	}
	sureFrom := min(max(infer.Round(lowestSure(outcomes, weights)), procedure.Sure), 0.999)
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

// lowestSure returns the lowest chance from which on the outcomes reach surePrecision, or the highest if none does.
func lowestSure(outcomes []outcome, weights []float64) float64 {
	sorted := slices.SortedStableFunc(slices.Values(outcomes), func(a, b outcome) int {
		return cmp.Compare(b.evidence.Chance(weights), a.evidence.Chance(weights))
	})
	lowest, right := sorted[0], 0
	for i, o := range sorted {
		if o.right {
			right++
		}
		if o.right && float64(right) >= surePrecision*float64(i+1) {
			lowest = o
		}
	}
	return lowest.evidence.Chance(weights)
}
