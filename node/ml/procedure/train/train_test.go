package train

import (
	"math"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/ml/procedure"
	"github.com/vungxa/vungxa/node/packs/procedures"
)

func TestSplitsShareNoTextAndNameCurrentProcedures(t *testing.T) {
	list, err := procedures.All()
	if err != nil {
		t.Fatal(err)
	}
	training := questionsIn(phrasesFile + socialFile + eventsFile + lackingFile)
	current := map[string]bool{procedure.None: true}
	for p := range list.Each {
		current[p.Code] = true
		for _, text := range slices.Concat(list.Said(p.Code), []string{p.Name}) {
			training = append(training, question{p.Code, text})
		}
	}
	splits := map[string][]question{"training": training, "calibration": questionsIn(calibrationFile)}
	for _, set := range heldOutSets {
		file, err := heldOutFiles.ReadFile(set + "-heldout.txt")
		if err != nil {
			t.Fatal(err)
		}
		splits["test"] = append(splits["test"], questionsIn(string(file))...)
	}
	splitOf := map[string]string{}
	for split, questions := range splits {
		for _, q := range questions {
			if !current[q.code] {
				t.Errorf("%q in %s has the unknown or replaced code %q", q.text, split, q.code)
			}
			plain := procedure.Plain(procedure.Words(q.text))
			if other, seen := splitOf[plain]; seen && other != split {
				t.Errorf("%q is in both %s and %s", q.text, split, other)
			}
			splitOf[plain] = split
		}
	}
}

func TestCalibrationFindsTheShareOfRightAnswers(t *testing.T) {
	var outcomes []outcome
	for i := range 200 {
		outcomes = append(outcomes,
			outcome{procedure.Evidence{1, -1}, i < 60},
			outcome{procedure.Evidence{1, 1}, i < 196})
	}
	weights := regress(outcomes)
	weak, strong := procedure.Evidence{1, -1}.Chance(weights), procedure.Evidence{1, 1}.Chance(weights)
	if math.Abs(weak-0.3) > 0.02 || math.Abs(strong-0.98) > 0.02 {
		t.Errorf("got chances of %.2f and %.2f; want 0.30 and 0.98", weak, strong)
	}
	for i := range outcomes {
		outcomes[i].right = outcomes[i].right && outcomes[i].evidence[1] > 0
	}
	if lowest := lowestSure(outcomes, weights); lowest != strong {
		t.Errorf("sure from %.2f on; want only the strong evidence, at %.2f", lowest, strong)
	}
}

func TestAFewRightAnswersDoNotShowThePrecision(t *testing.T) {
	for _, c := range []struct {
		right, all int
		want       float64
	}{{20, 20, 0.839}, {194, 200, 0.936}, {970, 1000, 0.957}} {
		if got := lowerBound(c.right, c.all); math.Abs(got-c.want) > 0.001 {
			t.Errorf("%d of %d: got a lower bound of %.3f; want %.3f", c.right, c.all, got, c.want)
		}
	}
}
