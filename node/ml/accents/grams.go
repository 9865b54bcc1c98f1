package accents

import (
	"fmt"
	"math"

	"github.com/vungxa/vungxa/node/ml/accents/internal/table"
	"github.com/vungxa/vungxa/node/ml/models"
)

// Sources are the kinds of text that each have trigrams of their own.
var Sources = [...]string{"laws", "desk", "wiki", "speech"}

// Indexes of Sources.
const (
	Laws = iota
	Desk // recent decrees and procedures
	Wiki
	Speech
)

// styles are the mixtures of Sources that a sentence may be written in: official, general, spoken.
var styles = [...][len(Sources)]float64{
	{0.42, 0.55, 0.025, 0.005},
	{0.12, 0.03, 0.65, 0.20},
	{0.07, 0.03, 0.30, 0.60},
}

// wordRow is the size of a word's row: its share and its rest, one byte each. A row's number is the word's.
const wordRow = 2

// trie holds the trigrams of one source. The probability of w after u v is
//
//	share(u v w) + rest(u v) * (share(v w) + rest(v) * share(w))
type trie struct {
	words   string
	pairs   table.Table // share(v w), at v * vocabulary + w
	rests   table.Table // rest(u v), at the rank of u v in pairs, if it begins a triple
	triples table.Table // share(u v w), at (the rank of u v in rests) * vocabulary + w
}

// openTrie opens the sections of one source.
func openTrie(all models.Sections, source string) (t trie, err error) {
	at := "accents/" + source + "/"
	t.words = all[at+"words"]
	for name, part := range map[string]*table.Table{"pairs": &t.pairs, "rests": &t.rests, "triples": &t.triples} {
		if *part, err = table.Open(all[at+name]); err != nil {
			return t, fmt.Errorf("read %s%s: %w", at, name, err)
		}
	}
	return t, nil
}

const stepsPerNat = 12

// Quantize stores a probability in one byte.
func Quantize(p float64) byte { return byte(max(0, min(255, math.Round(-stepsPerNat*math.Log(p))))) }

// chanceOf undoes Quantize.
var chanceOf = func() (table [256]float64) {
	for i := range table {
		table[i] = math.Exp(-float64(i) / stepsPerNat)
	}
	return table
}()

// history is what a trie knows about the words that follow two others.
type history struct {
	trie               *trie
	pairs, triples     int // the keys of word 0 in the tables; triples is negative if there are none
	wordRest, pairRest float64
}

func (t *trie) after(u, v int) history {
	vocabulary := len(t.words) / wordRow
	h := history{trie: t, pairs: v * vocabulary, triples: -1, wordRest: chanceOf[t.words[v*wordRow+1]], pairRest: 1}
	if pair, found := t.pairs.Find(u*vocabulary + v); found {
		if rank, found := t.rests.Find(pair); found {
			h.triples, h.pairRest = rank*vocabulary, table.Probability(t.rests.Value(rank))
		}
	}
	return h
}

func (h *history) chance(w int) float64 {
	chance := h.pairRest * (share(&h.trie.pairs, h.pairs+w) + h.wordRest*chanceOf[h.trie.words[w*wordRow]])
	if h.triples >= 0 {
		chance += share(&h.trie.triples, h.triples+w)
	}
	return chance
}

func share(shares *table.Table, key int) float64 {
	if rank, found := shares.Find(key); found {
		return table.Probability(shares.Value(rank))
	}
	return 0
}
