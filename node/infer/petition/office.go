package petition

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/node"
)

// Case is one of the office's petitions, as its officers classified it. Anything but the text may be missing.
type Case struct {
	Text, Hamlet string
	Topic, Unit  string
	Urgent       *bool
	Corrected    bool // the officers disagreed with the shipped model
}

func (c Case) answer(question int) string {
	if question != urgency {
		return [...]string{c.Topic, c.Unit}[question]
	}
	if c.Urgent == nil {
		return ""
	}
	return strconv.FormatBool(*c.Urgent)
}

// Office holds an office's classified petitions, which vote as nearest neighbours. Nothing is trained or stored, so a
// correction counts at once on every machine that has the record, and a deleted petition no longer does.
type Office struct {
	Cases []Case            // the newest first
	Names map[string]string // the office's own name for a class, where it differs
}

// Named returns the office's name for a class.
func (o Office) Named(class string) string { return cmp.Or(o.Names[class], class) }

// The shipped model has one vote. Each of the nearest cases has likeVotes * likeness³, which is
// more than the model's from a likeness of about a third, or a quarter for a correction.
const (
	nearest        = 3
	likeVotes      = 25
	correctedVotes = 3   // times as many
	habitVotes     = 1.2 // for the unit of the newest case of the same kind; each older one has half
)

// From this likeness, two petitions of one topic are about the same matter.
const (
	sameMatter       = 0.45
	sameMatterNearby = 0.2 // if they are from one hamlet
)

type neighbour struct {
	Case
	index    int
	reading  reading
	likeness float64
}

// SuggestIn classifies a petition by both the model and an office's cases, using that office's names. It also returns
// the indexes of the cases that report the same matter, the newest first.
func (m *Model) SuggestIn(o Office, p Case) (s Sorted, same []int) {
	r := m.read(p.Text)
	hamlet := m.read(p.Hamlet).terms // its name makes no two petitions alike
	matter := slices.DeleteFunc(slices.Clone(r.terms), func(t term) bool {
		return slices.ContainsFunc(hamlet, func(h term) bool { return h.Key == t.Key })
	})
	var all []neighbour
	for i, c := range o.Cases {
		theirs := m.read(c.Text)
		all = append(all, neighbour{c, i, reading{chances: theirs.chances}, likeness(matter, theirs.terms)})
	}
	topicOf := func(c Case, r reading) string { return cmp.Or(c.Topic, o.Named(r.likeliest(topic))) }
	own := cmp.Or(p.Topic, o.ballot(topic, r, all, nil).best().Value)
	var alike []neighbour // the model would send them to the same unit
	for _, n := range all {
		if topicOf(n.Case, n.reading) != own {
			continue
		}
		if n.Unit != "" && n.reading.likeliest(unit) == r.likeliest(unit) {
			alike = append(alike, n)
		}
		if p.isAbout(n) {
			same = append(same, n.index)
		}
	}
	return sorted(func(question int) ballot {
		if question == unit {
			return o.ballot(unit, r, all, alike)
		}
		return o.ballot(question, r, all, nil)
	}), same
}

func (p Case) isAbout(n neighbour) bool {
	if p.Hamlet != "" && n.Hamlet != "" {
		return p.Hamlet == n.Hamlet && n.likeness >= sameMatterNearby
	}
	return n.likeness >= sameMatter
}

// ballot scores the answers to one question about a petition, such as its topic. It adds up the votes of the shipped
// model (r), of the most similar earlier cases (all), and of the newest cases of the same kind (habit).
func (o Office) ballot(question int, r reading, all, habit []neighbour) ballot {
	shipped, votes, classOf := r.ballot(question), map[string]float64{}, map[string]string{}
	for _, class := range Classes[question] {
		votes[o.Named(class)] += shipped.votes[class]
		classOf[o.Named(class)] = class
	}
	learned := map[string]float64{}
	near := slices.DeleteFunc(slices.Clone(all), func(n neighbour) bool { return n.answer(question) == "" })
	slices.SortStableFunc(near, func(a, b neighbour) int { return cmp.Compare(b.votes(), a.votes()) })
	for _, n := range near[:min(nearest, len(near))] {
		learned[n.answer(question)] += n.votes()
	}
	for i, n := range habit {
		learned[n.Unit] += math.Ldexp(habitVotes, -i)
	}
	for answer, more := range learned {
		votes[answer] += more
	}
	return ballot{votes, func(answer string) node.Text {
		if class, has := classOf[answer]; has && (class == r.likeliest(question) || shipped.votes[class] > learned[answer]) {
			return shipped.why(class)
		}
		return node.Text{VI: "theo cách cơ quan đã xếp phản ánh tương tự", EN: "as the office has sorted similar petitions"}
	}}
}

func (n neighbour) votes() float64 {
	votes := likeVotes * math.Pow(n.likeness, 3)
	if n.Corrected {
		votes *= correctedVotes
	}
	return votes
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
