package train

import (
	"maps"
	"math"
	"math/rand/v2"
	"slices"

	"github.com/vungxa/vungxa/node/ml"
	"github.com/vungxa/vungxa/node/ml/models"
	"github.com/vungxa/vungxa/node/ml/procedure"
)

const (
	epochs    = 20
	rate      = 5.0
	traitRate = 0.15 // of rate: a trait is corrected by the texts of many procedures
	biasRate  = 0.01
	dropout   = 0.2  // the share of a text's words and features that is hidden at each step
	start     = 10.0 // weights begin as this multiple of each procedure's mean text
)

// emphasis is how much each kind of feature counts.
var emphasis = map[string]float64{
	procedure.KindWord: 0.8, procedure.KindAccented: 0.6, procedure.KindPair: 0.6, procedure.KindNotion: 1.6, procedure.KindNotions: 0.4,
}

// feature has weights only for the units that it was seen with, which keeps the model small.
type feature struct {
	value   float64 // a whole number below 256; the rarer, the larger
	units   []int
	weights []float64
}

type example struct {
	class    int
	features []*feature
	found    []procedure.Feature // where each of them stands
}

// learner fits a softmax by stochastic gradient descent, from a fixed seed.
type learner struct {
	head     procedure.Head
	features map[string]*feature
	examples []example
}

func newLearner(all []class, notions procedure.Notions) *learner {
	l := &learner{head: newHead(all, notions), features: map[string]*feature{}}
	for i, c := range all {
		for _, words := range c.texts {
			l.add(i, notions.Features(words))
		}
	}
	for key, f := range l.features {
		slices.Sort(f.units)
		f.units = slices.Compact(f.units)
		f.weights = make([]float64, len(f.units))
		classes, _ := slices.BinarySearch(f.units, len(all))
		f.value = math.Ceil(15 * emphasis[key[:1]] * math.Sqrt(math.Log(float64(len(all)+1)/float64(classes))))
	}
	for _, e := range l.examples {
		share := start / length(e.features) / math.Sqrt(float64(len(all[e.class].texts)+4))
		for _, f := range e.features {
			f.weights[slices.Index(f.units, e.class)] += share * f.value
		}
	}
	return l
}

// newHead numbers the units: first the procedures, then their traits. A procedure's traits
// are its field and the notions that many of its texts mention.
func newHead(all []class, notions procedure.Notions) procedure.Head {
	head, numbers := procedure.Head{Notions: notions}, map[string]int{}
	for i, c := range all {
		mentions := map[string]int{c.Field: len(c.texts) + 2}
		for _, words := range c.texts {
			for _, notion := range notions.In(words) {
				mentions[notion.Key]++
			}
		}
		units := []int{i}
		for _, trait := range slices.Sorted(maps.Keys(mentions)) {
			if mentions[trait] < 3 || 5*mentions[trait] < 2*len(c.texts) {
				continue
			}
			if numbers[trait] == 0 {
				numbers[trait] = len(all) + len(numbers)
			}
			units = append(units, numbers[trait])
		}
		head.Codes, head.Units = append(head.Codes, c.Code), append(head.Units, units)
	}
	head.Bias = make([]float64, len(all)+len(numbers))
	return head
}

func (l *learner) add(class int, features []procedure.Feature) {
	e := example{class: class, found: features}
	for _, found := range features {
		f := l.features[found.Key]
		if f == nil {
			f = &feature{}
			l.features[found.Key] = f
		}
		f.units = append(f.units, l.head.Units[class]...)
		e.features = append(e.features, f)
	}
	l.examples = append(l.examples, e)
}

func length(features []*feature) float64 {
	var squares float64
	for _, f := range features {
		squares += f.value * f.value
	}
	return math.Sqrt(squares)
}

func (l *learner) learn() {
	chance := rand.New(rand.NewPCG(1, 1))
	for epoch := range epochs {
		for _, i := range chance.Perm(len(l.examples)) {
			e := l.examples[i]
			whole := length(e.features)
			e.features = e.thinned(chance)
			l.step(e, 1/whole, rate*float64(epochs-epoch)/float64(epochs))
		}
	}
}

// thinned hides some words and some features, so that no single one carries a text.
func (e example) thinned(chance *rand.Rand) (left []*feature) {
	var hidden []bool
	for i, f := range e.found {
		for len(hidden) < f.To {
			hidden = append(hidden, chance.Float64() < dropout)
		}
		if chance.Float64() >= dropout && !slices.Contains(hidden[f.From:f.To], true) {
			left = append(left, e.features[i])
		}
	}
	return left
}

func (l *learner) step(e example, scale, rate float64) {
	votes := slices.Clone(l.head.Bias)
	for _, f := range e.features {
		for i, unit := range f.units {
			votes[unit] += scale * f.value * f.weights[i]
		}
	}
	misses := l.head.Chances(votes)
	misses[e.class]--
	changes := make([]float64, len(votes))
	for class, miss := range misses {
		changes[class] = -rate * miss
		for _, trait := range l.head.Units[class][1:] {
			changes[trait] -= rate * traitRate * miss
		}
	}
	for unit, change := range changes {
		l.head.Bias[unit] += biasRate * change
	}
	for _, f := range e.features {
		for i, unit := range f.units {
			f.weights[i] += scale * f.value * changes[unit]
		}
	}
}

// encode rounds the weights to bytes and leaves out those that become zero.
func (l *learner) encode() models.Table {
	const step = 0.15
	l.head.Step = step
	for unit, bias := range l.head.Bias {
		l.head.Bias[unit] = ml.Round(bias)
	}
	rows := map[string][]byte{}
	for key, f := range l.features {
		row := []byte{byte(f.value)}
		for i, unit := range f.units {
			if weight := int8(max(-127, min(127, math.Round(f.weights[i]/step)))); weight != 0 {
				row = append(models.AppendUint(row, unit, 2), byte(weight))
			}
		}
		rows[key] = row
	}
	return models.NewTable(rows)
}
