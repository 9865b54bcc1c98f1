package train

import (
	"math"
	"math/rand/v2"
	"slices"

	"github.com/vungxa/vungxa/node/ml"
	"github.com/vungxa/vungxa/node/ml/models"
	"github.com/vungxa/vungxa/node/ml/petition"
)

const (
	epochs       = 20
	rate         = 1.5
	biasRate     = 0.02
	dropout      = 0.5 // the share of a text's features that is hidden at each step
	phraseWeight = 0.15
)

// emphasis is how much each kind of feature counts.
var emphasis = map[string]float64{
	petition.KindWord: 1.1, petition.KindPair: 0.6, petition.KindNotion: 0.9, petition.KindFamily: 1.2, petition.KindFirst: 0.7,
}

var classes = len(slices.Concat(petition.Classes[:]...))

type feature struct {
	texts   int     // that have it
	value   float64 // a whole number below 256; the rarer, the larger
	weights []float64
}

type example struct {
	sample
	features []*feature
	values   []float64 // of length 1, unless the text says little
}

// learner fits the three softmaxes by stochastic gradient descent, from a fixed seed.
type learner struct {
	head     petition.Head
	features map[string]*feature
	examples []example
}

func newLearner(all []sample, lexicon petition.Lexicon) *learner {
	l := &learner{head: petition.Head{Lexicon: lexicon, Bias: make([]float64, classes)}, features: map[string]*feature{}}
	for _, s := range all {
		e := example{sample: s}
		for _, found := range lexicon.Features(s.text) {
			if l.features[found.Key] == nil {
				l.features[found.Key] = &feature{weights: make([]float64, classes)}
			}
			l.features[found.Key].texts++
			e.features, e.values = append(e.features, l.features[found.Key]), append(e.values, found.Count)
		}
		l.examples = append(l.examples, e)
	}
	value := func(kind string, texts int) float64 {
		return math.Ceil(3 * emphasis[kind] * math.Log(float64(len(all)+1)/float64(texts)))
	}
	for key, f := range l.features {
		f.value = value(key[:1], f.texts)
	}
	l.head.Unseen = value(petition.KindPair, 1)
	for _, e := range l.examples {
		var squares float64
		for i, f := range e.features {
			e.values[i] *= f.value
			squares += e.values[i] * e.values[i]
		}
		for i := range e.values {
			e.values[i] /= max(math.Sqrt(squares), petition.MinLength)
		}
	}
	return l
}

func (l *learner) learn() {
	chance := rand.New(rand.NewPCG(1, 1))
	for epoch := range epochs {
		for _, i := range chance.Perm(len(l.examples)) {
			e := l.examples[i]
			e.values = slices.Clone(e.values)
			for j := range e.values {
				if e.values[j] /= 1 - dropout; chance.Float64() < dropout {
					e.values[j] = 0
				}
			}
			l.step(e, e.weight*rate*float64(epochs-epoch)/float64(epochs))
		}
	}
}

func (l *learner) step(e example, rate float64) {
	misses := slices.Clone(l.head.Bias)
	for i, f := range e.features {
		for class, weight := range f.weights {
			misses[class] += e.values[i] * weight
		}
	}
	for question, chances := range petition.Chances(misses) {
		if right := slices.Index(petition.Classes[question], e.answers[question]); right >= 0 {
			chances[right]--
		} else {
			clear(chances)
		}
	}
	for class, miss := range misses {
		l.head.Bias[class] -= biasRate * rate * miss
		for i, f := range e.features {
			f.weights[class] -= rate * miss * e.values[i]
		}
	}
}

// encode rounds the weights to bytes.
func (l *learner) encode() models.Table {
	const step = 0.1
	l.head.Step = step
	for class, bias := range l.head.Bias {
		l.head.Bias[class] = ml.Round(bias)
	}
	rows := map[string][]byte{}
	for key, f := range l.features {
		row := []byte{byte(f.value)}
		for _, weight := range f.weights {
			row = append(row, byte(int8(max(-127, min(127, math.Round(weight/step))))))
		}
		rows[key] = row
	}
	return models.NewTable(rows)
}
