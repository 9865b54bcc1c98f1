package accents

import (
	"cmp"
	"slices"
)

// beam is the width of the beam search, in readings of the last two words.
const beam = 16

// reading is one candidate word for a token.
type reading struct {
	word   int
	fit    float64 // how well it goes with the way the token was typed
	chance float64 // probability given the whole sentence; set by weigh
}

// byStyle has a probability for each of the styles.
type byStyle [len(styles)]float64

func (b byStyle) dot(other byStyle) (sum float64) {
	for i := range b {
		sum += b[i] * other[i]
	}
	return sum
}

var anyStyle = byStyle{1, 1, 1}

// state is a reading of a token together with the word before it.
type state struct {
	before            int
	reading           *reading
	forward, backward byStyle
	steps             []step // that lead here
}

type step struct {
	from   *state
	chance byStyle
}

// weigh sets the chance of each reading by the forward-backward algorithm, and sorts each token's readings by it.
func (m *Model) weigh(sentence [][]reading) {
	columns := [][]*state{{{before: Edge, reading: &reading{word: Edge}, forward: anyStyle}}}
	totals := []float64{1}
	for i, readings := range sentence {
		next, total := m.advance(columns[i], readings)
		columns, totals = append(columns, next), append(totals, total)
	}
	for _, s := range columns[len(sentence)] {
		s.backward = anyStyle
	}
	for i, column := range slices.Backward(columns) {
		for _, s := range column {
			s.reading.chance += s.forward.dot(s.backward)
			for _, step := range s.steps {
				for style, chance := range step.chance {
					step.from.backward[style] += chance * s.backward[style] / totals[i]
				}
			}
		}
	}
	for _, readings := range sentence {
		slices.SortStableFunc(readings, func(a, b reading) int { return cmp.Compare(b.chance, a.chance) })
	}
}

// advance returns the best states one token further, scaled to a sum of 1, and their sum before that.
func (m *Model) advance(column []*state, readings []reading) (next []*state, total float64) {
	for _, from := range column {
		first := slices.IndexFunc(next, func(s *state) bool { return s.before == from.reading.word })
		if first < 0 {
			first = len(next)
			for i := range readings {
				next = append(next, &state{before: from.reading.word, reading: &readings[i]})
			}
		}
		m.link(from, next[first:first+len(readings)])
	}
	slices.SortFunc(next, func(a, b *state) int { return cmp.Compare(b.forward.dot(anyStyle), a.forward.dot(anyStyle)) })
	kept := 0
	for ; kept < min(beam, len(next)) && next[kept].forward.dot(anyStyle) > total*1e-6; kept++ {
		total += next[kept].forward.dot(anyStyle)
	}
	for _, s := range next[:kept] {
		for style := range styles {
			s.forward[style] /= total
		}
	}
	return slices.Clone(next[:kept]), total
}

// link adds the beam search's transitions, with their probabilities, from one state to each that may follow it.
func (m *Model) link(from *state, next []*state) {
	var histories [len(Sources)]history
	for source := range histories {
		histories[source] = m.tries[source].after(from.before, from.reading.word)
	}
	for _, to := range next {
		s := step{from: from}
		for source := range histories {
			chance := to.reading.fit * histories[source].chance(to.reading.word)
			for style := range styles {
				s.chance[style] += styles[style][source] * chance
				if style == 0 && source != Speech {
					chance *= m.spoken[to.reading.word] // outside the official style, written sources lean towards spoken words
				}
			}
		}
		for style, chance := range s.chance {
			to.forward[style] += from.forward[style] * chance
		}
		to.steps = append(to.steps, s)
	}
}
