package law

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/ml/questions"
	"github.com/vungxa/vungxa/node/office/law/ranking"
	"github.com/vungxa/vungxa/node/office/law/statute"
)

// LawQuestion is what an officer asks of the library.
type LawQuestion struct {
	Question string `json:"question" maxLength:"500"`
	Limit    int    `json:"limit,omitempty" minimum:"1" maximum:"20" doc:"10 if absent."`
	Replaced bool   `json:"replaced,omitempty" doc:"Search what is no longer in force too. A citation always does."`
	OnlyRule bool   `json:"only_rule,omitempty" doc:"Search only if the words cite an article or ask about a rule."`
}

// LawAnswer has the nearest articles. None of them need answer the question.
type LawAnswer struct {
	Hits   []LawHit `json:"hits" nullable:"false"`
	Cited  bool     `json:"cited,omitempty" doc:"The question names an article or a text, and gets no others."`
	Absent bool     `json:"absent,omitempty" doc:"It names an article or a text that the library lacks."`
	Rule   bool     `json:"rule,omitempty" doc:"Its words are those of a question about a rule."`
}

// LawHit quotes an article, or names a whole text.
type LawHit struct {
	Text     LawText            `json:"text"`
	Whole    bool               `json:"whole,omitempty" doc:"The question names the text, so nothing is quoted."`
	Part     int                `json:"part" doc:"The article's place among the text's parts, from 0."`
	Number   string             `json:"number,omitempty"`
	Heading  string             `json:"heading,omitempty"`
	Within   string             `json:"within,omitempty" doc:"The heading of the attached regulation that it belongs to."`
	Lead     []ranking.Fragment `json:"lead,omitempty" doc:"What introduces the article's clauses."`
	Quote    []ranking.Fragment `json:"quote" nullable:"false" doc:"The nearest clause."`
	Clause   string             `json:"clause,omitempty" doc:"The number of the quoted clause."`
	Clauses  int                `json:"clauses" doc:"How many the article has."`
	District bool               `json:"district,omitempty" doc:"It names the district level, which ended in July 2025."`
	Excerpt  []ranking.Fragment `json:"excerpt,omitempty" doc:"A short article whole, or the lead and two clauses."`
	Shown    []string           `json:"shown,omitempty" doc:"The excerpt's clauses. Absent if it is the whole article."`
	LawForce
}

func hitOf(text LawText, parts []statute.Article, part int, force LawForce, q ranking.Quotation) LawHit {
	a := parts[part]
	return LawHit{
		Within: attachments(parts)[part],
		Text:   text, Part: part, Number: a.Number, Heading: a.Heading, District: ranking.NamesDistrict(a),
		Lead: q.Lead, Quote: append([]ranking.Fragment{}, q.Clause...), Clause: q.Number, Clauses: q.Clauses,
		Excerpt: q.Excerpt, Shown: q.Shown, LawForce: force,
	}
}

// citation matches a folded question that begins with an article and a kind of text, or with a kind and a number.
var citation = lazyregexp.New(`^(khoan \d+ )?dieu \d+[a-z]? (cua )?` + kindWords + `|^` + kindWords + `\D*[\d.]+/\S+$`)

const kindWords = `(bo luat|luat|nghi |nd|thong tu|tt|quyet dinh|qd)`

// Search returns the articles that are nearest to a question, or those that it cites.
func (s *Service) Search(ctx context.Context, q LawQuestion) (LawAnswer, error) {
	answer := LawAnswer{Hits: []LawHit{}, Rule: questions.AboutRule(q.Question)}
	library, err := s.Library()
	texts := slices.DeleteFunc(library.Texts, func(t LawText) bool { return t.Missing })
	if err != nil || len(texts) == 0 {
		return answer, err
	}
	names := make([]ranking.Name, len(texts))
	for i, t := range texts {
		names[i] = ranking.Name{Number: t.Number, Title: t.Title, Consolidates: t.Consolidates}
	}
	limit := cmp.Or(q.Limit, 10)
	if cited, ok := ranking.Cite(q.Question, names); ok {
		if found, err := s.allCited(cited, texts); found.Hits != nil || err != nil {
			return found, err
		}
	}
	// Bare digits, such as 12/2026, are more often a month or a record's number.
	named, only := ranking.NameTexts(q.Question, names)
	if !q.OnlyRule || strings.ContainsFunc(q.Question, unicode.IsLetter) && (only || answer.Rule) {
		for _, i := range named[:min(len(named), limit)] {
			answer.Hits = append(answer.Hits, LawHit{Text: texts[i], Whole: true, Quote: []ranking.Fragment{}})
		}
	}
	if answer.Cited = only && len(answer.Hits) > 0; answer.Cited {
		return answer, nil
	}
	answer.Absent = named == nil && citation.MatchString(fold.Text(q.Question))
	if answer.Absent {
		if hits, err := s.changing(ctx, q.Question, texts); hits != nil || err != nil {
			answer.Hits = hits[:min(len(hits), limit)]
			return answer, err
		}
	}
	if q.OnlyRule && !answer.Rule {
		return answer, nil
	}
	x, err := s.indexOf(ctx, texts)
	if err != nil {
		return answer, err
	}
	force, loaded := make([][]LawForce, len(texts)), map[int][]statute.Article{}
	for i, t := range texts {
		force[i] = forceOf(t, x.numbers[i])
	}
	wanted := func(h ranking.Hit) bool {
		return q.Replaced || !texts[h.Text].hasEnded() && !force[h.Text][h.Article].Repealed
	}
	for _, hit := range x.Find(q.Question, wanted, limit-len(answer.Hits)) {
		if loaded[hit.Text] == nil {
			if loaded[hit.Text], err = s.load(texts[hit.Text].file); err != nil {
				return answer, err
			}
		}
		parts := loaded[hit.Text]
		quotation := x.Quote(q.Question, parts[hit.Article])
		found := hitOf(texts[hit.Text], parts, hit.Article, force[hit.Text][hit.Article], quotation)
		answer.Hits = append(answer.Hits, found)
	}
	return answer, nil
}

// changing quotes the articles that repeal or amend a text which a question names and the library lacks, the newest
// text's first.
func (s *Service) changing(ctx context.Context, question string, texts []LawText) (hits []LawHit, err error) {
	for _, t := range texts {
		var names []ranking.Name
		for _, e := range t.Effects {
			names = append(names, ranking.Name{Number: e.Number})
		}
		named, _ := ranking.NameTexts(question, names)
		if named == nil {
			continue
		}
		x, indexErr := s.indexOf(ctx, texts)
		parts, err := s.load(t.file)
		if err := cmp.Or(indexErr, err); err != nil && !errors.Is(err, errFormat) {
			return nil, err
		}
		for _, e := range statute.Propose(statute.Draft{Number: t.Number, InForce: t.InForce, Articles: parts}).Effects {
			words, _, _ := strings.Cut(strings.TrimSuffix(e.Sentence, "…"), "\n")
			i := slices.IndexFunc(parts, func(a statute.Article) bool { return strings.Contains(a.Heading+a.Text, words) })
			if i >= 0 && statute.NumberKey(e.Number) == statute.NumberKey(names[named[0]].Number) {
				hits = append(hits, hitOf(t, parts, i, forceOf(t, numbersOf(parts))[i], x.Quote(words, parts[i])))
				break
			}
		}
	}
	slices.SortStableFunc(hits, func(a, b LawHit) int { return cmp.Compare(b.Text.InForce, a.Text.InForce) })
	return hits, nil
}

// allCited returns each article that a question names once. If their text lacks one of them, the answer says so.
func (s *Service) allCited(named []ranking.Citation, texts []LawText) (answer LawAnswer, err error) {
	for i, one := range named {
		isSame := func(other ranking.Citation) bool { return other.Article == one.Article }
		if slices.ContainsFunc(named[:i], isSame) {
			continue
		}
		if slices.ContainsFunc(named[i+1:], isSame) { // Several of its clauses are meant.
			one.Clause = ""
		}
		hits, err := s.cited(one, texts)
		if err != nil {
			return answer, err
		}
		answer.Hits, answer.Absent = append(answer.Hits, hits...), answer.Absent || hits == nil
	}
	answer.Cited = !answer.Absent
	return answer, nil
}

// cited returns the article that a question names. A decision and its attached regulation may each have one with that
// number. Of several texts with the same title, the one in force is meant.
func (s *Service) cited(named ranking.Citation, texts []LawText) (hits []LawHit, err error) {
	text := texts[named.Texts[0]]
	for _, i := range named.Texts {
		if other := texts[i]; (text.Future || text.hasEnded()) && !other.Future && !other.hasEnded() &&
			fold.Text(other.Title) == fold.Text(text.Title) {
			text = other
		}
	}
	parts, err := s.load(text.file)
	force := forceOf(text, numbersOf(parts))
	for i, a := range parts {
		if a.Number != named.Article {
			continue
		}
		quotation, ok := ranking.QuoteClause(a, named.Clause)
		if !ok || named.Clause == "" {
			quotation = ranking.Quotation{Clause: []ranking.Fragment{{Text: a.Text}}}
			quotation.Excerpt = quotation.Clause
		}
		hits = append(hits, hitOf(text, parts, i, force[i], quotation))
	}
	return hits, err
}

// index is a ranking of some texts, which it numbers in their order.
type index struct {
	ranking.Index
	of      []LawText
	numbers [][]string // of each text's parts
}

// indexOf returns the index of some texts. A text of an unknown format is in it without articles.
func (s *Service) indexOf(ctx context.Context, texts []LawText) (*index, error) {
	s.searching.Lock()
	defer s.searching.Unlock()
	s.used = true
	same := func(a, b LawText) bool { return a.file == b.file && a.Title == b.Title }
	if s.index != nil && slices.EqualFunc(s.index.of, texts, same) {
		return s.index, nil
	}
	s.index = nil
	x := &index{of: texts}
	for _, t := range texts { // This goes on if she types another letter, since the next question needs it too.
		parts, err := s.load(t.file)
		if errors.Is(err, errFormat) {
			s.Log.WarnContext(ctx, "a text of law is left out of the search", "text", t.ID, "error", err)
		} else if err != nil {
			return nil, err
		}
		// What stands above the first article is a letterhead, whose title would match many questions.
		for i := range max(0, slices.IndexFunc(parts, func(a statute.Article) bool { return a.Number == "1" })) {
			if parts[i].Heading == "" {
				parts[i].Text = ""
			}
		}
		x.Add(t.Title, parts)
		x.numbers = append(x.numbers, numbersOf(parts))
	}
	s.index = x
	s.built.Notify()
	return x, ctx.Err()
}

// idleAfter is how long the index is kept at least without a question.
const idleAfter = 5 * time.Minute

func (s *Service) dropIdleIndex(context.Context) error {
	s.searching.Lock()
	defer s.searching.Unlock()
	if !s.used {
		s.index = nil
	}
	s.used = false
	return nil
}

// nextLook returns 0 while there is no index, so that the loop wakes no machine at rest.
func (s *Service) nextLook() time.Duration {
	s.searching.Lock()
	defer s.searching.Unlock()
	if s.index == nil {
		return 0
	}
	return idleAfter
}
