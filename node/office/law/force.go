package law

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/law/statute"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/attach"
)

// A record has a text's effects in two layers. The lists of replaced and of amended texts are all that 1.2.0 reads and
// writes, and they decide which texts are touched. A third list has the effects in their order, each as
// "NUMBER|KIND|ARTICLES|FROM". So 1.2.0 shows an amendment wherever it can't be exact, and its corrections hold.
const repealKind, amendKind = "repeals", "amends"

// endDetail begins the detail that confirms a text's own end, and the last day follows it. It names no other text, so
// it is no effect.
const endDetail = "|ended||"

func detailsOf(effects []statute.Effect, f LawFacts) (details []string) {
	room := schema.MaxItems
	if f.isEndConfirmed() {
		details, room = []string{endDetail + f.LastDay}, room-1
	}
	count := map[string]int{}
	for _, e := range effects {
		count[statute.NumberKey(e.Number)]++
	}
	for _, e := range effects {
		kind := amendKind
		if e.Repeals {
			kind = repealKind
		}
		// A plain replacement is here only for its place in the order, which a full list does without.
		if len(effects) <= room || !e.Replaces() || count[statute.NumberKey(e.Number)] > 1 {
			details = append(details, strings.Join([]string{e.Number, kind, e.Articles, e.From}, "|"))
		}
	}
	return details
}

// effectsOf returns the effects that a record's lists give, in the order of the details. A text's details hold only
// while they put it in the list that it is in. A detail that it can't read is an amendment of the whole.
func effectsOf(replaces, amends, details []string) (effects []statute.Effect) {
	for _, detail := range details {
		f := strings.Split(detail, "|")
		e := statute.Effect{Number: f[0]}
		if len(f) == 4 {
			e = statute.Effect{Number: f[0], Repeals: f[1] == repealKind, Articles: f[2], From: f[3]}
		}
		effects = append(effects, e)
	}
	replaced, amended := statute.Summarise(effects)
	holds := map[string]bool{}
	var plain []statute.Effect
	compare := func(listed, detailed []string, repeals bool) {
		known := map[string]bool{}
		for _, number := range detailed {
			known[statute.NumberKey(number)] = true
		}
		for _, number := range listed {
			if key := statute.NumberKey(number); known[key] {
				holds[key] = true
			} else {
				plain = append(plain, statute.Effect{Number: number, Repeals: repeals})
			}
		}
	}
	compare(replaces, replaced, true)
	compare(amends, amended, false)
	isStale := func(e statute.Effect) bool { return !holds[statute.NumberKey(e.Number)] }
	return slices.Concat(slices.DeleteFunc(effects, isStale), plain)
}

// firstYear is that of the country's oldest texts.
const firstYear = "1945"

// checkDays refuses a text's first and last day if they can't be true.
func checkDays(f LawFacts) error {
	first, firstErr := time.Parse(time.DateOnly, f.InForce)
	last, lastErr := time.Parse(time.DateOnly, f.LastDay)
	switch {
	case firstErr == nil && f.InForce < firstYear:
		return invalid("Ngày có hiệu lực không thể trước năm %s. Hãy xem lại năm.",
			"the first day can't be before %s; check its year", firstYear)
	case f.LastDay == "":
	case firstErr != nil || lastErr != nil:
		return invalid("Hãy xem lại ngày có hiệu lực và ngày cuối cùng.",
			"give the first and the last day in the form 2026-01-31")
	case last.Before(first):
		return invalid("Ngày cuối cùng không thể trước ngày có hiệu lực.", "the last day can't be before the first")
	}
	return nil
}

// checkEffects returns the effects that a save confirms, as they are stored.
func checkEffects(f LawFacts) (effects []statute.Effect, err error) {
	named, signed := map[string]bool{}, max(firstYear, strings.TrimPrefix(numberWithYear.FindString(f.Number), "/"))
	for _, e := range f.Effects {
		key := statute.NumberKey(e.Number)
		articles, ok := statute.ParseArticles(e.Articles)
		if _, err := time.Parse(time.DateOnly, cmp.Or(e.From, f.InForce)); err != nil {
			return nil, invalid("%s: không có ngày này.", "%s: there is no such day", e.Number)
		}
		switch {
		case key == "" || key == statute.NumberKey(f.Number) || strings.Contains(e.Number, "|"):
			return nil, invalid("Hãy ghi số của văn bản bị bãi bỏ hoặc sửa đổi, và không ghi chính văn bản này.",
				"give the number of each repealed or amended text, and don't name this one")
		case !ok:
			return nil, invalid("%s: hãy ghi số các điều, ví dụ “3, 19-50”. Điều chỉ bị bỏ một khoản thì chọn Sửa đổi.",
				"%s: give the articles' numbers, such as “3, 19-50”; an article that loses a clause is amended", e.Number)
		case e.From == f.InForce:
			e.From = ""
		case e.From != "" && e.From < signed:
			return nil, invalid("%s: ngày bãi bỏ hoặc sửa đổi không thể trước năm %s. Hãy xem lại năm.",
				"%s: the day of the repeal or amendment can't be before %s; check its year", e.Number, signed)
		}
		e.Number, e.Articles, e.Sentence = strings.TrimSpace(e.Number), articles.String(), ""
		if named[key] = true; !slices.Contains(effects, e) {
			effects = append(effects, e)
		}
	}
	for _, e := range effectsOf(f.Replaces, f.Amends, nil) {
		if !named[statute.NumberKey(e.Number)] {
			effects = append(effects, e)
		}
	}
	return effects, nil
}

// relate gives each text the links of those that have an effect on it, and says whether it has ended.
func relate(texts []LawText, today string) {
	byNumber, versions := map[string][]*LawText{}, map[string][]*LawText{}
	for i, t := range texts {
		byNumber[statute.NumberKey(t.Number)] = append(byNumber[statute.NumberKey(t.Number)], &texts[i])
		if key := statute.NumberKey(t.Consolidates); key != "" {
			versions[key] = append(versions[key], &texts[i])
		}
	}
	for _, t := range texts {
		for _, e := range t.Effects {
			link := LawLink{ID: t.ID, Name: cmp.Or(t.Number, t.Title), InForce: cmp.Or(e.From, t.InForce),
				Articles: e.Articles, Repeals: e.Repeals}
			link.Future = link.InForce > today
			var meant *LawText // of a number that recurs, the newest
			for _, other := range byNumber[statute.NumberKey(e.Number)] {
				if t.reaches(*other, other.Number) && (meant == nil || other.InForce > meant.InForce) {
					meant = other
				}
			}
			if meant != nil && e.Repeals && meant.InForce > link.InForce { // No text repeals a later one.
				continue
			} else if meant != nil {
				meant.link(link)
			}
			for _, version := range versions[statute.NumberKey(e.Number)] {
				if t.reaches(*version, version.Consolidates) {
					version.link(link)
				}
			}
		}
	}
	byDay := func(a, b LawLink) int { return cmp.Or(cmp.Compare(a.InForce, b.InForce), cmp.Compare(a.ID, b.ID)) }
	for i := range texts {
		t := &texts[i]
		t.endWith(*t, today)
		for _, version := range versions[statute.NumberKey(t.Number)] {
			if t.reaches(*version, t.Number) {
				version.endWith(*t, today)
			}
		}
		slices.SortStableFunc(t.ReplacedBy, byDay)
		slices.SortStableFunc(t.AmendedBy, byDay)
	}
}

func (t *LawText) link(l LawLink) {
	if l.Repeals && l.Articles == "" {
		t.ReplacedBy, t.Replaced = append(t.ReplacedBy, l), t.Replaced || !l.Future
	} else {
		t.AmendedBy = append(t.AmendedBy, l)
	}
}

// endWith applies the last day of a law, which is the text itself or the one that it consolidates. Any amendment may
// have moved that day, so it leaves the end in doubt as an exception does.
func (t *LawText) endWith(law LawText, today string) {
	if law.LastDay == "" {
		return
	}
	t.Ends = min(cmp.Or(t.Ends, law.LastDay), law.LastDay)
	isPlain := law.endsPlainly && !slices.ContainsFunc(law.AmendedBy, func(l LawLink) bool { return !l.Repeals })
	t.Expired = t.Expired || law.LastDay < today && (isPlain || law.isEndConfirmed())
	t.MayHaveEnded = t.Ends < today && !t.hasEnded()
}

func (f LawFacts) isEndConfirmed() bool { return f.LastDay != "" && f.EndedAfter == f.LastDay }

// readEnd notes whether a text's own words let it outlast its last day. They are read from its articles and never
// stored, so it doesn't matter which release accepted the day. An end that can't be read here isn't plain.
func (s *Service) readEnd(t *LawText) error {
	s.ending.Lock()
	defer s.ending.Unlock()
	words, known := s.exceptions[t.file.Hash]
	if !known {
		parts, err := s.load(t.file)
		if errors.Is(err, errFormat) || node.CodeOf(err) == node.Unavailable {
			return nil
		} else if err != nil {
			return err
		}
		words = strings.Clone(statute.EndExceptions(parts)) // The whole text must not stay in memory.
		s.exceptions[t.file.Hash] = words
	}
	t.EndExceptions, t.endsPlainly = words, words == ""
	return nil
}

func (t LawText) hasEnded() bool { return t.Replaced || t.Expired }

// LawForce is what other texts have done to one article. What they did to its whole text is said there.
type LawForce struct {
	Repealed  bool      `json:"repealed,omitempty" doc:"The article's repeal is in force."`
	ChangedBy []LawLink `json:"changed_by,omitempty" doc:"The effects that name this article."`
}

// forceOf returns the force of each part of a text, given their numbers. A decision and its attached regulation may
// share a number. A repeal can then mean either, so both are only marked as amended.
func forceOf(t LawText, numbers []string) []LawForce {
	force, count := make([]LawForce, len(numbers)), map[string]int{}
	for _, number := range numbers {
		count[number]++
	}
	for _, link := range t.AmendedBy {
		articles, _ := statute.ParseArticles(link.Articles) // An unreadable list names none.
		for i := 0; i < len(numbers) && articles != nil; i++ {
			if own := link; articles.Has(numbers[i]) {
				own.Repeals = link.Repeals && count[numbers[i]] == 1
				force[i] = LawForce{force[i].Repealed || own.Repeals && !own.Future, append(force[i].ChangedBy, own)}
			}
		}
	}
	return force
}

func numbersOf(parts []statute.Article) []string {
	numbers := make([]string, len(parts))
	for i, a := range parts {
		numbers[i] = strings.Clone(a.Number) // The index must not keep the whole text alive.
	}
	return numbers
}

// LawProposal is a text's facts with what the program proposes to add.
type LawProposal struct {
	ID string `json:"id"`
	LawFacts
}

// LawProposals lists the texts whose effects by article nobody has confirmed.
type LawProposals struct {
	Texts []LawProposal `json:"texts" nullable:"false"`
}

// Proposals reads this node's own texts that were added without effects, as 1.2.0 adds them, and returns those about
// which it has something new to say. Saving a text with its effects takes it off the list.
func (s *Service) Proposals(ctx context.Context) (LawProposals, error) {
	s.proposing.Lock()
	defer s.proposing.Unlock()
	found := LawProposals{[]LawProposal{}}
	library, err := s.Library()
	for _, t := range library.Texts {
		if !t.Own || t.reviewed || t.Missing || ctx.Err() != nil {
			continue
		}
		key := proposalKey{t.file.Hash, t.Number, t.InForce}
		if _, known := s.proposed[key]; !known {
			parts, err := s.load(t.file)
			if err != nil && !errors.Is(err, errFormat) {
				return found, err
			}
			s.proposed[key] = statute.Propose(statute.Draft{
				Number: t.Number, Title: t.Title, InForce: t.InForce, Articles: parts,
			})
		}
		if facts, isNew := withProposal(t.LawFacts, s.proposed[key]); isNew {
			found.Texts = append(found.Texts, LawProposal{t.ID, facts})
		}
	}
	return found, cmp.Or(err, ctx.Err())
}

type proposalKey struct {
	file            attach.Hash
	number, inForce string
}

// withProposal adds to what was confirmed under 1.2.0 only what that release couldn't ask, and reports whether there is
// any such thing. A text that was confirmed as replaced stays so.
func withProposal(f LawFacts, p statute.Proposal) (_ LawFacts, isNew bool) {
	exact := map[string]bool{}
	for _, e := range p.Effects {
		exact[statute.NumberKey(e.Number)] = exact[statute.NumberKey(e.Number)] || e.Articles != "" || e.From != ""
	}
	for _, number := range f.Replaces {
		delete(exact, statute.NumberKey(number))
	}
	isExact := func(e statute.Effect) bool { return exact[statute.NumberKey(e.Number)] }
	news := slices.DeleteFunc(slices.Clone(p.Effects), func(e statute.Effect) bool { return !isExact(e) })
	f.Effects = slices.Concat(news, slices.DeleteFunc(slices.Clone(f.Effects), isExact))
	f.Replaces, f.Amends = statute.Summarise(f.Effects)
	f.LastDay, f.LastDaySentence, f.Consolidates = p.LastDay, p.LastDaySentence, p.Consolidates
	return f, len(news) > 0 || p.LastDay != "" || p.Consolidates != ""
}
