package train

import (
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/ml/accents"
)

// counter turns texts into numbers and chooses the vocabulary.
type counter struct {
	names   accents.Names
	phrases map[string]int   // that look like names in official texts
	numbers map[string]int32 // of words, by their keys and as typed
	words   []word
	texts   [len(accents.Sources)][]int32 // an Edge before each sentence
}

type word struct {
	key                     string
	count, capitals, spoken int
}

func newCounter(names accents.Names) *counter {
	return &counter{names: names, phrases: map[string]int{}, numbers: map[string]int32{}, words: []word{{key: "<s>"}, {key: "<?>"}}}
}

func (c *counter) number(token string) int32 {
	n, known := c.numbers[token]
	if known {
		return n
	}
	key := strings.Clone(accents.Key(token))
	if n, known = c.numbers[key]; !known {
		n, c.words = int32(len(c.words)), append(c.words, word{key: key})
	}
	c.numbers[key], c.numbers[strings.Clone(token)] = n, n
	return n
}

func (c *counter) add(source int, text string) {
	var read []string
	for sentence := range accents.Sentences(text) {
		read, c.texts[source] = read[:0], append(c.texts[source], accents.Edge)
		for i, t := range sentence {
			n := c.number(t.Text)
			w := &c.words[n]
			read, c.texts[source] = append(read, w.key), append(c.texts[source], n)
			w.count++
			if i > 0 && t.Title() {
				w.capitals++
			}
			if source == accents.Speech {
				w.spoken++
			}
		}
		if source == accents.Laws || source == accents.Desk {
			for _, name := range c.names.In(sentence, read) {
				c.phrases[name.Phrase]++
			}
		}
	}
}

// syllable matches the bare letters of a Vietnamese syllable.
var syllable = lazyregexp.New(`^([bcdghklmnpqrstvx]|[cgknpt]h|ngh?|tr|kr)?[aeiouy]{1,3}([ckmnpt]|ch|n[gh])?$`)

// known reports whether a word belongs in the vocabulary, which excludes foreign words and typing mistakes.
func (w word) known() bool {
	bare := accents.Strip(w.key)
	switch {
	case !isASCII(bare):
		return w.count >= 2000 // quotation marks and dashes
	case syllable.MatchString(bare), strings.Contains(w.key, "đ"):
		return w.count >= 4 || w.spoken > 0
	}
	return w.count >= 100 || w.spoken > 0
}

// finish numbers the texts by the final vocabulary, and returns it.
func (c *counter) finish() accents.Head {
	head := accents.Head{Names: c.names}
	final := make([]int32, len(c.words))
	for i, w := range c.words {
		final[i] = accents.Unknown
		if i <= accents.Unknown || w.known() {
			final[i] = int32(len(head.Words))
			head.Words = append(head.Words, w.key)
			head.Capitals = append(head.Capitals, accents.Quantize(0.02+float64(w.capitals)/float64(w.count+5)))
		}
	}
	for _, text := range c.texts {
		for i, n := range text {
			text[i] = final[n]
		}
	}
	for phrase, count := range c.phrases {
		if count >= 4 {
			head.Names.Public[phrase] = true
		}
	}
	return head
}
