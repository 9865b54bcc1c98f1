// Package ranking finds the articles of law that are nearest to a question, and quotes them word for word. It can't
// tell whether they answer it.
//
// An [Index] keeps each article as its words' numbers, at two bytes a word, and a question reads them all. That is
// quick enough for a province's library, and smaller and sooner built than lists of occurrences. The score is BM25 over
// syllables and their pairs. A term also counts if it is in the heading, in the text's title, or common in that text.
// The leading articles then gain by their best paragraph, and by how much of their heading the question has.
//
// [Index.Quote] chooses an article's clauses. [Cite] reads a question that names an article, and [NameTexts] one that
// names a text.
// `vungxa bench law` measures the search.
package ranking

import (
	"math"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/office/law/statute"
)

// Index is a library in memory. The zero Index is empty. Find and Quote may run concurrently, but not with Add.
type Index struct {
	ids        map[string]uint16 // by spelling
	vocabulary []entry           // by id
	texts      []text
	articles   int // those with words
	words      int // in their bodies
}

// entry is a word of the library.
type entry struct {
	spelling string
	articles int32 // how many have it
	last     int32 // the last of those, counted from 1
}

type text struct {
	title    []uint16
	articles []article
}

// article has its words' ids, with endOfLine after each paragraph. One without text has none.
type article struct{ heading, body []uint16 }

const endOfLine = 0

// mostNumbers is the size of the vocabulary from which it takes no more numbers, so that long tables leave room for
// words. What doesn't fit into 16 bits can't be found.
const mostNumbers = 50_000

// Add adds a text. Texts are numbered from 0. The index keeps no reference to the strings.
func (x *Index) Add(title string, articles []statute.Article) {
	t := text{title: x.encode(nil, title), articles: make([]article, len(articles))}
	var buffer []uint16
	for i, a := range articles {
		if strings.TrimSpace(a.Text) == "" {
			continue
		}
		buffer = x.encode(buffer[:0], a.Heading)
		heading := len(buffer)
		buffer = x.encode(buffer, a.Text)
		ids := slices.Clone(buffer)
		t.articles[i] = article{ids[:heading], ids[heading:]}
		x.articles++
		x.words += len(ids) - heading
		for _, id := range ids {
			if e := &x.vocabulary[id]; e.last != int32(x.articles) {
				e.articles, e.last = e.articles+1, int32(x.articles)
			}
		}
	}
	x.texts = append(x.texts, t)
}

// encode appends the ids of a text's words.
func (x *Index) encode(ids []uint16, text string) []uint16 {
	if x.ids == nil {
		x.ids, x.vocabulary = map[string]uint16{}, []entry{endOfLine: {spelling: "\x00"}}
	}
	for line := range strings.Lines(text) {
		for w := range words(line) {
			ids = append(ids, x.id(w.spelling))
		}
		ids = append(ids, endOfLine)
	}
	return ids
}

// id returns a word's id, which is new if the word is. It returns endOfLine for a word that finds no room.
func (x *Index) id(spelling []byte) uint16 {
	id, known := x.ids[string(spelling)]
	if next := len(x.vocabulary); !known && next <= math.MaxUint16 && (next < mostNumbers || spelling[0] > '9') {
		e := entry{spelling: string(spelling)}
		id, x.vocabulary = uint16(next), append(x.vocabulary, e)
		x.ids[e.spelling] = id
	}
	return id
}
