package ranking

import (
	"cmp"
	"math"
	"slices"
)

// These were chosen on every second question of the benchmark, from the first on. The others are for measuring.
const (
	pairWeight    = 0.5 // of a pair, against a word
	impliedWeight = 0.5 // of a word that wasn't typed: an abbreviation's, or the law's for an everyday phrase
	headingCount  = 2   // the occurrences that a term in the heading is worth
	subjectCount  = 2   // the same for a term in the text's title, or in all its articles
	subjectPrior  = 5   // articles without the term that each text is taken to have, so that a short one proves little
	headingBonus  = 0.2 // the gain of an article whose whole heading is in the question
	shortlist     = 100 // the articles whose paragraphs are scored

	articleK1, articleB = 1.2, 0.85 // BM25's saturation, and its correction for length
	passageK1, passageB = 0.5, 0.3
	passageWords        = 40 // a paragraph's usual length
)

// Hit is an article: the number of its text in the index, and its place among that text's articles.
type Hit struct{ Text, Article int }

// candidate is an article that has a meaningful term of the question.
type candidate struct {
	Hit
	counts []uint8 // of each term in the heading, and then of each in the body
	score  float64
}

// Find returns at most so many wanted articles, the nearest first. A nil wanted takes all.
// It returns no article without text, and none that shares no meaningful word with the question.
func (x *Index) Find(question string, wanted func(Hit) bool, most int) (hits []Hit) {
	m := newMatcher(termsOf(question), x.vocabulary)
	n := len(m.terms)
	if n == 0 || most <= 0 {
		return nil
	}
	found, weights, subjects := x.scan(m, wanted)
	for i := range found {
		c := &found[i]
		length := float64(len(x.texts[c.Text].articles[c.Article].body)) * float64(x.articles) / float64(x.words)
		norm := 1 - articleB + articleB*length
		for t, weight := range weights {
			f := float64(c.counts[n+t])/norm + headingCount*float64(c.counts[t]) + subjects[c.Text][t]
			c.score += weight * f / (f + articleK1)
		}
	}
	bestFirst := func(a, b candidate) int {
		return cmp.Or(cmp.Compare(b.score, a.score), a.Text-b.Text, a.Article-b.Article)
	}
	slices.SortFunc(found, bestFirst)
	found = found[:min(len(found), max(most, shortlist))]
	counts := make([]uint8, n)
	for i := range found {
		c := &found[i]
		a, context, best := x.texts[c.Text].articles[c.Article], slices.Clone(subjects[c.Text]), 0.0
		for t := range context {
			context[t] += float64(c.counts[t])
		}
		for rest := a.body; len(rest) > 0; {
			end := slices.Index(rest, endOfLine)
			best = max(best, passageScore(weights, context, m.count(rest[:end], counts), end))
			rest = rest[end+1:]
		}
		share := x.headingShare(m, a.heading)
		c.score = (c.score + best) * (1 + headingBonus*share*share)
	}
	slices.SortFunc(found, bestFirst)
	for _, c := range found[:min(len(found), most)] {
		hits = append(hits, c.Hit)
	}
	return hits
}

// scan counts the terms in each wanted article. It also returns each term's weight, and for each text how
// many occurrences the term is worth as that text's subject.
func (x *Index) scan(m *matcher, wanted func(Hit) bool) (found []candidate, weights []float64, subjects [][]float64) {
	n, searched := len(m.terms), 0
	found, subjects = make([]candidate, 0, x.articles), make([][]float64, len(x.texts))
	having, counts := make([]int, n), make([]uint8, 2*n)
	for i, t := range x.texts {
		subjects[i] = make([]float64, n)
		for j, a := range t.articles {
			if a.body == nil || wanted != nil && !wanted(Hit{i, j}) {
				continue
			}
			searched++
			heading, body, meaningful := m.count(a.heading, counts[:n]), m.count(a.body, counts[n:]), false
			for k := range n {
				if heading[k] > 0 || body[k] > 0 {
					having[k]++
					subjects[i][k] += subjectCount / float64(len(t.articles)+subjectPrior)
					meaningful = meaningful || !m.terms[k].weak
				}
			}
			if meaningful {
				found = append(found, candidate{Hit: Hit{i, j}, counts: slices.Clone(counts)})
			}
		}
		for k, count := range m.count(t.title, counts[:n]) {
			if count > 0 {
				subjects[i][k] = subjectCount
			}
		}
	}
	for k, t := range m.terms {
		weights = append(weights, t.weight*rarity(having[k], searched))
	}
	return found, weights, subjects
}

// rarity is BM25's inverse document frequency of a term that so many of all articles have.
func rarity(having, all int) float64 { return math.Log(float64(all+1) / (float64(having) + 0.5)) }

// passageScore scores a paragraph or a clause of so many words. Its context has the occurrences that each term is worth
// for standing above it.
func passageScore(weights, context []float64, counts []uint8, words int) (score float64) {
	norm := 1 - passageB + passageB*float64(words)/passageWords
	for t, weight := range weights {
		f := float64(counts[t])/norm + context[t]
		score += weight * f / (f + passageK1)
	}
	return score
}

// headingShare returns how much of a heading the question has, from 0 to 1. Rare words weigh more.
func (x *Index) headingShare(m *matcher, heading []uint16) float64 {
	var asked, all float64
	for _, id := range heading {
		if id == endOfLine {
			continue
		}
		weight := math.Log(1 + float64(x.articles)/float64(x.vocabulary[id].articles))
		if all += weight; m.byWord[id].term != 0 {
			asked += weight
		}
	}
	if all == 0 {
		return 0
	}
	return asked / all
}
