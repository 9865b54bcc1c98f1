package accents

import (
	"math"
	"sort"

	"github.com/vungxa/vungxa/node/infer/models"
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

// Sizes of the rows of a trie, in bytes.
const (
	wordRow   = 5 // share (1), rest (1), first pair (3); a row's number is the word's
	pairRow   = 7 // word (2), share (1), rest (1), first triple (3)
	tripleRow = 3 // word (2), share (1)
)

// trie holds the trigrams of one source. Words and pairs each end with a row that only says
// where the last children end. The chance of w after u v is
//
//	share(u v w) + rest(u v) * (share(v w) + rest(v) * share(w))
type trie struct{ words, pairs, triples string }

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
	words, pairs, triples string // the rows that may follow
	wordRest, pairRest    float64
}

func (t *trie) after(u, v int) history {
	from, to := children(t.words, wordRow, v)
	h := history{words: t.words, pairs: t.pairs[from*pairRow : to*pairRow], wordRest: chanceOf[t.words[v*wordRow+1]], pairRest: 1}
	from, to = children(t.words, wordRow, u)
	if i, found := find(t.pairs[from*pairRow:to*pairRow], pairRow, v); found {
		h.pairRest = chanceOf[t.pairs[(from+i)*pairRow+3]]
		from, to = children(t.pairs, pairRow, from+i)
		h.triples = t.triples[from*tripleRow : to*tripleRow]
	}
	return h
}

func (h *history) chance(w int) float64 {
	return share(h.triples, tripleRow, w) + h.pairRest*(share(h.pairs, pairRow, w)+h.wordRest*chanceOf[h.words[w*wordRow]])
}

func children(rows string, size, i int) (from, to int) {
	end := (i + 1) * size
	return models.Uint(rows[end-3 : end]), models.Uint(rows[end+size-3 : end+size])
}

func share(rows string, size, word int) float64 {
	if i, found := find(rows, size, word); found {
		return chanceOf[rows[i*size+2]]
	}
	return 0
}

func find(rows string, size, word int) (int, bool) {
	return sort.Find(len(rows)/size, func(i int) int { return word - int(rows[i*size]) - int(rows[i*size+1])<<8 })
}
