package ranking

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/vungxa/vungxa/node/office/law/statute"
)

// Fragment is a piece of a quotation. Joined, the fragments are the law's own words.
type Fragment struct {
	Text   string `json:"text"`
	Marked bool   `json:"marked,omitempty"`
}

// Quotation is a whole clause, with its number and its points, and the lead-in that stands before the article's first
// clause. An article without clauses is quoted whole as Clause, with no Number and with Clauses 0.
type Quotation struct {
	Lead, Clause []Fragment
	Number       string
	Clauses      int // how many the article has

	// Excerpt is what to show, since the nearest clause alone may be the wrong one: a short article whole, or else the
	// lead-in and the two nearest clauses, with a mark for what is left out.
	Excerpt []Fragment
	Shown   []string // the numbers of its clauses, or nil if it is the whole article
}

// shortArticle is the most characters of an article that is shown whole, which is about eight lines.
const shortArticle = 900

// mostMarks is the number of phrases that are marked in a clause, or in a lead-in.
const mostMarks = 3

// aboveCount is the occurrences that a term in the heading or the lead-in is worth. It holds for every clause, so one
// that repeats it should gain little.
const aboveCount = 5

// Quote returns the article's clause that is nearest to the question, or else its first, and marks the question's
// phrases. The article needn't be in the index, which only says what words are rare.
func (x *Index) Quote(question string, a statute.Article) Quotation {
	lead, clauses := clausesOf(a.Text)
	q := Quotation{Clauses: len(clauses)}
	if len(clauses) == 0 {
		lead, clauses = "", []clause{{text: lead}}
	}
	var local Index
	above, encoded := local.encode(nil, a.Heading+"\n"+lead), make([][]uint16, len(clauses))
	for i, c := range clauses {
		encoded[i] = local.encode(nil, strings.TrimPrefix(c.text, c.number))
	}
	terms := termsOf(question)
	m, weights := newMatcher(terms, local.vocabulary), x.estimateWeights(terms)
	counts, context := make([]uint8, len(terms)), make([]float64, len(terms))
	for t, count := range m.count(above, counts) {
		context[t] = aboveCount * float64(count)
	}
	scores, order := make([]float64, len(clauses)), make([]int, len(clauses))
	for i, ids := range encoded {
		scores[i], order[i] = passageScore(weights, context, m.count(ids, counts), len(ids)), i
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(scores[b], scores[a]) })
	marked := func(text string) []Fragment { return spans(text, local.marks(m, weights, text)) }
	q.Number, q.Lead, q.Clause = clauses[order[0]].number, marked(lead), marked(clauses[order[0]].text)
	if len(clauses) <= 2 || utf8.RuneCountInString(a.Text) <= shortArticle {
		q.Excerpt = marked(strings.TrimSpace(a.Text))
	} else {
		q.excerpt(clauses, order[:2], marked)
	}
	return q
}

// excerpt shows the lead-in and the chosen clauses in the article's order.
func (q *Quotation) excerpt(clauses []clause, chosen []int, marked func(string) []Fragment) {
	q.Excerpt = slices.Clone(q.Lead)
	addLine := func(line ...Fragment) {
		if len(q.Excerpt) > 0 {
			q.Excerpt = append(q.Excerpt, Fragment{Text: "\n"})
		}
		q.Excerpt = append(q.Excerpt, line...)
	}
	for i, c := range clauses {
		if slices.Contains(chosen, i) {
			addLine(marked(c.text)...)
			q.Shown = append(q.Shown, c.number)
		} else if i == 0 || slices.Contains(chosen, i-1) {
			addLine(Fragment{Text: "[…]"})
		}
	}
}

// QuoteClause returns the article's clause with that number, and reports whether it has one.
func QuoteClause(a statute.Article, number string) (Quotation, bool) {
	lead, clauses := clausesOf(a.Text)
	for i, c := range clauses {
		if c.number == number {
			q := Quotation{Lead: spans(lead, nil), Clause: spans(c.text, nil), Number: number, Clauses: len(clauses)}
			q.excerpt(clauses, []int{i}, func(text string) []Fragment { return spans(text, nil) })
			return q, true
		}
	}
	return Quotation{}, false
}

// estimateWeights returns the terms' weights without reading the library, by taking each to be as rare as its rarest
// word.
func (x *Index) estimateWeights(terms []term) (weights []float64) {
	m := newMatcher(terms, x.vocabulary)
	having := make([]int, len(m.pairs))
	for id, w := range m.byWord {
		having[w.stem] = max(having[w.stem], int(x.vocabulary[id].articles))
	}
	for _, t := range terms {
		least := min(having[m.stems[plain(t.first)]], having[m.stems[plain(cmp.Or(t.second, t.first))]])
		weights = append(weights, t.weight*rarity(least, x.articles))
	}
	return weights
}

// run is a sequence of the question's words in a text.
type run struct {
	start, end int
	weight     float64
	phrase     bool // it has two words that stand together in the question too
}

// marks returns the places of the question's weightiest phrases in a text that x has encoded, each only once and in
// their order. If the text has none, it returns the weightiest word.
func (x *Index) marks(m *matcher, weights []float64, text string) (marks ranges) {
	var runs []run
	var current run
	var previous struct{ term, stem uint8 }
	end := 0
	for w := range words(text) {
		found := m.byWord[x.ids[string(w.spelling)]]
		pair := m.pairs[previous.stem][found.stem]
		adjacent := w.start < end || text[end:w.start] == " "
		if !adjacent || pair == 0 && (previous.term == 0 || found.term == 0) {
			if current.weight > 0 {
				runs = append(runs, current)
			}
			current, pair = run{start: w.start}, 0
		}
		if pair != 0 && !m.terms[pair-1].weak {
			current.end, current.weight, current.phrase = w.end, current.weight+weights[pair-1], true
		}
		if found.term != 0 && !m.terms[found.term-1].weak {
			current.end, current.weight = w.end, current.weight+weights[found.term-1]
		}
		previous, end = found, w.end
	}
	if current.weight > 0 {
		runs = append(runs, current)
	}
	most := 1
	if slices.ContainsFunc(runs, func(r run) bool { return r.phrase }) {
		most, runs = mostMarks, slices.DeleteFunc(runs, func(r run) bool { return !r.phrase })
	}
	slices.SortStableFunc(runs, func(a, b run) int { return cmp.Compare(b.weight, a.weight) })
	marked := ""
	for _, r := range runs {
		phrase := strings.ToLower(text[r.start:r.end])
		overlaps := slices.ContainsFunc(marks, func(m [2]int) bool { return m[0] < r.end && r.start < m[1] })
		if len(marks) < most && !overlaps && !strings.Contains(marked, phrase) {
			marks, marked = append(marks, [2]int{r.start, r.end}), marked+"\n"+phrase
		}
	}
	slices.SortFunc(marks, func(a, b [2]int) int { return a[0] - b[0] })
	return marks
}

// spans cuts a text at its marks.
func spans(text string, marks ranges) (all []Fragment) {
	at := 0
	add := func(end int, marked bool) {
		if end > at {
			all, at = append(all, Fragment{text[at:end], marked}), end
		}
	}
	for _, mark := range marks {
		add(mark[0], false)
		add(mark[1], true)
	}
	add(len(text), false)
	return all
}
