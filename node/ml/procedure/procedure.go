// Package procedure suggests an administrative procedure from a citizen's own words, such as "con tôi mới sinh" or "mat
// can cuoc".
//
// It is a softmax classifier over words, word pairs and notions (groups of synonyms). Each feature has weights for
// units, where a unit is a procedure or a trait that several procedures share, such as "foreign". Package train trains
// the model on the procedures' names and on model-written questions.
//
// A logistic regression then judges how likely the best procedure is to be right: see [Evidence] and [Calibration].
package procedure

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"

	"github.com/vungxa/vungxa/node/ml"
	"github.com/vungxa/vungxa/node/ml/models"
	"github.com/vungxa/vungxa/node/ml/tokenize"
)

// Sections of the model file.
const (
	HeadSection     = "procedure/head"     // Head, as JSON
	FeaturesSection = "procedure/features" // a models.Table: a feature's value (1 byte), then votes of a unit (2) and a signed weight (1)
	HeldOutSection  = "procedure/heldout"  // lines of SET, CODE and QUESTION, with tabs between
)

// None is the class of what people often ask for and the list lacks, such as a passport. It is
// never suggested, but takes the score from procedures that sound alike.
const None = "none"

// Head is the small part of the model, which is read into memory.
type Head struct {
	Codes   []string
	Units   [][]int   // of each procedure: itself and its traits
	Bias    []float64 // of each unit
	Step    float64   // what 1 in a stored weight stands for
	Notions Notions

	Calibration *Calibration // without one, scores are the softmax's own
}

// Model suggests procedures. It is safe for concurrent use.
type Model struct {
	head     Head
	features models.Table
}

// Shipped returns the program's own model.
var Shipped = sync.OnceValues(func() (*Model, error) {
	all, err := models.Task("procedure")
	if err != nil {
		return nil, err
	}
	return Open(all)
})

// Open loads the model from the sections that package train has built.
func Open(all models.Sections) (*Model, error) {
	m := &Model{features: models.Table(all[FeaturesSection])}
	if err := json.Unmarshal([]byte(all[HeadSection]), &m.head); err != nil {
		return nil, fmt.Errorf("read the model of procedures: %w", err)
	}
	return m, nil
}

// minLength is the least norm by which a text's feature vector is divided, about that of three telling words. A text
// that says less gets lower scores.
const minLength = 70

// Suggest returns the codes of the likeliest procedures, the best first. It returns none if
// it knows no word of the text. The last word may be unfinished.
//
// Only a suggestion with a score of at least [Sure] may be preselected.
func (m *Model) Suggest(text string, limit int) []ml.Suggestion[string] {
	r, known := m.classify(text)
	if !known {
		return nil
	}
	scale := 1.0
	if m.head.Calibration != nil {
		scale = m.head.Calibration.Score(m.evidence(r)) / r.chances[r.order[0]]
	}
	var best []ml.Suggestion[string]
	for _, i := range r.order[:min(limit, len(r.order))] {
		best = append(best, ml.Suggestion[string]{
			Value: m.head.Codes[i], Score: ml.Round(scale * r.chances[i]), Why: ml.Because(text, m.reasons(i, r)),
		})
	}
	return best
}

// ranking is the softmax's answer to a text.
type ranking struct {
	words    []Word
	features []Feature
	chances  []float64 // of each class
	order    []int     // the classes except None, the likeliest first
}

// classify ranks the procedures, and reports whether the model knows any word of the text.
func (m *Model) classify(text string) (r ranking, known bool) {
	r.words = Words(text)
	m.finish(r.words)
	r.features = m.head.Notions.Features(r.words)
	votes := make([]float64, len(m.head.Bias))
	length := m.vote(r.features, func(_ Feature, unit int, weight float64) { votes[unit] += weight })
	if length == 0 {
		return r, false
	}
	for unit, bias := range m.head.Bias {
		votes[unit] = votes[unit]/max(length, minLength) + bias
	}
	r.chances = m.head.Chances(votes)
	r.order = largest(r.chances, len(r.chances))
	r.order = slices.DeleteFunc(r.order, func(class int) bool { return m.head.Codes[class] == None })
	return r, true
}

// finish completes a last word that makes no known pair with the one before it, to the most
// common pair that begins that way: "khai si" becomes "khai sinh".
func (m *Model) finish(words []Word) {
	n := len(words)
	if n < 2 || m.features.Get(KindPair+Plain(words[n-2:])) != "" {
		return
	}
	lowest := byte(math.MaxUint8)
	for key, row := range m.features.WithPrefix(KindPair + Plain(words[n-2:])) {
		if row[0] < lowest {
			lowest = row[0]
			_, words[n-1].Plain, _ = strings.Cut(key, " ")
		}
	}
}

// vote calls each with every weight that the features give to an output unit, and returns the norm of their vector.
func (m *Model) vote(features []Feature, each func(f Feature, unit int, weight float64)) float64 {
	var squares float64
	for _, f := range features {
		row := m.features.Get(f.Key)
		if row == "" {
			continue
		}
		value := float64(row[0])
		squares += value * value
		for at := 1; at < len(row); at += 3 {
			each(f, models.Uint(row[at:at+2]), value*m.head.Step*float64(int8(row[at+2])))
		}
	}
	return math.Sqrt(squares)
}

// Chances turns the votes for units into the probability of each procedure.
func (h *Head) Chances(votes []float64) []float64 {
	chances := make([]float64, len(h.Units))
	var total float64
	for i, units := range h.Units {
		var sum float64
		for _, unit := range units {
			sum += votes[unit]
		}
		chances[i] = math.Exp(sum)
		total += chances[i]
	}
	for i := range chances {
		chances[i] /= total
	}
	return chances
}

// reasons returns the known phrases that spoke for a procedure, the strongest first. Other pairs of syllables are left
// out, because they are often pieces of two words.
func (m *Model) reasons(procedure int, r ranking) (typed []string) {
	phrases := m.head.Notions.phrases(r.words)
	weights := make([]float64, len(phrases))
	m.vote(r.features, func(f Feature, unit int, weight float64) {
		within := slices.IndexFunc(phrases, func(p Feature) bool { return p.From <= f.From && f.To <= p.To })
		if within >= 0 && slices.Contains(m.head.Units[procedure], unit) {
			weights[within] += weight
		}
	})
	for _, i := range largest(weights, len(weights)) {
		if weights[i] > max(slices.Max(weights)/4, 0) {
			typed = append(typed, tokenize.Typed(r.words[phrases[i].From:phrases[i].To]))
		}
	}
	return typed
}

// largest returns the indexes of the n largest values, in descending order.
func largest(values []float64, n int) []int {
	order := make([]int, len(values))
	for i := range order {
		order[i] = i
	}
	slices.SortFunc(order, func(a, b int) int { return cmp.Or(cmp.Compare(values[b], values[a]), a-b) })
	return order[:min(n, len(order))]
}
