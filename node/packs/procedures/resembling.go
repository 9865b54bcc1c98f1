package procedures

import (
	"cmp"
	"slices"

	"github.com/vungxa/vungxa/node/base/text/fold"
)

// Resembling returns at most limit procedures that share the most pairs of syllables with a name, the closest first.
// Unlike [List.Find], it tolerates words that a procedure's name lacks.
func (l *List) Resembling(name string, limit int) (found []Found) {
	const fading, longName = 20, 1000 // in syllables; length only settles between names that share the same
	words, pairs := fold.Words(name), map[[2]string]int{}
	for i := len(words) - 1; i > 0; i-- {
		pairs[[2]string{words[i-1], words[i]}] = i
	}
	scores, shared := map[string]float64{}, make([]bool, len(words))
	for _, e := range l.entries {
		clear(shared)
		score := 0.0
		for i := 1; i < len(e.words); i++ {
			if at, ok := pairs[[2]string{e.words[i-1], e.words[i]}]; ok && !shared[at] {
				// A name begins with what is done, and ends with conditions that many procedures share.
				shared[at], score = true, score+1/float64(at+i+fading)
			}
		}
		if score > 0 && l.Current(e.code) == e.code {
			scores[e.code], found = score*(1-float64(len(e.words))/longName), append(found, e.found())
		}
	}
	slices.SortStableFunc(found, func(a, b Found) int { return cmp.Compare(scores[b.Code], scores[a.Code]) })
	return found[:min(limit, len(found))]
}
