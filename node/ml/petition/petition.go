// Package petition classifies a citizen's petition by topic, by who should handle it, and by urgency.
//
// The built-in model consists of three softmax classifiers over words, word pairs and notions (groups of synonyms).
// Package train trains it on model-written petitions. The office's own petitions only show who has reported the same
// problem before (office.go).
package petition

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"sync"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/ml"
	"github.com/vungxa/vungxa/node/ml/models"
)

// Sections of the model file.
const (
	HeadSection     = "petition/head"     // Head, as JSON
	FeaturesSection = "petition/features" // a models.Table: a feature's value (1 byte), then a signed weight (1) for each class
	HeldOutSection  = "petition/heldout"  // lines of SET, TOPIC, UNIT, URGENT and TEXT, with tabs between
)

// The classes into which petitions are sorted. The model's weights are in this order: topics, units, urgencies.
var (
	Topics = []string{
		"roads", "waste", "water", "electricity", "street_order", "security", "building", "pollution",
		"health_education", "officers", "food_safety", "other", "irrigation", "land", "benefits", "farming",
	}
	Units     = []string{"Kinh tế", "Văn hóa - Xã hội", "Văn phòng", "Trung tâm hành chính công", "Công an xã", Elsewhere}
	Urgencies = []string{"false", "true"}
	Classes   = [...][]string{Topics, Units, Urgencies}
)

// Code returns the code of a topic in the commune's pack.
func Code(topic string) string {
	return cmp.Or(map[string]string{"street_order": "order", "health_education": "health", "officers": "conduct", "food_safety": "food"}[topic], topic)
}

// Elsewhere is the unit for petitions outside a commune's authority.
const Elsewhere = "ngoài thẩm quyền"

// The three questions, as indexes of Classes.
const (
	topic = iota
	unit
	urgency
)

// urgentFrom is the probability from which a petition is called urgent. Missing one costs more than a false alarm.
const urgentFrom = 0.3

// Head is the small part of the model, which is read into memory.
type Head struct {
	Bias    []float64 // of each class
	Step    float64   // what 1 in a stored weight stands for
	Unseen  float64   // the value of a feature that training never saw
	Lexicon Lexicon
}

// Model classifies petitions. It is safe for concurrent use.
type Model struct {
	head     Head
	features models.Table
}

// Shipped returns the program's own model.
var Shipped = sync.OnceValues(func() (*Model, error) {
	all, err := models.Task("petition")
	if err != nil {
		return nil, err
	}
	return Open(all)
})

// Open loads the model from the sections that package train has built.
func Open(all models.Sections) (*Model, error) {
	m := &Model{features: models.Table(all[FeaturesSection])}
	if err := json.Unmarshal([]byte(all[HeadSection]), &m.head); err != nil {
		return nil, fmt.Errorf("read the model of petitions: %w", err)
	}
	return m, nil
}

// Sorted is a petition's suggested topic, handling unit and urgency.
type Sorted struct {
	Topic, Unit ml.Suggestion[string]
	Urgent      ml.Suggestion[bool]
}

// Suggest classifies a petition.
func (m *Model) Suggest(text string) Sorted { return m.read(text).sorted() }

func (r reading) sorted() Sorted {
	urgent := r.chances[urgency][slices.Index(Urgencies, "true")] >= urgentFrom
	said := r.suggest(urgency, fmt.Sprint(urgent))
	if !urgent {
		said.Score = min(said.Score, 0.75) // it misses some urgent ones that it is sure of
	}
	return Sorted{
		r.suggest(topic, r.likeliest(topic)), r.suggest(unit, r.likeliest(unit)),
		ml.Suggestion[bool]{Value: urgent, Score: said.Score, Why: said.Why},
	}
}

// term is a feature with what the model knows of it.
type term struct {
	Feature
	value   float64
	weights string // empty if training never saw it
}

// reading holds a text's features and its probabilities for each class.
type reading struct {
	text    string
	terms   []term // in the order of their keys
	chances [len(Classes)][]float64
}

// MinLength is the least norm by which a text's feature vector is divided, about that of a short sentence. A text that
// says less gets lower scores.
const MinLength = 90

func (m *Model) read(text string) (r reading) {
	r.text = text
	votes, squares := make([]float64, len(m.head.Bias)), 0.0
	for _, f := range m.head.Lexicon.Features(text) {
		t := term{Feature: f, value: m.head.Unseen}
		if row := m.features.Get(f.Key); row != "" {
			t.value, t.weights = f.Count*float64(row[0]), row[1:]
			squares += t.value * t.value
		}
		for class := range len(t.weights) {
			votes[class] += t.value * float64(int8(t.weights[class]))
		}
		r.terms = append(r.terms, t)
	}
	for class, bias := range m.head.Bias {
		votes[class] = bias + m.head.Step*votes[class]/max(math.Sqrt(squares), MinLength)
	}
	r.chances = Chances(votes)
	return r
}

// Chances turns the votes for all classes, in place, into probabilities for each question.
func Chances(votes []float64) (chances [len(Classes)][]float64) {
	for question, classes := range Classes {
		chances[question], votes = votes[:len(classes)], votes[len(classes):]
		var total float64
		for i, vote := range chances[question] {
			chances[question][i] = math.Exp(vote)
			total += chances[question][i]
		}
		for i := range classes {
			chances[question][i] /= total
		}
	}
	return chances
}

// likeliest is the model's own answer to a question.
func (r reading) likeliest(question int) string {
	return Classes[question][slices.Index(r.chances[question], slices.Max(r.chances[question]))]
}

func (r reading) suggest(question int, answer string) ml.Suggestion[string] {
	chance := r.chances[question][slices.Index(Classes[question], answer)]
	return ml.Suggestion[string]{Value: answer, Score: ml.Round(chance), Why: r.why(question, answer)}
}

// why quotes the two phrases of the lexicon that spoke most for an answer, or says nothing if none did. Other features
// aren't quoted, because a syllable or a pair of them is often a piece of a longer word.
func (r reading) why(question int, answer string) node.Text {
	class := len(slices.Concat(Classes[:question]...)) + slices.Index(Classes[question], answer)
	weight := func(t term) float64 { return t.value * float64(int8(t.weights[class])) }
	terms := slices.DeleteFunc(slices.Clone(r.terms), func(t term) bool {
		return t.weights == "" || weight(t) <= 0 || t.Key[:1] == KindWord || t.Key[:1] == KindPair
	})
	slices.SortStableFunc(terms, func(a, b term) int { return cmp.Compare(weight(b), weight(a)) })
	var phrases []string
	for _, t := range terms {
		if weight(t) > weight(terms[0])/4 {
			phrases = append(phrases, t.Typed)
		}
	}
	return ml.Because(r.text, phrases)
}
