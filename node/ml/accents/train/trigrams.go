package train

import (
	"math"
	"slices"

	"github.com/vungxa/vungxa/node/ml/accents"
	"github.com/vungxa/vungxa/node/ml/accents/internal/table"
	"github.com/vungxa/vungxa/node/ml/models"
)

// gram is a pair or triple of words, 16 bits each, the last word lowest.
type gram struct {
	key   uint64
	count float64
	share float64 // of its history's probability
	kept  bool
}

const (
	lastWord = 1<<16 - 1
	lastPair = 1<<32 - 1
)

// trigrams returns the trie of an interpolated Kneser-Ney model of a text. What is pruned is
// counted towards the shorter history, which has to stand in for it.
func trigrams(text []int32, vocabulary int, minGain float64) models.Sections {
	three := countTriples(text)
	two := shorten(three)
	one := singles(two, vocabulary)
	wordRest := smooth(two)
	chances := make(map[uint64]float64, len(two))
	for _, g := range two {
		chances[g.key] = g.share + wordRest[g.key>>16]*one[g.key&lastWord]
	}
	prune(three, minGain, func(key uint64) float64 { return chances[key&lastPair] })
	pairRest := smooth(three)

	two = shorten(three)
	prune(two, minGain/2, func(key uint64) float64 { return one[key&lastWord] })
	for i, g := range two {
		two[i].kept = g.kept || pairRest[g.key] > 0
	}
	return encode(one, two, three, smooth(two), pairRest)
}

func countTriples(text []int32) (grams []gram) {
	keys := make([]uint64, 0, len(text))
	var key uint64
	for _, word := range text {
		if word == accents.Edge {
			key = 0
			continue
		}
		key = key&lastPair<<16 | uint64(word)
		keys = append(keys, key)
	}
	slices.Sort(keys)
	for _, key := range keys {
		grams = tally(grams, key, 1)
	}
	return grams
}

// tally counts keys that come in ascending order.
func tally(grams []gram, key uint64, count float64) []gram {
	if len(grams) == 0 || grams[len(grams)-1].key != key {
		grams = append(grams, gram{key: key, kept: true})
	}
	grams[len(grams)-1].count += count
	return grams
}

// shorten counts the pairs that triples end with: once for a triple that is kept, else fully.
func shorten(three []gram) (two []gram) {
	counted := []uint64{1} // two Edges, the history of a first word
	for _, g := range three {
		if g.kept {
			g.count = 1
		}
		counted = append(counted, g.key<<32|uint64(g.count))
	}
	slices.Sort(counted)
	for _, c := range counted {
		two = tally(two, c>>32, float64(uint32(c)))
	}
	return two
}

// singles returns each word's probability by the number of words that it follows.
func singles(two []gram, vocabulary int) []float64 {
	const unseen = 0.02
	one := make([]float64, vocabulary)
	for _, g := range two {
		one[g.key&lastWord]++
	}
	for i := range one {
		one[i] = (one[i] + unseen) / (float64(len(two)) + unseen*float64(vocabulary))
	}
	return one
}

// discounts are taken off a count of 1, of 2, and of more.
var discounts = [...]float64{1: 0.75, 2: 1.15, 3: 1.45}

// smooth sets the shares of the grams that are kept, and returns what is left of each history that has any.
func smooth(grams []gram) map[uint64]float64 {
	rest := map[uint64]float64{}
	for len(grams) > 0 {
		history, n, total, left := grams[0].key>>16, 0, 0.0, 1.0
		for ; n < len(grams) && grams[n].key>>16 == history; n++ {
			total += grams[n].count
		}
		for i, g := range grams[:n] {
			if g.kept {
				grams[i].share = (g.count - discounts[min(int(g.count), 3)]) / total
				left -= grams[i].share
			}
		}
		if left < 1 {
			rest[history] = left
		}
		grams = grams[n:]
	}
	return rest
}

// prune drops the grams that a shorter history predicts almost as well.
func prune(grams []gram, minGain float64, shorter func(key uint64) float64) {
	smooth(grams)
	for i, g := range grams {
		grams[i].kept = (g.count-0.6)*math.Log1p(g.share/shorter(g.key)) >= minGain
	}
}

// encode serialises the unigrams, pairs and triples with their backoff weights, as package accents reads them.
func encode(one []float64, two, three []gram, wordRest, pairRest map[uint64]float64) models.Sections {
	var words []byte
	for word, chance := range one {
		rest, has := wordRest[uint64(word)]
		if !has {
			rest = 1
		}
		words = append(words, accents.Quantize(chance), accents.Quantize(rest))
	}
	var pairs, rests, triples entries
	ranks := map[uint64]int{} // of the pairs in rests
	for _, g := range two {
		if !g.kept {
			continue
		}
		if rest, has := pairRest[g.key]; has {
			ranks[g.key] = len(rests.keys)
			rests.add(len(pairs.keys), rest)
		}
		pairs.add(int(g.key>>16)*len(one)+int(g.key&lastWord), g.share)
	}
	for _, g := range three {
		if rank, has := ranks[g.key>>16]; has && g.kept {
			triples.add(rank*len(one)+int(g.key&lastWord), g.share)
		}
	}
	return models.Sections{
		"words": string(words), "pairs": pairs.encode(), "rests": rests.encode(), "triples": triples.encode(),
	}
}

// entries collects a table's probabilities, in the ascending order of their keys.
type entries struct {
	keys   []int
	values []byte
}

func (e *entries) add(key int, chance float64) {
	e.keys, e.values = append(e.keys, key), append(e.values, table.Quantize(chance))
}

func (e *entries) encode() string { return table.Encode(e.keys, e.values) }
