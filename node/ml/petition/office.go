package petition

import (
	"cmp"
	"math"
	"slices"
	"strings"
)

// Case is one of the office's petitions, as its officers classified it. Anything but the text may be missing.
// Unit, Urgent and Corrected have no effect on suggestions.
type Case struct {
	Text, Hamlet string
	Topic, Unit  string
	Urgent       *bool
	Corrected    bool // the officers disagreed with the shipped model
}

// Office holds an office's petitions, among which earlier reports of a matter are found.
type Office struct {
	Cases []Case            // the newest first
	Names map[string]string // the office's own name for a class, where it differs
}

// Named returns the office's name for a class.
func (o Office) Named(class string) string { return cmp.Or(o.Names[class], class) }

// From this likeness, two petitions of one topic are about the same matter.
const (
	sameMatter       = 0.45
	sameMatterNearby = 0.2 // if they are from one hamlet
)

// SuggestIn classifies a petition as Suggest does, using an office's names. It also returns the indexes of the cases
// that report the same matter, the newest first. The cases never change the classification.
func (m *Model) SuggestIn(o Office, p Case) (s Sorted, same []int) {
	r := m.read(p.Text)
	s = r.sorted()
	s.Topic.Value, s.Unit.Value = o.Named(s.Topic.Value), o.Named(s.Unit.Value)
	hamlet := m.read(p.Hamlet).terms // its name makes no two petitions alike
	matter := slices.DeleteFunc(r.terms, func(t term) bool {
		return slices.ContainsFunc(hamlet, func(h term) bool { return h.Key == t.Key })
	})
	for i, c := range o.Cases {
		theirs := m.read(c.Text)
		// An earlier report is also found if officers gave it another topic than the model gives both.
		topics := []string{c.Topic, o.Named(theirs.likeliest(topic))}
		if slices.Contains(topics, cmp.Or(p.Topic, s.Topic.Value)) && p.isAbout(c, likeness(matter, theirs.terms)) {
			same = append(same, i)
		}
	}
	return s, same
}

func (p Case) isAbout(other Case, likeness float64) bool {
	if p.Hamlet != "" && other.Hamlet != "" {
		return p.Hamlet == other.Hamlet && likeness >= sameMatterNearby
	}
	return likeness >= sameMatter
}

// likeness is the cosine of two texts' terms. Families are left out: all petitions of a topic
// share them.
func likeness(a, b []term) float64 {
	value := func(t term) float64 {
		if kind := t.Key[:1]; kind == KindFamily || kind == KindFirst {
			return 0
		}
		return t.value
	}
	var both, ofA, ofB float64
	for _, t := range b {
		ofB += value(t) * value(t)
	}
	for _, t := range a {
		ofA += value(t) * value(t)
		if _, shared := slices.BinarySearchFunc(b, t.Key, func(t term, key string) int { return strings.Compare(t.Key, key) }); shared {
			both += value(t) * value(t)
		}
	}
	return both / max(math.Sqrt(ofA*ofB), 1)
}
